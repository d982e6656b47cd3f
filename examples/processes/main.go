// Command processes runs a Deployment and a CronJob as local processes behind one port. It uses the
// planners, and no cluster. Type a version to roll it out, or kill a process to see it replaced.
//
// With -state FILE, the program goes on where it was after a crash, even after kill -9. Its
// processes end with it, so it replaces their pods. Give each running program its own file.
//
// For your own program, copy host.go and state.go, which have the store and the control loop.
// Replace pods.go, which runs each pod as a process.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func main() {
	if role := os.Getenv("POD_ROLE"); role != "" {
		work(role, os.Getenv("POD_VERSION"))
		return
	}
	address := flag.String("listen", "127.0.0.1:8080", "where the Deployment serves")
	file := flag.String("state", "", "the `file` that keeps the objects through a crash")
	flag.Parse()
	listener, err := net.Listen("tcp", *address)
	check(err)
	m := newMachine(*file)
	go func() { log.Fatal(http.Serve(listener, m)) }()
	manifests := []plan.Object{report("* * * * *")}
	if len(m.host.Store.List("Deployment", "")) == 0 { // a restored Deployment keeps its version
		manifests = append(manifests, web("v1"))
	}
	m.apply(manifests...)
	log.Printf("serving on http://%s. Type a version, or Ctrl-D to stop", listener.Addr())
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		m.apply(web(lines.Text()))
	}
	m.shutDown()
}

// web has the default strategy. With 3 replicas that is maxSurge 1 and maxUnavailable 0.
func web(version string) *appsv1.Deployment {
	pod := template("web", version, corev1.RestartPolicyAlways)
	policy := map[string]string{workloads.PolicyAnnotation: "podReplacementPolicy: TerminationComplete"}
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Name: "web", Annotations: policy},
		Spec:       appsv1.DeploymentSpec{Replicas: new(int32(3)), Selector: &metav1.LabelSelector{MatchLabels: pod.Labels}, Template: pod},
	}
}

func report(schedule string) *batchv1.CronJob {
	job := batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{Template: template("report", "v1", corev1.RestartPolicyNever)}}
	return &batchv1.CronJob{ObjectMeta: metav1.ObjectMeta{Name: "report"}, Spec: batchv1.CronJobSpec{Schedule: schedule, JobTemplate: job}}
}

func template(role, version string, restart corev1.RestartPolicy) corev1.PodTemplateSpec {
	env := []corev1.EnvVar{{Name: "POD_ROLE", Value: role}, {Name: "POD_VERSION", Value: version}}
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": role}},
		Spec:       corev1.PodSpec{RestartPolicy: restart, Containers: []corev1.Container{{Name: role, Image: "none", Env: env}}},
	}
}

// work is what a pod does. A server prints its address when it is ready, and exits when its
// standard input is closed. That also happens when the host is killed.
func work(role, version string) {
	if role == "report" {
		log.Print("the report is written")
		return
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(err)
	answer := func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "%s from process %d\n", version, os.Getpid())
	}
	go func() { log.Fatal(http.Serve(listener, http.HandlerFunc(answer))) }()
	fmt.Println(listener.Addr())
	_, _ = io.Copy(io.Discard, os.Stdin)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

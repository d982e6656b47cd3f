package main

import (
	"bufio"
	"log"
	"net"
	"os"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// runDemo runs two workloads without a folder, and deletes all workloads at its end.
func runDemo(m *machine, address net.Addr) {
	if len(m.host.Store.List("Node", "")) > 0 { // only a reload applies one
		log.Fatalf("%s has the workloads of a folder: name that folder after the flags, or use another state file", m.file)
	}
	manifests := []plan.Object{report("* * * * *")}
	if len(m.host.Store.List("Deployment", "")) == 0 { // a restored Deployment keeps its version
		manifests = append(manifests, web("v1"))
	}
	m.apply(manifests...)
	log.Printf("serving on http://%s. Type a version, or Ctrl-D to stop", address)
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

// apply creates or replaces workloads.
func (m *machine) apply(objects ...plan.Object) {
	m.change(func() {
		for _, obj := range objects {
			check(m.host.Apply(time.Now(), obj))
		}
	})
}

// shutDown deletes the workloads. The deletion cascades to the pods, and so to the processes.
func (m *machine) shutDown() {
	// Without this policy, the pods of a deleted Job would keep running.
	withPods := metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)}
	m.change(func() {
		for _, kind := range workloads.All() {
			for _, obj := range m.host.Store.List(kind.Name, "") {
				_, err := m.host.Store.Delete(time.Now(), plan.RefTo(obj), withPods)
				check(err)
			}
		}
	})
	m.stop()
}

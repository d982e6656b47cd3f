package main

import (
	"bufio"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// process is a running pod.
type process struct {
	address  string // empty while it takes no requests
	requests sync.WaitGroup
	stop     func()
}

// syncPods does the work of a scheduler and a kubelet.
func (m *machine) syncPods() {
	for _, obj := range m.host.Store.List("Pod", "") {
		pod := obj.(*corev1.Pod)
		switch p, isDeleted := m.processes[pod.UID], pod.DeletionTimestamp != nil; {
		case pod.Spec.NodeName == "" && !isDeleted:
			// The store removes a pod without a node at once. For a pod with a node, the store
			// waits until this program has stopped the process.
			_, err := m.host.Store.Bind(plan.RefTo(pod), plan.Ref{Kind: "Node", Name: "localhost"})
			check(err)
			check(m.save()) // or a crash could start this pod twice
			m.start(pod)
		case p == nil && pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed:
			// A restart has lost the process. Nobody knows whether it has done its work.
			m.setStatus(pod, corev1.PodFailed, corev1.ConditionFalse)
		case p != nil && isDeleted:
			p.address = ""
			go p.stop()
		case p == nil && (isDeleted || pod.Spec.RestartPolicy == corev1.RestartPolicyAlways):
			_, err := m.host.Store.Delete(time.Now(), plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64)})
			check(err)
		}
	}
}

// start runs this program again, with the environment of the pod.
func (m *machine) start(pod *corev1.Pod) {
	program, err := os.Executable()
	check(err)
	cmd := exec.Command(program)
	for _, env := range pod.Spec.Containers[0].Env {
		cmd.Env = append(cmd.Env, env.Name+"="+env.Value)
	}
	cmd.Stderr = os.Stderr
	input, err := cmd.StdinPipe()
	check(err)
	output, err := cmd.StdoutPipe()
	check(err)
	check(cmd.Start())
	p := &process{}
	p.stop = sync.OnceFunc(func() { p.requests.Wait(); input.Close() })
	m.processes[pod.UID] = p
	m.running.Go(func() { m.watch(pod, p, cmd, output) })
}

// watch reports the state of a process in the status of its pod.
func (m *machine) watch(pod *corev1.Pod, p *process, cmd *exec.Cmd, output io.Reader) {
	if lines := bufio.NewScanner(output); lines.Scan() {
		m.change(func() {
			if m.setStatus(pod, corev1.PodRunning, corev1.ConditionTrue).DeletionTimestamp == nil {
				p.address = lines.Text()
			}
		})
	}
	phase := corev1.PodSucceeded
	if cmd.Wait() != nil {
		phase = corev1.PodFailed
		m.change(func() { p.address = ""; m.setStatus(pod, corev1.PodRunning, corev1.ConditionFalse) })
		time.Sleep(time.Second) // a ReplicaSet has no backoff: it replaces a failed pod at once
	}
	m.change(func() { delete(m.processes, pod.UID); m.setStatus(pod, phase, corev1.ConditionFalse) })
}

// setStatus writes the two fields that the planners need of every pod.
func (m *machine) setStatus(pod *corev1.Pod, phase corev1.PodPhase, ready corev1.ConditionStatus) *corev1.Pod {
	stored, err := m.host.Store.Get(plan.RefTo(pod))
	check(err)
	pod = stored.(*corev1.Pod).DeepCopy()
	pod.Status.Phase = phase
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready, LastTransitionTime: metav1.Now()}}
	_, err = m.host.Store.UpdateStatus(pod)
	check(err)
	return pod
}

// ServeHTTP is the Service: it passes a request to a ready process.
func (m *machine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	m.mu.Lock()
	var ready []*process
	for _, p := range m.processes {
		if p.address != "" {
			ready = append(ready, p)
		}
	}
	if len(ready) == 0 {
		m.mu.Unlock()
		http.Error(w, "no pod is ready", http.StatusServiceUnavailable)
		return
	}
	p := ready[rand.IntN(len(ready))]
	target := &url.URL{Scheme: "http", Host: p.address}
	p.requests.Add(1)
	defer p.requests.Done()
	m.mu.Unlock()
	httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
}

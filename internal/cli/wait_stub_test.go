package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// simulatedGet answers "kubectl get" from a simulated cluster.
func simulatedGet(cluster *sim.Cluster, args []string) ([]byte, error) {
	if args[0] != "get" {
		return nil, errors.New("kubectl: not simulated")
	}
	state, selector, items := cluster.State(), labels.Everything(), []plan.Object{}
	for _, arg := range args {
		if text, ok := strings.CutPrefix(arg, "--selector="); ok {
			selector, _ = labels.Parse(text)
		}
	}
	for _, arg := range args[1:slices.IndexFunc(args, func(arg string) bool { return arg[0] == '-' })] {
		resources, name, _ := strings.Cut(arg, "/")
		for resource := range strings.SplitSeq(resources, ",") {
			kind, _ := kinds.Find(resource)
			for _, obj := range state.List(kind.Name, "") {
				if (name == "" || obj.GetName() == name) && selector.Matches(labels.Set(obj.GetLabels())) {
					items = append(items, obj)
				}
			}
		}
	}
	if len(items) == 0 && slices.Contains(args, "--ignore-not-found") {
		return nil, nil
	}
	return json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": items})
}

func create(t *testing.T, cluster *sim.Cluster, manifests string) {
	items, err := manifest.Items(manifest.Input{Data: []byte(manifests)})
	for _, i := range items {
		_, refusal := cluster.Create(i.Object)
		err = errors.Join(err, refusal)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// waitCase runs wait on virtual time, against a simulated cluster.
type waitCase struct {
	manifests, args string
	at              map[time.Duration]func(*sim.Cluster)
	// intercept may delay the answer to a request, or fail it.
	intercept func(s *waitStub, args []string) error

	exit            int
	from, until     time.Duration
	says, neverSays string
}

// waitStub is the cluster, the clock and the kubectl of a waitCase.
type waitStub struct {
	*sim.Cluster
	at       map[time.Duration]func(*sim.Cluster)
	deadline time.Time // of kubectl
}

func (s *waitStub) elapsed() time.Duration { return s.Now().Sub(noon()) }

func (s *waitStub) sleep(d time.Duration) {
	for range d / time.Second {
		s.Advance(time.Second)
		if happen := s.at[s.elapsed()]; happen != nil {
			happen(s.Cluster)
		}
	}
}

// delay lets a request take some time, but not beyond the deadline.
func (s *waitStub) delay(d time.Duration) error {
	if left := s.deadline.Sub(s.Now()); !s.deadline.IsZero() && left < d {
		s.sleep(left)
		return errors.New("kubectl get: the cluster has not answered in time")
	}
	s.sleep(d)
	return nil
}

// listsNamespace reports whether a request is the first of those that read a whole namespace. It
// runs alone.
func listsNamespace(args []string) bool {
	return strings.Contains(args[1], "pods") && !slices.Contains(args, "--ignore-not-found") && !slices.Contains(args, "--all-namespaces")
}

// failsBetween fails all requests for some time.
func failsBetween(from, until time.Duration, message string) func(*waitStub, []string) error {
	return func(s *waitStub, _ []string) error {
		if from <= s.elapsed() && s.elapsed() < until {
			return errors.New("kubectl get: " + message)
		}
		return nil
	}
}

// refusedVariable is how older versions of runc refuse a binary value.
const refusedVariable = `runc create failed: environment variable value can't contain null(\x00): "TOKEN=hunter\x00": unknown`

var waitImages = map[string]components.Behavior{
	"":          {Ready: 8 * time.Second},
	"slow":      {Ready: 4 * time.Minute},
	"lonely":    {Ready: time.Hour},
	"missing":   {Missing: true},
	"ends":      {Run: 61 * time.Second},
	"quick":     {Run: time.Second},
	"crashes":   {Run: time.Second, Ready: time.Minute, ExitCodes: []int32{3}},
	"exits":     {Run: 6 * time.Second, ExitCodes: []int32{3}},
	"lasts":     {Run: 30 * time.Second, ExitCodes: []int32{3}},
	"recovers":  {Run: time.Second, Ready: 8 * time.Second, ExitCodes: []int32{1}},
	"private":   {Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: "unexpected status: 401 Unauthorized"}},
	"invalid":   {Waiting: &corev1.ContainerStateWaiting{Reason: "InvalidImageName", Message: "couldn't parse image name"}},
	"binary":    {Waiting: &corev1.ContainerStateWaiting{Reason: "RunContainerError", Message: refusedVariable}},
	"attaching": {Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}},
}

// repair makes an image work.
func repair(image string) func(*sim.Cluster) {
	return func(c *sim.Cluster) { c.SetImage(image, waitImages[""]) }
}

// edit changes the only object of a kind.
func edit[T plan.Object](t *testing.T, change func(T)) func(*sim.Cluster) {
	return func(c *sim.Cluster) {
		obj := sim.List[T](c, "")[0]
		change(obj)
		if _, err := c.Update(obj); err != nil {
			t.Error(err)
		}
	}
}

// remove deletes the first object of a kind.
func remove[T plan.Object](t *testing.T) func(*sim.Cluster) {
	return func(c *sim.Cluster) {
		if err := c.Delete(plan.RefTo(sim.List[T](c, "")[0]), metav1.DeleteOptions{}); err != nil {
			t.Error(err)
		}
	}
}

// reportOnPods adds an event to each pod.
func reportOnPods(eventType, reason, message string) func(*sim.Cluster) {
	return func(c *sim.Cluster) {
		for _, pod := range sim.List[*corev1.Pod](c, "") {
			event := &corev1.Event{Type: eventType, Reason: reason, Message: message}
			event.InvolvedObject = corev1.ObjectReference{Kind: "Pod", Name: pod.Name, UID: pod.UID}
			event.Name, event.Namespace, event.LastTimestamp.Time = pod.Name+"."+strings.ToLower(reason), pod.Namespace, c.Now()
			_, _ = c.Create(event)
		}
	}
}

func (c waitCase) run(t *testing.T) {
	const hook = "---\napiVersion: batch/v1\nkind: Job\nmetadata: {name: test, annotations: {helm.sh/hook: test}}\n"
	s := &waitStub{Cluster: newCluster(noon(), 2), at: c.at}
	for image, behavior := range waitImages {
		s.SetImage(image, behavior)
	}
	create(t, s.Cluster, c.manifests)
	if happen := c.at[0]; happen != nil {
		happen(s.Cluster)
	}
	p, output, _ := newProgram(c.manifests + hook)
	p.stderr, p.now, p.sleep = output, s.Now, s.sleep
	p.stopKubectlAt = func(deadline time.Time) { s.deadline = deadline }
	p.kubectl = func(_ []byte, args ...string) ([]byte, error) {
		output, err := simulatedGet(s.Cluster, args)
		if c.intercept != nil {
			if err := c.intercept(s, args); err != nil {
				return nil, err
			}
		}
		// The simulated kubelet sets this condition at once, which would disprove the events about
		// volumes.
		return bytes.ReplaceAll(output, []byte(corev1.PodReadyToStartContainers), []byte("Hidden")), err
	}
	exit := p.run(strings.Fields("wait " + cmp.Or(c.args, "deploy/checkout")))
	t.Logf("exit %d after %s:\n%s", exit, s.elapsed(), output)
	if exit != c.exit {
		t.Errorf("want exit %d", c.exit)
	}
	if until := cmp.Or(c.until, 9*time.Minute); s.elapsed() < c.from || s.elapsed() > until {
		t.Errorf("want an end between %s and %s", c.from, until)
	}
	if !strings.Contains(output.String(), c.says) || c.neverSays != "" && strings.Contains(output.String(), c.neverSays) {
		t.Errorf("want %q, and not %q", c.says, c.neverSays)
	}
}

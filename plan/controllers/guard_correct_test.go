package controllers_test

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// correctOperators are unusual, but make no mistake. Each function completes an operator of its
// kind.
var correctOperators = map[string]struct {
	kind     string
	complete func(*operator)
}{
	"the protocol follows the version":   {"StatefulSet", protocolFromStatus},
	"bootstrap":                          {"StatefulSet", bootstrapFromStatus},
	"a user's typo in a canary":          {"StatefulSet", typoInCanary},
	"a webhook adds a volume":            {"StatefulSet", volumeFromWebhook},
	"a wrapper adds a volume":            {"StatefulSet", volumeFromWrapper},
	"a Secret follows the image":         {"StatefulSet", secretAfterImage},
	"a webhook hangs":                    {"StatefulSet", hangingWebhook},
	"a LimitRange is wrong for a while":  {"StatefulSet", wrongLimitRange},
	"a restart":                          {"StatefulSet", cheapRestart},
	"a burst of certificates":            {"StatefulSet", certificateBurst},
	"a slow Workload":                    {"StatefulSet", slowWorkload},
	"an upgrade in five steps":           {"StatefulSet", upgradeInSteps},
	"three steps for all replicas":       {"StatefulSet", stepsReachAllPods},
	"a part of the status":               {"StatefulSet", partOfTheStatus},
	"the only pod is relabeled":          {"ReplicaSet", relabeledOnlyPod},
	"a random token":                     {"ReplicaSet", randomToken},
	"a migration precedes the version":   {"Deployment", protocolFromStatus},
	"a checksum of a ConfigMap":          {"Deployment", configChecksum},
	"a wrapper sorts what a map returns": {"Deployment", sortingWrapper},
	"a list of peers":                    {"Deployment", peersFromReplicas},
	"a token after an outage":            {"Deployment", tokenAfterOutage},
	"six attempts at a configuration":    {"Deployment", attemptsAtConfiguration},
	"three steps for all pods":           {"Deployment", stepsReachAllPods},
	"three steps for all nodes":          {"DaemonSet", stepsReachAllPods},
	"a sick node":                        {"DaemonSet", sickNode},
	"a volume for each node":             {"DaemonSet", volumeFromWrapper},
	"a setting for the cluster's size":   {"DaemonSet", sizeFromStatus},
	"a timestamp with OnDelete":          {"DaemonSet", timestampWithOnDelete},
	"a timestamp in a backup":            {"Job", timestampInJob},
}

// Each correct operator starts, updates, scales, and gets a lost pod back.
func testCorrectOperators(n tenant) {
	tests := map[string]func(tenant){}
	for name, test := range correctOperators {
		tests[name+", "+test.kind] = func(n tenant) {
			o := &operator{tenant: n, Controller: storeAs(test.kind), db: n.store("db"), scene: func() {}}
			test.complete(o)
			o.start()
			n.create(o.db)
			o.awaitStore("the start")
			o.scene()

			n.patch(o.db, `{"spec": {"image": "server:2"}}`)
			if o.keepsOldPods {
				n.await("the status", o.hasObservedEdit)
				o.losePod()
				n.await("a new pod", func() bool { return slices.ContainsFunc(n.pods(), o.isAsWanted) })
			} else {
				o.awaitStore("the update")
			}
			if test.kind != "DaemonSet" {
				n.patch(o.db, fmt.Sprintf(`{"spec": {"replicas": %d}}`, o.db.Spec.Replicas+1))
				o.awaitStore("the scale-up")
			}
			if !o.keepsOldPods {
				o.losePod()
				o.awaitStore("the lost pod")
			}
			for _, event := range n.events() {
				if strings.HasPrefix(event, "Invalid ") || strings.HasPrefix(event, "UpdateHeld ") && !o.hasTypo {
					n.t.Errorf("false alarm: %s", event)
				}
			}
		}
	}
	n.runSideBySide(tests)
}

// operator runs the store db.
type operator struct {
	tenant
	controllers.Controller[*store]
	db   *store
	stop func()

	scene        func()        // what happens after the start
	argument     func() string // what the pods get once the store is at rest, unless it is nil
	keepsOldPods bool          // only a deletion updates a pod
	hasTypo      bool
}

func (o *operator) start() { o.stop = o.run(o.manager(o.Config), o.Controller) }

func (o *operator) inWorkload(change func(*store, plan.Object)) {
	inner := o.Workload
	o.Workload = func(s *store) plan.Object {
		workload := inner(s)
		change(s, workload)
		return workload
	}
}

// inStatus lets SetStatus do more. isDone says whether the status reports a finished rollout.
func (o *operator) inStatus(change func(s *store, isDone bool)) {
	inner := o.SetStatus
	o.SetStatus = func(s *store, workload plan.Object) {
		inner(s, workload)
		change(s, workloads.Status(workload).Done)
	}
}

// inWrapper lets a wrapper change the workload.
func (o *operator) inWrapper(change func(plan.Object, workloads.Observed)) {
	inner := o.Planner.Plan
	o.Planner.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		workload = workload.DeepCopyObject().(plan.Object)
		change(workload, observed)
		return inner(workload, observed)
	}
}

func (o *operator) isAsWanted(pod corev1.Pod) bool {
	main := pod.Spec.Containers[0]
	return main.Image == o.db.Spec.Image && (o.argument == nil || slices.Equal(main.Args, []string{o.argument()}))
}

// awaitStore waits until all pods of the store run as they should.
func (o *operator) awaitStore(what string) {
	o.t.Helper()
	o.await(what, func() bool {
		pods := slices.DeleteFunc(o.pods(), func(pod corev1.Pod) bool { return pod.Labels["store"] != "db" })
		isWrong := func(pod corev1.Pod) bool {
			return pod.Status.Phase != corev1.PodRunning || !o.keepsOldPods && !o.isAsWanted(pod)
		}
		return len(pods) == int(o.db.Spec.Replicas) && !slices.ContainsFunc(pods, isWrong)
	})
}

// hasObservedEdit is always true for a Job, whose status has no generation.
func (o *operator) hasObservedEdit() bool {
	o.refresh(o.db)
	status := throughJSON(o.db.Status[o.Planner.Name], &struct{ ObservedGeneration int64 }{})
	return o.Planner.Name == "Job" || status.ObservedGeneration == o.db.Generation
}

func (o *operator) losePod() {
	pods := slices.DeleteFunc(o.pods(), func(pod corev1.Pod) bool { return pod.Labels["store"] != "db" })
	succeed(o.t, o.Delete(o.t.Context(), &pods[0], client.GracePeriodSeconds(0)))
}

func setArgument(workload plan.Object, values ...any) {
	mainContainer(workload).Args = []string{fmt.Sprint(values...)}
}

// The pods speak the old protocol until all run the new version, as with Kafka. So an update is two
// rollouts.
func protocolFromStatus(o *operator) {
	o.db.Spec.Replicas = 1
	o.inWorkload(func(s *store, workload plan.Object) { setArgument(workload, s.Status["protocol"]) })
	o.inStatus(func(s *store, isDone bool) {
		if isDone {
			s.Status["protocol"] = s.Spec.Image
		}
	})
	o.argument = func() string { return o.db.Spec.Image }
}

// The status gets an id, and later says that the cluster exists, as with etcd.
func bootstrapFromStatus(o *operator) {
	o.db.Spec.Replicas = 1
	o.inWorkload(func(s *store, workload plan.Object) { setArgument(workload, s.Status["id"], s.Status["exists"]) })
	o.inStatus(func(s *store, isDone bool) {
		s.Status["id"], s.Status["exists"] = string(s.UID), isDone || s.Status["exists"] == true
	})
	o.argument = func() string { return string(o.db.UID) + "true" }
}

// The pod below the partition has a valid revision, so it returns.
func typoInCanary(o *operator) {
	o.hasTypo = true
	o.inWorkload(func(s *store, workload plan.Object) {
		if s.Spec.Changed {
			mainContainer(workload).ImagePullPolicy = "always"
			strategy := &workload.(*appsv1.StatefulSet).Spec.UpdateStrategy
			strategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{Partition: new(int32(1))}
		}
	})
	o.scene = func() {
		o.patch(o.db, `{"spec": {"changed": true}}`)
		o.awaitEvent("imagePullPolicy")
		o.losePod()
		o.await("the lost pod", func() bool { pods := o.pods(); return len(pods) > 0 && pods[0].Name == "db-data-0" })
		o.patch(o.db, `{"spec": {"changed": false}}`)
	}
}

func secretVolume(name string) corev1.Volume {
	return corev1.Volume{Name: "tls", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: name}}}
}

// Each pod gets the Secret of its name, which the webhook reads from a label.
func volumeFromWebhook(o *operator) {
	o.addWebhook(func(_ context.Context, pod *corev1.Pod) {
		pod.Spec.Volumes = append(pod.Spec.Volumes, secretVolume(pod.Labels[appsv1.StatefulSetPodNameLabel]))
	})
}

// The second version mounts a certificate that differs from pod to pod, so no template can name it.
func volumeFromWrapper(o *operator) {
	o.inWorkload(func(s *store, workload plan.Object) {
		if s.Spec.Image == "server:2" {
			mainContainer(workload).VolumeMounts = []corev1.VolumeMount{{Name: "tls", MountPath: "/tls"}}
		}
	})
	inner := o.Planner.Plan
	o.Planner.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, err := inner(workload, observed)
		for _, action := range result.Actions {
			create, _ := action.(plan.Create)
			if pod, isPod := create.Object.(*corev1.Pod); isPod {
				pod.Spec.Volumes = append(pod.Spec.Volumes, secretVolume(pod.Name))
			}
		}
		return result, err
	}
}

// One release changes the image, and a moment later a Secret whose hash is in the template.
func secretAfterImage(o *operator) {
	var released atomic.Pointer[time.Time]
	o.inWorkload(func(s *store, workload plan.Object) {
		secret := "server:1"
		if s.Spec.Image == "server:2" {
			if released.CompareAndSwap(nil, new(time.Now())); time.Since(*released.Load()) > 300*time.Millisecond {
				secret = "server:2"
			}
		}
		setArgument(workload, secret)
	})
	o.argument = func() string { return o.db.Spec.Image }
}

// A scale-down creates no pod, so it does not ask the webhook, not even after a restart.
func hangingWebhook(o *operator) {
	var hangs atomic.Bool
	o.addWebhook(func(ctx context.Context, pod *corev1.Pod) {
		if hangs.Load() {
			o.t.Errorf("the scale-down waits for the webhook, with the pod %s", pod.Name)
			<-ctx.Done()
		}
	})
	o.scene = func() {
		o.stop()
		hangs.Store(true)
		o.start()
		o.patch(o.db, `{"spec": {"replicas": 1}}`)
		o.awaitStore("the scale-down")
		hangs.Store(false)
	}
}

// While a pod is lost and the operator restarts, the default of a LimitRange is below the request.
func wrongLimitRange(o *operator) {
	request := corev1.ResourceRequirements{Requests: corev1.ResourceList{"memory": quantity.MustParse("1Gi")}}
	o.inWorkload(func(_ *store, workload plan.Object) { mainContainer(workload).Resources = request })
	o.scene = func() {
		o.stop()
		limits := &corev1.LimitRange{ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: "limits"}}
		tooLittle := corev1.ResourceList{"memory": quantity.MustParse("512Mi")}
		limits.Spec.Limits = []corev1.LimitRangeItem{{Type: "Container", Default: tooLittle}}
		o.create(limits)
		o.await("the LimitRange", func() bool { return o.tryPod(request) != nil })
		o.losePod()
		o.start()
		o.awaitEvent("must be less than or equal to memory limit")
		succeed(o.t, o.Delete(o.t.Context(), limits))
		o.awaitStore("the lost pod")
	}
}

// Workload may be slow. After a restart, lost pods wait in one queue with all unchanged resources.
func cheapRestart(o *operator) {
	var calls atomic.Int32
	o.inWorkload(func(*store, plan.Object) { calls.Add(1) })
	o.scene = func() {
		o.stop()
		calls.Store(0)
		o.start()
		o.await("a plan", func() bool { return calls.Load() > 0 })
		o.stop()
		if calls.Load() > 15 { // each event of the start causes a plan
			o.t.Errorf("%d calls of Workload for an unchanged store", calls.Load())
		}
		o.start()
	}
}

// Somebody takes the only pod out of a pool to debug it, while the operator restarts.
func relabeledOnlyPod(o *operator) {
	o.db.Spec.Replicas, o.keepsOldPods = 1, true
	o.scene = func() {
		o.stop()
		o.patch(&o.pods()[0], `{"metadata": {"labels": {"store": "debug"}}}`)
		o.start()
		o.awaitStore("the replacement")
	}
}

// Each runner of a CI system registers with a token of its own. A ReplicaSet replaces no pod for it.
func randomToken(o *operator) {
	o.keepsOldPods = true
	o.inWorkload(func(_ *store, workload plan.Object) { setArgument(workload, rand.Text()) })
}

// The pods restart when their configuration changes, as with most Helm charts.
func configChecksum(o *operator) {
	config := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: "db"}}
	checksum := func(obj plan.Object) string {
		return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q", obj.(*corev1.ConfigMap).Data)))
	}
	o.create(config)
	o.Planner.Observes = append(o.Planner.Observes, "ConfigMap")
	o.inWrapper(func(workload plan.Object, observed workloads.Observed) {
		for _, obj := range observed.List("ConfigMap") {
			setArgument(workload, checksum(obj))
		}
	})
	o.argument = func() string { return checksum(config) }
	o.scene = func() {
		o.patch(config, `{"data": {"level": "debug", "port": "80"}}`)
		o.awaitStore("the new configuration")
	}
}

// Workload turns a map into variables. A wrapper for all workloads of the operator sorts them.
func sortingWrapper(o *operator) {
	o.inWorkload(func(_ *store, workload plan.Object) {
		for name, value := range map[string]string{"A": "1", "B": "2", "C": "3"} {
			mainContainer(workload).Env = append(mainContainer(workload).Env, corev1.EnvVar{Name: name, Value: value})
		}
	})
	o.inWrapper(func(workload plan.Object, _ workloads.Observed) {
		slices.SortFunc(mainContainer(workload).Env, func(a, b corev1.EnvVar) int { return strings.Compare(a.Name, b.Name) })
	})
}

// Each pod is told how many peers it has, as with Alertmanager. So scaling is an update, too.
func peersFromReplicas(o *operator) {
	o.inWorkload(func(s *store, workload plan.Object) { setArgument(workload, s.Spec.Replicas) })
	o.argument = func() string { return fmt.Sprint(o.db.Spec.Replicas) }
}

// A network agent sizes its tables by the number of nodes, which no rollout changes.
func sizeFromStatus(o *operator) {
	o.inWorkload(func(_ *store, workload plan.Object) {
		setArgument(workload, workload.(*appsv1.DaemonSet).Status.DesiredNumberScheduled)
	})
	o.argument = func() string { return "2" }
}

// An operator for GPU drivers stamps its template, and replaces the pods itself after a drain.
func timestampWithOnDelete(o *operator) {
	o.keepsOldPods = true
	o.inWorkload(func(_ *store, workload plan.Object) {
		workload.(*appsv1.DaemonSet).Spec.UpdateStrategy.Type = appsv1.OnDeleteDaemonSetStrategyType
		setArgument(workload, time.Now().Truncate(time.Minute).Format(time.RFC3339))
	})
}

// Each pod of a backup writes to a folder that is named after the time.
func timestampInJob(o *operator) {
	o.keepsOldPods = true
	o.inWorkload(func(_ *store, workload plan.Object) { setArgument(workload, time.Now().Format(time.RFC3339Nano)) })
}

// followSecrets lets a wrapper put the values of all Secrets into the template. With a value that
// begins with "bad", no pod becomes ready. seen is what the wrapper has put there last.
func (o *operator) followSecrets() (seen *atomic.Value) {
	seen = &atomic.Value{}
	o.Planner.Observes = append(o.Planner.Observes, "Secret")
	o.inWrapper(func(workload plan.Object, observed workloads.Observed) {
		var values []string
		for _, secret := range observed.List("Secret") {
			values = append(values, string(secret.(*corev1.Secret).Data["value"]))
		}
		slices.Sort(values)
		argument := strings.Join(values, "")
		setArgument(workload, argument)
		if strings.HasPrefix(argument, "bad") {
			addUnreadyContainer(&workloads.Template(workload).Spec)
		}
		seen.Store(argument)
	})
	return seen
}

func addUnreadyContainer(spec *corev1.PodSpec) {
	spec.Containers = append(spec.Containers, corev1.Container{Name: "sidecar", Image: "unready"})
}

func (o *operator) setSecret(name, value string) {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: name}}
	secret.StringData = map[string]string{"value": value}
	if o.Update(o.t.Context(), secret) != nil {
		o.create(secret)
	}
}

// podsWith counts the pods whose argument begins with a text.
func (o *operator) podsWith(prefix string) (count int) {
	for _, pod := range o.pods() {
		if hasArgument(pod.Spec, prefix) {
			count++
		}
	}
	return count
}

func hasArgument(spec corev1.PodSpec, prefix string) bool {
	return strings.HasPrefix(strings.Join(spec.Containers[0].Args, ""), prefix)
}

// rollOutSecret gives a Secret one value after the other, each as soon as enough pods have the
// last.
func (o *operator) rollOutSecret(pods int, values ...string) {
	for _, value := range values {
		o.setSecret("db", value)
		o.await("pods with "+value, func() bool { return o.podsWith(value) >= pods })
	}
}

// For three tokens, new pods do not become ready. Then the guard has to let a token pass, although
// the next one comes every five seconds. The rotation ends there: only a further plan with the same
// token makes room for the pod, and on a slow machine the next token would always come first.
func tokenAfterOutage(o *operator) {
	o.db.Spec.Replicas = 1
	o.followSecrets()
	o.scene = func() {
		o.rollOutSecret(1, "bad1", "bad2", "bad3")
		var rotated time.Time
		o.await("a ReplicaSet with a good token", func() bool {
			if time.Since(rotated) > 5*time.Second {
				rotated = time.Now()
				o.setSecret("db", "good"+rand.Text())
			}
			sets := &appsv1.ReplicaSetList{}
			o.list(sets)
			return slices.ContainsFunc(sets.Items, func(rs appsv1.ReplicaSet) bool {
				return hasArgument(rs.Spec.Template.Spec, "good")
			})
		})
		o.await("a pod with a good token", func() bool { return o.podsWith("good") > 0 })
	}
}

// The application is down until the user gets its configuration right.
func attemptsAtConfiguration(o *operator) {
	o.db.Spec.Replicas = 1
	o.followSecrets()
	o.inWorkload(func(_ *store, workload plan.Object) {
		workload.(*appsv1.Deployment).Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType
	})
	o.scene = func() { o.rollOutSecret(1, "bad1", "bad2", "bad3", "bad4", "bad5", "good") }
}

// The agent is never ready on one node, so no rollout ends. Each token still reaches all nodes.
func sickNode(o *operator) {
	o.followSecrets()
	o.addWebhook(func(_ context.Context, pod *corev1.Pod) {
		if strings.Contains(pod.Spec.Affinity.String(), "node2") {
			addUnreadyContainer(&pod.Spec)
		}
	})
	o.inWorkload(func(_ *store, workload plan.Object) {
		both := &appsv1.RollingUpdateDaemonSet{MaxUnavailable: new(intstr.FromInt32(2))}
		workload.(*appsv1.DaemonSet).Spec.UpdateStrategy.RollingUpdate = both
	})
	o.scene = func() { o.rollOutSecret(2, "token1", "token2", "token3", "token4", "token5") }
}

// A new CA issues eight certificates, each as soon as the operator has seen the last one.
func certificateBurst(o *operator) {
	seen, issued := o.followSecrets(), ""
	o.argument = func() string { return issued }
	o.scene = func() {
		for name := range strings.SplitSeq("abcdefgh", "") {
			o.setSecret(name, name)
			issued += name
			o.await("a plan with the certificate "+name, func() bool { return seen.Load() == issued })
		}
		o.awaitStore("the new certificates")
	}
}

// Workload renders a chart. Other resources wait for the same workers, so an update must not call
// it very often.
func slowWorkload(o *operator) {
	var calls atomic.Int32
	o.db.Spec.Replicas = 1
	o.inWorkload(func(s *store, workload plan.Object) {
		if s.Spec.Changed {
			calls.Add(1)
			time.Sleep(10 * time.Millisecond)
			setArgument(workload, "rendered")
		}
	})
	o.scene = func() {
		o.patch(o.db, `{"spec": {"changed": true}}`)
		o.await("the update", func() bool { return o.podsWith("rendered") == 1 })
		if calls.Load() > 35 {
			o.t.Errorf("%d calls of Workload for the update of one pod", calls.Load())
		}
	}
}

// The status remembers the step of an upgrade. The next step begins when the last one is rolled
// out.
func upgradeInSteps(o *operator) {
	const lastStep = "....."
	stepOf := func(s *store) string { step, _ := s.Status["step"].(string); return step }
	o.db.Spec.Replicas = 1
	o.inWorkload(func(s *store, workload plan.Object) { setArgument(workload, stepOf(s)) })
	o.inStatus(func(s *store, isDone bool) {
		if isDone && s.Spec.Changed && stepOf(s) != lastStep {
			s.Status["step"] = stepOf(s) + "."
		}
	})
	o.scene = func() {
		o.patch(o.db, `{"spec": {"changed": true}}`)
		o.await("the last step", func() bool { return o.podsWith(lastStep) == 1 })
	}
}

// An upgrade goes on in SetStatus, as its comment advises. No step begins before the last one
// has reached all pods.
func stepsReachAllPods(o *operator) {
	next := map[string]string{"": "prepare", "prepare": "migrate", "migrate": "finish"}
	stepOf := func(s *store) string { step, _ := s.Status["step"].(string); return step }
	o.inWorkload(func(s *store, workload plan.Object) { setArgument(workload, stepOf(s)) })
	o.inStatus(func(s *store, isDone bool) {
		step := stepOf(s)
		if !isDone || !s.Spec.Changed || next[step] == "" {
			return
		}
		if reached := o.podsWith(step); reached < int(s.Spec.Replicas) {
			o.t.Errorf("the step %q ends with %d of %d pods", step, reached, s.Spec.Replicas)
		}
		s.Status["step"] = next[step]
	})
	o.scene = func() {
		o.patch(o.db, `{"spec": {"changed": true}}`)
		o.argument = func() string { return "finish" }
		o.awaitStore("the last step")
	}
}

// The resource keeps only the field that a StatefulSet needs, so no status says that a rollout has
// ended.
func partOfTheStatus(o *operator) {
	o.db.Spec.Replicas = 1
	o.followSecrets()
	inner := o.SetStatus
	o.SetStatus = func(s *store, workload plan.Object) {
		revision := workload.(*appsv1.StatefulSet).Status.CurrentRevision
		inner(s, &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{CurrentRevision: revision}})
	}
	o.scene = func() { o.rollOutSecret(1, "token1", "token2", "token3", "token4", "token5") }
}

// tryPod returns the answer to a dry run of the pod "probe".
func (n tenant) tryPod(resources corev1.ResourceRequirements) error {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: n.namespace, Name: "probe"}}
	pod.Spec.Containers = []corev1.Container{{Name: "main", Image: "probe", Resources: resources}}
	return n.Create(n.t.Context(), pod, client.DryRunAll)
}

// addWebhook lets a function change each new pod of the namespace. It returns when that is in force.
func (n tenant) addWebhook(change func(context.Context, *corev1.Pod)) {
	var isCalled atomic.Bool
	handle := func(ctx context.Context, request admission.Request) admission.Response {
		pod := throughJSON(request.Object, &corev1.Pod{})
		if isCalled.Store(true); pod.Name != "probe" {
			change(ctx, pod)
		}
		changed, _ := json.Marshal(pod) // it has just been decoded
		return admission.PatchResponseFromRaw(request.Object.Raw, changed)
	}
	server := httptest.NewTLSServer(&admission.Webhook{Handler: admission.HandlerFunc(handle)})
	n.t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	n.create(&admissionv1.MutatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: n.namespace},
		Webhooks: []admissionv1.MutatingWebhook{{
			Name:                    "pods.example.com",
			AdmissionReviewVersions: []string{"v1"},
			SideEffects:             new(admissionv1.SideEffectClassNone),
			TimeoutSeconds:          new(int32(30)),
			ClientConfig:            admissionv1.WebhookClientConfig{URL: &server.URL, CABundle: certificate},
			NamespaceSelector:       &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: n.namespace}},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create},
				Rule:       admissionv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"}},
			}},
		}},
	})
	n.await("the webhook", func() bool { return n.tryPod(corev1.ResourceRequirements{}) == nil && isCalled.Load() })
}

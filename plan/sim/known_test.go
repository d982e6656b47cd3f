package sim_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
)

// What a pod refers to must exist only if the cluster knows all objects of the kind.
func TestMissingObjects(t *testing.T) {
	secret := simtest.Pod("x")
	secret.Spec.Containers[0].EnvFrom = []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: "s"}}}}
	account, class, runtimeClass, rootCA := simtest.Pod("x"), simtest.Pod("x"), simtest.Pod("x"), simtest.Pod("x")
	account.Spec.ServiceAccountName = "robot"
	deprecated := simtest.Pod("x")
	deprecated.Spec.DeprecatedServiceAccount = "old"
	class.Spec.PriorityClassName = "high"
	runtimeClass.Spec.RuntimeClassName = new("gvisor")
	rootCA.Spec.ServiceAccountName, rootCA.Spec.PriorityClassName = "default", "system-node-critical"
	rootCA.Spec.Volumes = []corev1.Volume{{Name: "ca", VolumeSource: corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: "kube-root-ca.crt"}}}}}
	for _, test := range []struct {
		kind string
		pod  *corev1.Pod
		want string // why the pod does not run if the kind is known
	}{
		{"Secret", secret, `secret "s" not found`},
		{"ServiceAccount", account, `pods "x" is forbidden: error looking up service account default/robot: serviceaccount "robot" not found`},
		{"ServiceAccount", deprecated,
			`pods "x" is forbidden: error looking up service account default/old: serviceaccount "old" not found`},
		{"PriorityClass", class, `pods "x" is forbidden: no PriorityClass with name high was found`},
		{"RuntimeClass", runtimeClass, `pods "x" is forbidden: pod rejected: RuntimeClass "gvisor" not found`},
		{"ConfigMap", rootCA, ""},
	} {
		for _, known := range [][]string{nil, {}, {test.kind}} {
			c, want, got := sim.New(sim.Options{Nodes: 1, Known: known}), test.want, ""
			if len(known) == 0 {
				want = ""
			}
			if _, err := c.Create(test.pod); err != nil {
				got = err.Error()
			} else {
				simtest.Quiet(t, c)
				if waiting := simtest.Get[*corev1.Pod](t, c, "x").Status.ContainerStatuses[0].State.Waiting; waiting != nil {
					got = waiting.Message
				}
			}
			if got != want {
				t.Errorf("%s with the known kinds %q: got %q, want %q", test.kind, known, got, want)
			}
		}
	}
}

// A container waits for each key that it names. An object without data may have any.
func TestMissingKeys(t *testing.T) {
	const noUser, noPort = "couldn't find key user in Secret default/login", "couldn't find key port in ConfigMap default/settings"
	const volume = `{"volumes":[{"name":"v",%s}],"containers":[{"name":"app","volumeMounts":[{"name":"v","mountPath":"/v"}]}]}`
	mounted := func(source, subPath string) string {
		return fmt.Sprintf(`{"volumes":[{"name":"v",%s}],"containers":[{"name":"app","volumeMounts":[{"name":"v","mountPath":"/v","subPath":%q}]}]}`, source, subPath)
	}
	variable := func(reference string) string {
		return fmt.Sprintf(`{"containers":[{"name":"app","env":[{"name":"X","valueFrom":{%s}}]}]}`, reference)
	}
	for _, test := range []struct{ pod, want string }{
		{variable(`"secretKeyRef":{"name":"login","key":"password"}`), ""},
		{variable(`"secretKeyRef":{"name":"login","key":"token"}`), ""},
		{variable(`"secretKeyRef":{"name":"login","key":"user"}`), noUser},
		{variable(`"secretKeyRef":{"name":"login","key":"user","optional":true}`), ""},
		{variable(`"secretKeyRef":{"name":"unread","key":"user"}`), ""},
		{variable(`"configMapKeyRef":{"name":"settings","key":"port"}`), noPort},
		{variable(`"configMapKeyRef":{"name":"settings","key":"logo"}`), ""},
		{`{"containers":[{"name":"app","envFrom":[{"secretRef":{"name":"login"}}]}]}`, ""},
		{fmt.Sprintf(volume, `"secret":{"secretName":"login","items":[{"key":"password","path":"a"},{"key":"user","path":"b"}]}`),
			`MountVolume.SetUp failed for volume "v" : references non-existent secret key: user`},
		{fmt.Sprintf(volume, `"configMap":{"name":"settings","optional":true,"items":[{"key":"port","path":"b"}]}`), ""},
		{fmt.Sprintf(volume, `"projected":{"sources":[{"configMap":{"name":"settings","items":[{"key":"port","path":"b"}]}}]}`),
			`MountVolume.SetUp failed for volume "v" : references non-existent config key: port`},
		// The kubelet mounts an empty directory for a subPath that does not exist.
		{mounted(`"configMap":{"name":"settings"}`, "port"), ""},
		{mounted(`"secret":{"secretName":"login","items":[{"key":"password","path":"db/user"}]}`, "user"), ""},
		// It ignores a volume that no container mounts.
		{`{"volumes":[{"name":"v","secret":{"secretName":"gone"}}]}`, ""},
	} {
		c := sim.New(sim.Options{Nodes: 1, Known: []string{"Secret", "ConfigMap"}})
		simtest.Create(t, c, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Name: "login"},
			Data:       map[string][]byte{"password": nil}, StringData: map[string]string{"token": ""},
		})
		simtest.Create(t, c, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "unread"}})
		simtest.Create(t, c, &corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Name: "settings"}, Data: map[string]string{"host": ""}, BinaryData: map[string][]byte{"logo": nil},
		})
		pod, got := simtest.Pod("x"), ""
		if err := json.Unmarshal([]byte(test.pod), &pod.Spec); err != nil {
			t.Fatal(err)
		}
		simtest.Create(t, c, pod)
		simtest.Quiet(t, c)
		if waiting := simtest.Get[*corev1.Pod](t, c, "x").Status.ContainerStatuses[0].State.Waiting; waiting != nil {
			got = waiting.Message
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", test.pod, got, test.want)
		}
	}
}

// A pod starts as soon as its Secret exists.
func TestSecretThatComesLater(t *testing.T) {
	c := sim.New(sim.Options{Nodes: 1, Known: []string{"Secret"}})
	pod := simtest.Pod("x")
	pod.Spec.Volumes = []corev1.Volume{{Name: "s", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "s"}}}}
	pod.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "s", MountPath: "/s"}}
	simtest.Create(t, c, pod)
	simtest.Quiet(t, c)
	simtest.Create(t, c, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "s"}})
	simtest.Quiet(t, c)
	if status := simtest.Get[*corev1.Pod](t, c, "x").Status; status.Phase != corev1.PodRunning {
		t.Errorf("%+v", status)
	}
}

// An object is no garbage if its owner may exist.
func TestUnknownOwners(t *testing.T) {
	for _, known := range [][]string{nil, {"Pod"}, {"Pod", "Rollout"}} {
		c := sim.New(sim.Options{Nodes: 1, Known: known})
		pod := simtest.Pod("x")
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "argoproj.io/v1alpha1", Kind: "Rollout", Name: "web", UID: "1"}}
		simtest.Create(t, c, pod)
		simtest.Quiet(t, c)
		if got := simtest.Names(c, "Pod"); len(got) > 0 != (len(known) == 1) {
			t.Errorf("with the known kinds %q there are the pods %q", known, got)
		}
	}
}

// Without a StorageClass a claim gets no volume. If the classes are not known, it gets one.
func TestUnknownStorageClasses(t *testing.T) {
	for _, known := range [][]string{nil, {"StorageClass"}, {"Pod"}} {
		c := sim.New(sim.Options{Nodes: 1, Known: known})
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "data"}, Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": resource.MustParse("1Gi")}},
		}}
		simtest.Create(t, c, claim)
		pod := simtest.Pod("x")
		pod.Spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}}}}
		simtest.Create(t, c, pod)
		simtest.Quiet(t, c)
		isUnknown := slices.Contains(known, "Pod")
		if status := simtest.Get[*corev1.Pod](t, c, "x").Status; (status.Phase == corev1.PodRunning) != isUnknown {
			t.Errorf("with the known kinds %q: %+v", known, status)
		}
	}
}

func TestClassesOfPods(t *testing.T) {
	c := sim.New(sim.Options{Nodes: 1})
	for _, obj := range []plan.Object{
		&schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: "low"}, Value: -5, GlobalDefault: true},
		&schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: "high"}, Value: 5},
		&nodev1.RuntimeClass{
			ObjectMeta: metav1.ObjectMeta{Name: "gvisor"}, Handler: "runsc",
			Overhead:   &nodev1.Overhead{PodFixed: corev1.ResourceList{"cpu": resource.MustParse("100m")}},
			Scheduling: &nodev1.Scheduling{NodeSelector: map[string]string{"sandbox": "yes"}},
		},
	} {
		simtest.Create(t, c, obj)
	}
	pod := simtest.Pod("x")
	pod.Spec.RuntimeClassName = new("gvisor")
	simtest.Create(t, c, pod)
	simtest.Quiet(t, c)
	pod = simtest.Get[*corev1.Pod](t, c, "x")
	if pod.Spec.PriorityClassName != "low" || *pod.Spec.Priority != -5 || pod.Spec.Overhead.Cpu().String() != "100m" || pod.Spec.NodeName != "" {
		t.Errorf("%+v", pod.Spec)
	}
}

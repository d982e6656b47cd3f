package statefulset_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/statefulset"
)

func volume(name, size string, edits ...func(*corev1.PersistentVolume)) *corev1.PersistentVolume {
	v := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: name}}
	v.Spec.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}
	v.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	v.Spec.NFS = &corev1.NFSVolumeSource{Server: "nfs", Path: "/exports/" + name}
	v.Status.Phase = corev1.VolumeAvailable
	for _, edit := range edits {
		edit(v)
	}
	return v
}

func reservedFor(claim string) func(*corev1.PersistentVolume) {
	return func(v *corev1.PersistentVolume) {
		v.Spec.ClaimRef = &corev1.ObjectReference{Namespace: "default", Name: claim}
	}
}

func volumes(list ...*corev1.PersistentVolume) []*corev1.PersistentVolume { return list }

func TestBindClaims(t *testing.T) {
	class, block := "fast", corev1.PersistentVolumeBlock
	withClass := func(v *corev1.PersistentVolume) { v.Spec.StorageClassName = class }
	for _, tt := range []struct {
		name    string
		volumes []*corev1.PersistentVolume
		claim   func(*corev1.PersistentVolumeClaim) // of both pods
		want    string                              // the volumes of data-web-0 and data-web-1, "-" for none
	}{
		{name: "the smallest that fits", volumes: volumes(volume("big", "5Gi"), volume("fit", "2Gi"), volume("small", "500Mi")), want: "fit big"},
		{name: "of two alike the first by name", volumes: volumes(volume("b", "1Gi"), volume("a", "1Gi")), want: "a b"},
		{name: "one claim for each volume", volumes: volumes(volume("a", "1Gi")), want: "a -"},
		{name: "a reserved volume before a smaller one", volumes: volumes(volume("a", "1Gi"), volume("b", "2Gi", reservedFor("data-web-0"))), want: "b a"},
		{name: "a reserved volume of any class and labels", want: "a -",
			volumes: volumes(volume("a", "1Gi", reservedFor("data-web-0"), withClass)),
			claim: func(c *corev1.PersistentVolumeClaim) {
				c.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"disk": "ssd"}}
			}},
		{name: "but not a small one", volumes: volumes(volume("a", "500Mi", reservedFor("data-web-0"))), want: "- -"},
		{name: "not a volume that is reserved for another claim", volumes: volumes(volume("a", "1Gi", reservedFor("other"))), want: "- -"},
		{name: "not a volume that was released",
			volumes: volumes(volume("a", "1Gi",
				func(v *corev1.PersistentVolume) { v.Status.Phase = corev1.VolumeReleased })), want: "- -"},
		{name: "not a volume that is being deleted",
			volumes: volumes(volume("a", "1Gi",
				func(v *corev1.PersistentVolume) { v.DeletionTimestamp = &metav1.Time{Time: now} })), want: "- -"},
		{name: "not with other access modes", volumes: volumes(volume("a", "1Gi", func(v *corev1.PersistentVolume) {
			v.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadOnlyMany}
		})), want: "- -"},
		{name: "not with another mode", volumes: volumes(volume("a", "1Gi", func(v *corev1.PersistentVolume) { v.Spec.VolumeMode = &block })), want: "- -"},
		{name: "not of another class", volumes: volumes(volume("a", "1Gi", withClass)), want: "- -"},
		{name: "of the class of the claim", volumes: volumes(volume("a", "1Gi"), volume("b", "1Gi", withClass), volume("c", "2Gi", withClass)),
			claim: func(c *corev1.PersistentVolumeClaim) { c.Spec.StorageClassName = &class }, want: "b c"},
		{name: "of the selector of the claim",
			volumes: volumes(volume("a", "1Gi"),
				volume("b", "1Gi", func(v *corev1.PersistentVolume) { v.Labels = map[string]string{"disk": "ssd"} })),
			claim: func(c *corev1.PersistentVolumeClaim) {
				c.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"disk": "ssd"}}
			}, want: "b -"},
		{name: "not for a claim that has a volume, which no other claim gets", volumes: volumes(volume("a", "1Gi")),
			claim: func(c *corev1.PersistentVolumeClaim) {
				if c.Name == "data-web-1" {
					c.Spec.VolumeName = "a"
				}
			}, want: "- -"},
		{name: "not for a claim that the garbage collector is about to delete", volumes: volumes(volume("a", "1Gi")),
			claim: func(c *corev1.PersistentVolumeClaim) {
				ownedBy("v1", "Pod", strings.TrimPrefix(c.Name, "data-"), "uid-former", true)(c)
			}, want: "- -"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := web(2, parallel, claims("data")).pod(0).pod(1)
			if tt.claim == nil {
				tt.claim = func(*corev1.PersistentVolumeClaim) {}
			}
			c.claim("data", 0, tt.claim).claim("data", 1, tt.claim)
			c.Volumes = tt.volumes
			var want []string
			for i, volume := range strings.Fields(tt.want) {
				if volume != "-" {
					want = append(want, "bind PersistentVolumeClaim "+c.Claims[i].Name+" to PersistentVolume "+volume)
				}
			}
			expect(t, "plan", lines(c.plan(t, statefulset.Policy{BindClaims: true}).Actions), want...)
			expect(t, "plan by default", lines(c.plan(t, statefulset.Policy{}).Actions))
		})
	}
}

// People give two volumes the same path, and wonder why all pods have the same files.
func TestSharedDirectory(t *testing.T) {
	at := func(path string) func(*corev1.PersistentVolume) {
		return func(v *corev1.PersistentVolume) { v.Spec.NFS.Path = path }
	}
	local := func(node string) func(*corev1.PersistentVolume) {
		return func(v *corev1.PersistentVolume) {
			v.Spec.NFS, v.Spec.Local = nil, &corev1.LocalVolumeSource{Path: "/disk"}
			v.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
				MatchFields: []corev1.NodeSelectorRequirement{{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{node}}},
			}}}}
		}
	}
	hostPath := func(v *corev1.PersistentVolume) {
		v.Spec.NFS, v.Spec.HostPath = nil, &corev1.HostPathVolumeSource{Path: "/disk"}
	}
	const shared = "PersistentVolumes pv and pv2 are the same directory, nfs nfs:/mount/dir: their pods overwrite each other's files"
	for _, tt := range []struct {
		name    string
		volumes []*corev1.PersistentVolume
		bound   bool // to pv and pv2
		want    []string
	}{
		{"the volumes of two claims", volumes(volume("pv2", "1Gi", at("/mount/dir")), volume("pv", "1Gi", at("/mount/dir/"))), true, []string{shared}},
		{"volumes that the claims can get", volumes(volume("pv", "1Gi", at("/mount/dir")), volume("pv2", "1Gi", at("/mount/dir"))), false, []string{shared}},
		{"volumes that are reserved for the claims",
			volumes(volume("pv", "1Gi", at("/mount/dir"), reservedFor("data-web-0")),
				volume("pv2", "1Gi", at("/mount/dir"), reservedFor("data-web-1"))), false, []string{shared}},
		{"volumes that are reserved for others",
			volumes(volume("pv", "1Gi", at("/mount/dir"), reservedFor("data-web-2")),
				volume("pv2", "1Gi", at("/mount/dir"), reservedFor("log-web-1"))), false, nil},
		{"volumes that no claim needs", volumes(volume("x", "1Gi", at("/mount/dir")), volume("y", "1Gi", at("/mount/dir"))), true, nil},
		{"two paths", volumes(volume("pv", "1Gi", at("/mount/a")), volume("pv2", "1Gi", at("/mount/b"))), true, nil},
		{"one path on one node", volumes(volume("pv", "1Gi", local("a")), volume("pv2", "1Gi", local("a"))), true, []string{"local /disk"}},
		{"one path without a node affinity",
			volumes(volume("pv", "1Gi", hostPath), volume("pv2", "1Gi", hostPath)), true, []string{"hostPath /disk on any node: "}},
		{"one path on two nodes", volumes(volume("pv", "1Gi", local("a")), volume("pv2", "1Gi", local("b"))), true, nil},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := web(2, claims("data")).pod(0).pod(1)
			if tt.bound {
				c.claim("data", 0, func(claim *corev1.PersistentVolumeClaim) { claim.Spec.VolumeName = "pv" })
				c.claim("data", 1, func(claim *corev1.PersistentVolumeClaim) { claim.Spec.VolumeName = "pv2" })
			}
			c.Volumes = tt.volumes
			events := c.plan(t, statefulset.Policy{}).Events
			if len(events) != len(tt.want) || len(events) > 0 && !strings.Contains(events[0].Message, tt.want[0]) {
				t.Errorf("%v, want %v", events, tt.want)
			}
		})
	}
}

// The rules of the scheduler, which are compared with Kubernetes, judge which volume a claim gets.
func TestPromisesOfBindClaims(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := web(1, claims("data")).pod(0).claim("data", 0)
		claim := c.Claims[0]
		claim.Spec.StorageClassName = plantest.Pick(t, "class", nil, new("fast"))
		claim.Spec.Selector = plantest.Pick(t, "selector", nil, &metav1.LabelSelector{MatchLabels: map[string]string{"disk": "ssd"}})
		for _, name := range []string{"a", "b", "c", "d"} {
			v := volume(name, plantest.Pick(t, "size", "1Gi", "2Gi", "3Gi", "500Mi"))
			v.Spec.StorageClassName = plantest.Pick(t, "class", "", "fast")
			v.Labels = map[string]string{"disk": plantest.Pick(t, "disk", "ssd", "hdd")}
			v.Spec.VolumeMode = plantest.Pick(t, "mode", nil, nil, nil, new(corev1.PersistentVolumeBlock))
			if reserved := plantest.Pick(t, "reserved", "", "", "", claim.Name, "other"); reserved != "" {
				reservedFor(reserved)(v)
			}
			if v.Spec.ClaimRef == nil {
				v.Status.Phase = plantest.Pick(t, "phase", corev1.VolumeAvailable, "", corev1.VolumeReleased)
			}
			c.Volumes = append(c.Volumes, v)
		}
		fitting := generic.Filter(c.Volumes, func(v *corev1.PersistentVolume) bool {
			return v.Status.Phase != corev1.VolumeReleased && len(scheduling.Mismatches(v, claim)) == 0
		})
		slices.SortStableFunc(fitting, func(a, b *corev1.PersistentVolume) int {
			return cmp.Or(pods.FalseFirst(a.Spec.ClaimRef == nil, b.Spec.ClaimRef == nil),
				a.Spec.Capacity.Storage().Cmp(*b.Spec.Capacity.Storage()))
		})
		var want []plan.Bind
		if len(fitting) > 0 {
			want = append(want, plan.Bind{Object: plan.RefTo(claim), To: plan.RefTo(fitting[0])})
		}
		result, err := statefulset.Plan(c.sts, c.Observed, statefulset.Policy{BindClaims: true})
		if got := actionsOf[plan.Bind](result.Result, "PersistentVolumeClaim"); err != nil || !slices.Equal(got, want) {
			t.Fatalf("got %v and %v, want %v", got, err, want)
		}
	})
}

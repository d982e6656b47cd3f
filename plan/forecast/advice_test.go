package forecast_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// TestAdviceIsTrue carries out each fix that deletes an object, on the simulated cluster. Afterward
// the change has to roll out, and the fix has to have named whatever is lost.
func TestAdviceIsTrue(t *testing.T) {
	const mount = "volumeMounts: [{name: data, mountPath: /data}],"
	set := app("StatefulSet", ownClaims+"serviceName: old,", "", mount)
	deletesClaims := app("StatefulSet", ownClaims+"persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},", "", mount)
	scales := app("StatefulSet", ownClaims+whenScaled, "", mount)
	const labels, moreLabels = "{app: web}", "{app: web, tier: db}"
	for name, c := range map[string]struct {
		base, from, to string
		keepsPods      bool
	}{
		"selector of a Deployment":        {base: deployment("", ""), from: labels, to: moreLabels},
		"selector of a DaemonSet":         {base: app("DaemonSet", "", "", ""), from: labels, to: moreLabels},
		"selector of a ReplicaSet":        {base: app("ReplicaSet", "", "", ""), from: labels, to: moreLabels},
		"selector of a StatefulSet":       {base: set, from: labels, to: moreLabels},
		"selector, without claims":        {base: app("StatefulSet", "", "", ""), from: labels, to: moreLabels},
		"selector, with whenDeleted":      {base: deletesClaims, from: labels, to: moreLabels},
		"wider selector":                  {base: strings.ReplaceAll(set, labels, moreLabels), from: moreLabels, to: labels, keepsPods: true},
		"serviceName":                     {base: set, from: "serviceName: old", to: "serviceName: new"},
		"podManagementPolicy":             {base: set, from: "replicas:", to: "podManagementPolicy: Parallel, replicas:", keepsPods: true},
		"larger claims":                   {base: set, from: "1Gi", to: "2Gi", keepsPods: true},
		"larger claims, with whenDeleted": {base: deletesClaims, from: "1Gi", to: "2Gi", keepsPods: true},
		"no replicas":                     {base: set, from: "replicas: 2", to: "podManagementPolicy: Parallel", keepsPods: true},
		"no replicas, with whenScaled":    {base: scales, from: "replicas: 2", to: "podManagementPolicy: Parallel", keepsPods: true},
		"fewer replicas, serviceName":     {base: scales, from: "replicas: 2", to: "replicas: 1, serviceName: new"},
		"moved ordinals": {
			base: scales, from: "replicas:", to: "podManagementPolicy: Parallel, ordinals: {start: 1}, replicas:",
		},
		"renamed claims":    {base: set, from: "name: data", to: "name: files"},
		"template of a Job": {base: job("name: web", "", ""), from: "web:1", to: "web:2"},
		"class of a load balancer": {
			base: serviceWith("type: LoadBalancer,", "port: 80"), from: "type:", to: "loadBalancerClass: a.io/b, type:",
		},
		"headless Service": {base: serviceWith("type: ClusterIP,", "port: 80"), from: "type:", to: "clusterIP: None, type:"},
		"type of a Secret": {base: object("v1", "Secret", "name: a", "type: Opaque"), from: "Opaque", to: "a.io/b"},
	} {
		t.Run(name, func(t *testing.T) {
			change := strings.ReplaceAll(c.base, c.from, c.to)
			fix := previewOf(t, c.base, change, "kubectl").Findings[0].Fix
			t.Log(fix)
			losses := follow(t, fix, typed(t, c.base), typed(t, change))
			for _, loss := range losses {
				if !strings.Contains(fix, loss) {
					t.Errorf("the fix does not say %q", loss)
				}
			}
			if c.keepsPods && slices.Contains(losses, "all its pods") {
				t.Error("the pods could have stayed")
			}
		})
	}
}

func typed(t *testing.T, manifest string) plan.Object {
	obj, err := release.Decode(manifestsOf(t, manifest)[0])
	if err != nil {
		t.Fatal(err)
	}
	return obj
}

// follow replaces an object as a fix says. It returns what is lost, in the words that the fix needs.
func follow(t *testing.T, fix string, old, changed plan.Object) (losses []string) {
	cluster := sim.New(sim.Options{Nodes: 2})
	for _, kind := range workloads.All() {
		cluster.AddHost(kind)
	}
	cluster.SetImage("web:2", components.Behavior{Run: time.Second})
	settle := func(_ plan.Object, err error) {
		if err != nil {
			t.Fatal(err)
		}
		cluster.Advance(5 * time.Minute)
	}
	loses := func(isLost bool, what string) {
		if isLost {
			losses = append(losses, what)
		}
	}
	settle(cluster.Create(typed(t, object("storage.k8s.io/v1", "StorageClass",
		"name: disk, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}", "provisioner: a.io/b"))))
	settle(cluster.Create(old))
	oldPods, oldClaims := sim.List[*corev1.Pod](cluster, ""), sim.List[*corev1.PersistentVolumeClaim](cluster, "")
	safeSteps, _, _ := strings.Cut(fix, "delete the ") // a later step may come too late
	if strings.Contains(safeSteps, "whenDeleted to Retain in the cluster") {
		set := sim.List[*appsv1.StatefulSet](cluster, "")[0]
		set.Spec.PersistentVolumeClaimRetentionPolicy.WhenDeleted = "Retain"
		settle(cluster.Update(set))
	}
	cascade := metav1.DeletePropagationBackground
	if strings.Contains(fix, "--cascade=orphan") {
		cascade = metav1.DeletePropagationOrphan
	}
	settle(nil, cluster.Delete(plan.RefTo(old), metav1.DeleteOptions{PropagationPolicy: &cascade}))
	loses(len(sim.List[*corev1.Pod](cluster, "")) < len(oldPods), "all its pods")
	if len(sim.List[*corev1.PersistentVolumeClaim](cluster, "")) < len(oldClaims) {
		t.Error("the fix deletes claims")
	}

	if strings.Contains(safeSteps, "spec.ordinals in the manifest cover all running pods") {
		changed.(*appsv1.StatefulSet).Spec.Ordinals = nil
	}
	if strings.Contains(safeSteps, "spec.replicas to 2 in the manifest, or to the running number") {
		changed.(*appsv1.StatefulSet).Spec.Replicas = new(int32(2))
	}
	settle(cluster.Create(changed))
	if len(sim.List[*corev1.Pod](cluster, "")) < len(oldPods) || len(sim.List[*corev1.PersistentVolumeClaim](cluster, "")) < len(oldClaims) {
		t.Error("the fix scales down")
	}
	state := cluster.State()
	stored, _ := state.Get(plan.RefTo(changed))
	if objects.IsWorkload(stored) && !workloads.Status(stored).Done {
		t.Fatal("the workload does not roll out:", workloads.Status(stored))
	}
	switch stored := stored.(type) {
	case *corev1.Service: // the simulation has no addresses
		loses(stored.Spec.Type == corev1.ServiceTypeLoadBalancer, "load balancer")
		loses(true, "address")
	case *appsv1.StatefulSet:
		pod := sim.List[*corev1.Pod](cluster, "")[0]
		loses(pod.Spec.Subdomain != stored.Spec.ServiceName, "keep their DNS names")
		for _, template := range stored.Spec.VolumeClaimTemplates {
			used := objects.Volume(&pod.Spec, template.Name).PersistentVolumeClaim
			loses(used == nil || used.ClaimName != oldClaims[0].Name, "lack the data")
			loses(!oldClaims[0].Spec.Resources.Requests.Storage().Equal(*template.Spec.Resources.Requests.Storage()), "keep their size")
		}
	}
	return losses
}

package judges

import (
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// meddlers are what people and controllers do to a cluster between two releases. A base does not
// know of that. Each says what it has done, or returns "" if it finds no object.
var meddlers = []func(*trial) string{
	func(t *trial) string {
		web := t.live(find(t.old, "Deployment web"))
		if web == nil {
			return ""
		}
		scale := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":5}}`))
		t.check(t.cluster.SubResource("scale").Patch(t.Context(), web, scale, client.FieldOwner("kubectl")))
		return "kubectl scale"
	},
	edit("Deployment web", "kubectl-set", `{"spec":{"template":{"spec":{"containers":[{"name":"app","image":"web:hotfix"}]}}}}`),
	edit("Deployment web", "kubectl-edit",
		`{"spec":{"template":{"spec":{"containers":[{"name":"app","env":[{"name":"DEBUG","value":"1"}]}]}}}}`),
	edit("Deployment web", "injector", `{"spec":{"template":{"spec":{"containers":[{"name":"agent","image":"agent:1"}]}}}}`),
	edit("ConfigMap settings", "kubectl-edit", `{"data":{"level":"trace","added":"by hand"}}`),
	edit("Service front", "kubectl-patch", `{"spec":{"selector":{"canary":"no"}}}`),
	annotate("Service front"), annotate("ConfigMap settings"),
	edit("PersistentVolumeClaim uploads", "kubectl-annotate",
		`{"metadata":{"annotations":{"helm.sh/resource-policy":"keep","`+toFlux+`prune":"disabled"}}}`),
	edit("ConfigMap settings", "kubectl-annotate",
		`{"metadata":{"annotations":{"helm.sh/resource-policy":null,"`+toFlux+`prune":null}}}`),
	func(t *trial) string {
		victim := t.live(t.pick(t.old))
		if victim == nil {
			return ""
		}
		t.check(t.cluster.Delete(t.Context(), victim, client.PropagationPolicy("Background")))
		return "deleted " + nameOf(victim)
	},
	createForeign(""), createForeign(""), createForeign("shop"), createForeign("other"),
}

func edit(name, manager, patch string) func(*trial) string {
	return func(t *trial) string {
		obj := t.live(find(t.old, name))
		request := client.RawPatch(types.StrategicMergePatchType, []byte(patch))
		if obj == nil || t.cluster.Patch(t.Context(), obj, request, client.FieldOwner(manager)) != nil {
			return "" // it may be immutable
		}
		return manager + " " + patch
	}
}

// annotate adds an annotation that no manifest has.
func annotate(name string) func(*trial) string {
	return edit(name, "operator", `{"metadata":{"annotations":{"status":"synced"}}}`)
}

// createForeign creates an object of the change ahead, with the marks of a release of Helm or none.
func createForeign(release string) func(*trial) string {
	return func(t *trial) string {
		added := slices.DeleteFunc(slices.Clone(t.next), func(obj *unstructured.Unstructured) bool {
			return find(t.old, nameOf(obj)) != nil
		})
		obj := t.pick(added)
		if obj == nil {
			return ""
		}
		obj = obj.DeepCopy()
		obj.SetAnnotations(map[string]string{"note": "foreign"})
		if release != "" {
			obj.SetLabels(map[string]string{"app.kubernetes.io/managed-by": "Helm"})
			obj.SetAnnotations(map[string]string{"meta.helm.sh/release-name": release, "meta.helm.sh/release-namespace": t.namespace})
		}
		if t.cluster.Create(t.Context(), obj, client.FieldOwner("kubectl-create")) != nil {
			return "" // it may be invalid
		}
		return "created " + nameOf(obj) + " for the release " + strconv.Quote(release)
	}
}

// pick returns a named object that contains no others, or nil.
func (t *trial) pick(all []*unstructured.Unstructured) *unstructured.Unstructured {
	all = slices.DeleteFunc(slices.Clone(all), func(obj *unstructured.Unstructured) bool {
		return obj.GetNamespace() == "" || obj.GetName() == ""
	})
	if len(all) == 0 {
		return nil
	}
	return all[t.IntN(len(all))]
}

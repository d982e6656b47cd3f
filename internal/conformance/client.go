package conformance

import (
	"encoding/json"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	builtin "github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/planner/names"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// client returns a clientset whose requests the simulated API server answers. Each seed gives
// other generated names.
func (c *cluster) client(seed int) kubernetes.Interface {
	client := &fake.Clientset{}
	client.AddReactor("*", "*", func(request clienttesting.Action) (bool, runtime.Object, error) {
		obj, err := c.answer(request, seed)
		if err != nil || obj == nil {
			return true, nil, err
		}
		return true, obj.DeepCopyObject(), nil // the controllers modify it
	})
	return client
}

func (c *cluster) answer(request clienttesting.Action, seed int) (plan.Object, error) {
	resource := request.GetResource()
	kind, _ := builtin.Find(resource.Resource)
	target := plan.Ref{APIVersion: resource.GroupVersion().String(), Kind: kind.Name, Namespace: request.GetNamespace()}
	switch r := request.(type) {
	case clienttesting.GetActionImpl:
		target.Name = r.Name
		return c.get(target)
	case clienttesting.CreateActionImpl:
		obj := r.Object.DeepCopyObject().(plan.Object)
		obj.SetNamespace(r.Namespace)
		target.Name = obj.GetName()
		generateName := ""
		if target.Name == "" {
			generateName = obj.GetGenerateName()
		}
		return c.write("create", target, generateName, func(server *apiserver.Server) (plan.Object, error) {
			if generateName != "" {
				source := &metav1.ObjectMeta{ResourceVersion: fmt.Sprint(seed, "/", server.Version())}
				obj.SetName(names.NewGenerator(source, c.List(kind.Name), nil).Name(generateName))
			}
			return server.Create(c.Now, obj)
		})
	case clienttesting.UpdateActionImpl:
		obj := r.Object.(plan.Object)
		target.Name = obj.GetName()
		return c.update(target, r.Subresource, func(plan.Object) (plan.Object, error) { return obj, nil })
	case clienttesting.PatchActionImpl:
		target.Name = r.Name
		return c.update(target, r.Subresource, func(current plan.Object) (plan.Object, error) { return patched(current, r.Patch) })
	case clienttesting.DeleteActionImpl:
		target.Name = r.Name
		return c.write("delete", target, "", func(server *apiserver.Server) (plan.Object, error) {
			return server.Delete(c.Now, target, r.DeleteOptions)
		})
	}
	return nil, fmt.Errorf("the simulated API server does not answer %T %s %s", request, request.GetVerb(), resource.Resource)
}

// update changes an object, or its status.
func (c *cluster) update(target plan.Ref, subresource string, change func(current plan.Object) (plan.Object, error)) (plan.Object, error) {
	verb, update := "update", (*apiserver.Server).Update
	if subresource == "status" {
		verb, update = "update-status", (*apiserver.Server).UpdateStatus
	}
	return c.write(verb, target, "", func(server *apiserver.Server) (plan.Object, error) {
		current, err := server.Get(target)
		if err != nil {
			return nil, err
		}
		obj, err := change(current)
		if err != nil {
			return nil, err
		}
		return update(server, obj)
	})
}

// patched applies a strategic merge patch. The controllers send no other.
func patched(current plan.Object, patch []byte) (plan.Object, error) {
	before, err := json.Marshal(current)
	if err != nil {
		return nil, err
	}
	after, err := strategicpatch.StrategicMergePatch(before, patch, current)
	if err != nil {
		return nil, err
	}
	obj, err := plan.Decode(after)
	if err == nil && !strings.Contains(string(patch), `"resourceVersion"`) {
		obj.SetResourceVersion("")
	}
	return obj, err
}

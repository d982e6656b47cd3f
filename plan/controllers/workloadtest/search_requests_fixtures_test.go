package workloadtest_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// manifest has the fields of an object, as YAML on one line. Each object has the name "web".
type manifest string

const (
	aWidget      manifest = "apiVersion: example.com/v1, kind: Widget, "
	aGadget      manifest = "apiVersion: example.com/v1, kind: Gadget, " // it has no Go type
	aDeployment  manifest = "apiVersion: apps/v1, kind: Deployment, "
	aStatefulSet manifest = "apiVersion: apps/v1, kind: StatefulSet, "
	aClaim       manifest = "apiVersion: v1, kind: PersistentVolumeClaim, "
	aPod         manifest = "apiVersion: v1, kind: Pod, "
	aScale       manifest = "apiVersion: autoscaling/v1, kind: Scale, "
	aSecret      manifest = "apiVersion: v1, kind: Secret, "
	aService     manifest = "apiVersion: v1, kind: Service, "

	oldWidget     = aWidget + "spec: {image: old, size: 1}, "
	newWidget     = aWidget + "spec: {image: new}, "
	webPodSpec    = "spec: {containers: [{name: web, image: web}]}"
	webPod        = aPod + webPodSpec
	webPods       = "selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, " + webPodSpec + "}"
	webDeployment = aDeployment + "spec: {" + webPods + "}, "
	dataClaim     = aClaim + dataClaimFields

	dataClaimFields = "metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
)

func (m manifest) in(namespace string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{}
	utilruntime.Must(yaml.Unmarshal([]byte("{"+m+"}"), obj))
	obj.SetNamespace(namespace)
	obj.SetName("web")
	return obj
}

// widget is a custom resource. Its spec lacks omitempty, so the Go type adds zero values.
type widget struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec struct {
		Image string `json:"image"`
		Size  int32  `json:"size"`

		Memory quantity.Quantity `json:"memory,omitzero"`
	} `json:"spec"`
	Status struct {
		Phase      string             `json:"phase,omitempty"`
		Conditions []metav1.Condition `json:"conditions,omitempty"`
	} `json:"status,omitzero"`
}

func (w *widget) DeepCopyObject() runtime.Object {
	clone := *w
	w.DeepCopyInto(&clone.ObjectMeta)
	clone.Spec.Memory = w.Spec.Memory.DeepCopy()
	clone.Status.Conditions = slices.Clone(w.Status.Conditions)
	return &clone
}

func schemeWithWidget() *runtime.Scheme {
	scheme := newScheme()
	scheme.AddKnownTypeWithName(schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "Widget"}, &widget{})
	return scheme
}

// caller sends the requests of one Reconcile.
type caller struct {
	ctx       context.Context
	client    client.Client
	reader    client.Reader
	namespace string
	response  unstructured.Unstructured // to the last request
}

// object returns the object of the next request, which also takes the response. $version stands for
// the resourceVersion of the last response.
func (c *caller) object(m manifest) *unstructured.Unstructured {
	m = manifest(strings.ReplaceAll(string(m), "$version", c.response.GetResourceVersion()))
	c.response = *m.in(c.namespace)
	return &c.response
}

// step sends a request, or checks a response.
type step func(*caller) error

type steps []step

func (s steps) run(c *caller) error {
	for _, step := range s {
		if err := step(c); err != nil {
			return err
		}
	}
	return nil
}

const fieldOwner = client.FieldOwner("db")

func reads(m manifest) step {
	return func(c *caller) error {
		obj := c.object(m)
		return c.reader.Get(c.ctx, client.ObjectKeyFromObject(obj), obj)
	}
}

// readsCached ignores an object that the cache does not have yet.
func readsCached(m manifest) step {
	return func(c *caller) error {
		obj := c.object(m)
		return client.IgnoreNotFound(c.client.Get(c.ctx, client.ObjectKeyFromObject(obj), obj))
	}
}

// lists takes the only object of a kind as the response.
func lists(m manifest) step {
	return func(c *caller) error {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(c.object(m).GroupVersionKind())
		if err := c.reader.List(c.ctx, list, client.InNamespace(c.namespace)); err != nil {
			return err
		}
		c.response = list.Items[0]
		return nil
	}
}

func creates(m manifest, opts ...client.CreateOption) step {
	return func(c *caller) error { return c.client.Create(c.ctx, c.object(m), opts...) }
}

// createsDependent creates an object that the last response controls.
func createsDependent(m manifest) step {
	return func(c *caller) error {
		owner := metav1.NewControllerRef(&c.response, c.response.GroupVersionKind())
		obj := c.object(m)
		obj.SetOwnerReferences([]metav1.OwnerReference{*owner})
		return c.client.Create(c.ctx, obj)
	}
}

func createsResponse(c *caller) error { return c.client.Create(c.ctx, &c.response) }

func updates(m manifest, opts ...client.UpdateOption) step {
	return func(c *caller) error { return c.client.Update(c.ctx, c.object(m), opts...) }
}

func deletes(m manifest) step {
	return func(c *caller) error { return c.client.Delete(c.ctx, c.object(m)) }
}

func patches(m manifest) step {
	return func(c *caller) error { return c.client.Patch(c.ctx, c.object(m), client.Merge) }
}

// patchesWithResponse sends all of the last response as a merge patch.
func patchesWithResponse(c *caller) error { return c.client.Patch(c.ctx, &c.response, client.Merge) }

func patchesStatus(m manifest) step {
	return func(c *caller) error { return c.client.Status().Patch(c.ctx, c.object(m), client.Merge) }
}

func applies(m manifest, opts ...client.ApplyOption) step {
	opts = append([]client.ApplyOption{fieldOwner, client.ForceOwnership}, opts...)
	return func(c *caller) error {
		return c.client.Apply(c.ctx, client.ApplyConfigurationFromUnstructured(c.object(m)), opts...)
	}
}

func appliesWithoutForce(m manifest) step {
	return func(c *caller) error {
		return c.client.Apply(c.ctx, client.ApplyConfigurationFromUnstructured(c.object(m)), fieldOwner)
	}
}

// patchesIfUnchanged sends a JSON patch that tests a field of the metadata of the last response.
func patchesIfUnchanged(field string) step {
	return func(c *caller) error {
		value, _, _ := unstructured.NestedFieldNoCopy(c.response.Object, "metadata", field)
		patch, err := json.Marshal([]map[string]any{
			{"op": "test", "path": "/metadata/" + field, "value": value},
			{"op": "add", "path": "/metadata/annotations", "value": map[string]string{"tested": field}},
		})
		utilruntime.Must(err)
		return c.client.Patch(c.ctx, &c.response, client.RawPatch(types.JSONPatchType, patch))
	}
}

func appliesStatus(m manifest, opts ...client.SubResourceApplyOption) step {
	opts = append([]client.SubResourceApplyOption{fieldOwner, client.ForceOwnership}, opts...)
	return func(c *caller) error {
		return c.client.Status().Apply(c.ctx, client.ApplyConfigurationFromUnstructured(c.object(m)), opts...)
	}
}

func appliesYAML(m manifest, opts ...client.PatchOption) step {
	opts = append([]client.PatchOption{fieldOwner, client.ForceOwnership}, opts...)
	return func(c *caller) error {
		obj := c.object(m)
		data, err := yaml.Marshal(obj)
		utilruntime.Must(err)
		return c.client.Patch(c.ctx, obj, client.RawPatch(types.ApplyPatchType, data), opts...)
	}
}

func appliesTypedSecret(c *caller) error {
	secret := corev1apply.Secret("web", c.namespace)
	err := c.client.Apply(c.ctx, secret, fieldOwner)
	if hasResponse := secret.ResourceVersion != nil; hasResponse != (err == nil) {
		panic(fmt.Sprintf("response: %t, error: %v", hasResponse, err)) // an error would only cause a retry
	}
	return err
}

// addsSecretLabel applies the fields that the operator owns, and one more label.
func addsSecretLabel(key string) step {
	return func(c *caller) error {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "web"}}
		if err := c.reader.Get(c.ctx, client.ObjectKeyFromObject(secret), secret); client.IgnoreNotFound(err) != nil {
			return err
		}
		config, err := corev1apply.ExtractSecret(secret, string(fieldOwner))
		utilruntime.Must(err)
		return c.client.Apply(c.ctx, config.WithLabels(map[string]string{key: "set"}), fieldOwner)
	}
}

// removesFinalizers updates the last response, in a dry run first.
func removesFinalizers(c *caller) error {
	c.response.SetFinalizers(nil)
	return cmp.Or(c.client.Update(c.ctx, &c.response, client.DryRunAll), c.client.Update(c.ctx, &c.response))
}

// scales updates the scale of a Deployment of which the caller knows only the name.
func scales(fields manifest) step {
	return func(c *caller) error {
		scale := &autoscalingv1.Scale{}
		utilruntime.Must(runtime.DefaultUnstructuredConverter.FromUnstructured(c.object(aScale+fields).Object, scale))
		d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "web"}}
		return c.client.SubResource("scale").Update(c.ctx, d, client.WithSubResourceBody(scale))
	}
}

func readsScale(c *caller) error {
	d, scale := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "web"}}, &autoscalingv1.Scale{}
	err := c.client.SubResource("scale").Get(c.ctx, d, scale)
	if err == nil && scale.UID == "" {
		panic("the scale is not that of a stored object") // an error would only cause a retry
	}
	return err
}

// keepsKinds expects that a typed object has the kind with which it was sent, unless it is created.
func keepsKinds(c *caller) error {
	key, d := client.ObjectKey{Namespace: c.namespace, Name: "web"}, &appsv1.Deployment{}
	empty := client.RawPatch(types.MergePatchType, []byte("{}"))
	for _, want := range []metav1.TypeMeta{{}, {APIVersion: "apps/v1", Kind: "Deployment"}} {
		for i, request := range []func() error{
			func() error { return c.client.Update(c.ctx, d) },
			func() error { return c.client.Patch(c.ctx, d, empty) },
			func() error { return c.client.Status().Update(c.ctx, d) },
			func() error { return c.client.Status().Patch(c.ctx, d, empty) },
			func() error { return c.client.SubResource("scale").Get(c.ctx, d, &autoscalingv1.Scale{}) },
		} {
			utilruntime.Must(c.reader.Get(c.ctx, key, d))
			d.TypeMeta = want
			if err := request(); err != nil {
				return err
			}
			if d.TypeMeta != want {
				panic(fmt.Sprintf("request %d: got %v, want %v", i, d.TypeMeta, want)) // an error would only cause a retry
			}
		}
	}
	secret := &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name},
	}
	err := c.client.Create(c.ctx, secret, client.DryRunAll)
	if err == nil && secret.Kind != "" {
		panic("a create keeps the kind")
	}
	return err
}

// concurrently runs each step in several goroutines.
func concurrently(each ...step) step {
	return func(c *caller) error {
		var group sync.WaitGroup
		all := slices.Repeat(each, 4)
		errs := make([]error, len(all))
		for i, step := range all {
			group.Go(func() { errs[i] = step(new(*c)) })
		}
		group.Wait()
		return errors.Join(errs...)
	}
}

func evicts(options *metav1.DeleteOptions) step {
	return func(c *caller) error {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "web"}}
		return c.client.SubResource("eviction").Create(c.ctx, pod, &policyv1.Eviction{DeleteOptions: options})
	}
}

func dryRun(request step) step {
	return func(c *caller) error {
		original := c.client
		defer func() { c.client = original }()
		c.client = client.NewDryRunClient(original)
		return request(c)
	}
}

func ifExists(m manifest, then ...step) step {
	return func(c *caller) error {
		if err := reads(m)(c); err != nil {
			return client.IgnoreNotFound(err)
		}
		return steps(then).run(c)
	}
}

func ifMissing(m manifest, then ...step) step {
	return func(c *caller) error {
		if err := reads(m)(c); !apierrors.IsNotFound(err) {
			return err
		}
		return steps(then).run(c)
	}
}

// untilReady runs steps while the widget has no phase, and then gives it one.
func untilReady(first ...step) step {
	return ifExists(aWidget, func(c *caller) error {
		if _, isReady, _ := unstructured.NestedString(c.response.Object, "status", "phase"); isReady {
			return nil
		}
		return append(steps(first), patchesStatus(aWidget+"status: {phase: Ready}")).run(c)
	})
}

// changesNothing expects that a later request has the same response as the last request.
func changesNothing(request step) step {
	return func(c *caller) error {
		before := c.response.DeepCopy()
		time.Sleep(time.Second) // the resolution of the times in managedFields
		err := request(c)
		if err == nil && !reflect.DeepEqual(before, &c.response) {
			panic(fmt.Sprintf("got %v, want %v", c.response.Object, before.Object)) // an error would only cause a retry
		}
		return err
	}
}

// fails expects an error of a request.
func fails(isExpected func(error) bool, request step) step {
	return func(c *caller) error {
		if err := request(c); !isExpected(err) {
			return cmp.Or(err, fmt.Errorf("the request succeeds: %v", c.response.Object))
		}
		return nil
	}
}

// sees expects a field in the last response. The value is YAML, and null for a missing field.
func sees(path, value string) step {
	return func(c *caller) error {
		var got, want any
		query := jsonpath.New(path)
		utilruntime.Must(cmp.Or(query.Parse("{."+path+"}"), utilyaml.Unmarshal([]byte(value), &want)))
		if found, err := query.FindResults(c.response.Object); err == nil && len(found[0]) > 0 {
			got = found[0][0].Interface()
		}
		if !reflect.DeepEqual(got, want) {
			return fmt.Errorf("%s is %v, want %v", path, got, want)
		}
		return nil
	}
}

// seesSpecOf expects that the last response has each field of the spec of a manifest.
func seesSpecOf(m manifest) step {
	return func(c *caller) error {
		if !equality.Semantic.DeepDerivative(m.in(c.namespace).Object["spec"], c.response.Object["spec"]) {
			return errors.New("the spec differs from the manifest")
		}
		return nil
	}
}

// seesOwnManager expects that the operator manages a field of the last response.
func seesOwnManager(c *caller) error {
	isOwn := func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == string(fieldOwner) }
	if !slices.ContainsFunc(c.response.GetManagedFields(), isOwn) {
		return errors.New("the object belongs to somebody else")
	}
	return nil
}

func seesUID(c *caller) error {
	if c.response.GetUID() == "" {
		return errors.New("the response has no UID")
	}
	return nil
}

func differInUID(a, b manifest) step {
	return func(c *caller) error {
		err := reads(a)(c)
		uid := c.response.GetUID()
		if err = cmp.Or(err, reads(b)(c)); err == nil && c.response.GetUID() == uid {
			return fmt.Errorf("both objects have the UID %s", uid)
		}
		return err
	}
}

// seesNoOtherManager expects that others manage at most the status of the last response.
func seesNoOtherManager(c *caller) error {
	for _, entry := range c.response.GetManagedFields() {
		if entry.Manager != string(fieldOwner) && entry.Subresource != "status" {
			return fmt.Errorf("%s has changed the object", entry.Manager)
		}
	}
	return nil
}

// The remaining functions are interceptors.

func applyLabeledCopy(ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	labeled := obj.(client.Object).DeepCopyObject().(*unstructured.Unstructured)
	labeled.SetLabels(map[string]string{"team": "db"})
	return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(labeled), opts...)
}

func createSecretAndApply(ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	err := c.Create(ctx, aSecret.in(obj.(client.Object).GetNamespace()))
	return cmp.Or(client.IgnoreAlreadyExists(err), c.Apply(ctx, obj, opts...))
}

func applyWithStatus(ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	const ready = aService +
		"status: {conditions: [{type: Ready, status: 'True', reason: Up, lastTransitionTime: '2000-01-01T00:00:00Z'}]}"
	status := client.ApplyConfigurationFromUnstructured(ready.in(obj.(client.Object).GetNamespace()))
	return cmp.Or(c.Apply(ctx, obj, opts...), c.Status().Apply(ctx, status, client.FieldOwner("other")))
}

func applyConcurrently(ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	requests := concurrently(applies(aSecret), dryRun(applies(newWidget)), reads(aDeployment), readsScale)
	return requests(&caller{ctx: ctx, client: c, reader: c, namespace: obj.(client.Object).GetNamespace()})
}

func applyAndCheckManagers(ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	if err := c.Apply(ctx, obj, opts...); err != nil {
		return err
	}
	checks := steps{reads(aService), seesNoOtherManager, lists(aService), seesNoOtherManager}
	return checks.run(&caller{ctx: ctx, reader: c, namespace: obj.(client.Object).GetNamespace()})
}

func skipUpdate(context.Context, client.WithWatch, client.Object, ...client.UpdateOption) error {
	return nil
}

func patchAsOwner(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
	return c.Patch(ctx, obj, patch, append(slices.Clip(opts), fieldOwner)...)
}

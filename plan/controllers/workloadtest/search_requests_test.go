package workloadtest_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// requestCase is a small, correct operator.
type requestCase struct {
	stored       []manifest // before the operator starts
	interceptors interceptor.Funcs
	reconcile    steps
	want         steps // at the end
	isLocked     bool  // a write has a resourceVersion, so Search has to inject a conflict

	limit string // a part of the false report, if the comment of Search lists the case as a limit
}

// Parts of the limits of Search, and of their advice.
const (
	// typedFinalizer is what a Go type sends if only its finalizer is set, and it has omitempty.
	typedFinalizer = aWidget + "metadata: {finalizers: [example.com/a]}, spec: {}"
	backupLabel    = aSecret + "metadata: {labels: {backup: daily}}"
	backupOwner    = client.FieldOwner("backup")
	setWithKind    = aStatefulSet + "spec: {" + webPods + ", volumeClaimTemplates: [{" + dataClaim + "}]}"
	setWithoutKind = aStatefulSet + "spec: {" + webPods + ", volumeClaimTemplates: [{" + dataClaimFields + "}]}"
)

var requestCases = map[string]requestCase{
	// Server-side apply
	"apply one field": {
		stored:    []manifest{oldWidget},
		reconcile: steps{applies(aWidget + "spec: {size: 2}")},
		want:      steps{reads(aWidget), sees("spec", "{image: old, size: 2}")},
	},
	"apply one field in a patch": {
		stored:    []manifest{oldWidget},
		reconcile: steps{appliesYAML(aWidget + "spec: {size: 2}")},
		want:      steps{reads(aWidget), sees("spec", "{image: old, size: 2}")},
	},
	"apply the spec and the status": {
		reconcile: steps{applies(oldWidget), appliesStatus(aWidget + "status: {phase: Ready}")},
		want:      steps{reads(aWidget), sees("spec.image", "old"), sees("status.phase", "Ready")},
	},
	"apply the status of a missing object": {
		reconcile: steps{fails(apierrors.IsNotFound, appliesStatus(aWidget+"status: {phase: Ready}"))},
		want:      steps{fails(apierrors.IsNotFound, reads(aWidget))},
	},
	"apply the status of a missing object with its UID": {
		reconcile: steps{fails(apierrors.IsNotFound, appliesStatus(aWidget+"metadata: {uid: a}, status: {phase: Ready}"))},
	},
	"apply a typed configuration": {
		reconcile: steps{appliesTypedSecret},
		want:      steps{reads(aSecret), sees("type", "Opaque")},
	},
	"apply a claim template with its kind": {
		reconcile: steps{applies(aStatefulSet + "spec: {" + webPods + ", volumeClaimTemplates: [{" + dataClaim + "}]}")},
		want:      steps{reads(aStatefulSet), sees("metadata.generation", "1")},
	},
	"extract, change and apply": {
		reconcile: steps{addsSecretLabel("a"), addsSecretLabel("b")},
		want:      steps{reads(aSecret), sees("metadata.labels", "{a: set, b: set}")},
	},
	"no other manager after a create": {
		reconcile: steps{
			ifMissing(aSecret, creates(aSecret+"type: Opaque", fieldOwner)),
			applies(aSecret + "metadata: {labels: {a: b}}"), seesNoOtherManager,
			updates(aSecret+"type: Opaque, metadata: {labels: {a: b}}", fieldOwner), seesNoOtherManager,
			reads(aSecret), seesNoOtherManager,
			readsCached(aSecret), seesNoOtherManager,
			lists(aSecret), seesNoOtherManager,
		},
	},
	"no other manager after the cluster has written": {
		reconcile: steps{applies(aService + "spec: {type: LoadBalancer, ports: [{port: 80, protocol: TCP}]}"), seesNoOtherManager},
	},
	"a patch takes over the only applied field": {
		reconcile: steps{ifMissing(aWidget,
			applies(aSecret+"metadata: {labels: {a: b}}"),
			patches(aSecret+"metadata: {labels: {a: c}}"),
			changesNothing(reads(aSecret)),
			creates(oldWidget),
		)},
	},
	"send the managed fields back in a patch": {
		stored: []manifest{aSecret + "metadata: {labels: {a: b}}"},
		reconcile: steps{
			applies(aSecret + "metadata: {labels: {a: b}}"),
			patchesWithResponse,
			applies(aSecret),
			sees("metadata.labels", "{a: b}"), // its first manager still owns the label
		},
	},
	"apply with a resourceVersion": {
		stored:    []manifest{oldWidget},
		reconcile: steps{reads(aWidget), applies(newWidget + "metadata: {resourceVersion: '$version'}")},
		want:      steps{reads(aWidget), sees("spec.image", "new")},
		isLocked:  true,
	},
	"apply the status with a resourceVersion": {
		stored:    []manifest{oldWidget},
		reconcile: steps{reads(aWidget), appliesStatus(aWidget + "metadata: {resourceVersion: '$version'}, status: {phase: Ready}")},
		want:      steps{reads(aWidget), sees("status.phase", "Ready")},
		isLocked:  true,
	},
	"apply with an old resourceVersion": {
		stored:    []manifest{oldWidget},
		reconcile: steps{fails(apierrors.IsConflict, applies(newWidget+"metadata: {resourceVersion: '1'}"))},
		want:      steps{reads(aWidget), sees("spec.image", "old")},
	},
	"read the response to the apply of a status": {
		stored:    []manifest{oldWidget},
		reconcile: steps{appliesStatus(aWidget + "status: {phase: Ready}"), sees("spec.image", "old")},
	},

	// Lists with several field owners
	"apply a second finalizer": {
		stored:    []manifest{aGadget + "metadata: {finalizers: [example.com/a]}"},
		reconcile: steps{applies(aGadget + "metadata: {finalizers: [example.com/b]}")},
		want:      steps{reads(aGadget), sees("metadata.finalizers", "[example.com/a, example.com/b]")},
	},
	"apply a second owner reference": {
		reconcile: steps{
			applies(aWidget+"metadata: {ownerReferences: [{apiVersion: a/v1, kind: A, name: a, uid: a}]}", client.FieldOwner("a")),
			applies(aWidget+"metadata: {ownerReferences: [{apiVersion: b/v1, kind: B, name: b, uid: b}]}", client.FieldOwner("b")),
			sees("metadata.ownerReferences[0].name", "a"),
			sees("metadata.ownerReferences[1].name", "b"),
		},
	},
	"apply conditions after a patch": {
		stored: []manifest{oldWidget},
		reconcile: steps{ifMissing(aSecret,
			patchesStatus(aWidget+"status: {conditions: [{type: Starting, status: 'True'}]}"),
			appliesStatus(aWidget+"status: {conditions: [{type: Ready, status: 'True'}]}"),
			creates(aSecret),
		)},
		want: steps{reads(aWidget), sees("status.conditions[0].type", "Ready"), sees("status.conditions[1]", "null")},
	},
	"apply two conditions of one type": {
		stored:    []manifest{oldWidget},
		reconcile: steps{appliesStatus(aWidget + "status: {conditions: [{type: Saved, status: 'False'}, {type: Saved, status: 'True'}]}")},
		want:      steps{reads(aWidget), sees("status.conditions[1].type", "Saved")},
	},
	"apply conditions without a type": {
		stored:    []manifest{aGadget},
		reconcile: steps{appliesStatus(aGadget + "status: {conditions: [{name: a}, {name: b}]}")},
		want:      steps{reads(aGadget), sees("status.conditions", "[{name: a}, {name: b}]")},
	},

	// Terminating objects
	"apply to a terminating object": {
		stored:    []manifest{oldWidget + "metadata: {finalizers: [example.com/a]}"},
		reconcile: steps{deletes(aWidget), applies(newWidget), sees("metadata.finalizers", "[example.com/a]")},
		want:      steps{reads(aWidget), sees("spec.image", "new")},
	},
	"apply to a terminating object in a patch": {
		stored:    []manifest{oldWidget + "metadata: {finalizers: [example.com/a]}"},
		reconcile: steps{deletes(aWidget), appliesYAML(newWidget)},
		want:      steps{reads(aWidget), sees("spec.image", "new")},
	},
	"apply the first status to a terminating object": {
		stored:    []manifest{oldWidget + "metadata: {finalizers: [example.com/a]}"},
		reconcile: steps{deletes(aWidget), appliesStatus(aWidget + "status: {phase: Deleting}")},
		want:      steps{reads(aWidget), sees("status.phase", "Deleting")},
	},
	"remove the last finalizer with an apply": {
		stored: []manifest{oldWidget},
		reconcile: steps{ifExists(aWidget,
			applies(aWidget+"metadata: {finalizers: [example.com/a]}"),
			deletes(aWidget),
			applies(aWidget),
		)},
		want: steps{fails(apierrors.IsNotFound, reads(aWidget))},
	},

	// Empty values
	"apply an empty struct": {
		reconcile: steps{applies(aGadget + "spec: {selfSigned: {}}")},
		want:      steps{reads(aGadget), sees("spec", "{selfSigned: {}}")},
	},
	"give up the only applied field of a struct": { // Known limitation: without "spec: {}", the image is lost.
		stored:    []manifest{oldWidget},
		reconcile: steps{ifMissing(aSecret, applies(aWidget+"spec: {size: 1}"), applies(aWidget+"spec: {}"), creates(aSecret))},
		want:      steps{reads(aWidget), sees("spec.image", "old")},
	},
	"add an empty struct": {
		stored:    []manifest{aGadget},
		reconcile: steps{patches(aGadget + "spec: {selfSigned: {}}")},
		want:      steps{reads(aGadget), sees("spec", "{selfSigned: {}}")},
	},
	"apply an empty list": {
		stored:    []manifest{aGadget + "spec: {hosts: [a]}"},
		reconcile: steps{applies(aGadget + "spec: {hosts: []}")},
		want:      steps{reads(aGadget), sees("spec", "{hosts: []}")},
	},

	// Dry runs
	"dry apply": {
		stored:    []manifest{oldWidget},
		reconcile: steps{dryRun(applies(newWidget)), sees("spec", "{image: new, size: 1}")},
		want:      steps{reads(aWidget), sees("spec.image", "old")},
	},
	"dry apply in a patch": {
		stored:    []manifest{oldWidget},
		reconcile: steps{dryRun(appliesYAML(newWidget)), sees("spec", "{image: new, size: 1}")},
		want:      steps{reads(aWidget), sees("spec.image", "old")},
	},
	"dry apply shows no drift": {
		reconcile: steps{
			applies(aSecret + "stringData: {a: b}"),
			patches(aSecret + "metadata: {labels: {a: b}}"),
			changesNothing(dryRun(applies(aSecret + "stringData: {a: b}"))),
		},
	},
	"dry patch": {
		stored:    []manifest{oldWidget},
		reconcile: steps{dryRun(patches(newWidget)), sees("spec", "{image: new, size: 1}")},
		want:      steps{reads(aWidget), sees("spec.image", "old")},
	},
	"dry update": {
		stored: []manifest{webDeployment},
		reconcile: steps{
			dryRun(updates(webDeployment + "metadata: {labels: {a: b}}")),
			sees("metadata.labels", "{a: b}"),
			sees("spec.revisionHistoryLimit", "10"),
		},
		want: steps{reads(aDeployment), sees("metadata.labels", "null")},
	},
	"dry update without the last finalizer": {
		stored:    []manifest{oldWidget + "metadata: {finalizers: [example.com/a]}"},
		reconcile: steps{ifExists(aWidget, deletes(aWidget), reads(aWidget), removesFinalizers)},
		want:      steps{fails(apierrors.IsNotFound, reads(aWidget))},
	},
	"dry run shows the next generation": {
		stored:    []manifest{oldWidget},
		reconcile: steps{dryRun(applies(newWidget)), sees("metadata.generation", "2")},
	},
	"dry create": {
		reconcile: steps{
			dryRun(creates(webDeployment)),
			sees("spec.revisionHistoryLimit", "10"),
			sees("metadata.resourceVersion", "null"),
			seesUID,
		},
		want: steps{fails(apierrors.IsNotFound, reads(aDeployment))},
	},
	"create the responses to dry creates": {
		reconcile: steps{
			ifMissing(aSecret, dryRun(creates(aSecret)), createsResponse),
			ifMissing(aWidget, dryRun(creates(oldWidget)), createsResponse),
		},
		want: steps{differInUID(aSecret, aWidget)},
	},
	"dry create of an existing object": {
		stored:    []manifest{oldWidget},
		reconcile: steps{fails(apierrors.IsAlreadyExists, dryRun(creates(newWidget)))},
	},
	"dry patch of the status": {
		stored: []manifest{oldWidget},
		reconcile: steps{
			dryRun(patchesStatus(aWidget + "status: {phase: Ready}")),
			sees("spec.image", "old"),
			sees("status.phase", "Ready"),
		},
		want: steps{reads(aWidget), sees("status", "null")},
	},
	"dry eviction": {
		stored:    []manifest{webPod},
		reconcile: steps{dryRun(evicts(nil)), evicts(&metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}})},
		want:      steps{reads(aPod), sees("metadata.deletionTimestamp", "null")},
	},

	// Other subresources
	"scale by name": {
		stored:    []manifest{webDeployment},
		reconcile: steps{scales("spec: {replicas: 2}")},
		want:      steps{reads(aDeployment), sees("spec.replicas", "2")},
	},
	"scale with an old resourceVersion": {
		stored:    []manifest{webDeployment},
		reconcile: steps{fails(apierrors.IsConflict, scales("metadata: {resourceVersion: '1'}, spec: {replicas: 2}"))},
		want:      steps{reads(aDeployment), sees("spec.replicas", "1")},
	},
	"evict another UID": {
		stored:    []manifest{webPod},
		reconcile: steps{fails(apierrors.IsConflict, evicts(metav1.NewPreconditionDeleteOptions("other")))},
		want:      steps{reads(aPod), sees("metadata.deletionTimestamp", "null")},
	},

	// The kind of a typed object
	"the kind after each write": {
		stored:    []manifest{webDeployment},
		reconcile: steps{keepsKinds},
	},

	// Limits of Search, each with its advice
	"limit: remove a typed finalizer without a spec": {
		stored:    []manifest{oldWidget},
		reconcile: steps{untilReady(applies(typedFinalizer)), applies(aWidget)},
		want:      steps{reads(aWidget), sees("spec.image", "old")},
		limit:     "spec.image is ",
	},
	"advice: remove a typed finalizer with an empty spec": {
		stored:    []manifest{oldWidget},
		reconcile: steps{untilReady(applies(typedFinalizer)), applies(aWidget + "spec: {}")},
		want:      steps{reads(aWidget), sees("spec.image", "old"), sees("metadata.finalizers", "null")},
	},
	"limit: share a quantity that is not canonical": {
		stored:    []manifest{aWidget + "spec: {memory: 1024Mi}"},
		reconcile: steps{appliesWithoutForce(aWidget + "spec: {memory: 1024Mi}")},
		limit:     "conflict",
	},
	"advice: share a canonical quantity": {
		stored:    []manifest{aWidget + "spec: {memory: 1Gi}"},
		reconcile: steps{appliesWithoutForce(aWidget + "spec: {memory: 1Gi}")},
	},
	"advice: force a quantity": {
		stored:    []manifest{aWidget + "spec: {memory: 1024Mi}"},
		reconcile: steps{applies(aWidget + "spec: {memory: 1024Mi}")},
	},
	"limit: look for the manager of a create": {
		reconcile: steps{
			ifMissing(aSecret, creates(aSecret+"type: Opaque", fieldOwner)),
			applies(backupLabel, backupOwner), seesOwnManager,
		},
		limit: "the object belongs to somebody else",
	},
	"advice: look for a label": {
		reconcile: steps{
			ifMissing(aSecret, creates(aSecret+"metadata: {labels: {owner: db}}", fieldOwner)),
			applies(backupLabel, backupOwner), sees("metadata.labels.owner", "db"),
		},
	},
	"advice: look for an owner reference": {
		stored: []manifest{oldWidget},
		reconcile: steps{
			ifMissing(aSecret, reads(aWidget), createsDependent(aSecret)),
			applies(backupLabel, backupOwner), sees("metadata.ownerReferences[0].kind", "Widget"),
		},
	},
	"advice: look for the manager of an apply": {
		reconcile: steps{applies(aSecret + "type: Opaque"), applies(backupLabel, backupOwner), seesOwnManager},
	},
	"limit: compare a claim template with its kind": {
		reconcile: steps{ifMissing(aStatefulSet, creates(setWithKind)), reads(aStatefulSet), seesSpecOf(setWithKind)},
		limit:     "the spec differs from the manifest",
	},
	"advice: compare a claim template without its kind": {
		reconcile: steps{ifMissing(aStatefulSet, creates(setWithoutKind)), reads(aStatefulSet), seesSpecOf(setWithoutKind)},
	},
	"limit: a JSON patch tests the managed fields": {
		reconcile: steps{applies(aSecret + "type: Opaque"), patches(backupLabel), patchesIfUnchanged("managedFields")},
		limit:     "/metadata/managedFields",
	},
	"advice: a JSON patch tests the resourceVersion": {
		reconcile: steps{applies(aSecret + "type: Opaque"), patches(backupLabel), patchesIfUnchanged("resourceVersion")},
		want:      steps{reads(aSecret), sees("metadata.annotations.tested", "resourceVersion")},
	},
	"limit: a Secret has no generation": {
		reconcile: steps{applies(aSecret + "type: Opaque"), sees("metadata.generation", "null")},
		limit:     "metadata.generation is 1",
	},

	// Interceptors
	"an interceptor applies a changed copy": {
		stored:       []manifest{oldWidget},
		interceptors: interceptor.Funcs{Apply: applyLabeledCopy},
		reconcile:    steps{applies(newWidget)},
		want:         steps{reads(aWidget), sees("metadata.labels", "{team: db}"), sees("spec", "{image: new, size: 1}")},
	},
	"an interceptor writes during a dry run": {
		interceptors: interceptor.Funcs{Apply: createSecretAndApply},
		reconcile:    steps{dryRun(applies(newWidget))},
		want:         steps{reads(aSecret), fails(apierrors.IsNotFound, reads(aWidget))},
	},
	"an interceptor answers a dry run": {
		interceptors: interceptor.Funcs{Update: skipUpdate},
		reconcile:    steps{dryRun(updates(newWidget))},
	},
	"an interceptor sets the field owner of a dry run": {
		interceptors: interceptor.Funcs{Patch: patchAsOwner},
		reconcile:    steps{dryRun(appliesYAML(newWidget, client.FieldOwner("")))},
		want:         steps{fails(apierrors.IsNotFound, reads(aWidget))},
	},
	"an interceptor sends concurrent requests": {
		stored:       []manifest{webDeployment},
		interceptors: interceptor.Funcs{Apply: applyConcurrently},
		reconcile:    steps{applies(aSecret)},
		want:         steps{reads(aSecret), fails(apierrors.IsNotFound, reads(aWidget))},
	},
	"an interceptor sees no other manager": {
		interceptors: interceptor.Funcs{Apply: applyAndCheckManagers},
		reconcile:    steps{applies(aService + "spec: {type: LoadBalancer, ports: [{port: 80, protocol: TCP}]}")},
	},
	"an interceptor applies the status": {
		interceptors: interceptor.Funcs{Apply: applyWithStatus},
		reconcile:    steps{applies(aService + "spec: {type: ExternalName, externalName: db}")},
		want:         steps{reads(aService), sees("status.conditions[0].type", "Ready")},
	},
}

// Search reports nothing for these operators, also if a response is lost, apart from its limits.
func TestSearchRequests(t *testing.T) {
	for name, tt := range requestCases {
		t.Run(name, func(t *testing.T) {
			scheme, hadConflict := schemeWithWidget(), false
			_, report := workloadtest.FindFaults(t, func(s *scenario) {
				searchWith(s, func(ctx context.Context, c client.Client) error {
					err := tt.reconcile.run(&caller{ctx: ctx, client: c, reader: s.APIReader, namespace: "default"})
					hadConflict = hadConflict || apierrors.IsConflict(err)
					return err
				})
				s.Client.WithScheme(scheme).WithInterceptorFuncs(tt.interceptors)
				for _, m := range tt.stored {
					s.Client.WithObjects(m.in("default"))
				}
				s.Final = func(ctx context.Context, c client.Reader) error {
					return tt.want.run(&caller{ctx: ctx, reader: c, namespace: "default"})
				}
			})
			if !strings.Contains(report, tt.limit) || tt.limit == "" && report != "" {
				t.Errorf("want %q in the report:\n%s", tt.limit, report)
			}
			if tt.isLocked && !hadConflict {
				t.Error("no run has a conflict")
			}
		})
	}
}

// The same operators work on a real API server, so they are correct.
func TestRequestsInEnvtest(t *testing.T) {
	if testing.Short() {
		t.Skip("it starts an API server")
	}
	server := testenv.Start(t, func(env *envtest.Environment) { env.CRDDirectoryPaths = []string{"testdata/requests.yaml"} })
	direct, err := client.NewWithWatch(server.Config, client.Options{})
	check(t, err)
	for name, tt := range requestCases {
		t.Run(name, func(t *testing.T) {
			namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "requests-"}}
			check(t, direct.Create(t.Context(), namespace))
			for _, m := range tt.stored {
				check(t, direct.Create(t.Context(), m.in(namespace.Name)))
			}
			intercepted := interceptor.NewClient(direct, tt.interceptors)
			c := &caller{ctx: t.Context(), client: intercepted, reader: direct, namespace: namespace.Name}
			for range 2 { // a write causes another Reconcile
				check(t, tt.reconcile.run(c))
			}
			check(t, tt.want.run(c))
		})
	}
}

// A check may compare all metadata with an expected object, as with a plain fake client.
func TestSearchShowsManagedFieldsToChecksOnRequest(t *testing.T) {
	for isRequested, manager := range map[bool]string{false: "null", true: string(fieldOwner)} {
		workloadtest.Search(t, func(s *scenario) {
			searchWith(s, func(ctx context.Context, c client.Client) error {
				return applies(aSecret + "type: Opaque")(&caller{ctx: ctx, client: c, namespace: "default"})
			})
			if isRequested {
				s.Client.WithReturnManagedFields()
			}
			want := steps{reads(aSecret), sees("metadata.managedFields[0].manager", manager)}
			s.Final = func(ctx context.Context, c client.Reader) error {
				return want.run(&caller{ctx: ctx, reader: c, namespace: "default"})
			}
		})
	}
}

// An operator sees who has updated an object only on request, as with a plain fake client.
func TestSearchShowsUpdatesToOperatorOnRequest(t *testing.T) {
	for isRequested, operation := range map[bool]string{false: "null", true: "Update"} {
		workloadtest.Search(t, func(s *scenario) {
			reconcile := steps{
				applies(aSecret + "type: Opaque"),
				patches(aSecret + "metadata: {labels: {a: b}}"),
				sees("metadata.managedFields[0].operation", "Apply"),
				sees("metadata.managedFields[1].operation", operation),
			}
			searchWith(s, func(ctx context.Context, c client.Client) error {
				return reconcile.run(&caller{ctx: ctx, client: c, namespace: "default"})
			})
			if isRequested {
				s.Client.WithReturnManagedFields()
			}
		})
	}
}

// A finalizer in the scenario can stand for one that the operator has applied earlier.
func TestSearchRemovesInitialFinalizer(t *testing.T) {
	const finalizer = "metadata: {finalizers: [example.com/a]}"
	isGone := steps{fails(apierrors.IsNotFound, reads(aWidget))}
	for name, tt := range map[string]struct {
		own       string // if set, the operator cleans up only while the resource has this finalizer
		isEdit    bool   // an edit creates the resource
		reconcile steps  // until the deletion
		want      steps
	}{
		"the operator finds it":         {want: isGone},
		"the operator applies it again": {reconcile: steps{applies(aWidget + finalizer)}, want: isGone},
		"an edit has it":                {isEdit: true, want: isGone},
		"the operator has another one, and always cleans up": { // an early deletion is no false alarm
			reconcile: steps{applies(aWidget + "metadata: {finalizers: [example.com/b]}")},
		},
		"the operator has another one": {
			own:       "example.com/b",
			reconcile: steps{applies(aWidget + "metadata: {finalizers: [example.com/b]}")},
			want:      steps{reads(aWidget), sees("metadata.finalizers", "[example.com/a]")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			operator := ifExists(aWidget, func(c *caller) error {
				if c.response.GetDeletionTimestamp() == nil {
					return tt.reconcile.run(c)
				}
				if tt.own != "" && !slices.Contains(c.response.GetFinalizers(), tt.own) {
					return nil
				}
				return applies(aWidget)(c)
			})
			scheme := schemeWithWidget()
			workloadtest.Search(t, func(s *scenario) {
				s.For, s.Client = &widget{}, fake.NewClientBuilder().WithScheme(scheme)
				if initial := (oldWidget + finalizer).in("default"); tt.isEdit {
					s.Edits = append(s.Edits, initial)
				} else {
					s.Client.WithObjects(initial)
				}
				const deleted = aWidget + "metadata: {deletionTimestamp: '2000-01-01T00:00:00Z'}"
				s.Edits = append(s.Edits, deleted.in("default"))
				s.Operator = func(c client.Client) reconcile.Reconciler {
					return reconcile.Func(func(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
						return reconcile.Result{}, operator(&caller{ctx: ctx, client: c, reader: s.APIReader, namespace: "default"})
					})
				}
				s.Final = func(ctx context.Context, c client.Reader) error {
					return tt.want.run(&caller{ctx: ctx, reader: c, namespace: "default"})
				}
			})
		})
	}
}

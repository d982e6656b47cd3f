package hosttest_test

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/host/hosttest"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// admitCreate returns what an API server would store for a new object, or its refusal. Your store
// first makes a name from generateName, and afterward assigns the UID and the resourceVersion.
func admitCreate(now time.Time, sent plan.Object) (plan.Object, error) {
	obj, err := new(apiserver.Server).Create(now, portable(sent))
	if err := cmp.Or(err, checkWorkload(apiserver.Server{}, sent)); err != nil {
		return nil, err
	}
	obj.SetUID("") // each new Server chooses the same one
	return portable(obj), nil
}

// admitUpdate does the same for an edit. sent is the whole object, so first apply a patch. Write the
// result only if the stored object still has the resourceVersion of the result.
func admitUpdate(stored, sent plan.Object) (plan.Object, error) {
	var scratch apiserver.Server
	if err := scratch.Load(portable(stored)); err != nil {
		return nil, err
	}
	before := scratch
	obj, err := scratch.Update(portable(sent))
	// The error of Update comes first. Apply does not see your pods, so it could advise a deletion.
	if err := cmp.Or(err, checkWorkload(before, sent)); err != nil {
		return nil, err
	}
	obj.SetResourceVersion(cmp.Or(sent.GetResourceVersion(), stored.GetResourceVersion()))
	return obj, nil
}

// checkWorkload refuses a workload that would get no pods, or over 150,000. If a wrapper of yours
// corrects such mistakes, leave its kind out of local.New.
func checkWorkload(store apiserver.Server, sent plan.Object) error {
	if _, isWorkload := workloads.Find(plan.KindOf(sent).Kind); !isWorkload {
		return nil
	}
	trial := local.New(workloads.All()...)
	trial.Store = store
	return trial.Apply(time.Now(), portable(sent))
}

// portable returns a copy without the fields that are wrong in another store.
func portable(obj plan.Object) plan.Object {
	obj = obj.DeepCopyObject().(plan.Object)
	obj.SetResourceVersion("")
	if job, isJob := obj.(*batchv1.Job); isJob && (job.Spec.ManualSelector == nil || !*job.Spec.ManualSelector) {
		job.Spec.Selector = nil // the planner generates it and these labels, with the right UID
		for _, label := range []string{batchv1.ControllerUidLabel, "controller-uid", batchv1.JobNameLabel, "job-name"} {
			delete(job.Spec.Template.Labels, label)
		}
	}
	return obj
}

// table stands for your store. Do not copy it: it has only what TestAdmission needs.
type table struct {
	rows   map[string]plan.Object
	writes int
}

func (t *table) write(action plan.Action) (obj plan.Object, err error) {
	t.writes++
	stored := t.rows[action.Target().String()]
	switch action := action.(type) {
	case plan.Create:
		if obj, err = admitCreate(time.Now(), action.Object); err != nil {
			return nil, err
		}
		obj.SetUID(types.UID(fmt.Sprint("row-", t.writes)))
	case plan.Update:
		if obj, err = admitUpdate(stored, action.After); err != nil {
			return nil, err
		}
		if obj.GetResourceVersion() != stored.GetResourceVersion() {
			return nil, apiserver.Modified(action.Target())
		}
	case plan.Delete:
		obj = stored
		obj.SetDeletionTimestamp(new(metav1.Now()))
	}
	obj.SetResourceVersion(strconv.Itoa(t.writes))
	t.rows[plan.RefTo(obj).String()] = obj
	return obj, nil
}

func (t *table) Send(_ context.Context, actions []plan.Action) []host.Answer {
	answers := make([]host.Answer, len(actions))
	for i, action := range actions {
		answers[i].Object, answers[i].Err = t.write(action)
	}
	return answers
}

func (t *table) Get(_ context.Context, ref plan.Ref) (plan.Object, error) {
	if obj := t.rows[ref.String()]; obj != nil {
		return obj, nil
	}
	return nil, apierrors.NewNotFound(schema.GroupResource{Resource: ref.Kind}, ref.Name)
}

func (t *table) Record(plan.Event) {}

// A store borrows its admission from the simulated API server. Copy the first four functions. Call
// admitCreate for each Create, also from a plan. Call admitUpdate for each edit of a user.
//
// The Updates of plans need no admission. They pass it, unless your store reformats the data of a
// ControllerRevision, as a column of the type JSONB does. TestAdmission reports such a store.
func ExampleTestAdmission() {
	store := &table{rows: map[string]plan.Object{}}
	fmt.Println(hosttest.TestAdmission(context.Background(), store))
	// Output: <nil>
}

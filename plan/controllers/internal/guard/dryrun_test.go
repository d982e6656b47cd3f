package guard_test

import (
	"context"
	"errors"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestAnswersToTheDryRun(t *testing.T) {
	always := func(err error) func(context.Context, plan.Object) error {
		return func(context.Context, plan.Object) error { return err }
	}
	forbidden := func(message string) error {
		return apierrors.NewForbidden(corev1.Resource("pods"), "db-2", errors.New(message))
	}
	for name, test := range map[string]struct {
		answer        func(context.Context, plan.Object) error
		pods, warning string
	}{
		"a full quota": {answer: always(forbidden("exceeded quota")), pods: "v2 v2 v2"},
		"no permission": {
			answer: always(forbidden(`User "operator" cannot create resource "pods"`)),
			pods:   "v1 v1 v1", warning: "RequestRefused: cannot create Pod default/db-2",
		},
		"a webhook that hangs": {
			answer: func(ctx context.Context, _ plan.Object) error { <-ctx.Done(); return ctx.Err() },
			pods:   "v2 v2 v2",
		},
		"a webhook that fails each dry run": {
			answer: always(apierrors.NewInternalError(errors.New("failed calling webhook"))),
			pods:   "v2 v2 v2", warning: "UpdateHeld: the dry run of the new pod template has failed",
		},
		"an error that the stored template has in another place": {
			answer: func(_ context.Context, obj plan.Object) error {
				last := field.NewPath("spec", "volumes").Index(len(obj.(*corev1.Pod).Spec.Volumes))
				return apierrors.NewInvalid(schema.GroupKind{}, "", field.ErrorList{field.Required(last, "")})
			},
			pods: "v2 v2 v2",
		},
	} {
		onCluster(t, name, "StatefulSet", func(c *cluster) {
			c.settle()
			c.answer = test.answer
			c.edit(image("v2"), inSpec(`"template": {"spec": {"volumes": [{"name": "tmp", "emptyDir": {}}]}}`))
			c.run(40 * time.Second)
			c.expect("after the edit", test.pods)
			c.expectWarning(test.warning)
		})
	}
}

func TestServerErrorsEndNoHold(t *testing.T) {
	onCluster(t, "StatefulSet", "StatefulSet", func(c *cluster) {
		unavailable := func(context.Context, plan.Object) error { return apierrors.NewServiceUnavailable("down") }
		c.settle()
		c.edit(image("typo"))
		c.settle()
		c.answer = unavailable
		c.run(time.Minute)
		c.restart()
		c.run(15 * time.Second)
		c.answer = validate
		c.settle()
		c.expectNoDeletion()
	})
}

// A webhook fails each dry run, and no token lasts as long as the guard waits for an answer.
func TestServerErrorsStopNoRotation(t *testing.T) {
	onCluster(t, "StatefulSet", "StatefulSet", func(c *cluster) {
		c.settle()
		c.answer = func(context.Context, plan.Object) error { return apierrors.NewServiceUnavailable("down") }
		for token := range 5 {
			c.release(image("v2"), func(workload plan.Object) { setArgument(workload, token) })
			c.run(5 * time.Second)
		}
		if c.deleted == 0 {
			c.Error("no update has begun")
		}
	})
}

// The update mounts a volume that only a wrapper adds, from the labels of the pod.
func TestSampleIsWhatTheHostWouldSend(t *testing.T) {
	for _, kind := range []string{"StatefulSet", "DaemonSet"} {
		onCluster(t, kind, kind, func(c *cluster) {
			c.wrap(func(workload plan.Object, observed workloads.Observed, inner planFunc) (workloads.Result, error) {
				result, err := inner(workload, observed)
				for _, action := range result.Actions {
					create, _ := action.(plan.Create)
					if pod, isPod := create.Object.(*corev1.Pod); isPod && pod.Labels[appsv1.ControllerRevisionHashLabelKey] != "" {
						pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: "tls"})
					}
				}
				return result, err
			})
			c.settle()
			c.release(image("v2"), func(workload plan.Object) {
				main := mainContainer(workload)
				main.VolumeMounts = append(main.VolumeMounts, corev1.VolumeMount{Name: "tls", MountPath: "/tls"})
			})
			c.settle()
			c.expect("after the update", "v2 v2 v2")
			c.expectWarning("")
			if c.dryRuns != 1 {
				c.Errorf("the update took %d dry runs", c.dryRuns)
			}
		})
	}
}

func TestInvalidServiceName(t *testing.T) {
	onCluster(t, "StatefulSet", "StatefulSet", func(c *cluster) {
		c.settle()
		c.release(image("v2"), inSpec(`"serviceName": "my_db"`))
		c.settle()
		c.expectWarning("UpdateHeld: the API server would refuse each new Pod: spec.subdomain")
		c.expectNoDeletion()
	})
}

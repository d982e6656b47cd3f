package workloadtest_test

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
	v1 "github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/myproject/v1"
)

// Each form of a request has the effect that it has on an API server.
func TestSearchRequests(t *testing.T) {
	const (
		app    = "apiVersion: example.com/v1, kind: App, "
		issuer = "apiVersion: example.com/v1, kind: Issuer, " // the scheme does not know it
		owner  = client.FieldOwner("db")
	)
	ctx := t.Context()
	parse := func(text string) *unstructured.Unstructured {
		u := &unstructured.Unstructured{}
		check(t, yaml.Unmarshal([]byte("{"+text+"metadata: {namespace: default, name: web}}"), u))
		return u
	}
	apply := func(c client.Client, text string, opts ...client.ApplyOption) error {
		return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(parse(text)), append(opts, owner, client.ForceOwnership)...)
	}
	applyStatus := func(c client.Client, kind string) error {
		return c.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(parse(kind+"status: {readyReplicas: 1},")), owner)
	}
	// ifChanged sends a patch if its dry run shows the new image.
	ifChanged := func(patch client.Patch, opts ...client.PatchOption) func(client.Client) error {
		return func(c client.Client) error {
			const text = app + "spec: {image: b},"
			dry := parse(text)
			if err := client.NewDryRunClient(c).Patch(ctx, dry, patch, opts...); !strings.Contains(fmt.Sprint(dry), "image:b") {
				return err
			}
			return c.Patch(ctx, parse(text), patch, opts...)
		}
	}
	old := parse(app + "spec: {image: a, replicas: 1},")
	for name, tt := range map[string]struct {
		stored     client.Object
		kind, want string // want is a part of the final object
		send       func(client.Client) error
	}{
		"apply one field": {old, app, "image:a replicas:2", func(c client.Client) error { return apply(c, app+"spec: {replicas: 2},") }},
		"apply an empty struct": {old, issuer, "selfSigned:map[]", func(c client.Client) error {
			return apply(c, issuer+"spec: {selfSigned: {}},")
		}},
		"add an empty struct": {parse(issuer), issuer, "selfSigned:map[]", func(c client.Client) error {
			return c.Patch(ctx, parse(issuer+"spec: {selfSigned: {}},"), client.Merge)
		}},
		"apply spec and status": {old, app, "image:b replicas:1] status:map[readyReplicas:1]", func(c client.Client) error {
			return cmp.Or(apply(c, app+"spec: {image: b},"), applyStatus(c, app))
		}},
		"apply the status of nothing": {old, issuer, "not found", func(c client.Client) error {
			return client.IgnoreNotFound(applyStatus(c, issuer))
		}},
		"dry apply": {old, app, "image:a", func(c client.Client) error { return apply(c, app+"spec: {image: b},", client.DryRunAll) }},
		"dry patch": {old, app, "image:b", ifChanged(client.Merge)},
		"dry update": {deployment(1, "web"), "apiVersion: apps/v1, kind: Deployment, ", "readyReplicas:1", func(c client.Client) error {
			d := deployment(2, "web")
			if err := c.Update(ctx, d, client.DryRunAll); err != nil || d.Spec.RevisionHistoryLimit != nil {
				return err
			}
			return fmt.Errorf("no defaults in %v", d.Spec)
		}},
		//lint:ignore SA1019 many operators still use it
		"dry patch that applies": {old, app, "image:b replicas:1", ifChanged(client.Apply, owner, client.ForceOwnership)},
		"scale by name": {deployment(1, "web"), "apiVersion: apps/v1, kind: Deployment, ", "readyReplicas:2", func(c client.Client) error {
			scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: 2}}
			return c.SubResource("scale").Update(ctx, &appsv1.Deployment{ObjectMeta: named}, client.WithSubResourceBody(scale))
		}},
		"evict another UID": {&corev1.Pod{ObjectMeta: named, Spec: template("web").Spec}, "apiVersion: v1, kind: Pod, ", "phase:", func(c client.Client) error {
			eviction := &policyv1.Eviction{DeleteOptions: metav1.NewPreconditionDeleteOptions("other")}
			if err := c.SubResource("eviction").Create(ctx, &corev1.Pod{ObjectMeta: named}, eviction); !apierrors.IsConflict(err) {
				return err
			}
			return nil
		}},
	} {
		t.Run(name, func(t *testing.T) {
			scheme := newScheme()
			check(t, v1.AddToScheme(scheme))
			workloadtest.Search(t, func(s *scenario) {
				searchWith(s, func(_ context.Context, c client.Client) error { return tt.send(c) })
				s.Client.WithScheme(scheme).WithObjects(tt.stored)
				s.Final = func(ctx context.Context, c client.Reader) error {
					u := parse(tt.kind)
					err := c.Get(ctx, client.ObjectKeyFromObject(u), u)
					if got := fmt.Sprint(u, err); !strings.Contains(got, tt.want) {
						return fmt.Errorf("want %q in %s", tt.want, got)
					}
					return nil
				}
			})
		})
	}
}

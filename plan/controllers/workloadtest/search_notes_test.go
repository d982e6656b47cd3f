package workloadtest_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// A check ends the run while a pod is on its way. That pod is not stuck.
func TestNoNoteAboutPodsOnTheirWay(t *testing.T) {
	result := workloadtest.Outcome(t, func(s *workloadtest.Scenario) {
		s.MaxPods(1)
		searchWith(s, func(ctx context.Context, c client.Client) error {
			return client.IgnoreAlreadyExists(c.Create(ctx, smallSet("db")))
		})
	})
	if !strings.Contains(result.Report, "MaxPods(1) is violated") || len(result.Notes) > 0 {
		t.Errorf("%+v", result)
	}
}

// A pod that is on its way at the end of the Duration does not hide the one that is stuck.
func TestNoteAboutStuckPodAfterDuration(t *testing.T) {
	result := workloadtest.Outcome(t, func(s *workloadtest.Scenario) {
		s.Duration = time.Minute
		s.Images = map[string]workloadtest.Behavior{"db:1": workloadtest.ReadyAfter(time.Hour)}
		s.Final = func(context.Context, client.Reader) error { return errors.New("not ready") }
		searchWith(s, func(ctx context.Context, c client.Client) error {
			stuck := mounting(smallSet("stuck"), corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "cert"}})
			return client.IgnoreAlreadyExists(errors.Join(c.Create(ctx, stuck), c.Create(ctx, smallSet("slow"))))
		})
	})
	if !strings.Contains(fmt.Sprint(result.Notes), "cert") {
		t.Errorf("%+v", result)
	}
}

// The note also explains why a bound that counts too many pods fails.
func TestNoteAboutFieldSelector(t *testing.T) {
	firstPod := client.MatchingFields{"metadata.name": "db-0"}
	for name, tt := range map[string]struct {
		require func(*workloadtest.Scenario)
		fails   bool
	}{
		"MinReady(1)": {require: func(s *workloadtest.Scenario) { s.MinReady(1, firstPod) }},
		"MaxPods(1)":  {require: func(s *workloadtest.Scenario) { s.MaxPods(1, firstPod) }, fails: true},
	} {
		result := workloadtest.Outcome(t, func(s *workloadtest.Scenario) {
			tt.require(s)
			searchWith(s, func(ctx context.Context, c client.Client) error {
				return client.IgnoreAlreadyExists(c.Create(ctx, smallSet("db")))
			})
		})
		notes := strings.Count(fmt.Sprint(result.Notes), name+" ignores the field selector metadata.name=db-0")
		if notes != 1 || (result.Report != "") != tt.fails {
			t.Errorf("%s: %+v", name, result)
		}
	}
}

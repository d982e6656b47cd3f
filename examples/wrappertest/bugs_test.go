package wrappertest

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file tests the tests. Do not copy it.

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestPure(t *testing.T) { plantest.CheckPure(t, ".") }

type wrapper = func(workloads.Kind) workloads.Kind

func switchedOff(kind workloads.Kind) workloads.Kind { return kind }

// withBug returns a wrapper that does something else to what it shows to the planner.
func withBug(correct wrapper, bug plannertest.Bug) wrapper {
	return func(kind workloads.Kind) workloads.Kind {
		planner := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			return bug(planner, workload, observed)
		}
		return correct(kind)
	}
}

// forgetsZero is smallSurge without its condition.
var forgetsZero = withBug(switchedOff, plannertest.Misreading(func(d *appsv1.Deployment) { setMaxSurge(d, intstr.FromInt32(1)) }))

var forgetsPercentages = withBug(switchedOff, plannertest.Misreading(func(d *appsv1.Deployment) {
	if limits := d.Spec.Strategy.RollingUpdate; limits != nil && limits.MaxSurge != nil && limits.MaxSurge.IntValue() > 1 {
		setMaxSurge(d, intstr.FromInt32(1))
	}
}))

func surgeScope(w wrapper) plantest.Scope { return plantest.BoundedScope(surgeSubject(), w) }

// capsSurgeAt is smallSurge with another limit.
func capsSurgeAt(pods int) wrapper {
	return withBug(switchedOff, plannertest.Misreading(func(d *appsv1.Deployment) {
		if surgePods(d) > 1 {
			setMaxSurge(d, intstr.FromInt(pods))
		}
	}))
}

// alwaysSurges also raises a limit, so it needs WrapperScope.
func alwaysSurges(maxSurge string) wrapper {
	return withBug(switchedOff, plannertest.Misreading(func(d *appsv1.Deployment) { setMaxSurge(d, intstr.Parse(maxSurge)) }))
}

// pausesBetween is pauseAtNight with other hours. Its Wake agrees with them.
func pausesBetween(dusk, dawn int) wrapper {
	pauses := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		d, now := workload.(*appsv1.Deployment).DeepCopy(), observed.Now.UTC()
		d.Spec.Paused = d.Spec.Paused || now.Hour() >= dusk || now.Hour() < dawn
		until := now.Truncate(time.Hour).Add(time.Hour)
		for until.Hour() != dusk && until.Hour() != dawn {
			until = until.Add(time.Hour)
		}
		result, err := planner(d, observed)
		result.Wake = plan.Earliest(result.Wake, until)
		return result, err
	}
	return withBug(switchedOff, pauses)
}

// withBugBefore returns a wrapper that does something else to its own input.
func withBugBefore(correct wrapper, bug plannertest.Bug) wrapper {
	return func(kind workloads.Kind) workloads.Kind { return withBug(switchedOff, bug)(correct(kind)) }
}

func misreadsConfig(change func(*corev1.ConfigMap)) wrapper {
	return withBugBefore(followConfig, plannertest.Observing(func(obj, _ plan.Object) {
		if config, isConfig := obj.(*corev1.ConfigMap); isConfig {
			change(config)
		}
	}))
}

// The rule gets the template that the wrapper shows, so a sidecar does not make the pods look old.
func TestOneMorePodAcceptsASidecar(t *testing.T) {
	addsSidecar := plannertest.Misreading(func(d *appsv1.Deployment) {
		pod := &d.Spec.Template.Spec
		pod.Containers = append(pod.Containers, corev1.Container{Name: "sidecar", Image: "sidecar:1"})
	})
	plantest.Check(t, plantest.WrapperScope(surgeSubject(), withBug(alwaysSurges("1"), addsSidecar)))
}

// Wrap alone accepts each of these bugs. So the rule of the example has to find it.
func TestMutantsOfIntent(t *testing.T) {
	falseMeansOn := plannertest.Misreading(func(rs *appsv1.ReplicaSet) {
		if rs.Annotations[hibernation] != "" {
			rs.Spec.Replicas = new(int32(0))
		}
	})
	busiestFirst := plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
		pod.Annotations[corev1.PodDeletionCost] = "-" + pod.Annotations[sessions]
	})
	keepsGeneration := plannertest.Misreading(func(ds *appsv1.DaemonSet) {
		metav1.SetMetaDataAnnotation(&ds.ObjectMeta, appsv1.DeprecatedTemplateGeneration, "1")
	})
	neverResumes := plannertest.Misreading(func(d *appsv1.Deployment) { d.Spec.Paused = true })
	beginsLate := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		workload.(*appsv1.Deployment).Spec.Paused = observed.Now.Hour() >= 23 || observed.Now.Hour() < 6
		return planner(workload, observed)
	}
	onlyWakes := plannertest.Misreading(func(d *appsv1.Deployment) { d.Spec.Paused = false })
	keepsOnePod := plannertest.Misreading(func(rs *appsv1.ReplicaSet) {
		if rs.Annotations[hibernation] == "true" {
			rs.Spec.Replicas = new(int32(1))
		}
	})
	sameCost := plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) { pod.Annotations[corev1.PodDeletionCost] = "0" })
	ignoresBinaryData := misreadsConfig(func(config *corev1.ConfigMap) { config.BinaryData = nil })
	ignoresValues := misreadsConfig(func(config *corev1.ConfigMap) {
		for key := range config.Data {
			config.Data[key] = "debug"
		}
	})

	for name, test := range map[string]struct {
		scope plantest.Scope
		want  string
	}{
		"the surge has no limit":            {surgeScope(switchedOff), "adds more than one pod"},
		"a maxSurge of 0 becomes 1":         {surgeScope(forgetsZero), "raises the stored maxSurge from 0 to 1"},
		"a percentage has no limit":         {surgeScope(forgetsPercentages), "adds more than one pod"},
		"a manifest has no limit":           {manifestScope(t, switchedOff), "adds more than one pod"},
		"the surge is one too high":         {surgeScope(capsSurgeAt(2)), "adds more than one pod"},
		"a manifest gets two more pods":     {manifestScope(t, capsSurgeAt(2)), "adds more than one pod"},
		"the surge is always 2":             {plantest.WrapperScope(surgeSubject(), alwaysSurges("2")), "adds more than one pod"},
		"the surge is always 100%":          {plantest.WrapperScope(surgeSubject(), alwaysSurges("100%")), "adds more than one pod"},
		"one pod stays awake":               {hibernateScope(withBug(hibernate, keepsOnePod)), "a pod is active"},
		"no hibernation":                    {hibernateScope(switchedOff), "a pod is active"},
		"false switches the hibernation on": {hibernateScope(withBug(hibernate, falseMeansOn)), "the plans differ"},
		"sessions are ignored":              {idlestScope(switchedOff), "a busy pod is deleted"},
		"the busiest pod goes first":        {idlestScope(withBug(idlestFirst, busiestFirst)), "a busy pod is deleted"},
		"each pod has the same cost":        {idlestScope(withBug(idlestFirst, sameCost)), "a busy pod is deleted"},
		"binaryData is ignored":             {configScope(ignoresBinaryData), "old configuration"},
		"only the keys count":               {configScope(ignoresValues), "old configuration"},
		"the ConfigMap is ignored":          {configScope(switchedOff), "old configuration"},
		"the template generation is kept":   {configScope(withBug(followConfig, keepsGeneration)), "guarantee"},
		"no pause":                          {nightScope(withBug(pauseAtNight, onlyWakes)), "begins at night"},
		"the night begins an hour late":     {nightScope(withBug(pauseAtNight, beginsLate)), "begins at night"},
		"the night is from 23:00":           {nightScope(pausesBetween(23, 6)), "sleeps through"},
		"the night is until 7:00":           {nightScope(pausesBetween(22, 7)), "sleeps through"},
		"the night is from 21:00":           {nightScope(pausesBetween(21, 6)), "sleeps through"},
		"the night is until 5:00":           {nightScope(pausesBetween(22, 5)), "sleeps through"},
		"the user's pause is ignored":       {nightScope(withBugBefore(pauseAtNight, onlyWakes)), "the user has paused"},
		"the night never ends":              {nightScope(withBug(pauseAtNight, neverResumes)), "the goal is not reached"},
	} {
		t.Run(name, func(t *testing.T) {
			for seed := range 500 {
				if err := violation.Catch(plantest.Histories(test.scope).Check).Example(seed); err != nil {
					if !strings.Contains(err.Error(), test.want) {
						t.Errorf("got %v, want %q", err, test.want)
					}
					t.Log("found in history", seed)
					return
				}
			}
			t.Error("no history fails")
		})
	}
}

// Without its wrapper, nothing wakes the planner at dusk. So only drawn snapshots are at night.
func TestMutantWithoutNight(t *testing.T) {
	for _, rule := range plantest.Rules(nightScope(switchedOff).Subject) {
		if rule.Name == "every subset is safe" && plannertest.Finds(rule, 100) {
			return
		}
	}
	t.Error("no rule fails")
}

func TestReadmeShowsTheFailureOfAMutant(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	shown := regexp.MustCompile("(?m)^the wrapper raises [^`]*").FindString(string(readme))
	if shown == "" {
		t.Fatal("the README shows no failure")
	}

	histories := plantest.Histories(plantest.BoundedScope(plantest.Deployments(), forgetsZero))
	for seed := range 500 {
		if err := violation.Catch(histories.Check).Example(seed); err != nil {
			if slices.Equal(strings.Fields(err.Error()), strings.Fields(shown)) {
				return
			}
			t.Log(err)
		}
	}
	t.Errorf("no history fails with\n%s", shown)
}

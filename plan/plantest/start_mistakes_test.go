package plantest_test

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// transcript is a test that only notes its output.
type transcript struct {
	testing.TB
	text string
}

func (r *transcript) Logf(format string, args ...any) { r.text += fmt.Sprintf(format, args...) }

func (r *transcript) Fatal(args ...any) { r.Fatalf("%s", fmt.Sprint(args...)) }

func (r *transcript) Fatalf(format string, args ...any) {
	r.Logf("FAIL: "+format, args...)
	runtime.Goexit()
}

func outputOfStates(t *testing.T, subject plantest.Subject) string {
	output := &transcript{TB: t}
	var test sync.WaitGroup
	test.Go(func() {
		plantest.CheckStates(output, plantest.Scope{Subject: subject, Budget: plantest.Budget{Edits: 1}}, 1000)
	})
	test.Wait()
	return output.text
}

func TestMistakesInStartAreNamed(t *testing.T) {
	startingWith := func(start ...plan.Object) plantest.Subject {
		subject := fromManifest("Deployment", "")
		subject.Start = start
		return subject
	}
	deployment, unlabeledNode := fromManifest("Deployment", "").Start[0], plantest.DaemonSets().Start[1]
	const (
		finalizer = "spec: {template: {metadata: {finalizers: [example.com/hold]}}}"
		typo      = "metadata: {annotations: {kubeplan.io/policy: 'partitoin: 1'}}, spec: {replicas: 1}"
	)
	for want, subject := range map[string]plantest.Subject{
		"Subject.Start is empty":      startingWith(),
		"Subject.Start[1]: it is nil": startingWith(deployment, (*corev1.Node)(nil)),
		"its kind is ReplicaSet":      startingWith(fromManifest("ReplicaSet", "").Start[0]),
		"its kind is Job":             startingWith(fromManifest("Job", "").Start[0]),
		"matches the nodeSelector":    startingWith(deployment, unlabeledNode),
		"has no spec.containers":      fromManifest("Deployment", inPod("containers: null")),
		"spec.selector":               fromManifest("StatefulSet", "spec: {selector: null}"),
		"spec.timeZone":               fromManifest("CronJob", "spec: {timeZone: Mars/Phobos}"),
		"spec.managedBy leaves":       fromManifest("Job", "spec: {managedBy: example.com/queue}"),
		"spec.parallelism is 0":       fromManifest("Job", "spec: {parallelism: 0}"),
		"from metadata.finalizers":    fromManifest("StatefulSet", finalizer, updateSecondImage),
		"metadata.finalizers holds":   fromManifest("Job", "metadata: {finalizers: [example.com/hold]}"),
		"metadata.name is too long":   fromManifest("StatefulSet", "metadata: {name: "+strings.Repeat("a", 60)+"}"),
		"Correct the annotation":      plantest.Strict(fromManifest("Deployment", typo, updateSecondImage)),
	} {
		output := outputOfStates(t, subject)
		first, _, _ := strings.Cut(output, "\n")
		if !strings.HasPrefix(first, "FAIL: plantest: ") || !strings.Contains(first, want) || strings.Contains(output, "guarantee") {
			t.Errorf("want %q and no guarantee, got %s", want, output)
		}
	}
}

func TestTooFewOrTooManyPodsAreLogged(t *testing.T) {
	const owner = "metadata: {ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: cache, uid: gone}]}"
	for want, subject := range map[string]plantest.Subject{
		"":                         fromManifest("DaemonSet", ""),
		"spec.completions is 31":   fromManifest("Job", "spec: {completions: 31, suspend: true}"),
		"label the Nodes":          fromManifest("DaemonSet", inPod("nodeSelector: {pool: gpu}")),
		"metadata.ownerReferences": fromManifest("ReplicaSet", owner),
		"remove its spec.paused":   fromManifest("Deployment", "spec: {paused: true}"),
	} {
		output := outputOfStates(t, subject)
		if (output == "") != (want == "") || !strings.Contains(output, want) || strings.Contains(output, "FAIL") {
			t.Errorf("want a log with %q, got %q", want, output)
		}
		if want != "" && !strings.HasPrefix(output, "the test checks less") {
			t.Errorf("the log lacks the prefix that the manual names: %q", output)
		}
	}
}

func TestAMistakeOfTheWrapperIsNotBlamedOnStart(t *testing.T) {
	for _, test := range []struct{ kind, stored, shown string }{
		{kind: "Job", shown: "spec: {parallelism: 0}"},
		{kind: "Job", stored: "spec: {parallelism: 0, ttlSecondsAfterFinished: null}", shown: "spec: {parallelism: 1}"},
		{kind: "Job", stored: "spec: {managedBy: example.com/queue, suspend: true}", shown: "spec: {managedBy: null}"},
		{kind: "DaemonSet", stored: inPod("nodeSelector: {pool: gpu}"), shown: inPod("nodeSelector: null")},
	} {
		subject := plantest.Wrap(fromManifest(test.kind, test.stored), showing(merging(test.shown)))
		subject.Goal = func(plantest.Snapshot) error { return errors.New("the wrapper has not done its work") }
		if output := outputOfStates(t, subject); !strings.HasPrefix(output, "FAIL: guarantee Converges") {
			t.Errorf("%+v: %s", test, output)
		}
	}
}

package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// textPrinter prints plans for people. Why there is none goes to stderr.
func textPrinter(stdout, stderr io.Writer, now time.Time) printer {
	between := ""
	return func(workload plan.Ref, result workloads.Result, invalid error) (bool, error) {
		if invalid != nil {
			_, err := fmt.Fprintf(stderr, "kubeplan: %s: %v\n", workload, invalid)
			return false, err
		}
		_, err := fmt.Fprint(stdout, between, describe(workload, result, now))
		between = "\n"
		return true, err
	}
}

// describe returns a heading with the status, the steps by number, and what is to know beside them.
func describe(workload plan.Ref, result workloads.Result, now time.Time) string {
	var b strings.Builder
	row := func(label any, line string) { fmt.Fprintf(&b, "%7v  %s\n", label, line) }

	fmt.Fprintf(&b, "%s: %s\n", workload, summary(result.Status))
	if result.Empty() {
		row("", "nothing to do")
	}
	for i, a := range result.Actions {
		if _, waits := a.(plan.Wait); waits {
			row("", a.String())
		} else {
			row(i+1, a.String())
		}
	}
	for _, e := range result.Events {
		row("event", fmt.Sprintf("%s %s: %s", e.Type, e.Reason, e.Message))
	}
	if wake := result.Wake; !wake.IsZero() {
		row("wake", fmt.Sprintf("in %s, at %s", duration.HumanDuration(max(0, wake.Sub(now))), wake.UTC().Format(time.RFC3339Nano)))
	}
	return text.Plain(b.String())
}

// summary is the status in a few words.
func summary(status any) string {
	switch s := status.(type) {
	case appsv1.DeploymentStatus:
		return fmt.Sprintf("%s, %d updated, %d available", text.Count(s.Replicas, "pod"), s.UpdatedReplicas, s.AvailableReplicas)
	case appsv1.ReplicaSetStatus:
		return fmt.Sprintf("%s, %d ready", text.Count(s.Replicas, "pod"), s.ReadyReplicas)
	case appsv1.StatefulSetStatus:
		return fmt.Sprintf("%s, %d ready", text.Count(s.Replicas, "pod"), s.ReadyReplicas)
	case appsv1.DaemonSetStatus:
		return fmt.Sprintf("%d of %s ready", s.NumberReady, text.Count(s.DesiredNumberScheduled, "node"))
	case batchv1.JobStatus:
		return fmt.Sprintf("%d succeeded, %d failed", s.Succeeded, s.Failed)
	case batchv1.CronJobStatus:
		return text.Count(len(s.Active), "Job") + " active"
	}
	return ""
}

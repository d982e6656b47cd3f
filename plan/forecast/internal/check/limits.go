package check

import (
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/learn"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// checkLimits applies Options.MinAvailable and Options.Within.
func checkLimits(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		found = append(found, belowMinimum(m.Outcome, p.MinAvailable)...)
		isLate := (m.Before() == nil || !m.IsConstant()) && m.Delay+m.Took() > p.Within
		switch within := p.Within; {
		case within <= 0 || m.Runs != nil:
		case m.IsCutOff && !isLate:
			found.NotChecked("whether %s is done within %s (the limit of --within): its forecast is incomplete", m.Ref, text.Duration(within))
		case isLate || !m.IsDone():
			found.Add(finding.Failure, reasons.TimeLimitExceeded, m.Ref, "the workload is not done within %s (the limit of --within)", text.Duration(within))
		case m.Delay+m.Took()+slowStops(m.Outcome) > within:
			found.NotChecked("whether the pods of %s stop fast enough for --within %s. The forecast assumes 1s after SIGTERM, "+
				"but a pod may use its whole grace period", m.Ref, text.Duration(within))
		}
	}
	return found
}

// slowStops returns how much longer a rollout takes at most if each pod uses its grace period. Pods
// that stop at the same time count once.
func slowStops(m *play.Outcome) time.Duration {
	rounds := sets.New[time.Time]()
	for _, life := range m.Lives {
		if !life.Terminating.IsZero() {
			rounds.Insert(life.Terminating)
		}
	}
	return time.Duration(rounds.Len()) * learn.UnusedGrace(*m.OldTemplate())
}

// leastAvailable returns how many pods of a workload Options.MinAvailable asks for.
func leastAvailable(m *play.Outcome, minimum *intstr.IntOrString) int {
	if minimum == nil || m.IsBatch() {
		return 0
	}
	replicas := m.LastMoment().Pods
	if world.IsScalable(m.Ref) && !m.IsDone() {
		replicas = m.Replicas()
	}
	if before := m.Moments[0].Pods; before > 0 {
		replicas = min(replicas, before)
	}
	least, _ := intstr.GetScaledValueFromIntOrPercent(minimum, replicas, true) // package forecast has checked it
	return least
}

// belowMinimum finds a workload that has fewer available pods than the caller demands.
func belowMinimum(m *play.Outcome, minimum *intstr.IntOrString) (found finding.List) {
	if least := leastAvailable(m, minimum); least == 0 || m.Keeps(least) {
		return nil
	}
	pods := text.Phrase(m.Lowest, "pod is", "pods are")
	found.Add(finding.Failure, reasons.MinAvailableViolated, m.Ref, "only %s available at the lowest point, but --min-available is %s", pods, minimum)
	return found
}

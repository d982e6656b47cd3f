package play

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/learn"
)

// failsProbe reports whether a probe fails in the forecast.
func (m *member) failsProbe() bool {
	return slices.Contains([]reasons.Reason{reasons.ReadinessProbeFailed, reasons.LivenessProbeFailed, reasons.StartupProbeFailed}, m.End.Reason)
}

// noteProbes says that a new probe may restart a container before it works: so far the container
// has needed longer to become ready.
func (m *member) noteProbes() {
	known := map[string]*corev1.Probe{} // by container
	for _, c := range m.OldTemplate().Containers {
		_, known[c.Name] = restartingProbe(c)
	}
	for _, c := range m.Template().Containers {
		name, probe := restartingProbe(c)
		if probe == nil || !m.behaviors.HasSeen(c.Name) || equality.Semantic.DeepEqual(probe, known[c.Name]) {
			continue
		}
		patience := objects.GivesUpAfter(probe)
		if ready := m.behaviors.AnswersAfter(c); ready > patience {
			m.assume("whether container %s of %s passes its %s within %s. So far the container has needed %s to become ready. "+
				"The forecast assumes that the probe passes. If it fails, the container restarts again and again",
				c.Name, m.Ref, name, text.Duration(patience), text.Duration(ready))
		}
	}
}

// noteChangedProbes names the first probe of a container that asks something else than before, and
// a probe that asks at other times. Only the program knows whether and when it answers.
func (m *member) noteChangedProbes() {
	old := m.OldTemplate().Containers
	for _, c := range m.Template().Containers {
		at := slices.IndexFunc(old, func(other corev1.Container) bool { return other.Name == c.Name })
		if at < 0 {
			continue
		}
		if was, is := learn.PeriodOf(old[at]), learn.PeriodOf(c); was != is && max(was, is) > learn.UsualPeriod {
			m.assume("which probe container %s of %s passes first, now that periodSeconds changes from %s to %s. "+
				"The forecast assumes that the container is ready after %s",
				c.Name, m.Ref, text.Duration(was), text.Duration(is), text.Duration(m.behaviors.ReadyAfter(c)))
		}
		before := probesOf(old[at])
		for i, probe := range probesOf(c) {
			isProven := func(other *corev1.Probe) bool {
				return other != nil && questionOf(old[at], other) == questionOf(c, probe) && equality.Semantic.DeepEqual(other.Exec, probe.Exec)
			}
			if probe != nil && !slices.ContainsFunc(before[:], isProven) {
				m.assume("whether container %s of %s passes its new %s (%s). The forecast assumes that the probe passes",
					c.Name, m.Ref, probeNames[i], questionOf(c, probe))
				break
			}
		}
	}
}

var probeNames = [...]string{"readinessProbe", "livenessProbe", "startupProbe"}

func probesOf(c corev1.Container) [len(probeNames)]*corev1.Probe {
	return [...]*corev1.Probe{c.ReadinessProbe, c.LivenessProbe, c.StartupProbe}
}

// questionOf says what a probe asks, with the number of a named port. It shows no arguments of a
// command, since they may contain a password.
func questionOf(c corev1.Container, probe *corev1.Probe) string {
	number := func(port intstr.IntOrString) string {
		for _, declared := range c.Ports {
			if port.Type == intstr.String && declared.Name == port.StrVal {
				return fmt.Sprint(declared.ContainerPort)
			}
		}
		return port.String()
	}
	switch {
	case probe.HTTPGet != nil:
		path, _, _ := strings.Cut(probe.HTTPGet.Path, "?")
		return fmt.Sprintf("%s GET %s on port %s", cmp.Or(probe.HTTPGet.Scheme, corev1.URISchemeHTTP), cmp.Or(path, "/"), number(probe.HTTPGet.Port))
	case probe.TCPSocket != nil:
		return "TCP on port " + number(probe.TCPSocket.Port)
	case probe.GRPC != nil:
		return fmt.Sprint("gRPC on port ", probe.GRPC.Port)
	case probe.Exec != nil && len(probe.Exec.Command) > 0:
		return "runs the command " + probe.Exec.Command[0]
	}
	return "no handler"
}

// restartingProbe returns the probe that restarts a container which starts too slowly. It is nil if
// there is none.
func restartingProbe(c corev1.Container) (name string, probe *corev1.Probe) {
	if c.StartupProbe != nil {
		return "startupProbe", c.StartupProbe
	}
	return "livenessProbe", c.LivenessProbe
}

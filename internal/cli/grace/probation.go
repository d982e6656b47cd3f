package grace

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

const (
	// firstRun is how long a container has to run if only its start shows that it works. Most
	// programs that lack a setting or a database exit sooner.
	firstRun = 10 * time.Second
	// longestRun bounds how much of its last run a restarted container has to repeat.
	longestRun = time.Minute
)

// Probation times the containers of a workload that is rolled out. A container without a readiness
// probe is ready as soon as it runs, and any container may be ready between two crashes.
type Probation struct {
	// End is when all containers will have run for long enough.
	End time.Time
	// HasCrashed says that a container that has crashed has not run for long enough yet.
	HasCrashed bool

	began map[run]time.Time
}

type run struct {
	pod       types.UID
	container string
	restarts  int32
}

// Observe updates the probation from the pods of a workload. It says which container decides End.
func (p *Probation) Observe(cluster *snapshot.Cluster, workload plan.Object) (because string) {
	now, known := cluster.Now(), p.began
	*p = Probation{began: map[run]time.Time{}}
	for _, pod := range objects.OfType[*corev1.Pod](cluster.Below(workload)) {
		for _, c := range pod.Status.ContainerStatuses {
			needed, hasCrashed := neededRun(pod, c)
			if needed == 0 || !pods.IsActive(pod) {
				continue
			}
			began := now // if it does not run, the status of the workload will soon show that
			if running := c.State.Running; running != nil {
				// The clock of the node may be ahead, so a run begins when it is first seen at the latest.
				this := run{pod.UID, c.Name, c.RestartCount}
				began = plan.Earliest(cmp.Or(known[this], now), running.StartedAt.Time)
				p.began[this] = began
			}
			end := began.Add(needed)
			p.HasCrashed = p.HasCrashed || hasCrashed && end.After(now)
			if end.After(p.End) {
				p.End, because = end, fmt.Sprintf("container %s has no readiness probe", c.Name)
				if hasCrashed {
					because = fmt.Sprintf("container %s has crashed before", c.Name)
				}
			}
		}
	}
	return because
}

// neededRun returns how long a container has to run. After a crash, it has to outlive its last run.
func neededRun(pod *corev1.Pod, c corev1.ContainerStatus) (needed time.Duration, hasCrashed bool) {
	if last := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); last != nil {
		return pods.RunToOutlive(last, firstRun, firstRun+longestRun), true
	}
	if pods.Container(pod, c.Name).ReadinessProbe == nil {
		return firstRun, false
	}
	return 0, false
}

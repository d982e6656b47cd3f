package forecast_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// A report names Kubernetes 1.38 only if that version would update another number of pods at once.
func TestPartitionInNewerKubernetes(t *testing.T) {
	for name, c := range map[string]struct {
		replicas, partition int
		maxUnavailable      string
		isOrdered           bool
		keepsTemplate       bool
		crashing            string
		want                string // what 1.38 updates at a time
	}{
		"a lower pod is down":                 {replicas: 3, partition: 2, maxUnavailable: "1", crashing: "web-0", want: "1 pod"},
		"a lower pod takes part of the limit": {replicas: 6, partition: 2, maxUnavailable: "3", crashing: "web-0", want: "3 pods"},
		"a percentage":                        {replicas: 10, partition: 6, maxUnavailable: "50%", want: "2 pods"},
		"a percentage with OrderedReady":      {replicas: 10, partition: 6, maxUnavailable: "50%", isOrdered: true, want: "2 pods"},
		"all pods are available":              {replicas: 6, partition: 2, maxUnavailable: "2"},
		"no partition":                        {replicas: 4, maxUnavailable: "50%", crashing: "web-0"},
		"a higher pod is down":                {replicas: 4, partition: 2, maxUnavailable: "1", crashing: "web-3"},
		"both percentages allow one pod":      {replicas: 5, partition: 2, maxUnavailable: "25%"},
		"one canary fits in both limits":      {replicas: 10, partition: 9, maxUnavailable: "50%", crashing: "web-0"},
		"the partition holds all pods":        {replicas: 3, partition: 5, maxUnavailable: "1", crashing: "web-0"},
		"OrderedReady waits in both versions": {replicas: 10, partition: 6, maxUnavailable: "50%", isOrdered: true, crashing: "web-0"},
		"no pod is outdated":                  {replicas: 10, partition: 6, maxUnavailable: "50%", keepsTemplate: true},
	} {
		t.Run(name, func(t *testing.T) {
			spec := fmt.Sprintf("replicas: %d, updateStrategy: {rollingUpdate: {partition: %d, maxUnavailable: %s}},",
				c.replicas, c.partition, c.maxUnavailable)
			if !c.isOrdered {
				spec += " podManagementPolicy: Parallel,"
			}
			change := app("StatefulSet", spec, "", "")
			saved := dumpWithout(t, change).List("", "")
			if at := slices.IndexFunc(saved, func(obj plan.Object) bool { return obj.GetName() == c.crashing }); at >= 0 {
				saved[at] = crashing(saved[at].(*corev1.Pod))
			}
			if !c.keepsTemplate {
				change = next(change)
			}
			text := previewIn(t, snapshot.New(noon.Add(time.Hour), saved...), change, forecast.Options{}).String()
			if strings.Contains(text, "1.38") != (c.want != "") || c.want != "" && !strings.Contains(text, "would update "+c.want+" of") {
				t.Errorf("want %q:\n%s", c.want, text)
			}
		})
	}
}

func crashing(pod *corev1.Pod) *corev1.Pod {
	pod = pod.DeepCopy()
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse}}
	status := &pod.Status.ContainerStatuses[0]
	status.Ready, status.RestartCount = false, 9
	status.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	status.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1}
	return pod
}

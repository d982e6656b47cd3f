package why

import (
	"fmt"
	"strings"
	"testing"
)

// restarted describes the last run of a container. Times are minutes before evidenceTime.
func restarted(count int, end string, from, until float64) string {
	return fmt.Sprintf("restartCount: %d, lastState: {terminated: {%s, startedAt: %q, finishedAt: %q}}",
		count, end, minutesAgo(from), minutesAgo(until))
}

// TestTenseOfCrashes: a crash is in the present tense only while more crashes are likely.
func TestTenseOfCrashes(t *testing.T) {
	const hour, day = 60, 24 * 60
	for name, c := range map[string]kubeletCase{
		"crashes at the start, a day ago": {
			age: day + 5, status: readyFor(day, restarted(5, "exitCode: 1", day+2, day+1.5)),
			says: "^Done.*exited with code 1", never: "exits|CrashLoop",
		},
		"out of memory at the start, a day ago": {
			age: day + 5, status: readyFor(day, restarted(5, "exitCode: 137, reason: OOMKilled", day+2, day+1.5)),
			container: "resources: {limits: {memory: 1Gi}},",
			says:      "^Done.*exceeded its memory limit",
		},
		"a crash every four hours": {
			age: 2 * day, status: readyFor(3*hour, restarted(11, "exitCode: 1", 7*hour, 3*hour)),
			says: "exits with code 1.*restarted 11 times",
		},
		"a few crashes in a row, every four hours": {
			age: 2 * day, status: readyFor(3*hour, restarted(30, "exitCode: 1", 3*hour+1, 3*hour)),
			says: "with code 1.*restarted 30 times",
		},
	} {
		t.Run(name, c.check)
	}
}

// TestKillsByProbe: the first kill names the probe, and only the second one is Stuck.
func TestKillsByProbe(t *testing.T) {
	for _, probe := range []string{"liveness", "startup"} {
		for _, end := range []string{"exitCode: 0", "exitCode: 137", "exitCode: 143"} {
			running := func(count int) string {
				return strings.Replace(neverReady(1), "name: app,", "name: app, "+restarted(count, end, 3, 1)+",", 1)
			}
			stopped := func(count int) string {
				return "phase: Running, containerStatuses: [{name: app, " +
					strings.Replace(restarted(count, end, 3, 1), "lastState", "state", 1) + "}]"
			}
			for name, c := range map[string]kubeletCase{
				"first kill":     {status: stopped(0), says: "^On its way: the " + probe + " probe killed", never: "restart"},
				"first restart":  {status: running(1), says: "^On its way: the " + probe + " probe restarted", never: "keeps"},
				"second kill":    {status: stopped(1), says: "^Stuck.*the " + probe + " probe keeps restarting"},
				"second restart": {status: running(2), says: "^Stuck.*the " + probe + " probe keeps restarting"},
			} {
				c.age, c.container = 5, probe+"Probe: {httpGet: {port: 80}},"
				c.others = []string{eventYAML("Pod/web", "Normal Killing", "Container app failed "+probe+" probe", 1, 1, 1)}
				t.Run(probe+"/"+end+"/"+name, c.check)
			}
		}
	}
}

// TestLimitsOfFirstKill: a first kill needs evidence, and excuses no other failure.
func TestLimitsOfFirstKill(t *testing.T) {
	const liveness = "livenessProbe: {httpGet: {port: 80}},"
	const startup = "startupProbe: {httpGet: {port: 80}, failureThreshold: 60},"
	const service = `{apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop},
  spec: {selector: {app: db}, ports: [{port: 5432}]}}`
	kill := eventYAML("Pod/web", "Normal Killing", "Container app failed liveness probe", 1, 9, 9)
	runsAgain := func(end string, minutes float64) string {
		return strings.Replace(neverReady(minutes), "name: app,", "name: app, "+restarted(1, end, 11, minutes)+",", 1)
	}
	for name, c := range map[string]kubeletCase{
		"a program exits by itself after its setup": {
			container: startup, status: runsAgain("exitCode: 0", 6),
			others: []string{warningYAML("Unhealthy", "Startup probe failed: connection refused", 0)},
			says:   "^On its way", never: "probe restarted",
		},
		"a broken Service": {
			container: liveness, status: runsAgain("exitCode: 137", 1), others: []string{kill, service},
			log:  "error: cannot connect to db:5432: connection refused",
			says: "^Stuck.*cannot reach db:5432",
		},
		"the startup probe allows more time": {
			container: startup, status: runsAgain("exitCode: 0", 6), others: []string{strings.Replace(kill, "liveness", "startup", 1)},
			says: "^On its way: the startup probe restarted",
		},
	} {
		c.age = 12
		t.Run(name, c.check)
	}

	// A StatefulSet or a DaemonSet would be about to delete this pod.
	ended := strings.Replace(restarted(0, "exitCode: 137", 11, 9), "lastState", "state", 1)
	failed := kubeletCase{
		age: 12, container: liveness, others: []string{kill},
		status: "phase: Failed, containerStatuses: [{name: app, " + ended + "}]",
	}
	if answer := answerOf(failed.explain(t, "Deployment")); answer.State != Stuck {
		t.Errorf("a failed pod gets no second start: %s", answer)
	}
}

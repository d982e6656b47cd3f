package forecast_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan/forecast"
)

// TestAsRealKubelets: a forecast does what a real kubelet does, or names its assumption.
func TestAsRealKubelets(t *testing.T) {
	const volume = "volumes: [{name: v, secret: {secretName: db}}],"
	const items = "volumes: [{name: v, secret: {secretName: db, items: [{key: a, path: dir/a}]}}],"
	const endlessStart = "lifecycle: {postStart: {exec: {command: [sleep, infinity]}}},"
	mount := func(file string) string { return "volumeMounts: [{name: v, mountPath: /f, subPath: " + file + "}]," }
	set := func(pod, container string) string { return app("StatefulSet", "replicas: 2,", pod, container) }
	single := func(pod string) string { return app("StatefulSet", "", pod, "") }
	probed := func(probe, period string) string {
		return set("", probe+": {tcpSocket: {port: 80}, periodSeconds: "+period+"},")
	}
	thorough := probed("readinessProbe", "5, successThreshold: 13")
	withA, withB := secret("name: db", "a: x"), secret("name: db", "b: x")
	const broken, down = "warning ReferenceBroken StatefulSet web", "note Downtime StatefulSet web"
	noSurge := app("Deployment", "strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}},", "", "")

	for name, c := range map[string]struct{ base, change, findings, says, never string }{
		"a downtime includes the stop": {
			base: single("terminationGracePeriodSeconds: 90,"), change: next(single("terminationGracePeriodSeconds: 90,")),
			findings: down, says: "grace period of 90s",
		},
		"no time to stop": {
			base: single("terminationGracePeriodSeconds: 1,"), change: next(single("terminationGracePeriodSeconds: 1,")),
			findings: down, never: "SIGTERM",
		},
		"the new pod does not wait for the stop": {
			base: noSurge, change: next(noSurge),
			findings: "note Downtime Deployment web", says: "never more than 1 pod (2 with terminating pods)", never: "SIGTERM",
		},
		"no downtime": {base: set("", ""), change: next(set("", "")), never: "SIGTERM"},
		"a readiness probe asks less often": {
			base: probed("readinessProbe", "2"), change: probed("readinessProbe", "120"), says: "done after about 4 min",
		},
		"a startup probe asks less often": {
			base: probed("startupProbe", "2"), change: probed("startupProbe", "120"), says: "periodSeconds changes from 2s to 2m",
		},
		"a pod needs more successes": {
			base: probed("readinessProbe", "5"), change: thorough, says: "done after about 2 min",
		},
		"a pod needs as many successes as before": {
			base: thorough, change: next(thorough),
			says: "done after about 2 min",
		},
		"a pod needs fewer successes": {
			base: thorough, change: probed("readinessProbe", "5"), says: "done after about 16 s",
		},
		"a liveness probe does not wait for the successes": {
			base:   thorough,
			change: probed("livenessProbe: {tcpSocket: {port: 80}}, readinessProbe", "5, successThreshold: 13"), never: "restarts",
		},
		"a postStart hook never ends": {
			base: set("", ""), change: set("", endlessStart), findings: "failure CreateContainerError StatefulSet web", says: "postStart",
		},
		"a startup probe names a missing port": {
			base: set("", ""), change: set("", "startupProbe: {httpGet: {port: http}},"),
			findings: "failure StartupProbeFailed StatefulSet web", says: "no port named http", never: "assumes that the probe passes",
		},
		"a subPath loses its key": {
			base: withA + set(volume, mount("a")), change: withB + next(set(volume, mount("a"))),
			findings: broken, says: "empty directory at /f",
		},
		"a subPath never had its key":                   {base: withB + set(volume, mount("a")), change: withB + next(set(volume, mount("a")))},
		"a new subPath is no item":                      {base: withA + set("", ""), change: withA + set(items, mount("a")), findings: broken},
		"a new subPath is a directory of items":         {base: withA + set("", ""), change: withA + set(items, mount("./dir/"))},
		"a volume that is not mounted loses its Secret": {base: withA + set(volume, ""), change: next(set(volume, "")), says: "done after"},
	} {
		t.Run(name, func(t *testing.T) {
			report := previewOf(t, c.base, c.change, "helm")
			text := report.String()
			if findingsOf(report) != c.findings || !strings.Contains(text, c.says) || c.never != "" && strings.Contains(text, c.never) {
				t.Errorf("got the findings %q, want %q with %q and without %q:\n%s", findingsOf(report), c.findings, c.says, c.never, text)
			}
		})
	}
}

// A preStop hook that never ends uses the whole grace period. One that may end counts as quick.
func TestEndlessHooks(t *testing.T) {
	for script, isEndless := range map[string]bool{
		"sleep infinity":                              true,
		"touch /tmp/drain 2>&1 && sleep inf":          true,
		"sleep 99999999999999999999":                  true,
		"sleep 1d":                                    true,
		"tail -f /dev/null":                           true,
		"while true; do sleep 1; done":                true,
		"while :; do drained && break; sleep 1; done": false,
		"while busy; do sleep 1; done":                false,
		"if leads; then sleep infinity; fi":           false,
		"timeout 5 tail -f /dev/null":                 false,
		"nginx -s quit; sleep infinity":               false,
		"while true; do report; done >/dev/null &":    false,
	} {
		hook := "lifecycle: {preStop: {exec: {command: [sh, -c, '" + script + "']}}},"
		base := app("StatefulSet", "", "terminationGracePeriodSeconds: 3600,", hook)
		report := previewOf(t, base, next(base), "")
		if took := report.Forecasts[0].Duration; took > 61*time.Minute || (took >= time.Hour) != isEndless {
			t.Errorf("%s:\n%s", script, report)
		}
	}
}

// A report that passes a time limit says so if slow pods could exceed it.
func TestStopTimeBesideTimeLimit(t *testing.T) {
	for _, c := range []struct {
		grace     string
		within    time.Duration
		isAssumed bool
	}{
		{grace: "45", within: 80 * time.Second, isAssumed: true}, // only both pods together exceed it
		{grace: "45", within: 2 * time.Minute},
		{grace: "1", within: 20 * time.Second},
		{grace: "45"},
	} {
		base := app("StatefulSet", "replicas: 2,", "terminationGracePeriodSeconds: "+c.grace+",", "")
		report := previewOf(t, base, next(base), "", forecast.Options{Within: c.within})
		if findingsOf(report) != "" || strings.Contains(report.String(), "SIGTERM") != c.isAssumed {
			t.Errorf("%+v:\n%s", c, report)
		}
	}
}

// After its delay, a container waits for the next probe. Each of the two pods takes whole periods.
func TestChangedProbeDelay(t *testing.T) {
	delayed := func(seconds string) string {
		return deployment("", "readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 30, initialDelaySeconds: "+seconds+"},")
	}
	expect(t, "helm", []expectation{
		{name: "shorter", base: delayed("60"), change: delayed("10"), says: "done after about 65 s"},
		{name: "longer", base: delayed("10"), change: delayed("65"), says: "done after about 3 min"},
	})
}

package cli

import (
	"strings"
	"testing"
)

// A forecast that is cut off says neither that the change works, nor that it fails. This rollout
// takes 26 hours, and the simulation ends after 24.
func TestIncomplete(t *testing.T) {
	slow := strings.Replace(database, "replicas: 3", "replicas: 2\n  minReadySeconds: 46800", 1)
	base := write(t, map[string]string{"db.yaml": slow})
	const verdict = "Incomplete: the simulation has ended before the change is rolled out"
	for _, test := range []struct {
		args        string
		status      int
		want, never string
	}{
		{"", exitOK, verdict, "OK"},
		{"-o markdown", exitOK, verdict, "✅"},
		{"--accept SimulationCutOff", exitOK, verdict, "OK"},
		{"--accept SimulationCutOff -o markdown", exitOK, verdict, "✅"},
		{"-o report", exitOK, `{"verdict":"warning","incomplete":true,`, `"done":true`},
		{"--accept SimulationCutOff -o report", exitOK, `"incomplete":true,"appliedWith"`, `"done":true`},
		{"-o json", exitOK, `"done":false,"incomplete":true,`, `"severity":"failure"`},
		{"--fail-on SimulationCutOff", exitFound, "[SimulationCutOff]", "OK"},
		{"--within 48h", exitOK, "whether StatefulSet default/db is done within 48h", "TimeLimitExceeded"},
		{"--within 48h", exitOK, verdict, "OK"},
		{"--within 48h -o report", exitOK, `"verdict":"warning","incomplete":true`, "TimeLimitExceeded"},
		{"--within 1h", exitFound, "[TimeLimitExceeded]", "OK"}, // the played part already takes longer
	} {
		p, stdout, stderr := newProgram(strings.Replace(slow, "postgres:16", "postgres:17", 1))
		status := p.run(append([]string{"preview", "-f", "-", "--base", base}, strings.Fields(test.args)...))
		output := stdout.String() + stderr.String()
		if status != test.status || !strings.Contains(output, test.want) || strings.Contains(output, test.never) {
			t.Errorf("%s: exit %d, want %d and %q without %q\n%s",
				test.args, status, test.status, test.want, test.never, output)
		}
	}
}

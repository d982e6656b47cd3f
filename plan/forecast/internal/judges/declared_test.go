package judges

import (
	"strings"

	"github.com/kubeplan/kubeplan/internal/reasons"
)

// declaration is a known difference between preview and a tool. In none is preview silent
// while the tool fails or deletes something.
type declaration struct {
	name   string
	covers func(t *trial, p prediction, difference string) bool
}

var declared = []declaration{
	{
		name: "the version of Helm is not given, and a warning names the one that fails",
		covers: func(_ *trial, p prediction, difference string) bool {
			return difference == missedFailure && p.tool == "helm" && p.asksForVersion()
		},
	},
	{
		name: "the tool fails under another condition that a warning names",
		covers: func(_ *trial, p prediction, difference string) bool {
			return difference == missedFailure && p.warns(reasons.RefusedByTool)
		},
	},
	{
		// Its next run fails.
		name: "kubectl only warns if an update is invalid after the switch to a server-side apply",
		covers: func(t *trial, _ prediction, difference string) bool {
			return difference == falseRefusal && strings.Contains(t.toolOutput, "Warning: failed to re-apply configuration")
		},
	},
	{
		// A pod that needs the key works only until the Secret is created again, so preview warns.
		name: "a key that is dropped from stringData stays in the Secret",
		covers: func(t *trial, _ prediction, difference string) bool {
			old := find(t.old, "Secret login")
			return old != nil && old.Object["stringData"] != nil &&
				strings.HasPrefix(difference, "Secret login has data.") && strings.HasSuffix(difference, `expects ""`)
		},
	},
}

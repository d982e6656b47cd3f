package judges

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/reasons"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/cli"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// stateFile is the variable that turns the test program into the tool. The tool then also writes
// the final state of its simulation into that file.
const stateFile = "KUBEPLAN_JUDGED_STATE"

// finalState is what a simulation has done, by the kinds and names of the objects.
type finalState struct {
	// Objects are those of the kinds that the simulation keeps. Of other kinds it knows only
	// whether it has written or deleted them.
	Objects   map[string]*unstructured.Unstructured
	Exists    map[string]bool
	Recreated []string
}

func runAsTool(file string) int {
	apply.Observer = func(result *apply.Result) {
		data, err := json.Marshal(finalStateOf(result))
		if err == nil {
			err = os.WriteFile(file, data, 0o600)
		}
		if err != nil {
			panic(err)
		}
	}
	return cli.Main()
}

func finalStateOf(result *apply.Result) finalState {
	state := finalState{Objects: map[string]*unstructured.Unstructured{}, Exists: map[string]bool{}}
	name := func(ref plan.Ref) string { return ref.Kind + " " + ref.Name }
	write := func(phases ...release.Phase) {
		for _, step := range result.Release.Steps {
			if slices.Contains(phases, step.Phase) || slices.Contains(phases, release.PostHook) && step.RunsTwice() {
				state.Exists[name(step.Ref)] = !step.IsTemporary
			}
		}
	}
	write(release.PreHook, release.Main)
	for _, ref := range result.Removed() {
		state.Exists[name(ref)] = false
		state.Recreated = append(state.Recreated, name(ref)) // if a post hook brings it back
	}
	write(release.PostHook)
	for _, obj := range slices.Concat(result.Previous, result.Manifests) {
		ref := plan.RefTo(obj)
		if _, isTouched := state.Exists[name(ref)]; isTouched && world.IsStored(ref) {
			last := release.Find(result.Current, ref)
			if state.Exists[name(ref)] = last != nil; last != nil {
				state.Objects[name(ref)], _ = manifest.Unstructured(last)
			}
		}
	}
	for _, step := range result.Recreated {
		state.Recreated = append(state.Recreated, name(step.Ref))
	}
	return state
}

// prediction is what one run of preview says.
type prediction struct {
	source string // the flag for the current state, or "server"
	tool   string
	finalState
	Findings []forecast.Finding
	output   string
}

func (p prediction) asksForVersion() bool {
	return strings.Contains(p.output, "--apply-with helm3 or helm4")
}

func (p prediction) warns(reason reasons.Reason) bool {
	return slices.ContainsFunc(p.Findings, func(f forecast.Finding) bool {
		return f.Severity == forecast.Warning && f.Reason == reason
	})
}

func (t *trial) preview(source, tool string, flags ...string) prediction {
	p, file := prediction{source: source, tool: tool}, filepath.Join(t.folder, "state.json")
	args := []string{"preview", "-o", "report", "-f", t.write("new.yaml", asYAML(t.next)), "--apply-with", tool, "--kubeconfig", t.kubeconfig}
	command := exec.Command(os.Args[0], append(args, flags...)...)
	command.Env = append(os.Environ(), stateFile+"="+file)
	var stderr strings.Builder
	command.Stderr = &stderr
	output, _ := command.Output() // the findings tell the exit status
	var report struct {
		Findings   []forecast.Finding
		NotChecked []string
	}
	if err := json.Unmarshal(output, &report); err != nil {
		t.Fatalf("preview with %s gives no report: %s", source, &stderr)
	}
	state, err := os.ReadFile(file)
	t.check(err)
	t.check(json.Unmarshal(state, &p.finalState))
	p.Findings = report.Findings
	for _, f := range report.Findings {
		p.output += f.String() + " " + f.Fix + "\n"
	}
	p.output += strings.Join(report.NotChecked, "\n")
	return p
}

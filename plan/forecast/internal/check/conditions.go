package check

import (
	"slices"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
)

// The input often does not show whether Helm merges on the client or on the server. Then the
// simulation assumes the client, and each manifest is checked in both ways. What only one of them
// refuses is a warning that names its condition.

// requestOnServer returns the request with a server-side apply, or nil if there is no doubt.
func requestOnServer(r *apply.Request) *apply.Request {
	onServer := r.Release.OnServer()
	if onServer == nil || r.IsMerged {
		return nil
	}
	other, world := *r, *r.World
	other.World, world.Release = &world, onServer
	other.Stored, other.Refused = nil, nil
	return &other
}

// withConditions corrects the findings of a step by those of the same step on the server.
func withConditions(found finding.List, r, onServer *apply.Request, index int) finding.List {
	step, other := r.Release.Steps[index], onServer.Release.Steps[index]
	own := refusalIn(found)
	if _, isRefused := r.Refused[release.Key(step.Ref)]; isRefused || own == nil && !step.ChangesContent() {
		return found
	}
	theirs := firstRefusal(onServer, other)
	isAlike := func(f finding.Finding) bool { return f.Reason == theirs.Reason }
	switch {
	case own != nil && theirs == nil:
		nameCondition(own, onClient)
	case own != nil:
		return found
	case theirs == nil:
		return withPatchConditions(found, r, step, other)
	case slices.ContainsFunc(found, isAlike): // the warning names the condition already
		found[slices.IndexFunc(found, isAlike)].Fix += askForVersion
	case invalidity(step.Merged, step) == nil:
		nameCondition(theirs, "with a server-side apply, as in a release that Helm 4 has installed")
		found = append(found, *theirs)
	}
	return found
}

// withPatchConditions handles a manifest that passes the checks in both ways. A client-side patch
// may still mix up its entries. Then the simulation takes the server-side apply of that step, so
// that no verdict rests on a guess.
func withPatchConditions(found finding.List, r *apply.Request, step, onServer *release.Step) finding.List {
	if step.Live == nil || len(duplicatesIn(step.Live)) > 0 { // only a client has written duplicates
		return found
	}
	if refusal := firstRefusal(r, step); refusal != nil {
		nameCondition(refusal, onClient)
		found = append(found, *refusal)
	} else if slices.Equal(mergedEntries(step), mergedEntries(onServer)) {
		return found
	}
	*step = *onServer
	found.NotChecked("how %s behaves %s, which stores other entries in its lists, or another order. "+
		"The forecast assumes a server-side apply.%s", step.Ref, onClient, askForVersion)
	return found
}

// firstRefusal also validates the merged object, which is otherwise left to the simulation.
func firstRefusal(r *apply.Request, step *release.Step) *finding.Finding {
	if refusal := refusalIn(checkStep(r, step)); refusal != nil {
		return refusal
	}
	if err := invalidity(step.Merged, step); err != nil {
		return refusalIn(refuse(r.Observed, step, reasonOfRefusal(step, err.Error()), err.Error()))
	}
	return nil
}

func nameCondition(f *finding.Finding, condition string) {
	f.Severity, f.Message = finding.Warning, condition+", the object is refused: "+f.Message
	f.Fix += askForVersion
}

const onClient = "with a client-side merge, as by Helm 3"

const askForVersion = " To get a verdict, name the version: --apply-with helm3 or helm4."

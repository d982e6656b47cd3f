package finding

import (
	"cmp"
	"slices"

	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// Verdict says how far an object is.
type Verdict string

// These are the values of why.State.
const (
	Done     Verdict = "Done"
	OnItsWay Verdict = "OnItsWay"
	Stuck    Verdict = "Stuck"
)

// Step is an object on the way to the cause, and its state.
type Step struct {
	Object plan.Ref
	State  string
}

// Plain returns a finding that names no cause.
func Plain(verdict Verdict, statement string, fixes ...fix.Commands) *Finding {
	return &Finding{Verdict: verdict, Statement: statement, Fixes: slices.Concat(fixes...)}
}

// Unknown returns a finding that says why the input does not show the state of an object.
func Unknown(statement string, fixes ...fix.Commands) *Finding {
	return &Finding{Verdict: OnItsWay, Unknown: true, Statement: statement, Fixes: slices.Concat(fixes...)}
}

// At names the object that has the problem, unless the finding names one. The finding may be nil.
func (f *Finding) At(obj plan.Object) *Finding {
	if f != nil && f.Object.Kind == "" {
		f.Object = plan.RefTo(obj)
	}
	return f
}

// Conclude makes the finding the whole answer about an object: it sets the verdict, the statement,
// the culprit and the chain. A finding that has a verdict already keeps these. It may be nil.
func (f *Finding) Conclude(subject plan.Ref) *Finding {
	if f == nil {
		return nil
	}
	f.Subject = cmp.Or(f.Subject, subject)
	if f.Verdict != "" {
		return f
	}
	f.Verdict, f.Statement = Stuck, f.Summary()
	switch {
	case f.Guess:
		f.Verdict, f.Statement = Done, "no failure is certain, but "+f.Statement
		f.Fixes = fix.OnlyLooks(f.Fixes)
	case f.Transient && f.MayBeSlow:
		f.Verdict, f.Statement = OnItsWay, words.Sentences(f.Statement, "the pod may only be slow to start")
	case f.Transient:
		f.Verdict = OnItsWay
	}
	f.Detail = f.WithWholeLine(f.Detail)
	f.Steps = append(f.firstSteps(), f.Steps...)
	if f.Reason != "" {
		f.Culprit = cmp.Or(f.Culprit, f.Object, f.Subject)
	} else if f.State != "" { // without a cause, the state is the main news, and leaves the chain
		f.Statement, f.Steps[0].State = words.Sentences(f.State, f.Statement), ""
	}
	return f
}

// firstSteps leads from the subject to the object that has the problem.
func (f *Finding) firstSteps() []Step {
	switch {
	case f.Object.Kind != "" && f.State != "":
		return []Step{{f.Subject, f.State}, {f.Object, f.Detail}}
	case f.Object.Kind != "":
		return []Step{{f.Object, f.Detail}}
	case f.State == "":
		return []Step{{f.Subject, f.Detail}}
	case f.Detail == "":
		return []Step{{f.Subject, f.State}}
	}
	return []Step{{f.Subject, words.Sentences(f.State, f.Detail)}}
}

// But adds a note to a concluded finding that stays Done. The note may be nil.
func (f *Finding) But(note *Finding) *Finding {
	if note == nil {
		return f
	}
	if note.Guess {
		note.Guess, note.Fixes = false, fix.OnlyLooks(note.Fixes)
	}
	note.Conclude(f.Subject)
	note.Steps = append(note.Steps, f.Steps...)
	note.Verdict, note.Statement, note.Impact = Done, f.Statement+", but "+note.Statement, f.Impact
	note.Rules = append(note.Rules, f.Rules...)
	return note
}

// StatementWithWarnings returns the statement of a concluded finding with the warnings of its
// commands, because lists and conditions show no commands.
func (f *Finding) StatementWithWarnings() string {
	warnings := f.Fixes.Warnings()
	if warnings == "" {
		return f.Statement
	}
	if f.Reason == reasons.ManualActionRequired { // the statement itself asks for the deletion
		return words.Sentences(warnings, f.Statement)
	}
	return words.Sentences(f.Statement, warnings, words.Sentences(f.requests...))
}

// IsPlainDone reports whether a concluded finding says that nothing needs attention.
func (f *Finding) IsPlainDone() bool { return f.Verdict == Done && f.Reason == "" }

// Covers reports whether a concluded finding already tells of a sign: it names the object, or it
// has the same cause for another pod.
func (f *Finding) Covers(sign *Finding) bool {
	hasSameTerm := f.Term != "" && f.Term == sign.Term
	hasSameCause := f.Reason == sign.Reason && (sign.Object.Kind == "Pod" || sign.Object == f.Object)
	// The subject is in most chains, and may have a second problem.
	isNamed := sign.Object != f.Subject && (f.Culprit == sign.Object ||
		slices.ContainsFunc(slices.Concat(f.Steps, f.Signs), func(s Step) bool { return s.Object == sign.Object }))
	isOwnCause := f.Culprit == sign.Object && f.Verdict != Done
	return hasSameTerm || hasSameCause || isNamed || isOwnCause
}

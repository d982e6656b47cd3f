package finding

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
)

// Finding is a problem that a change brings, or a question that the checks could not answer.
type Finding struct {
	Severity Severity
	Reason   reasons.Reason
	Object   plan.Ref
	Message  string
	Fix      string
	// Variant tells apart the problems of one object that have the same reason: see [List.Since].
	Variant string
}

// Severity says how bad a finding is. Package forecast documents the values.
type Severity string

const (
	Refusal Severity = "refusal"
	Failure Severity = "failure"
	Warning Severity = "warning"
	Note    Severity = "note"
	// Unchecked has only a message, which follows the words "not checked: ".
	Unchecked Severity = "not checked"
	// Checked has only an object, whose change a check has looked at.
	Checked Severity = "checked"
	// Named has an object, and a field as its variant: see [List.Names].
	Named Severity = "named"
)

// List is what a check returns.
type List []Finding

// Add adds a finding with the usual fix of its reason. The caller may set another fix in the
// result.
func (l *List) Add(severity Severity, reason reasons.Reason, object plan.Ref, format string, args ...any) *Finding {
	entry, _ := reasons.Find(reason)
	object.UID = ""
	*l = append(*l, Finding{
		Severity: severity, Reason: reason, Object: object, Message: fmt.Sprintf(format, args...), Fix: entry.Fix,
	})
	return &(*l)[len(*l)-1]
}

// WithFix gives all findings of the list another fix.
func (l List) WithFix(fix string) List {
	for i := range l {
		l[i].Fix = fix
	}
	return l
}

// NotChecked says what was not checked. The text begins with the open question.
func (l *List) NotChecked(format string, args ...any) {
	*l = append(*l, Finding{Severity: Unchecked, Message: fmt.Sprintf(format, args...)})
}

// Sorted returns each finding once, the worst first.
func (l List) Sorted() List {
	unique := generic.Distinct(l)
	order := []Severity{Refusal, Failure, Warning, Note, Unchecked, Checked}
	slices.SortStableFunc(unique, func(a, b Finding) int {
		return cmp.Compare(slices.Index(order, a.Severity), slices.Index(order, b.Severity))
	})
	return unique
}

// Checked notes that the change of an object has been looked at. A report names all other changed
// objects as not checked.
func (l *List) Checked(object plan.Ref) { *l = append(*l, Finding{Severity: Checked, Object: object}) }

// Names notes that a finding names a changed field or key of an object. A report does not name it
// again as not checked.
func (l *List) Names(object plan.Ref, field string) {
	*l = append(*l, Finding{Severity: Named, Object: object, Variant: field})
}

// Since returns the findings that an earlier list does not have. Messages may differ in their
// numbers.
func (l List) Since(earlier List) List {
	identity := func(f Finding) Finding {
		return Finding{Reason: f.Reason, Object: release.Key(f.Object), Variant: f.Variant}
	}
	existed := generic.GroupBy(earlier, identity)
	return generic.Filter(l, func(f Finding) bool { return existed[identity(f)] == nil })
}

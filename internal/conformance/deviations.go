package conformance

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// row is a deviation: a file in the folder deviations. The objects of the smallest snapshot that
// shows it follow in the file, the workload first.
type row struct {
	Title      string `json:"title"`
	Kind       string `json:"kind"`       // only a row without a snapshot has to say it
	Kubernetes string `json:"kubernetes"` // what the controller does
	Ours       string `json:"ours"`       // what the planner does
	Why        string `json:"why"`

	// Risk is what can happen to a workload in Kubernetes, and OurRisk with the planner. Each is
	// empty unless it is serious. Advice says what a user should do about OurRisk.
	Risk    string `json:"risk"`
	OurRisk string `json:"ourRisk"`
	Advice  string `json:"advice"`

	// Now is when the snapshot is taken, if it is not [plantest.Epoch].
	Now time.Time `json:"now"`
	// Refuses is a write that the API server always refuses, as "create Pod" or "delete Pod web-0".
	Refuses string `json:"refuses"`
	// Difference lists the changes to the snapshot that only one side makes.
	Difference string `json:"difference"`

	// Explains says which differences in random clusters are instances of this deviation. Each key
	// is a regular expression for a differing line. Its value has regular expressions for the facts
	// that must hold (see factsOf). "${1}" is the first group of the line.
	Explains map[string][]string `json:"explains"`
	// AllKinds says that this explains differences of all kinds, and not only of the kind in the
	// snapshot.
	AllKinds bool `json:"allKinds"`

	file     string
	snapshot snapshot
}

// readRows reads the files of a folder.
func readRows(folder string) ([]*row, error) {
	files, err := filepath.Glob(folder + "/*.yaml")
	if err != nil {
		return nil, err
	}
	var rows []*row
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		r, err := readRow(data)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		r.file = file
		rows = append(rows, r)
	}
	return rows, nil
}

func readRow(data []byte) (*row, error) {
	documents := bytes.Split(data, []byte("\n---\n"))
	r := &row{Now: plantest.Epoch}
	if err := yaml.UnmarshalStrict(documents[0], r); err != nil {
		return nil, err
	}
	var objects []plan.Object
	for _, document := range documents[1:] {
		data, err := yaml.YAMLToJSON(document)
		if err != nil {
			return nil, err
		}
		obj, err := plan.Decode(data)
		if err != nil {
			return nil, err
		}
		objects = append(objects, obj)
	}
	r.snapshot = snapshot{plantest.NewSnapshot(nil, objects[0], objects[1:]...), r.Refuses}
	r.snapshot.Now, r.Kind = r.Now, plan.KindOf(objects[0]).Kind
	return r, nil
}

// explain returns the rows that explain a difference, and the lines that none does.
func explain(rows []*row, at snapshot, c comparison) (explained []*row, rest []string) {
	if len(c.difference) == 0 {
		return nil, nil
	}
	facts := factsOf(at, c)
	for _, line := range c.difference {
		found := slices.IndexFunc(rows, func(r *row) bool {
			return (r.AllKinds || r.Kind == plan.KindOf(at.Workload).Kind) && r.explains(line, facts)
		})
		switch {
		case found < 0:
			rest = append(rest, line)
		case !slices.Contains(explained, rows[found]):
			explained = append(explained, rows[found])
		}
	}
	return explained, rest
}

func (r *row) explains(line, facts string) bool {
	for pattern, conditions := range r.Explains {
		expression := compiled("^(?:" + pattern + ")$")
		match := expression.FindStringSubmatchIndex(line)
		if match == nil {
			continue
		}
		var expanded []string
		for _, condition := range conditions {
			expanded = append(expanded, string(expression.ExpandString(nil, condition, line, match)))
		}
		if hasAll(facts, expanded) {
			return true
		}
	}
	return false
}

// hasAll reports whether each of the regular expressions matches whole lines of the facts.
func hasAll(facts string, conditions []string) bool {
	return !slices.ContainsFunc(conditions, func(condition string) bool {
		return !compiled("(?m)^(?:" + condition + ")$").MatchString(facts)
	})
}

var expressions sync.Map // by their text

func compiled(pattern string) *regexp.Regexp {
	expression, isKnown := expressions.Load(pattern)
	if !isKnown {
		expression = regexp.MustCompile(pattern)
		expressions.Store(pattern, expression)
	}
	return expression.(*regexp.Regexp)
}

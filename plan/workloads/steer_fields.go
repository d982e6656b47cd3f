package workloads

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
)

// steerAnnotationName begins the errors about the annotation.
const steerAnnotationName = "annotation " + SteerAnnotation

const needsOnDelete = "Kubernetes replaces the pods itself: set spec.updateStrategy.type to OnDelete"

// steerFields are the fields that a SteerAnnotation may have, by name. Each function stores a
// value, or says how to correct it.
type steerFields map[string]func(value json.RawMessage) error

// read reads an annotation. The errors begin with name.
func (fields steerFields) read(name, annotation string) error {
	values, err := policyFields(name, []byte(annotation))
	if err != nil {
		return fmt.Errorf("%w: write it as {field: value, field: value}, or as {}", err)
	}
	for _, field := range slices.Sorted(maps.Keys(values)) {
		store, isKnown := fields[field]
		if !isKnown {
			known := strings.Join(slices.Sorted(maps.Keys(fields)), ", ")
			return fmt.Errorf("%s: unknown field %q. Choose from %s", name, field, known)
		}
		if string(values[field]) == "null" { // as in Kubernetes, the field keeps its default
			continue
		}
		if err := store(values[field]); err != nil {
			return fmt.Errorf("%s: %s: %w", name, field, err)
		}
	}
	return nil
}

// steerPace has the fields of a SteerAnnotation that do not depend on the kind of the workload.
type steerPace struct {
	maxUnavailable steerBudget
	brokenAfter    time.Duration // 0 is the default of the planner
	paused         bool
}

// fields sets the defaults, and returns the fields that overwrite them.
func (p *steerPace) fields() steerFields {
	*p = steerPace{maxUnavailable: steerBudget{pods: 1}}
	return steerFields{
		"maxUnavailable": p.maxUnavailable.store,
		"brokenAfter":    storeDuration(&p.brokenAfter),
		"paused":         storeBool(&p.paused),
	}
}

// steerBudget is either a number of pods or a percentage.
type steerBudget struct{ pods, percent int }

func (b *steerBudget) store(value json.RawMessage) error {
	*b = steerBudget{}
	err := json.Unmarshal(value, &b.pods)
	if digits, isPercentage := strings.CutSuffix(strings.Trim(string(value), `"`), "%"); isPercentage {
		b.percent, err = strconv.Atoi(digits)
	}
	switch {
	case err != nil || b.percent > 100:
		return errors.New("write a number without quotes such as 2, or a percentage from 1% to 100%")
	case b.pods < 1 && b.percent < 1: // whoever writes 0 expects a pause, and not the default
		return errors.New("must be at least 1, or 1%. To pause the update, write paused: true")
	}
	return nil
}

func storeBool(into *bool) func(json.RawMessage) error {
	return func(value json.RawMessage) error {
		if json.Unmarshal(value, into) != nil {
			return errors.New("write true or false, without quotes")
		}
		return nil
	}
}

func storeDuration(into *time.Duration) func(json.RawMessage) error {
	return func(value json.RawMessage) (err error) {
		if *into, err = time.ParseDuration(strings.Trim(string(value), `"`)); err != nil || *into <= 0 {
			return errors.New("write a positive duration such as 90s, 45m or 24h")
		}
		return nil
	}
}

// storeSelector sets the default, which matches nothing, and returns the function of the field.
func storeSelector(into *labels.Selector, example string) func(json.RawMessage) error {
	*into = labels.Nothing()
	return func(value json.RawMessage) (err error) {
		var text string
		if json.Unmarshal(value, &text) != nil {
			return fmt.Errorf("write a label selector such as %s", example)
		}
		if *into, err = speccheck.ParsePolicySelector(strings.TrimSpace(text)); err != nil {
			return fmt.Errorf("write a label selector such as %s: %w", example, err)
		}
		return nil
	}
}

// Package reasons is the catalog of reasons: the stable names of the causes that why finds, and of
// the findings of a forecast. docs/reasons.md is generated from it:
//
//	go test ./internal/reasons -update
//
// If Kubernetes has a reason for a cause, the catalog uses the same name. Users put reasons into
// scripts, so a released name never changes.
package reasons

import (
	"maps"
	"slices"
)

// Reason is the stable name of a cause or a finding, such as ImagePullBackOff. docs/reasons.md
// lists all reasons.
type Reason string

// Entry is what the documentation says about a reason.
type Entry struct {
	Reason       Reason
	Meaning, Fix string
	// Severities are those that preview gives the reason, as in "warning, note". They are empty for
	// a cause of why.
	Severities string
}

var catalog = map[Reason]Entry{}

// define adds a reason to the catalog. The meaning and the usual fix are whole sentences.
func define(name Reason, meaning, fix string) Reason {
	if _, exists := catalog[name]; exists {
		panic("reason " + name + " is defined twice")
	}
	catalog[name] = Entry{Reason: name, Meaning: meaning, Fix: fix}
	return name
}

// finding adds a reason that a check of preview reports.
func finding(name Reason, severities, meaning, fix string) Reason {
	entry := catalog[define(name, meaning, fix)]
	entry.Severities = severities
	catalog[name] = entry
	return name
}

// Find returns the entry of a reason.
func Find(name Reason) (Entry, bool) {
	entry, found := catalog[name]
	return entry, found
}

// All returns the names of all reasons, sorted.
func All() []Reason { return slices.Sorted(maps.Keys(catalog)) }

// These steps keep data. They come before the deletion in a fix, because people act while they read.
const (
	retainVolumes = "First set the reclaim policy of each volume with data to Retain."
	checkClaims   = retainVolumes + " Check that no PVC is terminating, and that none has a pod in its ownerReferences."
	retainClaims  = retainVolumes + " To keep the PVCs of a StatefulSet too, keep its namespace, " +
		"and set both fields of its persistentVolumeClaimRetentionPolicy to Retain, " +
		"in the cluster and in the manifest. Also remove the StatefulSet and its pods from the ownerReferences of the PVCs."
)

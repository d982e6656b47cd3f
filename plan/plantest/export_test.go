package plantest

import (
	"flag"
	"testing"
	"time"
)

// CheckEffects is a part of Check, with a search that gives up sooner.
var CheckEffects = Scope.checkEffects

// NoteOnMissedEdits is the line that Check logs.
var NoteOnMissedEdits = Scope.noteOnMissedEdits

// CheckCalmHistories is the first part of CheckHistories.
var CheckCalmHistories = Scope.checkCalmHistories

// CheckHistoriesUntimed is the random part of CheckHistories, with an output that does not depend
// on the clock. It shortens a history to the end. Rapid would need minutes for that, so it shrinks
// nothing.
func CheckHistoriesUntimed(t *testing.T, s Scope) {
	if err := flag.Set("rapid.shrinktime", "0s"); err != nil {
		t.Fatal(err)
	}
	s.checkRandomHistories(t, nil, func(*testing.T) time.Duration { return time.Hour })
}

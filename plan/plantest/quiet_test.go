package plantest

import (
	"flag"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func TestShrinkingIsLimitedForOneCheck(t *testing.T) {
	current := func() time.Duration { return shrinkFlag().Value.(flag.Getter).Get().(time.Duration) }
	if shrinkTimeIsSet() {
		t.Skip("the time is set")
	}
	before, during := current(), time.Duration(0)
	checkQuietly(t, func(t *rapid.T) {
		during = current()
		t.Fatal(rapid.Int().Draw(t, "number"))
	})
	if during > 3*time.Second || current() != before {
		t.Errorf("rapid may shrink for %v, and afterward for %v", during, current())
	}

	t.Setenv("RAPID_SHRINKTIME", before.String())
	checkQuietly(t, func(t *rapid.T) {
		during = current()
		t.Fatal(rapid.Int().Draw(t, "number"))
	})
	if during != before || shrinkTime(t) != before {
		t.Errorf("the user allows %v, but rapid may shrink for %v, and a history for %v", before, during, shrinkTime(t))
	}
}

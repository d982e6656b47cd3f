package plannertest_test

import (
	"flag"
	"strconv"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest"
)

func TestSavedSeedIsOnlyAHint(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, step := range []struct {
		name, full      string
		saves           bool
		count, catching int
		wantTries       int
	}{
		{name: "no file", count: 10, catching: 7, wantTries: 8},
		{name: "the seed is saved", saves: true, count: 10, catching: 7, wantTries: 8},
		{name: "the seed still catches", count: 10, catching: 7, wantTries: 1},
		{name: "the seed is outdated", count: 10, catching: 2, wantTries: 4},
		{name: "no seed catches", count: 10, catching: 10, wantTries: 11},
		{name: "the search would not reach the seed", count: 5, catching: 7, wantTries: 5},
		{name: "the full size", full: "1", count: 10, catching: 7, wantTries: 8},
	} {
		t.Setenv("KUBEPLAN_FULL_TESTS", step.full)
		if err := flag.Set("save-seeds", strconv.FormatBool(step.saves)); err != nil {
			t.Fatal(err)
		}
		tries := 0
		isFound := plannertest.FindsSeed(t, step.count, func(seed int) bool {
			tries++
			return seed == step.catching
		})
		if want := step.catching < step.count; isFound != want || tries != step.wantTries {
			t.Errorf("%s: got %t after %d tries, want %t after %d", step.name, isFound, tries, want, step.wantTries)
		}
	}
}

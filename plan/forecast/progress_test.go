package forecast_test

import (
	"slices"
	"testing"

	"github.com/kubeplan/kubeplan/plan/forecast"
)

// The count goes through all pods of two workloads that are simulated one after the other.
func TestProgress(t *testing.T) {
	var counts []int
	previewOf(t, shop(2, "shop:1"), shop(2, "shop:2"), "", forecast.Options{Progress: func(done, total int) {
		if total != 6 {
			t.Errorf("a total of %d pods, want 6", total)
		}
		counts = append(counts, done)
	}})
	if want := []int{1, 2, 3, 4, 5, 6}; !slices.Equal(slices.Compact(counts), want) {
		t.Errorf("got %v, want %v", counts, want)
	}
}

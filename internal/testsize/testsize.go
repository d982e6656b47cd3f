// Package testsize has the switch between the quick and the full size of this project's tests.
//
// A plain "go test" checks each guarantee and catches its mutants. But the long searches try fewer
// cases, and a few slow cases of other tests are skipped. .ci/run sets the switch:
//
//	KUBEPLAN_FULL_TESTS=1 go test -count 1 ./...
//
// Without -count, Go may print the cached result of the other size, because it does not see which
// variables a TestMain reads.
//
// No package for users may import this one: their own checks always have the same size.
package testsize

import (
	"os"
	"runtime/debug"
	"slices"
	"testing"
)

const variable = "KUBEPLAN_FULL_TESTS"

// IsFull reports whether the searches have their full size.
func IsFull() bool {
	value := os.Getenv(variable)
	return value != "" && value != "0"
}

// Of returns the size for this run.
func Of[T any](quick, full T) T {
	if IsFull() {
		return full
	}
	return quick
}

// Sample returns all cases at the full size, and otherwise the first one of every n.
func Sample[T any](cases []T, n int) (sample []T) {
	for group := range slices.Chunk(cases, Of(n, 1)) {
		sample = append(sample, group[0])
	}
	return sample
}

// SkipIfQuick skips a slow case that has no smaller size. It is not for the test of a guarantee.
func SkipIfQuick(t *testing.T) {
	t.Helper()
	if !IsFull() {
		t.Skipf("it is slow: set %s=1", variable)
	}
}

// Main runs the tests of a package that simulates clusters. Their heap is small, so the garbage
// collector would otherwise take a third of their CPU time.
func Main(m *testing.M) {
	debug.SetGCPercent(400)
	os.Exit(m.Run())
}

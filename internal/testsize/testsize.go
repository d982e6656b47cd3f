// Package testsize has the switch between the quick and the full size of this project's tests.
//
// A plain "go test" runs every test, but the long searches try fewer cases. .ci/run sets the switch:
//
//	KUBEPLAN_FULL_TESTS=1 go test -count 1 ./...
//
// Without -count, Go may print the cached result of the other size, because it does not see which
// variables a TestMain reads.
//
// No package for users may import this one: their own checks always have the same size.
package testsize

import "os"

// IsFull reports whether the searches have their full size.
func IsFull() bool {
	value := os.Getenv("KUBEPLAN_FULL_TESTS")
	return value != "" && value != "0"
}

// Of returns the size for this run.
func Of[T any](quick, full T) T {
	if IsFull() {
		return full
	}
	return quick
}

package main

import (
	"database/sql"
	"errors"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
)

func Example() {
	main()
	// Output:
	// The host starts, and finds 0 pods in the database.
	//   db-0 starts with "db:1" on disk-0
	//   db-1 starts with "db:1" on disk-1
	//   db-2 starts with "db:1" on disk-2
	// The image changes to db:2.
	//   db-2 stops
	//   db-2 starts with "db:2" on disk-2
	// The host stops.
	// The host starts, and finds 3 pods in the database.
	//   db-1 stops
	//   db-1 starts with "db:2" on disk-1
	//   db-0 stops
	//   db-0 starts with "db:2" on disk-0
	// The host stops.
}

func TestRestartAfterEachStep(t *testing.T) {
	db := newDB(t)
	h := startWithPods(t, db)
	apply(t, h, dbYAML(t, "db:1", "db:2")...)
	got := "\n"
	for range 10 {
		check(t, h.step(t.Context()))
		got += h.output()
		h = start(t, db)
	}
	const want = `
  db-2 stops
  db-2 starts with "db:2" on disk-2
  db-1 stops
  db-1 starts with "db:2" on disk-1
  db-0 stops
  db-0 starts with "db:2" on disk-0
`
	if got != want {
		t.Errorf("got%swant%s", got, want)
	}
}

// startBeforeWipe returns a host that has deleted the claim of disk-2, and has not saved that yet.
func startBeforeWipe(t *testing.T, db *sql.DB) *host {
	wipesDisks := reclaimPolicy("Delete")
	h := startWithPods(t, db, wipesDisks...)
	apply(t, h, dbYAML(t, append(wipesDisks, "replicas: 3", "replicas: 2")...)...)
	check(t, h.stepUntilIdle(t.Context()))
	h = start(t, db)
	remove(t, h, "PersistentVolumeClaim", "data-db-2")
	h.Settle(time.Now())
	return h
}

func TestCrashDuringAWipe(t *testing.T) {
	db := newDB(t)
	h := startBeforeWipe(t, db)
	crash := errors.New("crash")
	save := func() error { return h.database.Save(t.Context()) }
	if _, err := h.Reclaim(save, func(*corev1.PersistentVolume) error { return crash }); !errors.Is(err, crash) {
		t.Fatalf("Reclaim returns %v", err)
	}
	// The claim does not come back. The next host finishes the wipe, and no later one repeats it.
	for _, want := range []string{"  disk-2 is wiped\n", ""} {
		h = start(t, db)
		check(t, h.stepUntilIdle(t.Context()))
		if h.output() != want {
			t.Errorf("got %q, want %q", h.output(), want)
		}
	}
}

func TestOutdatedHostWipesNoDisk(t *testing.T) {
	db := newDB(t)
	first := startBeforeWipe(t, db)
	saveAndCompare(t, first) // so neither host has a change to save before its wipe
	second := start(t, db)
	var refusal error
	_, err := first.Reclaim(func() error { return first.database.Save(t.Context()) }, func(*corev1.PersistentVolume) error {
		_, refusal = second.Reclaim(func() error { return second.database.Save(t.Context()) }, second.wipe)
		return nil
	})
	check(t, err)
	if !errors.Is(refusal, ErrOutdated) || second.output() != "" {
		t.Errorf("the second host gets the error %v, and prints %q", refusal, second.output())
	}
}

func TestOutdatedHostStartsNoPod(t *testing.T) {
	db := newDB(t)
	h := start(t, db)
	saveAndCompare(t, start(t, db))
	apply(t, h, dbYAML(t)...)
	if err := h.step(t.Context()); !errors.Is(err, ErrOutdated) || h.output() != "" {
		t.Errorf("the host gets the error %v, and prints %q", err, h.output())
	}
}

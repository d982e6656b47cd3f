package main

import (
	"context"
	"flag"
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan/workloads"
)

var restart = flag.String("restart", "", "the `command` \"pg_ctl restart\" for the server of -postgresql, with its arguments")

// The host runs one rollout after the other, so each restart comes in the middle of one.
func TestRolloutSurvivesARestart(t *testing.T) {
	if *restart == "" {
		t.Skip("it needs -postgresql and -restart")
	}
	h, version := startWithPods(t, newDB(t)), 1
	for _, mode := range []string{"fast", "immediate"} {
		restarted := make(chan error, 1)
		go func() { restarted <- exec.Command("bash", "-c", *restart+" --mode "+mode).Run() }()
		failures := 0
		for len(restarted) == 0 {
			version++
			h.out = &strings.Builder{}
			apply(t, h, dbYAML(t, "db:1", fmt.Sprint("db:", version))...)
			check(t, h.stepUntilIdle(t.Context()))
			isDone := workloads.Status(h.Store.List("StatefulSet", "")[0]).Done
			if !isDone || strings.Count(h.output(), " starts with ") != 3 {
				t.Errorf("the rollout has not replaced each pod once:\n%s", h.output())
			}
			failures += strings.Count(h.output(), "a failed save is repeated")
		}
		check(t, <-restarted)
		if failures == 0 {
			t.Errorf("no save has failed during the %s restart", mode)
		}
		saveAndCompare(t, h)
	}
}

func TestLifetimeEndsAReadOnlyConnection(t *testing.T) {
	if *postgreSQL == "" {
		t.Skip("it needs -postgresql")
	}
	db := newDB(t)
	db.SetMaxOpenConns(1)
	h := start(t, db)
	execute(t, db, `SET default_transaction_read_only = on`) // as after ALTER DATABASE
	if err := refusedSave(t, h); !strings.Contains(err.Error(), "read-only") {
		t.Error(err)
	}
	db.SetConnMaxLifetime(time.Second)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	check(t, h.step(ctx))
}

func TestTimeoutEndsTheLockOfALostConnection(t *testing.T) {
	if *postgreSQL == "" {
		t.Skip("it needs -postgresql")
	}
	db := newDB(t)
	h := start(t, db)
	lost, err := db.Begin()
	check(t, err)
	defer lost.Rollback()
	stepWithin := func(limit time.Duration) error {
		ctx, cancel := context.WithTimeout(t.Context(), limit)
		defer cancel()
		return h.step(ctx)
	}

	_, err = lost.Exec(`UPDATE kubeplan_store SET id = 1`)
	check(t, err)
	if stepWithin(time.Second) == nil {
		t.Error("the host has saved in spite of the lock")
	}
	_, err = lost.Exec(`SET idle_in_transaction_session_timeout = '1s'`)
	check(t, err)
	check(t, stepWithin(time.Minute))
}

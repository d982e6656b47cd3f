// Database runs the local host on SQL, with one row for each object:
//
//	go -C examples/database run .
//
// It begins the update of a StatefulSet, restarts its host, and shows that the update goes on. It
// uses SQLite in a temporary folder, and simulates its pods.
//
// For your own host, copy database.go and retry.go. host.go shows when to save, and
// examples/processes shows how to run real pods. For SQLite, open the file as sqlite.go does.
//
// # PostgreSQL
//
// Import github.com/jackc/pgx/v5/stdlib, and pass the result of sql.Open("pgx", address) to [Load].
// Without the following settings, one server or one connection can fail all saves.
//
// Name one or more servers in the address. Its settings skip a server that hangs or is a replica:
//
//	postgres://NAME@HOST1:5432,HOST2:5432/DATABASE?connect_timeout=5&target_session_attrs=read-write
//
// If a server hangs on an open connection, a save waits for a minute before it tries the next one.
//
// Call db.SetConnMaxLifetime(time.Minute). A connection from a read-only period of the database
// can stay read-only.
//
// After a network failure, the server can keep the lock of a lost connection. So run this statement
// once, before the host connects. PgBouncer would refuse the same setting in the address.
//
//	ALTER ROLE NAME SET idle_in_transaction_session_timeout = '30s'
//
// Behind PgBouncer, add &default_query_exec_mode=exec to the address, since prepared statements can
// fail with pool_mode = transaction. PgBouncer has its own connections, so also set
// server_lifetime = 60 in its configuration.
//
// # Failovers
//
// A replica that lags is an old backup. After a failover to it, a running host ends with
// [ErrOutdated], which says what to do before a restart. A host that starts later gets no error,
// but needs the same steps. A Job can run again.
//
// If any binding between a claim and a disk may have changed during the lag, correct the manifests,
// and start anew as below. The old store can refuse these manifests, and start pods on the wrong
// disks. Starting anew also helps if a pod waits for the data of an earlier claim.
//
// A supervisor restarts a host without these steps. So fail over only to a synchronous replica, or
// always have the reclaim policy Retain and a claimRef in the manifest of each volume. These fields
// prevent a wipe, but a claim that you have moved during the lag returns to its old disk. Each
// StatefulSet then needs whenScaled: Retain, or a pod waits for its disk after a scale-down and a
// scale-up. A failover can still end the host, even with a synchronous replica.
//
// # Start anew
//
// To change an immutable field, such as the size in a claim template, start with an empty store. Do
// that only if the manifest of each volume names its claim, as in db.yaml, and no two name the same
// claim. Otherwise a pod may get the wrong disk. Stop the host and its pods, and drop both tables:
//
//	DROP TABLE kubeplan_objects; DROP TABLE kubeplan_store
//
// Then start the host with the corrected manifests, and with a role that may create tables. The
// disks keep their data, also with the reclaim policy Delete. Objects without a manifest are lost,
// and finished Jobs run again. A pod waits if its claim asks for more than its volume's capacity.
//
// # Tests
//
// The tests use SQLite. With "go test . -postgresql ADDRESS", they create and drop schemas and
// roles in that database instead.
package main

import (
	"context"
	"embed"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

//go:embed db.yaml
var files embed.FS

func main() {
	if err := run(context.Background()); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context) error {
	folder, err := os.MkdirTemp("", "kubeplan-database-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	file := filepath.Join(folder, "store.db")
	if err := withHost(ctx, file, beginUpdate); err != nil {
		return err
	}
	return withHost(ctx, file, finishUpdate)
}

// withHost is one run of a program. Only the database outlives it.
func withHost(ctx context.Context, file string, work func(context.Context, *host) error) error {
	db, err := OpenSQLite(file)
	if err != nil {
		return err
	}
	defer db.Close()
	h, err := newHost(ctx, db, os.Stdout)
	if err != nil {
		return err
	}
	fmt.Printf("The host starts, and finds %d pods in the database.\n", len(h.Store.List("Pod", "")))
	defer fmt.Println("The host stops.")
	return work(ctx, h)
}

func beginUpdate(ctx context.Context, h *host) error {
	manifests, err := local.Read(files, "db.yaml")
	if err != nil {
		return err
	}
	for _, manifest := range manifests {
		if err := h.Apply(time.Now(), manifest); err != nil {
			return err
		}
	}
	if err := h.stepUntilIdle(ctx); err != nil {
		return err
	}

	fmt.Println("The image changes to db:2.")
	stored, err := h.Store.Get(plan.Ref{Kind: "StatefulSet", Name: "db"})
	if err != nil {
		return err
	}
	edited, err := workloads.SetImage(stored, "db", "db:2")
	if err != nil {
		return err
	}
	if err := h.Apply(time.Now(), edited); err != nil {
		return err
	}
	for range 2 { // one pod stops, and its replacement starts
		if err := h.step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// finishUpdate applies nothing, since the database has the new image.
func finishUpdate(ctx context.Context, h *host) error { return h.stepUntilIdle(ctx) }

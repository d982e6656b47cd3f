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
// For PostgreSQL, import github.com/jackc/pgx/v5/stdlib, and pass the result of
// sql.Open("pgx", address) to [Load]. Set these limits, or one connection can fail all saves:
//
//   - Call db.SetConnMaxLifetime(time.Minute). A connection from a read-only period of the database
//     stays read-only.
//   - Add idle_in_transaction_session_timeout=30s to the address. After a network failure, the
//     server can keep the lock of a lost connection.
//
// The tests use SQLite. With "go test . -postgresql ADDRESS", they create and drop schemas and a
// role in that database instead.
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

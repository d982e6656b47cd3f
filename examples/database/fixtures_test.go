package main

import (
	"crypto/rand"
	"database/sql"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

var postgreSQL = flag.String("postgresql", "", "the `address` of a PostgreSQL for the tests, instead of SQLite")

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newLocation returns the name of a new file for SQLite, or of an empty schema of PostgreSQL.
func newLocation(t testing.TB) string {
	if *postgreSQL == "" {
		return filepath.Join(t.TempDir(), "store.db")
	}
	schema := "kubeplan_test_" + strings.ToLower(rand.Text())
	db := connect(t, schema)
	execute(t, db, "CREATE SCHEMA "+schema)
	t.Cleanup(func() { execute(t, db, "DROP SCHEMA "+schema+" CASCADE") })
	return schema
}

func connect(t testing.TB, location string) *sql.DB {
	db, err := open(location)
	check(t, err)
	t.Cleanup(func() { check(t, db.Close()) })
	return db
}

func open(location string) (*sql.DB, error) {
	if *postgreSQL == "" {
		return OpenSQLite(location)
	}
	config, err := pgx.ParseConfig(*postgreSQL)
	if err != nil {
		return nil, err
	}
	config.RuntimeParams["search_path"] = location
	return stdlib.OpenDB(*config), nil
}

func newDB(t testing.TB) *sql.DB { return connect(t, newLocation(t)) }

func execute(t testing.TB, db *sql.DB, statement string) {
	t.Helper()
	_, err := db.Exec(statement)
	check(t, err)
}

// query returns the only column of a result, with one row on each line.
func query(t testing.TB, db *sql.DB, statement string) string {
	t.Helper()
	rows, err := db.Query(statement)
	check(t, err)
	var lines []string
	for rows.Next() {
		var line string
		check(t, rows.Scan(&line))
		lines = append(lines, line)
	}
	check(t, rows.Err())
	return strings.Join(lines, "\n")
}

// dump returns all that the database has.
func dump(t testing.TB, db *sql.DB) string {
	return query(t, db, `SELECT version || ' ' || objects || ' ' || token FROM kubeplan_store`) +
		query(t, db, `SELECT uid || name || object || checksum FROM kubeplan_objects ORDER BY uid`)
}

func start(t testing.TB, db *sql.DB) *host {
	t.Helper()
	h, err := newHost(t.Context(), db, &strings.Builder{})
	check(t, err)
	return h
}

func (h *host) output() string { return fmt.Sprint(h.out) }

// startWithPods returns a host on which the pods of db.yaml run.
func startWithPods(t testing.TB, db *sql.DB, edits ...string) *host {
	h := start(t, db)
	apply(t, h, dbYAML(t, edits...)...)
	check(t, h.stepUntilIdle(t.Context()))
	h.out = &strings.Builder{}
	return h
}

// dbYAML reads db.yaml. The edits are pairs of an old and a new text.
func dbYAML(t testing.TB, edits ...string) []plan.Object {
	data, err := files.ReadFile("db.yaml")
	check(t, err)
	return read(t, strings.NewReplacer(edits...).Replace(string(data)))
}

// reclaimPolicy returns the edit of db.yaml that gives each volume this policy.
func reclaimPolicy(policy string) []string {
	return []string{"claimRef:", "persistentVolumeReclaimPolicy: " + policy + "\n  claimRef:"}
}

// advised returns the text of the package comment that matches a pattern.
func advised(t testing.TB, pattern string) string {
	t.Helper()
	source, err := os.ReadFile("main.go")
	check(t, err)
	found := regexp.MustCompile(pattern).Find(source)
	if found == nil {
		t.Fatalf("main.go has nothing that matches %q", pattern)
	}
	return string(found)
}

func read(t testing.TB, yaml string) []plan.Object {
	t.Helper()
	manifests, err := local.Read(fstest.MapFS{"all.yaml": {Data: []byte(yaml)}}, "all.yaml")
	check(t, err)
	return manifests
}

func apply(t testing.TB, h *host, manifests ...plan.Object) {
	t.Helper()
	for _, manifest := range manifests {
		check(t, h.Apply(time.Now(), manifest))
	}
}

func remove(t testing.TB, h *host, kind, name string) {
	t.Helper()
	_, err := h.Store.Delete(time.Now(), plan.Ref{Kind: kind, Name: name}, metav1.DeleteOptions{})
	check(t, err)
}

func configMap(name, value string) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name}, Data: map[string]string{"value": value}}
}

func asJSON(t testing.TB, store apiserver.Server) string {
	data, err := json.Marshal(store)
	check(t, err)
	return string(data)
}

// saveAndCompare saves the store, and checks that a new host gets the same one.
func saveAndCompare(t testing.TB, h *host) {
	t.Helper()
	check(t, h.database.Save(t.Context()))
	if got, want := asJSON(t, start(t, h.database.db).Store), asJSON(t, h.Store); got != want {
		t.Fatalf("the loaded store is\n%.2000s\nwant\n%.2000s", got, want)
	}
}

// refusedSave returns the error of a save that has to fail, and to change nothing.
func refusedSave(t *testing.T, h *host) error {
	t.Helper()
	before := dump(t, h.database.db)
	err := h.database.Save(t.Context())
	if err == nil {
		t.Fatal("the save has succeeded")
	}
	if dump(t, h.database.db) != before {
		t.Errorf("the rows have changed in spite of the error: %v", err)
	}
	return err
}

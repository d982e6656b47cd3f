package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

func TestLoadReturnsWhatWasSaved(t *testing.T) {
	saveAndCompare(t, start(t, newDB(t)))

	h := startWithPods(t, newDB(t))
	apply(t, h, configMap("text", "'); DROP TABLE kubeplan_objects; -- \x00 $1 \\ ü 😀"))
	apply(t, h, read(t, `
{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {key: AP8=}}
---
{apiVersion: example.com/v1, kind: StatefulSet, metadata: {name: db}, spec: {size: 9007199254740993}}`)...)
	saveAndCompare(t, h)

	remove(t, h, "StatefulSet", "db")
	check(t, h.stepUntilIdle(t.Context()))
	saveAndCompare(t, h)
}

func TestSavedTablesOpen(t *testing.T) {
	db := newDB(t)
	tables, err := os.ReadFile("testdata/tables-1.sql")
	check(t, err)
	execute(t, db, string(tables))
	h := start(t, db)
	check(t, h.stepUntilIdle(t.Context()))
	if pods := len(h.Store.List("Pod", "")); pods != 3 || h.output() != "" {
		t.Errorf("the host has %d pods, and prints %q", pods, h.output())
	}
	loaded := asJSON(t, h.Store)
	for _, object := range regexp.MustCompile(`\{.*\}`).FindAllString(string(tables), -1) {
		if !strings.Contains(loaded, object) {
			t.Errorf("the store lacks %s", object)
		}
	}
}

func TestMoveAFileIntoTheDatabase(t *testing.T) {
	db, old := newDB(t), startWithPods(t, newDB(t)).Store
	file := asJSON(t, old)
	wantRefusal := func(advice string) {
		t.Helper()
		if _, err := Load(t.Context(), db, &old); !strings.Contains(fmt.Sprint(err), advice) {
			t.Errorf("got the error %v, want %q", err, advice)
		}
		if asJSON(t, old) != file {
			t.Error("Load has changed the store")
		}
	}
	wantRefusal("call Load first. To move a saved file into the database, then call json.Unmarshal and Save")

	h := start(t, db)
	check(t, json.Unmarshal([]byte(file), &h.Store))
	check(t, h.database.Save(t.Context()))
	wantRefusal("restore no file")
	if got := asJSON(t, start(t, db).Store); got != file {
		t.Errorf("the database has %s", got)
	}
}

func TestSaveWritesOnlyWhatHasChanged(t *testing.T) {
	db := newDB(t)
	h := startWithPods(t, db)
	for _, round := range []string{"after a save", "after a load"} {
		execute(t, db, `UPDATE kubeplan_objects SET name = 'untouched'`)
		apply(t, h, dbYAML(t)...)
		apply(t, h, configMap("a", round))
		check(t, h.stepUntilIdle(t.Context()))
		if written := query(t, db, `SELECT name FROM kubeplan_objects WHERE name != 'untouched'`); written != "ConfigMap default/a" {
			t.Errorf("%s, these rows were written:\n%s", round, written)
		}
		h = start(t, db)
	}
}

func TestSaveNoticesChangesWithTheSameVersion(t *testing.T) {
	t.Run("an edit without DeepCopy", func(t *testing.T) {
		h := start(t, newDB(t))
		apply(t, h, configMap("a", "1"))
		saveAndCompare(t, h)
		stored := h.Store.List("ConfigMap", "")[0].(*corev1.ConfigMap)
		stored.Data["value"] = "2"
		apply(t, h, stored)
		saveAndCompare(t, h)
	})
	t.Run("a store from a file", func(t *testing.T) {
		h := start(t, newDB(t))
		backup := asJSON(t, h.Store)
		apply(t, h, configMap("a", "1"))
		saveAndCompare(t, h)
		check(t, json.Unmarshal([]byte(backup), &h.Store))
		apply(t, h, configMap("b", "2")) // it gets the UID and the version of a
		saveAndCompare(t, h)
	})
}

func TestSaveRefusesARepeatedUID(t *testing.T) {
	h := start(t, newDB(t))
	apply(t, h, configMap("a", "1"))
	saveAndCompare(t, h)
	foreign, err := new(apiserver.Server).Create(time.Now(), configMap("b", "2"))
	check(t, err)
	check(t, h.Store.Load(foreign))
	if err := refusedSave(t, h); !strings.Contains(err.Error(), `cannot write the row of "ConfigMap default/b" with the UID`) {
		t.Error(err)
	}
	foreign.SetUID("")
	check(t, h.Store.Load(foreign))
	saveAndCompare(t, h)
}

func TestOutdatedHostChangesNothing(t *testing.T) {
	for name, outdate := range map[string]func(*testing.T, *sql.DB, *host){
		"another host has saved": func(t *testing.T, db *sql.DB, _ *host) {
			saveAndCompare(t, start(t, db))
		},
		"a restored database has reached the same version": func(t *testing.T, db *sql.DB, _ *host) {
			execute(t, db, `DROP TABLE kubeplan_objects; DROP TABLE kubeplan_store`)
			other := start(t, db)
			apply(t, other, configMap("b", "1"))
			saveAndCompare(t, other)
		},
		"the host does not know its last save": func(t *testing.T, _ *sql.DB, h *host) {
			before := *h.database
			apply(t, h, configMap("b", "1"))
			saveAndCompare(t, h)
			*h.database = before
		},
	} {
		t.Run(name, func(t *testing.T) {
			db := newDB(t)
			h := start(t, db)
			apply(t, h, configMap("a", "1"))
			saveAndCompare(t, h)
			outdate(t, db, h)
			apply(t, h, configMap("a", "2"))
			for range 2 {
				if err := refusedSave(t, h); !errors.Is(err, ErrOutdated) {
					t.Error(err)
				}
			}
			saveAndCompare(t, start(t, db)) // a new host can save
		})
	}
}

func TestOneOfSimultaneousSavesWins(t *testing.T) {
	db := newDB(t)
	hosts := []*host{start(t, db), start(t, db), start(t, db)}
	errs := make(chan error, len(hosts))
	for i, h := range hosts {
		apply(t, h, configMap("a", fmt.Sprint(i)))
		go func() { errs <- h.database.Save(t.Context()) }()
	}
	winners := 0
	for range hosts {
		if err := <-errs; err == nil {
			winners++
		} else if !errors.Is(err, ErrOutdated) {
			t.Error(err)
		}
	}
	if winners != 1 {
		t.Errorf("%d saves have succeeded", winners)
	}
}

func TestFailedSaveCanBeRepeated(t *testing.T) {
	db := newDB(t)
	h := start(t, db)
	apply(t, h, configMap("a", "1"))
	saveAndCompare(t, h)
	remove(t, h, "ConfigMap", "a")
	apply(t, h, configMap("b", "1"), configMap("c", "1"))

	// The save fails after it has deleted one row and written another.
	execute(t, db, `CREATE UNIQUE INDEX only_one ON kubeplan_objects (length(name))`)
	if err := refusedSave(t, h); !strings.Contains(err.Error(), `cannot write the row of "ConfigMap default/`) {
		t.Error(err)
	}
	execute(t, db, `DROP INDEX only_one`)

	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if err := h.database.Save(canceled); !errors.Is(err, context.Canceled) {
		t.Errorf("a canceled save returns %v", err)
	}
	saveAndCompare(t, h)
}

func TestRoleThatMayNotCreateTables(t *testing.T) {
	if *postgreSQL == "" {
		t.Skip("SQLite has no roles")
	}
	schema := newLocation(t)
	owner := connect(t, schema)
	start(t, owner)
	execute(t, owner, fmt.Sprintf(`CREATE ROLE %s; GRANT USAGE ON SCHEMA %[1]s TO %[1]s;
		GRANT SELECT, INSERT, UPDATE, DELETE ON kubeplan_store, kubeplan_objects TO %[1]s`, schema))
	defer execute(t, owner, fmt.Sprintf(`DROP OWNED BY %s; DROP ROLE %[1]s`, schema))
	db := connect(t, schema)
	db.SetMaxOpenConns(1) // the role holds for one connection
	execute(t, db, `SET ROLE `+schema)
	saveAndCompare(t, startWithPods(t, db))
}

func TestLoadRefusesDamage(t *testing.T) {
	const damagedRow = `("StatefulSet default/db") is damaged`
	set := func(change string) string {
		return `UPDATE kubeplan_objects SET ` + change + ` WHERE name = 'StatefulSet default/db'`
	}
	for name, c := range map[string]struct{ damage, want string }{
		"a row is cut off":    {damage: set(`object = substr(object, 1, 99)`), want: damagedRow},
		"a row is empty":      {damage: set(`object = ''`), want: damagedRow},
		"a key is misspelled": {damage: set(`object = replace(object, 'replicas', 'replicaz')`), want: damagedRow},
		"a UID is wrong":      {damage: set(`uid = 'other'`), want: `the row "other" ` + damagedRow},
		"a claim is lost": {
			damage: `DELETE FROM kubeplan_objects WHERE name = 'PersistentVolumeClaim default/data-db-0'`,
			want:   "kubeplan_objects has 10 rows, but kubeplan_store counts 11",
		},
		"the version is lost":      {damage: `DELETE FROM kubeplan_store`, want: "kubeplan_store counts 0"},
		"the version is too low":   {damage: `UPDATE kubeplan_store SET version = '2'`, want: `kubeplan_store, version "2"`},
		"the version is no number": {damage: `UPDATE kubeplan_store SET version = 'x'`, want: `kubeplan_store, version "x"`},
	} {
		t.Run(name, func(t *testing.T) {
			db := newDB(t)
			store := startWithPods(t, db).Store
			execute(t, db, c.damage)
			before := dump(t, db) + asJSON(t, store)
			if database, err := Load(t.Context(), db, &store); database != nil || !strings.Contains(fmt.Sprint(err), c.want) {
				t.Errorf("got the error %v, want %s", err, c.want)
			}
			if dump(t, db)+asJSON(t, store) != before {
				t.Error("Load has changed the rows or the store")
			}
		})
	}
}

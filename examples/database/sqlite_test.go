//go:build unix

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func startOnFile(t *testing.T, name string) *host {
	db, err := OpenSQLite(name)
	check(t, err)
	t.Cleanup(func() { check(t, db.Close()) })
	return start(t, db)
}

func TestOnlyTheOwnerReadsTheFiles(t *testing.T) {
	const name = "a ?#%41.db" // in an address, these characters have a meaning
	t.Chdir(t.TempDir())
	for _, round := range []string{"a new file", "a file that all may read"} {
		h := startOnFile(t, name)
		apply(t, h, configMap("a", round))
		saveAndCompare(t, h)
		for _, file := range []string{name, name + "-wal", name + "-shm"} {
			info, err := os.Stat(file)
			check(t, err)
			if info.Mode() != 0o600 {
				t.Errorf("%s: %q has the mode %s", round, file, info.Mode())
			}
			check(t, os.Chmod(file, 0o644))
		}
	}
}

func TestBackupOfARunningHost(t *testing.T) {
	t.Chdir(t.TempDir())
	h := startOnFile(t, "store.db")
	apply(t, h, configMap("a", "1"))
	saveAndCompare(t, h)
	execute(t, h.database.db, `VACUUM INTO 'backup.db'`)
	if got := asJSON(t, startOnFile(t, "backup.db").Store); got != asJSON(t, h.Store) {
		t.Errorf("the backup has %s", got)
	}
}

func TestWrongFiles(t *testing.T) {
	if _, err := OpenSQLite(t.TempDir()); !strings.Contains(fmt.Sprint(err), "is no regular file") {
		t.Errorf("a folder gets the error %v", err)
	}
	name, content := filepath.Join(t.TempDir(), "store.json"), asJSON(t, startWithPods(t, newDB(t)).Store)
	check(t, os.WriteFile(name, []byte(content), 0o600))
	db, err := OpenSQLite(name)
	check(t, err)
	defer db.Close()
	if _, err := newHost(t.Context(), db, t.Output()); !strings.Contains(fmt.Sprint(err), "not a database") {
		t.Errorf("a file of JSON gets the error %v", err)
	}
	if after, err := os.ReadFile(name); string(after) != content {
		t.Errorf("the file has changed (%v)", err)
	}
}

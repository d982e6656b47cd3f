package main

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"modernc.org/sqlite"
)

var errDown = errors.New("the database is down")

const repeated = "  a failed save is repeated: \"the database is down\"\n"

// faultyDB is SQLite with a function that takes the place of each commit.
type faultyDB struct {
	*sql.DB
	file   string
	begins int
	commit func(context.Context, driver.Tx) error
}

func commits(_ context.Context, tx driver.Tx) error     { return tx.Commit() }
func isDown(_ context.Context, tx driver.Tx) error      { return errors.Join(tx.Rollback(), errDown) }
func losesAnswer(_ context.Context, tx driver.Tx) error { return errors.Join(tx.Commit(), errDown) }

func hangs(ctx context.Context, tx driver.Tx) error {
	<-ctx.Done()
	return isDown(ctx, tx)
}

// withFaultyDB runs a test with a simulated clock.
func withFaultyDB(t *testing.T, test func(*testing.T, *faultyDB)) {
	synctest.Test(t, func(t *testing.T) {
		db := &faultyDB{file: filepath.Join(t.TempDir(), "store.db"), commit: commits}
		db.DB = sql.OpenDB(connector{db})
		defer db.Close()
		test(t, db)
	})
}

type connector struct{ db *faultyDB }

func (c connector) Driver() driver.Driver { return &sqlite.Driver{} }

func (c connector) Connect(context.Context) (driver.Conn, error) {
	conn, err := c.Driver().Open(c.db.file + "?_pragma=synchronous(OFF)")
	return faultyConn{conn, c.db}, err
}

type faultyConn struct {
	driver.Conn
	db *faultyDB
}

func (c faultyConn) BeginTx(ctx context.Context, options driver.TxOptions) (driver.Tx, error) {
	c.db.begins++
	tx, err := c.Conn.(driver.ConnBeginTx).BeginTx(ctx, options)
	return faultyTx{tx, func() error { return c.db.commit(ctx, tx) }}, err
}

type faultyTx struct {
	driver.Tx
	commit func() error
}

func (tx faultyTx) Commit() error { return tx.commit() }

func TestHostWaitsForItsDatabase(t *testing.T) {
	faults := map[string]func(context.Context, driver.Tx) error{"down": isDown, "lost answer": losesAnswer, "no answer": hangs}
	for name, fault := range faults {
		t.Run(name, func(t *testing.T) {
			withFaultyDB(t, func(t *testing.T, db *faultyDB) {
				h := startBeforeWipe(t, db.DB)
				apply(t, h, dbYAML(t, "replicas: 3", "replicas: 2", "db:1", "db:2")[3])
				attempts, output := 0, ""
				db.commit = func(ctx context.Context, tx driver.Tx) error { // each save fails twice
					done := strings.ReplaceAll(h.output(), repeated, "")
					if isRepeated := attempts%3 > 0; isRepeated && done != output {
						t.Errorf("after a failed save, the host prints %q", strings.TrimPrefix(done, output))
					}
					attempts, output = attempts+1, done
					if attempts%3 == 0 {
						return tx.Commit()
					}
					return fault(ctx, tx)
				}
				check(t, h.stepUntilIdle(t.Context()))
				const want = `
  disk-2 is wiped
  db-1 stops
  db-1 starts with "db:2" on disk-1
  db-0 stops
  db-0 starts with "db:2" on disk-0
`
				if "\n"+output != want {
					t.Errorf("got\n%swant%s", output, want)
				}
				db.commit = commits
				saveAndCompare(t, h)
			})
		})
	}
}

func TestSlowSaveGetsMoreTime(t *testing.T) {
	withFaultyDB(t, func(t *testing.T, db *faultyDB) {
		h := start(t, db.DB)
		db.commit = func(ctx context.Context, tx driver.Tx) error {
			select {
			case <-time.After(3 * saveTimeout):
				return tx.Commit()
			case <-ctx.Done():
				return isDown(ctx, tx)
			}
		}
		check(t, h.step(t.Context()))
	})
}

func TestHostGivesUpAtTheDeadline(t *testing.T) {
	withFaultyDB(t, func(t *testing.T, db *faultyDB) {
		h := startBeforeWipe(t, db.DB)
		db.commit = hangs
		begin := time.Now()
		err := h.step(t.Context())
		if waited := time.Since(begin); !errors.Is(err, errDown) || waited != saveDeadline || h.output() != repeated {
			t.Errorf("after %v, the host gets the error %v, and prints %q", waited, err, h.output())
		}
	})
}

func TestCanceledHostStopsWaiting(t *testing.T) {
	withFaultyDB(t, func(t *testing.T, db *faultyDB) {
		h := start(t, db.DB)
		apply(t, h, dbYAML(t)...)
		db.commit = isDown
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(savePause/2, cancel)
		if err := h.step(ctx); !errors.Is(err, context.Canceled) || !errors.Is(err, errDown) || h.output() != repeated {
			t.Errorf("the host gets the error %v, and prints %q", err, h.output())
		}
	})
}

// A lost answer must not hide that another host has saved since.
func TestOutdatedSaveIsNotRepeated(t *testing.T) {
	withFaultyDB(t, func(t *testing.T, db *faultyDB) {
		h := startBeforeWipe(t, db.DB)
		db.commit = losesAnswer
		if err := h.database.Save(t.Context()); !errors.Is(err, errDown) {
			t.Fatal(err)
		}
		db.commit = commits
		saveAndCompare(t, start(t, db.DB))
		db.begins = 0
		if err := h.step(t.Context()); !errors.Is(err, ErrOutdated) || db.begins != 1 || h.output() != "" {
			t.Errorf("after %d attempts, the host gets the error %v, and prints %q", db.begins, err, h.output())
		}
	})
}

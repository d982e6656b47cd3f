package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// The SQL suits SQLite and PostgreSQL. Keep the type TEXT, since JSONB rewrites what it stores.
const createTables = `
CREATE TABLE IF NOT EXISTS kubeplan_objects (uid TEXT PRIMARY KEY, name TEXT NOT NULL, object TEXT NOT NULL, checksum TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS kubeplan_store (id INTEGER PRIMARY KEY, version TEXT NOT NULL, objects INTEGER NOT NULL, token TEXT NOT NULL)`

// ErrOutdated means that the database no longer has what this host has loaded or saved. A restart
// accepts whatever the database has, so first do what the error says. A Job can then run again.
var ErrOutdated = errors.New(`another host has saved, or the database has returned to an older save, as after a failover.
A plain restart can wipe a disk again, or give a pod the wrong disk. Instead:
  1. Stop all hosts and their pods.
  2. In the manifest of each volume, set persistentVolumeReclaimPolicy to Retain. Let claimRef
     name the claim whose data the disk has now. Name each claim only once.
  3. If any binding between a claim and a disk may have changed since that save, drop the tables
     kubeplan_objects and kubeplan_store. That loses the objects that have no manifest, and the
     next host needs a role that may create tables.
  4. Start one host, and let it apply the manifests before it calls Settle or Reclaim.
  5. If a pod then waits for the data of an earlier claim, begin again with step 1. This time,
     drop the tables in step 3`)

// Database keeps the store of a local host in SQL, with one row for each object. Other programs may
// read the rows, which include Secrets. Only one program may run a host on them: the database is no
// lock, so two hosts could both start a pod or wipe a disk. It is not safe for concurrent use.
type Database struct {
	db    *sql.DB
	store *apiserver.Server
	token string // identifies the last save. A version would repeat after a restore.
	// saved has the UID of each saved object. The store replaces an object to change it, so a new
	// pointer shows a change. A resourceVersion does not, since it can repeat.
	saved map[plan.Object]string
	// These describe a save whose commit has returned an error. The database may have that save all
	// the same, if only its answer was lost.
	unconfirmedToken string
	unconfirmed      map[plan.Object]string
}

// Load creates the tables if they are missing, and reads the last save into the store of a new host.
// After an error, the store and the rows are unchanged. Load and Save can wait for a lock of another
// program, so give ctx a deadline.
//
// Load refuses a store that has objects. To move a saved file into a new database, call Load, then
// json.Unmarshal into the same store, and then Save. Rename the file before the host goes on: if it
// is restored again, it overwrites newer rows, and can repeat a wipe.
func Load(ctx context.Context, db *sql.DB, store *apiserver.Server) (*Database, error) {
	// Look first, since a role may be allowed to use the tables, but not to create them.
	if _, missing := db.ExecContext(ctx, `SELECT id FROM kubeplan_store`); missing != nil {
		if _, err := db.ExecContext(ctx, createTables); err != nil {
			return nil, fmt.Errorf("cannot read or create the tables: %w", errors.Join(missing, err))
		}
	}
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return nil, err
	}
	defer tx.Rollback()
	// The update only takes a lock, and so waits for a save that a killed program has already sent.
	const lock = `INSERT INTO kubeplan_store VALUES (1, '1', 0, '') ON CONFLICT (id) DO UPDATE SET id = 1 RETURNING version, objects, token`
	var version, token string
	var count int
	if err := tx.QueryRowContext(ctx, lock).Scan(&version, &count, &token); err != nil {
		return nil, fmt.Errorf("cannot read kubeplan_store: %w", err)
	}
	items, err := readRows(ctx, tx)
	if err != nil {
		return nil, fmt.Errorf("cannot read kubeplan_objects: %w", err)
	}
	if len(items) != count { // without the row of a claim, Reclaim would wipe its disk
		return nil, fmt.Errorf("kubeplan_objects has %d rows, but kubeplan_store counts %d: restore both tables", len(items), count)
	}
	metadata := map[string]string{"resourceVersion": version}
	list, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "metadata": metadata, "items": items})
	if err != nil {
		return nil, err
	}
	var loaded apiserver.Server
	if err := loaded.UnmarshalJSON(list); err != nil {
		return nil, fmt.Errorf("kubeplan_store, version %q: %w", version, err)
	}
	if err := checkEmpty(store, count); err != nil {
		return nil, err
	}
	if err := tx.Commit(); err != nil {
		return nil, err
	}
	*store = loaded
	d := &Database{db: db, store: store, token: token}
	d.saved = d.objects()
	return d, nil
}

// checkEmpty refuses a store whose objects Load would drop.
func checkEmpty(store *apiserver.Server, rows int) error {
	hasObjects := func(kind string) bool { return len(store.List(kind, "")) > 0 }
	switch {
	case !slices.ContainsFunc(store.Kinds(), hasObjects):
		return nil
	case rows > 0: // the advice below would overwrite them
		return errors.New("the store already has objects, and so has the database: call Load first, on a new host, " +
			"and restore no file. Move a saved file only into a database without objects")
	}
	return errors.New("the store already has objects, which Load would drop: call Load first. To move a saved " +
		"file into the database, then call json.Unmarshal and Save, and rename the file, so that it is restored only once")
}

func readRows(ctx context.Context, tx *sql.Tx) ([]json.RawMessage, error) {
	rows, err := tx.QueryContext(ctx, `SELECT uid, name, object, checksum FROM kubeplan_objects`)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	items := []json.RawMessage{}
	for rows.Next() {
		var uid, name, object, sum string
		if err := rows.Scan(&uid, &name, &object, &sum); err != nil {
			return nil, fmt.Errorf("the row %q (%q): %w", uid, name, err)
		}
		// Valid JSON proves little: a StatefulSet with a damaged key "replicas" would scale down.
		if got := checksum(uid, object); got != sum {
			return nil, fmt.Errorf("the row %q (%q) is damaged: its checksum is %q, not %q: restore both tables", uid, name, got, sum)
		}
		items = append(items, json.RawMessage(object))
	}
	return items, rows.Err()
}

// Save writes the objects that have changed, in one transaction. After an error, neither start nor
// stop a pod, and wipe no disk, until a later Save succeeds. After ErrOutdated, none will: end the
// program.
func (d *Database) Save(ctx context.Context) error {
	objects := d.objects()
	tx, err := d.db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	token, err := d.advance(ctx, tx, len(objects))
	if errors.Is(err, ErrOutdated) && d.unconfirmed != nil {
		d.token, d.saved, d.unconfirmed = d.unconfirmedToken, d.unconfirmed, nil
		token, err = d.advance(ctx, tx, len(objects))
	}
	if err != nil {
		return err
	}
	if err := d.writeRows(ctx, tx, objects); err != nil {
		return err
	}
	if err := tx.Commit(); err != nil {
		d.unconfirmedToken, d.unconfirmed = token, objects
		return err
	}
	d.token, d.saved, d.unconfirmed = token, objects, nil
	return nil
}

// advance replaces the token of the last save, even if no object has changed. So an outdated host
// gets its error before a wipe.
func (d *Database) advance(ctx context.Context, tx *sql.Tx, objects int) (token string, err error) {
	const update = `UPDATE kubeplan_store SET version = $1, objects = $2, token = $3 WHERE token = $4 RETURNING token`
	err = tx.QueryRowContext(ctx, update, d.store.Version(), objects, rand.Text(), d.token).Scan(&token)
	if errors.Is(err, sql.ErrNoRows) {
		return "", ErrOutdated
	}
	return token, err
}

func (d *Database) writeRows(ctx context.Context, tx *sql.Tx, objects map[plan.Object]string) error {
	for obj, uid := range d.saved {
		if _, isUnchanged := objects[obj]; isUnchanged {
			continue
		}
		if _, err := tx.ExecContext(ctx, `DELETE FROM kubeplan_objects WHERE uid = $1`, uid); err != nil {
			return fmt.Errorf("cannot delete the row of %q: %w", plan.RefTo(obj), err)
		}
	}
	for obj, uid := range objects {
		if _, isUnchanged := d.saved[obj]; isUnchanged {
			continue
		}
		name := plan.RefTo(obj).String()
		data, err := json.Marshal(obj)
		if err != nil {
			return fmt.Errorf("cannot encode %q: %w", name, err)
		}
		// The primary key refuses a repeated UID, which Store.Load can bring from another store.
		const insert = `INSERT INTO kubeplan_objects (uid, name, object, checksum) VALUES ($1, $2, $3, $4)`
		if _, err := tx.ExecContext(ctx, insert, uid, name, string(data), checksum(uid, string(data))); err != nil {
			return fmt.Errorf("cannot write the row of %q with the UID %q: %w", name, uid, err)
		}
	}
	return nil
}

// objects returns the UID of each stored object. It reads only the objects that have changed.
func (d *Database) objects() map[plan.Object]string {
	uids := make(map[plan.Object]string, len(d.saved))
	for _, kind := range d.store.Kinds() {
		for _, obj := range d.store.List(kind, "") {
			uid, isSaved := d.saved[obj]
			if !isSaved {
				uid = string(obj.GetUID())
			}
			uids[obj] = uid
		}
	}
	return uids
}

func checksum(uid, object string) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(uid+object)))
}

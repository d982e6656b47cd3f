package main

import (
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"

	_ "modernc.org/sqlite"
)

// OpenSQLite opens or creates a file that only its owner may read, since a store can have Secrets.
// Windows ignores that mode, so choose a private folder there.
//
// The newest saves are in the file NAME-wal, which gets the same mode:
//
//   - A copy of NAME alone is no backup. Use the statement VACUUM INTO, and protect its result.
//   - To restore a backup, stop the host, and first move NAME-wal and NAME-shm away. Otherwise
//     SQLite writes parts of newer saves into the restored file.
//   - If NAME-wal is lost or damaged, SQLite returns an older save without an error. Like an old
//     backup, that can repeat a wipe. The reclaim policy Retain prevents that.
func OpenSQLite(name string) (*sql.DB, error) {
	// Never open an existing file here: closing it would release the locks that SQLite has on it.
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, os.ErrExist) {
		err = makePrivate(name)
	} else if err == nil {
		err = file.Close()
	}
	if err != nil {
		return nil, err
	}
	// With FULL, a save that has returned survives a power failure.
	const options = "_pragma=busy_timeout(10000)&_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)"
	return sql.Open("sqlite", "file:"+url.PathEscape(name)+"?"+options)
}

// makePrivate corrects the mode of a database that was restored from a backup.
func makePrivate(name string) error {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return errors.Join(fmt.Errorf("%q is no regular file: name the file of the database", name), err)
	}
	for _, suffix := range []string{"", "-wal", "-shm"} {
		if err := os.Chmod(name+suffix, 0o600); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}

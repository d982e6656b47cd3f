package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"
)

const (
	// The deadline must be at least three times as long as a failover, and four times as long as
	// your slowest save. The timeout doubles, so one attempt can last as long as all earlier ones.
	saveDeadline = 10 * time.Minute
	saveTimeout  = time.Minute // of the first attempt, since a lost connection may never answer
	savePause    = time.Second
)

// errNotSaved tells a failed save from a failed wipe in the error of Reclaim.
var errNotSaved = errors.New("the store is not saved")

// saveWithRetries repeats a failed save, so that a restart of the database does not end the host
// and its pods. It gives up after ErrOutdated, at the deadline, or when ctx is done. Then end the
// program.
//
// The host does nothing else meanwhile. So serve requests without the lock that you hold for a
// save. Cancel ctx some seconds after your program is told to stop. Otherwise Ctrl-C waits for the
// database, too.
func saveWithRetries(ctx context.Context, database *Database, log io.Writer) error {
	ctx, cancel := context.WithTimeout(ctx, saveDeadline)
	defer cancel()
	timeout, logged := saveTimeout, ""
	for {
		attempt, cancel := context.WithTimeout(ctx, timeout)
		err := database.Save(attempt)
		if attempt.Err() != nil {
			timeout *= 2 // a large save may need more time
		}
		cancel()
		if err == nil {
			return nil
		}
		if errors.Is(err, ErrOutdated) || ctx.Err() != nil {
			return fmt.Errorf("%w: %w", errNotSaved, err)
		}
		if err.Error() != logged {
			logged = err.Error()
			fmt.Fprintf(log, "  a failed save is repeated: %q\n", logged)
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%w: %w, after the error: %w", errNotSaved, ctx.Err(), err)
		case <-time.After(savePause):
		}
	}
}

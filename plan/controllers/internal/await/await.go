// Package await is how the tests of this module wait for a real control plane. A wait fails if
// nothing happens, and not if a slow machine needs long for many steps.
package await

import (
	"fmt"
	"time"
)

// maxTimeouts ends the wait for a controller that keeps changing something, and never finishes.
const maxTimeouts = 5

// Until calls a check once in each period, until the check returns an empty string. Any other string
// says what is missing. A string that has not come before is progress, and restarts the timeout.
func Until(period, timeout time.Duration, check func() (missing string)) error {
	start := time.Now()
	lastProgress := start
	seen := map[string]bool{}
	for {
		missing := check()
		if missing == "" {
			return nil
		}
		if !seen[missing] {
			seen[missing] = true
			lastProgress = time.Now()
		}
		if time.Since(lastProgress) >= timeout {
			return fmt.Errorf("no progress for %s: %s", timeout, missing)
		}
		if time.Since(start) >= maxTimeouts*timeout {
			return fmt.Errorf("still changing after %s: %s", maxTimeouts*timeout, missing)
		}
		time.Sleep(period)
	}
}

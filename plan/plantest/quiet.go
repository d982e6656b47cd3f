package plantest

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// checkQuietly is rapid.Check, but returns the failure and what the failing case has logged. Rapid
// itself prints each of several hundred draws, prints the failure twice, and panics if the test has
// failed before.
func checkQuietly(t *testing.T, property func(*rapid.T)) (failure, log string) {
	t.Helper()
	quiet := &quietTest{T: t}
	limitOnce, restore := sync.Once{}, func() {}
	defer func() { restore() }()
	rapid.Check(quiet, func(drawn *rapid.T) {
		hasReturned := false
		defer func() {
			if !hasReturned || drawn.Failed() {
				limitOnce.Do(func() { restore = limitShrinking(t) })
			}
		}()
		property(drawn)
		hasReturned = true
	})
	if !quiet.Failed() {
		return "", ""
	}
	shrinking.failures.Add(1)
	failure = strings.TrimSuffix(quiet.failure, "\nFailed test output:")
	if strings.Contains(failure, "-rapid.") {
		failure += "\n" + seedWarning
	}
	return failure, strings.Join(quiet.log, "\n")
}

const seedWarning = "A seed or a saved file holds only random numbers. It may stop failing when you change the Subject or the Scope."

// shrinking is the state of the flag -rapid.shrinktime, which parallel tests share.
var shrinking struct {
	sync.Mutex
	checks   int          // that have lowered the flag, and have not ended
	failures atomic.Int64 // of all checks so far
}

// shrinkTime is how long a failure may be made smaller: 3 seconds, unless the user has set the
// time.
func shrinkTime(t *testing.T) time.Duration {
	shrinking.Lock()
	defer shrinking.Unlock()
	if shrinkTimeIsSet() {
		return shrinkFlag().Value.(flag.Getter).Get().(time.Duration)
	}
	return defaultShrinkTime(t)
}

func defaultShrinkTime(t *testing.T) time.Duration {
	limit := 3 * time.Second
	if deadline, has := t.Deadline(); has {
		limit = min(limit, time.Until(deadline)/10)
	}
	return limit
}

func shrinkFlag() *flag.Flag { return flag.Lookup("rapid.shrinktime") }

// shrinkTimeIsSet reports whether the user has set the flag. The caller locks shrinking.
func shrinkTimeIsSet() (isSet bool) {
	flag.Visit(func(set *flag.Flag) { isSet = isSet || set == shrinkFlag() })
	return isSet || os.Getenv("RAPID_SHRINKTIME") != ""
}

// limitShrinking lowers rapid's 30 seconds, which could end in a timeout that hides the failure:
// rapid knows the deadline only of a plain testing.T. The flag is global, so call this as late as
// possible. One bug may break all rules, so each further failure gets less time.
func limitShrinking(t *testing.T) (restore func()) {
	shrinking.Lock()
	defer shrinking.Unlock()
	if shrinkTimeIsSet() {
		return func() {}
	}
	if shrinking.checks++; shrinking.checks == 1 {
		limit := defaultShrinkTime(t) / time.Duration(1+shrinking.failures.Load())
		_ = shrinkFlag().Value.Set(limit.String()) // unlike flag.Set, this does not mark the flag as set
	}
	return func() {
		shrinking.Lock()
		defer shrinking.Unlock()
		if shrinking.checks--; shrinking.checks == 0 {
			_ = shrinkFlag().Value.Set(shrinkFlag().DefValue)
		}
	}
}

type quietTest struct {
	*testing.T
	failure string
	log     []string
}

func (q *quietTest) Errorf(format string, args ...any) { q.failure = fmt.Sprintf(format, args...) }
func (q *quietTest) Failed() bool                      { return q.failure != "" }
func (q *quietTest) FailNow()                          {}
func (q *quietTest) Log(args ...any)                   { q.Logf("%s", strings.TrimSuffix(fmt.Sprintln(args...), "\n")) }

func (q *quietTest) Logf(format string, args ...any) {
	q.Helper()
	if !q.Failed() || isVerbose() {
		q.T.Logf(format, args...)
		return
	}
	line := fmt.Sprintf(format, args...)
	if !strings.HasPrefix(line, "[rapid] draw") && !strings.Contains(q.failure, line) {
		q.log = append(q.log, line)
	}
}

func isVerbose() bool {
	verbose := flag.Lookup("rapid.v")
	return verbose != nil && verbose.Value.String() == "true"
}

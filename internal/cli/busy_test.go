package cli

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// TestBusy: only long work is shown, only in a terminal, and nothing of it stays there.
func TestBusy(t *testing.T) {
	for _, test := range []struct {
		isTerminal bool
		lasts      time.Duration
		want       string
	}{
		{true, time.Second, ""},
		{false, time.Minute, ""},
		{true, 2200 * time.Millisecond, "\r\x1b[Kreading: 2 s, 1 of 3 objects\r\x1b[K"},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, _, stderr := newProgram("")
			if test.isTerminal {
				p.terminal = stderr
			}
			meter, done := p.busy("reading", "objects")
			meter.add(0, 3)
			meter.add(1, 0)
			time.Sleep(test.lasts)
			done()
			if got := stderr.String(); got != test.want {
				t.Errorf("%v: got %q, want %q", test, got, strings.TrimSpace(test.want))
			}
		})
	}
}

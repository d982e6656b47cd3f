package cli

import (
	"fmt"
	"sync/atomic"
	"time"
)

// quiet is how long work may take before a terminal shows its progress.
const quiet = 2 * time.Second

// meter counts how much of some work is done. It is safe for concurrent use.
type meter struct{ done, total atomic.Int64 }

func (m *meter) add(done, total int) {
	m.total.Add(int64(total))
	m.done.Add(int64(done))
}

func (m *meter) set(done, total int) {
	m.total.Store(int64(total))
	m.done.Store(int64(done))
}

// busy shows in a terminal how long work has taken, until done is called. If the work counts its
// units with the meter, busy also shows how far it is.
func (p program) busy(work, units string) (m *meter, done func()) {
	m = &meter{}
	if p.terminal == nil {
		return m, func() {}
	}
	began, isShown := time.Now(), false
	stop := every(quiet/4, func() {
		if time.Since(began) < quiet {
			return
		}
		isShown = true
		line := fmt.Sprintf("%s: %.0f s", work, time.Since(began).Seconds())
		if total := m.total.Load(); total > 0 {
			line += fmt.Sprintf(", %d of %d %s", m.done.Load(), total, units)
		}
		fmt.Fprintf(p.terminal, "\r\x1b[K%s", line)
	})
	return m, func() {
		stop()
		if isShown {
			fmt.Fprint(p.terminal, "\r\x1b[K")
		}
	}
}

// every calls a function in the background. After stop has returned, there is no further call.
func every(period time.Duration, call func()) (stop func()) {
	stopping, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		ticker := time.NewTicker(period)
		defer ticker.Stop()
		for {
			select {
			case <-stopping:
				return
			case <-ticker.C:
				call()
			}
		}
	}()
	return func() {
		close(stopping)
		<-stopped
	}
}

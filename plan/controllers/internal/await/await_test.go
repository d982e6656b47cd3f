package await

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestUntil(t *testing.T) {
	for name, test := range map[string]struct {
		missingAt func(second int) string
		want      string
	}{
		"three slow steps": {
			missingAt: func(second int) string { return strings.Repeat("a rollout ", 3-second/40) },
			want:      "2m0s: <nil>",
		},
		"stuck after one step": {
			missingAt: func(second int) string { return fmt.Sprint("step ", min(second/40, 1)) },
			want:      "1m40s: no progress for 1m0s: step 1",
		},
		"two states in turns": {
			missingAt: func(second int) string { return fmt.Sprint("step ", second%2) },
			want:      "1m1s: no progress for 1m0s: step 1",
		},
		"steps without an end": {
			missingAt: func(second int) string { return fmt.Sprint("step ", second) },
			want:      "5m0s: still changing after 5m0s: step 300",
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				start := time.Now()
				err := Until(time.Second, time.Minute, func() string { return test.missingAt(int(time.Since(start).Seconds())) })
				if got := fmt.Sprintf("%s: %v", time.Since(start), err); got != test.want {
					t.Errorf("got %s, want %s", got, test.want)
				}
			})
		})
	}
}

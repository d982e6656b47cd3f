package cli

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
)

func TestAvailableMemory(t *testing.T) {
	const machine = "MemTotal: 9000000 kB\nMemAvailable:    3145728 kB\nSwapFree: 1048576 kB\n"
	for name, c := range map[string]struct {
		files map[string]string
		want  int64
	}{
		"not Linux":      {nil, math.MaxInt64},
		"no other limit": {map[string]string{"/proc/meminfo": machine, "/sys/fs/cgroup/memory.max": "max\n"}, 4 << 30},
		"a container":    {map[string]string{"/proc/meminfo": machine, "/sys/fs/cgroup/memory.max": "536870912\n"}, 512 << 20},
		"ulimit": {map[string]string{
			"/proc/meminfo": machine, "/proc/self/status": "VmSize:\t 1048576 kB\n",
			"/proc/self/limits": "Max stack size  8388608  unlimited\nMax address space  2147483648  2147483648  bytes\n",
		}, 1 << 30},
	} {
		got := availableMemory(func(file string) ([]byte, error) { return []byte(c.files[file]), nil })
		if got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

// A small file can need a large block of memory when it is unpacked.
func TestRunWithin(t *testing.T) {
	checkRoom := func(more int64) error {
		if more > 1<<20 {
			return errors.New("no room")
		}
		return nil
	}
	for _, command := range []string{"plan -", "why --from -", "preview --base testdata/checkout.yaml -f -"} {
		for size, fits := range map[int]bool{1 << 10: true, 2 << 20: false} {
			var packed bytes.Buffer
			w := gzip.NewWriter(&packed)
			fmt.Fprint(w, checkout, strings.Repeat("\n", size))
			if err := w.Close(); err != nil {
				t.Fatal(err)
			}
			p, _, stderr := newProgram(packed.String())
			status := p.runWithin(checkRoom, strings.Fields(command))
			if givesUp := status == exitError && stderr.String() == "kubeplan: no room\n"; givesUp == fits {
				t.Errorf("%s with %d bytes: exit %d\n%s", command, size, status, stderr)
			}
		}
	}
}

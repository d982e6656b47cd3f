package cli

import (
	"fmt"
	"math"
	"os"
	"regexp"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"time"
)

// The Go runtime reserves addresses in arenas of 64 MiB. The first arena has room for a small
// input. The spare addresses suffice for the next arena and a thread, until the guard looks again.
const leastRoom, spareAddresses = 48 << 20, 160 << 20

// runWithin is like run, but gives up with a clear message when the memory runs out. Otherwise the
// Go runtime prints a trace, or the kernel kills the process without a word. The command cannot be
// interrupted, so the process has to end after runWithin has returned.
func (p program) runWithin(checkRoom func(more int64) error, args []string) int {
	status, requests, granted := make(chan int, 1), make(chan int64), make(chan struct{})
	p.guard = func(bytes int64) {
		requests <- bytes
		<-granted
	}
	go func() { status <- p.run(args) }()

	ticks := time.Tick(20 * time.Millisecond)
	var err error
	for err == nil {
		select {
		case exit := <-status:
			return exit
		case <-ticks:
			err = checkRoom(0)
		case bytes := <-requests:
			if err = checkRoom(bytes); err == nil {
				granted <- struct{}{}
			}
		}
	}
	fmt.Fprintf(p.stderr, "kubeplan: %v\n", err)
	return exitError
}

// memoryLimit returns a function that fails if the process has no room for some more bytes.
func memoryLimit() (checkRoom func(more int64) error) {
	available := availableMemory(os.ReadFile)
	// The garbage collector works harder before the program gives up.
	debug.SetMemoryLimit(min(debug.SetMemoryLimit(-1), available/100*80))
	hasUlimit := freeAddresses(os.ReadFile) != math.MaxInt64
	return func(more int64) error {
		used, room := readMetric("/memory/classes/total:bytes"), available
		if hasUlimit { // each new thread takes addresses too, which are no part of the heap
			room = min(room, max(used+freeAddresses(os.ReadFile)-spareAddresses, leastRoom))
		}
		if used+more > room/100*92 {
			return fmt.Errorf("the input does not fit into the %d MiB of memory that are available: "+
				"read fewer namespaces or kinds, or use a machine with more memory", room>>20)
		}
		return nil
	}
}

// paceCollector adapts the garbage collector to the heap, until done is called. A small heap may
// grow to five times what is in use, because a simulation makes much garbage. A large heap grows
// by less than half: nearly all objects of a dump stay in use, so the default would double its need.
func paceCollector() (done func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	const smallHeap, leastGrowth, mostGrowth = 180 << 20, 40, 400 // bytes, and percent
	before, percent := debug.SetGCPercent(mostGrowth), mostGrowth
	stop := every(20*time.Millisecond, func() {
		live := max(1, readMetric("/gc/heap/live:bytes"))
		if next := int(min(max(100*(smallHeap-live)/live, leastGrowth), mostGrowth)); next != percent {
			percent = next
			debug.SetGCPercent(percent)
		}
	})
	return func() {
		stop()
		debug.SetGCPercent(before)
	}
}

func readMetric(name string) int64 {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}

// availableMemory returns how many bytes the process may still take: the least of what the machine,
// the container and "ulimit -v" allow. Only Linux tells that in files. Other systems swap.
func availableMemory(readFile func(string) ([]byte, error)) int64 {
	available := max(freeAddresses(readFile), leastRoom)
	if free, ok := numberIn(readFile, "/proc/meminfo", "MemAvailable:"); ok {
		swap, _ := numberIn(readFile, "/proc/meminfo", "SwapFree:")
		available = min(available, free+swap)
	}
	for _, file := range []string{"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"} {
		if limit, ok := numberIn(readFile, file, ""); ok {
			available = min(available, limit)
		}
	}
	return available
}

// freeAddresses returns what "ulimit -v" leaves. The runtime reserves about 1 GiB at its start.
func freeAddresses(readFile func(string) ([]byte, error)) int64 {
	limit, ok := numberIn(readFile, "/proc/self/limits", "Max address space")
	if !ok {
		return math.MaxInt64
	}
	reserved, _ := numberIn(readFile, "/proc/self/status", "VmSize:")
	return limit - reserved
}

// numberIn returns the number of bytes that follows a label at the start of a line.
func numberIn(readFile func(string) ([]byte, error), file, label string) (int64, bool) {
	data, _ := readFile(file)
	match := regexp.MustCompile(`(?m)^` + label + `\s*(\d+)( kB)?`).FindSubmatch(data)
	if match == nil {
		return 0, false
	}
	value, err := strconv.ParseInt(string(match[1]), 10, 64)
	if match[2] != nil {
		value <<= 10
	}
	return value, err == nil
}

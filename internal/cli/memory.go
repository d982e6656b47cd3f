package cli

import (
	"fmt"
	"io"
	"math"
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"time"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
)

// guardMemory ends the process with a clear message before it runs out of memory. Otherwise the Go
// runtime prints a trace, or the kernel kills the process without a word.
func guardMemory(stderr io.Writer) {
	available := availableMemory(os.ReadFile)
	if available == math.MaxInt64 {
		return
	}
	// The garbage collector works harder before the guard gives up.
	debug.SetMemoryLimit(min(debug.SetMemoryLimit(-1), available/100*80))
	check := func(more int64) {
		used := []metrics.Sample{{Name: "/memory/classes/total:bytes"}}
		metrics.Read(used)
		if int64(used[0].Value.Uint64())+more > available/100*92 {
			fmt.Fprintf(stderr, "kubeplan: the input does not fit into the %d MiB of memory that are available: "+
				"read fewer namespaces or kinds, or use a machine with more memory\n", available>>20)
			os.Exit(exitError)
		}
	}
	manifest.BeforeAllocating = check
	go func() {
		for range time.Tick(20 * time.Millisecond) {
			check(0)
		}
	}()
}

// By how many percent the heap may grow before garbage is collected. Go's default is 100.
const (
	growthWhileReading  = 25  // nearly all objects of a dump stay in use
	growthBesideDump    = 50  // most answers need little more than the dump
	growthInSimulation  = 125 // a simulation of many workloads makes much garbage
	growthInSmallChange = 400 // the same, and a chart needs little memory
)

// Above these sizes, memory matters more than time.
const manyBytes, manyManifests = 16 << 20, 300

// allowGrowth sets how often garbage is collected, unless the user has done so.
func allowGrowth(percent int) (restore func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	before := debug.SetGCPercent(percent)
	return func() { debug.SetGCPercent(before) }
}

// saveMemory collects garbage more often if the inputs are large. Call its result when the objects
// are decoded, and their text is no longer in use.
func saveMemory(inputs []manifest.Input) (afterReading func()) {
	size := 0
	for _, input := range inputs {
		size += len(input.Data)
	}
	if size < manyBytes {
		return func() {}
	}
	allowGrowth(growthWhileReading)
	return func() {
		runtime.GC() // otherwise the text counts toward the next limit
		allowGrowth(growthBesideDump)
	}
}

// availableMemory returns how many bytes the process may still take: the least of what the machine,
// the container and "ulimit -v" allow. Only Linux tells that in files. Other systems swap.
func availableMemory(readFile func(string) ([]byte, error)) int64 {
	number := func(file, label string) (int64, bool) {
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
	available := int64(math.MaxInt64)
	if free, ok := number("/proc/meminfo", "MemAvailable:"); ok {
		swap, _ := number("/proc/meminfo", "SwapFree:")
		available = free + swap
	}
	for _, file := range []string{"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"} {
		if limit, ok := number(file, ""); ok {
			available = min(available, limit)
		}
	}
	if limit, ok := number("/proc/self/limits", "Max address space"); ok {
		reserved, _ := number("/proc/self/status", "VmSize:") // the runtime reserves about 1 GiB at its start
		available = min(available, max(limit-reserved, 64<<20))
	}
	return available
}

// Package fuzzbench measures how many rare situations plantest.Fuzz finds in a CPU minute, beside
// plain rapid. The CPU time includes the fuzzer's coordinator. It takes about seven minutes:
//
//	go test ./internal/plannertest/fuzzbench -run '^$' -bench Finds -timeout 0
//
// The flag -base adds the fuzzer of another checkout.
package fuzzbench

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

var (
	runs     = flag.Int("runs", 3, "the number of runs for each kind and method")
	duration = flag.Duration("duration", 22*time.Second, "the time of one run, by the clock")
	kindList = flag.String("kinds", "ReplicaSet,Deployment,StatefulSet", "the kinds of the runs")
	base     = flag.String("base", "", "the absolute path of another checkout to compare with")
)

// method is a way to search, and what it has found.
type method struct {
	name    string
	command []string
	finds   map[string]int           // by situation
	cpu     map[string]time.Duration // by kind
}

func BenchmarkFinds(b *testing.B) {
	const root = "../../.."
	methods := []*method{plainRapid(b, root), fuzzer(b, "fuzz", root)}
	if *base != "" {
		methods = append(methods, fuzzer(b, "base", *base))
	}
	kindOf := map[string]string{} // by situation
	for range *runs {
		for kind := range strings.SplitSeq(*kindList, ",") {
			for _, m := range methods {
				for _, situation := range m.run(b, kind) {
					kindOf[situation] = kind
				}
			}
		}
	}
	report(methods, kindOf)
}

func newMethod(name string, command ...string) *method {
	return &method{name: name, command: command, finds: map[string]int{}, cpu: map[string]time.Duration{}}
}

func plainRapid(b *testing.B, checkout string) *method {
	return newMethod("rapid", build(b, checkout), "-test.run=TestSituations", "-rapid.checks=20", "-duration="+duration.String())
}

func fuzzer(b *testing.B, name, checkout string) *method {
	return newMethod(name, build(b, checkout, "-fuzz=FuzzSituations"), "-test.run=^$", "-test.fuzz=FuzzSituations",
		"-test.fuzztime="+duration.String(), "-test.parallel=1", "-test.fuzzcachedir=cache")
}

// build compiles the files of this package in a checkout, and returns the program.
func build(b *testing.B, checkout string, flags ...string) string {
	const pkg = "./internal/plannertest/fuzzbench"
	files, _ := filepath.Glob("*_test.go")
	replace := map[string]string{}
	for _, file := range files {
		replace[filepath.Join(pkg, file)], _ = filepath.Abs(file)
	}
	dir := b.TempDir()
	overlay, program := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "fuzzbench.exe")
	data, _ := json.Marshal(map[string]any{"Replace": replace})
	if err := os.WriteFile(overlay, data, 0o644); err != nil {
		b.Fatal(err)
	}
	args := slices.Concat([]string{"-C", checkout, "test", "-c", "-vet=off", "-overlay", overlay, "-o", program}, flags, []string{pkg})
	if output, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, output)
	}
	return program
}

// run searches once, with an empty cache, and returns the situation of each find.
func (m *method) run(b *testing.B, kind string) (situations []string) {
	search := exec.Command(m.command[0], m.command[1:]...)
	search.Dir, search.Env = b.TempDir(), append(os.Environ(), "FUZZBENCH_KIND="+kind)
	output, err := search.CombinedOutput()
	if search.ProcessState == nil {
		b.Fatal(err)
	}
	// Go may report the end of -fuzztime as an error.
	if err != nil && !strings.Contains(string(output), "context deadline exceeded") {
		b.Errorf("%s, %s: %v\n%s", m.name, kind, err, output)
	}
	m.cpu[kind] += search.ProcessState.UserTime() + search.ProcessState.SystemTime()
	data, err := os.ReadFile(filepath.Join(search.Dir, findsFile))
	if err != nil {
		b.Fatal(err)
	}
	for _, line := range slices.Compact(slices.Sorted(strings.Lines(string(data)))) {
		situation, _, _ := strings.Cut(line, "\t")
		situations = append(situations, situation)
		m.finds[situation]++
	}
	return situations
}

// report prints the finds in a CPU minute, with their geometric mean for each group. It leaves out
// the situations that no method has found.
func report(methods []*method, kindOf map[string]string) {
	row := func(title string, cell func(*method) string) {
		fmt.Printf("%-62s", title)
		for _, m := range methods {
			fmt.Printf("%14s", cell(m))
		}
		fmt.Println()
	}
	row("finds in a CPU minute (finds)", func(m *method) string { return m.name })
	groups := map[string][]string{}
	for _, situation := range slices.Sorted(maps.Keys(kindOf)) {
		group, _, _ := strings.Cut(situation, ":")
		groups[group] = append(groups[group], situation)
		row(situation, func(m *method) string {
			return fmt.Sprintf("%.1f (%d)", float64(m.finds[situation])/m.cpu[kindOf[situation]].Minutes(), m.finds[situation])
		})
	}
	for _, group := range slices.Sorted(maps.Keys(groups)) {
		row("geometric mean of "+group, func(m *method) string {
			sum := 0.0
			for _, situation := range groups[group] {
				// Half a find gives a zero a logarithm. That draws each ratio toward 1.
				sum += math.Log((float64(m.finds[situation]) + 0.5) / m.cpu[kindOf[situation]].Minutes())
			}
			return fmt.Sprintf("%.1f", math.Exp(sum/float64(len(groups[group]))))
		})
	}
	for kind := range strings.SplitSeq(*kindList, ",") {
		row("CPU seconds for "+kind, func(m *method) string { return fmt.Sprintf("%.0f", m.cpu[kind].Seconds()) })
	}
}

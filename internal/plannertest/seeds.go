package plannertest

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kubeplan/kubeplan/internal/testsize"
)

// seedsFile has the seeds that have caught the mutants of a package, by the name of the test.
const seedsFile = "testdata/mutant-seeds.json"

var savesSeeds = flag.Bool("save-seeds", false, "search for each mutant, and write its seed to "+seedsFile)

// seedsLock guards the file and foundSeeds, which has the seeds that this run has saved.
var (
	seedsLock  sync.Mutex
	foundSeeds = map[string][]int{}
)

// FindsSeed reports whether one of the seeds below count catches a mutant.
//
// A quick run first tries the saved seeds of the test. They are only hints: after a change of a
// generator, the search takes longer, and has the same result.
func FindsSeed(t *testing.T, count int, catches func(seed int) bool) bool {
	t.Helper()
	if !testsize.IsFull() && !*savesSeeds {
		saved, err := readSeeds()
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(saved[t.Name()], func(seed int) bool { return seed < count && catches(seed) }) {
			return true
		}
	}
	for seed := range count {
		if !catches(seed) {
			continue
		}
		if *savesSeeds {
			if err := saveSeed(t.Name(), seed); err != nil {
				t.Fatal(err)
			}
		}
		return true
	}
	return false
}

func readSeeds() (map[string][]int, error) {
	saved := map[string][]int{}
	data, err := os.ReadFile(seedsFile)
	if errors.Is(err, fs.ErrNotExist) {
		return saved, nil
	} else if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(data, &saved); err != nil {
		return nil, fmt.Errorf("%s: %w: delete the file, and run the tests with -save-seeds", seedsFile, err)
	}
	return saved, nil
}

// saveSeed keeps the seeds of the other tests, since -run may leave them out.
func saveSeed(test string, seed int) error {
	seedsLock.Lock()
	defer seedsLock.Unlock()
	saved, err := readSeeds()
	if err != nil {
		return err
	}
	foundSeeds[test] = append(foundSeeds[test], seed) // a test can search several times
	saved[test] = foundSeeds[test]
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(saved)) {
		seeds, _ := json.Marshal(saved[name]) // they are numbers
		lines = append(lines, fmt.Sprintf("  %q: %s", name, seeds))
	}
	if err := os.MkdirAll(filepath.Dir(seedsFile), 0o755); err != nil {
		return err
	}
	return os.WriteFile(seedsFile, []byte("{\n"+strings.Join(lines, ",\n")+"\n}\n"), 0o644)
}

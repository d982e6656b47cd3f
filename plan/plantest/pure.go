package plantest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// impure are the packages, and the names in other packages, that a planner must not use.
var impure = []string{
	"C", "bufio", "context", "crypto/rand", "database", "embed", "io", "log", "math/rand", "net", "os", "plugin", "runtime", "sync/atomic", "syscall",
	"testing", "unsafe", "k8s.io/client-go", "k8s.io/klog", "k8s.io/utils/clock", "k8s.io/apimachinery/pkg/util/uuid",
	"k8s.io/apimachinery/pkg/util/wait", "sync.Mutex", "sync.RWMutex", "sync.Map", "sync.Pool",
	"time.Now", "time.Since", "time.Until", "time.Sleep", "time.After", "time.AfterFunc", "time.Tick", "time.NewTicker", "time.NewTimer", "time.Local",
	"time.LoadLocation", "fmt.Print", "fmt.Printf", "fmt.Println", "k8s.io/apimachinery/pkg/apis/meta/v1.Now",
	"k8s.io/apimachinery/pkg/apis/meta/v1.NowMicro",
}

// isImpure reports whether a planner must not use a package, or a name such as "time.Now".
func isImpure(used string) bool {
	if function, isRand := strings.CutPrefix(used, "k8s.io/apimachinery/pkg/util/rand."); isRand {
		return function != "SafeEncodeString" // the only pure function there
	}
	return slices.ContainsFunc(impure, func(name string) bool { return used == name || strings.HasPrefix(used, name+"/") })
}

// CheckPure reads the source of packages, except for their tests. The test fails for everything
// that would make a plan depend on more than its arguments: clocks, random numbers, input, output
// and goroutines. It does not check the packages that these packages import.
func CheckPure(t testing.TB, dirs ...string) {
	t.Helper()
	for _, dir := range dirs {
		names, err := filepath.Glob(filepath.Join(dir, "*.go"))
		if err != nil || len(names) == 0 {
			t.Errorf("%s: there is no Go file (%v)", dir, err)
		}
		for _, name := range names {
			if !strings.HasSuffix(name, "_test.go") {
				checkPureFile(t, name)
			}
		}
	}
}

func checkPureFile(t testing.TB, name string) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Error(err)
		return
	}
	imports := map[string]string{} // the path, by the name in this file
	ast.Inspect(file, func(node ast.Node) bool {
		found := ""
		switch node := node.(type) {
		case *ast.GoStmt:
			found = "a goroutine"
		case *ast.ImportSpec:
			found = strings.Trim(node.Path.Value, `"`)
			name := path.Base(found)
			if node.Name != nil {
				name = node.Name.Name
			}
			imports[name] = found
		case *ast.SelectorExpr:
			if pkg, ok := node.X.(*ast.Ident); ok && imports[pkg.Name] != "" {
				found = imports[pkg.Name] + "." + node.Sel.Name
			}
		}
		if isImpure(found) || found == "a goroutine" {
			t.Errorf("%s: a planner must not use %s", files.Position(node.Pos()), found)
		}
		return true
	})
}

// Package conventions checks rules of the project that a compiler does not check. They concern the
// imports between packages and the documentation of exported names. Code below viz must not read a
// clock, use global randomness, start a goroutine or compute in floating point.
package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// module is the path of this module, with a slash.
var module = strings.TrimSuffix(reflect.TypeFor[file]().PkgPath(), "tests/internal/conventions")

// file is a Go file of the project.
type file struct {
	path string // relative to the root of the module, with slashes
	dir  string
	test bool
	ast  *ast.File
	size int // in lines
}

// parsed has the result of files, which all tests share and none changes.
var parsed struct {
	set *token.FileSet
	all []file
}

func files(t *testing.T) (*token.FileSet, []file) {
	t.Helper()
	if parsed.all != nil {
		return parsed.set, parsed.all
	}
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatalf("finding the module's root: %v", err)
	}
	if _, err := os.Stat(filepath.Join(root, "go.mod")); err != nil {
		t.Fatalf("want go.mod three folders above this package: %v", err)
	}
	set := token.NewFileSet()
	var all []file
	err = filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, _ := filepath.Rel(root, path)
		rel = filepath.ToSlash(rel)
		if d.IsDir() {
			// Skip separate modules and folders that are not part of the project.
			if rel == "tests/peers" || d.Name() == "testdata" || d.Name() == "node_modules" || rel != "." && strings.HasPrefix(d.Name(), ".") {
				return fs.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(rel, ".go") {
			return nil
		}
		f, err := parser.ParseFile(set, path, nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		all = append(all, file{
			path: rel, dir: rel[:max(strings.LastIndex(rel, "/"), 0)], test: strings.HasSuffix(rel, "_test.go"),
			ast: f, size: set.Position(f.End()).Line,
		})
		return nil
	})
	if err != nil {
		t.Fatalf("parsing the module's Go files: %v", err)
	}
	if len(all) < 50 {
		t.Fatalf("only %d Go files found under %s, want at least 50", len(all), root)
	}
	parsed.set, parsed.all = set, all
	return set, all
}

func under(dir string, roots ...string) bool {
	return slices.ContainsFunc(roots, func(r string) bool { return dir == r || strings.HasPrefix(dir, r+"/") })
}

// Only the connecting code names raftarium's algorithm, so that a handout can omit it.
func TestOnlyWiringCodeImportsOurImplementation(t *testing.T) {
	_, all := files(t)
	for _, f := range all {
		if under(f.dir, "cmd", "tests", "kv/live", "raft/core", "kv/server", "kv/client") || f.test {
			continue
		}
		for _, imp := range f.ast.Imports {
			path, _ := strconv.Unquote(imp.Path.Value)
			switch strings.TrimPrefix(path, module) {
			case "raft/core", "kv/server", "kv/client":
				t.Errorf("%s imports %s; only cmd, tests and kv/live may, so that a student handout can omit our implementation", f.path, imp.Path.Value)
			}
		}
	}
}

var impureImports = []string{
	"math/rand", "math/rand/v2", "crypto/rand", "hash/maphash", "sync", "sync/atomic", "runtime", "os", "net",
	"net/http", "unsafe", "context", "log", "log/slog", "math", "math/big", "math/cmplx",
}

var clockNames = []string{"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker"}

// floatNames contains functions that compute in floating point without naming such a type.
var floatNames = []string{"ParseFloat", "FormatFloat", "AppendFloat", "Seconds", "Minutes", "Hours"}

// simulatedFolders hold the code that decides a run, a verdict or an answer.
var simulatedFolders = []string{
	"raft", "kv", "netsim", "internal/plaintext", "internal/rulename", "internal/sliceutil", "internal/words",
	"internal/teach/bug", "internal/teach/history", "internal/teach/lecture", "internal/teach/practice", "internal/teach/puzzle", "internal/teach/rulelesson",
}

// A run is a pure function of its configuration, its seed and its actions. Simulated code therefore
// has no clock, no goroutine, no global randomness and no floating point. The files listed here may
// use math for its integer limits, runtime for the line of a panic, and context in an interface.
// kv/live is no part of a run: it is the driver for real clocks, disks and sockets.
func TestSimulatedCodeUsesNothingNondeterministic(t *testing.T) {
	set, all := files(t)
	mathForLimits := []string{"netsim/sim.go", "netsim/cluster/blame/worker.go", "netsim/cluster/world.go", "netsim/cluster/check/internal/progress/run.go"}
	for _, f := range all {
		if f.test || !under(f.dir, simulatedFolders...) || under(f.dir, "kv/live") {
			continue
		}
		at := func(n ast.Node) string { p := set.Position(n.Pos()); return f.path + ":" + strconv.Itoa(p.Line) }
		for _, imp := range f.ast.Imports {
			path, _ := strconv.Unquote(imp.Path.Value)
			if slices.Contains(impureImports, path) && !(path == "math" && slices.Contains(mathForLimits, f.path)) &&
				!(path == "context" && (f.path == "kv/service.go" || f.path == "netsim/cluster/blame/lastchance.go")) &&
				!(path == "runtime" && (f.path == "netsim/cluster/panicstack.go" || f.path == "netsim/cluster/goexit.go")) {
				t.Errorf("%s imports %s, which is forbidden in simulated code because a seed must always give the same run", at(imp), path)
			}
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.GoStmt:
				t.Errorf("%s starts a goroutine, which is forbidden in simulated code because a seed must always give the same run", at(n))
			case *ast.SelectStmt, *ast.ChanType:
				t.Errorf("%s uses a channel, which is forbidden in simulated code because a seed must always give the same run", at(n))
			case *ast.BasicLit:
				if n.Kind == token.FLOAT || n.Kind == token.IMAG {
					t.Errorf("%s has the floating-point number %s, want only integers, so that runs are identical on all platforms", at(n), n.Value)
				}
			case *ast.Ident:
				if n.Name == "float64" || n.Name == "float32" {
					t.Errorf("%s uses %s, want only integers, so that runs are identical on all platforms", at(n), n.Name)
				}
			case *ast.SelectorExpr:
				if slices.Contains(floatNames, n.Sel.Name) {
					t.Errorf("%s computes in floating point: %s; want only integers, so that runs are identical on all platforms", at(n), n.Sel.Name)
				}
				if x, ok := n.X.(*ast.Ident); ok {
					if x.Name == "time" && slices.Contains(clockNames, n.Sel.Name) {
						t.Errorf("%s reads the clock: time.%s; want only virtual time in simulated code", at(n), n.Sel.Name)
					}
					if x.Name == "math" && !strings.HasPrefix(n.Sel.Name, "Max") && !strings.HasPrefix(n.Sel.Name, "Min") {
						t.Errorf("%s computes in floating point: math.%s; want only integers, so that runs are identical on all platforms", at(n), n.Sel.Name)
					}
				}
			}
			return true
		})
	}
}

func TestEveryExportedNameIsDocumented(t *testing.T) {
	set, all := files(t)
	for _, f := range all {
		if f.test {
			continue
		}
		missing := func(n ast.Node, name string) {
			t.Errorf("%s:%d: the exported name %s has no doc comment, want one", f.path, set.Position(n.Pos()).Line, name)
		}
		for _, decl := range f.ast.Decls {
			switch d := decl.(type) {
			case *ast.FuncDecl:
				if d.Name.IsExported() && d.Doc == nil && exportedReceiver(d) {
					missing(d, d.Name.Name)
				}
			case *ast.GenDecl:
				for _, spec := range d.Specs {
					switch s := spec.(type) {
					case *ast.TypeSpec:
						if s.Name.IsExported() && d.Doc == nil && s.Doc == nil && s.Comment == nil {
							missing(s, s.Name.Name)
						}
					case *ast.ValueSpec:
						for _, n := range s.Names {
							if n.IsExported() && d.Doc == nil && s.Doc == nil && s.Comment == nil {
								missing(s, n.Name)
							}
						}
					}
				}
			}
		}
	}
}

func exportedReceiver(d *ast.FuncDecl) bool {
	if d.Recv == nil || len(d.Recv.List) == 0 {
		return true
	}
	x := d.Recv.List[0].Type
	for {
		switch e := x.(type) {
		case *ast.StarExpr:
			x = e.X
		case *ast.IndexExpr:
			x = e.X
		case *ast.Ident:
			return e.IsExported()
		default:
			return true
		}
	}
}

package conventions

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// expectCallsOnlyIn reports each use of the functions outside the allowed files and folders, in the code that users run.
// allowed maps a path to the reason why it may use them. instead names the function that the others must call.
func expectCallsOnlyIn(t *testing.T, functions []string, allowed map[string]string, instead string) {
	t.Helper()
	set, all := files(t)
	used := map[string]bool{}
	for _, f := range all {
		if f.test || under(f.dir, "internal/testutil", "tests/internal", "tests/tools", "tests/bugs") {
			continue
		}
		for node := range ast.Preorder(f.ast) {
			name := qualifiedName(node)
			if !slices.Contains(functions, name) {
				continue
			}
			used[f.path] = true
			used[f.dir] = true
			if allowed[f.path] == "" && allowed[f.dir] == "" {
				t.Errorf("%v uses %s: call %s, or add the file to this test with a reason", set.Position(node.Pos()), name, instead)
			}
		}
	}
	for path := range allowed {
		if !used[path] {
			t.Errorf("%s no longer uses %s: remove it from this test", path, strings.Join(functions, " or "))
		}
	}
}

// qualifiedName returns a name such as os.Create, or "" for any other node.
func qualifiedName(node ast.Node) string {
	if selector, ok := node.(*ast.SelectorExpr); ok {
		if pkg, ok := selector.X.(*ast.Ident); ok {
			return pkg.Name + "." + selector.Sel.Name
		}
	}
	return ""
}

func TestStudentsCodeIsStartedInOneWay(t *testing.T) {
	const ourTool = "it starts raftarium itself or a tool, and not a student's code"
	expectCallsOnlyIn(t, []string{"exec.Command", "exec.CommandContext", "os.StartProcess", "syscall.Exec"}, map[string]string{
		"internal/host/studentcode": "the one way",

		"tests/exercises/finale/internal/program/processes.go": "the student's own program starts copies of itself",

		"cmd/demo":                        ourTool,
		"cmd/demo/internal/server":        ourTool,
		"cmd/raftarium/internal/checkout": ourTool,
		"cmd/raftarium/internal/serve":    ourTool,
		"cmd/raftarium/malloc_linux.go":   ourTool,
		"internal/host/gotool":            ourTool,
		"internal/host/webstart":          ourTool,
		"web/open.go":                     ourTool,
	}, "studentcode.Command")
}

func TestOutputsAreWrittenInOneWay(t *testing.T) {
	const (
		scratch  = "it writes into a temporary folder"
		newFiles = "it fills a new or empty folder"
		storage  = "it has its own protocol for durable writes"
	)
	expectCallsOnlyIn(t, []string{"os.WriteFile", "os.Create", "os.O_TRUNC"}, map[string]string{
		"internal/host/outfile": "the one way",

		"cmd/raftarium/internal/grade/builder.go":  scratch,
		"cmd/raftarium/internal/grade/grade.go":    scratch,
		"cmd/raftarium/internal/mitlab/build":      scratch,
		"cmd/raftarium/internal/mitlab/probe":      scratch,
		"cmd/raftarium/internal/mitlab/process.go": scratch,
		"tests/exercises/course/checkpoint.go":     scratch,
		"tests/exercises/course/prints.go":         scratch,
		"tests/exercises/course/rebuild.go":        scratch,
		"tests/exercises/lab/seeds.go":             scratch,
		"tests/exercises/lab/slowprints.go":        scratch,

		"cmd/raftarium/internal/handout/writer.go": newFiles,

		"kv/live/internal/record":                storage,
		"tests/exercises/finale/internal/driver": storage,
	}, "outfile.Replace")
}

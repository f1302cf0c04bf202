package docs

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

// promisedPackages are the packages that the manual tells another module to import.
var promisedPackages = []string{
	"raftarium/raft", "raftarium/kv", "raftarium/kv/live", "raftarium/tests/sim", "raftarium/tests/builtin",
	"raftarium/tests/suite", "raftarium/cmd/raftarium/command", "raftarium/cmd/raftarium/failure/pictures",
	"raftarium/netsim/cluster", "raftarium/netsim/cluster/check", "raftarium/netsim/cluster/hunt",
}

// exampleContext declares the names that the manual's examples leave to the reader.
const exampleContext = `
type node struct{ raft.Machine }
type client struct{ kv.Client }

var (
	t      *testing.T
	c      *sim.TestCluster
	code   cluster.Code
	seed   uint64
	out    *kv.ClientEffects
	server raft.ID
	id     kv.ClientID
	seq    uint64
	op     kv.Op
	try    uint32
	timing kv.ClientTiming
)
`

// namesInProse uses the promised names that the manual shows only in its sentences and tables. Packages raft, kv and
// sim are left to .ci/api.
const namesInProse = `
_ = cluster.Code{Raft: mine, Server: code.Server, Client: code.Client, Features: nil, Lacks: nil, Judged: code.Judged}
v := c.View()
s := v.Server(v.Leader().ID)
_ = []any{v.Servers, v.Verdict.Violations, v.Stats.Elections, v.Stats.Messages, v.Stats.Retries, s.Up, s.Paused, s.Raft}
var m cluster.MessageView = v.InFlight[0]
_ = []any{m.ID, m.From, m.To.Server, m.Payload}
_ = []any{check.Properties, check.Progress, check.ChangeEnds, check.ByPriority, (*check.Judge).Quick}
_ = []any{suite.RaftTests, suite.RaftSnapshotTests, suite.Tests, suite.ServiceTests, suite.SnapshotTests}
_ = []any{hunt.Trial{}.Dropped, hunt.Trial{}.Verdict.Violations}
_ = []any{live.NewClient, live.ClientConfig{}.Cluster, (*live.Client).Close, live.Serve, live.ServerConfig{}}
var _ kv.Service = (*live.Client)(nil)
`

// The book quotes our own code, and the test of package handout follows own-exercises.md.
func TestTheManualsGoExamplesCompile(t *testing.T) {
	slow.Test(t, "compiles the promised packages")
	pages, err := filepath.Glob(root + "/docs/*.md")
	if err != nil {
		t.Fatalf("listing the guides: %v", err)
	}
	reference, err := filepath.Glob(root + "/docs/reference/*.md")
	if err != nil {
		t.Fatalf("listing the reference pages: %v", err)
	}
	pages = append(append(pages, reference...), root+"/README.md")

	examples := map[string]string{"the names in the prose": namesInProse}
	goBlock := regexp.MustCompile("(?s)```go\n(.*?)```")
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatalf("reading a page: %v", err)
		}
		if name := filepath.Base(page); name != "own-exercises.md" {
			for i, block := range goBlock.FindAllStringSubmatch(string(text), -1) {
				examples[fmt.Sprintf("%s, example %d", name, i+1)] = block[1]
			}
		}
	}
	if len(examples) < 10 {
		t.Fatalf("found %d examples, want at least 10", len(examples))
	}

	set := token.NewFileSet()
	imports := compiledPackages(t, set)
	for name, example := range examples {
		file, err := parser.ParseFile(set, name, asGoFile(example), 0)
		if err != nil {
			t.Errorf("%v, in:\n%s", err, example)
			continue
		}
		config := types.Config{Importer: imports, Error: func(err error) {
			if !strings.Contains(err.Error(), "and not used") {
				t.Errorf("%v, in:\n%s", err, example)
			}
		}}
		_, _ = config.Check("main", set, []*ast.File{file}, nil) // config.Error gets the errors
	}
}

// asGoFile completes an example, which may hold a whole program, declarations, an interface's methods or statements.
func asGoFile(example string) string {
	if strings.HasPrefix(example, "package ") {
		return example
	}

	var b strings.Builder
	b.WriteString("package main\nimport \"testing\"\nimport \"time\"\n")
	for _, path := range promisedPackages {
		fmt.Fprintf(&b, "import %q\n", path)
	}
	b.WriteString(exampleContext)
	if !strings.Contains(example, "var mine") {
		b.WriteString("var mine raft.Implementation\n")
	}

	example = regexp.MustCompile(`(?m)^import .*`).ReplaceAllString(example, "")
	contract := regexp.MustCompile(`(?m)^Clone\(\) (\S+)`).FindStringSubmatch(example)
	switch {
	case regexp.MustCompile(`(?m)^func `).MatchString(example):
		b.WriteString(example)
	case contract != nil:
		fmt.Fprintf(&b, "type methods interface {\n%s}\nvar _ %s = methods(nil)\n", example, contract[1])
	default:
		fmt.Fprintf(&b, "func _() {\n%s}\n", example)
	}
	return b.String()
}

// compiledPackages compiles the promised packages, and returns an importer for them.
func compiledPackages(t *testing.T, set *token.FileSet) types.Importer {
	t.Helper()
	args := append([]string{"list", "-export", "-deps", "-f", "{{.ImportPath}}={{.Export}}", "testing"}, promisedPackages...)
	list := exec.CommandContext(t.Context(), "go", args...)
	list.Stderr = t.Output()
	out, err := list.Output()
	if err != nil {
		t.Fatalf("compiling the promised packages: %v", err)
	}

	files := map[string]string{}
	for line := range strings.Lines(string(out)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), "=")
		files[path] = file
	}
	return importer.ForCompiler(set, "gc", func(path string) (io.ReadCloser, error) { return os.Open(files[path]) })
}

package build

import (
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/host/cpu"
	"raftarium/internal/host/gotool"
	"raftarium/netsim/cluster/recording/tape"
)

// An overlay maps absolute paths in the student's tree to replacement contents. Ours holds the student's files with
// hooks added, the probe in place of the course's labrpc, and a test function that starts the probe.
//
// In the course's code, labrpc simulates the network and tester1 starts the servers. The 2026 tester runs each server
// as a separate process (a daemon) and talks to it through tester1/sockrpc. We replace the daemons and sockrpc to keep
// everything in one process.

// removedFile is the overlay value that hides a file from the compiler.
const removedFile = ""

// builder produces the overlay and flags for one build. It only reads the tree.
type builder struct {
	tree    *Tree
	options Options
}

// moduleOverlay returns a new overlay, with a go.mod if the tree has none.
func (b builder) moduleOverlay() map[string]string {
	files := map[string]string{}
	if b.tree.modFile == "" {
		files[filepath.Join(b.tree.Root, "go.mod")] = "module " + b.tree.importPrefix + "\n\ngo 1.21\n"
	}
	return files
}

// overlay returns the overlay for the test program.
func (b builder) overlay() (map[string]string, error) {
	files := b.moduleOverlay()
	observed := observedCode{service: b.tree.observedService(b.options.Package), rsm: slices.ContainsFunc(b.tree.importClosure(b.options.Package), isRSM)}
	for _, pkg := range b.tree.importClosure(b.options.Package) {
		if err := b.tree.syntaxError(pkg); err != nil {
			return nil, err
		}
		for _, f := range b.tree.files(pkg) {
			if isExcluded(pkg, f, b.options.Package) {
				files[f.path] = removedFile
			} else if f.err == nil {
				files[f.path] = b.rewrite(pkg, observed, f)
			}
		}
	}

	files[b.addedFile(b.options.Package, "test.go")] = b.entryPoint(b.options.Package)
	return files, b.addProbe(files, b.options.Probe)
}

// rewrite returns f's source with hooks inserted.
func (b builder) rewrite(pkg string, observed observedCode, f *file) string {
	r := newRewriter(b.tree, pkg, f)
	r.addImport(probeAlias, "labrpc")      // the probe stands in for labrpc
	r.declare("var _ %s.Loop", probeAlias) // keeps the import in use
	r.qualifyImports()
	commonHooks{r}.seedRandomSources()

	if !slices.Contains(computeOnly, pkg) {
		ast.Inspect(f.ast, commonHooks{r}.visit)
	}
	// Skip the course's files in the Raft package, or the Persister's raftstate would be mistaken for the role.
	if r.isStudentFile() && pkg == b.tree.Raft {
		ast.Inspect(f.ast, raftHooks{r}.visit)
		ast.Inspect(f.ast, commonHooks{r}.distinguishSeeds)
	}

	functionHooks{r, observed}.addAll()
	return r.text()
}

// isExcluded reports whether f, a file in pkg, is omitted from the tested package's program.
func isExcluded(pkg string, f *file, tested string) bool {
	replaced := pkg == "labrpc" || pkg == "tester1/sockrpc" || isDaemonFile(pkg, f)
	otherTest := f.isTest() && (pkg != tested || strings.HasSuffix(f.ast.Name.Name, "_test"))
	return replaced || otherTest
}

// addedFile returns the path for a file that we add to pkg.
func (b builder) addedFile(pkg, name string) string {
	return filepath.Join(b.tree.Root, pkg, job.Prefix+name)
}

// addProbe copies the probe and the packages that it imports into an overlay, because the student's module cannot
// import raftarium. In the module 6.5840, for example, raftarium/internal/host/cpu becomes 6.5840/labrpc/cpu.
func (b builder) addProbe(files map[string]string, probe fs.FS) error {
	labrpc := b.tree.importPrefix + "/labrpc"
	relocate := strings.NewReplacer(
		"\npackage probe", "\npackage labrpc",
		gotool.Module()+"/cmd/raftarium/internal/mitlab/", labrpc+"/", // job and turn
		gotool.Module()+"/netsim/cluster/recording/tape", labrpc+"/tape",
		gotool.Module()+"/internal/host/cpu", labrpc+"/cpu",
		"LABRPC", labrpc, // this placeholder and the next appear in our 2026 tester files
		"SOCKRPC", b.tree.importPrefix+"/tester1/sockrpc",
	)

	for _, part := range []struct {
		from         fs.FS
		pattern, pkg string
	}{
		{probe, "probe/*.go", "labrpc"},
		{probe, "job/*.go", "labrpc/job"},
		{probe, "turn/*.go", "labrpc/turn"},
		{tape.Source, "*.go", "labrpc/tape"},
		{cpu.Source, "*.go", "labrpc/cpu"},
	} {
		names, _ := fs.Glob(part.from, part.pattern) // the patterns are valid
		for _, name := range names {
			text, err := fs.ReadFile(part.from, name)
			if err != nil {
				return err
			}
			if !strings.HasSuffix(name, "_test.go") {
				files[b.addedFile(part.pkg, path.Base(name))] = relocate.Replace(withGoVersion(string(text)))
			}
		}
	}

	if b.tree.usesProcesses() {
		files[b.addedFile("tester1", "daemon.go")] = relocate.Replace(b.daemonSource())
		files[b.addedFile("tester1/sockrpc", "sockrpc.go")] = relocate.Replace(socketSource)
	}
	return nil
}

// daemonSource returns the file that replaces the tester's processes.
func (b builder) daemonSource() string {
	source := daemonTemplate
	if d := b.tree.findFunc("tester1", makesTesterClient); d != nil {
		source = strings.ReplaceAll(source, "newTesterClnt", d.Name.Name)
	}

	var addresses []string
	for _, f := range b.tree.files("tester1") {
		if !f.isTest() && !isDaemonFile("tester1", f) {
			addresses = append(addresses, connectionAddresses(f)...)
		}
	}
	return strings.ReplaceAll(source, "CONNECTIONS", strings.Join(addresses, ", "))
}

// withGoVersion adds a build constraint that enables Go 1.26, whatever the student's go.mod says.
func withGoVersion(text string) string {
	if rest, ok := strings.CutPrefix(text, "//go:build "); ok {
		return "//go:build go1.26 && " + rest
	}
	return "//go:build go1.26\n\n" + text
}

// entryPoint generates a test file that hands pkg's course tests to the probe:
//
//	func TestRaftariumLab(t *testing.T) {
//		probe.Main(t, map[string]func(*testing.T){"TestBasic": TestBasic})
//	}
//
// For the 2026 tester, it also registers the function that starts a server.
func (b builder) entryPoint(pkg string) string {
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }
	line("package %s", strings.TrimSuffix(b.tree.files(pkg)[0].ast.Name.Name, "_test"))
	line(`import "testing"`)
	line("import %s %q", probeAlias, b.tree.importPrefix+"/labrpc")
	if server := b.tree.findFunc(pkg, startsServerProcess); server != nil && b.tree.usesProcesses() {
		line("import %stester %q", job.Prefix, b.tree.importPrefix+"/tester1")
		line("func init() { %stester.RaftariumServer = %s }", job.Prefix, server.Name.Name)
	}
	line("func %s(t *testing.T) {", EntryPoint)
	line("%s.Main(t, map[string]func(*testing.T){", probeAlias)
	for _, name := range b.tree.tests(pkg) {
		line("%q: %s,", name, name)
	}
	return text.String() + "})\n}\n"
}

// startsServerProcess reports whether d starts a server process's services in the 2026 labs. Such a function has the
// type
//
//	func(*tester.TesterClnt, []*labrpc.ClientEnd, tester.Tgid, int, *tester.Persister) []any
func startsServerProcess(d *ast.FuncDecl) bool {
	return d.Recv == nil && d.Name.IsExported() && d.Type.Params.NumFields() == 5 &&
		strings.HasSuffix(types.ExprString(d.Type.Params.List[0].Type), ".TesterClnt")
}

// addTurns rewrites the overlay's files, including the probe's, to use package turn.
func (b builder) addTurns(overlay map[string]string) {
	c := newTypeChecker(b.tree)
	for _, name := range slices.Sorted(maps.Keys(overlay)) {
		rel, _ := filepath.Rel(b.tree.Root, name) // both are absolute
		f := &file{path: filepath.ToSlash(rel), text: overlay[name]}
		f.ast, f.err = parser.ParseFile(b.tree.fset, f.path, f.text, 0)
		if f.err == nil {
			pkg := path.Join(b.tree.importPrefix, path.Dir(f.path))
			c.files[pkg] = append(c.files[pkg], f)
		}
	}

	for pkg, files := range c.files {
		c.check(pkg)
		for _, f := range files {
			if !slices.Contains(withoutTurns, f.path) && !slices.Contains(withoutTurns, path.Dir(f.path)) {
				overlay[filepath.Join(b.tree.Root, f.path)] = c.rewrite(f)
			}
		}
	}
}

func (b builder) compilerFlags() []string {
	flags := []string{"-ldflags=-s -w"} // links faster
	if b.options.Race {
		flags = []string{"-race"}
	}

	// The hooks need generics. Go 1.21 has them, and is the last version with the old loop variable semantics.
	mod, _ := os.ReadFile(b.tree.modFile) // a tree without a go.mod counts as old
	if !atLeastGo121.Match(mod) {
		flags = append(flags, "-gcflags="+b.tree.importPrefix+"/...=-lang=go1.21")
	}
	return flags
}

// compilesUnchanged reports whether the package's tests compile without our replacements and hooks. Only the imports
// are rewritten, because a GOPATH tree has no module.
func (b builder) compilesUnchanged(ctx context.Context, tools toolchain) bool {
	files := b.moduleOverlay()
	for _, pkg := range b.tree.importClosure(b.options.Package) {
		for _, f := range b.tree.files(pkg) {
			if f.err == nil {
				r := newRewriter(b.tree, pkg, f)
				r.qualifyImports()
				files[f.path] = r.text()
			}
		}
	}

	dir, err := os.MkdirTemp(b.options.Temp, "unchanged")
	if err != nil {
		return false
	}
	overlay, _, err := writeOverlay(dir, files)
	if err != nil {
		return false
	}
	cmd, err := tools.command(ctx, b.tree.Root, "test", "-c", "-overlay", overlay, "-vet=off", "-o", filepath.Join(dir, "test.exe"), "./"+b.options.Package)
	if err != nil {
		return false
	}
	cmd.Env = append(cmd.Env, "GOTMPDIR="+dir)
	return cmd.Run() == nil
}

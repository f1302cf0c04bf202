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
	"raftarium/internal/cpu"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/web/gotool"
)

// An overlay maps absolute paths in the student's tree to the texts that the compiler gets instead. Ours has the
// student's files with hooks, the probe in the place of the course's labrpc, and a test function that starts the probe.
//
// Of the course's packages, labrpc simulates the network, and tester1 starts the servers. The tester of 2026 makes a
// process (a daemon) for each server, and reaches it through tester1/sockrpc. We replace both, to keep one process.

// removedFile is the text that hides a file from the compiler.
const removedFile = ""

// builder makes the overlay and the flags for one build. It only reads the tree.
type builder struct {
	tree    *Tree
	options Options
}

// moduleOverlay returns a new overlay, with a go.mod if the tree has none.
func (b builder) moduleOverlay() map[string]string {
	files := map[string]string{}
	if b.tree.modFile == "" {
		files[filepath.Join(b.tree.Root, "go.mod")] = "module " + b.tree.prefix + "\n\ngo 1.21\n"
	}
	return files
}

// overlay returns the overlay for the test program.
func (b builder) overlay() (map[string]string, error) {
	files := b.moduleOverlay()
	observed := observedCode{service: b.tree.observed(b.options.Package), rsm: slices.ContainsFunc(b.tree.closure(b.options.Package), isRSM)}
	for _, pkg := range b.tree.closure(b.options.Package) {
		if err := b.tree.syntax(pkg); err != nil {
			return nil, err
		}
		for _, f := range b.tree.files(pkg) {
			if isLeftOut(pkg, f, b.options.Package) {
				files[f.path] = removedFile
			} else if f.err == nil {
				files[f.path] = b.rewrite(pkg, observed, f)
			}
		}
	}

	files[b.addedFile(b.options.Package, "test.go")] = b.entryPoint(b.options.Package)
	return files, b.addProbe(files, b.options.Probe)
}

// rewrite returns the text of a file with its hooks.
func (b builder) rewrite(pkg string, observed observedCode, f *file) string {
	r := newRewriter(b.tree, pkg, f)
	r.addImport(hook, "labrpc")      // the probe takes the place of this package of the course
	r.declare("var _ %s.Loop", hook) // keeps the import in use
	r.completeImports()
	commonHooks{r}.seedRandomSources()

	if !slices.Contains(computeOnly, pkg) {
		ast.Inspect(f.ast, commonHooks{r}.visit)
	}
	// The course's files in the Raft's package are left out, or the Persister's raftstate would pass for the role.
	if r.own() && pkg == b.tree.Raft {
		ast.Inspect(f.ast, raftHooks{r}.visit)
	}

	functionHooks{r, observed}.addAll()
	return r.text()
}

// isLeftOut reports whether the test program of the package tested omits a file of pkg.
func isLeftOut(pkg string, f *file, tested string) bool {
	replaced := pkg == "labrpc" || pkg == "tester1/sockrpc" || isDaemonFile(pkg, f)
	otherTest := f.isTest() && (pkg != tested || strings.HasSuffix(f.ast.Name.Name, "_test"))
	return replaced || otherTest
}

// addedFile returns the path for one of our files in a package of the tree.
func (b builder) addedFile(pkg, name string) string {
	return filepath.Join(b.tree.Root, pkg, job.Prefix+name)
}

// addProbe copies the probe and the packages that it imports into an overlay, because the student's module cannot
// import raftarium. In the module 6.5840, for example, raftarium/internal/cpu becomes 6.5840/labrpc/cpu.
func (b builder) addProbe(files map[string]string, probe fs.FS) error {
	labrpc := b.tree.prefix + "/labrpc"
	relocate := strings.NewReplacer(
		"\npackage probe", "\npackage labrpc",
		gotool.Module()+"/cmd/raftarium/internal/mitlab/", labrpc+"/", // job and turn
		gotool.Module()+"/netsim/cluster/recording/tape", labrpc+"/tape",
		gotool.Module()+"/internal/cpu", labrpc+"/cpu",
		"LABRPC", labrpc, // this placeholder and the next are in the files for the tester of 2026
		"SOCKRPC", b.tree.prefix+"/tester1/sockrpc",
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
				files[b.addedFile(part.pkg, path.Base(name))] = relocate.Replace(withLanguage(string(text)))
			}
		}
	}

	if b.tree.processes() {
		files[b.addedFile("tester1", "daemon.go")] = relocate.Replace(b.daemonSource())
		files[b.addedFile("tester1/sockrpc", "sockrpc.go")] = relocate.Replace(socketSource)
	}
	return nil
}

// daemonSource returns the file that replaces the tester's processes.
func (b builder) daemonSource() string {
	source := daemonTemplate
	if d := b.tree.function("tester1", makesTesterClient); d != nil {
		source = strings.ReplaceAll(source, "newTesterClnt", d.Name.Name)
	}

	var addresses []string
	for _, f := range b.tree.files("tester1") {
		if !f.isTest() && !isDaemonFile("tester1", f) {
			addresses = append(addresses, connectionAddresses(f.ast)...)
		}
	}
	return strings.ReplaceAll(source, "CONNECTIONS", strings.Join(addresses, ", "))
}

// withLanguage lets a file use Go 1.26, whatever the student's go.mod says.
func withLanguage(text string) string {
	if rest, ok := strings.CutPrefix(text, "//go:build "); ok {
		return "//go:build go1.26 && " + rest
	}
	return "//go:build go1.26\n\n" + text
}

// entryPoint returns a test file that gives the course's tests of a package to the probe:
//
//	func TestRaftariumLab(t *testing.T) {
//		probe.Main(t, map[string]func(*testing.T){"TestBasic": TestBasic})
//	}
//
// For the tester of 2026, it also registers the function that starts a server.
func (b builder) entryPoint(pkg string) string {
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }
	line("package %s", strings.TrimSuffix(b.tree.files(pkg)[0].ast.Name.Name, "_test"))
	line(`import "testing"`)
	line("import %s %q", hook, b.tree.prefix+"/labrpc")
	if server := b.tree.function(pkg, startsProgram); server != nil && b.tree.processes() {
		line("import %stester %q", job.Prefix, b.tree.prefix+"/tester1")
		line("func init() { %stester.RaftariumServer = %s }", job.Prefix, server.Name.Name)
	}
	line("func %s(t *testing.T) {", EntryPoint)
	line("%s.Main(t, map[string]func(*testing.T){", hook)
	for _, name := range b.tree.tests(pkg) {
		line("%q: %s,", name, name)
	}
	return text.String() + "})\n}\n"
}

// startsProgram reports whether a function starts the services of a process, since 2026. It has the type
//
//	func(*tester.TesterClnt, []*labrpc.ClientEnd, tester.Tgid, int, *tester.Persister) []any
func startsProgram(d *ast.FuncDecl) bool {
	return d.Recv == nil && d.Name.IsExported() && d.Type.Params.NumFields() == 5 &&
		strings.HasSuffix(types.ExprString(d.Type.Params.List[0].Type), ".TesterClnt")
}

// addTurns rewrites the files of an overlay, those of the probe too, to use package turn.
func (b builder) addTurns(overlay map[string]string) {
	c := newChecker(b.tree)
	for _, name := range slices.Sorted(maps.Keys(overlay)) {
		rel, _ := filepath.Rel(b.tree.Root, name) // both are absolute
		f := &file{path: filepath.ToSlash(rel), text: overlay[name]}
		f.ast, f.err = parser.ParseFile(b.tree.set, f.path, f.text, 0)
		if f.err == nil {
			pkg := path.Join(b.tree.prefix, path.Dir(f.path))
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

	// The hooks need generics. Go 1.21 has them, and is the last version with the old loop variables.
	mod, _ := os.ReadFile(b.tree.modFile) // a tree without a go.mod counts as old
	if !atLeastGo121.Match(mod) {
		flags = append(flags, "-gcflags="+b.tree.prefix+"/...=-lang=go1.21")
	}
	return flags
}

// compilesUnchanged reports whether the tests of a package compile without our replacements and
// hooks. Only the imports change, because a tree from GOPATH has no module.
func (b builder) compilesUnchanged(ctx context.Context, tools toolchain) bool {
	files := b.moduleOverlay()
	for _, pkg := range b.tree.closure(b.options.Package) {
		for _, f := range b.tree.files(pkg) {
			if f.err == nil {
				r := newRewriter(b.tree, pkg, f)
				r.completeImports()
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

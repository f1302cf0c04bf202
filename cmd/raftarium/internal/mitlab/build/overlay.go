package build

import (
	"fmt"
	"go/ast"
	"go/types"
	"io/fs"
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

// moduleOverlay returns a new overlay, with a go.mod if the tree has none.
func (t *Tree) moduleOverlay() map[string]string {
	files := map[string]string{}
	if t.modFile == "" {
		files[filepath.Join(t.Root, "go.mod")] = "module " + t.prefix + "\n\ngo 1.21\n"
	}
	return files
}

// overlay returns the overlay for the test program of o.Package.
func (t *Tree) overlay(o Options) (map[string]string, error) {
	files := t.moduleOverlay()
	observed := observedCode{service: t.observed(o.Package), rsm: slices.ContainsFunc(t.closure(o.Package), isRSM)}
	for _, pkg := range t.closure(o.Package) {
		if err := t.syntax(pkg); err != nil {
			return nil, err
		}
		for _, f := range t.files(pkg) {
			if isLeftOut(pkg, f, o.Package) {
				files[f.path] = removedFile
			} else if f.err == nil {
				files[f.path] = t.rewrite(pkg, observed, f)
			}
		}
	}

	files[t.addedFile(o.Package, "test.go")] = t.entryPoint(o.Package)
	return files, t.addProbe(files, o.Probe)
}

// isLeftOut reports whether the test program of the package tested omits a file of pkg.
func isLeftOut(pkg string, f *file, tested string) bool {
	replaced := pkg == "labrpc" || pkg == "tester1/sockrpc" || isDaemonFile(pkg, f)
	otherTest := f.isTest() && (pkg != tested || strings.HasSuffix(f.ast.Name.Name, "_test"))
	return replaced || otherTest
}

// addedFile returns the path for one of our files in a package of the tree.
func (t *Tree) addedFile(pkg, name string) string { return filepath.Join(t.Root, pkg, job.Prefix+name) }

// addProbe copies the probe and the packages that it imports into an overlay, because the student's module cannot
// import raftarium. In the module 6.5840, for example, raftarium/internal/cpu becomes 6.5840/labrpc/cpu.
func (t *Tree) addProbe(files map[string]string, probe fs.FS) error {
	labrpc := t.prefix + "/labrpc"
	relocate := strings.NewReplacer(
		"\npackage probe", "\npackage labrpc",
		gotool.Module()+"/cmd/raftarium/internal/mitlab/", labrpc+"/", // job and turn
		gotool.Module()+"/netsim/cluster/recording/tape", labrpc+"/tape",
		gotool.Module()+"/internal/cpu", labrpc+"/cpu",
		"LABRPC", labrpc, // this placeholder and the next are in the files for the tester of 2026
		"SOCKRPC", t.prefix+"/tester1/sockrpc",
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
				files[t.addedFile(part.pkg, path.Base(name))] = relocate.Replace(withLanguage(string(text)))
			}
		}
	}

	if t.processes() {
		files[t.addedFile("tester1", "daemon.go")] = relocate.Replace(t.daemonSource())
		files[t.addedFile("tester1/sockrpc", "sockrpc.go")] = relocate.Replace(socketSource)
	}
	return nil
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
func (t *Tree) entryPoint(pkg string) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("package %s", strings.TrimSuffix(t.files(pkg)[0].ast.Name.Name, "_test"))
	line(`import "testing"`)
	line("import %s %q", hook, t.prefix+"/labrpc")
	if server := t.function(pkg, startsProgram); server != nil && t.processes() {
		line("import %stester %q", job.Prefix, t.prefix+"/tester1")
		line("func init() { %stester.RaftariumServer = %s }", job.Prefix, server.Name.Name)
	}
	line("func %s(t *testing.T) {", EntryPoint)
	line("%s.Main(t, map[string]func(*testing.T){", hook)
	for _, name := range t.tests(pkg) {
		line("%q: %s,", name, name)
	}
	return b.String() + "})\n}\n"
}

// startsProgram reports whether a function starts the services of a process, since 2026. It has the type
//
//	func(*tester.TesterClnt, []*labrpc.ClientEnd, tester.Tgid, int, *tester.Persister) []any
func startsProgram(d *ast.FuncDecl) bool {
	return d.Recv == nil && d.Name.IsExported() && d.Type.Params.NumFields() == 5 &&
		strings.HasSuffix(types.ExprString(d.Type.Params.List[0].Type), ".TesterClnt")
}

package build

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/cpu"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/web/gotool"
)

// EntryPoint is the test function that makes a run.
const EntryPoint = "TestRaftariumLab"

// Options configures a build.
type Options struct {
	Package string // the package whose tests the program contains
	Race    bool
	Probe   fs.FS  // has the folders probe, job and turn
	Temp    string // an existing folder for the overlay and the program
}

// Program is a compiled test program.
type Program struct {
	Path string
}

// CompileError has the compiler's messages, with file names relative to the root of the tree.
type CompileError struct {
	Messages string
	// Ours means that the replacements of raftarium cause the error, and not the student's code.
	Ours bool

	unknownTester bool // these replacements do not fit the course's own files
}

// Error returns the messages below a heading, without the control characters of quoted code.
func (e *CompileError) Error() string {
	heading := "the code does not compile:\n"
	if e.unknownTester {
		heading = "lab does not know this version of the course's tester:\n"
	} else if e.Ours {
		heading = "your code compiles with go test, but not with the parts that raftarium replaces:\n"
	}
	return heading + regexp.MustCompile(`[^\P{Cc}\n\t]`).ReplaceAllString(e.Messages, "\uFFFD")
}

// Build compiles the test program. It downloads nothing.
func (t *Tree) Build(ctx context.Context, o Options) (*Program, error) {
	var err error
	if o.Temp, err = filepath.Abs(o.Temp); err != nil { // the go command runs in another folder
		return nil, err
	}
	tools, err := findToolchain(ctx, t.Root)
	if err != nil {
		return nil, err
	}
	files, err := t.overlay(o)
	if err != nil {
		return nil, err
	}
	t.addTurns(files)
	overlay, backing, err := writeOverlay(o.Temp, files)
	if err != nil {
		return nil, err
	}
	p := &Program{Path: filepath.Join(o.Temp, "lab.test.exe")}
	args := []string{"test", "-c", "-overlay", overlay, "-vet=off", "-o", p.Path}
	if o.Race {
		args = append(args, "-race")
	} else {
		args = append(args, "-ldflags=-s -w")
	}
	// The hooks need generics. Go 1.21 is the last version with the old loop variables.
	if mod, _ := os.ReadFile(t.modFile); !regexp.MustCompile(`(?m)^go\s+1\.(2[1-9]|[3-9]\d)`).Match(mod) {
		args = append(args, "-gcflags="+t.prefix+"/...=-lang=go1.21")
	}
	cmd, err := tools.command(ctx, t.Root, append(args, "./"+o.Package)...)
	if err != nil {
		return nil, err
	}
	cmd.Env = append(cmd.Env, "GOTMPDIR="+o.Temp)
	if out, err := cmd.CombinedOutput(); err != nil {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		compilesUnchanged := func() bool { return t.compilesUnchanged(ctx, tools, o) }
		return nil, t.explain(cmp.Or(string(out), err.Error()), backing, compilesUnchanged)
	}
	return p, nil
}

// moduleOverlay returns a new overlay, with a go.mod if the tree has none.
func (t *Tree) moduleOverlay() map[string]string {
	files := map[string]string{}
	if t.modFile == "" {
		files[filepath.Join(t.Root, "go.mod")] = "module " + t.prefix + "\n\ngo 1.21\n"
	}
	return files
}

// overlay returns the new text of each changed file. "" removes a file.
func (t *Tree) overlay(o Options) (map[string]string, error) {
	files := t.moduleOverlay()
	add := func(pkg, name, text string) { files[filepath.Join(t.Root, pkg, job.Prefix+name)] = text }
	observed := observedCode{service: t.observed(o.Package), rsm: slices.ContainsFunc(t.closure(o.Package), isRSM)}
	for _, pkg := range t.closure(o.Package) {
		if err := t.syntax(pkg); err != nil {
			return nil, err
		}
		for _, f := range t.files(pkg) {
			switch {
			case pkg == "labrpc", pkg == "tester1/sockrpc", isDaemonFile(pkg, f),
				f.isTest() && (pkg != o.Package || strings.HasSuffix(f.ast.Name.Name, "_test")):
				files[f.path] = ""
			case f.err == nil:
				files[f.path] = t.rewrite(pkg, observed, f)
			}
		}
	}
	rpc := t.prefix + "/labrpc"
	adapt := strings.NewReplacer("\npackage probe", "\npackage labrpc", "LABRPC", rpc, "SOCKRPC", t.prefix+"/tester1/sockrpc",
		gotool.Module()+"/cmd/raftarium/internal/mitlab/", rpc+"/", gotool.Module()+"/netsim/cluster/recording/tape", rpc+"/tape",
		gotool.Module()+"/internal/cpu", rpc+"/cpu")
	for _, part := range []struct {
		from         fs.FS
		pattern, pkg string
	}{
		{o.Probe, "probe/*.go", "labrpc"},
		{o.Probe, "job/*.go", "labrpc/job"},
		{o.Probe, "turn/*.go", "labrpc/turn"},
		{tape.Source, "*.go", "labrpc/tape"},
		{cpu.Source, "*.go", "labrpc/cpu"},
	} {
		names, _ := fs.Glob(part.from, part.pattern) // the patterns are valid
		for _, name := range names {
			text, err := fs.ReadFile(part.from, name)
			if err != nil {
				return nil, err
			}
			if !strings.HasSuffix(name, "_test.go") {
				add(part.pkg, path.Base(name), adapt.Replace(withLanguage(string(text))))
			}
		}
	}
	if t.processes() {
		add("tester1", "daemon.go", adapt.Replace(t.daemonSource()))
		add("tester1/sockrpc", "sockrpc.go", adapt.Replace(socketSource))
	}
	add(o.Package, "test.go", t.entryPoint(o.Package))
	return files, nil
}

// withLanguage lets a file use Go 1.26, whatever the student's go.mod says.
func withLanguage(text string) string {
	if rest, ok := strings.CutPrefix(text, "//go:build "); ok {
		return "//go:build go1.26 && " + rest
	}
	return "//go:build go1.26\n\n" + text
}

func (t *Tree) entryPoint(pkg string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "package %s\nimport \"testing\"\nimport %s %q\n", strings.TrimSuffix(t.files(pkg)[0].ast.Name.Name, "_test"), hook, t.prefix+"/labrpc")
	if server := t.function(pkg, startsProgram); server != nil && t.processes() {
		fmt.Fprintf(&b, "import %stester %q\nfunc init() { %[1]stester.RaftariumServer = %[3]s }\n", job.Prefix, t.prefix+"/tester1", server.Name.Name)
	}
	fmt.Fprintf(&b, "func %s(t *testing.T) {\n%s.Main(t, map[string]func(*testing.T){\n", EntryPoint, hook)
	for _, name := range t.tests(pkg) {
		fmt.Fprintf(&b, "%q: %[1]s,\n", name)
	}
	return b.String() + "})\n}\n"
}

// startsProgram reports whether a function starts the services of a process, since 2026.
func startsProgram(d *ast.FuncDecl) bool {
	return d.Recv == nil && d.Name.IsExported() && d.Type.Params.NumFields() == 5 &&
		strings.HasSuffix(types.ExprString(d.Type.Params.List[0].Type), ".TesterClnt")
}

// writeOverlay returns the file for -overlay, and the original path of each file that backs it.
func writeOverlay(dir string, files map[string]string) (name string, backing map[string]string, err error) {
	replace, backing := map[string]string{}, map[string]string{}
	for original, text := range files {
		replace[original] = ""
		if text != "" {
			name := fmt.Sprintf("overlay%d.go", len(backing))
			replace[original], backing[name] = filepath.Join(dir, name), original
			if err := os.WriteFile(replace[original], []byte(text), 0o600); err != nil {
				return "", nil, err
			}
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	name = filepath.Join(dir, "overlay.json")
	return name, backing, cmp.Or(err, os.WriteFile(name, text, 0o600))
}

// explain turns the output of a failed build into an error. It calls compilesUnchanged only for an
// error of the compiler.
func (t *Tree) explain(out string, backing map[string]string, compilesUnchanged func() bool) error {
	// The hooks shift the columns, so these are omitted.
	place := regexp.MustCompile(`(^\s*| at )(.+?\.go):(\d+)(:\d+)?`)
	var lines []string
	var files []string // those that the messages name
	for line := range strings.Lines(out) {
		for _, m := range place.FindAllStringSubmatch(line, -1) {
			name := filepath.ToSlash(strings.TrimPrefix(cmp.Or(backing[filepath.Base(m[2])], m[2]), t.Root+string(filepath.Separator)))
			line = strings.Replace(line, m[0], m[1]+name+":"+m[3], 1)
			files = append(files, name)
		}
		if !strings.HasPrefix(line, "#") && !strings.HasPrefix(line, "FAIL") && !strings.HasPrefix(line, "go: downloading") && len(lines) < 20 {
			lines = append(lines, strings.NewReplacer(hook+".", "", turn+".", "", job.Prefix+"Make", "Make").Replace(line))
		}
	}
	text := strings.TrimSpace(strings.Join(lines, ""))
	inStudentCode := !all(files, job.OfCourse)
	switch {
	case strings.Contains(out, "requires cgo") || strings.Contains(out, "C compiler"):
		return errors.New("--race needs a C compiler on this system: install gcc, or leave out --race")
	case strings.Contains(out, "GOPROXY=off") || strings.Contains(out, "missing go.sum entry"):
		return fmt.Errorf("the lab needs a module that is not on this machine, and raftarium downloads nothing: run `go mod download all` in %s once\n%s", t.Root, text)
	case strings.Contains(out, "no required module provides"):
		text += "\n" + t.downloadAdvice(out)
	case strings.Contains(out, "inconsistent vendoring"):
		return fmt.Errorf("the folder vendor does not match go.mod: run `go mod vendor` in %s, or remove the folder", t.Root)
	case len(files) == 0:
		return fmt.Errorf("the go command fails:\n%s", text)
	case all(files, isAddedToTester):
		return unknownTester(text)
	case compilesUnchanged():
		if all(files, isInTester) {
			return unknownTester(text)
		}
		return &CompileError{Messages: text + "\n" + replacementAdvice(out), Ours: true}
	case !inStudentCode || strings.Contains(out, "labrpc."):
		text += "\nraftarium replaces labrpc, and needs the course's tester. If you changed labrpc, config.go or another file of the course, restore it."
	}
	return &CompileError{Messages: text}
}

// downloadAdvice returns the commands that add the modules which the output of a build misses.
func (t *Tree) downloadAdvice(out string) string {
	var missing []string
	for _, m := range regexp.MustCompile(`no required module provides package ([\w./~+-]+)`).FindAllStringSubmatch(out, -1) {
		missing = append(missing, m[1])
	}
	slices.Sort(missing)
	commands := "`go get " + strings.Join(slices.Compact(missing), " ") + "`"
	if t.modFile == "" {
		commands = "`go mod init " + t.prefix + "` and " + commands
	}
	return fmt.Sprintf("raftarium downloads nothing: run %s in %s once", commands, t.Root)
}

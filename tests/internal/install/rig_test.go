//go:build slow || platforms

// Package install tests the program as users get it: installed by the go command, from a checkout
// that no longer exists or from a git repository, and as the archive of a release. The tests of
// the README need the build tag "slow", and the others the tag "platforms".
package install

import (
	"bytes"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/reference"
)

const top = "../../.."

// goTest matches a block of a page that has a complete test.
var goTest = regexp.MustCompile("```go\n(import [^`]*func Test[^`]*)```")

// rig simulates a machine with its own home directory, and settings for the programs that run
// there.
type rig struct {
	t    *testing.T
	home string
	env  []string
	// settings contains the environment of the installed program only.
	settings []string
}

// newRig returns a machine that has only the caches of the go command.
func newRig(t *testing.T) *rig {
	t.Helper()
	r := &rig{t: t, home: testdir.For(t, "home"), env: os.Environ()}
	out, err := exec.CommandContext(t.Context(), "go", "env", "GOCACHE", "GOMODCACHE", "GOPROXY").Output()
	if err != nil {
		t.Fatalf("go env: %v", err)
	}
	values := strings.Split(string(out), "\n")
	r.set("GOCACHE="+values[0], "GOMODCACHE="+values[1], "GOPROXY="+values[2], "GOFLAGS=", "GOENV=off",
		"HOME="+r.home, "GIT_CONFIG_GLOBAL="+r.path("gitconfig"), "XDG_CACHE_HOME=", "XDG_CONFIG_HOME=", "LocalAppData="+r.home, "GOBIN="+r.path("bin"), "GOWORK=off", "DISPLAY=", "WAYLAND_DISPLAY=")
	return r
}

func (r *rig) set(env ...string) { r.env = append(r.env, env...) }

// path returns a path in the home directory.
func (r *rig) path(elements ...string) string {
	return filepath.Join(append([]string{r.home}, elements...)...)
}

// run runs a program in a folder and returns its output. The program must end with the given
// status.
func (r *rig) run(status int, dir, program string, args ...string) string {
	r.t.Helper()
	return r.runWith(r.env, status, dir, program, args...)
}

func (r *rig) runWith(env []string, status int, dir, program string, args ...string) string {
	r.t.Helper()
	cmd := exec.CommandContext(r.t.Context(), program, args...)
	cmd.Dir, cmd.Env = dir, env
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	err := cmd.Run()
	if cmd.ProcessState == nil || cmd.ProcessState.ExitCode() != status {
		r.t.Fatalf("%s %s: got exit status %d (error: %v), want %d; output:\n%s",
			filepath.Base(program), strings.Join(args, " "), cmd.ProcessState.ExitCode(), err, status, out.String())
	}
	return out.String()
}

// raftarium runs the installed program in an empty folder.
func (r *rig) raftarium(status int, args ...string) string {
	r.t.Helper()
	name := r.path("bin", "raftarium")
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	empty := r.path("empty")
	r.ok("creating an empty working folder", os.MkdirAll(empty, 0o755))
	return r.runWith(slices.Concat(r.env, r.settings), status, empty, name, args...)
}

func (r *rig) ok(step string, err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatalf("%s: %v", step, err)
	}
}

func (r *rig) write(name string, text []byte) {
	r.t.Helper()
	r.ok("creating a fixture's folder", os.MkdirAll(filepath.Dir(name), 0o755))
	r.ok("writing a fixture", os.WriteFile(name, text, 0o644))
}

// copy copies the files of the checkout to a folder, without git's own.
func (r *rig) copy(dir string) {
	r.t.Helper()
	r.ok("copying the checkout", fs.WalkDir(os.DirFS(top), ".", func(name string, d fs.DirEntry, err error) error {
		hidden := name != "." && name != ".ci" && strings.ContainsAny(path.Base(name)[:1], "._")
		switch {
		case err != nil:
			return err
		case d.IsDir() && hidden:
			return fs.SkipDir
		case hidden || !d.Type().IsRegular():
			return nil
		}
		text, err := os.ReadFile(filepath.Join(top, name))
		if err != nil {
			return err
		}
		r.write(filepath.Join(dir, name), text)
		if path.Dir(name) == ".ci" {
			return os.Chmod(filepath.Join(dir, name), 0o755)
		}
		return nil
	}))
}

// renamed returns a Go file with the imports of one module changed to those of another.
func renamed(t *testing.T, text []byte, old, module string) []byte {
	t.Helper()
	set := token.NewFileSet()
	f, err := parser.ParseFile(set, "", text, parser.ImportsOnly)
	if err != nil {
		t.Fatalf("parsing the imports of %q: %v", text, err)
	}
	for _, imp := range slices.Backward(f.Imports) {
		path, err := strconv.Unquote(imp.Path.Value)
		if err != nil {
			t.Fatalf("unquoting the import %s: %v", imp.Path.Value, err)
		}
		if below, ours := strings.CutPrefix(path+"/", old+"/"); ours {
			start, end := set.Position(imp.Path.Pos()).Offset, set.Position(imp.Path.End()).Offset
			path = strings.TrimSuffix(module+"/"+below, "/")
			text = slices.Concat(text[:start], []byte(strconv.Quote(path)), text[end:])
		}
	}
	return text
}

// submission writes the reference solution for exercise 1 as a submission from a checkout.
func (r *rig) submission() string {
	r.t.Helper()
	files, err := reference.Files(1, "main")
	if err != nil {
		r.t.Fatalf("getting the reference solution of exercise 1: %v", err)
	}
	dir := r.path("class", "alice")
	for name, text := range files {
		r.write(filepath.Join(dir, "01-election", name), text)
	}
	return dir
}

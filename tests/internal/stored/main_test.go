//go:build slow

package stored

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"raftarium/netsim/cluster"
	"raftarium/tests/bugs/catalog"
	"raftarium/tests/builtin"
)

// root is the module's root folder.
const root = "../../.."

// sharedSamples maps the names of samples that other packages also test to their files.
var sharedSamples = map[string]string{
	"futures/faults.txt":         "netsim/cluster/travel/testdata/format2-faults.txt",
	"futures/free-play.txt":      "netsim/cluster/travel/testdata/format2-free-play.txt",
	"lessons/commitment.txt":     "internal/teach/lecture/testdata/format3.txt",
	"recordings/commit-rule.txt": "netsim/cluster/recording/testdata/version1.rec.txt",
	"saved/found-by-a-hunt.txt":  "internal/testutil/testdata/hunted/truncate-on-conflict.txt",
}

// TestMain sets these paths.
var (
	sampleDir string // holds all samples as plain files, which tests must not change
	raftarium string // the program
)

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "raftarium-stored")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)

	sampleDir = filepath.Join(dir, "samples")
	raftarium = filepath.Join(dir, "raftarium.exe") // Windows needs the extension, and other systems ignore it
	if err := errors.Join(unpackSamples(sampleDir), build(raftarium, "./cmd/raftarium")); err != nil {
		log.Panic(err)
	}
	m.Run()
}

// unpackSamples copies testdata to dir, and unpacks each NAME.txtar into the folder NAME. Samples that txtar or an
// editor would change, such as binary files or text without a final newline, are stored loose in that folder.
func unpackSamples(dir string) error {
	if err := os.CopyFS(dir, os.DirFS("testdata")); err != nil {
		return err
	}
	archives, err := filepath.Glob(filepath.Join("testdata", "*.txtar"))
	if err != nil {
		return err
	}
	for _, name := range archives {
		archive, err := txtar.ParseFile(name)
		if err != nil {
			return err
		}
		folder := strings.TrimSuffix(filepath.Base(name), ".txtar")
		if err := txtar.Write(archive, filepath.Join(dir, folder)); err != nil {
			return err
		}
	}

	for name, source := range sharedSamples {
		data, err := os.ReadFile(filepath.Join(root, source))
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o666); err != nil {
			return err
		}
	}
	return nil
}

// build runs `go build` with args in the module's root, and writes the program to path.
func build(path string, args ...string) error {
	cmd := exec.Command("go", append([]string{"build", "-o", path}, args...)...)
	cmd.Dir = root
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%v: %w\n%s", cmd, err, out)
	}
	return nil
}

// ourCode returns the implementation that the raftarium program runs.
func ourCode() cluster.Code {
	code := builtin.Code()
	code.Bugs = catalog.Bugs()
	return code
}

func samplePath(name string) string { return filepath.Join(sampleDir, name) }

func hasSample(name string) bool {
	_, err := os.Stat(samplePath(name))
	return err == nil
}

func readSample(t *testing.T, name string) string {
	t.Helper()
	return readFile(t, samplePath(name))
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	must(t, err)
	return string(data)
}

// findSamples returns the names of the samples that match pattern. There must be at least one.
func findSamples(t *testing.T, pattern string) []string {
	t.Helper()
	names, err := fs.Glob(os.DirFS(sampleDir), pattern)
	if len(names) == 0 {
		t.Fatalf("no sample matches %s (error: %v)", pattern, err)
	}
	return names
}

// copySample returns a temporary copy of a sample folder.
func copySample(t *testing.T, name string) string {
	t.Helper()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS(samplePath(name))))
	return dir
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// result is the outcome of a command.
type result struct {
	status int
	stdout string
}

// run runs a program in the module's root. It logs the error output, which a failing test then shows.
func run(t *testing.T, program string, args ...string) result {
	t.Helper()
	var stdout, stderr bytes.Buffer
	cmd := exec.Command(program, args...)
	cmd.Dir = root
	cmd.Stdout = &stdout
	cmd.Stderr = &stderr
	if err := cmd.Run(); cmd.ProcessState == nil {
		t.Fatal(err)
	}
	if stderr.Len() > 0 {
		t.Logf("%q printed: %s", args, &stderr)
	}
	return result{status: cmd.ProcessState.ExitCode(), stdout: stdout.String()}
}

//go:build slow || platforms

package desktop

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
)

// built contains the folder of the programs, each of which is built once for all tests.
var built struct {
	sync.Mutex
	dir string
}

// build builds a command.
func build(t *testing.T, pkg string) string {
	t.Helper()
	built.Lock()
	defer built.Unlock()
	if built.dir == "" {
		dir, err := os.MkdirTemp("", "raftarium-desktop")
		if err != nil {
			t.Fatalf("creating the build folder: %v", err)
		}
		built.dir = dir
	}
	program := filepath.Join(built.dir, filepath.Base(pkg))
	if _, err := os.Stat(program); err == nil {
		return program
	}
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s -w", "-o", program, pkg).CombinedOutput(); err != nil {
		t.Fatalf("go build %s: %v\n%s", pkg, err, out)
	}
	return program
}

func TestMain(m *testing.M) {
	status := m.Run()
	if built.dir != "" {
		_ = os.RemoveAll(built.dir)
	}
	os.Exit(status)
}

const (
	command  = "../../../cmd/raftarium"
	exercise = "../../exercises/01-election"
)

//go:build slow

package browser

import (
	"bufio"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// commandFolder holds the program that buildCommand builds. TestMain creates and removes it.
var commandFolder string

// buildCommand returns the path of the program raftarium, because only that program makes the whole manual.
var buildCommand = sync.OnceValues(func() (string, error) {
	program := filepath.Join(commandFolder, "raftarium.exe")
	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", program, "../../../cmd/raftarium")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("go build: %w\n%s", err, out)
	}
	return program, nil
})

// A manualServer is a `raftarium web` that starts when a test first needs it.
type manualServer struct {
	args []string

	once    sync.Once
	process *exec.Cmd // nil unless it has started
	site    http.Handler
	err     error
}

// ourManual serves all tests that need no course of their own. TestMain stops it.
var ourManual = &manualServer{args: []string{"--source", "https://example.org/a/blob/main"}}

// await waits until the server is ready.
func (m *manualServer) await(t *testing.T) {
	t.Helper()
	m.once.Do(func() { m.err = m.start() })
	if m.err != nil {
		t.Fatalf("starting raftarium web: %v", m.err)
	}
}

// ServeHTTP answers from a cache in front of the server. Call await first.
func (m *manualServer) ServeHTTP(w http.ResponseWriter, r *http.Request) { m.site.ServeHTTP(w, r) }

func (m *manualServer) start() error {
	program, err := buildCommand()
	if err != nil {
		return err
	}
	web := exec.Command(program, append([]string{"web", "--no-open", "--addr", "127.0.0.1:0"}, m.args...)...)
	web.Stderr = os.Stderr
	out, err := web.StdoutPipe()
	if err != nil {
		return err
	}
	if err := web.Start(); err != nil {
		return err
	}
	m.process = web

	line, err := bufio.NewReader(out).ReadString('\n')
	address, found := strings.CutPrefix(strings.TrimSpace(line), "raftarium is at ")
	if !found {
		return fmt.Errorf(`it printed %q (error %v), want "raftarium is at ADDRESS"`, line, err)
	}
	server, err := url.Parse(address)
	if err != nil {
		return err
	}
	m.site = cacheInFrontOf(server)
	return nil
}

// stop ends the process. Its errors only mean that the process had ended already, or was killed.
func (m *manualServer) stop() {
	if m.process != nil {
		_ = m.process.Process.Kill()
		_ = m.process.Wait()
	}
}

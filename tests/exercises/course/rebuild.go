//go:build !js || !viz

package course

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"

	"raftarium/internal/host/gotool"
	"raftarium/tests/exercises/lab"
)

// withoutPrints returns a [lab.Process.Rebuild] callback for the exercise in dir, which also tells the student why it's
// rebuilding.
func withoutPrints(dir string, diag io.Writer) func(context.Context, string) (string, error) {
	return func(ctx context.Context, from string) (string, error) {
		fmt.Fprintln(diag, "note: a test took too long, perhaps because your code prints a lot; running it again without the printing")
		return rebuild(ctx, dir, from)
	}
}

// rebuild builds the exercise in dir, replacing the student's files with those in overlayDir. It writes the executable
// there too, and returns its path.
func rebuild(ctx context.Context, dir, overlayDir string) (string, error) {
	files, err := lab.StudentFiles(overlayDir)
	if err != nil {
		return "", err
	}
	replaced, err := lab.StudentFiles(dir)
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
	for _, name := range replaced {
		replace[name] = "" // hide the file, as a submission may not have one with this name
	}
	for _, name := range files {
		replace[filepath.Join(dir, filepath.Base(name))] = name
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(overlayDir, "overlay.json")
	if err := os.WriteFile(overlay, text, 0o666); err != nil {
		return "", err
	}

	program := filepath.Join(overlayDir, "program.exe")
	build, err := buildCommand(ctx, dir, "-overlay", overlay, "-o", program)
	if err != nil {
		return "", err
	}
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return program, nil
}

// buildCommand returns a `go build` command that runs in dir with extra flags. It copies this program's cgo and
// -trimpath settings, so that Go can reuse its build cache.
func buildCommand(ctx context.Context, dir string, flags ...string) (*exec.Cmd, error) {
	args := []string{"build", "-buildvcs=false", "-ldflags=-s -w"}
	var settings []string
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			switch s.Key {
			case "CGO_ENABLED":
				settings = append(settings, "CGO_ENABLED="+s.Value)
			case "-trimpath":
				args = append(args, "-trimpath="+s.Value)
			}
		}
	}
	return gotool.Command(ctx, dir, settings, append(args, flags...)...)
}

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

	"raftarium/tests/exercises/lab"
	"raftarium/web/gotool"
)

// withoutPrints returns the [lab.Process.Rebuild] for the exercise in dir. It tells the student the reason.
func withoutPrints(dir string, diag io.Writer) func(context.Context, string) (string, error) {
	return func(ctx context.Context, from string) (string, error) {
		fmt.Fprintln(diag, "note: a test took too long, perhaps because of your prints; it runs again without them")
		return rebuild(ctx, dir, from)
	}
}

// rebuild builds the program of the exercise in dir with the student's files from another folder. It
// returns the name of the program, which is in that folder.
func rebuild(ctx context.Context, dir, from string) (string, error) {
	files, err := lab.StudentFiles(from)
	if err != nil {
		return "", err
	}
	replaced, err := lab.StudentFiles(dir)
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
	for _, name := range replaced {
		replace[name] = "" // a submission need not have a file of this name
	}
	for _, name := range files {
		replace[filepath.Join(dir, filepath.Base(name))] = name
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(from, "overlay.json")
	if err := os.WriteFile(overlay, text, 0o666); err != nil {
		return "", err
	}

	program := filepath.Join(from, "program.exe")
	build, err := buildCommand(ctx, dir, "-overlay", overlay, "-o", program)
	if err != nil {
		return "", err
	}
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return program, nil
}

// buildCommand returns the command that builds the program in a folder again, with further flags. It
// repeats the settings of cgo and -trimpath with which this program was built, because only then can Go
// reuse the compiled packages.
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

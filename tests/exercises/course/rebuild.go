//go:build !js || !viz

package course

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"

	"raftarium/tests/exercises/lab"
	"raftarium/web/gotool"
)

// rebuild builds the program of the exercise in dir with the student's files from another folder. It
// returns the name of the program, which is in that folder.
func rebuild(ctx context.Context, dir, from string) (string, error) {
	files, err := lab.StudentFiles(from)
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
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
	build, err := gotool.Command(ctx, dir, sameCgo(), "build", "-buildvcs=false", "-ldflags=-s -w", "-overlay", overlay, "-o", program, ".")
	if err != nil {
		return "", err
	}
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return program, nil
}

// sameCgo returns the cgo setting of this program, so that another build of it can use the same
// compiled packages.
func sameCgo() []string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == "CGO_ENABLED" {
				return []string{"CGO_ENABLED=" + s.Value}
			}
		}
	}
	return nil
}

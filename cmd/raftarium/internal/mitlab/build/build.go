package build

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

// EntryPoint names the generated test function that performs a run.
const EntryPoint = "TestRaftariumLab"

// Options configures a build.
type Options struct {
	Package string // the package whose tests the program contains
	Race    bool
	Probe   fs.FS  // contains the probe, job and turn folders
	Temp    string // an existing folder for the overlay and the program
}

// Build compiles the test program and returns its path. It downloads nothing, and leaves the student's files unchanged:
// the go command reads our versions of them from an overlay. If the code does not compile, the error is a *CompileError.
func (t *Tree) Build(ctx context.Context, o Options) (program string, err error) {
	if o.Temp, err = filepath.Abs(o.Temp); err != nil { // the go command runs in another folder
		return "", err
	}
	tools, err := findToolchain(ctx, t.Root)
	if err != nil {
		return "", err
	}

	b := builder{tree: t, options: o}
	files, err := b.overlay()
	if err != nil {
		return "", err
	}
	b.addTurns(files)
	overlay, originalPaths, err := writeOverlay(o.Temp, files)
	if err != nil {
		return "", err
	}

	program = filepath.Join(o.Temp, "lab.test.exe")
	args := slices.Concat([]string{"test", "-c", "-overlay", overlay, "-vet=off", "-o", program}, b.compilerFlags(), []string{"./" + o.Package})
	cmd, err := tools.command(ctx, t.Root, args...)
	if err != nil {
		return "", err
	}
	cmd.Env = append(cmd.Env, "GOTMPDIR="+o.Temp)
	if out, err := cmd.CombinedOutput(); err != nil {
		if ctx.Err() != nil {
			return "", context.Cause(ctx)
		}
		compilesUnchanged := func() bool { return b.compilesUnchanged(ctx, tools) }
		failed := failedBuild{tree: t, output: cmp.Or(string(out), err.Error()), originalPaths: originalPaths}
		return "", failed.explain(compilesUnchanged)
	}
	return program, nil
}

// FillCache warms the build cache with the standard packages that a lab needs, so that the first Build is no slower
// than later ones. It compiles no student code.
func (t *Tree) FillCache(ctx context.Context, temp string) error {
	tools, err := findToolchain(ctx, t.Root)
	if err != nil {
		return err
	}
	cmd, err := tools.command(ctx, temp, append([]string{"build"}, standardPackages...)...)
	if err != nil {
		return err
	}
	return cmd.Run()
}

// atLeastGo121 matches a go.mod for Go 1.21 or later.
var atLeastGo121 = regexp.MustCompile(`(?m)^go\s+1\.(2[1-9]|[3-9]\d)`)

// writeOverlay writes the replacement files into dir and returns the file to pass to -overlay. originalPaths maps names
// like "overlay3.go", which can appear in compiler messages, to the files that they replace.
func writeOverlay(dir string, files map[string]string) (name string, originalPaths map[string]string, err error) {
	replace := map[string]string{}
	originalPaths = map[string]string{}
	for original, text := range files {
		if text == removedFile {
			replace[original] = ""
			continue
		}
		name := fmt.Sprintf("overlay%d.go", len(originalPaths))
		originalPaths[name] = original
		replace[original] = filepath.Join(dir, name)
		if err := os.WriteFile(replace[original], []byte(text), 0o600); err != nil {
			return "", nil, err
		}
	}

	text, err := json.Marshal(map[string]any{"Replace": replace})
	name = filepath.Join(dir, "overlay.json")
	return name, originalPaths, cmp.Or(err, os.WriteFile(name, text, 0o600))
}

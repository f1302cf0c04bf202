package web

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/usercache"
)

// A program that was built with replaced files serves a page with the same files.
func TestBuildUsesTheProgramsOverlay(t *testing.T) {
	slow.Test(t, "compiles the runtime for WebAssembly")
	usercache.Replace(t)
	root, err := FindModule(moduleName)
	if err != nil {
		t.Fatalf("finding the module %s: %v", moduleName, err)
	}
	dir := t.TempDir()
	other, overlay := filepath.Join(dir, "other.go"), filepath.Join(dir, "overlay.json")
	text, err := json.Marshal(map[string]any{"Replace": map[string]string{filepath.Join(root, "web", "testdata", "broken", "main.go"): other}})
	if err != nil {
		t.Fatalf("encoding the overlay: %v", err)
	}
	for name, text := range map[string][]byte{other: []byte("package main\n\nfunc main() { nameOfTheStudent() }\n"), overlay: text} {
		if err := os.WriteFile(name, text, 0o644); err != nil {
			t.Fatalf("writing the overlay's files: %v", err)
		}
	}
	o := Options{Module: moduleName, Package: moduleName + "/web/testdata/broken"}
	for overlaid, want := range map[bool]string{false: "undefinedName", true: "nameOfTheStudent"} {
		if overlaid {
			t.Setenv(SourceVariable, root)
			t.Setenv(OverlayVariable, overlay)
		} else {
			t.Setenv(SourceVariable, "")
		}
		if _, err := Build(t.Context(), o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("building testdata/broken (main.go overlaid: %v): got %v, want a compiler error that names %s", overlaid, err, want)
		}
	}
}

// The first go command of a build fails if Go is too old, for example.
func TestBuildErrorQuotesAToolchainThatIsTooOld(t *testing.T) {
	usercache.Replace(t)
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module x\n\ngo 1.999\n"), 0o644); err != nil {
		t.Fatalf("writing go.mod: %v", err)
	}
	t.Setenv("GOTOOLCHAIN", "local")
	_, err := Build(t.Context(), Options{Dir: dir, Package: "./program"})
	expect.Contains(t, "the error for go 1.999", fmt.Sprint(err), "./program could not be compiled", "1.999")
}

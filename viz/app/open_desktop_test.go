//go:build slow && !js

package app

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftarium/viz/app/shell"
)

// The window can open the files that it saves.
func TestScenarioFilesAreListed(t *testing.T) {
	h := &desktopHost{dir: t.TempDir()}
	if _, names, err := h.Scenarios(); err != nil || len(names) > 0 {
		t.Errorf("an empty folder has %q: %v", names, err)
	}
	for i, name := range []string{"old.raft", "new.TXT", "picture.png", "folder.txt"} {
		path := filepath.Join(h.dir, name)
		if name == "folder.txt" {
			if err := os.Mkdir(path, 0o700); err != nil {
				t.Fatal(err)
			}
			continue
		}
		if err := os.WriteFile(path, []byte("seed 7\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		at := time.Unix(int64(1000*i), 0)
		if err := os.Chtimes(path, at, at); err != nil {
			t.Fatal(err)
		}
	}
	saved, err := h.Save("run.txt", "seed 8\n")
	if err != nil {
		t.Fatal(err)
	}
	folder, names, err := h.Scenarios()
	if want := []string{"run.txt", "new.TXT", "old.raft"}; err != nil || !slices.Equal(names, want) {
		t.Errorf("%q are listed, want %q: %v", names, want, err)
	}
	if filepath.Join(folder, "run.txt") != saved {
		t.Errorf("the folder is %q, and Save wrote %q", folder, saved)
	}
	if f := h.ReadScenario("run.txt"); f != (shell.File{Name: "run.txt", Text: "seed 8\n"}) {
		t.Errorf("read %+v", f)
	}
	if f := h.ReadScenario("none.txt"); f.Err == nil {
		t.Error("a missing file has no error")
	}
	h.dir = filepath.Join(h.dir, "none")
	if _, _, err := h.Scenarios(); err == nil {
		t.Error("a missing folder has no error")
	}
}

func TestTwoWindowsShareTheSettingsFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "settings.json")
	a, b := &desktopHost{settingsPath: file}, &desktopHost{settingsPath: file}
	b.Store("settings", "light")
	a.Store("course", "lesson 1 is done")
	b.Store("settings", "dark")
	if course, settings := b.Load("course"), a.Load("settings"); course != "lesson 1 is done" || settings != "dark" {
		t.Errorf("got %q and %q", course, settings)
	}
}

//go:build slow && !js

package app

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/app/shell"
)

// The window can open the files that it saves.
func TestScenarioFilesAreListedNewestFirstAndCanBeRead(t *testing.T) {
	h := &desktopHost{dir: t.TempDir()}
	if _, names, err := h.Scenarios(); err != nil || len(names) > 0 {
		t.Errorf("in an empty folder, Scenarios() = %q, %v, want no names and no error", names, err)
	}
	for i, name := range []string{"old.raft", "new.TXT", "picture.png", "folder.txt"} {
		path := filepath.Join(h.dir, name)
		if name == "folder.txt" {
			if err := os.Mkdir(path, 0o700); err != nil {
				t.Fatalf("creating a folder named like a scenario: %v", err)
			}
			continue
		}
		if err := os.WriteFile(path, []byte("seed 7\n"), 0o600); err != nil {
			t.Fatalf("creating a file to list: %v", err)
		}
		at := time.Unix(int64(1000*i), 0)
		if err := os.Chtimes(path, at, at); err != nil {
			t.Fatalf("setting the modification time: %v", err)
		}
	}
	saved, err := h.Save("run.txt", "seed 8\n")
	if err != nil {
		t.Fatalf("saving run.txt: %v", err)
	}
	folder, names, err := h.Scenarios()
	if want := []string{"run.txt", "new.TXT", "old.raft"}; err != nil || !slices.Equal(names, want) {
		t.Errorf("Scenarios() = %q, %v, want %q (only scenario files, newest first) and no error", names, err, want)
	}
	expect.Equal(t, "the path that Save returns", saved, filepath.Join(folder, "run.txt"))
	expect.Equal(t, "ReadScenario(run.txt)", h.ReadScenario("run.txt"), shell.File{Name: "run.txt", Path: saved, Text: "seed 8\n"})
	if f := h.ReadScenario("none.txt"); f.Err == nil {
		t.Error("ReadScenario of a missing file succeeded, want an error")
	}
	h.dir = filepath.Join(h.dir, "none")
	if _, _, err := h.Scenarios(); err == nil {
		t.Error("Scenarios in a missing folder succeeded, want an error")
	}
}

func TestTwoWindowsShareTheSettingsFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "settings.json")
	a, b := &desktopHost{settingsPath: file}, &desktopHost{settingsPath: file}
	b.Store("settings", "light")
	a.Store("course", "lesson 1 is done")
	b.Store("settings", "dark")
	expect.Equal(t, "the course that window b loads after a stored it", b.Load("course"), "lesson 1 is done")
	expect.Equal(t, "the settings that window a loads after b stored them", a.Load("settings"), "dark")
}

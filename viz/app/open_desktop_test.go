//go:build slow && !js

package app

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/tests/builtin"
	"raftarium/viz/app/shell"
)

// The window can open the files that it saves.
func TestScenarioFilesAreListedNewestFirstAndCanBeRead(t *testing.T) {
	dir := t.TempDir()
	h := &desktopHost{saveDirs: []string{dir}}
	if _, names, err := h.Scenarios(); err != nil || len(names) > 0 {
		t.Errorf("in an empty folder, Scenarios() = %q, %v, want no names and no error", names, err)
	}
	for i, name := range []string{"old.raft", "new.TXT", "picture.png", "folder.txt"} {
		path := filepath.Join(dir, name)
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
	h.saveDirs[0] = filepath.Join(dir, "none")
	if _, _, err := h.Scenarios(); err == nil {
		t.Error("Scenarios in a missing folder succeeded, want an error")
	}
}

func TestTheFileListIncludesTheFoldersThatTheWindowStartedWith(t *testing.T) {
	working := t.TempDir()
	t.Chdir(working)
	course := filepath.Join(working, "course")
	if err := os.Mkdir(course, 0o700); err != nil {
		t.Fatalf("creating the course's folder: %v", err)
	}
	for _, path := range []string{"here.txt", "course/a.txt", "course/b.txt"} {
		if err := os.WriteFile(path, []byte("seed 7\n"), 0o600); err != nil {
			t.Fatalf("creating a file to list: %v", err)
		}
	}

	a, b := filepath.Join(course, "a.txt"), filepath.Join(course, "b.txt")
	for start, c := range map[string]struct {
		options Options
		want    []string
	}{
		"nothing":                      {Options{}, []string{"here.txt"}},
		"a file in the working folder": {Options{Path: "here.txt"}, []string{"here.txt"}},
		"a file in another folder":     {Options{Path: "course/a.txt"}, []string{a, b, "here.txt"}},
		"a course":                     {Options{Path: a, CoursePaths: map[string]string{"a": a, "b": b}}, []string{a, b, "here.txt"}},
	} {
		h := &desktopHost{saveDirs: []string{"."}, startDirs: foldersNamedIn(&c.options)}
		_, names, _ := h.Scenarios()
		slices.Sort(names)
		expect.DeepEqual(t, "the file list after starting with "+start, names, c.want)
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

func TestSaveFallsBackToAFolderThatItCanWrite(t *testing.T) {
	home := t.TempDir()
	documents := filepath.Join(home, "Documents")
	h := &desktopHost{saveDirs: []string{filepath.Join(home, "gone"), documents, home}}
	saved, _ := h.Save("run.txt", "seed 8\n")
	expect.Equal(t, "the path without a documents folder", saved, filepath.Join(home, "run.txt"))

	if err := os.Mkdir(documents, 0o700); err != nil {
		t.Fatalf("creating the documents folder: %v", err)
	}
	saved, _ = h.Save("run.txt", "seed 9\n")
	expect.Equal(t, "the path with a documents folder", saved, filepath.Join(documents, "run.txt"))
	_, names, _ := h.Scenarios()
	expect.DeepEqual(t, "the file list", names, []string{saved})
	expect.Equal(t, "the listed file's text", h.ReadScenario(saved).Text, "seed 9\n")
}

func TestEachImplementationHasItsOwnLastRun(t *testing.T) {
	ours, theirs := builtin.Code(), builtin.Code()
	theirs.Server.Name = "theirs"
	dir := filepath.Join(t.TempDir(), "runs")
	hostFor := func(code *cluster.Code) *desktopHost {
		return &desktopHost{runPath: filepath.Join(dir, runFileName(code))}
	}

	hostFor(&ours).StoreRun("our run")
	expect.Equal(t, "our last run", hostFor(&ours).LoadRun(), "our run")
	expect.Equal(t, "their last run", hostFor(&theirs).LoadRun(), "")
	hostFor(&ours).StoreRun("")
	expect.Equal(t, "our last run after its removal", hostFor(&ours).LoadRun(), "")
}

// missingPath is what Ebitengine makes of a dropped link under X11.
type missingPath string

func (p missingPath) Open(string) (fs.File, error) {
	return nil, &fs.PathError{Op: "stat", Path: string(p), Err: fs.ErrNotExist}
}

func TestADroppedLinkIsRecoveredFromItsPath(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "C#")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatalf("creating the working folder: %v", err)
	}
	t.Chdir(dir)
	for path, want := range map[string]string{
		dir + "/http:/127.0.0.1:8777/#lesson-1":                  "lesson-1",
		dir + "/https:/example.org/#s=loss 5%\n&select=server/2": "s=loss%205%25%0A&select=server/2",
		"/srv/site/index.html#at=1s":                             "at=1s",
	} {
		expect.DeepEqual(t, "the drop of "+path, readDrop(missingPath(path)), []shell.File{{Name: "The link", Text: link.DefaultPage + "#" + want}})
	}
	if files := readDrop(missingPath(dir + "/gone.txt")); len(files) != 1 || files[0].Err == nil {
		t.Errorf("the drop of a missing file gives %+v, want an error", files)
	}
}

func TestADropOfTwoFilesReadsTheFirstAndSaysSo(t *testing.T) {
	dropped := fstest.MapFS{"a.txt": {Data: []byte("seed 1")}}
	expect.DeepEqual(t, "the drop of one file", readDrop(dropped), []shell.File{{Name: "a.txt", Text: "seed 1"}})

	dropped["b.txt"] = &fstest.MapFile{}
	expect.DeepEqual(t, "the drop of two files", readDrop(dropped), []shell.File{{Name: "a.txt", Text: "seed 1", HasCompanions: true}})
}

package sim

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"raftarium/internal/testutil/expect"
)

// runLikeGoTest runs an inner test as package testing does: on its own goroutine, and with its cleanup deferred.
func runLikeGoTest(log *recorder, test func()) {
	var inner sync.WaitGroup
	inner.Go(func() {
		defer func() { _ = recover() }()
		defer func() { log.cleanup() }()
		test()
	})
	inner.Wait()
}

// savedRuns returns the scenario files in a folder.
func savedRuns(t *testing.T, dir string) (names []string) {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatalf("listing the saved runs: %v", err)
	}
	for _, file := range files {
		if filepath.Ext(file.Name()) == ".raft" {
			names = append(names, file.Name())
		}
	}
	return names
}

// emptyTempFolder redirects the temporary folder to a new one, which it returns.
func emptyTempFolder(t *testing.T) string {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir) // for Windows
	return dir
}

func TestOnlyAPanicThatEndsTheTestSavesItsRun(t *testing.T) {
	for _, c := range []struct {
		name  string
		steps func(*TestCluster)
		saved int
	}{
		{"a nil pointer", func(c *TestCluster) { c.Crash(c.View().Leader().ID) }, 1},
		{"a panic in a condition", func(c *TestCluster) { c.Until(func() bool { panic("mine") }) }, 1},
		{"a recovered panic", func(*TestCluster) {
			defer func() { _ = recover() }()
			panic("mine")
		}, 0},
		{"a skip after a recovered panic", func(*TestCluster) {
			defer func() {
				_ = recover()
				runtime.Goexit()
			}()
			panic("mine")
		}, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := emptyTempFolder(t)
			log := new(recorder)
			runLikeGoTest(log, func() { c.steps(Test(log)) })

			expect.Len(t, "the saved runs", savedRuns(t, dir), c.saved)
			expect.Equal(t, fmt.Sprintf("the commands in the log %q that open the run", log), strings.Count(log.String(), "\n  open "), c.saved)
		})
	}
}

// recorderWithArtifacts is a recorder with the ArtifactDir method of testing.T.
type recorderWithArtifacts struct {
	*recorder
	dir string
}

func (r recorderWithArtifacts) ArtifactDir() string { return r.dir }

func TestTheArtifactsFlagChoosesTheFolderOfASavedRun(t *testing.T) {
	artifacts := flag.Lookup("test.artifacts").Value
	original := artifacts.String()
	setFlag := func(value string) {
		if err := artifacts.Set(value); err != nil {
			t.Fatalf("setting -artifacts to %s: %v", value, err)
		}
	}
	defer setFlag(original)

	for value, inArtifacts := range map[string]int{"true": 1, "false": 0} {
		setFlag(value)
		temp := emptyTempFolder(t)
		log := recorderWithArtifacts{new(recorder), t.TempDir()}
		Test(log)
		log.Errorf("an assertion of the user")
		log.cleanup()

		expect.Len(t, "-artifacts="+value+": the runs in ArtifactDir", savedRuns(t, log.dir), inArtifacts)
		expect.Len(t, "-artifacts="+value+": the runs in the temporary folder", savedRuns(t, temp), 1-inArtifacts)
	}
}

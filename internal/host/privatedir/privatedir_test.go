package privatedir

import (
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
)

func mustMake(t *testing.T, path string) string {
	t.Helper()
	dir, err := Make(path)
	if err != nil {
		t.Fatalf("Make(%q): %v", path, err)
	}
	return dir
}

func TestAFolderIsReusedWithItsFiles(t *testing.T) {
	path := filepath.Join(t.TempDir(), "runs")
	file := filepath.Join(mustMake(t, path), "failure.raft")
	if err := os.WriteFile(file, nil, 0o666); err != nil {
		t.Fatalf("writing into the new folder: %v", err)
	}

	expect.Equal(t, "the folder at the second call", mustMake(t, path), path)
	if _, err := os.Stat(file); err != nil {
		t.Errorf("after the second call: %v, want the earlier file", err)
	}
}

func TestAFileOrLinkInTheWayIsSkipped(t *testing.T) {
	path := filepath.Join(t.TempDir(), "runs")
	if err := os.WriteFile(path, nil, 0o666); err != nil {
		t.Fatalf("writing the file: %v", err)
	}
	expect.Equal(t, "the folder beside a file", mustMake(t, path), path+"-2")

	path = filepath.Join(t.TempDir(), "runs")
	testdir.Link(t, t.TempDir(), path)
	testdir.Link(t, "missing", path+"-2")
	expect.Equal(t, "the folder beside two links", mustMake(t, path), path+"-3")
	expect.Equal(t, "that folder at the second call", mustMake(t, path), path+"-3")
}

func TestAMissingParentIsCreated(t *testing.T) {
	path := filepath.Join(t.TempDir(), "missing", "runs")
	expect.Equal(t, "the folder", mustMake(t, path), path)
}

func TestAPathTakenAfterItWasChosenIsRefused(t *testing.T) {
	dir := Choose(filepath.Join(t.TempDir(), "runs"))
	testdir.Link(t, t.TempDir(), dir)

	if err := Create(dir); err == nil {
		t.Error("Create accepted a link, want an error")
	}
}

//go:build slow && unix

package build

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAPackageNameTakesItsLetterCaseFromTheDisk(t *testing.T) {
	tree := Tree{Root: t.TempDir()}
	if err := os.Mkdir(filepath.Join(tree.Root, "raft"), 0o777); err != nil {
		t.Fatalf("creating the package's folder: %v", err)
	}
	// The link imitates a file system that ignores case.
	typed := filepath.Join(tree.Root, "Raft")
	if err := os.Symlink("raft", typed); err != nil && !os.IsExist(err) {
		t.Fatalf("linking Raft to raft: %v", err)
	}
	if got := tree.packageIn(typed); got != "raft" {
		t.Errorf("packageIn(%q) = %q, want \"raft\", as the folder is spelled on disk", typed, got)
	}
}

package testdir

import (
	"os"
	"path/filepath"
	"testing"
)

func TestFolderIsReusedEmptyAfterItsTestEnds(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	t.Setenv("TMP", temp) // for Windows

	var first string
	t.Run("an earlier test", func(t *testing.T) {
		first = For(t, "lab")
		if err := os.WriteFile(filepath.Join(first, "raft.go"), nil, 0o600); err != nil {
			t.Fatalf("leaving a file in the folder: %v", err)
		}
		if second := For(t, "lab"); second == first {
			t.Errorf("For returned %s twice, want another folder while it is in use", first)
		}
	})

	if got := For(t, "lab"); got != first {
		t.Fatalf("folder after the earlier test ended: got %s, want %s again", got, first)
	}
	if files, err := os.ReadDir(first); err != nil || len(files) > 0 {
		t.Errorf("the reused folder holds %v (error %v), want it emptied", files, err)
	}
}

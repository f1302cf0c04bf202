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
			t.Fatal(err)
		}
		if second := For(t, "lab"); second == first {
			t.Errorf("got %s twice, want another folder while it is in use", first)
		}
	})

	if got := For(t, "lab"); got != first {
		t.Fatalf("folder after the earlier test ended: got %s, want %s again", got, first)
	}
	if files, err := os.ReadDir(first); err != nil || len(files) > 0 {
		t.Errorf("got the files %v and the error %v, want an empty folder", files, err)
	}
}

package course

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

func TestASaveCountsOnlyWhenTheFolderHasSettled(t *testing.T) {
	old := folderState{"node.go": {checksum: 1}}
	saved := folderState{"node.go": {checksum: 2}}
	// An editor renames the old file away, creates an empty one, and then fills it.
	states := []folderState{old, old, {}, {"node.go": {}}, saved, saved}

	polls := make(chan time.Time, len(states))
	for range states {
		polls <- time.Time{}
	}
	read := func() folderState {
		now := states[0]
		states = states[1:]
		return now
	}
	if got := awaitSave(t.Context(), old, read, polls); !maps.Equal(got, saved) {
		t.Errorf("after an editor removes, recreates and fills node.go, awaitSave returns the folder's state %+v, want the settled state %+v", got, saved)
	}
}

func TestTheWaitForASaveEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	old := folderState{"node.go": {checksum: 1}}
	if got := awaitSave(ctx, old, nil, nil); !maps.Equal(got, old) {
		t.Errorf("a cancelled awaitSave returns the folder's state %+v, want the old state %+v", got, old)
	}
}

func TestOnlyChangesOfTheStudentsFilesCount(t *testing.T) {
	dir := t.TempDir()
	sameTime := time.Unix(1_000_000_000, 0)
	write := func(name, text string) {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatalf("writing a student's file: %v", err)
		}
		if err := os.Chtimes(path, sameTime, sameTime); err != nil {
			t.Fatalf("resetting the modification time: %v", err)
		}
	}
	for _, name := range []string{"node.go", "kept.go", "removed.go"} {
		write(name, "a")
	}
	before := readFolderState(dir)

	for _, name := range []string{"node.go", "added.go", ".#node.go", "node.go~", "node.go.swp", "README.md"} {
		write(name, "b")
	}
	if err := os.Remove(filepath.Join(dir, "removed.go")); err != nil {
		t.Fatalf("removing a student's file: %v", err)
	}
	got := readFolderState(dir).changedSince(before)
	if want := []string{"added.go", "node.go", "removed.go"}; !slices.Equal(got, want) {
		t.Errorf("got the changed files %q, want %q (editors' temporary files and README.md don't count)", got, want)
	}
}

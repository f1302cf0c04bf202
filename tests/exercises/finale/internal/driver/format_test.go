package driver

import (
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// Students keep their data folders, so every later driver must open this one. Never write the sample again.
func TestADataFolderOfFormat1Opens(t *testing.T) {
	folder := t.TempDir()
	if err := os.CopyFS(folder, os.DirFS("testdata/format-1")); err != nil {
		t.Fatalf("copying testdata/format-1: %v", err)
	}

	want := raft.Save{
		State:    raft.HardState{Term: 2, Vote: 3},
		Snapshot: &raft.Snapshot{Index: 2, Term: 1, Data: []byte("ab")},
		From:     1,
		Entries:  []raft.Entry{{Index: 3, Term: 1, Data: []byte("c")}, {Index: 4, Term: 2, Data: []byte("d")}},
	}
	disk := mustOpen(t, filepath.Join(folder, "s1"))
	expect.DeepEqual(t, "s1's snapshot in testdata/format-1", disk.Saved.Snapshot, want.Snapshot)
	disk.Saved.Snapshot, want.Snapshot = nil, nil // they would print as addresses
	expect.DeepEqual(t, "s1's state and log in testdata/format-1", disk.Saved, want)
	expect.Equal(t, "s1's last write was cut off", disk.CutOff, false)
	if id, err := newClientID(filepath.Join(folder, "clients")); id != 2 || err != nil {
		t.Errorf("a new client gets the ID %v (error %v), want c2, because the sample has used c1", id, err)
	}
}

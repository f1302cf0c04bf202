//go:build unix

package privatedir

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
)

func TestOnlyTheOwnerHasAccess(t *testing.T) {
	fresh := filepath.Join(t.TempDir(), "runs")
	expect.Equal(t, "a new folder's permissions", testdir.Permissions(t, mustMake(t, fresh)), ownerOnly)

	for _, before := range []fs.FileMode{0o755, 0o777, 0o750, 0o500, 0} {
		dir := t.TempDir()
		testdir.Chmod(t, dir, before)

		expect.Equal(t, "the folder that was "+before.String(), mustMake(t, dir), dir)
		expect.Equal(t, "the permissions that were "+before.String(), testdir.Permissions(t, dir), ownerOnly)
	}
}

func TestAnotherUsersFolderIsLeftAlone(t *testing.T) {
	taken := t.TempDir()
	testdir.Chmod(t, taken, 0o777)

	dir := chooseFor(os.Geteuid()+1, taken)

	expect.Equal(t, "the second user's folder", dir, taken+"-2")
	expect.Equal(t, "the first user's permissions", testdir.Permissions(t, taken), 0o777)
}

func TestAnotherUsersFileIsNotReused(t *testing.T) {
	taken := mustWriteNew(t, filepath.Join(t.TempDir(), "a.raft"), "text")

	file, err := writeNewFor(os.Geteuid()+1, taken, []byte("text"))

	if err != nil {
		t.Fatalf("writing beside %s: %v", taken, err)
	}
	expect.Equal(t, "the file", filepath.Base(file), "a-2.raft")
}

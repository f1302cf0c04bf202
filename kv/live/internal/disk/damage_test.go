//go:build unix

package disk

import (
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"go.etcd.io/bbolt"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// openFilled returns a Disk whose log spans several pages, and its database file.
func openFilled(t *testing.T) (*Disk, *os.File) {
	d, _, err := Open(t.TempDir())
	noError(t, "opening an empty folder", err)
	noError(t, "writing 500 entries", d.Write([]raft.Save{{From: 1, Entries: entries(1, 500, 1)}}))
	file, err := os.OpenFile(filepath.Join(d.dir, dbName), os.O_WRONLY, 0)
	noError(t, "opening the database file", err)
	t.Cleanup(func() { file.Close() })
	return d, file
}

func TestTruncationFailsTheNextWriteAndCloseReturns(t *testing.T) {
	for size := int64(0); size < 8*pageSize; size += pageSize - 1 {
		t.Run(fmt.Sprintf("truncated to %d bytes", size), func(t *testing.T) {
			d, file := openFilled(t)
			noError(t, "truncating the database", file.Truncate(size))
			expect.Contains(t, "error from the next Write", fmt.Sprint(d.Write([]raft.Save{{From: 501, Entries: entries(501, 1, 1)}})), "raft.db was truncated")
			d.Close()
		})
	}
}

func TestCloseReturnsAfterAPanicInBbolt(t *testing.T) {
	const advice = "If it finds the folder damaged, replace it"
	for pages := range int64(4) {
		t.Run(fmt.Sprintf("truncated to %d pages", pages), func(t *testing.T) {
			d, file := openFilled(t)
			expect.Contains(t, "error from an update that truncates the database", fmt.Sprint(d.update(func(*bbolt.Bucket) error { return file.Truncate(pages * pageSize) })), advice)
			d.Close()
		})
	}

	// Without valid meta pages, bbolt panics before it returns a transaction to roll back.
	d, file := openFilled(t)
	_, err := file.Write(make([]byte, 2*pageSize))
	noError(t, "zeroing the meta pages", err)
	expect.Contains(t, "error from a Write with zeroed meta pages", fmt.Sprint(d.Write(nil)), advice)
	d.Close()
}

func TestFailedMmapErrorNamesTheMemoryLimit(t *testing.T) {
	fromBbolt := fmt.Errorf("mmap allocate error: %s", syscall.ENOMEM)
	expect.Contains(t, "error for bbolt's mmap failing with ENOMEM", fmt.Sprint(new(Disk).writeError(fromBbolt)), "virtual memory limit")
}

//go:build unix

package disk

import (
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"go.etcd.io/bbolt"

	"raftarium/kv/live/internal/livetest"
	"raftarium/raft"
)

// openFilled returns a Disk whose log spans several pages, and its database file.
func openFilled(t *testing.T) (*Disk, *os.File) {
	d, _, err := Open(t.TempDir())
	noError(t, "opening an empty folder", err)
	noError(t, "writing 500 entries", d.Write([]raft.Save{{From: 1, Entries: entries(1, 500, 1)}}))
	file, err := os.OpenFile(filepath.Join(d.dir, dbName), os.O_WRONLY, 0)
	must(t, err)
	t.Cleanup(func() { file.Close() })
	return d, file
}

func TestTruncationFailsTheNextWriteAndCloseReturns(t *testing.T) {
	for size := int64(0); size < 8*pageSize; size += pageSize - 1 {
		t.Run(fmt.Sprintf("truncated to %d bytes", size), func(t *testing.T) {
			d, file := openFilled(t)
			must(t, file.Truncate(size))
			livetest.WantError(t, d.Write([]raft.Save{{From: 501, Entries: entries(501, 1, 1)}}), "raft.db was truncated")
			d.Close()
		})
	}
}

func TestCloseReturnsAfterAPanicInBbolt(t *testing.T) {
	const advice = "If it finds the folder damaged, replace it"
	for pages := range int64(4) {
		t.Run(fmt.Sprintf("truncated to %d pages", pages), func(t *testing.T) {
			d, file := openFilled(t)
			livetest.WantError(t, d.update(func(*bbolt.Bucket) error { return file.Truncate(pages * pageSize) }), advice)
			d.Close()
		})
	}

	// Without valid meta pages, bbolt panics before it returns a transaction to roll back.
	d, file := openFilled(t)
	_, err := file.Write(make([]byte, 2*pageSize))
	must(t, err)
	livetest.WantError(t, d.Write(nil), advice)
	d.Close()
}

func TestFailedMmapErrorNamesTheMemoryLimit(t *testing.T) {
	fromBbolt := fmt.Errorf("mmap allocate error: %s", syscall.ENOMEM)
	livetest.WantError(t, new(Disk).writeError(fromBbolt), "virtual memory limit")
}

//go:build unix

package disk

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"syscall"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/litter"
	"raftarium/raft"
)

// cache knows the worst state in which a power failure can leave a folder: it has only the names
// of its last sync, snapshots have only their synced bytes, and deleted ones are gone. bbolt
// syncs the contents of the database itself.
type cache struct {
	t     *testing.T
	dir   string
	names string // a folder of hard links
	sizes map[string]int64
}

func (c *cache) synced(path string) {
	info, err := os.Stat(path)
	if noError(c.t, "inspecting a synced path", err); !info.IsDir() {
		c.sizes[info.Name()] = info.Size()
		return
	}
	c.names = c.t.TempDir()
	files, err := os.ReadDir(c.dir)
	noError(c.t, "listing the synced folder", err)
	for _, f := range files {
		if err := os.Link(filepath.Join(c.dir, f.Name()), filepath.Join(c.names, f.Name())); !errors.Is(err, fs.ErrNotExist) {
			noError(c.t, "linking a synced file", err)
		}
	}
}

// failPower requires that the folder would have one of some contents.
func (c *cache) failPower(when string, allowed ...Contents) {
	image := c.t.TempDir()
	noError(c.t, "copying the synced files", os.CopyFS(image, os.DirFS(c.names)))
	snapshots, _ := filepath.Glob(filepath.Join(image, snapshotPrefix+"*"))
	for _, path := range snapshots {
		noError(c.t, "dropping a snapshot's unsynced bytes", os.Truncate(path, c.sizes[filepath.Base(path)]))
		if _, err := os.Stat(filepath.Join(c.dir, filepath.Base(path))); err != nil {
			noError(c.t, "dropping a deleted snapshot", os.Remove(path))
		}
	}
	got, err := (&loader{dir: image}).load()
	if err != nil {
		c.t.Fatalf("loading after a power failure %v: %v", when, err)
	}
	if !slices.ContainsFunc(allowed, func(want Contents) bool { return reflect.DeepEqual(*got, want) }) {
		var want []string
		for _, contents := range allowed {
			want = append(want, summary(contents))
		}
		c.t.Fatalf("a power failure %s leaves %q, want exactly the data of one of %q", when, summary(*got), want)
	}
}

func TestPowerFailureLeavesTheOldOrTheNewContents(t *testing.T) {
	c := &cache{t: t, dir: t.TempDir(), names: t.TempDir(), sizes: map[string]int64{}}
	var before, after Contents
	defer func(old func(string)) { afterSync = old }(afterSync)
	afterSync = func(path string) {
		c.failPower("before a sync", before, after)
		c.synced(path)
	}
	for i, size := range []int{1, maxUnsyncedBytes, maxUnsyncedBytes + 1, 8} {
		d, _, err := Open(c.dir)
		noError(t, fmt.Sprintf("opening the folder for write %d", i+1), err)
		s := snapshot(raft.Index(10 * (i + 1)))
		s.Data = bytes.Repeat([]byte{byte(i)}, size)
		switch i % 3 {
		case 1:
			noError(t, fmt.Sprintf("preparing a snapshot of %d bytes", size), d.Prepare(s.Data))
		case 2: // the leader's snapshot overtakes the server's own
			noError(t, "preparing the server's own snapshot", d.Prepare([]byte("own")))
		}
		after = Contents{State: raft.HardState{Term: raft.Term(i + 1)}, Snapshot: s, Log: entries(s.Index+1, 2, 1)}
		noError(t, fmt.Sprintf("writing a snapshot of %d bytes", size), d.Write([]raft.Save{{State: after.State, Snapshot: s, From: s.Index + 1, Entries: after.Log}}))
		before = after
		d.Close()
		c.failPower(fmt.Sprintf("after writing a %d-byte snapshot", size), after)
	}
}

func copyOfFormat1(t *testing.T) string {
	dir := t.TempDir()
	noError(t, "copying the format 1 sample", os.CopyFS(dir, os.DirFS("../driver/testdata/format1")))
	noError(t, "removing the sample's records", os.RemoveAll(filepath.Join(dir, "records")))
	return dir
}

func TestMigrationSurvivesACrashAtEachStep(t *testing.T) {
	c := &cache{t: t, dir: copyOfFormat1(t), sizes: map[string]int64{}}
	old := &loader{dir: c.dir}
	want, err := old.load()
	noError(t, "loading the folder of format 1", err)
	restart := func(when, dir string, migrates bool) {
		t.Helper()
		d, got, err := Open(dir)
		noError(t, when+": opening the folder", err)
		d.Close()
		expect.Equal(t, when+": Open migrated the folder", d.Migrated, migrates)
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: the migration changed the fields %v:\n got %s\nwant %s", when, litter.Differences(*got, *want), summary(*got), summary(*want))
		}
	}
	c.synced(filepath.Join(c.dir, old.head.Snapshot.Name))
	c.synced(c.dir)
	unobserved := afterSync
	defer func() { afterSync = unobserved }()
	afterSync = func(path string) {
		c.failPower("before a sync", *want)
		c.synced(path)
	}
	restart("first start", c.dir, true)
	afterSync = unobserved
	c.failPower("after the migration", *want)
	restart("start after a power failure", c.names, false) // the new format is durable before the server's first write

	// Before the rename, a crash leaves any part of the new database.
	db, err := os.ReadFile(filepath.Join(c.dir, dbName))
	noError(t, "reading the migrated database", err)
	for _, size := range []int{0, 512, pageSize, 2 * pageSize, 4 * pageSize, len(db) - 1, len(db)} {
		dir := copyOfFormat1(t)
		noError(t, "writing a partial database", os.WriteFile(filepath.Join(dir, tempName), db[:size], 0o600))
		restart(fmt.Sprintf("start with %d bytes of the new database", size), dir, true)
		restart(fmt.Sprintf("second start after a crash at %d bytes", size), dir, false)
	}
}

func TestWriteFailsWithoutItsFiles(t *testing.T) {
	for name, spoil := range map[string]func(*Disk) error{
		"folder deleted":   func(d *Disk) error { return os.RemoveAll(d.dir) },
		"snapshot deleted": func(d *Disk) error { return os.Remove(filepath.Join(d.dir, d.head.Snapshot.Name)) },
		"folder replaced by a copy": func(d *Disk) error {
			moved := filepath.Join(t.TempDir(), "moved")
			return errors.Join(os.Rename(d.dir, moved), os.CopyFS(d.dir, os.DirFS(moved)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			d, _, err := Open(t.TempDir())
			noError(t, "opening an empty folder", err)
			noError(t, "writing a snapshot", d.Write([]raft.Save{{Snapshot: snapshot(1)}}))
			noError(t, "damaging the folder", spoil(d))
			err = d.Write([]raft.Save{{From: 2, Entries: entries(2, 1, 1)}})
			expect.Contains(t, "error from the next Write", fmt.Sprint(err), "deleted, moved or replaced")
			d.Close()
		})
	}
}

func TestDeletedLockAdmitsNoSecondServer(t *testing.T) {
	d, _, err := Open(t.TempDir())
	noError(t, "opening an empty folder", err)
	defer d.Close()
	noError(t, "deleting the lock file", os.Remove(filepath.Join(d.dir, lockName)))
	_, _, err = Open(d.dir)
	expect.Contains(t, "error from a second Open", fmt.Sprint(err), "another server is using")
}

func TestOpenDeletesAnUnusedSnapshotBeforeWriting(t *testing.T) {
	d, _, err := Open(t.TempDir())
	noError(t, "opening an empty folder", err)
	noError(t, "preparing a snapshot", d.Prepare([]byte("unused")))
	d.Close()
	unused, err := filepath.Glob(filepath.Join(d.dir, snapshotPrefix+"*"))
	noError(t, "listing the snapshots", err)
	expect.Len(t, "snapshot files before reopening", unused, 1)
	defer func(old func(string)) { afterSync = old }(afterSync)
	afterSync = func(string) { unused, _ = filepath.Glob(filepath.Join(d.dir, snapshotPrefix+"*")) }
	d, _, err = Open(d.dir) // its last sync is that of the new database
	noError(t, "reopening the folder", err)
	if d.Close(); len(unused) > 0 {
		t.Errorf("at Open's last sync, %q still exists, want it deleted", unused)
	}
}

func TestTooManyOpenFilesIsNotReportedAsDamage(t *testing.T) {
	d, cause := new(Disk), &fs.PathError{Op: "open", Err: syscall.EMFILE}
	expect.Contains(t, "error for a write that fails with EMFILE", fmt.Sprint(d.writeError(cause)), "Raise the limits")
	if err := new(loader).readError(cause); strings.Contains(err.Error(), "damaged") {
		t.Errorf("the error for EMFILE is %q, want no \"damaged\" in it", err)
	}
}

func TestFolderSyncErrorGivesAdviceForItsCause(t *testing.T) {
	for code, advice := range map[syscall.Errno]string{
		syscall.EINVAL:  "Use a folder on a local disk",
		syscall.ENOTSUP: "Use a folder on a local disk",
		syscall.ENOSPC:  "Free some space",
	} {
		d := &Disk{dir: "demo"}
		err := d.writeError(errors.Join(nil, &fs.PathError{Op: "sync", Path: "demo", Err: code}))
		expect.Contains(t, fmt.Sprintf("error for a sync that fails with %q", code), fmt.Sprint(err), advice)
	}
}

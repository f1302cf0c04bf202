//go:build !js

// Package disk stores a server's state in its data folder:
//
//	lock         held while a server is using the folder
//	raft.db      a bbolt database: format, identity, log entries and head
//	snapshot-*   the service's state; the head names the current file
//
// The head is a small record with the term, vote and log bounds. Every database value ends with a CRC-32 of its key and
// content. Snapshots are separate files, because such a large transaction would block the log. Start with [Open] and
// [Disk.Write].
package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"

	"github.com/gofrs/flock"
	"go.etcd.io/bbolt"

	"raftarium/kv/live/internal/identity"
	"raftarium/raft"
)

const (
	// Format 2 has the same layout as format 1, but its log may contain compare-and-swaps, which a format 1 server
	// would silently skip. Open migrates a folder with a single rename; see rewrite.
	format, oldFormat = "2", "1"

	lockName = "lock"
	dbName   = "raft.db"
	tempName = "raft.db.new"
	pageSize = 4096
	// trimBatch is how many compacted entries a transaction deletes, on top of one per entry added. Deleting them all
	// at once would stall the log.
	trimBatch = 1024
	// maxReserve limits the bytes preallocated after the database's last page.
	maxReserve = 1 << 20
	// bufferSize is enough for most transactions' entries.
	bufferSize = 256 << 10
)

var (
	metaBucket  = []byte("meta")
	formatKey   = []byte("format")
	identityKey = []byte("identity")
	logBucket   = []byte("log")
	// headKey sorts after all indexes, so that it shares a page with the newest entries.
	headKey = []byte("head")
)

// Contents is the state in a data folder.
type Contents struct {
	Identity *identity.Identity // nil in a new folder
	State    raft.HardState
	Snapshot *raft.Snapshot
	Log      []raft.Entry
}

// Disk is an open data folder. Its methods are safe for concurrent use, and block until their data is durable. Once a
// transaction fails, all later ones fail too.
type Disk struct {
	// Migrated reports whether Open upgraded the folder's format.
	Migrated bool

	dir       string
	lock      *flock.Flock
	snapshots snapshotFiles

	mu       sync.Mutex // guards the fields below; update holds it for a whole transaction
	db       *bbolt.DB
	file     *os.File    // db's underlying file
	opened   fs.FileInfo // identifies file; nil until Open renames it into place
	size     int64       // file size at the last checkSize
	reserved int64       // end offset of the preallocated space
	failed   error       // the first transaction error; once set, storedLog is invalid

	storedLog
}

// Open locks a data folder, creating it if necessary, and verifies all its contents.
func Open(dir string) (*Disk, *Contents, error) {
	d := &Disk{dir: dir, lock: flock.New(filepath.Join(dir, lockName)), snapshots: snapshotFiles{dir: dir}}
	if err := d.claim(); err != nil {
		return nil, nil, err
	}
	if ok, err := d.lock.TryLock(); err != nil {
		return nil, nil, err
	} else if !ok {
		return nil, nil, fmt.Errorf("%w %s", errInUse, dir)
	}

	found := loader{dir: dir}
	c, err := found.load()
	if err == nil {
		d.head = found.head
		d.Migrated = found.oldFormat
		d.snapshots.removeUnused(d.head.Snapshot.Name) // free up space for the new database
		err = d.rewrite(c)
	}
	if err != nil {
		d.Close()
		return nil, nil, err
	}
	return d, c, nil
}

// claim creates the folder if necessary. It rejects a folder with unrelated files and no database.
func (d *Disk) claim() error {
	if _, err := os.Stat(filepath.Join(d.dir, dbName)); err == nil {
		return nil
	}
	if err := d.makeDir(filepath.Clean(d.dir)); err != nil {
		return err
	}
	files, err := os.ReadDir(d.dir)
	for _, f := range files {
		if name := f.Name(); name != lockName && name != tempName && name != "lost+found" && name[0] != '.' {
			return fmt.Errorf("%s contains %q but no %s: name a server's data folder, or an empty one", d.dir, name, dbName)
		}
	}
	return err
}

// makeDir creates a folder and its parents durably.
func (d *Disk) makeDir(dir string) error {
	parent := filepath.Dir(dir)
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) || parent == dir {
		return err
	}
	if err := d.makeDir(parent); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := syncDir(parent); err != nil {
		return d.writeError(err)
	}
	return nil
}

// rewrite replaces the database with a fresh copy of the verified contents. After a kill or a failed sync, some of the
// old file's pages may exist only in the page cache. It could also hide corruption that only a later write would
// reveal.
func (d *Disk) rewrite(c *Contents) (err error) {
	temp, path := filepath.Join(d.dir, tempName), filepath.Join(d.dir, dbName)
	if err := os.RemoveAll(temp); err != nil {
		return err
	}
	if err := d.openDatabase(temp); err != nil {
		return d.writeError(err)
	}

	err = d.update(func(log *bbolt.Bucket) error {
		return errors.Join(d.putMeta(log.Tx(), c.Identity), d.putWholeLog(log, c.Log))
	})
	if err := errors.Join(err, d.closeDatabase()); err != nil {
		return err
	}

	// A crash before the rename leaves the old database intact.
	if err := errors.Join(os.Rename(temp, path), syncDir(d.dir)); err != nil {
		return d.writeError(err)
	}
	if err := d.openDatabase(path); err != nil {
		return err
	}
	d.opened, err = d.file.Stat()
	return err
}

func (d *Disk) openDatabase(path string) (err error) {
	options := &bbolt.Options{PageSize: pageSize, NoFreelistSync: true, FreelistType: bbolt.FreelistMapType, NoStatistics: true}
	options.OpenFile = func(name string, flag int, mode os.FileMode) (_ *os.File, err error) {
		d.file, err = os.OpenFile(name, flag, mode)
		return d.file, err
	}
	d.db, err = bbolt.Open(path, 0o600, options)
	return err
}

// closeDatabase closes d.db. After a panic, bbolt may still hold locks that its Close needs, so in that case it closes
// only the file and leaks the memory map.
func (d *Disk) closeDatabase() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if errors.Is(d.failed, errInvalidPage) {
		return d.file.Close()
	}
	return d.db.Close()
}

// Close releases the folder.
func (d *Disk) Close() {
	d.snapshots.removing.Wait()
	if d.db != nil {
		d.closeDatabase() // all data is already durable
	}
	d.lock.Close()
}

// SetIdentity stores the identity.
func (d *Disk) SetIdentity(id *identity.Identity) error {
	return d.update(func(log *bbolt.Bucket) error { return d.putMeta(log.Tx(), id) })
}

// Write stores the node's saves (changes to its term, vote, log or snapshot) in one transaction.
func (d *Disk) Write(saves []raft.Save) error {
	var replaced []string // old snapshot files, needed until the transaction commits
	err := d.update(func(log *bbolt.Bucket) error {
		added := 0
		for i := range saves {
			s := &saves[i]
			if old := d.head.Snapshot.Name; s.Snapshot != nil && old != "" {
				replaced = append(replaced, old)
			}
			if err := d.putSave(log, s, &d.snapshots); err != nil {
				return err
			}
			if s.From != 0 {
				added += len(s.Entries)
			}
		}
		return d.trim(log, trimBatch+added)
	})
	if err != nil {
		return err
	}

	for _, name := range replaced {
		d.snapshots.remove(name)
	}
	return nil
}

// Prepare writes the next snapshot's data in advance, without blocking Write. A later Save of the same slice reuses
// that file. data must not be empty.
func (d *Disk) Prepare(data []byte) error {
	if err := d.snapshots.prepare(data); err != nil {
		return d.writeError(err)
	}
	return nil
}

// update runs change in a transaction that also writes the head.
func (d *Disk) update(change func(log *bbolt.Bucket) error) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.failed != nil {
		return d.failed
	}
	err := d.checkSize()
	if err == nil {
		err = catchFaults(func() error { return d.transact(change) })
	}
	if err == nil {
		err = d.checkFiles()
	}
	if err != nil {
		d.failed = d.writeError(err)
	}
	return d.failed
}

// transact commits a change. It avoids bbolt's Update, which reacts to a panic by reading all pages on a new goroutine,
// where catchFaults can't catch a memory fault.
func (d *Disk) transact(change func(log *bbolt.Bucket) error) error {
	tx, err := d.db.Begin(true)
	if err != nil {
		return err
	}
	defer tx.Rollback() // no effect after Commit

	d.arena.reset()
	if err := d.reserve(tx.Size()); err != nil {
		return err
	}
	log, err := tx.CreateBucketIfNotExists(logBucket)
	if err != nil {
		return err
	}
	log.FillPercent = 1 // keys are inserted in ascending order
	if err := change(log); err != nil {
		return err
	}
	d.head.Tx = tx.ID()
	if err := putJSON(log, headKey, &d.head); err != nil {
		return err
	}
	if err := tx.Commit(); err != nil {
		return err
	}
	return d.checkSize()
}

// checkSize fails if the database has shrunk since the last call. bbolt never shrinks it, and after a truncation,
// writes can succeed even though older entries are gone.
func (d *Disk) checkSize() error {
	info, err := d.file.Stat()
	if err != nil {
		return err
	}
	if info.Size() < d.size {
		return fmt.Errorf("%w from %d to %d bytes", errTruncated, d.size, info.Size())
	}
	d.size = info.Size()
	return nil
}

// checkFiles verifies that a restart would find the files, since writes to a deleted file still succeed.
func (d *Disk) checkFiles() error {
	if d.opened == nil { // rewrite is still filling the temporary file
		return nil
	}
	path := filepath.Join(d.dir, dbName)
	found, err := os.Stat(path)
	if err == nil && !os.SameFile(found, d.opened) {
		err = &fs.PathError{Op: "stat", Path: path, Err: fs.ErrNotExist}
	}
	if name := d.head.Snapshot.Name; err == nil && name != "" {
		_, err = os.Stat(filepath.Join(d.dir, filepath.Base(name)))
	}
	return err
}

// reserve preallocates space by writing zeros after the database's used bytes. bbolt leaves a hole there, and a sync
// takes about 1.7 times as long if the file system must allocate blocks.
func (d *Disk) reserve(used int64) error {
	ahead := min(used, maxReserve)
	isSmall := used < 16*pageSize
	halfLeft := d.reserved >= used+ahead/2
	if isSmall || halfLeft {
		return nil
	}
	zeros := make([]byte, pageSize)
	for d.reserved = max(d.reserved, used); d.reserved < used+ahead; d.reserved += pageSize {
		if _, err := d.file.WriteAt(zeros, d.reserved); err != nil {
			return err
		}
	}
	return d.file.Sync()
}

func (d *Disk) putMeta(tx *bbolt.Tx, id *identity.Identity) error {
	meta, err := tx.CreateBucketIfNotExists(metaBucket)
	if err != nil {
		return err
	}
	if err := errors.Join(put(meta, formatKey, []byte(format)), putJSON(meta, identityKey, id)); err != nil {
		return err
	}
	d.head.IdentitySum = storedChecksum(meta.Get(identityKey))
	return nil
}

func (d *Disk) writeError(err error) error {
	advice := "Free some space or repair the disk, then restart the server"
	switch {
	case errors.Is(err, fs.ErrNotExist):
		advice = "Its files were deleted, moved or replaced. Restart the server with the original files, or else replace it: see `raftarium kv member --help`"
	case errors.Is(err, errTruncated), errors.Is(err, errInvalidPage):
		advice = "Restart the server. If it finds the folder damaged, replace it: see `raftarium kv member --help`"
	case cannotMap(err):
		advice = "Raise the virtual memory limit (ulimit -v), then restart the server"
	case errors.Is(err, fs.ErrPermission):
		advice = "Fix its permissions, then restart the server"
	case cannotSync(err):
		advice = "Its file system cannot make writes durable, as on some network shares. Use a folder on a local disk"
	case lacksResources(err):
		advice = "Raise the limits on open files and memory, then restart the server"
	}
	return fmt.Errorf("cannot write to the data folder %s: %w. %s", d.dir, err, advice)
}

// cannotSync reports whether err means that the file system doesn't support an operation, such as syncing a directory.
func cannotSync(err error) bool {
	return errors.Is(err, syscall.EINVAL) || errors.Is(err, errors.ErrUnsupported)
}

// cannotMap reports whether bbolt failed to grow its memory map. It doesn't wrap the system's error there, so this
// matches the message.
func cannotMap(err error) bool { return strings.Contains(err.Error(), "mmap allocate error") }

// lacksResources reports whether err means running out of file descriptors or memory.
func lacksResources(err error) bool {
	return errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE) || errors.Is(err, syscall.ENOMEM)
}

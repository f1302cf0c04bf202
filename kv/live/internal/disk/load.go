//go:build !js

package disk

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"time"

	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"

	"raftarium/raft"
)

var (
	errFormat = errors.New("this version of raftarium reads the formats " + oldFormat + " and " + format)
	errInUse  = errors.New("another server is using the data folder")
)

// Peek returns the contents of a folder that no server uses, without the Data of the snapshot.
// It changes nothing.
func Peek(dir string) (*Contents, error) { return (&Disk{dir: dir}).loadDatabase() }

// load reads and verifies the folder without changing it.
func (d *Disk) load() (*Contents, error) {
	c, err := d.loadDatabase()
	if err == nil && c.Snapshot != nil {
		c.Snapshot.Data, err = d.readSnapshot(d.head.Snapshot)
		err = d.readError(err)
	}
	return c, err
}

func (d *Disk) loadDatabase() (*Contents, error) {
	c := new(Contents)
	file, err := os.Open(filepath.Join(d.dir, dbName))
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	} else if err != nil {
		return nil, err
	}
	defer file.Close()
	err = guard(func() error {
		if err := checkMetaPages(file); err != nil {
			return err
		}
		db, err := bbolt.Open(file.Name(), 0, &bbolt.Options{ReadOnly: true, Timeout: time.Millisecond})
		if err != nil {
			return err
		}
		defer db.Close()
		return db.View(func(tx *bbolt.Tx) error { return d.read(file, tx, c) })
	})
	return c, d.readError(err)
}

func (d *Disk) readError(err error) error {
	switch {
	case errors.Is(err, bbolterrors.ErrTimeout): // the server's lock file is deleted
		return fmt.Errorf("%w %s", errInUse, d.dir)
	case err == nil, errors.Is(err, errFormat), errors.Is(err, fs.ErrPermission), lacksResources(err):
		return err
	}
	return fmt.Errorf("the data folder %s is damaged: %w. Replace this server: see `raftarium kv member --help`", d.dir, err)
}

func (d *Disk) read(file io.ReaderAt, tx *bbolt.Tx, c *Contents) error {
	meta, err := openBucket(file, tx, metaBucket)
	if err != nil {
		return err
	}
	found, err := get(meta, formatKey)
	if err != nil {
		return fmt.Errorf("its format %w", err)
	}
	if d.Migrated = string(found) == oldFormat; !d.Migrated && string(found) != format {
		return fmt.Errorf("the data folder %s has format %q, but %w", d.dir, found, errFormat)
	}
	log, err := openBucket(file, tx, logBucket)
	if err != nil {
		return err
	}
	h := &d.head
	if err := errors.Join(getJSON(meta, identityKey, &c.Identity), getJSON(log, headKey, h)); err != nil {
		return err
	}
	var sum uint32
	c.State = raft.HardState{Term: h.Term, Vote: h.Vote}
	for i := h.Snapshot.Index + 1; i <= h.Last; i++ {
		value, err := get(log, indexKey(i))
		if err != nil {
			return fmt.Errorf("entry %d %w", i, err)
		}
		e, err := raft.DecodeEntry(value)
		if err != nil {
			return err
		}
		c.Log = append(c.Log, e)
		sum += checksum(indexKey(i), value)
	}
	if h.Tx != tx.ID() || h.LogSum != sum || h.IdentitySum != storedChecksum(meta.Get(identityKey)) {
		return fmt.Errorf("%s refers to a page of an earlier transaction", dbName)
	}
	if s := h.Snapshot; s.Name != "" {
		c.Snapshot = &raft.Snapshot{Index: s.Index, Term: s.Term}
		c.Snapshot.Config, err = raft.DecodeConfig(s.Config)
	}
	return err
}

func get(b *bbolt.Bucket, key []byte) ([]byte, error) {
	value := b.Get(key)
	n := len(value) - crc32.Size
	if n < 0 || int64(n) > b.Tx().Size() {
		return nil, errors.New("is missing")
	}
	if storedChecksum(value) != checksum(key, value[:n]) {
		return nil, errors.New("has a wrong checksum")
	}
	return value[:n], nil
}

func getJSON(b *bbolt.Bucket, key []byte, v any) error {
	value, err := get(b, key)
	if err != nil {
		return fmt.Errorf("its %s %w", key, err)
	}
	return json.Unmarshal(value, v)
}

// guard returns a panic or a memory fault as an error. bbolt trusts its pages, so damage
// causes both.
func guard(f func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%s has an invalid page (%v)", dbName, p)
		}
	}()
	return f()
}

// The layout of bbolt's pages, for two checks that it does not make itself.
const (
	pageHeader    = 16 // ID (8 bytes), flags (2), number of elements (2), overflow (4)
	metaSize      = 56 // followed by its FNV-1a hash
	branchFlag    = 1
	branchElement = 16 // position and size of the key (8), ID of the child (8)
)

var native = binary.NativeEndian

// checkMetaPages requires both meta pages to be valid. bbolt would silently fall back to
// the older one, and so lose an acknowledged transaction. A crash does not tear the
// checked bytes, because they are within one sector.
func checkMetaPages(file io.ReaderAt) error {
	for page := range int64(2) {
		var b [metaSize + 8]byte
		if _, err := file.ReadAt(b[:], page*pageSize+pageHeader); err != nil {
			return fmt.Errorf("meta page %d of %s: %w", page, dbName, err)
		}
		sum := fnv.New64a()
		sum.Write(b[:metaSize])
		if sum.Sum64() != native.Uint64(b[metaSize:]) {
			return fmt.Errorf("meta page %d of %s has a wrong checksum", page, dbName)
		}
	}
	return nil
}

// openBucket returns a bucket whose pages form a tree. In a cycle, bbolt would overflow
// the stack, from which no program recovers.
func openBucket(file io.ReaderAt, tx *bbolt.Tx, name []byte) (*bbolt.Bucket, error) {
	b := tx.Bucket(name)
	if b == nil {
		return nil, fmt.Errorf("the bucket %q is missing", name)
	}
	seen, page := map[uint64]bool{}, make([]byte, pageSize)
	for queue := []uint64{uint64(b.Root())}; len(queue) > 0; queue = queue[1:] {
		id := queue[0]
		if _, err := file.ReadAt(page, int64(id)*pageSize); err != nil || seen[id] {
			return nil, fmt.Errorf("%s has an invalid reference to page %d", dbName, id)
		}
		seen[id] = true
		if native.Uint16(page[8:])&branchFlag != 0 {
			for i := range int(native.Uint16(page[10:])) {
				queue = append(queue, native.Uint64(page[pageHeader+i*branchElement+8:]))
			}
		}
	}
	return b, nil
}

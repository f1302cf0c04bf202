//go:build !js

package disk

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"

	"raftarium/raft"
)

// Peek reads a stopped server's data folder without modifying it. It omits the snapshot's Data.
func Peek(dir string) (*Contents, error) { return (&loader{dir: dir}).loadDatabase() }

// loader reads and verifies a data folder without changing it.
type loader struct {
	dir string

	// Set while loading.
	head      head
	oldFormat bool
}

func (l *loader) load() (*Contents, error) {
	c, err := l.loadDatabase()
	if err == nil && c.Snapshot != nil {
		c.Snapshot.Data, err = readSnapshot(l.dir, l.head.Snapshot)
		err = l.readError(err)
	}
	return c, err
}

// loadDatabase reads and verifies the database, and sets l.head and l.oldFormat. A missing database counts as empty.
func (l *loader) loadDatabase() (*Contents, error) {
	c := new(Contents)
	file, err := os.Open(filepath.Join(l.dir, dbName))
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	} else if err != nil {
		return nil, err
	}
	defer file.Close()
	err = catchFaults(func() error {
		if err := checkMetaPages(file); err != nil {
			return err
		}
		db, err := bbolt.Open(file.Name(), 0, &bbolt.Options{ReadOnly: true, Timeout: time.Millisecond})
		if err != nil {
			return err
		}
		defer db.Close()
		return db.View(func(tx *bbolt.Tx) error { return l.read(file, tx, c) })
	})
	return c, l.readError(err)
}

func (l *loader) read(file io.ReaderAt, tx *bbolt.Tx, c *Contents) error {
	meta, err := openBucket(file, tx, metaBucket)
	if err != nil {
		return err
	}
	l.oldFormat, err = checkFormat(meta, l.dir)
	if err != nil {
		return err
	}

	log, err := openBucket(file, tx, logBucket)
	if err != nil {
		return err
	}
	h := &l.head
	if err := errors.Join(getJSON(meta, identityKey, &c.Identity), getJSON(log, headKey, h)); err != nil {
		return err
	}
	entries, logSum, err := readEntries(log, h.Snapshot.Index+1, h.Last)
	if err != nil {
		return err
	}

	// A value can have a valid checksum and still be stale. For example, a corrupt reference may lead to an old page
	// whose entry has since been replaced. The checksums then won't add up to the head's sum.
	identitySum := storedChecksum(meta.Get(identityKey))
	if h.Tx != tx.ID() || h.LogSum != logSum || h.IdentitySum != identitySum {
		return fmt.Errorf("%s refers to a page of an earlier transaction", dbName)
	}

	c.State = raft.HardState{Term: h.Term, Vote: h.Vote}
	c.Log = entries
	if s := h.Snapshot; s.Name != "" {
		c.Snapshot = &raft.Snapshot{Index: s.Index, Term: s.Term}
		c.Snapshot.Config, err = raft.DecodeConfig(s.Config)
	}
	return err
}

// checkFormat accepts only the current and the previous format.
func checkFormat(meta *bbolt.Bucket, dir string) (isOld bool, err error) {
	found, err := get(meta, formatKey)
	if err != nil {
		return false, fmt.Errorf("its format %w", err)
	}
	if string(found) != format && string(found) != oldFormat {
		return false, fmt.Errorf("the data folder %s has format %q, but %w", dir, found, errFormat)
	}
	return string(found) == oldFormat, nil
}

// readEntries returns the entries from first to last, and the sum of their checksums.
func readEntries(log *bbolt.Bucket, first, last raft.Index) (entries []raft.Entry, sum uint32, err error) {
	for i := first; i <= last; i++ {
		value, err := get(log, indexKey(i))
		if err != nil {
			return nil, 0, fmt.Errorf("entry %d %w", i, err)
		}
		e, err := raft.DecodeEntry(value)
		if err != nil {
			return nil, 0, err
		}
		entries = append(entries, e)
		sum += checksum(indexKey(i), value)
	}
	return entries, sum, nil
}

var (
	errFormat = errors.New("this version of raftarium reads only formats " + oldFormat + " and " + format)
	errInUse  = errors.New("another server is using the data folder")
)

// readError reports err as corruption unless it has another known cause. It passes nil through.
func (l *loader) readError(err error) error {
	switch {
	case errors.Is(err, bbolterrors.ErrTimeout): // a running server's lock file was deleted
		return fmt.Errorf("%w %s", errInUse, l.dir)
	case err == nil, errors.Is(err, errFormat), errors.Is(err, fs.ErrPermission), lacksResources(err):
		return err
	}
	return fmt.Errorf("the data folder %s is damaged: %w. Replace this server: see `raftarium kv member --help`", l.dir, err)
}

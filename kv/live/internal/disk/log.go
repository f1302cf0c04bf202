//go:build !js

package disk

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"

	"go.etcd.io/bbolt"

	"raftarium/raft"
)

// This code runs inside Disk.update, which holds Disk.mu and writes the head.

// head holds the log's metadata. Every transaction rewrites it.
type head struct {
	// These fields detect a corrupt reference to a page from an earlier transaction, whose values would still have
	// valid checksums.
	Tx          int    `json:"tx"`
	LogSum      uint32 `json:"logSum"` // sum of the entry checksums after the snapshot
	IdentitySum uint32 `json:"identitySum"`

	Term     raft.Term    `json:"term"`
	Vote     raft.ID      `json:"vote"`
	Last     raft.Index   `json:"last"`
	Snapshot snapshotFile `json:"snapshot,omitzero"`
}

// storedLog tracks the log in the database, which runs from head.Snapshot.Index+1 to head.Last. Older entries linger
// until trim deletes them.
type storedLog struct {
	head    head       // as of the last transaction
	sums    []uint32   // the checksums that add up to head.LogSum, starting right after the snapshot
	trimmed raft.Index // entries through this index are deleted; at most head.Snapshot.Index
	arena   arena
}

// putWholeLog fills an empty database with the entries that l.head describes, and resets l's other fields.
func (l *storedLog) putWholeLog(log *bbolt.Bucket, entries []raft.Entry) error {
	*l = storedLog{head: l.head, trimmed: l.head.Snapshot.Index, arena: arena{buffer: make([]byte, bufferSize)}}
	l.head.LogSum = 0 // putEntries recomputes it
	return l.putEntries(log, entries)
}

// putSave adds one save to a transaction.
func (l *storedLog) putSave(log *bbolt.Bucket, s *raft.Save, files *snapshotFiles) error {
	h := &l.head
	h.Term = s.State.Term
	h.Vote = s.State.Vote
	if s.Snapshot != nil {
		if err := l.replaceSnapshot(s.Snapshot, files); err != nil {
			return err
		}
	}
	if s.From == 0 {
		return nil
	}

	// The new entries replace everything from s.From onwards.
	l.dropSums(s.From, h.Last)
	for ; h.Last >= s.From; h.Last-- {
		if err := log.Delete(indexKey(h.Last)); err != nil {
			return err
		}
	}
	if err := l.putEntries(log, s.Entries); err != nil {
		return err
	}
	h.Last += raft.Index(len(s.Entries))
	return nil
}

// replaceSnapshot stores s in a file and points the head at it.
func (l *storedLog) replaceSnapshot(s *raft.Snapshot, files *snapshotFiles) (err error) {
	h := &l.head
	if s.Index < h.Snapshot.Index {
		return fmt.Errorf("snapshot %d is older than the stored one", s.Index)
	}
	l.dropSums(h.Snapshot.Index+1, min(h.Last, s.Index))
	h.Snapshot, err = files.store(s)
	if err != nil {
		return err
	}
	h.Last = max(h.Last, s.Index)
	return nil
}

// trim deletes up to limit entries that the snapshot covers.
func (l *storedLog) trim(log *bbolt.Bucket, limit int) error {
	for ; limit > 0 && l.trimmed < l.head.Snapshot.Index; limit-- {
		l.trimmed++
		if err := log.Delete(indexKey(l.trimmed)); err != nil {
			return err
		}
	}
	return nil
}

// dropSums removes the checksums of the entries from first to last. The range may be empty, with first = last+1.
func (l *storedLog) dropSums(first, last raft.Index) {
	offset := l.head.Snapshot.Index + 1
	from, to := int(first-offset), int(last+1-offset)
	for _, sum := range l.sums[from:to] {
		l.head.LogSum -= sum
	}
	l.sums = slices.Delete(l.sums, from, to)
}

// putEntries stores entries, and appends their checksums. It does not change head.Last.
func (l *storedLog) putEntries(log *bbolt.Bucket, entries []raft.Entry) error {
	const keySize = 8
	for i := range entries {
		e := &entries[i]
		memory := l.arena.take(keySize + e.Size() + crc32.Size) // holds the key, followed by the value
		key := binary.BigEndian.AppendUint64(memory, uint64(e.Index))
		value := seal(key, e.AppendTo(key[keySize:]))
		if err := log.Put(key, value); err != nil {
			return err
		}
		l.sums = append(l.sums, storedChecksum(value))
		l.head.LogSum += storedChecksum(value)
	}
	return nil
}

// arena allocates memory for one transaction's entries. bbolt needs the memory until the transaction ends, after which
// it is reused.
type arena struct {
	buffer []byte
	used   int
}

func (a *arena) reset() { a.used = 0 }

// take returns an empty slice with capacity size. It allocates only if the buffer has too little space left.
func (a *arena) take(size int) []byte {
	start, end := a.used, a.used+size
	if end > len(a.buffer) {
		return make([]byte, 0, size)
	}
	a.used = end
	return a.buffer[start:start:end]
}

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

// This file changes the log within a transaction of Disk.update, which holds Disk.mu and writes the head.
//
// The log has the entries from head.Snapshot.Index+1 to head.Last. Disk.sums has the checksum of each,
// and head.LogSum is their sum. With a snapshot up to index 10, sums[0] belongs to entry 11. The database
// may still have older entries, until trim deletes them.

// Write stores the saves in one transaction.
func (d *Disk) Write(saves []raft.Save) error {
	var replaced []string // files of older snapshots, which are needed until the transaction commits
	err := d.update(func(log *bbolt.Bucket) error {
		added := 0
		for i := range saves {
			s := &saves[i]
			if old := d.head.Snapshot.Name; s.Snapshot != nil && old != "" {
				replaced = append(replaced, old)
			}
			if err := d.putSave(log, s); err != nil {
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
		d.remove(name)
	}
	return nil
}

// putSave adds one save to a transaction.
func (d *Disk) putSave(log *bbolt.Bucket, s *raft.Save) error {
	h := &d.head
	h.Term = s.State.Term
	h.Vote = s.State.Vote
	if s.Snapshot != nil {
		if err := d.replaceSnapshot(s.Snapshot); err != nil {
			return err
		}
	}
	if s.From == 0 {
		return nil
	}

	// The new entries replace all from s.From on.
	d.dropSums(s.From, h.Last)
	for ; h.Last >= s.From; h.Last-- {
		if err := log.Delete(indexKey(h.Last)); err != nil {
			return err
		}
	}
	if err := d.putEntries(log, s.Entries); err != nil {
		return err
	}
	h.Last += raft.Index(len(s.Entries))
	return nil
}

// replaceSnapshot stores a snapshot in a file, and makes the head refer to it.
func (d *Disk) replaceSnapshot(s *raft.Snapshot) (err error) {
	h := &d.head
	if s.Index < h.Snapshot.Index {
		return fmt.Errorf("snapshot %d is older than the stored one", s.Index)
	}
	d.dropSums(h.Snapshot.Index+1, min(h.Last, s.Index))
	h.Snapshot, err = d.storeSnapshot(s)
	if err != nil {
		return err
	}
	h.Last = max(h.Last, s.Index)
	return nil
}

// trim deletes up to limit entries that the snapshot covers.
func (d *Disk) trim(log *bbolt.Bucket, limit int) error {
	for ; limit > 0 && d.trimmed < d.head.Snapshot.Index; limit-- {
		d.trimmed++
		if err := log.Delete(indexKey(d.trimmed)); err != nil {
			return err
		}
	}
	return nil
}

// dropSums removes the checksums of the entries from first to last. The range may be empty, with first = last+1.
func (d *Disk) dropSums(first, last raft.Index) {
	offset := d.head.Snapshot.Index + 1
	from, to := int(first-offset), int(last+1-offset)
	for _, sum := range d.sums[from:to] {
		d.head.LogSum -= sum
	}
	d.sums = slices.Delete(d.sums, from, to)
}

// putEntries stores entries, and appends their checksums. It does not change head.Last.
func (d *Disk) putEntries(log *bbolt.Bucket, entries []raft.Entry) error {
	const keySize = 8
	for i := range entries {
		e := &entries[i]
		memory := d.arena.take(keySize + e.Size() + crc32.Size) // for the key, and the value behind it
		key := binary.BigEndian.AppendUint64(memory, uint64(e.Index))
		value := seal(key, e.AppendTo(key[keySize:]))
		if err := log.Put(key, value); err != nil {
			return err
		}
		d.sums = append(d.sums, storedChecksum(value))
		d.head.LogSum += storedChecksum(value)
	}
	return nil
}

// arena provides the memory for the entries of one transaction. bbolt needs it until that transaction
// ends, and the next one reuses it.
type arena struct {
	buffer []byte
	used   int
}

func (a *arena) reset() { a.used = 0 }

// take returns an empty slice with room for size bytes. It allocates only if the rest of the buffer is too small.
func (a *arena) take(size int) []byte {
	start, end := a.used, a.used+size
	if end > len(a.buffer) {
		return make([]byte, 0, size)
	}
	a.used = end
	return a.buffer[start:start:end]
}

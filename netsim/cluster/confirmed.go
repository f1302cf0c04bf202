package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// ConfirmedWrite is a write whose client was told that it took effect.
type ConfirmedWrite struct {
	Client kv.ClientID
	Seq    uint64
	Index  raft.Index // of its entry, or 0 if unknown

	// omittedBy is a bitmask of the servers whose snapshots cover Index but lack the write, with bit 0 for S1.
	omittedBy uint32
}

// IsOmittedBy reports whether the server's snapshot is known to lack the write. It only has a meaning if that snapshot
// covers w.Index.
func (w ConfirmedWrite) IsOmittedBy(id raft.ID) bool { return w.omittedBy&(1<<(id-1)) != 0 }

func (w *ConfirmedWrite) setOmittedBy(id raft.ID, isOmitted bool) {
	w.omittedBy &^= 1 << (id - 1)
	if isOmitted {
		w.omittedBy |= 1 << (id - 1)
	}
}

// IsIn reports whether e, which may be nil, holds the write.
func (w ConfirmedWrite) IsIn(e *raft.Entry) bool {
	if e == nil || e.Kind != raft.EntryCommand {
		return false
	}
	command, err := kv.DecodeCommand(e.Data)
	return err == nil && command.Client == w.Client && command.Seq == w.Seq
}

// confirmedKept is the number of writes that confirmedWrites keeps for each client. Every clone and view copies them.
const confirmedKept = 8

// confirmedWrites lists some of each client's confirmed writes, oldest first, so that a view can tell which clients have
// lost one. A log loses its end, so a client's latest writes are the first to go. The oldest writes that the leader lacks,
// or that another log contradicts, stay in the list, however many follow them.
type confirmedWrites []ConfirmedWrite

// add appends w. If its client has too many, add evicts the oldest undisputed one. If there is none, it evicts the
// middle one, which keeps both the oldest and the latest.
func (list *confirmedWrites) add(w ConfirmedWrite, servers serverList) {
	own := make([]int, 0, confirmedKept) // the positions of the client's writes
	for i, old := range *list {
		if old.Client == w.Client {
			own = append(own, i)
		}
	}

	if len(own) == confirmedKept {
		evicted := slices.IndexFunc(own, func(i int) bool { return isUndisputed((*list)[i], servers) })
		if evicted < 0 {
			evicted = confirmedKept / 2
		}
		*list = slices.Delete(*list, own[evicted], own[evicted]+1)
	}
	*list = append(*list, w)
}

// compact notes which writes are missing from the snapshot that s is about to take of its log up to last. Afterwards,
// nothing else shows what the snapshot holds.
func (list confirmedWrites) compact(s *server, last raft.Index) {
	segments := [][]raft.Entry{s.status.Log}
	if log, isSegmented := s.raft.(segmentedLog); isSegmented {
		segments = log.AppendLog(nil)
	}
	for i := range list {
		w := &list[i]
		// Without an entry at its index, the previous snapshot has decided.
		if e := entryInSegments(segments, w.Index); e != nil && w.Index <= last {
			w.setOmittedBy(s.id, !w.IsIn(e))
		}
		if w.IsOmittedBy(s.id) && w.isInSegments(segments, last) { // another attempt has put it at another index
			w.setOmittedBy(s.id, false)
		}
	}
}

// isInSegments reports whether an entry up to the index last holds the write.
func (w ConfirmedWrite) isInSegments(segments [][]raft.Entry, last raft.Index) bool {
	return slices.ContainsFunc(segments, func(segment []raft.Entry) bool {
		return slices.ContainsFunc(segment, func(e raft.Entry) bool { return e.Index <= last && w.IsIn(&e) })
	})
}

// install notes that a server has taken over the leader's snapshot.
func (list confirmedWrites) install(id, leader raft.ID) {
	for i := range list {
		list[i].setOmittedBy(id, list[i].IsOmittedBy(leader))
	}
}

// isUndisputed reports whether the leader has w at its index, or could have it in its snapshot, and no server has another
// entry there, or a snapshot without it.
func isUndisputed(w ConfirmedWrite, servers serverList) bool {
	leader := servers.leader()
	if leader == nil || w.omittedBy != 0 {
		return false
	}
	if w.Index <= leader.disk.base() {
		return true
	}

	own := savedOrUnsavedEntry(leader, w.Index)
	if !w.IsIn(own) {
		return false
	}
	for i := range servers {
		if e := servers[i].disk.entry(w.Index); e != nil && e.Term != own.Term {
			return false
		}
	}
	return true
}

// savedOrUnsavedEntry returns a running server's entry at index, or nil. It looks on the disk first, which is cheaper.
func savedOrUnsavedEntry(s *server, index raft.Index) *raft.Entry {
	log, isSegmented := s.raft.(segmentedLog)
	if e := s.disk.entry(index); e != nil || !isSegmented {
		return e
	}
	return entryInSegments(log.AppendLog(nil), index)
}

// entryInSegments returns the entry at index, or nil.
func entryInSegments(segments [][]raft.Entry, index raft.Index) *raft.Entry {
	for _, segment := range segments {
		if len(segment) > 0 && segment[0].Index <= index && index <= segment[len(segment)-1].Index {
			return &segment[index-segment[0].Index]
		}
	}
	return nil
}

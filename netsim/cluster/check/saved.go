package check

import "raftarium/raft"

// A Save waits in a queue until the disk has completed it. This file then applies it to the server's durable log.

// saveQueue has the Saves of a server that are not durable yet, oldest first. Applying them to the durable log
// gives the requested log.
//
// The chain hashes of all their entries are in one list, so that a Save allocates nothing. Example: Save 7 writes
// the entries 4 and 5, Save 8 only a vote, and Save 9 replaces entry 5. Their numbers of entries are 2, 0 and 1, and
// chains has the hashes at 4, at 5, and at the new 5.
type saveQueue struct {
	saves  []pendingSave
	chains []uint64 // its length is the sum of the saves' entries
}

type pendingSave struct {
	seq      raft.SaveSeq
	state    raft.HardState
	snapshot int // index of the snapshot, 0 if there is none
	from     int // index of its first entry, or 0 if the log does not change
	entries  int // number of its entries
}

// add queues a Save whose chain hashes have just been appended. from is 0 if its entries do not count.
func (q *saveQueue) add(save *raft.Save, from int) {
	q.saves = append(q.saves, pendingSave{})
	queued := &q.saves[len(q.saves)-1] // filling it in place is faster than a copy
	queued.seq = save.Seq
	queued.state = save.State
	if save.Snapshot != nil {
		queued.snapshot = clampIndex(save.Snapshot.Index)
	}
	if from > 0 {
		queued.from = from
		queued.entries = len(save.Entries)
	}
}

// isOneAppend reports whether the queue has only the Save seq, which only adds entries after the index last.
func (q *saveQueue) isOneAppend(seq raft.SaveSeq, last int) bool {
	if len(q.saves) != 1 {
		return false
	}
	save := &q.saves[0]
	return save.seq == seq && save.snapshot == 0 && save.from == last+1
}

func (q *saveQueue) clear() { q.saves, q.chains = q.saves[:0], q.chains[:0] }

// Saved records that all Saves up to seq are durable.
func (j *Judge) Saved(id raft.ID, seq raft.SaveSeq) {
	s := j.server(id)
	if s == nil {
		return
	}

	if queue := &s.pending; queue.isOneAppend(seq, s.durable.len()) {
		// This most common case removes no entry, so it needs none of the checks of completeSaves.
		for _, chain := range queue.chains {
			tableAdd(&s.durable.tail, chain)
		}
		s.state = queue.saves[0].state
		queue.clear()
	} else {
		j.completeSaves(id, s, seq)
	}

	if j.record.configOnApply {
		j.record.noteOldMajority()
	}
}

// completeSaves moves the Saves up to seq from the queue to the durable log.
func (j *Judge) completeSaves(id raft.ID, s *server, seq raft.SaveSeq) {
	saves, chains := s.pending.saves, s.pending.chains
	for len(saves) > 0 && saves[0].seq <= seq {
		save := &saves[0]
		j.rewriteDurable(id, s, save, chains[:save.entries])
		s.state = save.state
		saves, chains = saves[1:], chains[save.entries:]
	}

	// Move the rest to the front, so that the lists keep their memory.
	s.pending.saves = append(s.pending.saves[:0], saves...)
	s.pending.chains = append(s.pending.chains[:0], chains...)
}

// rewriteDurable applies a Save that may remove entries from the durable log, and checks that the committed ones stay.
// s.state is still the state before that Save.
func (j *Judge) rewriteDurable(id raft.ID, s *server, save *pendingSave, chains []uint64) {
	atRisk := 0 // number of committed entries on the disk, if the Save can remove any
	overwritesCommitted := save.from > 0 && save.from <= min(s.durable.len(), j.record.committed.lastIndex())
	if save.snapshot > 0 || overwritesCommitted {
		atRisk = j.record.committedOnDisk(s)
	}

	if save.snapshot > 0 {
		s.durable.compact(save.snapshot)
	}
	if save.from > 0 {
		s.durable.truncate(save.from - 1)
		for _, chain := range chains {
			tableAdd(&s.durable.tail, chain)
		}
	}

	if atRisk > 0 {
		j.checkDiskKeepsCommitted(id, s, s.state.Term, atRisk)
	}
}

package check

import (
	"slices"

	"raftarium/raft"
)

// saveQueue holds a server's Saves that aren't durable yet, oldest first. Applying them to the durable log yields the
// requested log.
//
// Their entries' chain hashes share one slice, to avoid an allocation per Save. For example, if Save 7 writes entries 4
// and 5, Save 8 only a vote, and Save 9 replaces entry 5, the entry counts are 2, 0 and 1, and chains holds the hashes
// for 4, 5 and the new 5.
type saveQueue struct {
	saves  []pendingSave
	chains []uint64 // one per entry, across all saves
}

type pendingSave struct {
	seq      raft.SaveSeq
	state    raft.HardState
	snapshot int // index of the snapshot, 0 if there is none
	from     int // index of its first entry, or 0 if the log does not change
	entries  int // number of entries
}

// addChain appends the chain hash of an entry in the next Save.
func (q *saveQueue) addChain(chain uint64) { q.chains = append(q.chains, chain) }

// add queues a Save whose chain hashes have just been appended. from is 0 if it has no valid entries to write.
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

// isOneAppend reports whether Save seq is the only one queued, and simply appends after index last.
func (q *saveQueue) isOneAppend(seq raft.SaveSeq, last int) bool {
	if len(q.saves) != 1 {
		return false
	}
	save := &q.saves[0]
	return save.seq == seq && save.snapshot == 0 && save.from == last+1
}

// keepOnly shrinks the queue to the given suffixes, moving them to the front to preserve capacity.
func (q *saveQueue) keepOnly(saves []pendingSave, chains []uint64) {
	q.saves = append(q.saves[:0], saves...)
	q.chains = append(q.chains[:0], chains...)
}

func (q *saveQueue) clear() { q.saves, q.chains = q.saves[:0], q.chains[:0] }

func (q *saveQueue) clone() saveQueue {
	return saveQueue{slices.Clone(q.saves), slices.Clone(q.chains)}
}

package stepsolution

import (
	"slices"

	"raftarium/raft"
)

// pendingWrite is a leader's unfinished save, with the last index it covers.
type pendingWrite struct {
	seq  raft.SaveSeq
	last raft.Index
}

// save runs after each event. It persists the changes and makes messages wait for them.
func (n *node) save(out *raft.Effects) {
	s := raft.Save{Seq: n.saves + 1, State: raft.HardState{Term: n.term, Vote: n.vote}}
	if n.at.has(saveLog) && n.changedFrom != 0 {
		s.From = n.changedFrom
		s.Entries = n.entriesFrom(n.changedFrom)
	}
	if n.at.has(saveSnapshot) && n.newSnapshot {
		snapshot := n.snapshot
		s.Snapshot = &snapshot
	}
	n.changedFrom = 0
	n.newSnapshot = false

	// Wrong on purpose before saveEveryTerm: a new term alone causes no save.
	stateCounts := n.at.has(saveEveryTerm) || (n.at.has(saveTermAndVote) && n.vote != raft.None)
	stateChanged := stateCounts && s.State != n.savedState
	if stateChanged || s.From != 0 || s.Snapshot != nil {
		out.Saves = append(out.Saves, s)
		n.saves = s.Seq
		n.savedState = s.State
		if n.role == raft.Leader {
			n.writing = append(n.writing, pendingWrite{s.Seq, n.lastIndex()})
		}
	}

	if n.at.has(waitForDisk) {
		for i := range out.Sends {
			out.Sends[i].After = n.saves
		}
	}
}

func (n *node) restore(ev *raft.Start) {
	if !n.at.has(startFromDisk) {
		return
	}
	n.term = ev.State.Term
	n.vote = ev.State.Vote
	n.savedState = ev.State
	n.log = slices.Clip(ev.Log)
}

func (n *node) saved(seq raft.SaveSeq, out *raft.Effects) {
	for len(n.writing) > 0 && n.writing[0].seq <= seq {
		n.ownMatch = n.writing[0].last
		n.writing = n.writing[1:]
	}
	if n.at.has(countOwnCopyWhenDurable) && n.role == raft.Candidate && seq == n.saves {
		n.checkVictory(out)
	}
}

package cluster

import (
	"fmt"

	"raftarium/netsim"
	"raftarium/raft"
)

// Messages and timers always take time, but a disk may take none. If a node then requests another Save at each
// Saved, the virtual time stands still, and the run never ends.

// maxLoopRounds is the limit of the rounds of such a loop. A Save that extends the log does not count, because a
// node may write a long backlog entry by entry.
const maxLoopRounds = 200

// saveLoop is a chain of Saves at one instant, each of which a node has requested when the one before became
// durable. Many Saves in reply to as many earlier ones are only one round.
type saveLoop struct {
	at          netsim.Time
	first, last raft.SaveSeq
	rounds      int
}

// limitSaveLoop counts a Save that a node has requested in reply to Saved. It stops a node that exceeds
// maxLoopRounds.
func (w *World) limitSaveLoop(s *server) {
	loop := &s.saveLoop
	if now := w.sim.Now(); loop.rounds == 0 || loop.at != now {
		*loop = saveLoop{at: now, first: s.lastSave}
	}
	if s.reportedSave >= loop.last {
		loop.last = s.lastSave
		loop.rounds++
	}
	if loop.rounds <= maxLoopRounds || len(s.saves) == 0 {
		return
	}

	last := &s.saves[len(s.saves)-1]
	w.fail(s, "saves without end at one instant: it gets Saved and requests Save %d, gets Saved and requests the next one, "+
		"and so on up to Save %d, which has %s. A Saved that changes nothing needs no further Save",
		loop.first, last.Seq, saveContents(last))
}

// saveContents returns "term 2, a vote for S1 and no entries".
func saveContents(sv *raft.Save) string {
	text := fmt.Sprintf("term %d, no vote", sv.State.Term)
	if sv.State.Vote != raft.None {
		text = fmt.Sprintf("term %d, a vote for %s", sv.State.Term, name(sv.State.Vote))
	}
	if sv.Snapshot != nil {
		text += fmt.Sprintf(", a snapshot up to index %d", sv.Snapshot.Index)
	}
	if len(sv.Entries) == 0 {
		return text + " and no entries"
	}
	return fmt.Sprintf("%s and the entries from index %d on", text, sv.From)
}

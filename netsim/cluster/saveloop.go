package cluster

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// Messages and timers always take time, but a disk may take none. If a node then requests another Save at each
// Saved, the virtual time stands still, and the run never ends.
//
// A correct node can have a long chain of Saves too, because it may write or apply a backlog entry by entry. The
// contents of the Saves do not tell the two apart. But a backlog exists before the chain begins, so the limit of
// a chain follows from the logs at that moment. If the longest log has 3,000 entries, it is 31,000 Saves.
const (
	maxSavesWithoutEntries = 1000
	maxSavesPerEntry       = 10
)

// saveLoop is the chain of Saves that a node has requested in reply to Saved, all at one instant.
type saveLoop struct {
	saves uint64 // if it is 0, there is no chain, and the other fields mean nothing
	limit uint64

	at        netsim.Time
	lastIndex raft.Index // of the node's log when the chain began
}

// count counts the Saves that a node has requested in reply to one Saved. It returns an error if the node exceeds
// the limit, and must be stopped.
func (loop *saveLoop) count(sys *system, s *server, saves uint64) error {
	if now := sys.sim.Now(); loop.saves == 0 || loop.at != now {
		limit := maxSavesWithoutEntries + maxSavesPerEntry*uint64(largestBacklog(sys.servers))
		*loop = saveLoop{limit: limit, at: now, lastIndex: s.lastLog}
	}
	loop.saves += saves
	if loop.saves <= loop.limit || len(s.saves) == 0 {
		return nil
	}

	s.loopedEntries += s.lastLog - min(loop.lastIndex, s.lastLog)
	last := &s.saves[len(s.saves)-1]
	return fmt.Errorf("saves without end at one instant: it has answered Saved with a further Save %d times, and no time has passed. "+
		"The last Save has %s", loop.saves, saveContents(last))
}

// largestBacklog returns the length of the longest log. The entries of stopped chains do not count, or each such
// chain would multiply the limit of the next one.
func largestBacklog(servers serverList) raft.Index {
	var longest, looped raft.Index
	for i := range servers {
		s := &servers[i]
		longest = max(longest, s.lastLog, s.status.Last())
		looped += s.loopedEntries
	}
	return longest - min(looped, longest)
}

// saveContents returns "term 2, a vote for S1 and no entries".
func saveContents(sv *raft.Save) string {
	text := fmt.Sprintf("term %d, no vote", sv.State.Term)
	if sv.State.Vote != raft.None {
		text = fmt.Sprintf("term %d, a vote for %s", sv.State.Term, words.Name(sv.State.Vote))
	}
	if sv.Snapshot != nil {
		text += fmt.Sprintf(", a snapshot up to index %d", sv.Snapshot.Index)
	}
	if len(sv.Entries) == 0 {
		return text + " and no entries"
	}
	return fmt.Sprintf("%s and the entries from index %d on", text, sv.From)
}

package cluster

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// Messages and timers always take time, but disk writes may take none. If a node then responds to every Saved with
// another Save, virtual time stands still and the run never ends.
//
// A correct node can also produce a long chain of Saves, by writing or applying a backlog entry by entry, and the
// Saves' contents don't distinguish the two cases. But a backlog must exist before the chain begins, so we derive the
// limit from the logs at that point. If the longest log has 3,000 entries, the limit is 31,000 Saves.
const (
	maxSavesWithoutEntries = 1000
	maxSavesPerEntry       = 10
)

// saveLoop tracks a chain of Saves that a node requests in response to Saved, with no time passing.
type saveLoop struct {
	saves uint64 // 0 if there is no chain, making the other fields meaningless
	limit uint64

	at        netsim.Time
	lastIndex raft.Index // the node's last index when the chain began
}

// count adds the Saves requested in response to one Saved. It returns an error if the node exceeds the limit and must
// be stopped.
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
	return fmt.Errorf("seems to be in an endless loop of saves: it answered Saved with another Save %d times, and no time has passed. "+
		"The last Save has %s", loop.saves, saveContents(last))
}

// largestBacklog returns the length of the longest log. It excludes entries added by aborted chains, or each chain
// would multiply the next one's limit.
func largestBacklog(servers serverList) raft.Index {
	var longest, looped raft.Index
	for i := range servers {
		s := &servers[i]
		longest = max(longest, s.lastLog, s.status.Last())
		looped += s.loopedEntries
	}
	return longest - min(looped, longest)
}

// saveContents describes a save, as in "term 2, a vote for S1 and no entries".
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

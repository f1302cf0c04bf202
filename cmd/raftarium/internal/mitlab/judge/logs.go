package judge

import (
	"fmt"

	"raftarium/netsim/cluster/recording/tape"
)

// This file checks three rules on the contents of logs (§5.3):
//
//   - Log matching: if two logs have an entry with the same index and term, they are equal up to that entry.
//   - Acknowledged entries: a follower keeps an entry that it has acknowledged, until a later leader replaces it.
//   - Leader append-only: a leader never removes or replaces an entry of its own log.

// storedEntry describes an entry as the first server had it.
type storedEntry struct {
	command      string
	previousTerm int         // of the entry before it, or 0 if that is not known
	change       *tape.Event // in which that server has stored it
	holders      serverSet   // all servers that have ever had an entry with this index and term
}

// onStoredEntry handles the entry that a Change has put at an index of a log.
func (j *judge) onStoredEntry(e *tape.Event, index int) {
	log := &j.servers[e.Server].log
	entry, _ := log.At(index)
	if !isEntryTerm(entry.Term) {
		return
	}
	previous, _ := log.At(index - 1)
	stored := &storedEntry{command: entry.Command, previousTerm: previous.Term, change: e}

	key := indexTerm{index, entry.Term}
	if j.entries[key] == nil {
		j.entries[key] = stored
	}
	first := j.entries[key]
	first.holders = first.holders.with(e.Server)
	j.checkLogMatching(key, first, stored)
}

// checkLogMatching compares an entry with the first one that had its index and term. They must have the same command,
// and the entries before them must have the same term. By induction, the logs are then equal up to this index.
func (j *judge) checkLogMatching(key indexTerm, first, second *storedEntry) {
	switch {
	case commandsDiffer(first.command, second.command):
		j.failLogMatching(key, first, second, fmt.Sprintf("with different commands, %s and %s", first.command, second.command))
	case termsDiffer(first.previousTerm, second.previousTerm):
		j.failLogMatching(key, first, second,
			fmt.Sprintf("their entries %d are of different terms, %d and %d", key.index-1, first.previousTerm, second.previousTerm))
	}
}

func (j *judge) failLogMatching(key indexTerm, first, second *storedEntry, difference string) {
	a, b := first.change, second.change
	subject := nameOf(a) + " and " + nameOf(b) + " both store"
	if a.Server == b.Server {
		subject = "The old and the new log of " + nameOf(b) + " both have"
	}
	text := fmt.Sprintf("%s an entry %d of term %d, but %s.", subject, key.index, key.term, difference)
	j.failAt(key.index, LogMatching, "§5.3", text,
		j.fact(a, a.State.LogSite, "stores entry %d", key.index),
		j.fact(b, b.State.LogSite, "stores entry %d", key.index))
}

// onAppendSuccess handles a reply with success to an AppendEntries. The reply counts as an acknowledgement only if the
// follower's log has the last entry of the request.
func (j *judge) onAppendSuccess(e *tape.Event) {
	s := &j.servers[e.Server]
	request := j.requestOf(e)
	if e.Message.Fresh && prevEntryConflicts(&s.log, request) {
		s.successDespiteMismatch = e
		return
	}
	if request.Count() == 0 || !hasLastEntry(&s.log, request) {
		return
	}

	s.lastAcceptance = e
	oldAckHolds := s.highestAck != nil && hasLastEntry(&s.log, j.requestOf(s.highestAck))
	if !oldAckHolds || lastIndex(request) > lastIndex(j.requestOf(s.highestAck)) {
		s.highestAck = e
	}
}

// checkRemovedAck checks a Change after which a log lacks the entry of the server's highestAck. That is wrong if the
// server is still in the term of that request, and no later leader has reached it. The usual bug is a follower that
// truncates its log for an old or duplicate request. before is the previous state, or nil.
func (j *judge) checkRemovedAck(e *tape.Event, before *tape.State) {
	s := &j.servers[e.Server]
	request := j.requestOf(s.highestAck)
	sameLeader := e.State.Term == request.Term && s.highestLeaderTerm == request.Term
	if !hasLog(before) || !hasLog(e.State) || !sameLeader {
		return
	}

	index := lastIndex(request)
	text := fmt.Sprintf("%s removes entry %d, but it has acknowledged this entry to the leader of its current term. "+
		"The leader still counts this replica.", nameOf(e), index)
	j.failAt(index, Acknowledged, "§5.3", text,
		j.acceptanceFact(s.highestAck),
		j.fact(e, e.State.LogSite, "changes its log, which then ends at index %d", s.log.Last()))
}

// checkAppendOnly checks that a Change of a leader keeps all its entries, in the log or in the snapshot.
func (j *judge) checkAppendOnly(e *tape.Event, logBefore *tape.Log) {
	lastKept := e.State.Base + e.State.Keep
	if lastKept < logBefore.Last() {
		text := fmt.Sprintf("%s leads term %d, but it removes or replaces its entry %d.", nameOf(e), e.State.Term, lastKept+1)
		j.failAt(lastKept+1, AppendOnly, "§5.3", text, j.fact(e, e.State.LogSite, "changes its log"))
	}
}

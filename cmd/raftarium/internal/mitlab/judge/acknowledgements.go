package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// acknowledgements checks that a follower keeps an entry that it has acknowledged, until a later leader replaces it
// (§5.3). The arrays hold one reply per follower, or nil, and survive restarts.
type acknowledgements struct {
	cluster *cluster

	highest [tape.MaxServers]*tape.Event // acknowledges the highest entry that the follower still has
	// despiteMismatch is the follower's last success reply to a request whose prevLogTerm didn't match its log. That
	// alone proves nothing, because a reply can have other fields, but it can explain a later violation.
	despiteMismatch [tape.MaxServers]*tape.Event
}

// onAppendSuccess handles a successful AppendEntries reply. It counts as an acknowledgement only if the follower's log
// contains the request's last entry.
func (a *acknowledgements) onAppendSuccess(e *tape.Event) (acknowledges bool) {
	log := &a.cluster.servers[e.Server].log
	request := a.cluster.requestOf(e)
	if e.Message.Fresh && prevEntryConflicts(log, request) {
		a.despiteMismatch[e.Server] = e
		return false
	}
	if request.Count() == 0 || !hasLastEntry(log, request) {
		return false
	}

	old := a.highest[e.Server]
	oldAckHolds := old != nil && hasLastEntry(log, a.cluster.requestOf(old))
	if !oldAckHolds || lastIndex(request) > lastIndex(a.cluster.requestOf(old)) {
		a.highest[e.Server] = e
	}
	return true
}

// onChange discards a server's highest acknowledgement if the entry has left its log, and checks that the removal was
// legal. before is the previous state, or nil.
func (a *acknowledgements) onChange(e *tape.Event, before *tape.State) *job.Finding {
	ack := a.highest[e.Server]
	if ack == nil || hasLastEntry(&a.cluster.servers[e.Server].log, a.cluster.requestOf(ack)) {
		return nil
	}
	a.highest[e.Server] = nil
	return a.checkRemoval(e, before, ack)
}

// checkRemoval checks a Change that removed an acknowledged entry. That is a violation if the server is still in the
// request's term and hasn't heard from a later leader. The usual bug is a follower that truncates its log on a stale or
// duplicate request.
func (a *acknowledgements) checkRemoval(e *tape.Event, before *tape.State, ack *tape.Event) *job.Finding {
	s := &a.cluster.servers[e.Server]
	request := a.cluster.requestOf(ack)
	sameLeader := e.State.Term == request.Term && s.highestLeaderTerm == request.Term
	if !hasLog(before) || !hasLog(e.State) || !sameLeader {
		return nil
	}

	index := lastIndex(request)
	text := fmt.Sprintf("%s removed entry %d after acknowledging it to the current leader, which relies on that copy. "+
		"While that leader's term lasts, the follower must keep the entry in its log or its snapshot.", nameOf(e), index)
	change := "changes its log, which"
	if e.State.Base > before.Base {
		text += " If a snapshot's last entry is in the log, keep the entries after it (Figure 13, step 6)."
		change = fmt.Sprintf("takes or installs a snapshot up to index %d, and its log", e.State.Base)
	}
	return violationAt(index, Acknowledged, "§5.3", text,
		a.fact(ack),
		serverFact(e, e.State.LogSite, "%s then ends at index %d", change, s.log.Last()))
}

func (a *acknowledgements) fact(ack *tape.Event) job.Line {
	request := a.cluster.requestOf(ack)
	return serverFact(ack, ack.Site, "acknowledges entry %d to %s in term %d", lastIndex(request), job.Name(ack.Message.To), request.Term)
}

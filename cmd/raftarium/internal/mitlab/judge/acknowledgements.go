package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// acknowledgements checks that a follower keeps an entry that it has acknowledged, until a later leader replaces it
// (§5.3). The arrays have a reply of each follower, or nil, and outlast its restarts.
type acknowledgements struct {
	cluster *cluster

	highest [tape.MaxServers]*tape.Event // its acknowledgement of the highest entry that it still has
	// despiteMismatch is its last success for a request whose prevLogTerm did not match its log. That alone
	// proves nothing, because a reply can have further fields. It only explains a later violation.
	despiteMismatch [tape.MaxServers]*tape.Event
}

// onAppendSuccess handles a reply with success to an AppendEntries. The reply counts as an acknowledgement only if the
// follower's log has the last entry of the request.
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

// onChange forgets the highest acknowledgement of a server whose log no longer has that entry. before is the previous
// state, or nil.
func (a *acknowledgements) onChange(e *tape.Event, before *tape.State) *job.Finding {
	ack := a.highest[e.Server]
	if ack == nil || hasLastEntry(&a.cluster.servers[e.Server].log, a.cluster.requestOf(ack)) {
		return nil
	}
	a.highest[e.Server] = nil
	return a.checkRemoval(e, before, ack)
}

// checkRemoval checks a Change after which a log lacks the entry of an acknowledgement. That is wrong if the
// server is still in the term of that request, and no later leader has reached it. The usual bug is a follower that
// truncates its log for an old or duplicate request.
func (a *acknowledgements) checkRemoval(e *tape.Event, before *tape.State, ack *tape.Event) *job.Finding {
	s := &a.cluster.servers[e.Server]
	request := a.cluster.requestOf(ack)
	sameLeader := e.State.Term == request.Term && s.highestLeaderTerm == request.Term
	if !hasLog(before) || !hasLog(e.State) || !sameLeader {
		return nil
	}

	index := lastIndex(request)
	text := fmt.Sprintf("%s removes entry %d, but it has acknowledged this entry to the leader of its current term. "+
		"The leader still counts this replica.", nameOf(e), index)
	return violationAt(index, Acknowledged, "§5.3", text,
		a.fact(ack),
		serverFact(e, e.State.LogSite, "changes its log, which then ends at index %d", s.log.Last()))
}

func (a *acknowledgements) fact(ack *tape.Event) job.Line {
	request := a.cluster.requestOf(ack)
	return serverFact(ack, ack.Site, "acknowledges entry %d to %s in term %d", lastIndex(request), job.Name(ack.Message.To), request.Term)
}

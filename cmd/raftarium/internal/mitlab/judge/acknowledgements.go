package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// acknowledgements checks that a follower keeps an entry that it has acknowledged, until a later leader replaces it
// (§5.3). The arrays hold one value per follower, or nil, and survive restarts.
//
// A success reply promises what the leader takes from it. Usually that's the whole request, so the promise holds from the
// moment of the reply. If this Raft's leaders can take less, we learn the promise only when a leader counts it.
type acknowledgements struct {
	cluster *cluster
	use     replyUse

	highest [tape.MaxServers]*acknowledgement // of the highest entry that the follower still has
	// despiteMismatch is the follower's last success reply to a request whose prevLogTerm didn't match its log. That
	// alone proves nothing, because a reply can have other fields, but it can explain a later violation.
	despiteMismatch [tape.MaxServers]*tape.Event
}

// onAppendSuccess handles a successful AppendEntries reply, and returns its acknowledgement or nil. It has one only if
// the follower's log contains the request's last entry.
func (a *acknowledgements) onAppendSuccess(e *tape.Event) *acknowledgement {
	request := a.cluster.requestOf(e)
	if e.Message.Fresh && prevEntryConflicts(&a.cluster.servers[e.Server].log, request) {
		a.despiteMismatch[e.Server] = e
		return nil
	}
	if request.Count() == 0 || a.use.takesLess {
		return nil
	}
	return a.add(&acknowledgement{reply: e, term: request.Term, entry: indexTerm{lastIndex(request), lastEntry(request).Term}})
}

// onCount handles a Change in which a server handles a delivery, which may be nil. It returns the acknowledgement that a
// leader's higher matchIndex reveals, or nil. before is the previous state.
//
// Only an entry of the leader's own term is a promise, because a leader counts no other copies (§5.4.2).
func (a *acknowledgements) onCount(e, handled *tape.Event, before *tape.State) *acknowledgement {
	after := e.State
	if !a.use.takesLess || handled == nil || before.Match == nil || after.Match == nil {
		return nil
	}
	reply := a.cluster.sent[handled.N]
	follower := reply.Server
	request := a.cluster.requestOf(reply)
	isAcceptance := reply.Message.OK && request.RPC == tape.AppendEntries && request.Term == after.Term
	sameLeader := a.cluster.servers[follower].highestLeaderTerm == after.Term
	if !isAcceptance || !sameLeader || after.Match[follower] <= before.Match[follower] {
		return nil
	}

	index := after.Match[follower] - a.use.matchOffset
	entry, _ := a.cluster.servers[e.Server].log.At(index)
	if entry.Term != after.Term || index > lastIndex(request) {
		return nil
	}
	return a.add(&acknowledgement{reply: reply, term: after.Term, entry: indexTerm{index, entry.Term}, isCounted: true})
}

// add records ack and returns it, or returns nil if the follower's log lacks the entry.
func (a *acknowledgements) add(ack *acknowledgement) *acknowledgement {
	follower := ack.reply.Server
	log := &a.cluster.servers[follower].log
	if !hasEntry(log, ack.entry) {
		return nil
	}
	old := a.highest[follower]
	oldAckHolds := old != nil && hasEntry(log, old.entry)
	if !oldAckHolds || ack.entry.index > old.entry.index {
		a.highest[follower] = ack
	}
	return ack
}

// onChange discards a server's highest acknowledgement if the entry has left its log, and checks that the removal was
// legal. before is the previous state, or nil.
func (a *acknowledgements) onChange(e *tape.Event, before *tape.State) *job.Finding {
	ack := a.highest[e.Server]
	if ack == nil || hasEntry(&a.cluster.servers[e.Server].log, ack.entry) {
		return nil
	}
	a.highest[e.Server] = nil
	return a.checkRemoval(e, before, ack)
}

// checkRemoval checks a Change that removed an acknowledged entry. That is a violation if the server is still in the
// request's term and hasn't heard from a later leader. The usual bug is a follower that truncates its log on a stale or
// duplicate request.
func (a *acknowledgements) checkRemoval(e *tape.Event, before *tape.State, ack *acknowledgement) *job.Finding {
	s := &a.cluster.servers[e.Server]
	sameLeader := e.State.Term == ack.term && s.highestLeaderTerm == ack.term
	if !hasLog(before) || !hasLog(e.State) || !sameLeader {
		return nil
	}

	index := ack.entry.index
	text := fmt.Sprintf("%s removed entry %d after acknowledging it to the current leader, which relies on that copy. "+
		"While that leader's term lasts, the follower must keep the entry in its log or its snapshot.", nameOf(e), index)
	change := "changes its log, which"
	if e.State.Base > before.Base {
		text += " If a snapshot's last entry is in the log, keep the entries after it (Figure 13, step 6)."
		change = fmt.Sprintf("takes or installs a snapshot up to index %d, and its log", e.State.Base)
	}
	return violationAt(index, Acknowledged, "§5.3", text,
		ack.fact(),
		serverFact(e, e.State.LogSite, "%s then ends at index %d", change, s.log.Last()))
}

// acknowledgement is a follower's promise to keep an entry.
type acknowledgement struct {
	reply     *tape.Event // the follower's success reply
	term      int         // the leader's term
	entry     indexTerm
	isCounted bool // the entry is known from the leader's matchIndex, rather than from the request
}

func (ack *acknowledgement) fact() job.Line {
	reply := ack.reply
	counted := ""
	if ack.isCounted {
		counted = ", and that leader counts this copy"
	}
	return serverFact(reply, reply.Site, "acknowledges entry %d to %s in term %d%s", ack.entry.index, job.Name(reply.Message.To), ack.term, counted)
}

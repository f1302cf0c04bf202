package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// acknowledgements checks that a follower keeps an entry that it has acknowledged, until a later leader replaces it
// (§5.3). The arrays hold one value per follower, or nil, and survive restarts.
//
// A success reply promises what the leader takes from it. That's the whole request, unless the Raft has [partialReplies].
type acknowledgements struct {
	cluster *cluster

	highest [tape.MaxServers]*acknowledgement // of the highest entry that the follower still has
	// despiteMismatch is the follower's last success reply to a request whose prevLogTerm didn't match its log. That
	// alone proves nothing, because a reply can have other fields, but it can explain a later violation.
	despiteMismatch [tape.MaxServers]*tape.Event
}

// onAppendSuccess handles a successful AppendEntries reply, and returns its acknowledgement or nil. It has one only if
// the follower's log contains the promised entry.
func (a *acknowledgements) onAppendSuccess(e *tape.Event) *acknowledgement {
	log := &a.cluster.servers[e.Server].log
	request := a.cluster.requestOf(e)
	if e.Message.Fresh && prevEntryConflicts(log, request) {
		a.despiteMismatch[e.Server] = e
		return nil
	}
	return a.onMessage(e)
}

// onMessage handles a successful AppendEntries reply, or any message of an unknown RPC, in which a follower may say how
// much it has saved. It returns the message's acknowledgement, or nil.
func (a *acknowledgements) onMessage(e *tape.Event) *acknowledgement {
	log := &a.cluster.servers[e.Server].log
	ack := a.promiseOf(e)
	if ack == nil || !hasEntry(log, ack.entry) {
		return nil
	}

	old := a.highest[e.Server]
	oldAckHolds := old != nil && hasEntry(log, old.entry)
	if !oldAckHolds || ack.entry.index > old.entry.index {
		a.highest[e.Server] = ack
	}
	return ack
}

// promiseOf returns the acknowledgement of the highest entry that a message promises, or nil.
func (a *acknowledgements) promiseOf(send *tape.Event) *acknowledgement {
	if partial := a.cluster.partial; partial != nil {
		if entry, ok := partial.counted[send]; ok {
			return &acknowledgement{reply: send, term: entry.term, entry: entry, isCounted: true}
		}
		return nil
	}
	if request := a.cluster.requestOf(send); send.Message.RPC == tape.AppendEntries && request.Count() > 0 {
		return &acknowledgement{reply: send, term: request.Term, entry: indexTerm{lastIndex(request), lastEntry(request).Term}}
	}
	return nil
}

// keepsPartialPromise reports whether a server's replies are evidently partial, and its log still has all the
// entries that it has acknowledged. It may then drop later entries, even committed ones, because no leader has counted
// those copies. Call it before onChange.
func (a *acknowledgements) keepsPartialPromise(server int) bool {
	ack := a.highest[server]
	return a.cluster.partial.areEvident() && (ack == nil || hasEntry(&a.cluster.servers[server].log, ack.entry))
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
		"While that leader's term lasts, the follower must keep the entry in its log or its snapshot.", NameOf(e), index)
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
	reply     *tape.Event // the follower's success reply, or its message of an unknown RPC
	term      int         // the leader's term
	entry     indexTerm
	isCounted bool // the entry is known from the leader's state, rather than from the request
}

func (ack *acknowledgement) fact() job.Line {
	reply := ack.reply
	leader := job.Name(reply.Message.To)
	if ack.isCounted {
		return serverFact(reply, reply.Site, "sends %s a message in term %d, and %s then counts %s's copy of entry %d", leader, ack.term, leader, NameOf(reply), ack.entry.index)
	}
	return serverFact(reply, reply.Site, "acknowledges entry %d to %s in term %d", ack.entry.index, leader, ack.term)
}

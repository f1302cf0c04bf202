//go:build !js

package driver

import (
	"encoding/json"
	"sort"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// The loop handles a write here. A session has at most one pending request.

const superseded = "the session has already used a higher sequence number"

// update hands a write to the service, unless it conflicts with the pending request of its session.
//
// Even a write that is too large goes to the service first, because only the service recognizes a
// duplicate. For example, an Append fills the store, and its reply is lost. The retry no longer fits, but must
// get OK. So update refuses a write only after the service has proposed it, and withdraws that proposal.
func (l *loop) update(r *request) {
	sizeStatus, sizeReason := l.checkSize(r)

	client := clientOf(r.Session.Index())
	old, hasOld := l.pending[client]
	if hasOld && old.Session != r.Session { // rare: two sessions have the same ClientID
		l.respond(r, kv.Busy, overloaded)
		return
	}
	if hasOld && old.Seq > r.Seq {
		l.respond(r, wire.Superseded, superseded)
		return
	}
	if sameCall := old.conn == r.conn && old.Tag == r.Tag; hasOld && !sameCall {
		l.respond(&old, kv.Lost, "") // r takes its place
	}

	// forward makes r pending. If the service replies at once, as to a duplicate, r has its response too.
	out := l.forward(r, kv.Command{Client: client, Seq: r.Seq, Op: r.Op, Session: r.Session.Index()})
	proposed, replied := len(out.Proposals) > 0, len(out.Replies) > 0
	inProgress := hasOld && old.Seq == r.Seq // r will get the result of the earlier try
	switch {
	case proposed && sizeStatus == kv.OK:
		l.proposed += len(r.Value)
	case proposed:
		delete(l.pending, client)
		l.respond(r, sizeStatus, sizeReason)
		l.withdrawLastProposal()
	case !replied && !inProgress: // the service has ignored r as too old
		delete(l.pending, client)
		l.respond(r, wire.Superseded, superseded)
	}
}

// withdrawLastProposal drops a proposal before the node sees it, and tells the service that it was refused.
// Its request must no longer be pending, or the client would get that refusal too.
func (l *loop) withdrawLastProposal() {
	last := len(l.proposals) - 1
	handle := l.proposals[last].Handle
	l.proposals = l.proposals[:last]
	l.stepService(&kv.Answered{Answer: raft.Answer{Handle: handle, Outcome: raft.Busy}})
}

// maxExamined limits the bytes that conditions copy and hash in one round, so that they do
// not delay heartbeats. A clone of the service counts as cloneCost bytes.
const maxExamined, cloneCost = 16 << 20, 128 << 10

// conditionalUpdate turns a Put or an Append with a condition into a compare-and-swap.
//
// The leader's log determines the value that the next entry will meet. If that entry commits,
// so do all entries before it (Log Matching). So the leader's decision is atomic with the write.
// A false condition gets an entry too, whose comparison fails: the session must keep that result,
// and must return the first one if this request is a retry.
func (l *loop) conditionalUpdate(r *request) {
	var c condition
	err := json.Unmarshal([]byte(r.Condition), &c)
	switch {
	case err != nil || r.Kind == kv.CompareAndSwap:
		l.respond(r, wire.Invalid, "the request has an invalid condition")
	case l.state.Role != raft.Leader:
		l.redirect(r, l.state.Leader)
	case l.examined > maxExamined:
		l.respond(r, kv.Busy, overloaded)
	default:
		l.submit() // now the next proposal gets the index right after the log, or none
		swap, cost := l.decideSwap(r, c)
		l.examined += cost
		r.Op = swap
		l.update(r)
	}
}

// decideSwap evaluates a condition on the value after the whole log. cost counts toward maxExamined.
func (l *loop) decideSwap(r *request, c condition) (swap kv.Op, cost int) {
	entries, writes := l.unapplied(r.Key)
	cost = size(entries)
	for _, w := range writes {
		// An earlier try keeps its decision, so that a replay finds one operation for one number.
		if w.Session == r.Session.Index() && w.Seq == r.Seq {
			return w.Op, cost
		}
	}

	service := l.service
	if len(writes) > 0 { // only the service knows which of them take effect
		service = service.Clone()
		service.Step(&kv.Applied{Entries: entries}, new(kv.ServerEffects))
		cost += cloneCost
	}
	value := kvserver.Value(service, r.Key)
	return c.asSwap(r.Op, value), cost + len(value)
}

// unapplied returns the entries of the log that are not applied, and their writes to a key. Proposals that
// wait for submit are not in the log yet.
func (l *loop) unapplied(key string) (entries []raft.Entry, writes []kv.Command) {
	for _, piece := range l.node.AppendLog(nil) {
		first := sort.Search(len(piece), func(i int) bool { return piece[i].Index > l.applied })
		entries = append(entries, piece[first:]...)
	}
	for i := range entries {
		if c, err := kv.DecodeCommand(entries[i].Data); err == nil && c.Op.Key == key {
			writes = append(writes, c)
		}
	}
	return entries, writes
}

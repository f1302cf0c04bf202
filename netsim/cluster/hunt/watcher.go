package hunt

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// trigger is a kind of event that leaves a server vulnerable to a fault, or liable to mistake an old message for a
// current one. Replaying old messages at random times instead finds about fifty times fewer bugs.
type trigger int

const (
	elected   trigger = iota
	reelected         // follows elected, if the server has led before
	becameCandidate
	enteredTerm
	restarted
	committed
	gotRead
	gotWrite
	askedWhileDeposed // follows gotRead or gotWrite at a leader that has a successor
	acknowledgedWrite // a client received a write's result from the server
	// gotMessage starts a range of triggers, one for receiving each kind of Raft message.
	gotMessage

	triggerCount = gotMessage + trigger(raft.KindInstallSnapshotReply)
)

// gotKind returns the trigger for receiving a Raft message of kind k.
func gotKind(k raft.MessageKind) trigger { return gotMessage + trigger(k-raft.KindRequestVote) }

// frequent reports whether the trigger occurs many times per term.
func (t trigger) frequent() bool {
	return t == committed || t == gotKind(raft.KindAppendEntries) || t == gotKind(raft.KindAppendEntriesReply)
}

// rare reports whether the trigger takes several moves to reach. Most runs resend messages on it, so as not to waste
// the opportunity.
func (t trigger) rare() bool {
	snapshot := t == gotKind(raft.KindInstallSnapshot) || t == gotKind(raft.KindInstallSnapshotReply)
	return t == reelected || t == askedWhileDeposed || snapshot
}

// watcher detects triggers. Call watch after every event.
type watcher struct {
	session *cluster.Session
	servers *targets // watch updates their glances

	event   netsim.Record    // the last event; the session writes it
	leaders []raft.ID        // the winners of all elections so far
	resends []netsim.EventID // the resend actions, whose copies don't count as message triggers
}

// watch calls react for each trigger in the last event.
func (w *watcher) watch(react func(trigger, raft.ID)) {
	e := &w.event
	switch {
	case e.Kind == cluster.KindAction: // it may have changed any server
		for i := range w.servers.glances {
			w.watchServer(raft.ID(i+1), react)
		}
	case e.Node <= script.MaxServers: // the higher nodes are clients
		w.watchServer(raft.ID(e.Node), react)
	}

	if e.Kind != netsim.Delivery || slices.Contains(w.resends, e.Cause) {
		return
	}
	switch m := e.Payload.(type) {
	case raft.Message:
		react(gotKind(m.Kind()), raft.ID(e.Node))
	case *kv.Request:
		w.watchRequest(m, raft.ID(e.Node), react)
	case *kv.Reply:
		for _, done := range w.session.TakeCompleted() {
			if done.Op.Kind != kv.Get {
				react(acknowledgedWrite, raft.ID(e.Peer))
			}
		}
	}
}

// watchRequest detects the triggers in a client request's arrival.
func (w *watcher) watchRequest(r *kv.Request, id raft.ID, react func(trigger, raft.ID)) {
	if r.Op.Kind == kv.Get {
		react(gotRead, id)
	} else {
		react(gotWrite, id)
	}
	if w.servers.glances[id-1].Role == raft.Leader && id != w.servers.newestLeader() {
		react(askedWhileDeposed, id)
	}
}

// watchServer detects the triggers in a server's change of state.
func (w *watcher) watchServer(id raft.ID, react func(trigger, raft.ID)) {
	before, now := w.servers.glances[id-1], w.session.Glance(id)
	w.servers.glances[id-1] = now
	changed := now.Role != before.Role || now.Term != before.Term
	switch {
	case !now.Up:
	case !before.Up:
		react(restarted, id)
	case changed && now.Role == raft.Leader:
		react(elected, id)
		if slices.Contains(w.leaders, id) {
			react(reelected, id)
		}
		w.leaders = append(w.leaders, id)
	case changed && now.Role == raft.Candidate:
		react(becameCandidate, id)
	case now.Term > before.Term:
		react(enteredTerm, id)
	case now.Commit > before.Commit:
		react(committed, id)
	}
}

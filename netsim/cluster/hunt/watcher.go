package hunt

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// moment is a kind of event after which a server may take an old message for a current one, or is
// open to a fault. Old messages at random times find some fifty times fewer bugs.
type moment int

const (
	elected   moment = iota
	reelected        // follows elected, if the server has led before
	becameCandidate
	enteredTerm
	restarted
	committed
	gotRead
	gotWrite
	askedWhileDeposed // follows gotRead or gotWrite at a leader that has a successor
	acknowledgedWrite // a client has received the result of a write from the server
	// gotMessage is the first of the moments at which a server gets a Raft message, one for each kind.
	gotMessage

	// momentCount is the number of moments.
	momentCount = gotMessage + moment(raft.KindInstallSnapshotReply)
)

// gotKind returns the moment at which a server gets a Raft message of a kind.
func gotKind(k raft.MessageKind) moment { return gotMessage + moment(k-raft.KindRequestVote) }

// frequent reports whether a moment occurs many times in each term.
func (m moment) frequent() bool {
	return m == committed || m == gotKind(raft.KindAppendEntries) || m == gotKind(raft.KindAppendEntriesReply)
}

// rare reports whether a moment needs several moves first. Most runs resend there, so as not to waste it.
func (m moment) rare() bool {
	snapshot := m == gotKind(raft.KindInstallSnapshot) || m == gotKind(raft.KindInstallSnapshotReply)
	return m == reelected || m == askedWhileDeposed || snapshot
}

// watcher recognizes moments. watch must follow each event.
type watcher struct {
	session *cluster.Session
	servers *targets // watch updates their glances

	event   netsim.Record    // the last event; the session writes it
	leaders []raft.ID        // the winners of all elections so far
	resends []netsim.EventID // the actions that resent messages; the arrival of such a copy is no moment
}

// watch finds the moments of the last event, and calls react for each.
func (w *watcher) watch(react func(moment, raft.ID)) {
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

// watchRequest finds the moments in the arrival of a client's request.
func (w *watcher) watchRequest(r *kv.Request, id raft.ID, react func(moment, raft.ID)) {
	if r.Op.Kind == kv.Get {
		react(gotRead, id)
	} else {
		react(gotWrite, id)
	}
	if w.servers.glances[id-1].Role == raft.Leader && id != w.servers.newestLeader() {
		react(askedWhileDeposed, id)
	}
}

// watchServer finds the moments in the change of a server's state.
func (w *watcher) watchServer(id raft.ID, react func(moment, raft.ID)) {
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

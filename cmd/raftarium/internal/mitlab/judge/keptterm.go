package judge

import "raftarium/netsim/cluster/recording/tape"

// A server must adopt the newer term of any request (§5.1). If a handler forgets that, a rule breaks in a correct line.
// For example, a deposed leader installs the snapshot of its successor and stays leader, so the line that trims its log
// violates leader append-only. This file finds such a handler as a cause. It never decides whether a run fails.
//
// Only an accepted request counts. A server may rightly ignore a newer term, as it does for a disruptive candidate
// (dissertation 4.2.3).

// noteNewerTerm notes the arrival of a request if it has a higher term than its receiver.
func (j *judge) noteNewerTerm(delivery *tape.Event) {
	s := &j.servers[delivery.Server]
	if hasTerm(s.state) && j.sent[delivery.N].Message.Term > s.state.Term {
		s.newerRequest = delivery
	}
}

// noteReplyInOldTerm notes a positive reply to such a request from a server that is still in its old term.
func (j *judge) noteReplyInOldTerm(reply *tape.Event) {
	delivery := j.servers[reply.Server].newerRequest
	m := reply.Message
	if delivery != nil && delivery.N == m.Request && m.RPC != tape.Other && m.OK {
		j.noteKeptTerm(reply, j.currentState(reply))
	}
}

// noteStoreInOldTerm notes a Change that stores the entries or the snapshot of such a request in the old term. It comes
// before the reply, and the reply to an InstallSnapshot has no result at all.
func (j *judge) noteStoreInOldTerm(change *tape.Event, logBefore *tape.Log) {
	s := &j.servers[change.Server]
	if s.newerRequest == nil || s.newerRequest != s.deliveryHandledAt(change.At) {
		return
	}
	request := j.sent[s.newerRequest.N].Message
	if !hasIndex(request) || !isReadable(logBefore) || !isReadable(&s.log) {
		return
	}

	installs := request.RPC == tape.InstallSnapshot && logBefore.Base < request.Index && s.log.Base == request.Index
	appends := carriesEntries(request) && !hasLastEntry(logBefore, request) && hasLastEntry(&s.log, request)
	if installs || appends {
		j.noteKeptTerm(change, change.State)
	}
}

// noteKeptTerm handles an event at which a server has accepted its newerRequest. state is its state then, or nil.
func (j *judge) noteKeptTerm(e *tape.Event, state *tape.State) {
	s := &j.servers[e.Server]
	send := j.sent[s.newerRequest.N]
	if hasTerm(state) && state.Term < send.Message.Term {
		j.keptTerm = new(j.fact(e, s.handlerSite, "accepts %s from %s, but its handler keeps term %d",
			describeRequest(send.Message), nameOf(send), state.Term))
	}
}

// explainByKeptTerm adds the last such handler to the failure at an event, if that failure concerns a rule of Raft.
func (j *judge) explainByKeptTerm(failure *tape.Event) {
	ofRaft := j.failure.Section != "" && j.failure.Stuck == nil
	if j.keptTerm == nil || !ofRaft {
		return
	}
	j.addCause(j.keptTerm)
	if j.keptTerm.Event == failure {
		j.failure.Text += " It has accepted a request of a newer term, and must first adopt that term (§5.1)."
	}
}

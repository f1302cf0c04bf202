package judge

import (
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// staleTerms detects a handler that fails to adopt a request's newer term (§5.1). The violation then shows up on an
// innocent line. For example, a deposed leader installs its successor's snapshot but stays leader, so the line that
// compacts its log violates leader append-only.
//
// Only accepted requests count, because a server may legitimately ignore a newer term, such as a disruptive candidate's
// (dissertation 4.2.3).
type staleTerms struct {
	cluster *cluster
	delays  *delays

	// newerRequest holds the Deliver of the last request that brought each server a newer term, or nil.
	newerRequest [tape.MaxServers]*tape.Event

	last *job.Line // describes the last handler that kept a stale term, or nil
}

func (st *staleTerms) onBoot(e *tape.Event) { st.newerRequest[e.Server] = nil }

// onRequestArrives remembers a request whose term is newer than its receiver's.
func (st *staleTerms) onRequestArrives(delivery *tape.Event) {
	s := &st.cluster.servers[delivery.Server]
	if hasTerm(s.state) && st.cluster.sent[delivery.N].Message.Term > s.state.Term {
		st.newerRequest[delivery.Server] = delivery
	}
}

// onReply detects a server accepting newerRequest while still in its old term.
func (st *staleTerms) onReply(reply *tape.Event) {
	delivery := st.newerRequest[reply.Server]
	m := reply.Message
	if delivery != nil && delivery.N == m.Request && m.RPC != tape.Other && m.OK {
		st.onAcceptance(reply, st.cluster.stateAtSend(reply))
	}
}

// onChange detects a server storing newerRequest's entries or snapshot while still in its old term. onReply isn't
// enough: the Change comes first, and an InstallSnapshot reply has no result.
func (st *staleTerms) onChange(change *tape.Event, logBefore *tape.Log) {
	s := &st.cluster.servers[change.Server]
	delivery := st.newerRequest[change.Server]
	if delivery == nil || delivery != st.delays.deliveryHandledAt(change) {
		return
	}
	request := st.cluster.sent[delivery.N].Message
	if !hasIndex(request) || !isReadable(logBefore) || !isReadable(&s.log) {
		return
	}

	installs := request.RPC == tape.InstallSnapshot && logBefore.Base < request.Index && s.log.Base == request.Index
	appends := carriesEntries(request) && !hasLastEntry(logBefore, request) && hasLastEntry(&s.log, request)
	if installs || appends {
		st.onAcceptance(change, change.State)
	}
}

// onAcceptance handles a server accepting its newerRequest at e. state is its state at that point, or nil.
func (st *staleTerms) onAcceptance(e *tape.Event, state *tape.State) {
	send := st.cluster.sent[st.newerRequest[e.Server].N]
	if hasTerm(state) && state.Term < send.Message.Term {
		st.last = new(serverFact(e, st.cluster.servers[e.Server].handlerSites[send.Message.RPC], "accepts %s from %s, but the handler leaves currentTerm at %d",
			describeRequest(send.Message), NameOf(send), state.Term))
	}
}

// explain adds the last offending handler to f, if f concerns a Raft rule. failure is the event that revealed f.
func (st *staleTerms) explain(failure *tape.Event, f *job.Finding) {
	isRaftRule := f.Section != "" && f.Stuck == nil
	if st.last == nil || !isRaftRule {
		return
	}
	f.Lines = insertFact(f.Lines, *st.last)
	if st.last.Event == failure {
		f.Text += " The server accepted a request from a newer term, but stayed in its old term. It must adopt the newer term first (§5.1)."
	}
}

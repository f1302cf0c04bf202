package judge

import (
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// keptTerms finds a handler that has not adopted the newer term of its request (§5.1). A rule then breaks in a correct
// line. For example, a deposed leader installs the snapshot of its successor and stays leader, so the line that trims
// its log violates leader append-only.
//
// Only an accepted request counts. A server may rightly ignore a newer term, as it does for a disruptive candidate
// (dissertation 4.2.3).
type keptTerms struct {
	cluster *cluster
	delays  *delays

	// The last request that has brought each server a newer term.
	newerRequest [tape.MaxServers]*tape.Event // its Deliver, or nil
	handlerSite  [tape.MaxServers]string      // of its handler, or ""

	last *job.Line // the fact of the last handler that has kept its term, or nil
}

func (k *keptTerms) onBoot(e *tape.Event) { k.newerRequest[e.Server] = nil }

func (k *keptTerms) onRemark(e *tape.Event) {
	if site, ok := strings.CutPrefix(e.Text, job.HandlerRemark); ok {
		k.handlerSite[e.Server] = site
	}
}

// onRequestArrives notes the arrival of a request if it has a higher term than its receiver.
func (k *keptTerms) onRequestArrives(delivery *tape.Event) {
	s := &k.cluster.servers[delivery.Server]
	if hasTerm(s.state) && k.cluster.sent[delivery.N].Message.Term > s.state.Term {
		k.newerRequest[delivery.Server] = delivery
	}
}

// onReply notes a positive reply to such a request from a server that is still in its old term.
func (k *keptTerms) onReply(reply *tape.Event) {
	delivery := k.newerRequest[reply.Server]
	m := reply.Message
	if delivery != nil && delivery.N == m.Request && m.RPC != tape.Other && m.OK {
		k.onAcceptance(reply, k.cluster.currentState(reply))
	}
}

// onChange notes a Change that stores the entries or the snapshot of such a request in the old term. It comes
// before the reply, and the reply to an InstallSnapshot has no result at all.
func (k *keptTerms) onChange(change *tape.Event, logBefore *tape.Log) {
	s := &k.cluster.servers[change.Server]
	delivery := k.newerRequest[change.Server]
	if delivery == nil || delivery != k.delays.deliveryHandledAt(change) {
		return
	}
	request := k.cluster.sent[delivery.N].Message
	if !hasIndex(request) || !isReadable(logBefore) || !isReadable(&s.log) {
		return
	}

	installs := request.RPC == tape.InstallSnapshot && logBefore.Base < request.Index && s.log.Base == request.Index
	appends := carriesEntries(request) && !hasLastEntry(logBefore, request) && hasLastEntry(&s.log, request)
	if installs || appends {
		k.onAcceptance(change, change.State)
	}
}

// onAcceptance handles an event at which a server has accepted its newerRequest. state is its state then, or nil.
func (k *keptTerms) onAcceptance(e *tape.Event, state *tape.State) {
	send := k.cluster.sent[k.newerRequest[e.Server].N]
	if hasTerm(state) && state.Term < send.Message.Term {
		k.last = new(serverFact(e, k.handlerSite[e.Server], "accepts %s from %s, but its handler keeps term %d",
			describeRequest(send.Message), nameOf(send), state.Term))
	}
}

// explain adds the last such handler to the finding f at an event, if f concerns a rule of Raft.
func (k *keptTerms) explain(failure *tape.Event, f *job.Finding) {
	ofRaft := f.Section != "" && f.Stuck == nil
	if k.last == nil || !ofRaft {
		return
	}
	f.Lines = insertFact(f.Lines, *k.last)
	if k.last.Event == failure {
		f.Text += " It has accepted a request of a newer term, and must first adopt that term (§5.1)."
	}
}

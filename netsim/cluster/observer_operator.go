package cluster

import (
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/raft"
)

// The world reports the progress of the operator's requests to these methods, for the narration.

// changeStage reports the stage of a membership change. leader may be nil.
func (o *observer) changeStage(r *changeRequest, leader *server, stage narration.Stage) {
	if o.narrator == nil {
		return
	}
	w := o.w
	c := narration.Change{Event: r.event, Noun: r.kind.noun, IDs: r.ids, Stage: stage, Reason: r.timeoutReason, Index: r.index, Config: w.config()}
	if leader != nil {
		c.Leader = leader.id
		c.Term = leader.status.Term
	}
	switch stage {
	case narration.Blocked:
		c.Reason = w.operator.changeObstacle(leader, r)
	case narration.Impossible:
		_, c.Reason = r.apply(w.config())
	case narration.TimedOut:
		if waits, _ := w.operator.changeWait(w.leader(), r); waits != WaitsForCommit {
			c.Index = 0 // the entry of an earlier attempt may be overwritten
		}
	case narration.Completed:
		if r.state == changeSucceeded { // its leader may have stepped down, and left only an old leader that knows nothing of it
			c.Config = &r.want
		}
	}
	o.narrator.Change(&c, w.operator.isOpen)
}

// serverLeft reports that a removed server has left the network.
func (o *observer) serverLeft(s *server) {
	if o.narrator != nil {
		o.narrator.Left(s.forNarration())
	}
}

// transferAnswered reports the outcome of a leadership transfer.
func (o *observer) transferAnswered(s *server, a *raft.Answer) {
	if o.narrator != nil {
		o.narrator.Transfer(s.forNarration(), a)
	}
}

// expiryAnswered reports the outcome of a proposal to end a session.
func (o *observer) expiryAnswered(s *server, a *raft.Answer) {
	if o.narrator != nil {
		o.narrator.Expiry(s.forNarration(), a)
	}
}

package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// transfer describes a transfer of leadership that waits, or that the leader has aborted since the last
// action.
func (in *Instant) transfer() fact {
	l := in.Leader()
	if l == nil || in.Playback != nil {
		return fact{}
	}
	if target := in.Server(l.Raft.Transferee); target != nil {
		return in.waitingTransfer(l, target)
	}
	target := in.Server(in.History.transferee)
	userMovedOn := in.History.lastActionAt.Sub(in.History.transferAt) >= in.longestTimeout(l) // after the abort
	if target == nil || target == l || userMovedOn || !in.hasLedSinceTransfer(l.ID) {
		return fact{}
	}
	if o := in.handicap(l, target, compose("it")); o.exists() {
		return describe(compose("%v has aborted the transfer, and stays leader: %v %v.", l.ID, target.ID, o.wordings[0])).by(l.ID).withRemedy(o.remedy)
	}
	missed := "take over"
	if in.wasNeverAsked(l, target) {
		missed = "catch up"
	}
	return describe(compose("%v has aborted the transfer, and stays leader: %v did not %v in time.", l.ID, target.ID, missed)).by(l.ID)
}

// waitingTransfer describes a transfer in progress, unless it may still be a quick one.
func (in *Instant) waitingTransfer(l, target *cluster.ServerView) fact {
	tries := compose("%v tries to hand over, but %v", l.ID, target.ID)
	if o := in.handicap(l, target, compose("it")); o.exists() {
		return describe(compose("%v %v.", tries, o.wordings[0])).by(l.ID).withRemedy(o.remedy)
	}
	if !in.transferLasts() {
		return fact{}
	}
	text := compose("%v has not taken over yet.", tries)
	if !in.followsFigure2() {
		return describe(text).by(l.ID)
	}
	switch lags := max(target.Durable, matchIndex(l, target.ID)) < l.Raft.Last(); {
	case lags && in.hasSlowDisk(target):
		text = compose("%v must first catch up, and its disk is slow.", tries)
	case lags:
		text = compose("%v must first catch up.", tries)
	}
	return describe(compose("%v Meanwhile, %v refuses new writes.", text, l.ID), text).by(l.ID)
}

// transferLasts reports whether the last transfer has begun more than a heartbeat interval ago. With the
// default latency, it would be over.
func (in *Instant) transferLasts() bool {
	return in.Now.Sub(in.History.transferAt) > in.Timing.Heartbeat
}

// slowTransfer makes news of a transfer that lasts, and of its abort. While clients wait, other news would
// not yield to a fact about the state.
func (in *Instant) slowTransfer() fact {
	l := in.Leader()
	if l == nil || in.History.transferee == raft.None || !in.transferLasts() || in.hasObstacle(l) {
		return fact{}
	}
	f := in.transfer()
	f.rank, f.topic = major, topic{kind: topicSlowTransfer, server: l.Raft.Transferee, term: l.Raft.Term} // the abort has no server
	return f.while(func(in *Instant) bool { return f.isLike(in.transfer()) })
}

// wasNeverAsked reports whether it is certain that a leader has sent no TimeoutNow to the connected target
// of its transfer: that message would still be on its way, or would have raised the target's term. The
// logs cannot tell, because the target may have caught up since.
func (in *Instant) wasNeverAsked(l, target *cluster.ServerView) bool {
	wouldArrive := in.Network.Loss == 0 && in.History.lastActionAt == in.History.transferAt
	wouldCampaign := in.followsFigure2() && !target.DiskFull && target.Raft.Config.IsVoter(target.ID)
	isOnItsWay := slices.ContainsFunc(in.InFlight, func(m cluster.MessageView) bool {
		_, asks := m.Payload.(*raft.TimeoutNow)
		return asks
	})
	return wouldArrive && wouldCampaign && !isOnItsWay && target.Raft.Term == l.Raft.Term
}

// hasLedSinceTransfer reports whether a leader was recently asked for a transfer, and no server has won
// an election since. Only an abort ends a transfer without a step-down.
func (in *Instant) hasLedSinceTransfer(leader raft.ID) bool {
	const maxNotes = 256
	recent := in.Notes[max(len(in.Notes)-maxNotes, 0):]
	for i := range slices.Backward(recent) {
		switch n := &recent[i]; {
		case n.Says == cluster.SaysWin || n.Says == cluster.SaysTransferRefused:
			return false
		case n.Action == script.Transfer{}.Verb():
			return n.Named.Has(script.Endpoint{Server: leader})
		}
	}
	return false
}

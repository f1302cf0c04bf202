package voice

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// This file describes clients that wait. After a long wait, the sentence is about that wait, even if
// its reason is unknown.

// stallTime returns the time after which a wait is a stall: three election timeouts, and at least a second.
func (in *Instant) stallTime() time.Duration {
	fastest := netsim.MinDrift
	for i := range in.Servers {
		fastest = max(fastest, in.Servers[i].Clock)
	}
	return max(3*fastest.True(in.Timing.ElectionMax), time.Second)
}

// isQuietFor reports whether the last action is longer ago than a time.
func (in *Instant) isQuietFor(d time.Duration) bool { return in.Now.Sub(in.History.lastActionAt) > d }

// isStalled reports whether clients wait, and neither they nor the user have begun anything for long.
func (in *Instant) isStalled() bool {
	long := in.stallTime()
	isRecent := func(c cluster.ClientView) bool { return c.Busy && in.Now.Sub(c.Since) <= long }
	return in.Playback == nil && in.isQuietFor(long) && in.hasBusyClient() && !slices.ContainsFunc(in.Clients, isRecent)
}

// waitingClient returns the first busy client that reaches a leader. Without one, any busy client will do.
func (in *Instant) waitingClient(l *cluster.ServerView) *cluster.ClientView {
	i := slices.IndexFunc(in.Clients, func(c cluster.ClientView) bool { return c.Busy && (l == nil || in.clientReaches(c.ID, l.ID)) })
	if i < 0 {
		return nil
	}
	return &in.Clients[i]
}

// longWait describes a stall for which neither the leader nor the elections have an obstacle.
func (in *Instant) longWait() fact {
	if !in.isStalled() {
		return fact{}
	}
	l := in.awaitedLeader()
	c := in.waitingClient(l)
	if c == nil {
		if f := in.cutOffClient(); f.About != in.conflict().About { // the conflict of its entry teaches more
			return f
		}
		return fact{}
	}
	client, seq, since, op := c.ID, c.Seq, c.Since, operationNoun(c.ID, c.Seq, c.Op)
	stillWaits := func(in *Instant) bool {
		c := in.Client(client)
		return c != nil && c.Busy && c.Seq == seq && c.Since == since && in.isStalled()
	}
	wait := compose("%v has waited over %v s for %v", client, int64((in.Now.Sub(since)-1)/time.Second), op.owned())
	if l == nil {
		nobody := in.nobodyLeads()
		return describe(compose("%v, and %v.", nobody, wait)).while(func(in *Instant) bool {
			return stillWaits(in) && in.needsElection() && in.nobodyLeads().text == nobody.text
		})
	}
	id, term := l.ID, l.Raft.Term
	if o := in.waitObstacle(l, c); o.exists() {
		reason := compose("%v leads term %v, but %v.", id, term, o.wordings[0])
		return describe(compose("%v still waits. %v", client, reason), reason).by(id).withRemedy(o.remedy)
	}
	return describe(compose("%v leads term %v, but %v.", id, term, wait)).by(id).while(func(in *Instant) bool {
		return stillWaits(in) && leadsTerm(in.Server(id), term)
	})
}

// waitObstacle returns the reason why a leader without an obstacle keeps a client waiting, as a clause.
func (in *Instant) waitObstacle(l *cluster.ServerView, c *cluster.ClientView) obstacle {
	client := script.Endpoint{Client: c.ID}
	request, commit := in.roundTrip(client, endpoint(l)), in.commitDelay(l)
	tolerable, loss := kv.DefaultClientTiming.Timeout, in.lossObstacle(notableLoss)
	if !in.followsRaft() || in.BrokenAssumptions { // a fault that the view does not show is as likely as a small obstacle
		tolerable, loss = in.stallTime(), obstacle{}
	}
	switch {
	case in.isCut(endpoint(l), client):
		return newObstacle(Heal, "its link to %v is cut", c.ID)
	case in.awaitsEarlierWrites(l):
		return earlierWrites()
	case request.total()+commit.total() <= tolerable:
		return loss
	case commit.queues > max(commit.steady(), request.total()):
		return newObstacle(NoStep, "the bandwidth of %v delays its messages", in.Network.Bandwidth)
	case request.total() > commit.steady():
		return newObstacle(RepairNetwork, "a round trip to %v takes about %v ms", c.ID, milliseconds(request.total()))
	case commit.needsDisks():
		return newObstacle(commit.remedy(), "a commit takes about %v ms with the disk write", milliseconds(commit.steady()))
	}
	return newObstacle(RepairNetwork, "a round trip to a majority takes about %v ms", milliseconds(commit.steady()))
}

// cutOffClient describes a client that cannot reach the leader, when all others are done.
func (in *Instant) cutOffClient() fact {
	l := in.Leader()
	i := slices.IndexFunc(in.Clients, func(c cluster.ClientView) bool { return c.Busy })
	if l == nil || i < 0 || in.hasWaitingClient(l) {
		return fact{}
	}
	c := &in.Clients[i]
	op := operationNoun(c.ID, c.Seq, c.Op)
	text := compose("%v still waits for the result of %v: it is cut off from the leader, %v.", c.ID, op.owned(), l.ID)
	return describe(text).by(l.ID).about(op)
}

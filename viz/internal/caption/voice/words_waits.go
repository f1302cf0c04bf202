package voice

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
)

// This file holds the captions for waiting clients. A stall gets a caption even if its cause is unknown: "S1 leads term
// 2, but C1 has waited over 3 s for its Put." Known blockers take priority in stateSources.

// waitingClient returns the first busy client that can reach leader, or nil. If leader is nil, any busy client will do.
func waitingClient(run *diagnosis.Run, leader *cluster.ServerView) *cluster.ClientView {
	i := slices.IndexFunc(run.Clients, func(c cluster.ClientView) bool {
		return c.Busy && (leader == nil || run.ClientReaches(c.ID, leader.ID))
	})
	if i < 0 {
		return nil
	}
	return &run.Clients[i]
}

// describeUnexplainedStall describes a stall that package diagnosis can't explain.
func describeUnexplainedStall(run *diagnosis.Run) fact {
	if !run.IsStalled() {
		return fact{}
	}
	// Unlike Leader, AwaitedLeader is also nil for a paused leader that the others have had time to replace.
	leader := run.AwaitedLeader()
	c := waitingClient(run, leader)
	if c == nil {
		// If the client's entry conflicts with a committed one, the caption about that conflict is more instructive.
		if f := describeCutOffClient(run); f.About != describeConflict(run).About {
			return f
		}
		return fact{}
	}

	// Copy these fields, because the closures below outlive the view.
	client, seq := c.ID, c.Seq
	since := c.Since
	stillWaits := func(run *diagnosis.Run) bool {
		c := run.Client(client)
		return c != nil && c.Busy && c.Seq == seq && c.Since == since && run.IsStalled() && !run.Blocker().Exists()
	}
	seconds := int64((run.Now.Sub(since) - time.Nanosecond) / time.Second) // exactly 2 s counts as "over 1 s"
	wait := compose("%v has waited over %v s for %v", client, seconds, operationNoun(client, seq, c.Op).possessive())

	if leader == nil {
		// nobodyLeads distinguishes no leader from a paused leader, so the condition must too.
		leaderless := run.Leader() == nil
		return stateFact(compose("%v, and %v.", nobodyLeads(run), wait)).dependsOn(client, seconds).trueWhile(func(run *diagnosis.Run) bool {
			return stillWaits(run) && run.NeedsElection() && (run.Leader() == nil) == leaderless
		})
	}
	id, term := leader.ID, leader.Raft.Term
	text := compose("%v leads term %v, but %v.", id, term, wait)
	return stateFact(text).aboutServer(id).dependsOn(client, seconds).trueWhile(func(run *diagnosis.Run) bool {
		return stillWaits(run) && diagnosis.LeadsTerm(run.Server(id), term)
	})
}

// describeCutOffClient describes a client that can't reach the leader, once the clients that can are done.
func describeCutOffClient(run *diagnosis.Run) fact {
	leader := run.Leader()
	c := waitingClient(run, nil)
	if leader == nil || c == nil || query.HasWaitingClient(run, leader) {
		return fact{}
	}
	op := operationNoun(c.ID, c.Seq, c.Op)
	text := compose("%v is waiting for the result of %v: it is cut off from the leader, %v.", c.ID, op.possessive(), leader.ID)
	return stateFact(text).aboutServer(leader.ID).about(op).dependsOn(c.ID, c.Seq, leader.ID)
}

// describeCutOffClientFirst is describeCutOffClient at a higher priority. Since the cut is visible anyway, it defers to
// later sources that are more instructive: when the leader is still replicating an entry, the request is in flight to
// an old leader, or its entry conflicts with a committed one.
func describeCutOffClientFirst(run *diagnosis.Run) fact {
	f := describeCutOffClient(run)
	if f.Text == "" {
		return fact{}
	}

	// describeCutOffClient applies only if there is a leader, so Leader is not nil below.
	old := run.OldLeader()
	_, e := query.ConflictingEntry(run)
	leaderHasWork := query.FirstUncommittedCommand(run.Leader()) != nil
	requestIsInFlight := facts.IsRunning(old) && query.HasWaitingClient(run, old) && query.FirstUncommittedCommand(old) == nil
	conflictExplainsIt := old == nil && e != nil && entryNoun(e).subject == f.About
	if leaderHasWork || requestIsInFlight || conflictExplainsIt {
		return fact{}
	}
	return f
}

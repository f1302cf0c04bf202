package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/fate"
)

// This file describes an entry that its leader does not commit, or not yet. The entry may be on its way, the leader may
// reach no majority, the entry may be from an earlier term (section 5.4.2), or it may have lost against a committed one.

// describeCannotCommit describes a leader that cannot reach a majority for an operation in its log. It waits
// until the entry has arrived at the followers that the leader reaches.
func describeCannotCommit(run *diagnosis.Run) fact {
	for i := range run.Servers {
		s := &run.Servers[i]
		if !facts.Leads(s) {
			continue
		}
		e := query.FirstUncommittedCommand(s)
		if e == nil || !lacksMajority(run, s, e) || isOnItsWay(run, s, e) {
			continue
		}
		return describeStuckEntry(run, s, e)
	}
	return fact{}
}

// describeStuckEntry returns the fact of describeCannotCommit for a leader and its first uncommitted command.
func describeStuckEntry(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) fact {
	id := leader.ID
	held := *e // a copy, because the test of the fact outlives the view
	entry := entryNoun(e)
	reach := run.Reach(leader)
	copies := countCopies(run, leader, e)

	// Only a correct Raft is certain not to commit the entry. For any other, the caption predicts nothing.
	certain := run.FollowsRaft()
	cannot := compose("%v cannot commit %v", id, entry)
	reason := reachesOnly(reach)
	wordings := []phrase{compose("%v has %v in its log, but %v.", id, entry, reason)}
	switch {
	case certain && copies == reach.TwoWay: // one number serves for both counts
		wordings = []phrase{compose("%v: %v, which is no majority.", cannot, reason), compose("%v: %v.", cannot, reason)}
	case certain:
		stored := compose("%v, which is in %v of %v logs", cannot, copies, reach.Voters.Size)
		wordings = []phrase{compose("%v: %v.", stored, reason), compose("%v: it %v only %v.", stored, reachVerb(reach), reach.TwoWay)}
	}

	f := newsFact(rankMajor, topic{kind: topicCannotCommit, server: id, term: leader.Raft.Term}, wordings...)
	if certain {
		f = f.counting(copies, reach.Voters.Size) // a badge such as "2 of 5" at the entry's index
	}
	return f.aboutMinority(id).withTone(Warning).about(entry).dependsOn(id, e.Index).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		pending := facts.Leads(s) && facts.Stores(s, &held) && s.Raft.Commit < held.Index
		sameCounts := pending && run.Reach(s) == reach && countCopies(run, s, &held) == copies
		return sameCounts && certain == run.FollowsRaft() && lacksMajority(run, s, &held)
	})
}

// countCopies counts the voters of a leader that have an entry in their log.
func countCopies(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) int {
	return facts.Count(run.Voters(leader), func(id raft.ID) bool { return facts.Stores(run.Server(id), e) })
}

// isOnItsWay reports whether a follower that is connected to a leader still lacks an entry.
func isOnItsWay(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) bool {
	return slices.ContainsFunc(run.Voters(leader), func(id raft.ID) bool {
		return run.Connected(leader, run.Server(id)) && !facts.Stores(run.Server(id), e)
	})
}

// lacksMajority reports whether the voters that are connected to a leader are no majority, even with
// those whose acknowledgement of an entry has arrived or may still arrive.
func lacksMajority(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) bool {
	// The count below would be no certain reason if the leader reaches a majority (Quorum), if it is paused, if the
	// voters are changing, in a recording (which does not show all faults), or if the network loses every message.
	changesVoters := leader.Raft.ConfigIndex > leader.Raft.Commit
	if leader.Quorum || leader.Paused || changesVoters || !facts.CoversFaults(run.View) || run.LosesEverything() {
		return false
	}
	voters := run.Voters(leader)
	possible := facts.Count(voters, func(id raft.ID) bool {
		return hasAcknowledged(leader, id, e) || run.Connected(leader, run.Server(id)) || mayAcknowledge(run, leader, id, e)
	})
	return !diagnosis.IsMajority(possible, len(voters))
}

// hasAcknowledged reports whether a leader counts a server for an entry of its log.
func hasAcknowledged(leader *cluster.ServerView, id raft.ID, e *raft.Entry) bool {
	p := facts.Peer(leader, id)
	return id == leader.ID || (p != nil && p.Match >= e.Index)
}

// mayAcknowledge reports whether the acknowledgement of a follower that is not connected to a leader
// can still arrive. A follower that stores the entry may have sent it before its crash, or may yet
// send it over a link that works in one direction.
func mayAcknowledge(run *diagnosis.Run, leader *cluster.ServerView, id raft.ID, e *raft.Entry) bool {
	if !run.LinkWorks(id, leader.ID) {
		return false
	}
	return facts.Stores(run.Server(id), e) || slices.ContainsFunc(run.InFlight, func(m cluster.MessageView) bool {
		reply, ok := m.Payload.(*raft.AppendEntriesReply)
		return ok && m.From.Server == id && m.To.Server == leader.ID && reply.Success && reply.Index >= e.Index
	})
}

// describeOldEntries describes an idle leader whose entries after its commit index are all from earlier terms.
// Without the no-op, they wait for a client. After a restart of all servers, this looks like a loss of data.
// omit is RunState.OmitsOldEntries.
func describeOldEntries(run *diagnosis.Run, omit bool) fact {
	if omit {
		return fact{}
	}
	leader := run.Leader()
	hasUncommitted := leader != nil && leader.Raft.Commit < leader.Raft.Last()
	// FollowsRaft would be too strict here, because this wait is typical of a Raft without the no-op.
	if !hasUncommitted || !lacksOwnEntry(run, leader) || !run.FollowsFigure2() || run.HasObstacle(leader) {
		return fact{}
	}

	text := compose("The old entries wait until %v commits an entry of its own term %v", leader.ID, leader.Raft.Term)
	f := stateFact(compose("%v (section 5.4.2).", text), compose("%v.", text))
	return f.aboutServer(leader.ID).withRemedy(ownTermRemedy(run, leader)).dependsOn(leader.ID, leader.Raft.Term)
}

// lacksOwnEntry reports whether a leader has no entry of its term, and no client is about to give it one.
func lacksOwnEntry(run *diagnosis.Run, leader *cluster.ServerView) bool {
	return facts.LastTerm(leader) < leader.Raft.Term && !query.HasWaitingClient(run, leader) && !run.HasWorkload()
}

// ownTermRemedy returns the step that gives a leader an entry of its term, if it needs one.
func ownTermRemedy(run *diagnosis.Run, leader *cluster.ServerView) Step {
	switch {
	case !lacksOwnEntry(run, leader) || run.Active == 0: // Active is the number of active clients
		return NoStep
	case slices.ContainsFunc(run.Clients[:run.Active], func(c cluster.ClientView) bool { return run.ClientReaches(c.ID, leader.ID) }):
		return Fire
	}
	return Heal // no active client reaches the leader
}

// describeReplication describes the oldest operation that the leader has not committed.
func describeReplication(run *diagnosis.Run) fact {
	leader := run.Leader()
	if leader == nil || !run.FollowsRaft() {
		return fact{}
	}
	e := query.FirstUncommittedCommand(leader)
	if e == nil || e.Term != leader.Raft.Term { // a majority is not enough for an older entry (§5.4.2)
		return fact{}
	}
	if isBeyondConflict(run.View, leader, e) { // the leader of a later term has spread other entries, and then crashed
		return fact{}
	}

	id := leader.ID
	held := *e // a copy, because the test of the fact outlives the view
	entry := entryNoun(e)
	text := compose("%v has appended %v to its log at index %v. To commit it, a majority must store it.", id, entry, e.Index)
	return stateFact(text).aboutServer(id).about(entry).dependsOn(id, e.Index).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		return facts.Leads(s) && facts.Stores(s, &held) && !isBeyondConflict(run.View, s, &held)
	})
}

// isBeyondConflict reports whether an entry is at or after the first index at which a server's log has lost against
// another log. The picture marks such an entry, so the caption must not promise its commit.
func isBeyondConflict(v *cluster.View, s *cluster.ServerView, e *raft.Entry) bool {
	conflict := fate.FirstConflict(v, s)
	return conflict > 0 && conflict <= e.Index
}

// describeConflict describes an entry that conflicts with a committed one.
func describeConflict(run *diagnosis.Run) fact {
	s, e := query.ConflictingEntry(run)
	if e == nil {
		return fact{}
	}
	id := s.ID
	held := *e // a copy, because the test of the fact outlives the view
	entry := entryNoun(e)
	text := compose("%v has %v at index %v, but the cluster has committed another entry there.", id, entry, e.Index)
	return stateFact(text).aboutServer(id).withTone(Warning).about(entry).dependsOn(id, e.Index, e.Term).
		trueWhile(func(run *diagnosis.Run) bool { return facts.Stores(run.Server(id), &held) })
}

// describeDoomedEntry describes a server that is cut off with an entry that has lost against a committed one. It waits
// until the clients of the majority are done, because their operations are more interesting.
func describeDoomedEntry(run *diagnosis.Run) fact {
	leader := run.Leader()
	if !run.FollowsRaft() || leader == nil || run.HasObstacle(leader) {
		return fact{}
	}
	// Both are nil if no log has such an entry. cutOff is then false, which keeps nil away from fate.Of.
	s, e := query.ConflictingEntry(run)
	cutOff := facts.IsRunning(s) && s != leader && !run.Connected(leader, s)
	majorityIsBusy := query.HasWaitingClient(run, leader) && !run.HasWorkload() // a workload never ends
	if !cutOff || majorityIsBusy || !fate.Of(run.View, s, e).IsDoomed() {
		return fact{}
	}

	entry := entryNoun(e)
	never := compose("%v can never commit at index %v", entry.capitalized(), e.Index)
	f := stateFact(
		compose("%v: the majority has committed another entry there.", never),
		compose("%v: another entry is committed there.", never))
	return f.aboutServer(s.ID).about(entry).dependsOn(s.ID, e.Index, e.Term)
}

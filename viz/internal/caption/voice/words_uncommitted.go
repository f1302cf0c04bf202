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

// This file holds the captions for uncommitted entries. The entry may still be replicating, its leader may lack a
// majority, it may be from an earlier term (section 5.4.2), or it may conflict with a committed entry.

// describeCannotCommit describes a leader that can't get a majority for an operation in its log. It waits until the
// entry has arrived at every follower that the leader can reach.
func describeCannotCommit(run *diagnosis.Run) fact {
	for i := range run.Servers {
		s := &run.Servers[i]
		if !s.Leads() {
			continue
		}
		e := firstStuckCommand(run, s)
		if e == nil || !lacksMajority(run, s, e) || isReplicating(run, s, e) {
			continue
		}
		return describeStuckEntry(run, s, e)
	}
	return fact{}
}

// firstStuckCommand returns the first command in leader's log that no leader has committed, or nil. A later leader may
// have committed some of its entries or their retries, and "cannot commit" would contradict the ticks above them.
func firstStuckCommand(run *diagnosis.Run, leader *cluster.ServerView) *raft.Entry {
	entries := query.Uncommitted(leader)
	for i := range entries {
		if e := &entries[i]; e.Kind == raft.EntryCommand && !query.IsCommittedAnywhere(run, e) {
			return e
		}
	}
	return nil
}

// describeStuckEntry builds describeCannotCommit's fact. e is the result of firstStuckCommand.
func describeStuckEntry(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) fact {
	id := leader.ID
	held := *e // copied because the closure below outlives the view
	entry := entryNoun(e).asShownInLogs(run)
	reach := run.Reach(leader)
	copies := countCopies(run, leader, e)

	// Only predict that the entry can't commit if we know that this Raft is correct.
	certain := run.FollowsRaft()
	cannot := compose("%v cannot commit %v", id, entry)
	reason := reachesOnly(reach)
	wordings := []phrase{compose("%v has %v in its log, but %v.", id, entry, reason)}
	switch {
	case certain && copies == reach.TwoWay: // one number serves for both counts
		wordings = []phrase{compose("%v: %v, not a majority.", cannot, reason), compose("%v: %v.", cannot, reason)}
	case certain:
		stored := compose("%v, which is in %v of %v logs", cannot, copies, reach.Voters.Size)
		wordings = []phrase{compose("%v: %v.", stored, reason), compose("%v: it %v only %v.", stored, reachVerb(reach), reach.TwoWay)}
	}

	f := newsFact(rankMajor, topic{kind: topicCannotCommit, server: id, term: leader.Raft.Term}, wordings...)
	if certain {
		f = f.withBadge(copies, reach.Voters.Size) // a badge such as "2 of 5" at the entry's index
	}
	return f.aboutMinority(id).withTone(Warning).about(entry).dependsOn(id, e.Index).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		pending := s.Leads() && facts.Stores(s, &held) && s.Raft.Commit < held.Index && !query.IsCommittedAnywhere(run, &held)
		sameCounts := pending && run.Reach(s) == reach && countCopies(run, s, &held) == copies
		return sameCounts && certain == run.FollowsRaft() && lacksMajority(run, s, &held)
	})
}

// countCopies returns how many of leader's voters have e in their log.
func countCopies(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) int {
	return facts.Count(run.Voters(leader), func(id raft.ID) bool { return facts.Stores(run.Server(id), e) })
}

// isReplicating reports whether a voter connected to leader still lacks e.
func isReplicating(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) bool {
	return slices.ContainsFunc(run.Voters(leader), func(id raft.ID) bool {
		return run.Connected(leader, run.Server(id)) && !facts.Stores(run.Server(id), e)
	})
}

// lacksMajority reports whether leader's connected voters fall short of a majority, even counting those whose
// acknowledgement of e has arrived or still might.
func lacksMajority(run *diagnosis.Run, leader *cluster.ServerView, e *raft.Entry) bool {
	// The count below isn't a reliable explanation if the leader has a quorum or is paused, the voters are changing,
	// the run is a recording, or the network drops everything.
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

// hasAcknowledged reports whether leader knows that the given server stores e.
func hasAcknowledged(leader *cluster.ServerView, id raft.ID, e *raft.Entry) bool {
	p := facts.Peer(leader, id)
	return id == leader.ID || (p != nil && p.Match >= e.Index)
}

// mayAcknowledge reports whether leader could still get an acknowledgement of e from a disconnected follower. The
// follower may have sent it before crashing, or may yet send it over a one-way link.
func mayAcknowledge(run *diagnosis.Run, leader *cluster.ServerView, id raft.ID, e *raft.Entry) bool {
	if !run.LinkWorks(id, leader.ID) {
		return false
	}
	return facts.Stores(run.Server(id), e) || slices.ContainsFunc(run.InFlight, func(m cluster.MessageView) bool {
		reply, ok := m.Payload.(*raft.AppendEntriesReply)
		return ok && m.From.Server == id && m.To.Server == leader.ID && reply.Success && reply.Index >= e.Index
	})
}

// describeOldEntries describes an idle leader whose uncommitted entries are all from earlier terms. Without the no-op,
// they can't commit until a client writes. After all servers restart, that looks like data loss. omit is
// RunState.OmitsOldEntries.
func describeOldEntries(run *diagnosis.Run, omit bool) fact {
	if omit {
		return fact{}
	}
	leader := run.Leader()
	hasUncommitted := leader != nil && leader.Raft.Commit < leader.Raft.Last()
	// FollowsRaft would be too strict here, because this wait is typical of a Raft without the no-op.
	if !hasUncommitted || !lacksOwnEntry(run, leader) || !run.FollowsFigure2() || run.HasBlocker(leader) {
		return fact{}
	}

	text := compose("The old entries wait until %v commits an entry from its own term %v", leader.ID, leader.Raft.Term)
	f := stateFact(compose("%v (§5.4.2).", text), compose("%v.", text))
	return f.aboutServer(leader.ID).withRemedy(ownTermRemedy(run, leader)).dependsOn(leader.ID, leader.Raft.Term)
}

// lacksOwnEntry reports whether a leader has no entry from its own term, and no client is about to give it one.
func lacksOwnEntry(run *diagnosis.Run, leader *cluster.ServerView) bool {
	return leader.Raft.LastTerm() < leader.Raft.Term && !query.HasWaitingClient(run, leader) && !run.HasWorkload()
}

// ownTermRemedy returns the step that gives a leader an entry from its own term, if it needs one.
func ownTermRemedy(run *diagnosis.Run, leader *cluster.ServerView) Step {
	switch {
	case !lacksOwnEntry(run, leader) || run.Active == 0: // Active is the number of active clients
		return NoStep
	case slices.ContainsFunc(run.Clients[:run.Active], func(c cluster.ClientView) bool { return run.ClientReaches(c.ID, leader.ID) }):
		return Fire
	}
	return Heal // no active client reaches the leader
}

// describeReplication describes the oldest operation that the leader has not committed, if its entry is from the
// leader's own term. A workload's entries pass too quickly for that.
func describeReplication(run *diagnosis.Run) fact {
	leader := run.Leader()
	if leader == nil || !run.FollowsRaft() || run.HasWorkload() {
		return fact{}
	}
	e := query.FirstUncommittedCommand(leader)
	if e == nil || e.Term != leader.Raft.Term { // a majority is not enough for an older entry (§5.4.2)
		return fact{}
	}
	if isBeyondConflict(run.View, leader, e) { // a later leader replicated other entries and then crashed
		return fact{}
	}

	id := leader.ID
	held := *e // copied because the closure below outlives the view
	entry := entryNoun(e)
	text := compose("%v has appended %v to its log at index %v. To commit it, a majority must store it.", id, entry, e.Index)
	return stateFact(text).aboutServer(id).about(entry).dependsOn(id, e.Index).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		return s.Leads() && facts.Stores(s, &held) && !isBeyondConflict(run.View, s, &held)
	})
}

// isBeyondConflict reports whether e is at or after the first conflict in s's log. The log table marks such entries, so
// the caption mustn't suggest that they'll commit.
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
	held := *e // copied because the closure below outlives the view
	entry := entryNoun(e)
	text := compose("%v has %v at index %v, but the cluster has committed another entry there.", id, entry, e.Index)
	return stateFact(text).aboutServer(id).withTone(Warning).about(entry).dependsOn(id, e.Index, e.Term).
		trueWhile(func(run *diagnosis.Run) bool { return facts.Stores(run.Server(id), &held) })
}

// describeDoomedEntry describes a cut-off server holding an entry that conflicts with a committed one. It waits for the
// majority's clients to finish, because their operations are more interesting.
func describeDoomedEntry(run *diagnosis.Run) fact {
	leader := run.Leader()
	if !run.FollowsRaft() || leader == nil || run.HasBlocker(leader) {
		return fact{}
	}
	// If there is no such entry, s and e are nil and cutOff is false, so fate.Of isn't called.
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

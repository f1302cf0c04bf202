package stepsolution

import (
	"slices"

	"raftarium/raft"
)

// configAt returns the configuration in effect at index, and its entry's index, or 0 if it isn't in the log.
func (n *node) configAt(index raft.Index) (raft.Config, raft.Index) {
	for i := index; i > n.snapshot.Index; i-- {
		if e := &n.entriesFrom(i)[0]; e.Kind == raft.EntryConfig {
			config, _ := raft.DecodeConfig(e.Data) // encoded by a leader, so valid
			return config, i
		}
	}
	if len(n.snapshot.Config.Voters) > 0 {
		return n.snapshot.Config, 0
	}
	return raft.Config{Voters: n.servers}, 0
}

func (n *node) readConfig() {
	if n.at.has(readConfigFromLog) {
		n.config, n.configIndex = n.configAt(n.lastIndex())
	}
}

// others returns this server's peers.
func (n *node) others() []raft.ID {
	all := slices.Clone(n.servers)
	if n.at.has(appendChanges) {
		all = n.config.Members()
	}
	return slices.DeleteFunc(all, func(id raft.ID) bool { return id == n.id })
}

// isMajority reports whether agrees is true for a majority of the voters.
func (n *node) isMajority(agrees func(raft.ID) bool) bool {
	// Wrong on purpose before countOnlyVoters: the initial servers count, whatever the configuration.
	voters := n.servers
	if n.at.has(countOnlyVoters) {
		voters = n.config.Voters
	}
	count := 0
	for _, id := range voters {
		if agrees(id) {
			count++
		}
	}
	return count >= raft.Quorum(len(voters))
}

func (n *node) mayCampaign() bool {
	if !n.at.has(countOnlyVoters) || n.config.IsVoter(n.id) {
		return true
	}
	if !n.at.has(finishOwnRemoval) || n.configIndex <= n.commit {
		// Wrong on purpose before finishOwnRemoval: a removed server may be the only one that can win.
		return false
	}
	before, _ := n.configAt(n.configIndex - 1)
	return before.IsVoter(n.id)
}

func (n *node) changeMembership(ev *raft.ChangeMembership, out *raft.Effects) {
	if !n.at.has(appendChanges) {
		return
	}
	answer := raft.Answer{Handle: ev.Handle, Outcome: n.outcomeOf(ev), Leader: n.leader}
	if answer.Outcome == raft.Accepted {
		former := n.others()
		config := raft.Config{Voters: ev.Voters, Learners: ev.Learners}
		answer.Index = n.appendOwn(raft.EntryConfig, config.AppendTo(nil))
		answer.Term = n.term
		for _, id := range n.others() {
			if !slices.Contains(former, id) {
				n.next[id] = answer.Index
				n.match[id] = 0
			}
		}
		n.sendToAll(out)
		if n.at.has(reportChangeOutcome) {
			n.changes = append(n.changes, pendingRequest{ev.Handle, answer.Index})
		}
	}
	out.Answers = append(out.Answers, answer)
}

func (n *node) outcomeOf(ev *raft.ChangeMembership) raft.Outcome {
	if n.role != raft.Leader {
		return raft.NotLeader
	}
	added := without(ev.Voters, n.config.Voters)
	removed := without(n.config.Voters, ev.Voters)
	if n.at.has(changeOneVoter) && len(added)+len(removed) > 1 {
		return raft.Invalid
	}

	mayBeChanging := n.configIndex > n.commit || n.termAt(n.commit) != n.term
	if n.at.has(changeOneAtATime) && mayBeChanging {
		return raft.Busy
	}

	if n.at.has(promoteOnlyCaughtUp) && len(added) == 1 {
		if !slices.Contains(n.config.Learners, added[0]) {
			return raft.Invalid
		}
		if n.match[added[0]] < n.commit {
			return raft.Busy
		}
	}
	return raft.Accepted
}

// without returns the servers in list that aren't in other.
func without(list, other []raft.ID) []raft.ID {
	return slices.DeleteFunc(slices.Clone(list), func(id raft.ID) bool { return slices.Contains(other, id) })
}

func (n *node) finishChange(out *raft.Effects) {
	for len(n.changes) > 0 && n.changes[0].index <= n.commit {
		out.Answers = append(out.Answers, raft.Answer{Handle: n.changes[0].handle, Outcome: raft.Done})
		n.changes = n.changes[1:]
	}

	isRemoved := n.configIndex <= n.commit && !n.config.IsVoter(n.id)
	if n.at.has(stepDownWhenRemoved) && n.role == raft.Leader && isRemoved {
		n.becomeFollower(out)
		n.leader = raft.None
	}
}

func (n *node) loseChange(out *raft.Effects) {
	for _, c := range n.changes {
		out.Answers = append(out.Answers, raft.Answer{Handle: c.handle, Outcome: raft.Lost})
	}
	n.changes = nil
}

package check

import "raftarium/raft"

// Progress is required only of servers that can elect a leader. During a membership change, that depends on the
// configurations in all their logs.

// canElect implements [Judge.Majority]; see there for the rule and an example.
func canElect(rec *clusterRecord, set uint32) bool {
	if !rec.membership.committedConfig().isQuorum(set) {
		return false
	}
	if rec.membership.onApply && !electsBeforeApplying(rec, set) {
		return false
	}
	lacksMajority := func(c *configuration) bool { return !c.isQuorum(supporters(rec, c, set)) }
	return !anyUncommittedConfig(rec, set, lacksMajority)
}

// anyUncommittedConfig reports whether any server in set stores an uncommitted configuration that satisfies the
// predicate.
func anyUncommittedConfig(rec *clusterRecord, set uint32, meets func(*configuration) bool) bool {
	committed := rec.membership.committedConfig().index
	for k := range rec.servers {
		if set>>k&1 == 0 {
			continue
		}
		for i := range rec.servers[k].configs {
			if c := &rec.servers[k].configs[i]; c.index > committed && meets(c) {
				return true
			}
		}
	}
	return false
}

// supporters returns the servers in set that can be counted towards a majority of the uncommitted configuration c. It
// excludes any server that believes it isn't a voter and whose log ends in a later term than c's. Such a server may
// refuse to vote for any candidate that has c (section 5.4.1), yet never campaigns itself.
//
// Example: S4 is a learner. In term 2, leader S3 appends entry 5, promoting S4, but never sends it. S2 wins term 3,
// sends its own entry 5 only to S4, and crashes. S3 now needs votes from S1 and S4, but S4 refuses because its log ends
// in term 3. S1 can't win either, because S3's log is longer. S1, S3 and S4 therefore can't elect a leader.
func supporters(rec *clusterRecord, c *configuration, set uint32) uint32 {
	for k := range rec.servers {
		if set>>k&1 != 0 && nonvoterLastTerm(rec, &rec.servers[k]) > c.term {
			set &^= 1 << k
		}
	}
	return set
}

// nonvoterLastTerm returns the term of s's last entry, or 0 if s is a voter according to its own log.
func nonvoterLastTerm(rec *clusterRecord, s *server) raft.Term {
	if s.latestConfig().allVoters()&bit(s.id) != 0 {
		return 0
	}
	return rec.termIn(&s.requested, s.requested.len())
}

// affectsSupporters reports whether a result of nonvoterLastTerm can change the supporters of some configuration.
func affectsSupporters(rec *clusterRecord, lastTerm raft.Term) bool {
	const allServers = ^uint32(0)
	return anyUncommittedConfig(rec, allServers, func(c *configuration) bool { return c.term < lastTerm })
}

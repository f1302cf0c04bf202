package check

import "raftarium/raft"

// The judge demands progress only from servers that can elect a leader. While the membership changes, this depends
// on the configurations in all their logs. A set of servers is a uint32 with bit 0 for S1.

// Majority reports whether a set of servers, with bit 0 for S1, can elect a leader and commit entries
// without the other servers. The judge demands progress only from such a set.
//
// The set must be a majority of the committed configuration. It must also be a majority of each later
// configuration that one of its servers stores, because that server may be the only one that can win an
// election.
//
// Example: the voters are S1, S2 and S3. S1 appends an entry 5 that adds the voter S4, sends it only to
// S2, and crashes. S2 and S3 are a majority of the committed configuration, but they cannot elect a
// leader without S4. S2 needs 3 of 4 votes, and S3 does not get the vote of S2, because S3 lacks entry
// 5.
//
// For a [raft.ConfigOnApply], the set also needs a majority of the previous configuration, as long as
// one of its servers stores the committed one and has not applied it.
func (j *Judge) Majority(set uint32) bool {
	rec := &j.record
	if !rec.committedConfig().isQuorum(set) {
		return false
	}
	if rec.configOnApply && !rec.electsBeforeApplying(set) {
		return false
	}
	lacksMajority := func(c *configuration) bool { return !c.isQuorum(rec.supporters(c, set)) }
	return !rec.anyUncommittedConfig(set, lacksMajority)
}

// anyUncommittedConfig reports whether a server of a set stores an uncommitted configuration that meets a condition.
func (rec *record) anyUncommittedConfig(set uint32, meets func(*configuration) bool) bool {
	committed := rec.committedConfig().index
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

// supporters returns the servers of a set that count for a majority of the uncommitted configuration c.
// It leaves out each server that is no voter by its own log, and whose log ends in a later term than
// the entry of c. Such a server may refuse its vote to every candidate with c (section 5.4.1), and
// never becomes a candidate itself.
//
// Example: S4 is a learner. In term 2, the leader S3 appends an entry 5 that promotes S4, but sends it
// to nobody. S2 wins term 3, sends its own entry 5 only to S4, and crashes. S3 now needs the votes of
// S1 and S4, and S4 refuses because its log ends in term 3. S1 cannot win either, because S3 has a
// longer log. So S1, S3 and S4 elect no leader.
func (rec *record) supporters(c *configuration, set uint32) uint32 {
	for k := range rec.servers {
		if set>>k&1 != 0 && rec.nonvoterLastTerm(raft.ID(k+1)) > c.term {
			set &^= 1 << k
		}
	}
	return set
}

// nonvoterLastTerm returns the term of the last entry of a server that is no voter by its own log. For
// a voter, it returns 0.
func (rec *record) nonvoterLastTerm(id raft.ID) raft.Term {
	s := &rec.servers[id-1]
	if s.latestConfig().allVoters()&bit(id) != 0 {
		return 0
	}
	return rec.termIn(&s.requested, s.requested.len())
}

// recordNonvoterChange handles a new result of nonvoterLastTerm. If that can change the supporters of some
// configuration, it tells the simulation to ask Majority again.
func (rec *record) recordNonvoterChange(before, after raft.Term) {
	const allServers = ^uint32(0)
	if rec.anyUncommittedConfig(allServers, func(c *configuration) bool { return c.term < max(before, after) }) {
		rec.configChanges++
	}
}

// Members returns the set of servers in the committed configuration and in all later ones
// in any log, including learners.
func (j *Judge) Members() uint32 {
	last := j.record.committedConfig()
	set := last.members()
	for k := range j.record.servers {
		for _, c := range j.record.servers[k].configs {
			if c.index > last.index {
				set |= c.members()
			}
		}
	}
	return set
}

package check

import (
	"slices"

	"raftarium/raft"
)

// In etcd's Raft (record.configOnApply), a server uses a configuration only after it has applied its entry. So a
// candidate may still count its votes by the previous configuration.
//
// Example: S1, S2 and S3 are the voters, and entry 5 adds S4. If S2 stores entry 5 and has not applied it, S2 wins with
// its own vote and that of S3. Once it has applied entry 5, it needs three votes.
//
// A candidate has at most one such unapplied change, because a leader appends a change only after the previous one is
// committed, and a server that knows of that commit applies it before it campaigns.

// electionConfig returns the configuration by which the votes for a candidacy count. appliedNow is the candidate's
// applied index, and committedBefore the length of the committed log when its leadership began.
//
// In the paper, that is always the latest configuration in its log. In etcd's variant, the candidate uses
// the previous one until it has applied the latest.
func (rec *record) electionConfig(c *candidacy, appliedNow raft.Index, committedBefore int, votes uint32) configuration {
	switch {
	case !rec.configOnApply:
		return c.config
	case c.config.index > committedBefore:
		// It cannot have applied the entry before its win. Its applied index does not show this, because a sole
		// voter can win, commit and apply before it sends any message.
		return c.previous
	case c.config.index <= clampIndex(c.appliedAtStart): // it had applied the entry when it became a candidate
		return c.config
	case c.config.index > clampIndex(appliedNow): // it has still not applied the entry
		return c.previous
	}

	// It has applied the entry in between, either before or after its win. So either majority is enough.
	if c.previous.isQuorum(votes) {
		return c.previous
	}
	return c.config
}

// lagsBehindConfig reports whether a server stores the entry of the last committed configuration, but
// has not applied it. Such a server still uses the previous configuration.
func (rec *record) lagsBehindConfig(s *server) bool {
	committed := rec.committedConfig()
	return rec.configOnApply && s.applied < raft.Index(committed.index) && slices.Contains(s.configs, *committed)
}

// electsBeforeApplying reports whether a set of servers is certain to be able to elect a leader, even
// if some of them have not applied the last committed configuration. The set must be a majority of that
// configuration. If the result is false, a correct Raft may be unable to elect a leader, so the judge
// must not demand progress.
//
// A server that has not applied the change may have the most up-to-date log, and then refuses its vote
// to all others. So that server must be able to win, and it counts its votes by the previous
// configuration.
//
// Example: the voters are S1 and S2, and entry 5 removes S1. S1 commits the entry and crashes. S2 is
// now the only voter, and so a majority. But S2 has not learned that entry 5 is committed, so it waits
// for the vote of S1.
func (rec *record) electsBeforeApplying(set uint32) bool {
	var lagging uint32
	for k := range rec.servers {
		if set>>k&1 != 0 && rec.lagsBehindConfig(&rec.servers[k]) {
			lagging |= 1 << k
		}
	}
	if lagging == 0 {
		return true
	}

	// The initial configuration needs no application, so a server can lag only behind a later one.
	committed := rec.committedConfig()
	previous := &rec.committedConfigs[len(rec.committedConfigs)-2]

	// A new voter that has not applied its promotion starts no election, but it can refuse its vote. So
	// the others must be a majority without it. Example: entry 5 promotes S4 to be the fourth voter, and
	// S1 is down. S2 has applied the entry, and needs the votes of S3 and S4. S4 has not applied it, and
	// refuses because it also stores entry 6, which S2 lacks. S3 has the shortest log, so it cannot win
	// either.
	unawareVoters := lagging &^ previous.allVoters()
	if !committed.isQuorum(set &^ unawareVoters) {
		return false
	}

	// A removed server can block an election in the same way, if it has an entry from a later leader.
	// Example: entry 5, of term 2, removes S4 from the voters S1 to S4. S1 wins term 3 before it has
	// applied that entry, so it still sends to S4. Only S4 gets its entry 6, and S1 crashes. S2 and S3 store
	// entry 5 but have not applied it, so they need the vote of S4. S4 refuses because of entry 6. It has
	// learned of the commit in term 2 and applied its removal, so it starts no election itself.
	if rec.latestLeaderTerm() > committed.term {
		set &= committed.allVoters()
	}
	return previous.isQuorum(set)
}

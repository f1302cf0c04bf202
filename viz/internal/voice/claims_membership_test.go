package voice_test

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// change is the start of a sentence about a membership change. It has two submatches.
const change = `(Adding|Promoting|Demoting|Removing) S# `

// isPending reports whether the change in the first two submatches has not ended.
func isPending(p *player, m match) bool {
	return slices.ContainsFunc(p.view.Changes, func(c cluster.ChangeView) bool { return slices.Contains(c.Servers, m.server(2)) })
}

// makes reports whether a configuration has the effect of the change in the first two submatches.
func makes(c *raft.Config, m match) bool {
	votes, learns := slices.Contains(c.Voters, m.server(2)), slices.Contains(c.Learners, m.server(2))
	return map[string]bool{"Adding": votes || learns, "Promoting": votes, "Demoting": learns, "Removing": !votes && !learns}[m[1]]
}

var membershipClaims = []claim{
	{name: "change without a leader", pattern: change + `waits for a leader`, quoted: true,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && isPending(p, m) }},
	{name: "change that waits", pattern: change + `has to wait(?:: .*)?`, quoted: true, holds: isPending},
	{name: "cut-off learner", pattern: `S# is not promoted yet: it is cut off from the leader, S#`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return isPending(p, match{2: m[1]}) && leading(p.server(m.server(2))) && running(s) && !p.connected(m.server(2), s)
		}},
	{name: "change in the log", pattern: change + `is in the log of S# as entry #`, quoted: true,
		holds: func(p *player, m match) bool {
			e := p.server(m.server(3)).Raft.Entry(m.index(4))
			return e != nil && e.Kind == raft.EntryConfig
		}},
	{name: "uncertain change", pattern: change + `is uncertain(?: because S# is no longer the leader; the operator will retry)?`, quoted: true,
		happened: func(p *player, m match) bool { return m[3] == "" || !leading(p.server(m.server(3))) }, holds: isPending},
	{name: "completed change", pattern: change + `is done(?:: (.*?) votes?(?:, and .* learners?)?)?`, quoted: true,
		holds: func(p *player, m match) bool {
			return makes(&p.view.Config, m) && (m[3] == "" || slices.Equal(serversIn(m[3]), p.view.Config.Voters))
		}},
	{name: "removed leader", pattern: `S# steps down because it is no longer a voter`, quoted: true,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return !leading(s) && !s.Raft.Config.IsVoter(s.ID)
		}},
}

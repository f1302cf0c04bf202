package voice_test

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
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

var changeVerbs = map[string]string{"addition": "add", "promotion": "promote", "demotion": "demote", "removal": "remove"}

// namedChange returns the pending change in two submatches from a position on, or nil.
func (p *player) namedChange(m match, from int) *cluster.ChangeView {
	for i := range p.view.Changes {
		c, named := &p.view.Changes[i], serversIn(m[from+1])
		if c.Verb == changeVerbs[m[from]] && (named == nil || slices.Equal(named, c.Servers)) {
			return c
		}
	}
	return nil
}

// waitClaims explain why a change or an old entry waits.
var waitClaims = []claim{
	{name: "requested change", pattern: `The operator asks for the CHANGE`,
		happened: func(p *player, m match) bool { return p.namedChange(m, 1) != nil }},
	{name: "change without a leader", pattern: `The CHANGE waits for a leader`,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && p.namedChange(m, 1) != nil }},
	{name: "waiting change", pattern: `S# delays the CHANGE`,
		holds: func(p *player, m match) bool {
			c := p.namedChange(m, 2)
			return leading(p.server(m.server(1))) && c != nil && !c.Taken
		}},
	{name: "cut-off learner", pattern: `S# is not promoted yet: it is cut off from the leader, S#`, obstacle: true,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return isPending(p, match{2: m[1]}) && leading(p.server(m.server(2))) && running(s) && !p.connected(m.server(2), s)
		}},
	{name: "old entries", pattern: `The old entries wait until S# commits an entry from its own term #(?: \(§5.4.2\))?`, obstacle: true,
		holds: func(p *player, m match) bool {
			st := &p.server(m.server(1)).Raft
			return leadsItsTerm(p, m) && st.Commit < st.Last() && st.Entry(st.Last()).Term < st.Term
		}},
}

var membershipClaims = []claim{
	{name: "request in the log", pattern: `The operator (?:removes|adds) SERVERS (?:from|to) the cluster`, quoted: true,
		happened: func(p *player, m match) bool {
			_, adds := did[script.Add](p)
			s := p.server(serversIn(m[1])[0])
			return adds == (s != nil && s.Standing != cluster.Outside) || s != nil && s.Standing == cluster.Leaving || !isPending(p, match{2: m[1][1:2]})
		}},
	{name: "appended change without a leader", pattern: change + `waits for a leader`, quoted: true,
		holds: func(p *player, m match) bool { return (p.hasNoLeader() || p.view.Leader().Paused) && isPending(p, m) }},
	{name: "change that is given up", pattern: change + `(?:was abandoned after 10s: .*|has timed out(?:, but its entry may still commit)?)`, quoted: true,
		happened: func(p *player, m match) bool { return !isPending(p, m) }},
	{name: "change in the log", pattern: change + `is in S#'s log as entry #`, quoted: true,
		holds: func(p *player, m match) bool {
			e := p.server(m.server(3)).Raft.Entry(m.index(4))
			return e != nil && e.Kind == raft.EntryConfig
		}},
	{name: "uncertain change", pattern: change + `is uncertain(?: because S# is no longer the leader; the operator will retry)?`, quoted: true,
		happened: func(p *player, m match) bool { return m[3] == "" || !leading(p.server(m.server(3))) }, holds: isPending},
	{name: "completed change", pattern: change + `is done(?:: (.*?) (?:are the voters|is the only voter)(?:, and .* learners?)?)?`, quoted: true,
		holds: func(p *player, m match) bool {
			// The only leader can be a paused one of an earlier term, which knows nothing of the change.
			newest := slices.MaxFunc(p.view.Servers, func(a, b cluster.ServerView) int { return cmp.Compare(a.Raft.Commit, b.Raft.Commit) })
			return makes(&newest.Raft.Config, m) && (m[3] == "" || slices.Equal(serversIn(m[3]), newest.Raft.Config.Voters))
		}},
	{name: "removed candidate", pattern: `S# was removed, but does not know it. It asks for votes in term #`,
		happened: func(p *player, m match) bool {
			return slices.ContainsFunc(p.view.Servers, func(s cluster.ServerView) bool {
				return s.Raft.ConfigIndex > 0 && s.Raft.ConfigIndex <= s.Raft.Commit && !s.Raft.Config.IsVoter(m.server(1))
			})
		},
		holds: func(p *player, m match) bool {
			st := &p.server(m.server(1)).Raft
			return st.Config.IsVoter(m.server(1)) && st.Role == raft.Candidate && st.Term == m.term(2)
		}},
	{name: "removed leader", pattern: `S# steps down because it is no longer a voter`, quoted: true,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return !leading(s) && !s.Raft.Config.IsVoter(s.ID)
		}},
}

package voice_test

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// leaderBut is the start of a sentence about a leader. It has two submatches.
const leaderBut = `S# still leads term #, but `

// delayClaims cover the obstacles that are a matter of time, and the facts of a stall without an obstacle.
var delayClaims = []claim{
	{name: "latency", pattern: `No server leads(?:. A vote needs a round trip of|: a vote takes) about MS, (?:but an election times out within|and a timeout at most) MS`, obstacle: true,
		holds: func(p *player, m match) bool {
			latency := p.view.Network.Latency
			var longest time.Duration
			for _, id := range p.view.Config.Voters {
				if s := p.server(id); p.hasQuorum(s) {
					longest = max(longest, p.longestTimeout(s))
				}
			}
			typical := span{2 * latency.Min, 2 * latency.Max}.has(m.duration(1))
			return p.hasNoLeader() && typical && span{longest, longest}.has(m.duration(2)) && m.duration(1) >= m.duration(2)
		}},
	{name: "equal timeouts", pattern: `No server leads, and all election timeouts are equal, so ties are likely`, obstacle: true,
		holds: func(p *player, m match) bool {
			spread := p.view.Timing.ElectionMax - p.view.Timing.ElectionMin
			sameClocks := p.count(func(s *cluster.ServerView) bool { return p.hasQuorum(s) && s.Clock != 0 }) == 0
			return p.hasNoLeader() && spread == 0 && sameClocks
		}},

	{name: "slow heartbeats", pattern: leaderBut + `its heartbeats take at least MS to (?:arrive|reach S#)`, obstacle: true,
		holds: func(p *player, m match) bool {
			least := p.view.Network.Latency.Min
			if m[4] != "" {
				least = p.latency(script.Endpoint{Server: m.server(1)}, script.Endpoint{Server: m.server(4)}).Min
			}
			return leadsItsTerm(p, m) && span{least, least}.has(m.duration(3)) && p.count(p.missesHeartbeats) > 0
		}},
	{name: "leader under loss", pattern: leaderBut + `LOSS`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.lossIs(m[3]) }},

	{name: "wait without a leader", pattern: `No server leads, and C# has waited over # s for NOUN`, wait: true,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && p.hasWaited(m.client(1), m.number(2), m[3]) }},
	{name: "wait with a leader", pattern: `S# leads term #, but C# has waited over # s for NOUN`, wait: true,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.hasWaited(m.client(3), m.number(4), m[5])
		}},
}

func (p *player) hasWaited(id kv.ClientID, seconds int, noun string) bool {
	return p.isWaiting(id, noun) && seconds > 0 && p.view.Now.Sub(p.view.Client(id).Since) > time.Duration(seconds)*time.Second
}

// span has the least and the most time that something takes.
type span struct{ least, most time.Duration }

// has reports whether a time of a sentence is in the span. The sentence rounds it down.
func (s span) has(d time.Duration) bool { return s.least-time.Millisecond < d && d <= s.most }

// latency returns the latency of a link, from the actions.
func (p *player) latency(a, b script.Endpoint) netsim.Range {
	for _, l := range slices.Backward(p.ownLatencies) {
		if l.From == a && l.To == b || l.From == b && l.To == a {
			return l.Range
		}
	}
	return p.view.Network.Latency
}

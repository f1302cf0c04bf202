package voice_test

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func leadsItsTerm(p *player, m match) bool { return p.leads(m.server(1), m.term(2)) }

func isIdle(p *player) bool {
	return !slices.ContainsFunc(p.view.Clients, func(c cluster.ClientView) bool { return c.Busy })
}

// isDoneWith checks the key and its value on the leader, in the first two submatches.
func isDoneWith(p *player, m match) bool {
	key := p.view.Leader().KV.Keys[0].Key
	return isIdle(p) && spells(m[1], key) && spells(m[2], p.valueOf(key))
}

var stateClaims = []claim{
	{name: "start", pattern: `COUNT servers keep copies of one key-value store. They need a leader`,
		holds: func(p *player, m match) bool { return m.number(1) == len(p.view.Servers) && p.hasNoLeader() }},
	{name: "start alone", pattern: `One server keeps a key-value store. It must first elect itself`,
		holds: func(p *player, _ match) bool { return len(p.view.Servers) == 1 && p.hasNoLeader() }},
	{name: "no leader", pattern: `No server leads. A server starts an election if its timer runs out before a heartbeat arrives`,
		holds: func(p *player, _ match) bool {
			return p.hasNoLeader() && p.count(p.hasQuorum) > 0 && p.view.Timing.ElectionMin < time.Hour
		}},
	{name: "no leader but a candidate", pattern: `No server leads, and S# is a candidate in term #`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return p.hasNoLeader() && running(s) && s.Raft.Role == raft.Candidate && s.Raft.Term == m.term(2)
		}},
	{name: "leader", pattern: `S# leads term #`, holds: leadsItsTerm},
	{name: "heartbeats", pattern: `S# leads term #. Its heartbeats reset the other servers' timers`,
		holds: func(p *player, m match) bool {
			p.timersRestart = true // the player verifies that no timer runs out
			dissents := func(s *cluster.ServerView) bool { return s.Raft.Role == raft.Candidate || s.Raft.Term > m.term(2) }
			return leadsItsTerm(p, m) && p.links(m.server(1), "reaches") == p.size() && p.view.Network.Loss == 0 && p.count(dissents) == 0
		}},
	{name: "leader under load", pattern: `S# leads term #. It commits each new entry once # of # UNIT(?:, a majority,)? have confirmed it`,
		holds: func(p *player, m match) bool {
			isSmallestMajority := p.isMajority(m.number(3)) && !p.isMajority(m.number(3)-1)
			return leadsItsTerm(p, m) && isSmallestMajority && m.number(4) == p.size() && p.hasQuorum(p.server(m.server(1)))
		}},
	{name: "leader of a majority", pattern: `S# leads term #. It LINKS, which is a majority`,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.linksAre(m.server(1), m, 3) && p.isMajority(m.number(4))
		}},
	{name: "cut-off server in a later term", pattern: `S# leads term #, but S# is cut off from it, and is already in a later term`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(3))
			return leadsItsTerm(p, m) && running(s) && !p.connected(m.server(1), s) && s.Raft.Term > m.term(2)
		}},
	{name: "two leaders", pattern: `S# leads term #, and (the paused )?SERVERS still (?:leads term #|lead too)`,
		holds: func(p *player, m match) bool {
			named := serversIn(m[4])
			isTheOne := m[5] == "" || p.leads(named[0], m.term(5)) && p.server(named[0]).Paused == (m[3] != "")
			return leadsItsTerm(p, m) && p.otherLeadersAre(m.server(1), named) && isTheOne
		}},
	{name: "two leaders of one term", pattern: `S# and S# both lead term #`,
		holds: func(p *player, m match) bool {
			other := m.server(2)
			return p.leads(m.server(1), m.term(3)) && p.leads(other, m.term(3)) && p.otherLeadersAre(m.server(1), []raft.ID{other})
		}},
	{name: "done", pattern: `The clients are done: KEY is VALUE(?:, in log order)?`,
		holds: func(p *player, m match) bool {
			showsAnotherValue := func(s cluster.ServerView) bool {
				return s.Up && (len(s.KV.Keys) != 1 || !spells(m[2], string(s.KV.Keys[0].Value)))
			}
			return isDoneWith(p, m) && !slices.ContainsFunc(p.view.Servers, showsAnotherValue)
		}},
	{name: "done on the leader", pattern: `The clients are done: KEY is VALUE on the leader, S#`,
		holds: func(p *player, m match) bool {
			lags := func(s cluster.ServerView) bool { return s.Up && s.KV.Applied < p.view.Leader().KV.Applied }
			return isDoneWith(p, m) && p.view.Leader().ID == m.server(3) && slices.ContainsFunc(p.view.Servers, lags)
		}},
	// A wipe breaks Raft's assumptions. No sentence is as important as the violation that can follow.
	{name: "violation", pattern: `This run violates the property .(.*?).(?:: .*)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			for _, v := range p.view.Verdict.Violations {
				if string(v.Property) == m[1] {
					return true
				}
			}
			return false
		}},
}

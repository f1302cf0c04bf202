package voice_test

import (
	"regexp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice"
)

// isStuck checks a leader that cannot commit an entry, and the number of its copies. The player verifies
// the prediction.
func isStuck(p *player, id raft.ID, noun string, copies int) bool {
	e := p.uncommitted(id, noun)
	if e == nil {
		return false
	}
	p.stuck[id] = *e
	return leading(p.server(id)) && copies == p.count(func(s *cluster.ServerView) bool { return has(s, e) })
}

var causePatterns = map[voice.Step]*regexp.Regexp{
	voice.Restart: regexp.MustCompile(`(\d+)(?: of (\d+) \w+)? (?:is|are) down`),
	voice.Resume:  regexp.MustCompile(`(\d+)(?: of (\d+) \w+)? (?:is|are) paused`),
	voice.Heal:    regexp.MustCompile(`links are cut`),
}

// causesAre checks the causes of a missing majority.
func (p *player) causesAre(text string) bool {
	for step, want := range map[voice.Step]int{voice.Restart: p.size() - p.count(up), voice.Resume: p.count(up) - p.count(running)} {
		m := match(causePatterns[step].FindStringSubmatch(text))
		if m != nil && (m.number(1) != want || want == 0 || m[2] != "" && m.number(2) != p.size()) {
			return false
		}
	}
	return !causePatterns[voice.Heal].MatchString(text) || len(p.view.Network.Cuts) > 0 && p.isMajority(p.count(running))
}

var obstacleClaims = []claim{
	{name: "cannot commit", pattern: `S# cannot commit NOUN: it LINKS(?:, not a majority)?`, obstacle: true, count: 4,
		holds: func(p *player, m match) bool {
			return isStuck(p, m.server(1), m[2], m.number(4)) && p.isMinority(m.server(1), m, 3)
		}},
	{name: "cannot commit despite copies", obstacle: true, count: 3,
		pattern: `S# cannot commit NOUN, which is in # of # logs: it (reaches|hears from|has two-way links to) only #(?: of (?:the )?\d+ (?:old |new )?UNIT)?`,
		holds: func(p *player, m match) bool {
			return isStuck(p, m.server(1), m[2], m.number(3)) && p.isMinority(m.server(1), match{m[5], m[6], m[4]}, 0)
		}},
	{name: "minority entry", pattern: `S# has NOUN in its log, but it LINKS`, obstacle: true,
		holds: func(p *player, m match) bool {
			return p.uncommitted(m.server(1), m[2]) != nil && p.isMinority(m.server(1), m, 3)
		}},
	{name: "minority leader", pattern: `S# still leads term #, but it LINKS`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.isMinority(m.server(1), m, 3) }},
	{name: "paused leader", pattern: `S# leads term #, but it is paused and sends no heartbeats`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.server(m.server(1)).Paused }},
	{name: "leader without disks", pattern: `S# still leads term #, but too many disks are full`, obstacle: true,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.lacksRoom(m.server(1))
		}},
	{name: "later term", pattern: `S# still leads term #, but S# is already in term #`, obstacle: true,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.server(m.server(3)).Raft.Term == m.term(4) && m.term(4) > m.term(2)
		}},
	{name: "cut-off client", pattern: `C# is waiting for the result of NOUN: it is cut off from the leader, S#`, obstacle: true,
		holds: func(p *player, m match) bool {
			cut := p.view.IsCut(script.Endpoint{Client: m.client(1)}, script.Endpoint{Server: m.server(3)})
			return cut && p.isWaiting(m.client(1), m[2]) && leading(p.server(m.server(3)))
		}},
	{name: "all down", pattern: `All servers are down`, obstacle: true,
		holds: func(p *player, _ match) bool { return p.count(up) == 0 }},
	{name: "no quorum", obstacle: true,
		pattern: `No (?:server|voter)( leads, and none)? (reaches|has two-way links to) a majority(?:: ((?:\d+(?: of \d+ UNIT)? (?:is|are) (?:down|paused)|links are cut|, | and )+))?`,
		holds: func(p *player, m match) bool {
			reaches := func(s *cluster.ServerView) bool { return running(s) && p.isMajority(p.links(s.ID, m[2])) }
			return (m[1] == "" || p.hasNoLeader()) && p.count(reaches) == 0 && p.causesAre(m[3])
		}},
	{name: "no joint quorum", pattern: `No (?:server|voter)( leads, and none)? has a majority of both the old and the new voters`, obstacle: true,
		holds: func(p *player, m match) bool {
			hasBoth := func(s *cluster.ServerView) bool {
				old := p.view.Config.Outgoing
				reached := slices.DeleteFunc(slices.Clone(old), func(id raft.ID) bool { return !p.connected(s.ID, p.server(id)) })
				return p.hasQuorum(s) && 2*len(reached) > len(old)
			}
			return (m[1] == "" || p.hasNoLeader()) && len(p.view.Config.Outgoing) > 0 && p.count(hasBoth) == 0
		}},
	{name: "rising terms", pattern: `With # of # UNIT up, no candidate gets a majority(?:. Each timeout raises the term)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			p.termsRise = true // the player verifies both predictions
			return p.hasNoLeader() && p.count(up) == m.number(1) && m.number(2) == p.size() && !p.isMajority(m.number(1))
		}},
	{name: "loss", pattern: `No server leads, and LOSS`, obstacle: true,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && p.lossIs(m[1]) }},
	{name: "no disks", pattern: `No server leads, and too many disks are full`, obstacle: true,
		holds: func(p *player, _ match) bool {
			return p.hasNoLeader() && p.count(func(s *cluster.ServerView) bool { return running(s) && !p.lacksRoom(s.ID) }) == 0
		}},
}

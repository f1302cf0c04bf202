package voice_test

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// leaderBut is the start of a sentence about a leader. It has three submatches; the first may be empty.
const leaderBut = `(?:C# still waits. )?S# (?:still )?leads term #, but `

// leadsWhileItWaits checks the submatches of leaderBut.
func leadsWhileItWaits(p *player, m match) bool {
	return p.leads(m.server(2), m.term(3)) && (m[1] == "" || p.view.Client(m.client(1)).Busy)
}

// delayClaims cover the obstacles that are a matter of time, and the facts of a stall without an obstacle.
var delayClaims = []claim{
	{name: "latency", pattern: `No server leads(?:. A vote needs a round trip of|: a vote takes) about MS, (?:but an election times out within|and a timeout at most) MS`, obstacle: true,
		holds: func(p *player, m match) bool {
			latency := p.view.Network.Latency
			var longest time.Duration
			for _, s := range p.possibleCandidates("") {
				longest = max(longest, p.longestTimeout(s))
			}
			typical := span{2 * latency.Min, 2 * latency.Max}.has(m.duration(1))
			return p.hasNoLeader() && typical && span{longest, longest}.has(m.duration(2)) && m.duration(1) >= m.duration(2)
		}},
	{name: "late votes with writes", pattern: `No server leads. With two disk writes, a vote takes about MS, but (a candidate|S\d+) waits TIMEOUTS`, obstacle: true,
		holds: func(p *player, m match) bool { return p.votesAreLate(m[2], m.duration(1), m[3], true) }},
	{name: "late votes with writes, briefly", pattern: `No server leads: with two disk writes, a vote( for S\d+)? takes about MS`, obstacle: true,
		holds: func(p *player, m match) bool { return p.votesAreLate(m[1], m.duration(2), "", true) }},
	{name: "late votes", pattern: `No server leads. A vote needs about MS for its round trip, but (a candidate|S\d+) waits TIMEOUTS`, obstacle: true,
		holds: func(p *player, m match) bool { return p.votesAreLate(m[2], m.duration(1), m[3], false) }},
	{name: "late votes, briefly", pattern: `No server leads: a vote( for S\d+)? needs about MS for its round trip`, obstacle: true,
		holds: func(p *player, m match) bool { return p.votesAreLate(m[1], m.duration(2), "", false) }},
	{name: "fast clock", pattern: `No server leads, and S#'s clock is fast: its timer runs out after only TIMEOUTS`, obstacle: true,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return p.hasNoLeader() && p.hasQuorum(s) && s.Clock > 0 && p.timeoutsAre(s, m[2])
		}},
	{name: "equal timeouts", pattern: `No server leads, and (?:all election timeouts are equal|the election timeouts differ by only MS), so ties are likely`, obstacle: true,
		holds: func(p *player, m match) bool {
			spread := p.view.Timing.ElectionMax - p.view.Timing.ElectionMin
			sameClocks := p.count(func(s *cluster.ServerView) bool { return p.hasQuorum(s) && s.Clock != 0 }) == 0
			return p.hasNoLeader() && span{spread, spread}.has(m.duration(1)) && sameClocks
		}},
	{name: "bandwidth", pattern: `No server leads, and the bandwidth of RATE delays the votes`, obstacle: true,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && p.bandwidthDelays(m[1], 0) }},
	{name: "earlier writes", pattern: `No server leads, and too many disks are still busy with earlier writes`, obstacle: true,
		holds: func(p *player, _ match) bool {
			return p.hasNoLeader() && p.count(func(s *cluster.ServerView) bool { return running(s) && !p.lacksIdleDisks(s.ID) }) == 0
		}},

	{name: "slow heartbeats", pattern: leaderBut + `its heartbeats take at least MS to (?:arrive|reach S#)`, obstacle: true,
		holds: func(p *player, m match) bool {
			least := p.view.Network.Latency.Min
			if m[5] != "" {
				least = p.latency(script.Endpoint{Server: m.server(2)}, script.Endpoint{Server: m.server(5)}).Min
			}
			return leadsWhileItWaits(p, m) && span{least, least}.has(m.duration(4)) && p.count(p.missesHeartbeats) > 0
		}},
	{name: "rare heartbeats", pattern: leaderBut + `its heartbeats are MS apart, and S# waits TIMEOUTS`, obstacle: true,
		holds: func(p *player, m match) bool {
			s, interval := p.server(m.server(5)), p.server(m.server(2)).Clock.True(p.view.Timing.Heartbeat)
			return leadsWhileItWaits(p, m) && span{interval, interval}.has(m.duration(4)) && p.timeoutsAre(s, m[6]) && interval > p.shortestTimeout(s)
		}},
	{name: "leader with a low bandwidth", pattern: leaderBut + `the bandwidth of RATE delays its messages`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsWhileItWaits(p, m) && p.bandwidthDelays(m[4], m.server(2)) }},
	{name: "leader with earlier writes", pattern: leaderBut + `too many disks are still busy with earlier writes`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsWhileItWaits(p, m) && p.lacksIdleDisks(m.server(2)) }},
	{name: "distant majority", pattern: leaderBut + `a round trip to a majority takes about MS`, obstacle: true,
		holds: func(p *player, m match) bool {
			return leadsWhileItWaits(p, m) && p.majoritySpan(p.server(m.server(2)), 0).has(m.duration(4))
		}},
	{name: "slow commit", pattern: leaderBut + `a commit takes about MS with the disk write`, obstacle: true,
		holds: func(p *player, m match) bool {
			l := p.server(m.server(2))
			return leadsWhileItWaits(p, m) && p.majoritySpan(l, l.DiskTime).has(m.duration(4))
		}},
	{name: "distant client", pattern: leaderBut + `a round trip to C# takes about MS`, obstacle: true,
		holds: func(p *player, m match) bool {
			trip := p.roundTrip(script.Endpoint{Server: m.server(2)}, script.Endpoint{Client: m.client(4)})
			return leadsWhileItWaits(p, m) && p.view.Client(m.client(4)).Busy && trip.has(m.duration(5))
		}},
	{name: "cut replies", pattern: leaderBut + `its link to C# is cut`, obstacle: true,
		holds: func(p *player, m match) bool {
			cut := p.view.IsCut(script.Endpoint{Server: m.server(2)}, script.Endpoint{Client: m.client(4)})
			return leadsWhileItWaits(p, m) && p.view.Client(m.client(4)).Busy && cut
		}},
	{name: "leader under loss", pattern: leaderBut + `LOSS`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsWhileItWaits(p, m) && p.lossIs(m[4]) }},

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

func (p *player) roundTrip(a, b script.Endpoint) span {
	latency := p.latency(a, b)
	if p.view.Network.Reorder > 0 {
		latency.Max += cmp.Or(p.view.Network.Detour.Max, 4*latency.Max)
	}
	return span{2 * latency.Min, 2 * latency.Max}
}

// majoritySpan returns the time in which a majority writes a request of a server and replies. own is the
// time of the server itself.
func (p *player) majoritySpan(s *cluster.ServerView, own time.Duration) span {
	var least, most []time.Duration
	for _, id := range p.view.Config.Voters {
		voter := p.server(id)
		switch trip := p.roundTrip(script.Endpoint{Server: s.ID}, script.Endpoint{Server: id}); {
		case !p.connected(s.ID, voter) || voter.DiskFull:
		case voter == s:
			least, most = append(least, own), append(most, own)
		default:
			least, most = append(least, trip.least+voter.DiskTime), append(most, trip.most+voter.DiskTime)
		}
	}
	if !p.isMajority(len(least)) {
		return span{}
	}
	slices.Sort(least)
	slices.Sort(most)
	return span{least[p.size()/2], most[p.size()/2]}
}

// possibleCandidates returns the voters with a quorum, or only the one that a text names.
func (p *player) possibleCandidates(text string) (list []*cluster.ServerView) {
	named := serversIn(text)
	for _, id := range p.view.Config.Voters {
		if s := p.server(id); p.hasQuorum(s) && (named == nil || named[0] == id) {
			list = append(list, s)
		}
	}
	return list
}

// votesAreLate checks the time of a vote, and that it exceeds a timeout. timeouts may be empty.
func (p *player) votesAreLate(who string, takes time.Duration, timeouts string, withWrites bool) bool {
	return p.hasNoLeader() && slices.ContainsFunc(p.possibleCandidates(who), func(s *cluster.ServerView) bool {
		vote := p.majoritySpan(s, 0)
		vote = span{vote.least + s.DiskTime, vote.most + s.DiskTime}
		writesMatter := p.count(func(voter *cluster.ServerView) bool { return voter.DiskTime > takes/25 }) > 0
		isLate := takes+time.Millisecond > p.shortestTimeout(s)
		return vote.has(takes) && isLate && (timeouts == "" || p.timeoutsAre(s, timeouts)) && (writesMatter || !withWrites)
	})
}

// timeoutsAre checks a text such as "150 to 300".
func (p *player) timeoutsAre(s *cluster.ServerView, text string) bool {
	m, shortest, longest := match(strings.Split(text, " to ")), p.shortestTimeout(s), p.longestTimeout(s)
	return span{shortest, shortest}.has(m.duration(0)) && span{longest, longest}.has(m.duration(len(m)-1))
}

// bandwidthDelays checks a bandwidth, and that it costs a notable part of a timeout: for the bytes of a
// vote, or for a message of a server that is in flight. The ID 0 stands for any server.
func (p *player) bandwidthDelays(rate string, id raft.ID) bool {
	bandwidth, notable := p.session.Scenario().Config.Bandwidth, kv.DefaultClientTiming.Timeout/20
	for i := range p.view.Servers {
		notable = min(notable, p.shortestTimeout(&p.view.Servers[i])/20)
	}
	isDelayed := func(m cluster.MessageView) bool {
		isOfServer := id == 0 || m.From.Server == id || m.To.Server == id
		return isOfServer && m.Due.Sub(m.Sent) > p.latency(m.From, m.To).Min+notable
	}
	return rate == bandwidth.String() && (bandwidth.Time(8) > notable || slices.ContainsFunc(p.view.InFlight, isDelayed))
}

package voice_test

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// otherSide is the second sentence about a leader that is cut off. It has three submatches: see fitsTheOtherSide.
const otherSide = `(?:(. The others miss its heartbeats)|. SERVERS asks? for (votes|pre-votes))?`

var actionClaims = []claim{
	{name: "crash", pattern: `S# crashes. It keeps only the term, vote and log on its disk`,
		holds: func(p *player, m match) bool {
			_, ok := did[script.Crash](p)
			return ok && p.action.before[m.server(1)].Up && !p.server(m.server(1)).Up
		}},
	{name: "restart", pattern: `S# restarted with its log from disk`, holds: hasRestarted},
	{name: "restart before the commit index", pattern: `S# restarted with its log from disk. The leader will tell it how much is committed`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			canTell := func(l *cluster.ServerView) bool {
				return leading(l) && l.Raft.Term >= s.Raft.Term && l.Raft.Commit > s.Raft.Commit && p.connected(s.ID, l)
			}
			return hasRestarted(p, m) && p.knowsNoCommit(s.ID) && p.count(canTell) > 0
		}},
	{name: "restart without a leader", pattern: `S# restarted with its log from disk. It does not know yet how much is committed`,
		holds: func(p *player, m match) bool { return hasRestarted(p, m) && p.knowsNoCommit(m.server(1)) }},
	{name: "restart with the commit index", pattern: `S# restarted with its log from disk. It now knows how much is committed`,
		holds: func(p *player, m match) bool {
			told := delivered(p, 0, m.server(1), func(a *raft.AppendEntries) bool { return a.Commit > 0 })
			return hasRestarted(p, m) && told.At >= p.action.at && p.server(m.server(1)).Raft.Commit > 0 && p.knowsEveryCommit(m.server(1))
		}},
	{name: "restart with missing entries", pattern: `S# restarted with its log from disk. It lacks # committed entr(?:y|ies)`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			lacking := 0
			for index := range p.committedIn {
				if index > s.Raft.Snapshot.Index && !has(s, &raft.Entry{Index: index, Term: p.view.Ledger.CommittedTerm(index)}) {
					lacking++
				}
			}
			return hasRestarted(p, m) && lacking == m.number(2)
		}},
	{name: "restart and catch-up", pattern: `S# restarted with its log from disk. It has caught up`,
		holds: func(p *player, m match) bool {
			hasGrown := p.server(m.server(1)).Raft.Last() > p.action.before[m.server(1)].Stored
			return hasRestarted(p, m) && hasGrown && p.knowsEveryCommit(m.server(1))
		}},
	{name: "restart of several", pattern: `(?:SERVERS|COUNT servers) restarted with their logs from disk(. They do not know yet how much is committed)?`,
		holds: func(p *player, m match) bool {
			restarted := serversIn(p.action.text)
			isWrong := func(id raft.ID) bool { return p.action.before[id].Up || (m[3] != "" && !p.knowsNoCommit(id)) }
			isNamed := slices.Equal(serversIn(m[1]), restarted) || m.number(2) == len(restarted)
			return isNamed && !slices.ContainsFunc(restarted, isWrong)
		}},
	{name: "empty restart", pattern: `S# restarted. Its disk was empty, so it had no term, no vote and no log`,
		holds: func(p *player, m match) bool {
			was := p.action.before[m.server(1)]
			return !was.Up && was.Term == 0 && was.Stored == 0 && p.server(m.server(1)).Up
		}},
	{name: "cut-off leader", pattern: `S# now LINKS` + otherSide, obstacle: true,
		holds: func(p *player, m match) bool {
			id := m.server(1)
			fits := p.fitsTheOtherSide(id, m.number(3), m[5:])
			return leading(p.server(id)) && running(p.server(id)) && p.isMinority(id, m, 2) && fits && !p.movedOnlyClients()
		}},
	{name: "cut-off leader with names", obstacle: true,
		pattern: `S# now (reaches|hears from|has two-way links to) (no other server|only S\d[S\d, and]*)` + otherSide,
		holds: func(p *player, m match) bool {
			id, named := m.server(1), append(serversIn(m[3]), m.server(1))
			isRight := func(s *cluster.ServerView) bool { return p.connected(id, s) == slices.Contains(named, s.ID) }
			fits := p.fitsTheOtherSide(id, len(named), m[4:])
			counts := match{m[2], strconv.Itoa(len(named)), strconv.Itoa(len(p.view.Servers))}
			return leading(p.server(id)) && p.count(isRight) == p.size() && p.isMinority(id, counts, 0) && fits && !p.movedOnlyClients()
		}},
	{name: "moved clients", pattern: `(C\d[C\d, and]*) (?:is|are) now (?:on the side of SERVERS|cut off from all servers)`,
		holds: func(p *player, m match) bool {
			_, ok := did[script.Partition](p)
			for _, client := range serversIn(strings.ReplaceAll(m[1], "C", "S")) {
				for _, s := range p.view.Servers {
					isCut := p.view.IsCut(script.Endpoint{Client: kv.ClientID(client)}, script.Endpoint{Server: s.ID})
					ok = ok && isCut != slices.Contains(serversIn(m[2]), s.ID)
				}
			}
			return ok
		}},
	{name: "pause", pattern: `S# is paused`,
		holds: func(p *player, m match) bool { return p.server(m.server(1)).Paused }},
	{name: "forced timeout", pattern: `SERVERS times? out`,
		holds: func(p *player, m match) bool {
			_, ok := did[script.Timeout](p)
			return ok && slices.Equal(serversIn(m[1]), slices.Sorted(slices.Values(serversIn(p.action.text))))
		}},
	{name: "partition", pattern: `A partition (?:divides the network|cuts .*)`, quoted: true,
		holds: func(p *player, _ match) bool {
			_, ok := did[script.Partition](p)
			return ok && len(p.view.Network.Cuts) > 0
		}},
	{name: "several sides", pattern: `A partition leaves (.+) together(?:. SERVERS (?:is|are each) alone)?`,
		holds: func(p *player, m match) bool {
			var sides [][]raft.ID
			for side := range strings.SplitSeq(m[1], " together") {
				sides = append(sides, serversIn(side))
			}
			for _, id := range serversIn(m[2]) {
				sides = append(sides, []raft.ID{id})
			}
			return p.hasSides(sides)
		}},
	{name: "no two together", pattern: `A partition leaves every server alone`,
		holds: func(p *player, _ match) bool {
			var sides [][]raft.ID
			for _, s := range p.view.Servers {
				sides = append(sides, []raft.ID{s.ID})
			}
			return p.hasSides(sides)
		}},
	{name: "heal", pattern: `The network heals`,
		holds: func(p *player, _ match) bool {
			_, ok := did[script.Heal](p)
			return ok && len(p.view.Network.Cuts) == 0
		}},
	{name: "fire", pattern: `COUNT clients? appends? ([A-Z].*) to (\w+)`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Fire](p)
			letters := strings.Fields(strings.NewReplacer(",", "", " and", "").Replace(m[2]))
			for i, letter := range letters {
				ok = ok && letter == a.Token(i) && !p.action.busy[i]
			}
			return ok && a.N == m.number(1) && a.N == len(letters) && a.Key == m[3]
		}},
	{name: "fire of many", pattern: `COUNT clients each append a letter to (\w+)`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Fire](p)
			return ok && a.N == m.number(1) && a.Key == m[2] && !slices.Contains(p.action.busy, true)
		}},
	{name: "fire of numbers", pattern: `COUNT clients? appends? to (\w+)(?: at once)?`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Fire](p)
			return ok && a.N == m.number(1) && a.Key == m[2]
		}},
	{name: "fire while busy", pattern: `The clients get new Appends. Busy clients queue them`,
		holds: func(p *player, _ match) bool {
			a, ok := did[script.Fire](p)
			return ok && slices.Contains(p.action.busy[:a.N], true)
		}},
	{name: "operation begins", pattern: `C# asks (?:to append VALUE to|to set KEY to|for the value of|for a compare-and-swap on the key) KEY`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Do](p)
			words := map[kv.Kind]string{kv.Append: "to append", kv.Put: "to set", kv.Get: "for the value", kv.CompareAndSwap: "for a compare"}
			key, value := m[4], m[2]
			if a.Op.Kind == kv.Put {
				key, value = m[3], m[4]
			}
			isSpelled := strings.Contains(m[0], "asks "+words[a.Op.Kind]) && spells(key, a.Op.Key) && (value == "" || spells(value, a.Op.Value))
			return ok && a.Client == m.client(1) && isSpelled && p.view.Client(a.Client).Busy
		}},
	{name: "operation waits", pattern: `C# is busy, so its new operation waits`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Do](p)
			return ok && a.Client == m.client(1) && p.view.Client(a.Client).Busy && p.view.Client(a.Client).Queued > 0
		}},
}

// hasRestarted checks the server in the first submatch.
func hasRestarted(p *player, m match) bool {
	was := p.action.before[m.server(1)]
	return !was.Up && was.Term > 0 && p.server(m.server(1)).Up
}

// knowsNoCommit reports whether the first entry after a server's snapshot is committed, and the server does not know it.
func (p *player) knowsNoCommit(id raft.ID) bool {
	s := &p.server(id).Raft
	return s.Commit <= s.Snapshot.Index && s.Last() > s.Commit && p.committedIn[s.Commit+1] != 0
}

// knowsEveryCommit reports whether no leader has committed an entry after a server's commit index.
func (p *player) knowsEveryCommit(id raft.ID) bool {
	return p.committedIn[p.server(id).Raft.Commit+1] == 0
}

// hasSides reports whether every server is on one of the sides, and has links to exactly the servers on its side.
func (p *player) hasSides(sides [][]raft.ID) bool {
	for _, side := range sides {
		for _, id := range side {
			isWrong := func(s cluster.ServerView) bool { return p.sends(id, s.ID) != slices.Contains(side, s.ID) }
			if slices.ContainsFunc(p.view.Servers, isWrong) {
				return false
			}
		}
	}
	return len(slices.Concat(sides...)) == len(p.view.Servers)
}

// fitsTheOtherSide checks the submatches of otherSide for a leader that reaches some servers.
func (p *player) fitsTheOtherSide(leader raft.ID, reached int, m match) bool {
	missHeartbeats, askers, wanted := m[0] != "", serversIn(m[1]), m[2]
	isCandidate := func(s *cluster.ServerView) bool { return running(s) && s.Quorum && s.Raft.Role == raft.Candidate }
	if missHeartbeats {
		return p.links(leader, "reaches") == reached && p.count(isCandidate) == 0
	}
	return !slices.ContainsFunc(askers, func(id raft.ID) bool {
		if wanted == "pre-votes" {
			return len(p.server(id).Raft.PreVotes) == 0
		}
		return !isCandidate(p.server(id))
	})
}

// movedOnlyClients reports whether the last action is a partition that has changed links of clients, and no others.
func (p *player) movedOnlyClients() bool {
	_, ok := did[script.Partition](p)
	amongServers := func(cuts []cluster.CutView) []cluster.CutView {
		return slices.DeleteFunc(slices.Clone(cuts), func(c cluster.CutView) bool { return c.From.Client != 0 || c.To.Client != 0 })
	}
	before, now := p.action.cuts, p.view.Network.Cuts
	return ok && !slices.Equal(before, now) && slices.Equal(amongServers(before), amongServers(now))
}

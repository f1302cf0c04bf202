package voice_test

import (
	"cmp"
	"regexp"
	"slices"

	"raftarium/netsim"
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

// changePrefix may precede the sentence about an obstacle.
var changePrefix = regexp.MustCompile(placeholders.Replace(`^The CHANGE waits. `))

func (p *player) checkChangePrefix() {
	if m := changePrefix.FindStringSubmatch(p.statement); m != nil && p.namedChange(m, 1) == nil {
		p.fail("no such change is pending")
	}
}

// votersAfter returns the voters after a change.
func (p *player) votersAfter(c *cluster.ChangeView) []raft.ID {
	others := slices.DeleteFunc(slices.Clone(p.view.Config.Voters), func(id raft.ID) bool { return slices.Contains(c.Servers, id) })
	if c.Verb == "promote" {
		return append(others, c.Servers...)
	}
	return others
}

// isAbsent checks the reason for which a server exchanges no messages with the leader.
func (p *player) isAbsent(id raft.ID, reason string) bool {
	s, l := p.server(id), p.view.Leader()
	switch reason {
	case "down":
		return !s.Up
	case "paused":
		return s.Paused
	}
	named := serversIn(reason)
	return running(s) && !p.connected(l.ID, s) && (named == nil || named[0] == l.ID)
}

// waitsWith checks a leader and its change in the first three submatches.
func waitsWith(p *player, m match) bool {
	return leading(p.server(m.server(1))) && p.namedChange(m, 2) != nil
}

// hasOldEntriesOnly reports whether a leader has committed no entry of its term.
func (p *player) hasOldEntriesOnly(id raft.ID) bool {
	st := &p.server(id).Raft
	return st.Entry(st.Commit) == nil || st.Entry(st.Commit).Term < st.Term
}

// waitClaims explain why a change, a transfer or an old entry waits.
var waitClaims = []claim{
	{name: "requested change", pattern: `The operator asks for the CHANGE`,
		happened: func(p *player, m match) bool { return p.namedChange(m, 1) != nil }},
	{name: "change without a leader", pattern: `The CHANGE waits for a leader`,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && p.namedChange(m, 1) != nil }},
	{name: "change without a quorum", pattern: `S# waits with the CHANGE: (?:only # of the # \w+ voters|no \w+ voter) repl(?:y|ies)`, obstacle: true,
		holds: func(p *player, m match) bool {
			if !waitsWith(p, m) {
				return false
			}
			voters := p.votersAfter(p.namedChange(m, 2))
			replies := len(slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return !p.connected(m.server(1), p.server(id)) }))
			return replies == m.number(4) && (m[5] == "" || len(voters) == m.number(5)) && 2*replies <= len(voters)
		}},
	{name: "change without disks", pattern: `S# waits with the CHANGE: too many disks are (full|too slow)`, obstacle: true,
		holds: func(p *player, m match) bool {
			if !waitsWith(p, m) {
				return false
			}
			after := *p
			after.view.Config = raft.Config{Voters: p.votersAfter(p.namedChange(m, 2))}
			return after.lacksWorkingDisks(m.server(1), "are "+m[4])
		}},
	{name: "change after another one", pattern: `S# waits with the CHANGE: an earlier change is not complete`,
		holds: func(p *player, m match) bool { return waitsWith(p, m) && !p.view.Settled }},
	{name: "change during a transfer", pattern: `S# waits with the CHANGE: it is handing over to S#`,
		holds: func(p *player, m match) bool {
			return waitsWith(p, m) && p.server(m.server(1)).Raft.Transferee == m.server(4)
		}},
	{name: "change in a new term", pattern: `S# waits with the CHANGE: it must first commit an entry of its term`, obstacle: true,
		holds: func(p *player, m match) bool { return waitsWith(p, m) && p.hasOldEntriesOnly(m.server(1)) }},
	{name: "absent learner", pattern: `S# is not promoted yet: it ABSENT`, obstacle: true,
		holds: func(p *player, m match) bool { return isPending(p, match{2: m[1]}) && p.isAbsent(m.server(1), m[2]) }},
	{name: "learner without a disk", pattern: `S# is not promoted yet: it has a full disk`, obstacle: true,
		holds: func(p *player, m match) bool { return isPending(p, match{2: m[1]}) && p.server(m.server(1)).DiskFull }},
	{name: "lagging learner", pattern: `S# is not promoted yet: it must first catch up(?: with the log of S#|, and its disk is slow)`,
		holds: func(p *player, m match) bool {
			l := p.view.Leader()
			if m[2] == "" && !p.slowsDown(p.server(m.server(1)).DiskTime) || m[2] != "" && m.server(2) != l.ID {
				return false
			}
			acknowledges := func(r *raft.AppendEntriesReply) bool {
				return r.Success && r.Term == l.Raft.Term && r.Index >= l.Raft.Commit
			}
			return isPending(p, match{2: m[1]}) && leading(l) && delivered(p, m.server(1), l.ID, acknowledges).ID == 0
		}},
	{name: "transfer that waits", pattern: `S# tries to hand over, but S# ABSENT`, obstacle: true,
		holds: func(p *player, m match) bool {
			return p.server(m.server(1)).Raft.Transferee == m.server(2) && p.isAbsent(m.server(2), m[3])
		}},
	{name: "transfer to a full disk", pattern: `S# tries to hand over, but S# has a full disk`, obstacle: true,
		holds: func(p *player, m match) bool {
			return p.server(m.server(1)).Raft.Transferee == m.server(2) && p.server(m.server(2)).DiskFull
		}},
	{name: "slow transfer", pattern: `S# tries to hand over, but S# (must first catch up|has not taken over yet)(, and its disk is slow)?(. Meanwhile, S# refuses new writes)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			l := p.server(m.server(1))
			hasCaughtUp := func(r *raft.AppendEntriesReply) bool {
				return r.Success && r.Term == l.Raft.Term && r.Index >= l.Raft.Last()
			}
			lags := delivered(p, m.server(2), l.ID, hasCaughtUp).ID == 0
			if m[4] != "" && !p.slowsDown(p.server(m.server(2)).DiskTime) {
				return false
			}
			refuses := m.server(6) == l.ID && !slices.Contains(p.view.Without, "no-proposals-in-transfer")
			return l.Raft.Transferee == m.server(2) && !leading(p.server(m.server(2))) && (lags || m[3] != "must first catch up") && (m[5] == "" || refuses)
		}},
	{name: "aborted transfer", pattern: `S# has aborted the transfer, and stays leader: S# (?:ABSENT|did not (take over|catch up) in time|(has a full disk))`, obstacle: true,
		holds: func(p *player, m match) bool {
			a, ok := p.transfer.Action.(script.Transfer)
			timer := p.find(func(r *netsim.Record) bool {
				return r.Kind == netsim.Timer && r.Node == netsim.NodeID(m.server(1)) && raft.TimerKey(r.Key) == raft.TimerTransfer
			})
			stays := p.leads(m.server(1), p.transfer.before[m.server(1)].Term)
			asked := delivered(p, m.server(1), m.server(2), func(*raft.TimeoutNow) bool { return true })
			if m[4] == "catch up" && asked.At > p.transfer.at || m[5] != "" && !p.server(m.server(2)).DiskFull {
				return false
			}
			return ok && a.To == m.server(2) && stays && timer.At > p.transfer.at && (m[3] == "" || p.isAbsent(a.To, m[3]))
		}},
	{name: "old entries", pattern: `The old entries wait until S# commits an entry of its own term #(?: \(section 5.4.2\))?`, obstacle: true,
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
	{name: "change that is given up", pattern: change + `(?:is given up after 10s: .*|has timed out(?:, but its entry may still commit)?)`, quoted: true,
		happened: func(p *player, m match) bool { return !isPending(p, m) }},
	{name: "change in the log", pattern: change + `is in the log of S# as entry #`, quoted: true,
		holds: func(p *player, m match) bool {
			e := p.server(m.server(3)).Raft.Entry(m.index(4))
			return e != nil && e.Kind == raft.EntryConfig
		}},
	{name: "uncertain change", pattern: change + `is uncertain(?: because S# is no longer the leader; the operator will retry)?`, quoted: true,
		happened: func(p *player, m match) bool { return m[3] == "" || !leading(p.server(m.server(3))) }, holds: isPending},
	{name: "completed change", pattern: change + `is done(?:: (.*?) votes?(?:, and .* learners?)?)?`, quoted: true,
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

package voice_test

import (
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// isUnchallenged checks a winner and its term in the first two submatches.
func isUnchallenged(p *player, m match) bool {
	// A server in a minority can't depose the winner without a link to it.
	later := func(s *cluster.ServerView) bool {
		return s.Up && s.Raft.Term > m.term(2) && (p.sends(s.ID, m.server(1)) || p.hasQuorum(s))
	}
	return p.leads(m.server(1), m.term(2)) && p.count(later) == 0
}

func doesNotLead(p *player, m match) bool { return !leading(p.server(m.server(1))) }

// otherLeadersAre reports whether a list has exactly the leaders beside one.
func (p *player) otherLeadersAre(id raft.ID, others []raft.ID) bool {
	return !slices.ContainsFunc(p.view.Servers, func(s cluster.ServerView) bool {
		return s.ID != id && leading(&s) != slices.Contains(others, s.ID)
	})
}

// hasVotesInFlight reports whether a request for a vote in a term, or its reply, is in flight.
func (p *player) hasVotesInFlight(term raft.Term) bool {
	return slices.ContainsFunc(p.view.InFlight, func(m cluster.MessageView) bool {
		request, isRequest := m.Payload.(*raft.RequestVote)
		reply, isReply := m.Payload.(*raft.RequestVoteReply)
		return (isRequest && request.Term == term) || (isReply && reply.Term == term)
	})
}

// endOfLog returns the term and the index of a log's last entry.
func endOfLog(s *cluster.ServerView) []uint64 {
	term := s.Raft.Snapshot.Term
	if len(s.Raft.Log) > 0 {
		term = s.Raft.Log[len(s.Raft.Log)-1].Term
	}
	return []uint64{uint64(term), uint64(s.Raft.Last())}
}

// votersAhead returns the servers in a list whose logs are more up-to-date than the candidate's. An empty list stands
// for all servers.
func (p *player) votersAhead(candidate raft.ID, list string) (ids []raft.ID) {
	for i := range p.view.Servers {
		s := &p.view.Servers[i]
		isListed := list == "" || slices.Contains(serversIn(list), s.ID)
		if isListed && slices.Compare(endOfLog(s), endOfLog(p.server(candidate))) > 0 {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// voteReplies counts a voter's replies to a candidate in a term that are in flight or have recently arrived.
func (p *player) voteReplies(candidate, voter raft.ID, term raft.Term) (refusals, votes int) {
	count := func(from, to raft.ID, payload any) {
		reply, isReply := payload.(*raft.RequestVoteReply)
		switch {
		case !isReply || from != voter || to != candidate || reply.Term != term:
		case reply.Granted:
			votes++
		default:
			refusals++
		}
	}
	for _, m := range p.view.InFlight {
		count(m.From.Server, m.To.Server, m.Payload)
	}
	for _, r := range p.records {
		if r.Kind != netsim.Timer && p.isRecent(r) {
			count(raft.ID(r.Peer), raft.ID(r.Node), r.Payload)
		}
	}
	return refusals, votes
}

var electionClaims = []claim{
	{name: "lagging candidate", pattern: `S#'s log is behind, so (?:SERVERS|# servers) refuses? to vote for it`,
		happened: func(p *player, m match) bool {
			refused := 0
			for _, voter := range p.votersAhead(m.server(1), m[2]) {
				refusals, votes := p.voteReplies(m.server(1), voter, p.sentence.About.Elected)
				if votes > 0 || (m[2] != "" && refusals == 0) {
					return false
				}
				refused += min(refusals, 1)
			}
			return refused >= max(m.number(3), 1)
		},
		holds: func(p *player, m match) bool {
			return len(p.votersAhead(m.server(1), m[2])) >= max(len(serversIn(m[2])), m.number(3))
		}},
	{name: "pre-vote", pattern: `S#'s timer runs out. To lead term #, it must win a pre-vote, and then the election`,
		happened: func(p *player, m match) bool { return p.isRecent(p.electionTimeout(m.server(1))) },
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return running(s) && !leading(s) && s.Raft.Term <= m.term(2) && !slices.Contains(p.view.Without, "pre-vote")
		}},
	{name: "candidacy", pattern: `S# asks the other UNIT for their votes in term #`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return running(s) && s.Raft.Role == raft.Candidate && s.Raft.Term == m.term(2) && !s.DiskFull
		}},
	{name: "timeout and candidacy", pattern: `S#'s timer runs out, so it asks for votes in term #`,
		happened: func(p *player, m match) bool { return p.isRecent(p.electionTimeout(m.server(1))) },
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return running(s) && s.Raft.Role == raft.Candidate && s.Raft.Term == m.term(2) && !s.DiskFull
		}},
	{name: "failed election", pattern: `S# did not win a majority in term #, so it tries again after its random timeout`,
		happened: func(p *player, m match) bool {
			id, timeout := m.server(1), p.electionTimeout(m.server(1))
			_, forcing := did[script.Timeout](p)
			forced := forcing && p.action.at == timeout.At && strings.Contains(p.action.text, "S"+m[1])
			return p.isRecent(timeout) && !forced && p.lastLeadership(id).term != m.term(2)
		},
		// A candidate that stays in its term can still win it.
		holds: func(p *player, m match) bool {
			return p.server(m.server(1)).Up && p.server(m.server(1)).Raft.Term > m.term(2)
		}},
	{name: "pre-vote after an election", pattern: `S#'s timer ran out before it had a majority in term #, so it starts a pre-vote for term #`,
		happened: func(p *player, m match) bool {
			hasWon := p.lastLeadership(m.server(1)).term == m.term(2)
			return p.isRecent(p.electionTimeout(m.server(1))) && slices.Contains(p.candidates[m.term(2)], m.server(1)) && !hasWon && m.term(3) == m.term(2)+1
		}},
	{name: "split vote", pattern: `COUNT candidates split the (?:available )?votes of term #(, so none can win it)?. (?:Random timeouts decide who tries next|Their timeouts aren't random)`,
		happened: func(p *player, m match) bool {
			p.splitTerm = m.term(2) // the player verifies the prediction
			couldWin := func(id raft.ID) bool {
				return p.isMajority(p.count(func(s *cluster.ServerView) bool {
					return s.Raft.Term < m.term(2) || s.Raft.Term == m.term(2) && (s.Raft.Vote == raft.None || s.Raft.Vote == id)
				}))
			}
			isFinal := !slices.ContainsFunc(p.candidates[m.term(2)], couldWin)
			return !p.hasVotesInFlight(m.term(2)) && m.number(1) > 1 && m.number(1) <= len(p.candidates[m.term(2)]) && (m[3] == "" || isFinal)
		},
		holds: func(p *player, m match) bool {
			return !slices.ContainsFunc(p.leaderships, func(l *leadership) bool { return l.term == m.term(2) })
		}},
	{name: "minority candidate", pattern: `S# tries to become leader, but it LINKS`, obstacle: true,
		happened: func(p *player, m match) bool { return !leading(p.server(m.server(1))) },
		holds: func(p *player, m match) bool {
			return running(p.server(m.server(1))) && p.isMinority(m.server(1), m, 2)
		}},
	{name: "win", pattern: `S# wins term #(?: (?:once it has|with) # of # votes(, and adds a no-op, an empty entry)?)?`, holds: isUnchallenged,
		happened: func(p *player, m match) bool {
			id, won := m.server(1), p.lastLeadership(m.server(1)).won
			votes := p.count(func(s *cluster.ServerView) bool {
				return s.ID == id || p.hasVote(id, s.ID, m.term(2), won.ID)
			})
			isEnough := p.isMajority(votes) || slices.Contains(p.view.Without, "majority-to-win")
			countIsTrue := votes == m.number(3) && p.size() == m.number(4) && isEnough
			first := p.server(id).Raft.Entry(1)
			addsNoOp := first != nil && first.Kind == raft.EntryNoOp && first.Term == m.term(2)
			return p.hasJustWon(id, m.term(2)) && (m[3] == "" || countIsTrue) && (m[5] == "" || addsNoOp)
		}},
	{name: "win beside an old leader", pattern: `COUNT leaders: S# wins term #, (?:but SERVERS (?:does|do) not know it|but (?:the paused )?SERVERS still leads? (?:term #|too))`,
		happened: func(p *player, m match) bool { return p.hasJustWon(m.server(2), m.term(3)) },
		holds: func(p *player, m match) bool {
			named := serversIn(m[4] + m[5])
			ok := isUnchallenged(p, m[1:]) && p.otherLeadersAre(m.server(2), named) && m.number(1) == len(named)+1
			for _, id := range serversIn(m[4]) {
				heard := delivered(p, m.server(2), id, func(a *raft.AppendEntries) bool { return a.Term == m.term(3) })
				ok = ok && p.server(id).Raft.Term < m.term(3) && heard.ID < p.lastLeadership(id).won.ID
			}
			return ok && (m[6] == "" || p.leads(named[0], m.term(6)))
		}},
	{name: "win just before a step-down", pattern: `Two leaders for a moment: S# wins term #, just before S# gives up term #`, holds: isUnchallenged,
		happened: func(p *player, m match) bool {
			winner, old := p.lastLeadership(m.server(1)), p.lastLeadership(m.server(3))
			return p.hasJustWon(m.server(1), m.term(2)) && old.term == m.term(4) && old.ended.ID > winner.won.ID
		}},
	{name: "win after a step-down", pattern: `S# wins term #. S# had already stepped down, because it did not hear from a majority`, holds: isUnchallenged,
		happened: func(p *player, m match) bool {
			i := slices.Index(p.leaderships, p.lastLeadership(m.server(1)))
			if i < 1 || !p.hasJustWon(m.server(1), m.term(2)) {
				return false
			}
			previous := p.leaderships[i-1]
			return previous.server == m.server(3) && previous.lostQuorum() && previous.ended.ID < p.leaderships[i].won.ID
		}},
	{name: "step-down without a quorum", pattern: `S# has not heard from a majority in time, so it steps down`, holds: doesNotLead, obstacle: true,
		happened: func(p *player, m match) bool {
			l := p.lastLeadership(m.server(1))
			timeout := p.view.Timing.ElectionMin
			if p.hadFastClock[l.server] {
				timeout = netsim.MaxDrift.True(timeout)
			}
			return p.isRecent(l.ended) && l.lostQuorum() && !p.isMajority(p.heardFrom(l, timeout))
		}},
	{name: "step-down with a full disk", pattern: `S# steps down: its disk is full, and the servers that reply are not a majority`, quoted: true, holds: doesNotLead,
		happened: func(p *player, m match) bool { return p.lastLeadership(m.server(1)).lostQuorum() }},
	{name: "step-down for a later term", pattern: `S# hears of term #, so it steps down`, holds: doesNotLead,
		happened: func(p *player, m match) bool {
			l := p.lastLeadership(m.server(1))
			message, ok := l.ended.Payload.(raft.Message)
			return ok && p.isRecent(l.ended) && l.term < m.term(2) && message.MessageTerm() == m.term(2)
		}},
	{name: "step-down for a leader", pattern: `S# gets a message from another leader, S#, and follows it`, holds: doesNotLead,
		happened: func(p *player, m match) bool {
			ended := p.lastLeadership(m.server(1)).ended
			switch ended.Payload.(type) {
			case *raft.AppendEntries, *raft.InstallSnapshot:
				return p.isRecent(ended) && raft.ID(ended.Peer) == m.server(2)
			}
			return false
		}},
	{name: "ignored vote request", pattern: `S# (?:leads term #|recently heard from a leader, S#|may have heard from a leader recently), and ignores S#'s (pre-)?vote request`,
		happened: func(p *player, m match) bool {
			id, from := m.server(1), m.server(4)
			vote := delivered(p, from, id, func(*raft.RequestVote) bool { return true })
			preVote := delivered(p, from, id, func(*raft.PreVote) bool { return true })
			heard := m[3] == "" || delivered(p, m.server(3), id, func(*raft.AppendEntries) bool { return true }).ID != 0
			return (m[5] == "" && p.isRecent(vote) || m[5] != "" && p.isRecent(preVote)) && heard && !slices.Contains(p.view.Without, "leader-stickiness")
		},
		holds: func(p *player, m match) bool { return m[2] == "" || p.leads(m.server(1), m.term(2)) }},
}

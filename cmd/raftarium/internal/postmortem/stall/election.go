package stall

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// campaign has the requests of one server for votes, or for pre-votes.
type campaign struct {
	server  *cluster.ServerView
	preVote bool
	rounds  []message // see analysis.rounds
	// elections is the number of steps in which it asked for real votes.
	elections int
}

// campaign returns the campaign of a server since a time. It has either the pre-votes or the elections: the
// pre-votes if more of them have failed in a row at the end than there were elections.
func (a *analysis) campaign(s *cluster.ServerView, from netsim.Time) campaign {
	votes, preVotes := a.rounds(s.ID, from, is[*raft.RequestVote]), a.rounds(s.ID, from, is[*raft.PreVote])
	failed := filter(preVotes, func(m *message) bool { return len(votes) == 0 || m.Cause > votes[len(votes)-1].Cause })
	if len(failed) > len(votes) {
		return campaign{server: s, preVote: true, rounds: preVotes, elections: len(votes)}
	}
	return campaign{server: s, rounds: votes, elections: len(votes)}
}

// rounds returns one request for each step in which a server has sent such requests since a time.
func (a *analysis) rounds(id raft.ID, from netsim.Time, isRequest func(*message) bool) []message {
	requests := filter(a.messages, func(m *message) bool { return m.Peer == serverNode(id) && m.Sent >= from && isRequest(m) })
	slices.SortStableFunc(requests, func(x, y message) int { return cmp.Compare(x.Cause, y.Cause) })
	return slices.CompactFunc(requests, func(x, y message) bool { return x.Cause == y.Cause })
}

func (c *campaign) noun() string {
	if c.preVote {
		return "pre-vote"
	}
	return "vote"
}

// noLeader describes the time since the last leader.
func (a *analysis) noLeader() Section {
	since := a.leaderlessSince()
	subject := "No leader"
	if slices.ContainsFunc(a.leaderships, func(l leadership) bool { return l.paused }) {
		subject = "No running leader"
	}
	return a.election(fmt.Sprintf("%s since %s.", subject, Time(since)), a.countFrom(since), since)
}

// election describes the attempts to become leader since a time. Its heading begins with the sentence lead, which
// ends with the time named. That is never if the sentence has no time.
func (a *analysis) election(lead string, from, named netsim.Time) Section {
	period := countedSince(from, named)
	c := a.bestCampaign(from)
	if c == nil {
		var statements []statement
		for i := range a.view.Servers {
			s := &a.view.Servers[i]
			st := statement{server: s.ID}
			if s != a.leader && !st.addAbsence(s) {
				a.addOwnAttempts(&st, s, from)
			}
			statements = append(statements, st)
		}
		return Section{Heading: fmt.Sprintf("%s No running server has asked for votes%s", lead, period), Rows: a.rows(statements)}
	}

	candidate := c.server
	statements := []statement{a.candidateState(c)}
	var grants []message
	wasRefused := false
	for _, id := range a.otherVoters(candidate) {
		e := a.voteExchange(c, id, from)
		wasRefused = wasRefused || len(filter(e.replies, isGrant)) < len(e.replies)
		grants = append(grants, filter(e.replies, func(m *message) bool { return isGrant(m) && hasArrived(m) })...)
		statements = append(statements, a.voter(c, id, &e, from))
	}
	statements = append(statements, a.outsiders(candidate, from)...)

	section := Section{
		Heading: fmt.Sprintf("%s %s has asked for %ss %s%s, and needs %s",
			lead, name(candidate.ID), c.noun(), times(len(c.rounds)), period, majorities(a.config(candidate))),
		Rows: a.rows(statements),
	}
	if wasRefused {
		section.Rows = append(section.Rows, c.describeLastRequest())
	}
	a.remarkOnGrants(&section, c, grants)
	return section
}

// describeLastRequest compares the end of the log in the candidate's last request with its real log. The
// voters see only the request.
func (c *campaign) describeLastRequest() Row {
	var index raft.Index
	var term raft.Term
	switch request := c.rounds[len(c.rounds)-1].Payload.(type) {
	case *raft.RequestVote:
		index, term = request.LastIndex, request.LastTerm
	case *raft.PreVote:
		index, term = request.LastIndex, request.LastTerm
	}
	st := &c.server.Raft
	agrees := index == st.Last() && term == lastTerm(st)
	joint := ". Its"
	if !agrees {
		joint = ", but its"
	}
	text := fmt.Sprintf("The last request of %s had lastLogIndex %d and lastLogTerm %d%s log ends at index %d, with term %d",
		name(c.server.ID), index, term, joint, st.Last(), lastTerm(st))
	return Row{Text: text, Optional: agrees}
}

// outsiders describes the running servers that a candidate does not count, but whose logs are more up to date.
// They may have a later configuration, and the election may be theirs to win.
func (a *analysis) outsiders(candidate *cluster.ServerView, from netsim.Time) (statements []statement) {
	for i := range a.view.Servers {
		s := &a.view.Servers[i]
		if runs(s) && !a.config(candidate).IsVoter(s.ID) && compareLogs(s, candidate) > 0 {
			st := statement{server: s.ID}
			st.add("is no voter for %s", name(candidate.ID))
			st.add("its log is more up to date")
			a.addOwnAttempts(&st, s, from)
			statements = append(statements, st)
		}
	}
	return statements
}

// bestCampaign returns the campaign that should have succeeded: that of a server that reaches a majority,
// with the most up-to-date log. It returns nil if no running server has asked.
func (a *analysis) bestCampaign(from netsim.Time) (best *campaign) {
	for i := range a.view.Servers {
		s := &a.view.Servers[i]
		c := a.campaign(s, from)
		if !runs(s) || len(c.rounds) == 0 {
			continue
		}
		switch {
		case best == nil, s.Quorum && !best.server.Quorum:
			best = &c
		case s.Quorum != best.server.Quorum:
		case cmp.Or(compareLogs(s, best.server), cmp.Compare(len(c.rounds), len(best.rounds))) > 0:
			best = &c
		}
	}
	return best
}

// compareLogs is positive if the first log is more up to date (§5.4.1).
func compareLogs(x, y *cluster.ServerView) int {
	return cmp.Or(cmp.Compare(lastTerm(&x.Raft), lastTerm(&y.Raft)), cmp.Compare(x.Raft.Last(), y.Raft.Last()))
}

// lastTerm returns the term of the last entry, which may be in the snapshot.
func lastTerm(st *raft.Status) raft.Term {
	if e := st.Entry(st.Last()); e != nil {
		return e.Term
	}
	return st.Snapshot.Term
}

// candidateState describes the candidate itself, if its disk is slow or it has stopped asking.
func (a *analysis) candidateState(c *campaign) statement {
	s := c.server
	st := statement{server: s.ID}
	last := c.rounds[len(c.rounds)-1].Sent
	asksForOtherKind := len(a.campaign(s, last+1).rounds) > 0
	if a.isLong(last) && !asksForOtherKind && s.Raft.Role != raft.Leader {
		st.add("last asked at %s", Time(last))
		a.addElectionTimer(&st, s, last)
	}
	if !a.config(s).IsVoter(s.ID) {
		st.add("is no voter in its own configuration")
	}
	st.addDisk(s)
	return st
}

func (a *analysis) voteExchange(c *campaign, voter raft.ID, from netsim.Time) exchange {
	isRequest, isReply := is[*raft.RequestVote], is[*raft.RequestVoteReply]
	if c.preVote {
		isRequest, isReply = is[*raft.PreVote], is[*raft.PreVoteReply]
	}
	return a.exchange(serverNode(c.server.ID), serverNode(voter), func(m *message) bool { return m.Sent >= from && isRequest(m) }, isReply)
}

func isGrant(m *message) bool {
	switch reply := m.Payload.(type) {
	case *raft.RequestVoteReply:
		return reply.Granted
	case *raft.PreVoteReply:
		return reply.Granted
	}
	return false
}

// voter describes how a voter has treated the requests of a campaign.
func (a *analysis) voter(c *campaign, id raft.ID, e *exchange, from netsim.Time) statement {
	st := statement{server: id}
	s := a.server(id)
	if st.addAbsence(s) {
		return st
	}
	e.describe(&st, func(m *message) outcome {
		if isGrant(m) {
			return outcome{verb: "granted"}
		}
		return outcome{verb: "refused"}
	})

	withholds := len(filter(e.replies, isGrant)) < len(filter(e.requests, hasArrived))
	// A later leader has changed the state in which the voter decided.
	hadLeader := slices.ContainsFunc(a.leaderships, func(l leadership) bool { return l.won > from })
	if withholds && !hadLeader {
		a.addVoterState(&st, s, c, e, from)
	}
	a.addOwnAttempts(&st, s, from)
	return st
}

// addVoterState adds the fact that bears most on the vote of a server that has not granted each request.
func (a *analysis) addVoterState(st *statement, s *cluster.ServerView, c *campaign, e *exchange, from netsim.Time) {
	voter, candidate := &s.Raft, &c.server.Raft
	refuses := len(filter(e.replies, isGrant)) < len(e.replies)
	rivalTerms, _ := tally(a.rounds(s.ID, from, is[*raft.RequestVote]), termOf)
	askedTerms, _ := tally(c.rounds, termOf)
	sharedTerms := slices.DeleteFunc(askedTerms, func(t raft.Term) bool { return c.preVote || !slices.Contains(rivalTerms, t) })
	switch {
	case !refuses && voter.Role == raft.Follower && voter.Leader != raft.None:
		st.add("takes %s for the leader", name(voter.Leader))
	case !refuses && voter.Sticky && voter.Role != raft.Leader:
		st.add("reports that it ignores requests for votes")
	case !refuses:
	case compareLogs(s, c.server) > 0:
		st.add("its log is more up to date")
	case len(sharedTerms) == 1:
		st.add("was a candidate too in term %d", sharedTerms[0])
	case len(sharedTerms) > 1:
		st.add("was a candidate too in %s of these terms", st.count(len(sharedTerms)))
	case c.preVote && voter.Term > candidate.Term:
		st.add("is in term %d, and %s in term %d", voter.Term, name(c.server.ID), candidate.Term)
	default:
		st.add("its log is not more up to date")
	}
}

func termOf(m *message) raft.Term { return m.Payload.(raft.Message).MessageTerm() }

// addOwnAttempts says how often a running server has asked for votes, or else what its election timer did.
func (a *analysis) addOwnAttempts(st *statement, s *cluster.ServerView, from netsim.Time) {
	own := a.campaign(s, from)
	switch {
	case s.Raft.Role == raft.Leader:
		st.add("leads term %d", s.Raft.Term)
		return
	case !a.config(s).IsVoter(s.ID):
		st.add("is no voter in its own configuration")
	case len(own.rounds) > 0:
		st.add("asked for %ss %s", own.noun(), st.times(len(own.rounds)))
	case s.Raft.Role == raft.Candidate:
		st.add("is a candidate in term %d", s.Raft.Term)
		a.addElectionTimer(st, s, from)
	default:
		a.addElectionTimer(st, s, from)
	}
	st.addDisk(s)
}

// addElectionTimer describes the election timer of a server that has sent no request for votes after a time.
func (a *analysis) addElectionTimer(st *statement, s *cluster.ServerView, after netsim.Time) {
	timer := s.Election
	started := a.view.Now.Add(timer.Left - timer.Total)
	switch timeouts := a.timeouts(serverNode(s.ID), after); {
	case timeouts > 0:
		st.add("timed out %s without sending a request", st.times(timeouts))
	case !timer.Running:
		st.add("its election timer is not running")
	case started <= after:
		st.add("its election timer is set to %s ms", st.count(int(timer.Total.Milliseconds())))
	default:
		st.add("never timed out")
		events := filter(a.records, func(r *message) bool {
			return r.Node == serverNode(s.ID) && r.At == started && r.Kind != 0 && r.Kind != netsim.Lost
		})
		if triggers, _ := tally(events, trigger); len(triggers) == 1 {
			st.extend(" (timer last reset %s)", triggers[0])
		}
	}
}

// remarkOnGrants says whether the grants that reached a candidate were enough. It says nothing if all of
// them together are too few, because the rows show that.
func (a *analysis) remarkOnGrants(section *Section, c *campaign, grants []message) {
	config := a.config(c.server)
	areEnough := func(grants []message) bool {
		voters, _ := tally(grants, func(m *message) raft.ID { return raft.ID(m.Peer) })
		return isMajority(config, append(voters, c.server.ID))
	}
	if !areEnough(grants) {
		return
	}

	won := 0
	for i, round := range c.rounds {
		inTime := filter(grants, func(m *message) bool {
			beforeNextRound := i == len(c.rounds)-1 || m.ID <= c.rounds[i+1].Cause
			return m.ID > round.Cause && beforeNextRound && grantedTerm(m) == termOf(&round)
		})
		if areEnough(inTime) {
			won++
		}
	}
	subject := "The grants"
	if config.IsVoter(c.server.ID) {
		subject = fmt.Sprintf("With its own %s, the grants", c.noun())
	}
	if won == 0 {
		section.remark(fmt.Sprintf("%s never got enough grants for a term before it asked again", name(c.server.ID)))
		return
	}
	section.remark(fmt.Sprintf("%s were enough %s%s", subject, times(won), a.consequence(c)))
}

// consequence continues the sentence that a candidate had enough grants, if nothing followed from them.
func (a *analysis) consequence(c *campaign) string {
	hasLed := slices.ContainsFunc(a.leaderships, func(l leadership) bool { return l.server == c.server.ID && l.from >= c.rounds[0].Sent })
	switch {
	case hasLed:
		return ""
	case c.preVote && c.elections == 0:
		return fmt.Sprintf(", but %s asked for no real vote", name(c.server.ID))
	}
	return fmt.Sprintf(", but %s did not become leader", name(c.server.ID))
}

// grantedTerm returns the term of the request that a grant is for.
func grantedTerm(m *message) raft.Term {
	if reply, ok := m.Payload.(*raft.PreVoteReply); ok {
		return reply.Asked
	}
	return termOf(m)
}

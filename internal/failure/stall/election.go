package stall

import (
	"fmt"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// elections describes servers' attempts to become leader.
type elections struct{ *evidence }

// noLeader describes the time since the last leader.
func (el elections) noLeader() Section {
	since := el.leaderlessSince()
	subject := "No leader"
	if slices.ContainsFunc(el.leaderships, func(l leadership) bool { return l.paused }) {
		subject = "No running leader"
	}
	from := el.countFrom(since)
	return el.attempts(from, fmt.Sprintf("%s since %s.", subject, Time(since)), countedSince(from, since))
}

// attempts describes the attempts to become leader since the given time. It follows the most promising candidate, with
// a statement about each voter. Given the intro "S1 still leads." and the period " since 1.000s", the heading is:
//
//	S1 still leads. S2 has asked for votes 4 times since 1.000s, and needs 2 of S1, S2 and S3
//
// period is "" if intro already gives that time.
func (el elections) attempts(from netsim.Time, intro, period string) Section {
	c := bestCampaign(el.evidence, from)
	if c == nil {
		var statements []statement
		for i := range el.view.Servers {
			s := &el.view.Servers[i]
			st := statement{server: s.ID}
			if s != el.leader && !st.addAbsence(s) {
				el.addOwnAttempts(&st, s, from)
			}
			statements = append(statements, st)
		}
		return Section{Heading: fmt.Sprintf("%s No running server has asked for votes%s", intro, period), Rows: rows(el.view, statements)}
	}

	candidate := c.server
	statements := []statement{el.candidateState(c)}
	var grants []message
	wasRefused := false
	for _, id := range el.otherVoters(candidate) {
		e := c.voteExchange(id)
		wasRefused = wasRefused || e.hasRefusal()
		grants = append(grants, sliceutil.Filter(e.replies, func(m message) bool { return isGrant(m) && hasArrived(m) })...)
		statements = append(statements, el.voter(c, id, &e))
	}
	statements = append(statements, el.outsiders(candidate, from)...)

	section := Section{
		Heading: fmt.Sprintf("%s %s has asked for %ss %s%s, and needs %s",
			intro, words.Upper(candidate.ID), c.noun(), words.Times(len(c.rounds)), period, describeQuorum(c.config)),
		Rows: rows(el.view, statements),
	}
	if wasRefused && !c.logMayHaveChanged() {
		section.Rows = append(section.Rows, c.describeLastRequest())
	}
	if c.hasMajority(grants) { // otherwise the rows already show who is missing
		section.remark(el.describeWins(c, c.roundsWon(grants)))
	}
	return section
}

// outsiders describes the running servers that aren't voters in the candidate's configuration, but whose logs are more
// up to date. They may have a later configuration, and the election may be theirs to win.
func (el elections) outsiders(candidate *cluster.ServerView, from netsim.Time) (statements []statement) {
	for i := range el.view.Servers {
		s := &el.view.Servers[i]
		if isRunning(s) && !el.config(candidate).IsVoter(s.ID) && cluster.CompareLogs(s, candidate) > 0 {
			st := statement{server: s.ID}
			st.add("is not a voter in %s's configuration", words.Upper(candidate.ID))
			st.add("its log is more up to date")
			el.addOwnAttempts(&st, s, from)
			statements = append(statements, st)
		}
	}
	return statements
}

// candidateState describes the candidate itself, if it has stopped asking, isn't a voter, or has a slow or full disk.
func (el elections) candidateState(c *campaign) statement {
	s := c.server
	st := statement{server: s.ID}
	last := c.rounds[len(c.rounds)-1].Sent
	asksForOtherKind := len(newCampaign(el.evidence, s, last+1).rounds) > 0 // pre-votes after its last election, or the reverse
	if el.isLongAgo(last) && !asksForOtherKind && s.Raft.Role != raft.Leader {
		st.add("last asked at %s", Time(last))
		el.addElectionTimer(&st, s, last)
	}
	if !el.config(s).IsVoter(s.ID) {
		st.add("is not a voter in its own configuration")
	}
	st.addDisk(s)
	return st
}

// voter describes how one voter responded to a campaign.
func (el elections) voter(c *campaign, id raft.ID, e *exchange) statement {
	st := statement{server: id}
	s := el.view.Server(id)
	if st.addAbsence(s) {
		return st
	}
	e.describe(&st, func(m message) outcome {
		if isGrant(m) {
			return outcome{verb: "granted"}
		}
		return outcome{verb: "refused"}
	})

	grantedAll := len(sliceutil.Filter(e.replies, isGrant)) >= len(sliceutil.Filter(e.requests, hasArrived))
	hadLeader := slices.ContainsFunc(el.leaderships, func(l leadership) bool { return l.won > c.from })
	switch {
	case grantedAll: // there is nothing to explain
	case hadLeader: // a later leader has changed the state that the voter acted on
	case e.hasRefusal():
		explainRefusal(&st, s, c)
	case s.Raft.Role == raft.Follower && s.Raft.Leader != raft.None:
		st.add("thinks that %s is the leader", words.Upper(s.Raft.Leader))
	case s.Raft.Sticky && s.Raft.Role != raft.Leader:
		st.add("reports that it ignores requests for votes")
	}
	el.addOwnAttempts(&st, s, c.from)
	return st
}

// explainRefusal adds the fact most relevant to a voter's refusal.
func explainRefusal(st *statement, s *cluster.ServerView, c *campaign) {
	voter, candidate := &s.Raft, &c.server.Raft
	sharedTerms := c.contestedTerms(s.ID)
	switch {
	case cluster.CompareLogs(s, c.server) > 0:
		st.add("its log is more up to date")
	case len(sharedTerms) == 1:
		st.add("was also a candidate in term %d", sharedTerms[0])
	case len(sharedTerms) > 1:
		st.add("was also a candidate in %s of these terms", st.count(len(sharedTerms)))
	case c.preVote && voter.Term > candidate.Term:
		st.add("is in term %d, while %s is in term %d", voter.Term, words.Upper(c.server.ID), candidate.Term)
	default:
		st.add("its log is not more up to date")
	}
}

// addOwnAttempts says how often a running server has asked for votes, or else what its election timer did.
func (el elections) addOwnAttempts(st *statement, s *cluster.ServerView, from netsim.Time) {
	own := newCampaign(el.evidence, s, from)
	switch {
	case s.Raft.Role == raft.Leader:
		st.add("leads term %d", s.Raft.Term)
		return
	case !el.config(s).IsVoter(s.ID):
		st.add("is not a voter in its own configuration")
	case len(own.rounds) > 0:
		st.add("asked for %ss %s", own.noun(), st.times(len(own.rounds)))
	case s.Raft.Role == raft.Candidate:
		st.add("is a candidate in term %d", s.Raft.Term)
		el.addElectionTimer(st, s, from)
	default:
		el.addElectionTimer(st, s, from)
	}
	st.addDisk(s)
}

// addElectionTimer describes the election timer of a server that hasn't requested votes since the given time.
func (el elections) addElectionTimer(st *statement, s *cluster.ServerView, after netsim.Time) {
	timer := s.Election
	started := el.view.Now.Add(timer.Left - timer.Total)
	switch timeouts := el.timeouts(serverNode(s.ID), after); {
	case timeouts > 0:
		st.add("timed out %s without sending a request", st.times(timeouts))
	case !timer.Running:
		st.add("its election timer is not running")
	case started <= after:
		st.add("its election timer is set to %s ms", st.count(int(timer.Total.Milliseconds())))
	default:
		st.add("hasn't timed out since then")
		events := sliceutil.Filter(el.records, func(r message) bool {
			return r.Node == serverNode(s.ID) && r.At == started && r.Kind != 0 && r.Kind != netsim.Lost // Kind 0 means still in flight
		})
		if triggers, _ := tally(events, trigger); len(triggers) == 1 {
			st.extend(" (timer last reset %s)", triggers[0])
		}
	}
}

// describeWins says how many rounds got enough grants, and whether the candidate failed to act on them.
func (el elections) describeWins(c *campaign, won int) string {
	candidate := c.server.ID
	if won == 0 {
		return fmt.Sprintf("%s did not get a majority in any single round of requests", words.Upper(candidate))
	}
	text := fmt.Sprintf("%s got a majority of %ss %s", words.Upper(candidate), c.noun(), words.Times(won))
	if c.config.IsVoter(candidate) {
		text += " (counting its own)"
	}

	hasLed := slices.ContainsFunc(el.leaderships, func(l leadership) bool { return l.server == candidate && l.from >= c.rounds[0].Sent })
	switch {
	case hasLed:
		return text
	case c.preVote && c.elections == 0:
		return text + ", but never asked for real votes"
	}
	return text + ", but did not become leader"
}

package logs

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// In a lesson, the reasons of refusals take the place of the columns beside the cells. They never take
// room from the cells, because a refusal often lasts for one round trip only. This file has their wording, and
// refusalcolumn.go their layout.

const (
	refusedTitle = "Refused"
	refusesWord  = "refuses"
	noVoteWord   = "no vote"
)

// reason is the text of a row about a refusal.
type reason struct {
	title       string
	full, brief string
	refuses     bool   // the row is that of the server that refuses
	word        string // replaces the other texts of a refusal on a phone
}

// showsRefusals reports whether the logs explain refusals. They would answer an open question.
func (lt *table) showsRefusals() bool {
	return lt.in.Lesson && !lt.in.Omit.Refusals && !lt.in.Asking && lt.in.Answer == nil && !lt.in.Hidden.Roles()
}

// hasReasons reports whether the column of reasons has anything to show: a refusal, or in a film any reason.
func (lt *table) hasReasons() bool {
	for i := range lt.View.Servers {
		r := lt.reasonOf(&lt.View.Servers[i])
		if r.refuses || (lt.in.Series != nil && r.title != "") {
			return true
		}
	}
	return false
}

// reasonOf returns the text for a server's row, or the zero reason.
func (lt *table) reasonOf(s *cluster.ServerView) reason {
	switch {
	case !lt.showsRefusals():
		return reason{}
	case lt.in.Series != nil && s.Refusal.From == raft.None:
		return lt.voteOf(s)
	case s.Refusal.From == raft.None:
		return lt.requestOf(s)
	case s.Refusal.PrevIndex == 0:
		return lt.refusedVote(s)
	}
	return lt.refusedEntries(&s.Refusal)
}

func (lt *table) refusedVote(s *cluster.ServerView) reason {
	r, t := &s.Refusal, &lt.Texts
	if lt.in.Subject.Index > 0 && facts.Leads(lt.View.Server(r.From)) {
		return reason{} // the election is over, and the cross would seem to be about the framed entry
	}
	title := t.Begin().Str("No vote for ").Server(r.From).End()
	if lt.Narrow {
		title = "No vote"
	}
	if lt.in.Hidden.Terms() {
		return reason{title: title, full: t.Begin().Server(r.From).Str("'s log is behind").End(), brief: "log is behind", refuses: true, word: noVoteWord}
	}
	return reason{title: title, full: lt.withVoter(s.ID, r.Vote.Reason), brief: r.Vote.Brief, refuses: true, word: noVoteWord}
}

func (lt *table) refusedEntries(r *cluster.Refusal) reason {
	t := &lt.Texts
	why := reason{title: refusedTitle, refuses: true, word: refusesWord}
	switch {
	case r.OwnTerm == 0:
		why.brief = t.Begin().Str("no entry ").Num(uint64(r.PrevIndex)).End()
		why.full = t.Begin().Str("It has ").Str(why.brief).End()
	case lt.in.Hidden.Terms():
		why.brief = "entry differs"
		why.full = t.Begin().Str("Its entry ").Num(uint64(r.PrevIndex)).Str(" differs").End()
	default:
		why.brief = t.Begin().Str("term ").Num(uint64(r.OwnTerm)).Str(", not ").Num(uint64(r.PrevTerm)).End()
		why.full = t.Begin().Str("Its entry ").Num(uint64(r.PrevIndex)).Str(" has ").Str(why.brief).End()
	}
	return why
}

// voteOf describes the part of a server in an election in which another server has refused its vote, for
// the film of a lesson.
func (lt *table) voteOf(s *cluster.ServerView) reason {
	refusesTheSame := func(other cluster.ServerView) bool {
		r := &other.Refusal
		return r.From != raft.None && r.From == s.Raft.Vote && r.Term == s.Raft.Term && r.PrevIndex == 0
	}
	if !s.Up || !slices.ContainsFunc(lt.View.Servers, refusesTheSame) {
		return reason{}
	}

	t := &lt.Texts
	switch {
	case s.Raft.Vote != s.ID:
		candidate := t.Begin().Str("for ").Server(s.Raft.Vote).End()
		return reason{title: "Voted", full: candidate, brief: candidate}
	case s.Raft.Role == raft.Leader:
		term := t.Begin().Str("of term ").Num(uint64(s.Raft.Term)).End()
		return reason{title: "Leader", full: term, brief: term}
	}
	votes := t.Begin().Plural(len(s.Raft.Votes), "vote", "votes").End()
	return reason{title: "Candidate", full: t.Begin().Str("It has ").Str(votes).End(), brief: votes}
}

// withVoter replaces the "its" at the start of a reason with the voter's name. Below "No vote for S7",
// the pronoun would seem to mean S7.
func (lt *table) withVoter(voter raft.ID, reason string) string {
	rest, found := strings.CutPrefix(reason, "its ")
	if !found {
		return reason
	}
	return lt.Texts.Begin().Server(voter).Str("'s ").Str(rest).End()
}

// requestOf returns the two numbers of a leader's AppendEntries, if exactly one follower refuses.
func (lt *table) requestOf(leader *cluster.ServerView) reason {
	var only *cluster.ServerView
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		if r := &s.Refusal; r.From != leader.ID || r.Term != leader.Raft.Term || r.PrevIndex == 0 {
			continue
		}
		if only != nil {
			return reason{}
		}
		only = s
	}
	if only == nil || lt.in.Hidden.Terms() {
		return reason{}
	}
	t := &lt.Texts
	index := uint64(only.Refusal.PrevIndex)
	term := uint64(only.Refusal.PrevTerm)
	return reason{
		title: t.Begin().Str("Sent to ").Server(only.ID).End(),
		full:  t.Begin().Str("prevLogIndex\u00a0").Num(index).Str(", prevLogTerm\u00a0").Num(term).End(),
		brief: t.Begin().Str("index ").Num(index).Str(", term ").Num(term).End(),
	}
}

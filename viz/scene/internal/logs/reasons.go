package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

const (
	refusedTitle = "Refused"
	refusesWord  = "refuses"
	noVoteWord   = "no vote"
)

// reason is what a row says about a refusal.
type reason struct {
	title       string // such as "Refused", or "" if there's nothing to say
	full, brief string // brief is the fallback if full doesn't fit
	refuses     bool   // this server refused; otherwise the row only gives context
	word        string // the one-word form for phones
}

// reasonChooser composes the reasons. In a lesson, a row says why its server refused a RequestVote or AppendEntries:
// "No vote for S3", or "Refused: It has no entry 4". Other rows may add context, such as the numbers that the leader
// sent.
//
// The data comes from ServerView.Refusal, the last request that the server refused because of its log. Refusal.From is
// the sender, or raft.None if there was no refusal, and Refusal.PrevIndex is 0 for a RequestVote.
type reasonChooser struct {
	texts  *viewtext.Builder
	view   *cluster.View
	in     *In
	narrow bool
}

func newReasonChooser(cv *canvas.Canvas, v *cluster.View, in *In) reasonChooser {
	return reasonChooser{texts: &cv.Texts, view: v, in: in, narrow: cv.Narrow}
}

// hasAny reports whether the column is needed. That takes a refusal or, in an animation, any reason at all.
func (rc *reasonChooser) hasAny() bool {
	for i := range rc.view.Servers {
		r := rc.reasonOf(&rc.view.Servers[i])
		if r.refuses || (rc.in.Series != nil && r.title != "") {
			return true
		}
	}
	return false
}

// reasonOf returns the text for a server's row, or the zero reason.
func (rc *reasonChooser) reasonOf(s *cluster.ServerView) reason {
	switch {
	case !rc.in.showsRefusals():
		return reason{}
	case rc.in.Series != nil && s.Refusal.From == raft.None:
		return rc.voteContext(s)
	case s.Refusal.From == raft.None:
		return rc.requestContext(s)
	case s.Refusal.PrevIndex == 0: // the refused request is a RequestVote
		return rc.refusedVote(s)
	}
	return rc.refusedEntries(&s.Refusal)
}

// refusedVote explains why s refused its vote.
func (rc *reasonChooser) refusedVote(s *cluster.ServerView) reason {
	r, t := &s.Refusal, rc.texts
	// The candidate has won anyway, and the caption is now about an entry, whose column has a frame.
	if rc.in.Subject.Index > 0 && rc.view.Server(r.From).Leads() {
		return reason{} // the refusal's cross would seem to be about that entry
	}
	title := t.Begin().Str("No vote for ").Server(r.From).End()
	if rc.narrow {
		title = "No vote"
	}

	why := reason{title: title, refuses: true, word: noVoteWord}
	if rc.in.Hidden.Terms() {
		why.full = t.Begin().Server(r.From).Str("'s log is behind").End()
		why.brief = "log is behind"
		return why
	}
	why.full = rc.whyNoVote(s.ID, r)
	why.brief = r.Vote.Brief
	return why
}

// refusedEntries explains a refused AppendEntries: the entry at prevLogIndex is missing or has a different term
// (section 5.3).
func (rc *reasonChooser) refusedEntries(r *cluster.Refusal) reason {
	t := rc.texts
	why := reason{title: refusedTitle, refuses: true, word: refusesWord}
	switch {
	case r.OwnTerm == 0: // the log ends before prevLogIndex
		why.brief = t.Begin().Str("no entry ").Num(uint64(r.PrevIndex)).End()
		why.full = t.Begin().Str("It has ").Str(why.brief).End()
	case rc.in.Hidden.Terms():
		why.brief = "entry differs"
		why.full = t.Begin().Str("Its entry ").Num(uint64(r.PrevIndex)).Str(" differs").End()
	default:
		why.brief = t.Begin().Str("term ").Num(uint64(r.OwnTerm)).Str(", not ").Num(uint64(r.PrevTerm)).End()
		why.full = t.Begin().Str("Its entry ").Num(uint64(r.PrevIndex)).Str(" has ").Str(why.brief).End()
	}
	return why
}

// voteContext gives context for a refused vote in an animation. If s supports a candidate that another server refused,
// it says whether s voted for that candidate, is that candidate, or has become leader.
func (rc *reasonChooser) voteContext(s *cluster.ServerView) reason {
	refusesItsCandidate := func(other cluster.ServerView) bool {
		r := &other.Refusal
		return r.From != raft.None && r.From == s.Raft.Vote && r.Term == s.Raft.Term && r.PrevIndex == 0
	}
	if !s.Up || !slices.ContainsFunc(rc.view.Servers, refusesItsCandidate) {
		return reason{}
	}

	t := rc.texts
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

// whyNoVote says why voter's log is more up to date than the candidate's (section 5.4.1). It names the voter, because
// below "No vote for S7", "its log" would seem to mean S7's.
func (rc *reasonChooser) whyNoVote(voter raft.ID, r *cluster.Refusal) string {
	isLonger := r.OwnLastIndex > r.LastIndex
	hasLaterTerm := r.OwnLastTerm > r.LastTerm
	comparesTerms := !slices.Contains(rc.view.Without, "compare-last-terms")

	t := rc.texts.Begin()
	switch {
	case r.LastIndex == 0:
		return t.Server(r.From).Str("'s log is empty").End()
	case !isLonger, hasLaterTerm && comparesTerms:
		t.Server(voter).Str("'s log ends in a later term (")
		return t.Num(uint64(r.OwnLastTerm)).Str(" > ").Num(uint64(r.LastTerm)).Str(")").End()
	case comparesTerms:
		t.Str("Same last term, but ")
	}
	t.Server(voter).Str("'s log is longer (")
	return t.Num(uint64(r.OwnLastIndex)).Str(" > ").Num(uint64(r.LastIndex)).Str(")").End()
}

// requestContext gives context for a refused AppendEntries: the prevLogIndex and prevLogTerm that the leader sent. It
// returns the zero reason unless exactly one follower refused.
func (rc *reasonChooser) requestContext(leader *cluster.ServerView) reason {
	var refuser *cluster.ServerView
	for i := range rc.view.Servers {
		s := &rc.view.Servers[i]
		r := &s.Refusal
		refusesEntries := r.From == leader.ID && r.Term == leader.Raft.Term && r.PrevIndex != 0
		if !refusesEntries {
			continue
		}
		if refuser != nil {
			return reason{}
		}
		refuser = s
	}
	if refuser == nil || rc.in.Hidden.Terms() {
		return reason{}
	}
	t := rc.texts

	index := uint64(refuser.Refusal.PrevIndex)
	term := uint64(refuser.Refusal.PrevTerm)
	return reason{
		title: t.Begin().Str("Sent to ").Server(refuser.ID).End(),
		full:  t.Begin().Str("prevLogIndex\u00a0").Num(index).Str(", prevLogTerm\u00a0").Num(term).End(),
		brief: t.Begin().Str("index ").Num(index).Str(", term ").Num(term).End(),
	}
}

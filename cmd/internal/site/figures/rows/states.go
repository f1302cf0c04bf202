package rows

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// stateWriter builds the label that describes a server's role and activity.
type stateWriter struct {
	options     *Options
	traffic     *Traffic // for the votes that a candidate has received
	lists       voterLists
	electorates map[raft.Term]raft.Config // from this server's history
}

func (w *stateWriter) stateOf(v *cluster.View, s *cluster.ServerView) (label, tone) {
	o := w.options
	if !s.Up {
		return label{title: "crashed"}, toneDim
	}
	if s.Paused {
		return label{"paused", s.Raft.Role.String()}, toneDim
	}

	state, t := w.roleOf(v, s)
	if s.Raft.Role == raft.Follower && o.Accepted {
		state, t = replyToLeader(v, s, state, t)
	}
	if s.Raft.Role == raft.Follower && o.showsVotes() {
		state, t = replyToCandidate(v, s, state, t)
	}
	if o.Voters && len(w.lists) > 1 && !isLearner(s) {
		if s.Raft.Role == raft.Leader {
			state.title += ", " + formatTerm(s.Raft.Term)
		}
		state.detail = w.lists.inUse(s)
	}
	return state, t
}

func (w *stateWriter) roleOf(v *cluster.View, s *cluster.ServerView) (label, tone) {
	o := w.options
	if isLearner(s) {
		return label{title: "learner"}, toneNeutral
	}
	if s.Raft.Role == raft.Follower && !slices.Contains(s.Raft.Config.Members(), s.ID) {
		if s.Raft.Last() == 0 { // it hasn't received the entry that adds it
			return label{title: "new"}, toneDim
		}
		return label{title: "removed"}, toneDim
	}
	// Omit the term. With Vote it's already in the columns, and after a plain log it would look like the last entry's
	// term.
	if s.Raft.Role == raft.Follower && (o.Vote || o.Plain) {
		return label{title: "follower"}, toneDim
	}
	if s.Raft.Role == raft.Follower {
		return label{"follower", formatTerm(s.Raft.Term)}, toneDim
	}

	state := label{s.Raft.Role.String(), formatTerm(s.Raft.Term)}
	asksForVotes := s.Raft.Role == raft.Candidate && o.showsVotes()
	if asksForVotes || o.Vote { // with Vote, the term is already in the columns
		state.detail = w.formatVotes(s, v.Now)
	}
	return state, toneNeutral
}

// formatVotes says how many votes a candidate or leader has received in its election.
func (w *stateWriter) formatVotes(s *cluster.ServerView, now netsim.Time) string {
	among := func(voters []raft.ID) string {
		votes := 0
		for _, id := range voters {
			if w.traffic.hasVoteFrom(s, id, now) {
				votes++
			}
		}
		return number(votes) + " of " + number(len(voters))
	}

	electorate := w.electorates[s.Raft.Term]
	if len(electorate.Outgoing) > 0 {
		return among(electorate.Outgoing) + " old, " + among(electorate.Voters) + " new"
	}
	return among(electorate.Voters) + " votes"
}

// isLearner reports whether a server is a learner, or has joined and has not received any configuration yet.
func isLearner(s *cluster.ServerView) bool {
	return len(s.Raft.Config.Voters) == 0 || slices.Contains(s.Raft.Config.Learners, s.ID)
}

// replyToLeader describes a follower's last AppendEntries reply, falling back to the given label and tone.
func replyToLeader(v *cluster.View, s *cluster.ServerView, usual label, t tone) (label, tone) {
	refusal := &s.Refusal
	hasRefused := refusal.From != raft.None
	switch {
	case hasRefused && refusal.PrevIndex > s.Raft.Last():
		return label{"refuses", "no entry " + number(refusal.PrevIndex)}, toneRefused
	case hasRefused && refusal.PrevIndex > 0:
		return label{"refuses", formatTerm(refusal.OwnTerm) + " ≠ " + number(refusal.PrevTerm)}, toneRefused
	case !hasRefused && s.Raft.Leader != raft.None:
		if latest := v.Leader(); latest != nil && latest.ID != s.Raft.Leader {
			return label{"accepts", "from " + words.Name(s.Raft.Leader)}, toneAccepted
		}
		return label{title: "accepts"}, toneAccepted
	}
	return usual, t
}

// replyToCandidate describes a follower's reply in an undecided election, falling back to the given label and tone.
func replyToCandidate(v *cluster.View, s *cluster.ServerView, usual label, t tone) (label, tone) {
	if refusal := &s.Refusal; refusal.From != raft.None && refusal.PrevIndex == 0 {
		return label{"refuses", refusalReason(v, s, v.Server(refusal.From))}, toneRefused
	}
	candidate := v.Server(s.Raft.Vote)
	if s.Raft.Leader == raft.None && candidate != nil && candidate != s && candidate.Up {
		return label{title: "votes for " + words.Name(candidate.ID)}, toneAccepted
	}
	return usual, t
}

// refusalReason says why voter's log is more up to date than candidate's. candidate may be nil.
func refusalReason(v *cluster.View, voter, candidate *cluster.ServerView) string {
	own := voter.Raft.Entry(voter.Raft.Last())
	if own == nil || candidate == nil {
		return ""
	}
	theirs := candidate.Raft.Entry(candidate.Raft.Last())
	sameTerm := theirs != nil && theirs.Term == own.Term
	if sameTerm || slices.Contains(v.Without, "compare-last-terms") {
		return "longer log"
	}
	return "ends in " + formatTerm(own.Term)
}

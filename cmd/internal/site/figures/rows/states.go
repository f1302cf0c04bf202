package rows

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// stateWriter chooses the words with which a row says what its server is and does.
type stateWriter struct {
	options     *Options
	traffic     *Traffic // for the votes that a candidate has received
	lists       voterLists
	electorates map[raft.Term]raft.Config // of this server
}

func (w *stateWriter) stateOf(v *cluster.View, s *cluster.ServerView) (label, tone) {
	o := w.options
	if !s.Up {
		return label{title: "crashed"}, quiet
	}
	if s.Paused {
		return label{"paused", s.Raft.Role.String()}, quiet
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
			state.title += ", " + termWord(s.Raft.Term)
		}
		state.detail = w.lists.inUse(s)
	}
	return state, t
}

func (w *stateWriter) roleOf(v *cluster.View, s *cluster.ServerView) (label, tone) {
	o := w.options
	if isLearner(s) {
		return label{title: "learner"}, neutral
	}
	if s.Raft.Role == raft.Follower && !slices.Contains(s.Raft.Config.Members(), s.ID) {
		return label{title: "removed"}, quiet
	}
	// With Vote, the columns have the term. After a plain log, it would read as the term of the last entry.
	if s.Raft.Role == raft.Follower && (o.Vote || o.Plain) {
		return label{title: "follower"}, quiet
	}
	if s.Raft.Role == raft.Follower {
		return label{"follower", termWord(s.Raft.Term)}, quiet
	}

	state := label{s.Raft.Role.String(), termWord(s.Raft.Term)}
	asksForVotes := s.Raft.Role == raft.Candidate && o.showsVotes()
	if asksForVotes || o.Vote { // with Vote, the columns have the term
		state.detail = w.votesOf(s, v.Now)
	}
	return state, neutral
}

// votesOf says how many votes a candidate or a leader has received in its election.
func (w *stateWriter) votesOf(s *cluster.ServerView, now netsim.Time) string {
	among := func(voters []raft.ID) string {
		votes := 0
		for _, id := range voters {
			if w.traffic.hasVoteOf(s, id, now) {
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

// replyToLeader returns a follower's last reply to an AppendEntries, or else its usual state.
func replyToLeader(v *cluster.View, s *cluster.ServerView, usual label, t tone) (label, tone) {
	refusal := &s.Refusal
	hasRefused := refusal.From != raft.None
	switch {
	case hasRefused && refusal.PrevIndex > s.Raft.Last():
		return label{"refuses", "no entry " + number(refusal.PrevIndex)}, refusing
	case hasRefused && refusal.PrevIndex > 0:
		return label{"refuses", termWord(refusal.OwnTerm) + " ≠ " + number(refusal.PrevTerm)}, refusing
	case !hasRefused && s.Raft.Leader != raft.None:
		if latest := v.Leader(); latest != nil && latest.ID != s.Raft.Leader {
			return label{"accepts", "from " + words.Name(s.Raft.Leader)}, agreeing
		}
		return label{title: "accepts"}, agreeing
	}
	return usual, t
}

// replyToCandidate returns a follower's reply in an election that has no winner yet, or else its usual state.
func replyToCandidate(v *cluster.View, s *cluster.ServerView, usual label, t tone) (label, tone) {
	if refusal := &s.Refusal; refusal.From != raft.None && refusal.PrevIndex == 0 {
		return label{"refuses", aheadBecause(v, s, v.Server(refusal.From))}, refusing
	}
	candidate := v.Server(s.Raft.Vote)
	if s.Raft.Leader == raft.None && candidate != nil && candidate != s && candidate.Up {
		return label{title: "votes for " + words.Name(candidate.ID)}, agreeing
	}
	return usual, t
}

// aheadBecause says why the log of a voter is more up to date than that of a candidate, which may be nil.
func aheadBecause(v *cluster.View, voter, candidate *cluster.ServerView) string {
	own := voter.Raft.Entry(voter.Raft.Last())
	if own == nil || candidate == nil {
		return ""
	}
	theirs := candidate.Raft.Entry(candidate.Raft.Last())
	sameTerm := theirs != nil && theirs.Term == own.Term
	if sameTerm || slices.Contains(v.Without, "compare-last-terms") {
		return "longer log"
	}
	return "ends in " + termWord(own.Term)
}

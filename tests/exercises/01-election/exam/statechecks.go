package exam

// These checks test Clone and AppendState whenever a step adds a field.

import (
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// newServerTwins returns twins: two identical servers that are given different events and then compared.
func newServerTwins(r *lab.T, one, other []raft.Event) spy.NodeTwins {
	return spy.NodeTwins{Begin: func() *spy.Probe { return spy.Fresh(r.Code.Raft) }, Had: "just started", One: one, Other: other}
}

// termInState checks that Clone and AppendState cover the term.
func termInState(r *lab.T) {
	newServerTwins(r, []raft.Event{electionTimeout}, []raft.Event{electionTimeout, electionTimeout}).Check()
}

// voteInState checks that Clone and AppendState cover the vote.
func voteInState(r *lab.T) {
	request := &raft.RequestVote{Term: 1}
	newServerTwins(r, []raft.Event{spy.From(2, request)}, []raft.Event{spy.From(3, request)}).Check()
}

// leaderInState checks that Clone and AppendState cover the leader.
func leaderInState(r *lab.T) {
	heartbeat := &raft.AppendEntries{Term: 1}
	newServerTwins(r, []raft.Event{spy.From(2, heartbeat)}, []raft.Event{spy.From(3, heartbeat)}).Check()
}

// candidateTwins returns twin candidates, the first of which receives S2's vote.
func candidateTwins(r *lab.T, other, then raft.Event) spy.NodeTwins {
	return spy.NodeTwins{
		Begin: func() *spy.Probe { return newCandidate(r, 5) },
		Had:   "the role of a candidate, in a cluster of five",
		One:   []raft.Event{voteFrom(2)},
		Other: []raft.Event{other},
		Then:  []raft.Event{then},
	}
}

// countInState checks that Clone and AppendState cover the vote count.
func countInState(r *lab.T) {
	candidateTwins(r, spy.From(2, &raft.RequestVoteReply{Term: 1}), voteFrom(3)).Check()
}

// votersInState checks that Clone and AppendState cover who voted.
func votersInState(r *lab.T) { candidateTwins(r, voteFrom(3), voteFrom(2)).Check() }

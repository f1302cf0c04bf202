package decision

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/facts"
)

// This file says what the future with the rule has done instead of the harm. That future has no violation, which proves
// claims such as "no confirmed write is lost".

// soundOutcome describes view, the future with the rule at the time of d's harm.
func (d *Decision) soundOutcome(view *cluster.View) string {
	v := &d.Harm.First
	client, s := view.Client(d.Harm.Client), view.Server(v.Server)
	repeat, isRepeat := v.Evidence().(check.Repeat)
	stillWaits := client != nil && client.Busy && client.Since <= d.At
	switch {
	case isRepeat:
		return words.Client(repeat.Client) + "'s write takes effect only once."
	case stillWaits && client.Op.Kind.Writes():
		return words.Client(client.ID) + " waits, and gets no false confirmation."
	case stillWaits:
		return words.Client(client.ID) + " waits instead of getting a stale value."
	case v.Key != "" && v.Property == check.AckDurable:
		return "A write is confirmed only once it's committed, so none is lost."
	case v.Key != "":
		return "No client gets a wrong result."
	case v.Property == check.ElectionSafety:
		return describeElection(view)
	case s == nil: // the cases below are about one server
	case v.Property == check.LeaderCompleteness && s.Raft.Role == raft.Candidate:
		return words.Name(s.ID) + " gets no majority, and no confirmed write is lost."
	case v.Property == check.LeaderCompleteness && !s.Leads():
		return words.Name(s.ID) + " doesn't lead, and no confirmed write is lost."
	case isAboutVotes(v):
		return words.Name(s.ID) + " saves before it replies, so it can't vote twice after a crash."
	case v.Index != 0:
		return d.describeEntry(view, s)
	}
	return words.Name(d.Server) + " follows the rule, and nothing goes wrong."
}

// describeEntry says what has become of the index that d's violation was about. s is that violation's server.
func (d *Decision) describeEntry(view *cluster.View, s *cluster.ServerView) string {
	name, index := words.Name(s.ID), d.Harm.First.Index
	ending := "and the servers agree."
	if d.Harm.Severity != damage.WrongValue {
		ending = "and no confirmed write is lost."
	}
	switch {
	case view.Stats.Committed < index && d.Harm.Severity == damage.NoHarm:
		return fmt.Sprintf("Entry %d commits only once a majority has it on disk.", index)
	case s.KV.Applied < index:
		return fmt.Sprintf("%s hasn't applied entry %d yet, %s", name, index, ending)
	}
	return fmt.Sprintf("%s applies the right entry at index %d, %s", name, index, ending)
}

// describeElection says how far the election of view's latest term has got.
func describeElection(view *cluster.View) string {
	term := facts.HighestTerm(view)
	if leader := view.Leader(); leader != nil && leader.Raft.Term == term {
		return fmt.Sprintf("Term %d has only one leader, %s.", term, words.Name(leader.ID))
	}

	candidates := view.ServersWhere(func(s *cluster.ServerView) bool {
		return s.Up && s.Raft.Role == raft.Candidate && s.Raft.Term == term
	})
	switch len(candidates) {
	case 0:
		return fmt.Sprintf("Term %d gets at most one leader.", term)
	case 1:
		return fmt.Sprintf("%s has no majority, so it doesn't lead term %d.", words.Name(candidates[0]), term)
	}
	return fmt.Sprintf("%s have no majority yet, and only one of them can win term %d.", words.Names(candidates), term)
}

// isAboutVotes reports whether v concerns only terms and votes, which the logs don't show.
func isAboutVotes(v *check.Violation) bool {
	isUnsavedVote := v.Property == check.AckDurable && v.Index == 0 && v.Key == ""
	return v.Property == check.ElectionSafety || isUnsavedVote
}

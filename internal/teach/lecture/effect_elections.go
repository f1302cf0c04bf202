package lecture

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func describeWin(notes turnNotes, _ *turnViews) string { return notes.lastText(cluster.SaysWin) }

// describeFailedElection describes the turn's last election if nobody won, with the reason if known.
func describeFailedElection(notes turnNotes, v *turnViews) string {
	candidacies := notes.failedCandidacies()
	if candidacies == nil {
		return ""
	}

	candidates := serversOf(candidacies)
	term := candidacies[0].Term
	text := fmt.Sprintf("%s gets too few votes in term %d", words.Names(candidates), term)
	switch {
	case candidacies[0].Says == cluster.SaysPreVote:
		text = words.Names(candidates) + words.ByCount(len(candidates), " gets", " get") + " too few pre-votes"
	case len(candidates) > 1:
		return fmt.Sprintf("%s split the vote in term %d, so none of them has a majority", words.Names(candidates), term)
	}

	switch s := v.end.Server(candidates[0]); {
	case len(candidates) > 1 || s == nil || !s.Up: // no single reason to give
	case len(s.Raft.Config.Outgoing) > 0 && candidacies[0].Says == cluster.SaysPreVote:
		text += jointShortfallText(&s.Raft.Config, s.Raft.PreVotes)
	case len(s.Raft.Config.Outgoing) > 0:
		text += jointShortfallText(&s.Raft.Config, s.Raft.Votes)
	case !s.Quorum:
		text += ": it can't reach a majority"
	}
	return text
}

// jointShortfallText returns a clause with the vote count for each half of a joint configuration that lacks a
// majority. It returns "" if the candidate has given up and so has no votes.
func jointShortfallText(config *raft.Config, votes []raft.ID) string {
	var halves []string
	count := func(half string, voters []raft.ID) {
		notGranted := func(id raft.ID) bool { return !slices.Contains(votes, id) }
		granted := len(slices.DeleteFunc(slices.Clone(voters), notGranted))
		if granted < raft.Quorum(len(voters)) {
			halves = append(halves, fmt.Sprintf("%d of the %d %s voters", granted, len(voters), half))
		}
	}
	count("old", config.Outgoing)
	count("new", config.Voters)
	if len(votes) == 0 || halves == nil {
		return ""
	}
	return ": it has " + words.List(halves) + ", but needs a majority of each list"
}

// describeRefusedVote gives the reason for the first refusal in a failed election with a single candidate.
func describeRefusedVote(notes turnNotes, v *turnViews) string {
	candidacies := notes.failedCandidacies()
	candidates := serversOf(candidacies)
	if len(candidates) != 1 {
		return ""
	}
	for _, n := range notes.filter(cluster.SaysVoteRefused, cluster.SaysVoteIgnored) {
		refused := n.Says == cluster.SaysVoteRefused && n.Server == candidates[0]
		ignored := n.Says == cluster.SaysVoteIgnored && n.Peer == candidates[0]
		switch {
		case refused && candidacies[0].Says == cluster.SaysCandidacy:
			return refusalText(n, v.end.Server(n.Peer))
		case refused || ignored:
			return n.Text
		}
	}
	return ""
}

// refusalText explains a refused vote. voter is the refusing server at the end of the turn, or nil.
func refusalText(n *cluster.Note, voter *cluster.ServerView) string {
	switch {
	case voter == nil:
	case voter.Refusal.Vote.Reason != "" && voter.Refusal.From == n.Server:
		return fmt.Sprintf("%s refuses, because %s's log is behind its own", words.Name(n.Peer), words.Name(n.Server))
	case voter.Raft.Term == n.Term && voter.Raft.Vote != raft.None && !voter.Raft.Sticky:
		return fmt.Sprintf("%s refuses, because it already voted for %s", words.Name(n.Peer), votedForName(&voter.Raft))
	}
	return n.Text
}

func describeStepDown(notes turnNotes, _ *turnViews) string {
	n := notes.last(cluster.SaysLeaderStepsDown)
	switch {
	case n == nil:
	case n.Because == cluster.BecauseHigherTerm:
		return fmt.Sprintf("%s sees term %d and steps down", words.Name(n.Server), n.Term)
	default:
		return words.Name(n.Server) + " steps down"
	}

	if n := notes.last(cluster.SaysCandidateStepsDown); n != nil && notes.last(cluster.SaysWin) == nil {
		return words.Name(n.Server) + " becomes a follower"
	}
	return ""
}

// describeNewTerm describes a server that learns of a term whose election it missed, and so can no longer run in.
func describeNewTerm(notes turnNotes, v *turnViews) string {
	if notes.last(cluster.SaysCandidacy, cluster.SaysLeaderStepsDown) != nil {
		return ""
	}
	ids := v.serversWhere(func(before, after *cluster.ServerView) bool { return after.Raft.Term > before.Raft.Term })
	if ids == nil {
		return ""
	}
	term := v.end.Server(ids[0]).Raft.Term
	return fmt.Sprintf("%s has now seen term %d, so its next election would be for term %d", words.Name(ids[0]), term, term+1)
}

func describeMembershipChange(notes turnNotes, _ *turnViews) string {
	if n := notes.last(cluster.SaysMembershipChange); n != nil {
		return cmp.Or(n.Brief, n.Text)
	}
	return ""
}

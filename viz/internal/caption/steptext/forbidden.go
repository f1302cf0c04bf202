package steptext

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file points out forbidden effects that any kind of event can have. A card must never give a reason for one, or
// the reader would take the bug for the rule.

// tellForbiddenEffects follows the last of a step's effects.
func tellForbiddenEffects(s *serverStep) {
	sends := func(isWrong func(*cluster.MessageView) bool) bool { return slices.ContainsFunc(s.sent, isWrong) }
	winsAlone := s.wins() && s.Kind != netsim.Delivery && len(s.was.votes) < 2
	for _, c := range []struct {
		fits bool
		breach
	}{
		{sends(s.lacksSavedVote), unsavedVote},
		{sends(s.lacksOnlySavedTerm), voteInUnsavedTerm},
		{sends(s.isUnsavedConfirmation), unsavedEntries},
		{sends(s.isUnsavedCandidacy), unsavedTerm},
		{s.forgetsVote(), forgottenVote},
		{winsAlone && !s.isSoleVoter(), lonelyWin},
		{sends(s.answersForOtherEntry), wrongConfirmation},
		{len(s.appliedWhere((*cluster.Execution).Doubled)) > 0, repeatedWrite},
	} {
		if c.fits {
			s.forbid(c.breach)
		}
	}
}

// isUnsavedVote reports whether m grants a vote that the server could forget in a crash.
func (d *difference) isUnsavedVote(m *cluster.MessageView) bool {
	reply, ok := m.Payload.(*raft.RequestVoteReply)
	if !ok || !reply.Granted {
		return false
	}
	saved := d.now.Saved
	return saved.Term < reply.Term || (saved.Term == reply.Term && saved.Vote != m.To.Server)
}

// lacksSavedVote reports whether m is an unsaved vote, and the disk doesn't hold a vote for that candidate.
func (d *difference) lacksSavedVote(m *cluster.MessageView) bool {
	return d.isUnsavedVote(m) && d.now.Saved.Vote != m.To.Server
}

// lacksOnlySavedTerm reports whether the disk holds the vote that m grants, but with an earlier term.
func (d *difference) lacksOnlySavedTerm(m *cluster.MessageView) bool {
	return d.isUnsavedVote(m) && d.now.Saved.Vote == m.To.Server
}

// isUnsavedConfirmation reports whether m confirms entries that the server could lose in a crash.
func (d *difference) isUnsavedConfirmation(m *cluster.MessageView) bool {
	reply, ok := m.Payload.(*raft.AppendEntriesReply)
	return ok && reply.Success && reply.Term == d.now.Raft.Term && reply.Index > d.now.Durable
}

// isUnsavedCandidacy reports whether m asks for a vote in a term that the server could forget in a crash.
func (d *difference) isUnsavedCandidacy(m *cluster.MessageView) bool {
	request, ok := m.Payload.(*raft.RequestVote)
	return ok && d.now.Saved.Term < request.Term
}

// answersForOtherEntry reports whether m confirms a command, although another entry has taken that command's place.
func (d *difference) answersForOtherEntry(m *cluster.MessageView) bool {
	reply, ok := m.Payload.(*kv.Reply)
	if !ok || reply.Status != kv.OK || reply.Duplicate {
		return false
	}
	applied := d.now.Raft.Entry(reply.Index)
	isOwnWaiter := func(w kv.Waiter) bool { return w.Client == reply.Client && w.Seq == reply.Seq }
	if applied == nil || !slices.ContainsFunc(d.was.waiting, isOwnWaiter) {
		return false
	}
	command := facts.CommandOf(applied)
	return command.Client != reply.Client || command.Seq != reply.Seq
}

// answersEarly reports whether a leader has confirmed the command that it has just appended, without committing it.
func (d *difference) answersEarly(reply *kv.Reply) bool {
	return reply != nil && reply.Status == kv.OK && !reply.Duplicate && d.now.Raft.Commit < d.firstNew
}

// contradictsSender reports whether the server's entry at index differs from that of the leader who sent m.
func (d *difference) contradictsSender(m *raft.AppendEntries, index raft.Index) bool {
	leader := d.view.Server(d.sender().Server)
	own := d.now.Raft.Entry(index)
	if leader == nil || own == nil || leader.Raft.Term != m.Term {
		return false
	}
	return leader.Raft.Entry(index) != nil && !facts.Stores(leader, own)
}

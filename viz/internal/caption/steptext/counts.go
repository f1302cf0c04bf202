package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// This file tells how a leader counts an entry's copies, and how it commits.

// count is a leader's count for one of its entries.
type count struct {
	tally
	isFromOwnTerm bool
	// lacking lists the counted followers whose logs don't have the entry, and actual is the tally without them.
	lacking []raft.ID
	actual  tally
}

// countAt returns the leader's count for its entry at index, and shows it. ok is false if the run lacks the facts.
func countAt(s *serverStep, index raft.Index) (c count, ok bool) {
	counted, ok := s.view.CountOf(s.now.ID, index)
	if !ok || counted.Index != index {
		return count{}, false
	}

	c.tally = newTally(counted.Voters, counted.Outgoing, counted.Confirmed)
	c.isFromOwnTerm = counted.LogTerm == counted.Term
	if !s.entryIsAskedLater {
		c.lacking = lackingFollowers(s, &counted)
	}
	hasCopy := func(id raft.ID) bool { return counted.Confirmed(id) && !slices.Contains(c.lacking, id) }
	c.actual = newTally(counted.Voters, counted.Outgoing, hasCopy)

	// A copy whose reply is still in flight doesn't count, so it gets no frame.
	comparison := entrytext.CompareCount(s.view, s.now.ID, index)
	comparison.Cells = slices.DeleteFunc(comparison.Cells, func(cell scene.Cells) bool { return !counted.Confirmed(cell.Server) })
	pointOutLacking(comparison, c.lacking, index)
	s.compare(comparison)
	return c, true
}

// lackingFollowers returns the voters that the leader counts although their logs don't have its entry. A follower that
// has compacted that index gets the benefit of the doubt.
func lackingFollowers(s *serverStep, counted *cluster.Count) (ids []raft.ID) {
	entry := s.now.Raft.Entry(counted.Index)
	for i := range s.view.Servers {
		other := &s.view.Servers[i]
		isVoter := slices.Contains(counted.Voters, other.ID) || slices.Contains(counted.Outgoing, other.ID)
		mayHaveIt := facts.Stores(other, entry) || other.Raft.Snapshot.Index >= entry.Index || other.Failed != ""
		if isVoter && counted.Confirmed(other.ID) && !mayHaveIt {
			ids = append(ids, other.ID)
		}
	}
	return ids
}

// pointOutLacking frames the cells in which counted copies are missing, and keeps the comparison's headings from calling
// those copies confirmed.
func pointOutLacking(comparison *entrytext.Comparison, lacking []raft.ID, index raft.Index) {
	for _, id := range lacking {
		comparison.Cells = append(comparison.Cells, scene.Cells{Server: id, From: index, To: index})
	}
	for i := range comparison.Groups {
		group := &comparison.Groups[i]
		inGroup := slices.DeleteFunc(slices.Clone(lacking), func(id raft.ID) bool { return !slices.Contains(group.Slots, id) })
		if len(inGroup) > 0 {
			group.Short = "not on " + words.Names(inGroup)
			group.Full = "counted, but " + group.Short
		}
	}
}

// tellLacking follows a count, and names the counted followers that don't have the entry.
func tellLacking(s *serverStep, c *count) {
	if len(c.lacking) > 0 {
		s.state("That count includes %s, which %s the entry", words.Names(c.lacking), words.ByCount(len(c.lacking), "lacks", "lack"))
	}
}

// tellCount says why a new copy of the entry at index commits nothing.
func tellCount(s *serverStep, index raft.Index) {
	if index <= s.was.commit {
		s.state("Entry %d is already committed", index)
		return
	}

	entry := s.now.Raft.Entry(index)
	isOld := entry != nil && entry.Term < s.now.Raft.Term
	if isOld && s.entryIsAskedLater { // the reason could be the answer, even if the question names another entry
		s.does(fmt.Sprint("keeps its commitIndex at ", s.now.Raft.Commit))
		return
	}
	c, ok := countAt(s, index)
	if !ok {
		return
	}

	// No number of copies commits an old entry, but only a full majority shows that a faulty leader waits for that reason.
	termDecides := !c.isFromOwnTerm && (c.isMajority() || s.followsRaft())
	knowsCommit := func(other cluster.ServerView) bool { return other.Raft.Commit >= index && facts.Stores(&other, entry) }
	switch {
	case termDecides && slices.ContainsFunc(s.view.Servers, knowsCommit): // the logs show the entry as committed
		s.state("Entry %d is from an earlier term, so counting can't tell %s that it's already committed", index, s.name)
	case termDecides:
		copies := words.Either(c.isMajority(), "a majority", c.share("server"))
		s.state("Entry %d is confirmed on %s, but it's from an earlier term, so counting doesn't commit it", index, copies)
	case !c.isMajority():
		s.state("Entry %d is confirmed on %s", index, c.progress("server"))
	default:
		return
	}
	tellLacking(s, &c)
}

// tellCommit gives the reason for a leader's commit, if there is one in this event.
func tellCommit(s *serverStep) {
	commit := s.now.Raft.Commit
	if commit <= s.was.commit || s.was.role != raft.Leader {
		return
	}
	committed := s.entries(s.was.commit+1, commit)
	if committed == s.stored && !s.spellsOut {
		committed = words.Either(commit == s.was.commit+1, "it", "them")
	}

	// The leader may have compacted the entry already. The narration saw the count before that.
	c, hasCount := countAt(s, commit)
	because := cluster.BecauseUnstated
	if n := s.note(cluster.SaysCommit); n != nil && n.Index == commit {
		because = n.Because
	}
	followsRule := hasCount && c.isMajority() && c.isFromOwnTerm
	hadBothMajorities := !hasCount && because == cluster.BecauseJointMajorities
	hadMajority := !hasCount && because == cluster.BecauseMajorityStored
	hasMajority := followsRule || hadMajority || hadBothMajorities
	isFalseCount := hasCount && c.isMajority() && !c.actual.isMajority()
	s.addOutcome(and, "commits "+committed+words.Either(isFalseCount, " on a false count", ""))

	raises := s.untold.take(onCommit)
	switch {
	case hasMajority:
		majority := words.Either(c.isJoint() || hadBothMajorities, "both majorities", "a majority")
		s.state("%s counts %s for entry %d, from the current term, so commitIndex becomes %[3]d", s.name, majority, commit)
	case !hasCount:
		s.does(raises...)
	case !c.isMajority():
		s.state("Entry %d is confirmed on only %s, yet commitIndex becomes %[1]d", commit, c.share("server"))
		s.forbid(breach{noun: c.majorityNoun(), rules: []string{rulename.MajorityToCommit, rulename.BothMajorities, rulename.LeaderCountsOwnDisk}})
		s.comparison.Forbidden = true
	default:
		s.state("Entry %d is from an earlier term, yet commitIndex becomes %[1]d", commit)
		s.forbid(oldEntryCommit)
		s.comparison.Forbidden = true
	}
	tellLacking(s, &c)
	if hasMajority && commit > s.was.commit+1 {
		s.state("Earlier entries commit with it")
	}
}

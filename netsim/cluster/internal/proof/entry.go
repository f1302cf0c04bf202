package proof

import (
	"fmt"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/raft"
)

// This file proves that an entry's fate is settled: it is safe if no future loses it, and doomed if none commits it. An
// entry is lost once no log has it, or once a leader without it has committed an entry of a later term.

// Safe tries to prove that e can never be lost. It returns the proof, or the reason it failed.
//
// An uncommitted entry is safe if it, or a later entry in the same log, is an anchor, meaning that:
//
//  1. The anchor is durable on a majority, or on half the voters (which overlaps every majority in the
//     same configuration).
//  2. Every leader of a later term that has left a trace had the anchor.
//  3. No candidate without the anchor can win using votes already cast.
//
// The proof is by induction, as in §5.4.3. The majority rejects leaders from earlier terms, and by 2 and 3 no other
// leader removes the anchor. A new leader needs a vote from the majority, so its log is at least as up-to-date as the
// anchor. By 2 and Log Matching, such a log contains the anchor.
//
// For example, in Figure 8 (c) of the paper, entry 2 of term 2 is on a majority. It isn't an anchor, because S5's log
// lacks it and ends in term 3. In (e), entry 3 of term 4 is an anchor, which makes entry 2 safe.
func (c *Cluster) Safe(e Position) (proved bool, text string) {
	if doubt := c.Doubt(); doubt != "" {
		return false, doubt
	}
	committedTerm := c.Judge.CommittedTerm(e.Index)
	if committedTerm == e.Term {
		return true, fmt.Sprintf("%s is committed, so every later leader has it (Leader Completeness, §5.4.3)", c.EntryName(e))
	}
	if committedTerm != 0 {
		return false, fmt.Sprintf("%v is committed instead", Position{e.Index, committedTerm})
	}
	if c.membershipIsChanging() {
		return false, "a membership change is still in progress"
	}

	// Any anchor will do. If every candidate fails, report why the last one did.
	reason := fmt.Sprintf("%v is not on the disks of a majority", e)
	for _, holder := range c.Holders(e) {
		for _, a := range c.anchorCandidates(e, holder) {
			reason = c.whyNotAnchor(a)
			if reason == "" {
				return true, a.proofFor(e, c.EntryName(e), c.Labels)
			}
		}
	}
	return false, reason
}

// anchorCandidates returns the potential anchors in holder's log, starting at e. It considers only the first in each
// term, which is on at least as many disks as the rest. If e is entry 2 of the log 1 1 1 3 3, that means entries 2 and
// 4.
func (c *Cluster) anchorCandidates(e Position, holder raft.ID) (candidates []anchorCandidate) {
	log := c.Log(holder)
	if !log.Has(e) {
		return nil // only its disk still has e
	}
	config, _ := c.configOf(c.server(holder))
	voters := config.Voters

	for i := e.Index; i <= log.Last; i++ {
		entry := Position{i, log.TermAt(i)}
		if i > e.Index && entry.Term == log.TermAt(i-1) {
			continue
		}
		keepers := c.Keepers(entry, voters)
		if othersAreMajority := len(voters)-len(keepers) >= raft.Quorum(len(voters)); othersAreMajority {
			break
		}
		candidates = append(candidates, anchorCandidate{entry, voters, keepers})
	}
	return candidates
}

// whyNotAnchor explains why a isn't an anchor, or returns "" if it is.
func (c *Cluster) whyNotAnchor(a anchorCandidate) string {
	for _, id := range c.everJoined() {
		if threat := c.threatFrom(c.server(id), a); threat != "" {
			return threat
		}
	}

	harmless := c.termsOfLeadersWith(a.entry)
	for _, term := range c.pendingTerms() {
		if term > a.entry.Term && !slices.Contains(harmless, term) {
			return "entries from the leader of a later term may still be in flight"
		}
	}

	if a.onlyHalf() && c.mayReconfigureWithout(a.entry) {
		return fmt.Sprintf("%v is on only half of the voters, and a membership change could make the others a majority", a.entry)
	}
	return ""
}

// threatFrom describes how s breaks anchor condition 2 or 3, or returns "".
func (c *Cluster) threatFrom(s *Server, a anchorCandidate) string {
	log := c.Log(s.ID)
	for _, l := range []Log{log, c.DurableLog(s.ID)} {
		if term := l.End().Term; term > a.entry.Term && !l.Has(a.entry) {
			return fmt.Sprintf("%s lacks %v, and its log ends in the later term %d", c.Labels.Name(s.ID), a.entry, term)
		}
	}

	needsNewElection := s.Status.Term <= a.entry.Term // a new election is harmless, because the keepers would reject s
	if log.Has(a.entry) || needsNewElection {
		return ""
	}
	mayVote := func(id raft.ID) bool { return !slices.Contains(a.keepers, id) || mayHaveVoted(c.server(id), s) }
	mayWin := len(sliceutil.Filter(a.voters, mayVote)) >= raft.Quorum(len(a.voters))
	if s.leading() || mayWin {
		return fmt.Sprintf("%s lacks %v, and may still append entries of term %d", c.Labels.Name(s.ID), a.entry, s.Status.Term)
	}
	return ""
}

// termsOfLeadersWith returns the terms whose leaders are known to have held e. By Log Matching, a log that ends in term
// T is a prefix of the log that T's leader held.
func (c *Cluster) termsOfLeadersWith(e Position) (terms []raft.Term) {
	for _, id := range c.everJoined() {
		log := c.Log(id)
		for _, l := range []Log{log, c.DurableLog(id)} {
			if l.Has(e) {
				terms = append(terms, l.End().Term)
			}
		}
		if s := c.server(id); s.leading() && log.Has(e) {
			terms = append(terms, s.Status.Term)
		}
	}
	return terms
}

// Lost reports whether e conflicts with a committed entry, and so is lost although a server still holds it. text is the
// proof.
func (c *Cluster) Lost(e Position) (proved bool, text string) {
	if c.Doubt() != "" {
		return false, ""
	}
	index := e.Index
	for index > 0 && c.Judge.CommittedTerm(index) == 0 {
		index--
	}

	// By Log Matching, logs that agree at the last committed index also agree before it.
	committed := Position{index, c.Judge.CommittedTerm(index)}
	if index == 0 || c.logWith(e, c.Holders(e)[0]).Has(committed) {
		return false, ""
	}
	return true, fmt.Sprintf("%s is already lost: %v is committed, and no log can have both", c.EntryName(e), committed)
}

// logWith returns the log of a server that holds e: the one in memory, unless only its disk still has e.
func (c *Cluster) logWith(e Position, holder raft.ID) Log {
	if log := c.Log(holder); log.Has(e) {
		return log
	}
	return c.DurableLog(holder)
}

// Erased reports whether no log has e, and no message or pending write can bring it back. The leader of leaderTerm must
// lack e.
func (c *Cluster) Erased(e Position, leaderTerm raft.Term) bool {
	holds := func(id raft.ID) bool { return c.Log(id).Has(e) || c.DurableLog(id).Has(e) }
	mayCarry := func(term raft.Term) bool { return term >= e.Term && term != leaderTerm }
	return !slices.ContainsFunc(c.everJoined(), holds) && !slices.ContainsFunc(c.pendingTerms(), mayCarry)
}

// Doomed tries to prove that e can never be committed. It returns the proof, or the reason it failed. At least one
// server must hold e.
//
// It tries two arguments: that e conflicts with an entry that can't be lost, and that no server holding e can ever win
// an election.
func (c *Cluster) Doomed(e Position) (proved bool, text string) {
	if doubt := c.Doubt(); doubt != "" {
		return false, doubt
	}
	holders := c.Holders(e)
	if proved, text := c.conflictsWithSafeEntry(e, holders[0]); proved {
		return true, text
	}
	return c.holdersCannotWin(e, holders, c.everJoined())
}

// conflictsWithSafeEntry tries to prove that another log has a safe entry that excludes e. holder is a server that has
// e, in memory or on its disk.
//
// All logs with e agree up to its index (Log Matching, §5.3), so if another log differs from the holder's at or before
// that index, no log can have both e and the differing entry.
func (c *Cluster) conflictsWithSafeEntry(e Position, holder raft.ID) (proved bool, text string) {
	own := c.logWith(e, holder)
	for _, id := range c.onNetwork() {
		other := c.Log(id)
		differsAt := func(i raft.Index) bool { return i > 0 && other.TermAt(i) != own.TermAt(i) }
		i := min(e.Index, other.Last)
		if !differsAt(i) {
			continue
		}
		// The first differing entry has the most copies, so it is the most likely to be safe.
		for differsAt(i - 1) {
			i--
		}

		rival := Position{i, other.TermAt(i)}
		if safe, why := c.Safe(rival); safe {
			return true, fmt.Sprintf("no log can have both this entry and %v. That entry can't be lost: %s", rival, why)
		}
	}
	return false, ""
}

// holdersCannotWin tries to prove that no server holding e can ever become leader. servers lists those that may vote,
// including the holders.
//
// Call a log "ahead" if it's more up-to-date than every log containing e. A server that is ahead won't vote for a
// holder (§5.4.1), so unless the remaining servers form a majority, no holder can win now.
//
// The proof must also cover later elections. The next leader needs a vote from a server that is ahead, so it's ahead
// itself, but it might replicate only a prefix of its log before crashing. For example, suppose the holders' logs end
// in term 3, S1's log is 1 4, and S2's is 1 2 5. If S2 is elected and sends only its second entry, S1 ends up with 1 2
// and will vote for a holder. This can't happen if all the logs that are ahead agree before the first entry that puts
// them ahead, because a leader can then only replace one such entry with another.
func (c *Cluster) holdersCannotWin(e Position, holders, servers []raft.ID) (proved bool, text string) {
	if c.hasReconfigured() {
		return false, "the membership has changed"
	}

	holdersEnd := c.mostUpToDateEnd(holders)
	ahead := sliceutil.Filter(servers, func(id raft.ID) bool { return c.Log(id).End().isMoreUpToDate(holdersEnd) })
	if len(servers)-len(ahead) >= raft.Quorum(len(c.everJoined())) {
		return false, "a server with the entry may get a majority of votes"
	}

	// We can only reason from the logs if nothing is changing them and no earlier election can still succeed.
	entriesInFlight := len(c.pendingTerms()) > 0
	for _, id := range servers {
		if entriesInFlight || c.isWriting(id) {
			return false, "entries are on their way to a server or a disk"
		}
		if !slices.Contains(ahead, id) && c.server(id).leadsOrCampaigns() {
			return false, c.Labels.Name(id) + " is a leader or a candidate"
		}
	}

	for _, id := range ahead {
		if c.Log(id).lastEntryNotAhead(holdersEnd) != c.Log(ahead[0]).lastEntryNotAhead(holdersEnd) {
			return false, "no server with the entry can win now, but a later leader may replace a voter's log with a less up-to-date one"
		}
	}
	return true, fmt.Sprintf("no server with %s can win an election: %s %s a more up-to-date log, and the others aren't a majority "+
		"(election restriction, §5.4.1). No later leader can change that, and a leader commits only entries that are in its log",
		c.EntryName(e), c.Labels.Names(ahead), words.ByCount(len(ahead), "has", "have"))
}

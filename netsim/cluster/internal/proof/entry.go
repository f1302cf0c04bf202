package proof

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
)

// This file proves that the fate of an entry is settled: it is safe if no future loses it, and doomed if none commits it.

// Safe tries to prove that no future loses an entry. It returns the proof, or the obstacle.
//
// An uncommitted entry is safe if it, or an entry after it in a log, is an anchor:
//
//  1. The anchor is durable on a majority, or on half of the voters, which every majority of the
//     same configuration overlaps.
//  2. Each leader of a later term that has left a trace had the anchor.
//  3. No candidate without the anchor can win with votes from the past.
//
// By induction, as in §5.4.3: the majority rejects leaders of earlier terms, and by 2 and 3 no
// other leader removes the anchor. A new leader needs a vote from the majority, so its log is at
// least as up-to-date as the anchor. By 2 and Log Matching, such a log contains the anchor.
//
// Example: in Figure 8 (c) of the paper, entry 2 of term 2 is on a majority. It is no anchor, because the
// log of S5 lacks it and ends in term 3. In (e), entry 3 of term 4 is an anchor, and makes entry 2 safe.
func (c *Cluster) Safe(e Position) (proved bool, text string) {
	if doubt := c.Doubt(); doubt != "" {
		return false, doubt
	}
	committedTerm := c.Judge.CommittedTerm(e.Index)
	if committedTerm == e.Term {
		return true, fmt.Sprintf("%v is committed, so every later leader has it (Leader Completeness, §5.4.3)", e)
	}
	if committedTerm != 0 {
		return false, fmt.Sprintf("%v is committed in its place", Position{e.Index, committedTerm})
	}
	if c.membershipIsChanging() {
		return false, "a change of membership is not complete"
	}

	// Any anchor suffices. If all candidates fail, report the obstacle of the last one.
	obstacle := fmt.Sprintf("%v is not on the disks of a majority", e)
	for _, holder := range c.Holders(e) {
		for _, a := range c.anchorCandidates(e, holder) {
			obstacle = c.obstacleTo(a)
			if obstacle == "" {
				return true, a.proofFor(e)
			}
		}
	}
	return false, obstacle
}

// anchorCandidates returns the candidates in the log of a server, from e on. Within a term, an earlier entry is
// on at least as many disks. So if e is entry 2 of the log 1 1 1 3 3, only the entries 2 and 4 can be candidates.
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

// obstacleTo returns the reason why a candidate is no anchor, or "" if it is one.
func (c *Cluster) obstacleTo(a anchorCandidate) string {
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
		return fmt.Sprintf("%v is on only half of the voters, and a change of membership could make the others a majority", a.entry)
	}
	return ""
}

// threatFrom describes how a server breaks condition 2 or 3 of an anchor, or returns "".
func (c *Cluster) threatFrom(s *Server, a anchorCandidate) string {
	log := c.Log(s.ID)
	for _, l := range []Log{log, c.DurableLog(s.ID)} {
		if term := l.End().Term; term > a.entry.Term && !l.Has(a.entry) {
			return fmt.Sprintf("%s lacks %v, and its log ends in the later term %d", words.Name(s.ID), a.entry, term)
		}
	}

	needsNewElection := s.Status.Term <= a.entry.Term // in which the keepers refuse it
	if log.Has(a.entry) || needsNewElection {
		return ""
	}
	mayVote := func(id raft.ID) bool { return !slices.Contains(a.keepers, id) || mayHaveVoted(c.server(id), s) }
	mayWin := len(filter(a.voters, mayVote)) >= raft.Quorum(len(a.voters))
	if s.leading() || mayWin {
		return fmt.Sprintf("%s lacks %v, and may still append entries of term %d", words.Name(s.ID), a.entry, s.Status.Term)
	}
	return ""
}

// termsOfLeadersWith returns the terms whose leaders are known to have had an entry. By Log Matching, a log is
// a prefix of the log of the leader of its last term.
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

// Doomed tries to prove that no future commits an entry. It returns the proof, or the reason why it has
// found none. At least one server must have the entry.
//
// There are two proofs: the entry conflicts with one that cannot be lost, or no server that has it can
// ever win an election.
func (c *Cluster) Doomed(e Position) (proved bool, text string) {
	if doubt := c.Doubt(); doubt != "" {
		return false, doubt
	}
	holders := c.Holders(e)
	if proved, text := c.conflictsWithSafeEntry(e, holders[0]); proved {
		return true, text
	}
	return c.holdersCannotWin(e, holders)
}

// conflictsWithSafeEntry tries to prove that another log has a safe entry that excludes e. holder is a
// server that has e, in memory or on its disk.
//
// All logs with e agree up to its index (Log Matching, §5.3). So if another log differs from the
// holder's at or before that index, no log can have both e and the differing entry.
func (c *Cluster) conflictsWithSafeEntry(e Position, holder raft.ID) (proved bool, text string) {
	own := c.Log(holder)
	if !own.Has(e) {
		own = c.DurableLog(holder)
	}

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
			return true, fmt.Sprintf("no log can have both this entry and %v, which cannot be lost: %s", rival, why)
		}
	}
	return false, ""
}

// holdersCannotWin tries to prove that no server with an entry can ever lead.
//
// Call a log "ahead" if it is more up-to-date than every log with the entry. A server whose log is ahead
// refuses to vote for a holder (§5.4.1). So if the other servers are no majority, no holder can win now.
//
// The proof must also cover later elections. The next leader needs a vote from a server that is ahead, so it is
// ahead itself. But it may send only a prefix of its log before it crashes. For example, the holders' logs end in
// term 3, the entries of S1 have the terms 1 4, and those of S2 the terms 1 2 5. If S2 leads and sends only its
// second entry, S1 has the terms 1 2, and votes for a holder. This cannot happen if all logs that are ahead share
// the entries before the first one that puts them ahead: a leader can then only overwrite such an entry with another.
func (c *Cluster) holdersCannotWin(e Position, holders []raft.ID) (proved bool, text string) {
	if c.hasReconfigured() {
		return false, "the membership has changed"
	}

	servers := c.everJoined()
	holdersEnd := c.mostUpToDateEnd(holders)
	ahead := filter(servers, func(id raft.ID) bool { return c.Log(id).End().isMoreUpToDate(holdersEnd) })
	if len(servers)-len(ahead) >= raft.Quorum(len(servers)) {
		return false, "a server with the entry may get a majority of votes"
	}

	// The logs show the future only if nothing is changing them, and no earlier election can still succeed.
	entriesInFlight := len(c.pendingTerms()) > 0
	for _, id := range servers {
		if entriesInFlight || c.isWriting(id) {
			return false, "entries are on their way to a server or a disk"
		}
		if !slices.Contains(ahead, id) && c.server(id).leadsOrCampaigns() {
			return false, words.Name(id) + " leads or is a candidate"
		}
	}

	for _, id := range ahead {
		if c.Log(id).lastEntryNotAhead(holdersEnd) != c.Log(ahead[0]).lastEntryNotAhead(holdersEnd) {
			return false, "no server with the entry can win now, but a later leader may replace a voter's log with a less up-to-date one"
		}
	}
	return true, fmt.Sprintf("no server with %v can win an election: %s %s a more up-to-date log, and the others are no majority "+
		"(election restriction, §5.4.1). No later leader can change that, and a leader commits only entries of its own log",
		e, words.Names(ahead), words.ByCount(len(ahead), "has", "have"))
}

// The proofs below assume that the servers that are down stay down.

// upServers returns the servers that are up. provable is false if the proofs below do not apply:
// there is a doubt, or the membership has changed.
func (c *Cluster) upServers() (ids []raft.ID, provable bool) {
	ids = filter(c.everJoined(), func(id raft.ID) bool { return c.server(id).Up })
	return ids, c.Doubt() == "" && !c.hasReconfigured()
}

// SafeWhileDown reports whether the servers that are up cannot lose an entry. No server without the
// entry may lead or campaign, and none may get a majority in a new election.
func (c *Cluster) SafeWhileDown(e Position) bool {
	up, provable := c.upServers()
	keepers := c.Keepers(e, up)
	others := filter(up, func(id raft.ID) bool { return !slices.Contains(keepers, id) })
	if !provable || c.Judge.CommittedTerm(e.Index) != 0 {
		return false
	}
	if len(c.pendingTerms()) > 0 || c.anyLeadsOrCampaigns(others) {
		return false // the logs may change without a new election
	}

	quorum := raft.Quorum(len(c.everJoined()))
	if len(up) < quorum {
		return true
	}
	// The others can elect one of them if they are a majority. A log that ends in a later term may also
	// get the votes of the keepers.
	endsInLaterTerm := func(id raft.ID) bool { return max(c.Log(id).End().Term, c.DurableLog(id).End().Term) > e.Term }
	return len(others) < quorum && !slices.ContainsFunc(others, endsInLaterTerm)
}

// TooFewUp reports whether the servers that are up cannot commit an entry: none of them has it, or
// they are no majority and none leads.
func (c *Cluster) TooFewUp(e Position) bool {
	up, provable := c.upServers()
	isUp := func(id raft.ID) bool { return c.server(id).Up }
	noneCanGetIt := len(c.pendingTerms()) == 0 && !slices.ContainsFunc(c.Holders(e), isUp)
	noLeaderPossible := len(up) < raft.Quorum(len(c.everJoined())) && !c.anyLeadsOrCampaigns(up)
	return provable && (noneCanGetIt || noLeaderPossible)
}

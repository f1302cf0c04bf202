package proof

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
)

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
		if c.lastEntryNotAhead(id, holdersEnd) != c.lastEntryNotAhead(ahead[0], holdersEnd) {
			return false, "no server with the entry can win now, but a later leader may replace a voter's log with a less up-to-date one"
		}
	}
	return true, fmt.Sprintf("no server with %v can win an election: %s %s a more up-to-date log, and the others are no majority "+
		"(election restriction, §5.4.1). No later leader can change that, and a leader commits only entries of its own log",
		e, words.Names(ahead), words.ByCount(len(ahead), "has", "have"))
}

// mostUpToDateEnd returns the last entry of the most up-to-date log among some servers.
func (c *Cluster) mostUpToDateEnd(servers []raft.ID) (newest Position) {
	for _, id := range servers {
		if end := c.Log(id).End(); end.isMoreUpToDate(newest) {
			newest = end
		}
	}
	return newest
}

// isWriting reports whether a server has an unfinished write, or a log in memory that its disk lacks.
func (c *Cluster) isWriting(id raft.ID) bool {
	return len(c.server(id).Saves) > 0 || c.Log(id).End() != c.DurableLog(id).End()
}

// lastEntryNotAhead returns the end of the longest prefix of a server's log that is not more up-to-date
// than a log that ends with the given entry.
func (c *Cluster) lastEntryNotAhead(id raft.ID, end Position) Position {
	log := c.Log(id)
	for i := log.Last; ; i-- {
		p := Position{i, log.TermAt(i)}
		if i == 0 || !p.isMoreUpToDate(end) {
			return p
		}
	}
}

// isMoreUpToDate reports whether a log that ends with p is more up-to-date than one that ends with q (§5.4.1).
func (p Position) isMoreUpToDate(q Position) bool {
	if p.Term != q.Term {
		return p.Term > q.Term
	}
	return p.Index > q.Index
}

// leadsOrCampaigns reports whether a server is a leader, or a candidate that is up.
func (s *Server) leadsOrCampaigns() bool {
	campaigns := s.Up && s.Status.Role == raft.Candidate
	return campaigns || s.leading()
}

package fate

import (
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Reason is a short justification for a fate. Only copies on disk count. The zero value means no reason.
type Reason struct {
	Kind    ReasonKind
	Servers []raft.ID // the servers involved; see ReasonKind
	Entry   EntryID   // the deciding entry, or zero
	Winner  raft.ID
	// OfEarlierTerm means that a later term has had a leader, so a majority of copies proves nothing (section 5.4.2).
	OfEarlierTerm bool
}

// ReasonKind determines how to interpret a Reason's fields.
type ReasonKind uint8

// The reason kinds, grouped by fate.
const (
	NoReason ReasonKind = iota

	// Reasons for Safe. Every majority includes one of Servers.

	AllHaveIt    // Servers lists every voter
	VotersRefuse // Servers have the entry, and no log without it ends in a later term
	LaterEntry   // Servers have Entry, which follows the entry and has a later term

	// Reasons for CanBeLost. Winner lacks the entry and could win an election.

	MajorityLacksIt // Servers lack the entry, and Winner is one of them
	LaterLog        // Winner's log ends with Entry, which has a later term

	// The reason for a doomed entry.

	SafeRival // Entry is safe, and no log can have both
)

// Why explains f, the fate that [Of] returned for e. The kind is NoReason if no short explanation is certain to be
// true, as during a membership change.
func Why(v *cluster.View, e *raft.Entry, f Fate) Reason {
	entry := IDOf(e)
	var r Reason
	switch {
	case f.IsDoomed():
		r = Reason{Kind: SafeRival, Entry: rivalOf(v, entry)}
	case f == Safe && !membershipIsChanging(v):
		r = whySafe(v, entry)
	case f == CanBeLost && !membershipIsChanging(v):
		r = whyAtRisk(v, entry)
	}

	r.OfEarlierTerm = slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool {
		leadsLaterTerm := s.Leads() && s.Raft.Term > entry.Term
		return leadsLaterTerm || endOfLog(&s).Term > entry.Term
	})
	return r
}

// whySafe explains the fate Safe. The explanation holds if every majority includes a server that has the entry's anchor
// on disk and would refuse any candidate lacking the entry.
//
// An entry's anchor is the entry whose copies protect it. In Figure 8 (e), the term 2 entry is safe only because the
// term 4 entry after it is on a majority, so the term 4 entry is its anchor.
func whySafe(v *cluster.View, entry EntryID) Reason {
	voters := v.Config.Voters
	anchor := anchorOf(v, entry)
	holders := func(p EntryID) []raft.ID {
		return sliceutil.Filter(voters, func(id raft.ID) bool { return hasOnDisk(v, id, p) })
	}
	othersAreMajority := len(voters)-len(holders(anchor)) >= raft.Quorum(len(voters))

	switch {
	case len(holders(entry)) == len(voters):
		return Reason{Kind: AllHaveIt, Servers: slices.Clone(voters), Entry: entry}
	case othersAreMajority || someLogOvertakes(v, entry, anchor): // only the full proof shows that it is safe
		return Reason{}
	case anchor == entry:
		return Reason{Kind: VotersRefuse, Servers: holders(entry), Entry: entry}
	}
	return Reason{Kind: LaterEntry, Servers: holders(anchor), Entry: anchor}
}

// anchorOf returns a safe entry's anchor: the first entry of the highest later term that has a safe entry, or else
// entry itself. Entries from terms in between may themselves depend on the anchor.
func anchorOf(v *cluster.View, entry EntryID) EntryID {
	anchor := entry
	for i := range v.Servers {
		s := &v.Servers[i]
		// Walk back through this log term by term. All safe entries belong to a single log, so any safe entry from a
		// later term comes after ours.
		for last := s.Raft.Entry(s.Raft.Last()); last != nil && last.Term > anchor.Term; {
			first := IDOf(firstEntry(s, func(e *raft.Entry) bool { return e.Term >= last.Term }))
			if IsCommitted(v, first) || isProvedSafe(v, first) {
				anchor = first
			}
			last = s.Raft.Entry(first.Index - 1)
		}
	}
	return anchor
}

// someLogOvertakes reports whether some log, in memory or on disk, lacks entry but is more up-to-date than anchor. A
// server holding the anchor might then vote for that log's owner.
func someLogOvertakes(v *cluster.View, entry, anchor EntryID) bool {
	return slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool {
		inMemory := Has(&s, entry) || entry.Index <= s.Raft.Snapshot.Index
		overtakesInMemory := !inMemory && endOfLog(&s).isAfter(anchor)
		overtakesOnDisk := !hasOnDisk(v, s.ID, entry) && endOnDisk(v, &s).isAfter(anchor)
		return overtakesInMemory || overtakesOnDisk
	})
}

// whyAtRisk explains the fate CanBeLost.
func whyAtRisk(v *cluster.View, entry EntryID) Reason {
	voters := v.Config.Voters
	winner := electableWithout(v, entry) // non-nil by the definition of CanBeLost
	lacking := sliceutil.Filter(voters, func(id raft.ID) bool { return v.Server(id) != nil && !hasOnDisk(v, id, entry) })

	// MajorityLacksIt only applies if the winner needs no vote from a server that has the entry.
	supporters := sliceutil.Filter(lacking, func(id raft.ID) bool { return !endOnDisk(v, v.Server(id)).isAfter(endOnDisk(v, winner)) })
	last := endOfLog(winner)
	switch {
	case len(supporters) >= raft.Quorum(len(voters)):
		return Reason{Kind: MajorityLacksIt, Servers: lacking, Winner: winner.ID}
	// The winner needs such a vote, and gets it because its last entry has a later term. The reason names that entry,
	// so it must be the same on disk and in memory.
	case last == endOnDisk(v, winner) && last.Term > entry.Term:
		return Reason{Kind: LaterLog, Servers: []raft.ID{winner.ID}, Entry: last, Winner: winner.ID}
	}
	return Reason{}
}

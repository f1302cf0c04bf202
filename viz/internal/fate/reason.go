package fate

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// Reason is the short reason for a fate. It counts only the copies on disks. The zero value is none.
type Reason struct {
	Kind    ReasonKind
	Servers []raft.ID // the servers that the reason is about
	Entry   Position  // the entry in their logs that decides, or zero
	Winner  raft.ID
	// OfEarlierTerm means that a later term has had a leader, so a majority of copies is no reason (section 5.4.2).
	OfEarlierTerm bool
}

// ReasonKind is the kind of a reason.
type ReasonKind uint8

// The kinds of reasons.
const (
	NoReason ReasonKind = iota

	// The reasons for Safe. Each majority includes one of the Servers.

	AllHaveIt    // Servers are all voters
	VotersRefuse // Servers have the entry, and no log without it ends in a later term
	LaterEntry   // Servers have Entry, which follows the entry and is of a later term

	// The reasons for CanBeLost. Winner lacks the entry, and could win an election.

	MajorityLacksIt // Servers lack the entry, and Winner is one of them
	LaterLog        // the log of Winner ends with Entry, which is of a later term

	// The reason for a doomed entry.

	SafeRival // Entry is safe, and no log can have both
)

// Why returns the reason for the fate that [Of] has returned for an entry. It returns none if no short reason is
// certain, as during a change of membership.
func Why(v *cluster.View, e *raft.Entry, f Fate) Reason {
	entry := PositionOf(e)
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
		leadsLaterTerm := facts.Leads(&s) && s.Raft.Term > entry.Term
		return leadsLaterTerm || endOfLog(&s).Term > entry.Term
	})
	return r
}

// whySafe returns the reason for the fate Safe. The reason holds if each majority has a server with the entry's
// anchor on its disk, and that server refuses each candidate that lacks the entry.
//
// The anchor is the entry whose copies protect it. In Figure 8 (e) of the paper, the entry of term 2 is safe only
// because the entry of term 4 after it is on a majority, so that one is its anchor.
func whySafe(v *cluster.View, entry Position) Reason {
	voters := v.Config.Voters
	anchor := anchorOf(v, entry)
	keepers := func(p Position) []raft.ID {
		return among(voters, func(id raft.ID) bool { return hasOnDisk(v, id, p) })
	}
	othersAreMajority := len(voters)-len(keepers(anchor)) >= raft.Quorum(len(voters))

	switch {
	case len(keepers(entry)) == len(voters):
		return Reason{Kind: AllHaveIt, Servers: slices.Clone(voters), Entry: entry}
	case othersAreMajority || someLogOvertakes(v, entry, anchor): // only the full proof shows that it is safe
		return Reason{}
	case anchor == entry:
		return Reason{Kind: VotersRefuse, Servers: keepers(entry), Entry: entry}
	}
	return Reason{Kind: LaterEntry, Servers: keepers(anchor), Entry: anchor}
}

// anchorOf returns the entry that protects a safe entry: the first one of the latest term that has a safe entry
// after it, or else the entry itself. An entry of a term in between may be safe only because of that one.
func anchorOf(v *cluster.View, entry Position) Position {
	anchor := entry
	for i := range v.Servers {
		s := &v.Servers[i]
		// Go back through the terms of this log. All safe entries are in one log, so a safe entry of a later term
		// follows the entry.
		for last := s.Raft.Entry(s.Raft.Last()); last != nil && last.Term > anchor.Term; {
			first := PositionOf(firstEntry(s, func(e *raft.Entry) bool { return e.Term >= last.Term }))
			if IsCommitted(v, first) || isProvedSafe(v, first) {
				anchor = first
			}
			last = s.Raft.Entry(first.Index - 1)
		}
	}
	return anchor
}

// someLogOvertakes reports whether a log that lacks an entry ends after its anchor, in memory or on disk. A server
// with the anchor might then vote for it.
func someLogOvertakes(v *cluster.View, entry, anchor Position) bool {
	return slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool {
		inMemory := Has(&s, entry) || entry.Index <= s.Raft.Snapshot.Index
		overtakesInMemory := !inMemory && endOfLog(&s).isAfter(anchor)
		overtakesOnDisk := !hasOnDisk(v, s.ID, entry) && endOnDisk(v, &s).isAfter(anchor)
		return overtakesInMemory || overtakesOnDisk
	})
}

// whyAtRisk returns the reason for the fate CanBeLost: a server without the entry could win an election.
func whyAtRisk(v *cluster.View, entry Position) Reason {
	voters := v.Config.Voters
	winner := electableWithout(v, entry) // not nil, because that is the test for CanBeLost
	lacking := among(voters, func(id raft.ID) bool { return v.Server(id) != nil && !hasOnDisk(v, id, entry) })

	// The winner must not need the vote of a server with the entry.
	itsVoters := among(lacking, func(id raft.ID) bool { return !endOnDisk(v, v.Server(id)).isAfter(endOnDisk(v, winner)) })
	last := endOfLog(winner)
	switch {
	case len(itsVoters) >= raft.Quorum(len(voters)):
		return Reason{Kind: MajorityLacksIt, Servers: lacking, Winner: winner.ID}
	// The winner needs such a vote, and gets it for the later term of its last entry. The reason names that entry, so
	// it must be the same on the disk and in memory.
	case last == endOnDisk(v, winner) && last.Term > entry.Term:
		return Reason{Kind: LaterLog, Servers: []raft.ID{winner.ID}, Entry: last, Winner: winner.ID}
	}
	return Reason{}
}

// Package fate decides what will become of a log entry. The card of an entry, the remarks in the rows, the
// tooltips and the captions all ask [Of], so they cannot contradict each other.
//
// A fate that predicts has a proof. The number of copies alone decides nothing: an entry on a majority can still
// be lost, and one that the leader lacks can come back (Figure 8).
//
// An entry is "safe" if no future can lose it, which may be true before it is committed. The "rival" of an entry is a
// safe entry that no log can have together with it, such as another entry at the same index. A Position is the index
// and the term of an entry.
package fate

import (
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// Fate is the verdict on an entry that a server has in its log, or has overwritten. An entry is doomed if it can never
// be committed.
type Fate uint8

// These fates need Raft's guarantees.
const (
	// Open means that the entry is not committed, and that no proof says more.
	Open Fate = iota
	// Safe means that no future loses the entry. It need not be committed yet.
	Safe
	// CanBeLost means that a server without the entry could win an election.
	CanBeLost
	// WillBeOverwritten means that no log can have both the entry and one that is safe.
	WillBeOverwritten
	// NeverCommitted is like WillBeOverwritten, but a leader may never repair the log, as that of a removed server.
	NeverCommitted
	// Gone means that the server has overwritten the entry, and that it cannot come back.
	Gone

	// A run with a [Doubt] has only the following fates. They predict nothing.

	// Committed means that the cluster has committed the entry.
	Committed
	// Conflicting means that the log with the entry differs from the committed one, at its index or before.
	Conflicting
	// Uncommitted is the fate of any other entry.
	Uncommitted
)

// IsDoomed reports whether a proof shows that the entry is never committed.
func (f Fate) IsDoomed() bool { return f == WillBeOverwritten || f == NeverCommitted || f == Gone }

// Of returns the fate of an entry that a server has, or has overwritten.
func Of(v *cluster.View, s *cluster.ServerView, e *raft.Entry) Fate {
	entry := PositionOf(e)
	if DoubtIn(v) != NoDoubt {
		return withoutGuarantees(v, s, entry)
	}

	switch {
	case IsCommitted(v, entry):
		return Safe
	case rivalOf(v, entry) != Position{}:
		return doomedIn(v, s, entry)
	case isProvedSafe(v, entry):
		return Safe
	case electableWithout(v, entry) != nil: // a server that lacks the entry could win an election
		return CanBeLost
	}
	return Open
}

// withoutGuarantees is Of for a run with a Doubt.
func withoutGuarantees(v *cluster.View, s *cluster.ServerView, entry Position) Fate {
	conflict := FirstCommittedConflict(v, s)
	switch {
	case Has(s, entry) && conflict > 0 && conflict <= entry.Index:
		return Conflicting
	case IsCommitted(v, entry):
		return Committed
	}
	return Uncommitted
}

// doomedIn returns the fate of a doomed entry on one server.
func doomedIn(v *cluster.View, s *cluster.ServerView, entry Position) Fate {
	// No leader repairs the log of a server that is in no configuration (Outside), or whose machine has failed.
	getsRepairs := s.Standing != cluster.Outside && s.Failed == "" && rule.GuaranteesHold(v)
	switch {
	case !Has(s, entry):
		return Gone
	case getsRepairs:
		return WillBeOverwritten
	}
	return NeverCommitted
}

// Doubt is a reason why Raft's guarantees may not hold for the logs of a run.
type Doubt uint8

// The doubts.
const (
	NoDoubt          Doubt = iota
	Recording              // it does not show all faults
	OtherCode              // another Raft, or ours with a seeded bug
	BrokenAssumption       // such as a lost disk
	RuleWasOff             // its harm can outlast the switch
	Violation
)

// ourRaft is the name of the Raft that is known to follow the paper.
const ourRaft = "raftarium"

// DoubtIn returns the doubt about a run. Of several, it returns the likely cause of the others.
func DoubtIn(v *cluster.View) Doubt {
	switch {
	case !facts.CoversFaults(v):
		return Recording
	case v.RaftName != ourRaft || v.Bug != "":
		return OtherCode
	case v.BrokenAssumptions:
		return BrokenAssumption
	case v.RuleWasOff:
		return RuleWasOff
	case !v.Verdict.Safety:
		return Violation
	}
	return NoDoubt
}

// FirstConflict returns the first index of a server's log at which [Of] finds a doomed or a conflicting entry, or 0.
// All later entries of that log have the same fate (section 5.3).
func FirstConflict(v *cluster.View, s *cluster.ServerView) raft.Index {
	conflict := FirstCommittedConflict(v, s)
	if conflict > 0 || DoubtIn(v) != NoDoubt {
		return conflict
	}

	// An entry can also lose against one that is safe, but not committed yet. If any entry of a log is doomed, its
	// last one is too, so test that before the search.
	isDoomed := func(e *raft.Entry) bool { return rivalOf(v, PositionOf(e)) != Position{} }
	if last := s.Raft.Entry(s.Raft.Last()); last == nil || !isDoomed(last) {
		return 0
	}
	return firstEntry(s, isDoomed).Index
}

// FirstCommittedConflict returns the first index at which a log has another entry than the committed one, or 0.
func FirstCommittedConflict(v *cluster.View, s *cluster.ServerView) raft.Index {
	e := firstEntry(s, func(e *raft.Entry) bool { return !IsCommitted(v, PositionOf(e)) })
	// A term of 0 means that nothing is committed at that index yet, which is no conflict.
	if e == nil || facts.CommittedTerm(v, e.Index) == 0 {
		return 0
	}
	return e.Index
}

// rivalOf returns a safe entry that no log can have together with an entry, or the zero value.
func rivalOf(v *cluster.View, entry Position) Position {
	// First try the last committed entry at the entry's index or before it. The search counts from 0 and log indexes
	// from 1, so its result is the number of committed entries up to there, which is the index of the last one.
	isAfterCommitted := func(i int) bool { return facts.CommittedTerm(v, raft.Index(i+1)) == 0 }
	lastCommitted := raft.Index(sort.Search(int(entry.Index), isAfterCommitted))
	committed := Position{Index: lastCommitted, Term: facts.CommittedTerm(v, lastCommitted)}
	if committed.excludes(entry) {
		return committed
	}

	// An uncommitted entry of some log may be safe too. One entry "excludes" another if it has the same index and
	// another term, or a lower index and a higher term. It is enough to test a log's last entry up to the index.
	var unproved Position // the last rival whose proof has failed; most logs have the same one, and the proof is slow
	for i := range v.Servers {
		s := &v.Servers[i]
		if last := s.Raft.Entry(min(s.Raft.Last(), entry.Index)); last == nil || !PositionOf(last).excludes(entry) {
			continue
		}
		// A later entry of this log is no safer than the first one that excludes the entry.
		rival := PositionOf(firstEntry(s, func(e *raft.Entry) bool { return e.Index >= entry.Index || e.Term > entry.Term }))
		if rival == unproved {
			continue
		}
		if isProvedSafe(v, rival) {
			return rival
		}
		unproved = rival
	}
	return Position{}
}

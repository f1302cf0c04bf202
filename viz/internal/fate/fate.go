// Package fate predicts what will become of a log entry.
//
// [Of] returns an entry's [Fate], and [Why] gives the [Reason] for it. Cards, row remarks, tooltips and captions all
// use Of, so they can't contradict each other.
//
// Every prediction is backed by a proof. Counting copies isn't enough: an entry on a majority can still be lost, and an
// entry that the leader lacks can come back (Figure 8).
//
// An entry is "safe" if it can never be lost, which may be true before it's committed. It's "doomed" if it can never be
// committed. Its "rival" is a safe entry that can't be in the same log, such as a different entry at the same index.
package fate

import (
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// Fate is the verdict on an entry that a server holds or has overwritten.
type Fate uint8

// The first group of fates relies on Raft's guarantees.
const (
	// Open means that the entry isn't committed, and nothing more could be proved.
	Open Fate = iota
	// Safe means that the entry can't be lost, though it may not be committed yet.
	Safe
	// CanBeLost means that a server without the entry could win an election.
	CanBeLost
	// WillBeOverwritten means that the entry has a rival, so a leader will replace it.
	WillBeOverwritten
	// NeverCommitted is like WillBeOverwritten, but the log may never be repaired, for example because its server was
	// removed.
	NeverCommitted
	// Gone means that the server has overwritten the entry, and that it cannot come back.
	Gone

	// A run with a [Doubt] only uses the following fates, which make no predictions.

	// Committed means that the cluster has committed the entry.
	Committed
	// Conflicting means that the server's log differs from the committed log at or before this entry.
	Conflicting
	// Uncommitted is the fate of any other entry.
	Uncommitted
)

// IsDoomed reports whether the entry provably can never be committed.
func (f Fate) IsDoomed() bool { return f == WillBeOverwritten || f == NeverCommitted || f == Gone }

// Of returns the fate of e, an entry that s holds or has overwritten.
func Of(v *cluster.View, s *cluster.ServerView, e *raft.Entry) Fate {
	entry := IDOf(e)
	if DoubtIn(v) != NoDoubt {
		return withoutGuarantees(v, s, entry)
	}

	switch {
	case IsCommitted(v, entry):
		return Safe
	case v.HasUnclearLogs():
		return Open
	case rivalOf(v, entry) != EntryID{}:
		return doomedFate(v, s, entry)
	case isProvedSafe(v, entry):
		return Safe
	case electableWithout(v, entry) != nil:
		return CanBeLost
	}
	return Open
}

// withoutGuarantees implements Of for a run with a Doubt.
func withoutGuarantees(v *cluster.View, s *cluster.ServerView, entry EntryID) Fate {
	conflict := FirstCommittedConflict(v, s)
	switch {
	case IsCommitted(v, entry):
		return Committed
	case Has(s, entry) && conflict > 0 && conflict <= entry.Index:
		return Conflicting
	}
	return Uncommitted
}

// doomedFate returns what becomes of a doomed entry on s.
func doomedFate(v *cluster.View, s *cluster.ServerView, entry EntryID) Fate {
	// Leaders don't repair a server that is outside the configuration or whose code has failed.
	getsRepairs := s.Standing != cluster.Outside && s.Failed == "" && rule.GuaranteesHold(v)
	switch {
	case !Has(s, entry):
		return Gone
	case getsRepairs:
		return WillBeOverwritten
	}
	return NeverCommitted
}

// Doubt is a reason why Raft's guarantees may not hold for a run's logs.
type Doubt uint8

// The possible doubts.
const (
	NoDoubt          Doubt = iota
	Recording              // recordings don't show every fault
	OtherCode              // another Raft, or ours with a seeded bug
	BrokenAssumption       // such as a lost disk
	RuleWasOff             // the harm can persist after the rule is back on
	Violation
)

// DoubtIn returns the doubt that applies to v's run. If several apply, it picks the likely root cause.
func DoubtIn(v *cluster.View) Doubt {
	switch {
	case !facts.CoversFaults(v):
		return Recording
	case v.HasCustomRaft() || v.Bug != "":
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

// FirstConflict returns the index of the first doomed or conflicting entry in s's log, or 0. All later entries in that
// log share its fate (section 5.3), unless Log Matching is violated.
func FirstConflict(v *cluster.View, s *cluster.ServerView) raft.Index {
	conflict := FirstCommittedConflict(v, s)
	if conflict > 0 || DoubtIn(v) != NoDoubt {
		return conflict
	}

	// An entry can also lose to a rival that isn't committed yet. If any entry in a log is doomed then so is the last,
	// so check that before searching.
	isDoomed := func(e *raft.Entry) bool { return rivalOf(v, IDOf(e)) != EntryID{} }
	if last := s.Raft.Entry(s.Raft.Last()); last == nil || !isDoomed(last) {
		return 0
	}
	return firstEntry(s, isDoomed).Index
}

// FirstCommittedConflict returns the first index at which s's entry differs from the committed entry, or 0.
func FirstCommittedConflict(v *cluster.View, s *cluster.ServerView) raft.Index {
	e := firstUncommitted(v, s)
	// Term 0 means that nothing is committed at that index yet.
	if e == nil || facts.CommittedTerm(v, e.Index) == 0 {
		return 0
	}
	return e.Index
}

// rivalOf returns a safe entry that can't share a log with entry, or the zero value.
func rivalOf(v *cluster.View, entry EntryID) EntryID {
	// First try the last committed entry at or before entry.Index. The search is 0-based and log indexes are 1-based,
	// so its result is that entry's index.
	isAfterCommitted := func(i int) bool { return facts.CommittedTerm(v, raft.Index(i+1)) == 0 }
	lastCommitted := raft.Index(sort.Search(int(entry.Index), isAfterCommitted))
	committed := EntryID{Index: lastCommitted, Term: facts.CommittedTerm(v, lastCommitted)}
	if committed.excludes(entry) {
		return committed
	}

	// An uncommitted entry may be safe too. To see whether a log excludes entry, it's enough to check its last entry at
	// or before entry.Index.
	// Remember the last rival that couldn't be proved safe. The proof is slow, and most logs have the same rival.
	var unproved EntryID
	for i := range v.Servers {
		s := &v.Servers[i]
		if last := s.Raft.Entry(min(s.Raft.Last(), entry.Index)); last == nil || !IDOf(last).excludes(entry) {
			continue
		}
		// Take the first entry that excludes ours, because later ones can't be any safer.
		rival := IDOf(firstEntry(s, func(e *raft.Entry) bool { return e.Index >= entry.Index || e.Term > entry.Term }))
		if rival == unproved {
			continue
		}
		if isProvedSafe(v, rival) {
			return rival
		}
		unproved = rival
	}
	return EntryID{}
}

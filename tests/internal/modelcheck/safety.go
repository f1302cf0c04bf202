package modelcheck

import (
	"cmp"
	"fmt"
	"strings"

	"raftarium/raft"
)

// A fact is something that has happened in an execution, and stays true. It's one of the comparable types below,
// or a [Violation] that a single server has caused.
type fact any

type (
	// sent is a message in the network.
	sent struct {
		from, to raft.ID
		encoded  string
	}
	// led says that a server was a term's leader while it had this log.
	led struct {
		id   raft.ID
		term raft.Term
		log  logTerms
	}
	// logged says that some log held an entry, right after an entry of prevTerm.
	logged struct {
		entry    entry
		prevTerm raft.Term
	}
	// applied says that a server applied an entry during a term, so the entry was committed in that term or earlier.
	applied struct {
		entry  entry
		during raft.Term
	}
	// reached gives the last term and the configuration of a state machine that got to an index, whether by applying
	// entries or by restoring a snapshot.
	reached struct {
		index  raft.Index
		term   raft.Term
		config string
	}
	// hadValue is the key's value in some server's store, after it had applied the log up to an index.
	hadValue struct {
		index raft.Index
		value string
	}
	// appendConfirmed says that a server has told client 1 that its first Append succeeded. It lets the other
	// operations begin.
	appendConfirmed struct{}
	// appendConfirmedAt is the log index that the reply to the first or second Append named.
	appendConfirmedAt struct {
		index raft.Index
		seq   int
	}
	// getReturned is a value that a server has sent to client 2.
	getReturned struct{ value string }
	// swapReturned is a result that a server has sent to client 4.
	swapReturned struct{ swapped bool }
)

// entry is a comparable form of [raft.Entry].
type entry struct {
	index raft.Index
	term  raft.Term
	kind  raft.EntryKind
	data  string
}

func entryOf(e raft.Entry) entry { return entry{e.Index, e.Term, e.Kind, string(e.Data)} }

func (e entry) String() string { return fmt.Sprintf("entry %d of term %d", e.index, e.term) }

// Property is a guarantee that the checker tests.
type Property string

// The first four properties are from Figure 3 of the paper.
const (
	ElectionSafety      Property = "election safety"
	LogMatching         Property = "log matching"
	LeaderCompleteness  Property = "leader completeness"
	StateMachineSafety  Property = "state machine safety"
	Durability          Property = "durability"
	LatestConfiguration Property = "latest configuration"
	ExactlyOnce         Property = "exactly once"
	FreshReads          Property = "fresh reads"
)

// Violation says how a property was broken.
type Violation struct {
	Property Property
	Detail   string
}

// String names the property, and gives the detail.
func (v *Violation) String() string { return fmt.Sprintf("violation of %s: %s", v.Property, v.Detail) }

func violated(p Property, format string, args ...any) *Violation {
	return &Violation{p, fmt.Sprintf(format, args...)}
}

// checkFacts returns a violation if a fact is wrong by itself or contradicts another, and otherwise nil.
func checkFacts(facts []fact) *Violation {
	for _, a := range facts {
		if v := checkFact(a); v != nil {
			return v
		}
		for _, b := range facts {
			if v := cmp.Or(checkLeaders(a, b), checkEntries(a, b), checkStores(a, b), checkSwaps(a, b)); v != nil {
				return v
			}
		}
	}
	return nil
}

func checkFact(f fact) *Violation {
	switch f := f.(type) {
	case Violation:
		return &f
	case hadValue:
		if !strings.HasPrefix(firstValue+nextValue, f.value) {
			return violated(ExactlyOnce, "a store holds %q, but the client appends %q and then %q, once each", f.value, firstValue, nextValue)
		}
	case getReturned:
		if f.value != firstValue && f.value != firstValue+nextValue {
			return violated(FreshReads, "a Get returned %q after the Append of %q was confirmed", f.value, firstValue)
		}
	}
	return nil
}

func checkLeaders(a, b fact) *Violation {
	leader, ok := a.(led)
	if !ok {
		return nil
	}
	switch b := b.(type) {
	case led:
		if b.term == leader.term && b.id != leader.id {
			return violated(ElectionSafety, "%v and %v both led term %d", leader.id, b.id, b.term)
		}
	case applied:
		if b.during < leader.term && !leader.log.holds(b.entry) {
			return violated(LeaderCompleteness, "%v led term %d without the committed %v", leader.id, leader.term, b.entry)
		}
	}
	return nil
}

func checkEntries(a, b fact) *Violation {
	switch a := a.(type) {
	case logged:
		// If an index and a term determine the command and the previous term, then by induction they determine the
		// whole log up to that index.
		b, ok := b.(logged)
		sameIndexAndTerm := ok && a.entry.index == b.entry.index && a.entry.term == b.entry.term
		if sameIndexAndTerm && a != b {
			return violated(LogMatching, "two logs held %v, but differed up to that entry", a.entry)
		}
	case applied:
		b, ok := b.(applied)
		if ok && a.entry.index == b.entry.index && a.entry != b.entry {
			return violated(StateMachineSafety, "%v was applied, and so was a different %v", a.entry, b.entry)
		}
	case reached:
		b, ok := b.(reached)
		if ok && a.index == b.index && a != b {
			return violated(StateMachineSafety, "state machines reached index %d with term %d and %s, but also with term %d and %s",
				a.index, a.term, a.config, b.term, b.config)
		}
	}
	return nil
}

func checkStores(a, b fact) *Violation {
	store, ok := a.(hadValue)
	if !ok {
		return nil
	}
	switch b := b.(type) {
	case hadValue:
		if b.index <= store.index && len(b.value) > len(store.value) {
			return violated(ExactlyOnce, "an Append had taken effect by index %d, but a store lacks it at index %d", b.index, store.index)
		}
	case appendConfirmedAt:
		if b.index <= store.index && b.seq > len(store.value) {
			return violated(ExactlyOnce, "an Append was confirmed at index %d, but a store lacks it at index %d", b.index, store.index)
		}
	}
	return nil
}

func checkSwaps(a, b fact) *Violation {
	if a == (swapReturned{true}) && b == (swapReturned{false}) {
		return violated(ExactlyOnce, "one compare-and-swap both succeeded and failed")
	}
	return nil
}

// checkDisks supposes that all servers crash now, and returns a violation if one that lacks an applied entry could win
// the next election. This finds a loss a whole term before leader completeness does.
func checkDisks(disks [clusterSize]diskSummary, facts []fact) *Violation {
	for i, candidate := range disks {
		if !couldWin(raft.ID(i+1), disks) {
			continue
		}
		for _, f := range facts {
			if a, ok := f.(applied); ok && !candidate.log.holds(a.entry) {
				return violated(Durability, "%v was applied, but if all servers crashed now, %v could win without it", a.entry, raft.ID(i+1))
			}
		}
	}
	return nil
}

// couldWin reports whether a server is a voter in its own latest configuration, and its log is up to date enough for a
// quorum of that configuration (§5.4.1, §6).
func couldWin(id raft.ID, disks [clusterSize]diskSummary) bool {
	candidate := &disks[id-1]
	winsAmong := func(voters []raft.ID) bool {
		votes := 0
		for _, voter := range voters {
			if candidate.log.isAsUpToDateAs(disks[voter-1].log) {
				votes++
			}
		}
		return votes >= raft.Quorum(len(voters))
	}

	c := &candidate.config
	return c.IsVoter(id) && winsAmong(c.Voters) && (len(c.Outgoing) == 0 || winsAmong(c.Outgoing))
}

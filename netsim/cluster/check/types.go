package check

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Property is the name of a property that the judge checks.
type Property string

// The properties. The first five are those of Figure 3 of the paper. All but the last
// four count for Verdict.Safety.
const (
	ElectionSafety     Property = "election safety"
	LeaderAppendOnly   Property = "leader append-only"
	LogMatching        Property = "log matching"
	LeaderCompleteness Property = "leader completeness"
	StateMachineSafety Property = "state machine safety"
	CommitMonotonic    Property = "commit never regresses"
	AckDurable         Property = "acknowledged means durable"
	// Contract is violated by a machine that breaks the rules of its interface: it
	// panics, modifies a sent message, or requests something impossible.
	Contract Property = "machine contract"
	// LeaderTruth is diagnosis: a leader's match index for a follower is too high.
	LeaderTruth     Property = "match index is true"
	ExactlyOnce     Property = "exactly once"
	Linearizability Property = "linearizability"
	Progress        Property = "progress"
	// ChangeEnds counts for Verdict.Progress: joint consensus must end.
	ChangeEnds Property = "a change of membership comes to its end"
)

// InSentence returns the name for use after "violation of". The name of ChangeEnds gets quotes,
// because it would read as a part of the sentence.
func (p Property) InSentence() string {
	if p == ChangeEnds {
		return `"` + string(p) + `"`
	}
	return string(p)
}

// Violation is an event that violates a property.
type Violation struct {
	Property Property
	At       netsim.Time
	Event    netsim.EventID // event that revealed the violation
	Server   raft.ID        // server that caused it, or None
	Text     string         // one sentence with the servers, terms and indices
	// Client is the client that got no result, if the violation is the wait of one client. Otherwise it is 0.
	Client kv.ClientID
	// Index is the place in the log that the violation concerns, or 0. The log of Server may end
	// before it.
	Index raft.Index
	// Against is the earlier event that contradicts this one. Its Event is 0 if there is
	// none, or if the judge has no record of it.
	Against Against

	afterOwnVote bool
}

// AfterOwnVote reports whether the violation is a vote for another server, in a term in which Server
// had voted for itself.
func (v *Violation) AfterOwnVote() bool { return v.afterOwnVote }

// locate sets the log index of a violation, and returns the violation. v is nil if findings.fail did not store it.
func (v *Violation) locate(index raft.Index) *Violation {
	if v != nil {
		v.Index = index
	}
	return v
}

// cite adds the earlier event that contradicts the violation.
func (v *Violation) cite(m Moment, format string, args ...any) {
	if v != nil {
		v.Against = Against{m, sentence(format, args)}
	}
}

// Against is the earlier one of two contradictory events. Either of them may be the
// fault.
type Against struct {
	Moment
	Text string // one sentence, as in Violation
}

// Moment is the time and the event of an observation.
type Moment struct {
	At    netsim.Time
	Event netsim.EventID // counted from 1
}

// Answer is a result that may be unknown.
type Answer string

// The answers.
const (
	Yes     Answer = "yes"
	No      Answer = "no"
	Unknown Answer = "unknown"
)

// Verdict summarizes a run so far. Safety and ExactlyOnce are false after a violation of
// their kind. Progress is No after a stall while progress was required. It is Unknown if progress
// was never required, if a client stalls now, or if a connected majority was overdue without a
// violation.
type Verdict struct {
	Safety       bool
	ExactlyOnce  bool
	Linearizable Answer
	Progress     Answer
	// Stall describes the longest wait of a client or another delay, with its cause, if it makes
	// Progress Unknown. Only [Judge.FinalWith] sets it.
	Stall string
	// Violations are in the order of their detection, at most MaxViolations.
	Violations []Violation
	// Judged lists the checked properties, besides Contract, or is nil for all. The
	// verdict does not cover other properties. The slice is read-only.
	Judged []Property
}

// Judges reports whether a property was checked.
func (v *Verdict) Judges(p Property) bool {
	return v.Judged == nil || p == Contract || slices.Contains(v.Judged, p)
}

// MaxViolations is the maximum number of stored violations. The first ones matter most.
const MaxViolations = 64

// OK reports whether no violation is known.
func (v *Verdict) OK() bool {
	return v.Safety && v.ExactlyOnce && v.Linearizable != No && v.Progress != No
}

// properties lists all properties, in the order of Figure 3 and then of the paper.
var properties = [...]Property{
	ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety, CommitMonotonic, AckDurable,
	LeaderTruth, ExactlyOnce, Linearizability, Progress, ChangeEnds, Contract,
}

// List returns the names of properties, separated by commas.
func List(all []Property) string {
	names := make([]string, len(all))
	for i, p := range all {
		names[i] = string(p)
	}
	return strings.Join(names, ", ")
}

// Properties returns all properties, in the order of Figure 3 and then of the paper. The
// caller owns the slice.
func Properties() []Property { return slices.Clone(properties[:]) }

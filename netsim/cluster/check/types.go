package check

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Property names a guarantee that a [Judge] checks.
type Property string

// The checked properties. The first five come from Figure 3 of the paper. All but the last four count towards
// Verdict.Safety.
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
	// LeaderTruth is a diagnostic property, violated when a leader's match index for a follower is too high.
	LeaderTruth     Property = "match index is true"
	ExactlyOnce     Property = "exactly once"
	Linearizability Property = "linearizability"
	Progress        Property = "progress"
	// ChangeEnds requires joint consensus to end. It counts towards Verdict.Progress.
	ChangeEnds Property = "a change of membership comes to its end"
)

// InSentence returns the name for use after "violation of". It quotes ChangeEnds, which would otherwise read as part of
// the sentence.
func (p Property) InSentence() string {
	if p == ChangeEnds {
		return `"` + string(p) + `"`
	}
	return string(p)
}

// IsStall reports whether a violation of p is a lack of progress.
func (p Property) IsStall() bool { return p == Progress || p == ChangeEnds }

// Violation is an event that violates a property.
type Violation struct {
	Property Property
	At       netsim.Time
	Event    netsim.EventID // event that revealed the violation
	Server   raft.ID        // server that caused it, or None
	Text     string         // a one-sentence description naming the servers, terms and indexes
	// Client is set if the violation is that one client got no result, and is 0 otherwise.
	Client kv.ClientID
	// Index is the log index concerned, or 0. It may be past the end of Server's log.
	Index raft.Index
	// Key is set if the violation is a wrong result or a wrong value for one key, and is "" otherwise.
	Key string
	// Repeated and Missing say how ExactlyOnce is violated: a write took effect again, or didn't take effect where it
	// should have. Both are false if the checkers can't tell, or the violation is of another kind.
	Repeated, Missing bool
	// Against is the earlier event that contradicts this one. Its Event is 0 if there is none, or if the Judge has no
	// record of it.
	Against Against

	named        uint32 // the set of servers in Text and Against.Text
	afterOwnVote bool
	ackedInTerm  raft.Term // the term of an acknowledgement that goes beyond the disk, or 0; see blameMissingEntries
	evidence     any       // one of the types in evidence.go, or nil
	source       source
	order        int // orders the violations of one source
}

// source says what found a violation. Tests and hunts prefer the earlier sources.
type source uint8

const (
	fromChecker   source = iota // the only kind that stops tests and hunts, and enters the digest; ordered as found
	fromLostWrite               // known only at the end of the run; ordered by client
	fromLastStall               // a stall that lasts to the end of the run
	fromSearch                  // a key's first result that no order explains; ordered by key
)

func comparePriority(a, b Violation) int {
	return cmp.Or(cmp.Compare(a.source, b.source), cmp.Compare(a.order, b.order))
}

func compareTime(a, b Violation) int {
	return cmp.Or(cmp.Compare(a.Event, b.Event), cmp.Compare(a.At, b.At), comparePriority(a, b))
}

// ByPriority returns a copy of list in the order in which tests and hunts choose their failure. It begins with
// [Judge.Violations], because those stop a test, even if a wrong result came earlier.
func ByPriority(list []Violation) []Violation {
	return slices.SortedStableFunc(slices.Values(list), comparePriority)
}

// isSame reports whether v and w are one violation. A key has only one wrong result, however often it's searched.
func (v *Violation) isSame(w Violation) bool {
	return *v == w || (v.Property == Linearizability && w.Property == Linearizability && v.Key == w.Key)
}

// Evidence returns the facts from which the visualizer draws the damage, or nil. Their types are internal, and may
// change in any release.
func (v *Violation) Evidence() any { return v.evidence }

// Involves reports whether id is Server, or another server that the checkers name as part of the violation, such as a
// candidate that got one of two votes. For a stall, or a violation read from a recording, only Server counts.
func (v *Violation) Involves(id raft.ID) bool { return (v.named|bit(v.Server))&bit(id) != 0 }

// AfterOwnVote reports whether the violation is a vote for another server, in a term in which Server
// had voted for itself.
func (v *Violation) AfterOwnVote() bool { return v.afterOwnVote }

// locate sets v's log index and returns v. It does nothing if v is nil (see findings.fail).
func (v *Violation) locate(index raft.Index) *Violation {
	if v != nil {
		v.Index = index
	}
	return v
}

// setKey sets v's key. It does nothing if v is nil.
func (v *Violation) setKey(key string) {
	if v != nil {
		v.Key = key
	}
}

// setRepeated sets v.Repeated and returns v. It does nothing if v is nil.
func (v *Violation) setRepeated(repeated bool) *Violation {
	if v != nil {
		v.Repeated = repeated
	}
	return v
}

// setMissing sets v.Missing and returns v. It does nothing if v is nil.
func (v *Violation) setMissing(missing bool) *Violation {
	if v != nil {
		v.Missing = missing
	}
	return v
}

// cite adds the earlier event that contradicts the violation.
func (v *Violation) cite(m Moment, format string, args ...any) {
	if v != nil {
		cited := newPhrase(format, args...)
		v.Against = Against{m, cited.text}
		v.named |= cited.named
	}
}

// Against is the earlier of two contradictory events. Either one may be at fault.
type Against struct {
	Moment
	Text string // one sentence, as in Violation
}

// Moment is a position in a run: a time and an event number.
type Moment struct {
	At    netsim.Time
	Event netsim.EventID // starts at 1
}

// Answer is a yes-or-no result that may also be unknown.
type Answer string

// The answers.
const (
	Yes     Answer = "yes"
	No      Answer = "no"
	Unknown Answer = "unknown"
)

// Verdict summarises a run so far. Safety and ExactlyOnce become false after a corresponding violation. Progress is No
// if the cluster stalled while progress was required. It's Unknown if progress was never required, if a client is
// currently stalled, or if a connected majority was slow without that being a violation.
type Verdict struct {
	Safety       bool
	ExactlyOnce  bool
	Linearizable Answer
	Progress     Answer
	// Stall describes the delay that made Progress Unknown, such as a client's longest wait, and its cause. Only
	// [Judge.FinalWith] sets it.
	Stall string
	// Violations lists up to MaxViolations violations in time order. A violation's number is its index plus 1.
	Violations []Violation
	// Judged lists the checked properties, besides Contract, or is nil for all. The
	// verdict does not cover other properties. The slice is read-only.
	Judged []Property
	// Unchecked lists the fields that a checker needs, and that the code left empty. The answers above only say that no
	// violation was found, so don't report a property as kept if it's listed here.
	Unchecked []Omission
	// Ignored lists the requests that the code received and never acted on, so that the run didn't test them. Package
	// cluster sets it, and a Judge doesn't.
	Ignored []Ignored
}

// CheckedSafety reports whether the checkers behind v.Safety had all their inputs.
func (v *Verdict) CheckedSafety() bool {
	return !slices.ContainsFunc(v.Unchecked, func(o Omission) bool { return o.Property != ExactlyOnce })
}

// CheckedExactlyOnce reports whether the checkers behind v.ExactlyOnce had all their inputs.
func (v *Verdict) CheckedExactlyOnce() bool {
	return !slices.ContainsFunc(v.Unchecked, func(o Omission) bool { return o.Property == ExactlyOnce })
}

// Caveats returns a line for each element of v.Unchecked and v.Ignored, such as "not checked: whether …".
func (v *Verdict) Caveats() (lines []string) {
	for _, o := range v.Unchecked {
		lines = append(lines, "not checked: "+o.Text)
	}
	for _, r := range v.Ignored {
		lines = append(lines, "ignored: "+r.Text)
	}
	return lines
}

// Add counts violations against v, and lists the new ones in time order. A full list keeps those that stop a test, and
// the earliest others. Use it to tell an earlier verdict what a later one has revealed. It doesn't modify the old slice.
func (v *Verdict) Add(found ...Violation) {
	list := slices.Clip(v.Violations)
	for _, x := range found {
		switch x.Property {
		case ExactlyOnce:
			v.ExactlyOnce = false
		case Linearizability:
			v.Linearizable = No
		case Progress, ChangeEnds:
			v.Progress = No
		default:
			v.Safety = false
		}
		if !slices.ContainsFunc(list, x.isSame) {
			list = append(list, x)
		}
	}
	if !slices.IsSortedFunc(list, compareTime) {
		list = slices.SortedStableFunc(slices.Values(list), compareTime)
	}
	v.Violations = trimViolations(list)
}

// trimViolations shortens a list in time order to MaxViolations, without modifying it. It drops the latest violations,
// but those from the checkers only if no others are left.
func trimViolations(list []Violation) []Violation {
	if len(list) <= MaxViolations {
		return list
	}
	list = slices.Clone(list)
	for i := len(list) - 1; i >= 0 && len(list) > MaxViolations; i-- {
		if list[i].source != fromChecker {
			list = slices.Delete(list, i, i+1)
		}
	}
	return list[:MaxViolations]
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

// Undecided reports whether no violation is known, but some result may be wrong, because no search has settled it.
func (v *Verdict) Undecided() bool {
	return v.OK() && v.Linearizable == Unknown && v.Judges(Linearizability)
}

// ExactlyOnceReason says whether a write was repeated or is missing, as in "a write was repeated". It returns "" if the
// violations show neither.
func (v *Verdict) ExactlyOnceReason() string {
	var reasons []string
	if slices.ContainsFunc(v.Violations, func(x Violation) bool { return x.Repeated }) {
		reasons = append(reasons, "a write was repeated")
	}
	if slices.ContainsFunc(v.Violations, func(x Violation) bool { return x.Missing }) {
		reasons = append(reasons, "a write is missing")
	}
	return strings.Join(reasons, ", and ")
}

// properties lists all properties, starting with Figure 3's.
var properties = [...]Property{
	ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety, CommitMonotonic, AckDurable,
	LeaderTruth, ExactlyOnce, Linearizability, Progress, ChangeEnds, Contract,
}

// List joins the given properties' names with commas.
func List(all []Property) string {
	names := make([]string, len(all))
	for i, p := range all {
		names[i] = string(p)
	}
	return strings.Join(names, ", ")
}

// Properties returns all properties, starting with Figure 3's. The caller owns the slice.
func Properties() []Property { return slices.Clone(properties[:]) }

package check

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Every checker reports through this file. It stores the first few violations of each property, and drops
// those of properties that are not judged. A typical call is fail(...).locate(index).cite(...), which
// adds the log index and the earlier event that the violation contradicts.

// maxPerProperty is the maximum number of violations stored for each property, so that many
// of one kind do not hide the others.
const maxPerProperty = 8

// findings collects the violations of a run.
type findings struct {
	// now is the present event. Each violation gets it, and a rule stores it in order to cite that event later.
	now Moment

	judged   []Property                // see Config.Judged
	unjudged [1 + len(properties)]bool // by propertyIndex

	violations        []Violation                // the first few of each property; only grows
	violationCounts   [1 + len(properties)]uint8 // of these, by propertyIndex
	brokenAssumptions assumptions

	// These flags also cover the violations that were not stored.
	unsafe          bool
	notExactlyOnce  bool
	notLinearizable bool
	stalled         bool
}

func newFindings(judged []Property) findings {
	f := findings{judged: judged}
	for _, p := range properties {
		f.unjudged[propertyIndex(p)] = judged != nil && p != Contract && !slices.Contains(judged, p)
	}
	return f
}

func (f *findings) clone() findings {
	c := *f
	c.violations = slices.Clip(f.violations)
	return c
}

func (f *findings) at(now Moment) { f.now = now }

// propertyIndex returns the position of a property in lists. 0 is for the properties of other
// checkers.
func propertyIndex(p Property) int { return 1 + slices.Index(properties[:], p) }

// judges reports whether violations of a property count.
func (f *findings) judges(p Property) bool { return !f.unjudged[propertyIndex(p)] }

// stopJudging ends the checks of some properties, and removes them from Verdict.Judged.
func (f *findings) stopJudging(ended ...Property) {
	judged := f.judged
	if judged == nil {
		judged = properties[:]
	}
	f.judged = slices.DeleteFunc(slices.Clone(judged), func(p Property) bool {
		return slices.Contains(ended, p) || p == Contract // Contract is never listed
	})
	for _, p := range ended {
		f.unjudged[propertyIndex(p)] = true
	}
}

// ignoreAll drops all further violations. Unlike stopJudging, it leaves Verdict.Judged as it is.
func (f *findings) ignoreAll() {
	for i := range f.unjudged {
		f.unjudged[i] = true
	}
}

// adopt is like report, but it also takes a violation after ignoreAll. It lets that property count again.
func (f *findings) adopt(v Violation) {
	f.unjudged[propertyIndex(v.Property)] = false
	f.report(v)
}

// isFlawless reports whether there is no violation so far, and all properties are checked.
func (f *findings) isFlawless() bool {
	return len(f.violations) == 0 && !f.unsafe && !f.notExactlyOnce && f.judged == nil
}

// add adds a complete violation.
func (f *findings) add(v Violation) {
	if f.admit(v.Property) {
		f.violations = append(f.violations, f.withBrokenAssumptions(v))
	}
}

// report is like add, but a violation without an event gets the present time and event.
func (f *findings) report(v Violation) {
	if v.Event == 0 {
		v.At = f.now.At
		v.Event = f.now.Event
	}
	f.add(v)
}

// fail adds a violation at the present event. A broken machine can cause millions of them, so fail formats the
// text only if the violation is stored, and otherwise returns nil.
func (f *findings) fail(p Property, id raft.ID, format string, args ...any) *Violation {
	if !f.admit(p) {
		return nil
	}
	v := Violation{Property: p, At: f.now.At, Event: f.now.Event, Server: id, Text: sentence(format, args)}
	f.violations = append(f.violations, f.withBrokenAssumptions(v))
	return &f.violations[len(f.violations)-1]
}

// admit updates the verdict after a violation, and reports whether there is room to store it.
func (f *findings) admit(p Property) bool {
	if !f.judges(p) {
		return false
	}
	switch p {
	case ExactlyOnce:
		f.notExactlyOnce = true
	case Linearizability:
		f.notLinearizable = true
	case Progress, ChangeEnds:
		f.stalled = true
	default:
		f.unsafe = true
	}

	stored := &f.violationCounts[propertyIndex(p)]
	if *stored >= maxPerProperty || len(f.violations) >= MaxViolations {
		return false
	}
	*stored++
	return true
}

// withBrokenAssumptions adds the broken assumptions to the text of a violation. It names all faults, because any of
// them may be a cause.
func (f *findings) withBrokenAssumptions(v Violation) Violation {
	v.Text += f.brokenAssumptions.String()
	return v
}

// blameForgottenVote narrows the faults in the text of a second vote to its cause. Only the loss of its own disk,
// after the first vote, lets a correct server forget that vote.
func (f *findings) blameForgottenVote(v *Violation, firstVote Moment) {
	var causes assumptions
	for _, fault := range f.brokenAssumptions.storage {
		if fault.erasedVote == v.Server && fault.Event >= firstVote.Event {
			causes.storage = append(causes.storage, fault)
		}
	}
	v.Text = strings.TrimSuffix(v.Text, f.brokenAssumptions.String()) + causes.String()
}

// sentence formats the text of a violation, with the names of servers and clients.
func sentence(format string, args []any) string {
	for i, arg := range args {
		args[i] = displayName(arg)
	}
	return fmt.Sprintf(format, args...)
}

// displayName returns the name of a server or client in the interface, such as S3 (the action
// language has s3). It returns other values unchanged.
func displayName(arg any) any {
	switch id := arg.(type) {
	case raft.ID:
		if id != raft.None {
			return words.Upper(id)
		}
	case kv.ClientID:
		return words.Upper(id)
	}
	return arg
}

// timeText formats a time like the clock in the interface. Violation.At is exact.
func timeText(t netsim.Time) string { return words.Clock(t.Duration()) }

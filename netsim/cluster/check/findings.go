package check

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Every checker reports through findings, which keeps the first few violations of each checked property. A typical call
// is fail(...).locate(index).cite(...), which attaches the log index and the earlier event that the violation
// contradicts.

// maxPerProperty caps the violations stored per property, so that one kind can't crowd out the others.
const maxPerProperty = 8

// findings owns the violations of a run. Every list that the Judge returns is a view of them.
type findings struct {
	// now is the current position in the run. Violations are stamped with it, and checkers save it to cite later.
	now Moment

	judged   []Property                // see Config.Judged
	unjudged [1 + len(properties)]bool // indexed by propertyIndex

	violations        []Violation                // from the checkers: the first few per property; append-only
	wrongResults      []Violation                // from searches during the run, ordered by key; replaced, never modified
	violationCounts   [1 + len(properties)]uint8 // stored violations, indexed by propertyIndex
	brokenAssumptions assumptions
	inputs            inputs // the fields that the machines have filled in for the checkers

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

// propertyIndex returns p's index in the per-property arrays. Properties from external checkers share index 0.
func propertyIndex(p Property) int { return 1 + slices.Index(properties[:], p) }

// judges reports whether p is being checked.
func (f *findings) judges(p Property) bool { return !f.unjudged[propertyIndex(p)] }

// stopJudging stops checking the given properties, and removes them from Verdict.Judged.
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

// adopt is like report, but first re-enables v's property, so it works even after ignoreAll.
func (f *findings) adopt(v Violation) {
	f.unjudged[propertyIndex(v.Property)] = false
	f.report(v)
}

// isClean reports whether every property is being checked and none has been violated.
func (f *findings) isClean() bool {
	return len(f.violations) == 0 && !f.unsafe && !f.notExactlyOnce && f.judged == nil
}

// add records a violation whose time and event are already set.
func (f *findings) add(v Violation) {
	if f.admit(v.Property) {
		f.violations = append(f.violations, f.complete(v, fromChecker, len(f.violations)))
		f.wrongResults = slices.DeleteFunc(slices.Clone(f.wrongResults), v.isSame)
	}
}

// addWrongResult records a violation that a search of the given key has proved.
func (f *findings) addWrongResult(v Violation, key int) {
	f.wrongResults = ByPriority(append(slices.Clip(f.wrongResults), f.complete(v, fromSearch, key)))
}

// hasWrongResult reports whether addWrongResult has recorded a violation for the key.
func (f *findings) hasWrongResult(key int) bool {
	return slices.ContainsFunc(f.wrongResults, func(v Violation) bool { return v.order == key })
}

// judgedWrongResults returns the wrong results, unless linearizability is no longer checked.
func (f *findings) judgedWrongResults() []Violation {
	if len(f.wrongResults) == 0 || !f.judges(Linearizability) {
		return nil
	}
	return slices.Clip(f.wrongResults)
}

// report is like add, but fills in the current time and event if v.Event is 0.
func (f *findings) report(v Violation) {
	if v.Event == 0 {
		v.At = f.now.At
		v.Event = f.now.Event
	}
	f.add(v)
}

// fail records a violation at the current event and returns it, or nil if it wasn't stored. A broken machine can cause
// millions of violations, so only the stored ones are formatted.
func (f *findings) fail(p Property, id raft.ID, format string, args ...any) *Violation {
	if !f.admit(p) {
		return nil
	}
	sentence := newPhrase(format, args...)
	v := Violation{Property: p, At: f.now.At, Event: f.now.Event, Server: id, Text: sentence.text, named: sentence.named}
	f.violations = append(f.violations, f.complete(v, fromChecker, len(f.violations)))
	return &f.violations[len(f.violations)-1]
}

// admit updates the verdict for a violation of p, and reports whether to store the violation.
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

	if !f.hasRoomFor(p) {
		return false
	}
	f.violationCounts[propertyIndex(p)]++
	return true
}

// hasRoomFor reports whether another violation of p would be stored.
func (f *findings) hasRoomFor(p Property) bool {
	return f.judges(p) && f.violationCounts[propertyIndex(p)] < maxPerProperty && len(f.violations) < MaxViolations
}

// complete gives v its source and order, and appends the broken assumptions to its text. It lists every fault, because
// any of them may be the cause.
func (f *findings) complete(v Violation, from source, order int) Violation {
	v.source = from
	v.order = order
	v.Text += f.brokenAssumptions.String()
	return v
}

// blameForgottenVote narrows the faults listed in a double-vote violation to those that could have caused it. A correct
// server forgets a vote only if its own disk is wiped afterwards.
func (f *findings) blameForgottenVote(v *Violation, firstVote Moment) {
	var causes assumptions
	for _, fault := range f.brokenAssumptions.storage {
		if fault.erasedVote == v.Server && fault.Event >= firstVote.Event {
			causes.storage = append(causes.storage, fault)
		}
	}
	v.Text = strings.TrimSuffix(v.Text, f.brokenAssumptions.String()) + causes.String()
}

// displayName formats a server or client ID as the visualizer does: S3 rather than s3. It returns other values
// unchanged.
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

// timeText formats t like the visualizer's clock. Violation.At has the exact time.
func timeText(t netsim.Time) string { return words.Clock(t.Duration()) }

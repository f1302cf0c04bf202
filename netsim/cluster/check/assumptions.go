package check

import (
	"slices"
	"strings"

	"raftarium/raft"
)

// Raft assumes that stable storage keeps its data, and that servers fail only by stopping (section 2).
// A scenario can break these assumptions, for example by wiping a disk. That is no violation by itself,
// because it may do no harm. But the text of each later violation names the broken assumption, so that
// nobody blames the algorithm.

// assumptions has the faults against each assumption, oldest first. Clones share the lists.
type assumptions struct{ storage, failStop []outsideFault }

// outsideFault is a fault outside Raft's model.
type outsideFault struct {
	Moment
	text string // such as "S2 lost its disk"
	// erasedVote is the server that has lost its term and its vote, or None.
	erasedVote raft.ID
}

// String returns a sentence for each broken assumption, with ". " before each.
func (a assumptions) String() (text string) {
	if len(a.storage) > 0 {
		text += ". Raft assumes stable storage, but " + listFaults(a.storage)
	}
	if len(a.failStop) > 0 {
		text += ". Raft assumes that servers fail only by stopping, but " + listFaults(a.failStop)
	}
	return text
}

// listFaults names each fault once, with its first time, so that the text stays short if a run repeats it.
func listFaults(faults []outsideFault) string {
	var parts []string
	for i, f := range faults {
		isSame := func(other outsideFault) bool { return other.text == f.text }
		if slices.ContainsFunc(faults[:i], isSame) {
			continue
		}
		part := f.text + " at " + timeText(f.At)
		if slices.ContainsFunc(faults[i:], func(other outsideFault) bool { return isSame(other) && other.At > f.At }) {
			part += " and again later"
		}
		parts = append(parts, part)
	}

	last := len(parts) - 1
	if last > 0 {
		parts[last] = "and " + parts[last]
	}
	return strings.Join(parts, ", ")
}

// LostData records that the disk of a crashed server now has this state, and its log only up to
// index last. event describes the fault, such as "S2 lost its disk".
func (j *Judge) LostData(id raft.ID, state raft.HardState, last raft.Index, event string) {
	fault := outsideFault{Moment: j.now, text: event}
	if state == (raft.HardState{}) {
		fault.erasedVote = id
	}
	broken := &j.findings.brokenAssumptions
	broken.storage = append(slices.Clip(broken.storage), fault)

	if s := j.server(id); s != nil {
		s.state = state
		s.durable.truncate(min(int(last), s.durable.len()))
		s.requested.truncate(min(int(last), s.requested.len()))
	}
}

// Corrupted records that a fault has overwritten a leader's nextIndex and matchIndex for a follower.
// match is the new matchIndex, for which the judge does not blame the leader. event describes the
// fault.
func (j *Judge) Corrupted(leader, follower raft.ID, match raft.Index, event string) {
	broken := &j.findings.brokenAssumptions
	broken.failStop = append(slices.Clip(broken.failStop), outsideFault{Moment: j.now, text: event})
	if s := j.server(leader); s != nil && follower >= 1 && int(follower) <= len(s.checkedMatch) {
		s.checkedMatch[follower-1] = match
	}
}

// BrokenAssumptions describes the assumptions of Raft that faults have broken so far, or returns "".
func (j *Judge) BrokenAssumptions() string {
	return strings.TrimPrefix(j.findings.brokenAssumptions.String(), ". ")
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

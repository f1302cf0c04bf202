package check

import (
	"slices"
	"strings"

	"raftarium/raft"
)

// Raft assumes that stable storage keeps its data, and that servers fail only by stopping (section 2). A scenario can
// break these assumptions, for example by wiping a disk. That may be harmless, so it isn't a violation in itself. But
// later violations mention the broken assumption, so that nobody blames the algorithm.

// assumptions lists the faults that broke each assumption, oldest first. Clones share the slices.
type assumptions struct{ storage, failStop []unmodelledFault }

// unmodelledFault is a fault outside Raft's failure model.
type unmodelledFault struct {
	Moment
	text string // such as "S2 lost its disk"
	// erasedVote is the server that has lost its term and its vote, or None.
	erasedVote raft.ID
}

// recordDataLoss records that server id lost data from its disk, leaving the given state.
func (a *assumptions) recordDataLoss(id raft.ID, state raft.HardState, now Moment, text string) {
	fault := unmodelledFault{Moment: now, text: text}
	if state == (raft.HardState{}) {
		fault.erasedVote = id
	}
	a.storage = append(slices.Clip(a.storage), fault)
}

// recordCorruption records that a fault changed a running server's memory.
func (a *assumptions) recordCorruption(now Moment, text string) {
	a.failStop = append(slices.Clip(a.failStop), unmodelledFault{Moment: now, text: text})
}

// String returns one sentence per broken assumption, each prefixed with ". ".
func (a assumptions) String() (text string) {
	if len(a.storage) > 0 {
		text += ". Raft assumes stable storage, but " + listFaults(a.storage)
	}
	if len(a.failStop) > 0 {
		text += ". Raft assumes that servers fail only by stopping, but " + listFaults(a.failStop)
	}
	return text
}

// listFaults lists each distinct fault once, with the time it first occurred, so that repeats don't bloat the message.
func listFaults(faults []unmodelledFault) string {
	var parts []string
	for i, f := range faults {
		isSame := func(other unmodelledFault) bool { return other.text == f.text }
		if slices.ContainsFunc(faults[:i], isSame) {
			continue
		}
		part := f.text + " at " + timeText(f.At)
		if slices.ContainsFunc(faults[i:], func(other unmodelledFault) bool { return isSame(other) && other.At > f.At }) {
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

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

// lostData records that server id has lost data of its disk, which now has the given state.
func (a *assumptions) lostData(id raft.ID, state raft.HardState, now Moment, text string) {
	fault := outsideFault{Moment: now, text: text}
	if state == (raft.HardState{}) {
		fault.erasedVote = id
	}
	a.storage = append(slices.Clip(a.storage), fault)
}

// corrupted records that a fault has changed the memory of a running server.
func (a *assumptions) corrupted(now Moment, text string) {
	a.failStop = append(slices.Clip(a.failStop), outsideFault{Moment: now, text: text})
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

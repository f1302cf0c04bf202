package check

import (
	"fmt"
	"strings"

	"raftarium/raft"
)

// Raft assumes that stable storage keeps its data, and that servers fail only by stopping (section 2).
// A scenario can break these assumptions, for example by wiping a disk. That is no violation by itself,
// because it may do no harm. But the text of each later violation names the broken assumption, so that
// nobody blames the algorithm.

// assumptions has a sentence on the latest fault against each assumption, or "".
type assumptions struct{ storage, failStop string }

// LostData records that the disk of a crashed server now has this state, and its log only up to
// index last. event describes the fault, such as "S2 lost its disk".
func (j *Judge) LostData(id raft.ID, state raft.HardState, last raft.Index, event string) {
	j.findings.brokenAssumptions.storage = fmt.Sprintf(". Raft assumes stable storage, but %s at %s", event, timeText(j.now.At))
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
	j.findings.brokenAssumptions.failStop = fmt.Sprintf(". Raft assumes that servers fail only by stopping, but %s at %s", event, timeText(j.now.At))
	if s := j.server(leader); s != nil && follower >= 1 && int(follower) <= len(s.checkedMatch) {
		s.checkedMatch[follower-1] = match
	}
}

// BrokenAssumptions describes the assumptions of Raft that faults have broken so far, or returns "".
func (j *Judge) BrokenAssumptions() string {
	return strings.TrimPrefix(j.findings.brokenAssumptions.storage+j.findings.brokenAssumptions.failStop, ". ")
}

// withBrokenAssumptions adds the broken assumptions to the text of a violation.
func (f *findings) withBrokenAssumptions(v Violation) Violation {
	v.Text += f.brokenAssumptions.storage + f.brokenAssumptions.failStop
	return v
}

// Package catchup decides whether a lagging follower is catching up with its leader. A [Tracker] detects each [Step] of
// progress, for use by the checkers, stall reports and the exercises' timeouts.
//
// A correct Raft can take arbitrarily long to repair a log (§5.3). For example, leader S1 has 500 entries and S2 has
// 100. S1 probes index 500, 499 and so on until S2 accepts 100, then sends one entry per heartbeat. No fixed timeout
// covers that, so each step of the repair resets the timeout.
//
// # Steps
//
// A follower takes a step when it gets further than it has before:
//
//   - It enters a new term.
//   - The leader backs up further. Either the follower rejects an AppendEntries at the lowest index yet in this repair,
//     or the leader sends one with the lowest index yet in its term.
//   - It stores or acknowledges a higher index. Either is enough, because an acknowledgement may wait for a slow disk,
//     and a follower needn't store entries that it already has.
//   - It re-acknowledges entries, up to the highest index yet in this repair. A leader may resend entries because it
//     backed up too far, or because the first acknowledgements were lost.
//   - It holds more of a snapshot than before in this repair, or part of a later snapshot.
//   - It applies an entry.
//
// Comparing with just the previous message isn't enough, because a repair can loop. For example, S2 rejects 500, 499
// and so on down to 490, and then a bug sends the leader back to 500. Only the first pass counts as progress.
//
// A correct leader may have to repeat its steps, though. A new repair therefore starts with each new term or fault, and
// whenever the follower stores or acknowledges more than it has so far in its term. For example, S2 rejects down to
// index 100, then stores entries up to 500. It misses the next ones, so the same leader backs up from 900 to 500.
//
// # Steps that excuse a missing commit
//
// Client retries can make a log grow forever, so if a leader replicates but never commits, its followers never stop
// taking steps. A step therefore only excuses a missing commit if it involves entries that existed when the wait began;
// see [Wait].
package catchup

import (
	"cmp"

	"raftarium/raft"
)

// Kind is a kind of step.
type Kind uint8

// Step kinds, as defined in the package comment.
const (
	None Kind = iota // no step
	NewTerm
	FirstRefusal // the first rejection in a repair
	LowerRefusal
	LowerProbe
	Stored
	Acknowledged
	AcknowledgedAgain
	Chunk
	Applied
)

// Step is the progress that a follower made in one event. The zero value means none.
type Step struct {
	Kind Kind
	// From and To are the follower's stored, acknowledged or applied index before and after the step. If the step
	// advances none of those, both are the highest index acknowledged since the last fault.
	From, To raft.Index
}

// Apply returns the step for a change in a server's applied index.
func Apply(from, to raft.Index) Step {
	if to <= from {
		return Step{}
	}
	return Step{Kind: Applied, From: from, To: to}
}

// Tracker detects one follower's steps. The zero value is ready to use, and copies are independent.
type Tracker struct {
	term         raft.Term
	acknowledged raft.Index // highest index acknowledged in this term
	// stored and confirmed are the highest indexes stored and acknowledged since the last term change or fault. The
	// leader may not know about earlier acknowledgements.
	stored, confirmed raft.Index
	repair            repair

	// probed is the lowest PrevIndex sent by probeTerm's leader. The follower may not have seen that term yet.
	probeTerm raft.Term
	probed    raft.Index
}

// repair tracks the current repair's progress.
type repair struct {
	refused raft.Index // lowest rejected index, or 0
	// reackFrom is the lowest re-acknowledged index, or 0. reackTo is the highest since then, so that a late
	// acknowledgement from before the leader backed up can't hide steps.
	reackFrom, reackTo raft.Index
	snapshotIndex      raft.Index // identifies the newest snapshot seen
	snapshotBytes      uint64     // the most bytes received of that snapshot
}

// Term returns the follower's latest term.
func (t *Tracker) Term() raft.Term { return t.term }

// Acknowledged returns the highest index that the follower has acknowledged in its term.
func (t *Tracker) Acknowledged() raft.Index { return t.acknowledged }

// Fault begins a new repair, because messages or unsaved entries may have been lost.
func (t *Tracker) Fault() {
	t.stored = 0
	t.confirmed = 0
	t.repair = repair{}
}

// Start records that the follower started with the given term on disk, which may be lower than before it crashed.
func (t *Tracker) Start(term raft.Term) {
	if term != t.term {
		t.beginTerm(term)
	}
	t.Fault()
}

// Enter records the follower's current term.
func (t *Tracker) Enter(term raft.Term) Step {
	if term <= t.term {
		return Step{}
	}
	t.beginTerm(term)
	return t.step(NewTerm)
}

func (t *Tracker) beginTerm(term raft.Term) {
	t.term = term
	t.acknowledged = 0
	t.Fault()
}

// step returns a step that doesn't advance any index.
func (t *Tracker) step(kind Kind) Step {
	return Step{Kind: kind, From: t.confirmed, To: t.confirmed}
}

// Probe records an AppendEntries sent to the follower. The first in a term isn't a step, since it only shows where the
// leader starts.
func (t *Tracker) Probe(m *raft.AppendEntries) Step {
	switch {
	case m.Term > t.probeTerm:
		t.probeTerm = m.Term
		t.probed = m.PrevIndex
	case m.Term == t.probeTerm && m.PrevIndex < t.probed:
		t.probed = m.PrevIndex
		return t.step(LowerProbe)
	}
	return Step{}
}

// Store records that the follower has changed its log, which now ends at the given index. A shorter log can be a step
// too, because a new leader's first entry may replace many old ones.
func (t *Tracker) Store(last raft.Index) Step {
	if last <= t.stored {
		return Step{}
	}
	step := Step{Kind: Stored, From: t.stored, To: last}
	t.stored = last
	t.repair = repair{}
	return step
}

// Reply records the follower's reply to an AppendEntries.
func (t *Tracker) Reply(m *raft.AppendEntriesReply) Step {
	entered := t.Enter(m.Term)
	switch {
	case m.Term < t.term || m.RefusesTerm():
		return entered
	case m.Success:
		return cmp.Or(t.acknowledge(m.Index), entered)
	}
	return t.refuse(m.Index)
}

func (t *Tracker) acknowledge(index raft.Index) Step {
	t.confirmed = max(t.confirmed, index)
	if index > t.acknowledged {
		step := Step{Kind: Acknowledged, From: t.acknowledged, To: index}
		t.acknowledged = index
		t.repair = repair{}
		return step
	}

	r := &t.repair
	switch {
	case index == 0 || index == t.acknowledged: // the reply to a heartbeat
	case r.reackFrom == 0 || index < r.reackFrom:
		r.reackFrom = index
		r.reackTo = index
	case index > r.reackTo:
		r.reackTo = index
		return t.step(AcknowledgedAgain)
	}
	return Step{}
}

func (t *Tracker) refuse(index raft.Index) Step {
	r := &t.repair
	kind := LowerRefusal
	switch {
	case r.refused == 0:
		kind = FirstRefusal
	case index >= r.refused:
		return Step{}
	}
	r.refused = index
	return t.step(kind)
}

// ChunkReply records the follower's reply to a snapshot chunk.
func (t *Tracker) ChunkReply(m *raft.InstallSnapshotReply) Step {
	entered := t.Enter(m.Term)
	r := &t.repair
	if m.Term < t.term || m.LastIndex < r.snapshotIndex {
		return entered
	}
	if m.LastIndex > r.snapshotIndex {
		r.snapshotIndex = m.LastIndex
		r.snapshotBytes = 0
	}
	if m.Have <= r.snapshotBytes {
		return entered
	}
	r.snapshotBytes = m.Have
	return t.step(Chunk)
}

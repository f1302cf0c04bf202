// Package catchup decides whether a follower that is behind gets nearer to its leader. The checkers, the report of
// a stall and the waits of the exercises all count these steps.
//
// A correct Raft may need any time to repair a log (§5.3). Example: S1 leads with 500 entries, and S2 has 100.
// S1 tries the indices 500, 499 and so on until S2 accepts 100, and then sends one entry with each heartbeat. No
// fixed bound covers that, so each step of the repair restarts the bound.
//
// # The steps
//
// A follower takes a step if it gets further than it has been before:
//
//   - It enters a new term.
//   - The leader goes further back. The follower refuses an AppendEntries at a lower index than before in this
//     repair, or the leader sends one with a lower index than before in its term.
//   - It stores entries up to a higher index, or acknowledges a higher index. Either is enough, because an
//     acknowledgement may wait for a slow disk, and a follower need not store entries that it already has.
//   - It acknowledges entries once more, up to a higher index than before in this repair. A leader may send them
//     again because it has gone back too far, or because the first acknowledgements were lost.
//   - It has more bytes of a snapshot than before in this repair, or some bytes of a later snapshot.
//   - It applies an entry.
//
// It is not enough to compare with the last message, because a repair can run in a circle. Example: S2 refuses at
// 500, 499 and so on down to 490. A bug then sends the leader back to 500. Only the first round has steps.
//
// But a correct leader may have to repeat its steps. So a new repair begins with a new term, with a fault, and when
// the follower has stored or acknowledged more than ever in its term. Example: S2 refuses down to index 100, and
// stores the entries up to 500. It misses the next ones, so the same leader goes back from 900 to 500.
//
// # The steps that excuse a missing commit
//
// Retries of clients let a log grow for ever, so the followers of a leader that replicates but never commits take
// steps for ever. A step therefore excuses a missing commit only if it concerns entries that existed when the wait
// began: see [Wait].
package catchup

import (
	"cmp"

	"raftarium/raft"
)

// Kind is a kind of step.
type Kind uint8

// The kinds of steps. The package comment defines them.
const (
	None Kind = iota // no step
	NewTerm
	FirstRefusal // of a repair
	LowerRefusal
	LowerProbe
	Stored
	Acknowledged
	AcknowledgedAgain
	Chunk
	Applied
)

// Step is the effect of an event on a follower. The zero value is no step.
type Step struct {
	Kind Kind
	// From and To are the index that the follower has stored, acknowledged or applied, before and after the step.
	// If the step raises none of these, both are the highest index that it has acknowledged since the last fault.
	From, To raft.Index
}

// Apply returns the step of a server whose applied index changes.
func Apply(from, to raft.Index) Step {
	if to <= from {
		return Step{}
	}
	return Step{Kind: Applied, From: from, To: to}
}

// Tracker finds the steps of one follower. The zero value is ready for use, and a copy is independent.
type Tracker struct {
	term         raft.Term
	acknowledged raft.Index // the highest in this term
	// stored and confirmed are the highest indices that it has stored and acknowledged since the last new term
	// or fault. The leader may not know of an earlier acknowledgement.
	stored, confirmed raft.Index
	repair            repair

	// probed is the lowest PrevIndex of the leader of probeTerm. The follower may not know this term yet.
	probeTerm raft.Term
	probed    raft.Index
}

// repair says how far the present repair has got.
type repair struct {
	refused raft.Index // the lowest, or 0
	// againFrom is the lowest index that the follower has acknowledged once more, or 0. againTo is the highest
	// one since then, so a late acknowledgement from before the leader went back hides no steps.
	againFrom, againTo raft.Index
	snapshotIndex      raft.Index // the highest
	snapshotBytes      uint64     // the most that the follower has had of this snapshot
}

// Term returns the latest term of the follower.
func (t *Tracker) Term() raft.Term { return t.term }

// Acknowledged returns the highest index that the follower has acknowledged in its term.
func (t *Tracker) Acknowledged() raft.Index { return t.acknowledged }

// Fault begins a new repair, because messages or unsaved entries may be lost.
func (t *Tracker) Fault() {
	t.stored = 0
	t.confirmed = 0
	t.repair = repair{}
}

// Start records that the follower starts with a term on its disk. That may be lower than before its crash.
func (t *Tracker) Start(term raft.Term) {
	if term != t.term {
		t.beginTerm(term)
	}
	t.Fault()
}

// Enter records the follower's present term.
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

// step returns a step that raises no index.
func (t *Tracker) step(kind Kind) Step {
	return Step{Kind: kind, From: t.confirmed, To: t.confirmed}
}

// Probe records an AppendEntries for the follower. The first one of a term is no step, because it shows only
// where the leader begins.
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

// Store records that the follower has changed its log, which now ends at last. A shorter log can be a step too,
// because the first entry of a new leader may replace many old ones.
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
	case r.againFrom == 0 || index < r.againFrom:
		r.againFrom = index
		r.againTo = index
	case index > r.againTo:
		r.againTo = index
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

// ChunkReply records the follower's reply to a chunk of a snapshot.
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

package raft

// The methods in this file add effects with fewer copies and allocations. Our own Raft uses them for
// speed. Any other machine can ignore them, because the plain methods in effect.go do the same.

// Each New method appends an empty element and returns a pointer to it. The caller fills
// it in place, because copying elements would dominate the cost of a step. The pointer is
// valid until the next element is appended to the same list; a pointer to a message stays
// valid.
//
// NewSave and NewApply clear an old element field by field, because WebAssembly calls its
// runtime to clear a large struct. TestReusedEffectsKeepNoOldData fails if they miss a field.

// NewSave appends a Save.
func (e *Effects) NewSave() *Save {
	n := len(e.Saves)
	if n == cap(e.Saves) {
		e.Saves = append(e.Saves, Save{})
		return &e.Saves[n]
	}
	e.Saves = e.Saves[:n+1]
	s := &e.Saves[n]
	s.Seq = 0
	s.State = HardState{}
	s.Snapshot = nil
	s.From = 0
	s.Entries = nil
	s.Quiet = false
	s.Extra = nil
	return s
}

// NewApply appends an Apply.
func (e *Effects) NewApply() *Apply {
	n := len(e.Applies)
	if n == cap(e.Applies) {
		e.Applies = append(e.Applies, Apply{})
		return &e.Applies[n]
	}
	e.Applies = e.Applies[:n+1]
	a := &e.Applies[n]
	a.After = 0
	a.Snapshot = nil
	a.Entries = nil
	return a
}

// NewAppendEntries appends a Send with an empty AppendEntries and returns the message.
// The messages share allocations. The caller must not write to the elements of Entries
// afterwards.
func (e *Effects) NewAppendEntries(to ID, after SaveSeq) *AppendEntries {
	m := allocate(&e.appends)
	e.Sends = append(e.Sends, Send{After: after, To: to, Msg: m})
	return m
}

// SendRequestVote appends a Send of a copy of m. The copies share allocations.
func (e *Effects) SendRequestVote(to ID, after SaveSeq, m RequestVote) {
	p := allocate(&e.votes)
	*p = m
	e.Send(to, after, p)
}

// SendRequestVoteReply appends a Send of a copy of m. The copies share allocations.
func (e *Effects) SendRequestVoteReply(to ID, after SaveSeq, m RequestVoteReply) {
	p := allocate(&e.voted)
	*p = m
	e.Send(to, after, p)
}

// SendAppendEntries appends a Send of a copy of m. The copies share allocations. The
// caller must not write to the elements of m.Entries afterwards.
func (e *Effects) SendAppendEntries(to ID, after SaveSeq, m AppendEntries) {
	*e.NewAppendEntries(to, after) = m
}

// SendAppendEntriesReply appends a Send of a copy of m. If m equals the previous reply,
// both Sends share one copy: the followers of a leader often send equal replies.
func (e *Effects) SendAppendEntriesReply(to ID, after SaveSeq, m AppendEntriesReply) {
	k := len(e.appendeds.chunk) - 1
	if k < 0 || !e.appendeds.chunk[k].equals(&m) {
		*allocate(&e.appendeds) = m
		k = len(e.appendeds.chunk) - 1
	}
	e.Sends = append(e.Sends, Send{After: after, To: to, Msg: &e.appendeds.chunk[k]})
}

// equals is like ==, but the compiler can inline it.
func (m *AppendEntriesReply) equals(o *AppendEntriesReply) bool {
	return m.Index == o.Index && m.Round == o.Round && m.Term == o.Term && m.Success == o.Success &&
		m.ConflictTerm == o.ConflictTerm && m.ConflictIndex == o.ConflictIndex
}

// arena allocates values in chunks, so that many messages share an allocation. A chunk
// stays in memory as long as any message in it is referenced.
type arena[T any] struct{ chunk []T }

// The first chunk has 63 messages, which fill a page of 4 KiB except for the word that
// the allocator adds. Each further chunk is twice as large as the previous one, up to
// 1008 messages.
const (
	firstChunk   = 63
	largestChunk = 16 * firstChunk
)

// allocate returns a pointer to a new zero value. As a method, it would be compiled again in every
// package that imports this one.
func allocate[T any](a *arena[T]) *T {
	n := len(a.chunk)
	if n == cap(a.chunk) {
		a.chunk = make([]T, min(max(2*n, firstChunk), largestChunk))[:0]
		n = 0
	}
	a.chunk = a.chunk[:n+1]
	return &a.chunk[n]
}

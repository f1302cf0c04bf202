package raft

// The methods in this file add effects with less copying and allocation. Our own Raft uses them for speed. Other
// machines can use the simpler equivalents in effect.go.

// Each New method appends a zeroed element and returns a pointer for the caller to fill in, because copying elements
// would dominate the cost of a step.
//
// NewSave and NewApply clear a reused element field by field, because zeroing a large struct takes a runtime call in
// WebAssembly. TestReusedEffectsKeepNoOldData fails if they miss a field.

// NewSave appends an empty Save. The returned pointer is valid until the next append to Saves.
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

// NewApply appends an empty Apply. The returned pointer is valid until the next append to Applies.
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

// NewAppendEntries sends an empty, batch-allocated AppendEntries, and returns it for the caller to fill in. The pointer
// stays valid. The elements of Entries must not be modified afterwards.
func (e *Effects) NewAppendEntries(to ID, after SaveSeq) *AppendEntries {
	m := allocate(&e.appendRequests)
	e.Sends = append(e.Sends, Send{After: after, To: to, Msg: m})
	return m
}

// SendRequestVote is like [Effects.Send], but sends a batch-allocated copy of m.
func (e *Effects) SendRequestVote(to ID, after SaveSeq, m RequestVote) {
	p := allocate(&e.voteRequests)
	*p = m
	e.Send(to, after, p)
}

// SendRequestVoteReply is like [Effects.Send], but sends a batch-allocated copy of m.
func (e *Effects) SendRequestVoteReply(to ID, after SaveSeq, m RequestVoteReply) {
	p := allocate(&e.voteReplies)
	*p = m
	e.Send(to, after, p)
}

// SendAppendEntries is like [Effects.Send], but sends a batch-allocated copy of m. The elements of m.Entries must not
// be modified afterwards.
func (e *Effects) SendAppendEntries(to ID, after SaveSeq, m AppendEntries) {
	*e.NewAppendEntries(to, after) = m
}

// SendAppendEntriesReply is like [Effects.Send], but sends a batch-allocated copy of m. Followers often send identical
// replies, so it reuses the previous copy if that equals m.
func (e *Effects) SendAppendEntriesReply(to ID, after SaveSeq, m AppendEntriesReply) {
	k := len(e.appendReplies.chunk) - 1
	if k < 0 || !e.appendReplies.chunk[k].equals(&m) {
		*allocate(&e.appendReplies) = m
		k = len(e.appendReplies.chunk) - 1
	}
	e.Sends = append(e.Sends, Send{After: after, To: to, Msg: &e.appendReplies.chunk[k]})
}

// equals is like ==, but the compiler can inline it.
func (m *AppendEntriesReply) equals(o *AppendEntriesReply) bool {
	return m.Index == o.Index && m.Round == o.Round && m.Term == o.Term && m.Success == o.Success &&
		m.ConflictTerm == o.ConflictTerm && m.ConflictIndex == o.ConflictIndex
}

// arena allocates values in chunks, so that many messages share an allocation. A chunk
// stays in memory as long as any message in it is referenced.
type arena[T any] struct{ chunk []T }

// Chunks double in length from minChunkLen up to maxChunkLen. The first chunk's 63 messages fit in a 4 KiB page, with
// space left for the allocator's header.
const (
	minChunkLen = 63
	maxChunkLen = 16 * minChunkLen
)

// allocate returns a pointer to a new zero value. It isn't a method, because a method would be recompiled in every
// importing package.
func allocate[T any](a *arena[T]) *T {
	n := len(a.chunk)
	if n == cap(a.chunk) {
		a.chunk = make([]T, min(max(2*n, minChunkLen), maxChunkLen))[:0]
		n = 0
	}
	a.chunk = a.chunk[:n+1]
	return &a.chunk[n]
}

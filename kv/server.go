package kv

import "raftarium/raft"

// Server is the service's part of a server: a state machine on top of a consensus node.
// It proposes the operations of clients, applies committed entries, and replies. The
// rules of [raft.Machine] apply to it: no I/O, no clock, no random numbers.
//
// It has no disk of its own. After a crash, a new machine receives *ServerStart and then
// the whole log from index 1 in *Applied events. If a snapshot covers the beginning of
// the log, it receives *Restored and then the log after the snapshot.
type Server interface {
	Step(ev ServerEvent, out *ServerEffects)
	Clone() Server
	AppendState(b []byte) []byte
	// Inspect overwrites *st and reuses its slices.
	Inspect(st *ServerStatus)
}

// ServerImplementation creates the servers of a service.
type ServerImplementation struct {
	Name  string
	New   func() Server
	Rules []raft.Rule
}

// ServerEvent is an event of a server: *[ServerStart], *[ServerDeliver], *[Applied],
// *[Restored], *[Answered], *[SetReads] or *[SetRules].
type ServerEvent interface{ serverEvent() }

// ServerStart is the first event of a server.
type ServerStart struct {
	ID      raft.ID
	Without []string // names of the rules that are switched off
	// LogLimit is the size of applied entries, in bytes of [raft.Entry.Size], after which
	// the server requests a compaction of the log. 0 means never. A service without
	// compaction may ignore it.
	LogLimit int
	// Reads is the read mode until a SetReads. A service that supports only ReadsByLog
	// may ignore it.
	Reads Reads
	// Sessions is the maximum number of sessions (dissertation 6.3). It must be equal on
	// all servers. Clients then register with a [Register] entry in the log, whose index
	// identifies the session. A registration beyond the limit ends the least recently
	// used session: the one whose last command or registration has the lowest index. A
	// command of an ended session has no effect, and the reply is [Expired]. An [Expire]
	// ends only the session that it names. Clients retry registrations too: see
	// [ServerStatus].ReusesSessions.
	//
	// 0 means that clients do not register. The service then identifies each client by
	// its ClientID, from its first operation on and forever.
	Sessions int
}

// ServerDeliver hands over a client's request.
type ServerDeliver struct{ Req *Request }

// Applied hands over committed entries, in order and without a gap, starting at index 1
// or after the Restored index.
type Applied struct{ Entries []raft.Entry }

// Restored replaces all state that results from the log, including the sessions. State is
// the content of a [raft.Compact] for Index, from any server. A server must refuse
// invalid State (see ServerEffects.Refused).
type Restored struct {
	Index raft.Index
	State []byte // immutable
}

// Answered hands over the consensus node's answer to a proposal or a read.
type Answered struct{ Answer raft.Answer }

// SetReads changes the read mode for later Gets.
type SetReads struct{ Reads Reads }

// SetRules switches rules off, like [raft.SetRules]. It is an event of servers and of
// clients.
type SetRules struct{ Without []string }

func (*ServerStart) serverEvent()   {}
func (*ServerDeliver) serverEvent() {}
func (*Applied) serverEvent()       {}
func (*Restored) serverEvent()      {}
func (*Answered) serverEvent()      {}
func (*SetReads) serverEvent()      {}
func (*SetRules) serverEvent()      {}

// ServerEffects holds the requests of one step to the driver. It can be reused: call
// Reset, pass it to Step, then read it.
type ServerEffects struct {
	// Proposals go to the consensus node of the same server.
	Proposals []raft.Proposal
	// Reads go to the same node. Their handles differ from those of proposals.
	Reads []raft.Read
	// Replies go to the clients that they name.
	Replies []*Reply
	// Performed reports the effect of each applied command.
	Performed []Performed
	// Compacts go to the consensus node. They contain the state at the last applied
	// index, or at another index that this step has applied. Equal states have equal
	// encodings on all servers.
	Compacts []raft.Compact
	// Refused is the reason why the server refused the State of a Restored event, or
	// empty. The server then keeps its previous state.
	Refused string

	replies arena[Reply]
}

// Reset empties the lists and keeps their memory. Earlier replies stay valid. The lists
// keep references to the old elements until new ones overwrite them.
func (e *ServerEffects) Reset() {
	e.Proposals = e.Proposals[:0]
	e.Reads = e.Reads[:0]
	e.Replies = e.Replies[:0]
	e.Performed = e.Performed[:0]
	e.Compacts = e.Compacts[:0]
	e.Refused = ""
}

// NewReply appends an empty Reply and returns it. The caller fills it in. Replies share
// allocations.
func (e *ServerEffects) NewReply() *Reply {
	r := allocate(&e.replies)
	e.Replies = append(e.Replies, r)
	return r
}

// Reply appends a copy of r to the Replies. It is for code in which the cost of the copy
// does not matter. It is not inlined, to keep its callers small.
//
//go:noinline
func (e *ServerEffects) Reply(r Reply) { *e.NewReply() = r }

// NewPerformed appends an empty Performed and returns it. The caller fills it in before
// the next one is appended.
func (e *ServerEffects) NewPerformed() *Performed {
	e.Performed = append(e.Performed, Performed{})
	return &e.Performed[len(e.Performed)-1]
}

// arena allocates values in chunks, so that many requests or replies share an allocation.
// A chunk stays in memory as long as any value in it is referenced.
type arena[T any] struct{ chunk []T }

// The sizes of the first and the largest chunk, in values. Each chunk is twice as large
// as the previous one.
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

// Performed describes the effect of the command at Index. It stays on the server, for
// checkers and for display.
type Performed struct {
	Index     raft.Index
	Client    ClientID
	Seq       uint64
	Kind      Kind
	Duplicate bool // the operation had already taken effect, so the store did not change
	Expired   bool // the session has ended, so the store did not change
	Swapped   bool // the result of a CompareAndSwap, as in the Reply
	// Ended is the session that an Expire ended, or that a Register ended to make room.
	// It is 0 if there was none. EndedOf is the client of that session.
	Ended   raft.Index
	EndedOf ClientID
}

// ServerStatus describes the state of a server.
type ServerStatus struct {
	Applied  raft.Index
	Keys     []KeyValue // in increasing order of keys
	Sessions []Session  // in increasing order of clients, or of IDs for registered sessions
	// SessionLimit is the maximum number of sessions, or 0 if clients do not register.
	SessionLimit int
	// ReusesSessions declares that a repeated [Register] opens no further session. It counts
	// as a use of the existing one, which the reply names. A Register is repeated if a session
	// has its client and its nonce. With an empty nonce, the session must also have had no
	// operation yet, because a new client may have taken over the ID. The value is constant.
	ReusesSessions bool
	Waiting        []Waiter // requests whose entry is not applied yet, in order of index
	Reads          Reads    // read mode
	Reading        []Reader // pending Gets without a log entry, oldest first
	// LogBytes is the size of the entries applied since the last snapshot, in bytes. At
	// LogLimit, the server requests a compaction, or never if that is 0.
	LogBytes, LogLimit int
	// CompareAndSwap declares that the server executes each [CompareAndSwap] as a log entry,
	// and reports Swapped in Reply and Performed. Otherwise a driver must not deliver one.
	// The value is constant.
	CompareAndSwap bool
}

// Reset clears st and keeps the memory of its slices.
func (st *ServerStatus) Reset() {
	*st = ServerStatus{Keys: st.Keys[:0], Sessions: st.Sessions[:0], Waiting: st.Waiting[:0], Reading: st.Reading[:0]}
}

// KeyValue is a key with its value, which is immutable.
type KeyValue struct {
	Key   string
	Value []byte
}

// Session is the service's record of a client's operations (section 8; dissertation 6.3).
type Session struct {
	Client ClientID
	Seq    uint64 // highest sequence number of its operations that took effect
	// ID is the index of the entry that registered the session, and Used that of the last
	// entry that used it. The session with the lowest Used is the next to end. Both are 0
	// if clients do not register.
	ID, Used raft.Index
	// Lowest is the lowest sequence number that the client waits for, as far as the log
	// reveals it, or 0 for a client with one outstanding operation at a time. Kept lists
	// the operations from Lowest on that took effect, in increasing order and without
	// Seq. The server keeps their results until the client acknowledges them.
	Lowest uint64
	Kept   []uint64
}

// Waiter is a request whose entry is in the log but not applied yet.
type Waiter struct {
	Client ClientID
	Seq    uint64
	Index  raft.Index
	Term   raft.Term
}

// Reader is a pending Get without a log entry.
type Reader struct {
	Client ClientID
	Seq    uint64
	Key    string
	// Confirmed means that the consensus node has answered. The Get then waits until the
	// state includes the entries up to Index.
	Confirmed bool
	Index     raft.Index
}

package kv

import (
	"time"

	"raftarium/raft"
)

// Client is the client-side state machine. It sends each outstanding operation to the server that it believes is the
// leader, and retries until it gets a result. It must follow the same rules as a [raft.Machine].
//
// Applications don't step a Client. They call Put, Append and Get of a [Service], which is in service.go. Our own
// Client, with its retries, is in package kv/client.
type Client interface {
	Step(ev ClientEvent, out *ClientEffects)
	Clone() Client
	AppendState(b []byte) []byte
	// Inspect overwrites *st with the client's state.
	Inspect(st *ClientStatus)
}

// ClientImplementation creates clients.
type ClientImplementation struct {
	Name  string
	New   func() Client
	Rules []raft.Rule
}

// ClientEvent is an input to a client: *[ClientStart], *[Invoke], *[ClientDeliver], *[ClientTimerFired], *[SetServers]
// or *[SetRules]. A client may ignore the last two.
type ClientEvent interface{ clientEvent() }

// ClientStart is the first event that a client receives.
type ClientStart struct {
	ID      ClientID  // must be unique; see the package documentation
	Servers []raft.ID // servers that the client may contact, in increasing order
	Timing  ClientTiming
	Without []string
	// Sessions is true if clients must register a session. The client registers before
	// its first operation, and again after its session has expired.
	Sessions bool
	// Window is the maximum number of outstanding operations. 0 means 1.
	Window int
	// Nonce distinguishes this client from any other, past or present, with the same ID. It's sent as the Value of each
	// [Register], and may be empty; see [ServerStatus.ReusesSessions].
	Nonce string
}

// ClientTiming holds the durations of a client's timers.
type ClientTiming struct {
	// Timeout is how long a client waits for a reply before retrying.
	Timeout time.Duration
	// Backoff is the delay before retrying after a rejection with no leader hint.
	Backoff time.Duration
}

// DefaultClientTiming suits latencies of up to about 10 ms.
//
// Don't change it: a saved run doesn't record these values, so it would replay differently, and so would the lessons.
var DefaultClientTiming = ClientTiming{Timeout: 150 * time.Millisecond, Backoff: 10 * time.Millisecond}

// Invoke starts an operation. The driver must keep at most [ClientStart.Window] operations outstanding.
type Invoke struct{ Op Op }

// ClientDeliver carries a server's reply. Replies may be delayed or duplicated.
type ClientDeliver struct {
	From  raft.ID
	Reply *Reply
}

// ClientTimerFired reports that the timer with this key expired.
type ClientTimerFired struct{ Key int }

// SetServers updates the client's server list after a membership change. Servers is in increasing order.
type SetServers struct{ Servers []raft.ID }

func (*ClientStart) clientEvent()      {}
func (*SetServers) clientEvent()       {}
func (*Invoke) clientEvent()           {}
func (*ClientDeliver) clientEvent()    {}
func (*ClientTimerFired) clientEvent() {}
func (*SetRules) clientEvent()         {}

// ClientEffects collects the output of one client step. Call Reset to reuse it.
type ClientEffects struct {
	// Timers sets or cancels timers, in order. Setting a running timer restarts it.
	Timers []ClientTimer
	Sends  []ClientSend
	// Done reports completed operations, at most one per step.
	Done []Result

	requests arena[Request]
}

// Reset empties the slices but keeps their capacity, so old elements stay reachable until they're overwritten. Requests
// from earlier steps remain valid.
func (e *ClientEffects) Reset() {
	e.Timers = e.Timers[:0]
	e.Sends = e.Sends[:0]
	e.Done = e.Done[:0]
}

// NewRequest adds an empty, batch-allocated Request to Sends, and returns it for the caller to fill in.
func (e *ClientEffects) NewRequest(to raft.ID) *Request {
	r := allocate(&e.requests)
	e.Sends = append(e.Sends, ClientSend{To: to, Req: r})
	return r
}

// Send sends a copy of r to the given server.
func (e *ClientEffects) Send(to raft.ID, r Request) { *e.NewRequest(to) = r }

// ClientTimer sets or cancels one of a client's timers. The driver picks a random duration between Min and Max,
// inclusive.
type ClientTimer struct {
	Cancel   bool
	Min, Max time.Duration
	// Key identifies the timer, from 0 to Window. Each outstanding operation can have its
	// own timer, and so can a registration.
	Key int
}

// ClientSend asks the driver to send a request to a server.
type ClientSend struct {
	To  raft.ID
	Req *Request
}

// Result describes a completed operation.
type Result struct {
	Seq   uint64
	Value []byte     // the value that a Get read; must not be modified
	Index raft.Index // see [Reply.Index]
	Tries uint32     // number of requests sent for the operation
	// Expired is true if the session ended before a reply arrived. The operation may have
	// taken effect, but at most once (dissertation 6.3).
	Expired bool
	Swapped bool // see [Reply.Swapped]
}

// ClientStatus describes the state of a client.
type ClientStatus struct {
	ID      ClientID
	Busy    bool    // an operation is outstanding
	Op      Op      // the outstanding operation, or the last one
	Seq     uint64  // its sequence number
	Try     uint32  // current attempt number, starting at 1
	Server  raft.ID // target of the current attempt
	Resting bool    // the client is backing off after a rejection
	Refused bool    // the rejection's status was Busy
	// Session is the client's session ID, or 0 if it has none. Registration is the pending Register request; its Seq is
	// 0 if there is none.
	Session      raft.Index
	Registration Outstanding
	// Window is the maximum number of outstanding operations. Outstanding lists them in Seq order, and the fields from
	// Op to Refused mirror its first element. The next Inspect overwrites the slice.
	Window      int
	Outstanding []Outstanding
	// CompareAndSwap declares that the client sends Op.Old and reports Result.Swapped. If it's false, the driver must
	// not invoke a [CompareAndSwap]. It never changes.
	CompareAndSwap bool
}

// Outstanding describes an operation that is still awaiting its result.
type Outstanding struct {
	Op      Op
	Seq     uint64
	Try     uint32     // attempt number; 0 while waiting for a session
	Server  raft.ID    // target of the current attempt
	Session raft.Index // the session that its requests use
	Resting bool
	Refused bool
}

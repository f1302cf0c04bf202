package kv

import (
	"time"

	"raftarium/raft"
)

// Client is the state machine of a client. It has one or more operations outstanding,
// guesses the leader, and retries until a reply arrives. The rules of [raft.Machine]
// apply to it.
type Client interface {
	Step(ev ClientEvent, out *ClientEffects)
	Clone() Client
	AppendState(b []byte) []byte
	// Inspect overwrites *st.
	Inspect(st *ClientStatus)
}

// ClientImplementation creates clients.
type ClientImplementation struct {
	Name  string
	New   func() Client
	Rules []raft.Rule
}

// ClientEvent is an event of a client: *[ClientStart], *[Invoke], *[ClientDeliver],
// *[ClientTimerFired], *[SetServers] or *[SetRules]. A client may ignore the last two.
type ClientEvent interface{ clientEvent() }

// ClientStart is the first event of a client.
type ClientStart struct {
	ID      ClientID  // never used before: see the package documentation
	Servers []raft.ID // servers that the client may ask, in increasing order
	Timing  ClientTiming
	Without []string
	// Sessions is true if clients must register a session. The client registers before
	// its first operation, and again after its session has expired.
	Sessions bool
	// Window is the maximum number of outstanding operations. 0 means 1.
	Window int
	// Nonce distinguishes this client from all others that had or have its ID. The client
	// sends it as the Value of each [Register]. It may be empty: see
	// [ServerStatus].ReusesSessions.
	Nonce string
}

// ClientTiming holds the durations of a client's timers.
type ClientTiming struct {
	// Timeout is the time after which a client retries a request without a reply.
	Timeout time.Duration
	// Backoff is the delay of a retry after a refusal that names no leader.
	Backoff time.Duration
}

// DefaultClientTiming suits latencies of up to about 10 ms.
var DefaultClientTiming = ClientTiming{Timeout: 150 * time.Millisecond, Backoff: 10 * time.Millisecond}

// Invoke starts an operation. The driver must not exceed ClientStart.Window.
type Invoke struct{ Op Op }

// ClientDeliver hands over a reply. Replies can be delayed and duplicated.
type ClientDeliver struct {
	From  raft.ID
	Reply *Reply
}

// ClientTimerFired reports that the timer with this key expired.
type ClientTimerFired struct{ Key int }

// SetServers replaces the list of servers that the client may ask, in increasing order,
// after a membership change.
type SetServers struct{ Servers []raft.ID }

func (*ClientStart) clientEvent()      {}
func (*SetServers) clientEvent()       {}
func (*Invoke) clientEvent()           {}
func (*ClientDeliver) clientEvent()    {}
func (*ClientTimerFired) clientEvent() {}
func (*SetRules) clientEvent()         {}

// ClientEffects holds the requests of one step to the driver. It can be reused.
type ClientEffects struct {
	// Timers sets or cancels timers, in order. Setting a timer replaces the one that
	// runs.
	Timers []ClientTimer
	Sends  []ClientSend
	// Done reports finished operations, at most one for each step.
	Done []Result

	requests arena[Request]
}

// Reset empties the lists and keeps their memory. Earlier requests stay valid. The lists
// keep references to the old elements until new ones overwrite them.
func (e *ClientEffects) Reset() {
	e.Timers = e.Timers[:0]
	e.Sends = e.Sends[:0]
	e.Done = e.Done[:0]
}

// NewRequest appends a ClientSend with an empty Request and returns the request, which
// the caller fills in. Requests share allocations.
func (e *ClientEffects) NewRequest(to raft.ID) *Request {
	r := allocate(&e.requests)
	e.Sends = append(e.Sends, ClientSend{To: to, Req: r})
	return r
}

// Send appends a ClientSend of a copy of r. The copies share allocations.
func (e *ClientEffects) Send(to raft.ID, r Request) { *e.NewRequest(to) = r }

// ClientTimer sets or cancels a timer of a client. The driver draws the duration between
// Min and Max, both inclusive.
type ClientTimer struct {
	Cancel   bool
	Min, Max time.Duration
	// Key identifies the timer, from 0 to Window. Each outstanding operation can have its
	// own timer, and so can a registration.
	Key int
}

// ClientSend requests the transmission of a request to a server.
type ClientSend struct {
	To  raft.ID
	Req *Request
}

// Result is the result of an operation.
type Result struct {
	Seq   uint64
	Value []byte     // of a Get; immutable
	Index raft.Index // see [Reply]
	Tries uint32     // number of requests sent for the operation
	// Expired is true if the session ended before a reply arrived. The operation may have
	// taken effect, but at most once (dissertation 6.3).
	Expired bool
	Swapped bool // of a CompareAndSwap: see [Reply]
}

// ClientStatus describes the state of a client.
type ClientStatus struct {
	ID      ClientID
	Busy    bool    // an operation is outstanding
	Op      Op      // the outstanding operation, or the last one
	Seq     uint64  // its sequence number
	Try     uint32  // number of the current try, from 1
	Server  raft.ID // receiver of the current try
	Resting bool    // the client waits before it retries a refused request
	Refused bool    // the refusal had the status Busy
	// Session is the client's session, 0 if it has none. Registration is the outstanding
	// request for one; its Seq is 0 if there is none.
	Session      raft.Index
	Registration Outstanding
	// Window is the maximum number of outstanding operations. Outstanding lists the
	// current ones in increasing order of Seq; the first also fills the fields from Op to
	// Refused. The next Inspect overwrites the list.
	Window      int
	Outstanding []Outstanding
	// CompareAndSwap declares that the client sends Op.Old and reports Result.Swapped.
	// Otherwise a driver must not invoke a [CompareAndSwap]. The value is constant.
	CompareAndSwap bool
}

// Outstanding is an operation without a result yet.
type Outstanding struct {
	Op      Op
	Seq     uint64
	Try     uint32     // 0 before the first request, while there is no session
	Server  raft.ID    // receiver of the current try
	Session raft.Index // session of the requests
	Resting bool
	Refused bool
}

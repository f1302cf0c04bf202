package probe

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// try is one RPC of an operation. It is guarded by mu. Other RPCs have a nil try, whose methods
// do nothing.
type try struct {
	op             *operation
	number, server int
	handler        *life // while the handler runs
	index          int   // of its last entry
	start          site  // of the call of Start
	overtakable    bool  // its handler is to be delayed when it holds no lock
}

// These variables are guarded by mu.
var (
	handlers     []*try              // those that run
	handlerSites = map[string]site{} // by the name of the RPC
	overtaking   bool
	// proposed, if set, is called for each entry that the service appends.
	proposed func(*try)
)

// serverNumber returns the number of the server that an end leads to, or None. The caller holds mu.
func (e *ClientEnd) serverNumber() int {
	if len(lives) == 0 || !lives[0].observed {
		return tape.None
	}
	return slices.IndexFunc(lives[0].peers, func(p *ClientEnd) bool { return p.address() == e.address() })
}

// beginTry records a request of the calling goroutine's operation, if it has one. The caller holds mu.
func (e *ClientEnd) beginTry(args reflect.Value, at site) *try {
	op, server := acting().currentOperation(), e.serverNumber()
	if task.Sharded {
		server = e.shardServer(op, args)
	}
	if server == tape.None {
		return nil
	}
	e.clerk = acting().clerk
	e.peer = server % tape.MaxServers
	if op == nil {
		return nil
	}
	op.spring(job.LoseRequest)
	op.tries++
	if e.target() == nil {
		op.cutOff = now()
		if task.Single {
			lastFault = now()
		}
	}
	t := &try{op: op, number: op.tries, server: server}
	t.record(tape.Request, fieldsText(args), at.String())
	return t
}

func (t *try) identity() *tape.Operation {
	if t == nil {
		return &tape.Operation{Client: tape.None}
	}
	return &tape.Operation{Client: t.op.call.Client, Seq: t.op.call.Seq, Try: t.number}
}

func (t *try) record(kind tape.Kind, text, at string) {
	if t != nil {
		emit(tape.Event{Kind: kind, Server: t.server, Op: t.identity(), Text: text, Site: at})
	}
}

// backoff returns the additional latency of a try. Many clerks retry without a pause, and would
// fill the tape while there is no leader. The course's tests keep their timing until they hang.
func (t *try) backoff() time.Duration {
	switch {
	case t == nil:
		return 0
	case task.Course && now()-t.op.began < progressBound:
		return t.op.lock.backoff()
	}
	return t.op.lock.backoff() + time.Duration(min(t.number/4, 20))*time.Millisecond
}

func (t *try) arrive(l *life, method string) {
	if t != nil && l.visible() {
		t.handler = l
		handlers = append(handlers, t)
		if task.Sharded {
			t.server = l.member // a new group may have got the name
		}
		t.record(tape.RequestArrives, "", handlerSites[method].String())
		t.op.spring(job.LoseReply)
	}
}

func (t *try) reply(v reflect.Value) {
	if t == nil {
		return
	}
	if t.handler.visible() {
		t.record(tape.Reply, fieldsText(v), "")
	}
	t.handler = nil
	handlers = slices.DeleteFunc(handlers, func(h *try) bool { return !h.handler.visible() })
}

// Propose is called before Start. The results of Start go to the returned function.
func Propose(raft, command any) func(index, term int, leads bool) {
	return func(index, term int, leads bool) {
		found, _ := byRaft.Load(raft)
		l, _ := found.(*life)
		if !leads || !l.visible() || !task.Service || l.member >= tape.MaxServers && !task.Sharded { // see oneHistory
			return
		}
		at := caller(1)
		mu.Lock()
		t := proposer(l, reflect.ValueOf(command))
		o := t.identity()
		o.Index, o.Term = index, term
		emit(tape.Event{Kind: tape.Propose, Server: l.member, Op: o, Text: commandText(reflect.ValueOf(command)), Site: at.String()})
		if t != nil {
			t.index, t.start, t.overtakable = index, at, overtaking
		}
		if proposed != nil {
			proposed(t)
		}
		mu.Unlock()
		awaitOvertaking()
	}
}

// proposer returns the try for which the calling goroutine appends a command, or nil. If a
// worker does this for the handlers, the command must have the key and the value of exactly one.
func proposer(l *life, command reflect.Value) (found *try) {
	if t := acting().try; t != nil && t.handler == l {
		return t
	}
	fields := "," + describe(command, 0) + ","
	has := func(s string) bool { return s == "" || strings.Contains(fields, ","+s+",") }
	for _, t := range handlers {
		if t.handler == l && t.index == 0 && has(t.op.call.Key) && has(t.op.call.Value) {
			if found != nil {
				return nil
			}
			found = t
		}
	}
	return found
}

// awaitOvertaking may delay a handler that has called Start and holds no lock, until its entry is
// applied. It does so once for each operation, so that a service can recover by a retry.
func awaitOvertaking() {
	a := acting()
	if a.try == nil || racing || task.Course || a.life.held.Load() > 0 {
		return
	}
	defer locked()()
	t, began := a.try, now()
	if !t.overtakable || t.op.overtaken {
		return
	}
	t.op.overtaken = true
	record := func() {
		if a.life.visible() {
			emit(tape.Event{Kind: tape.Stall, Server: t.server, N: int((now() - began).Microseconds()), Site: t.start.String(), Text: job.AfterStart})
		}
	}
	record()
	for applied := false; !applied && now()-began < longestStall; {
		applied = a.life.offered >= t.index // the service gets one more interval to take the entry
		mu.Unlock()
		time.Sleep(10 * time.Millisecond)
		mu.Lock()
	}
	record()
}

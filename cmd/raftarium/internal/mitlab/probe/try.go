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
	op              *operation
	number, server  int
	handler         *incarnation // while the handler runs
	index           int          // of its last entry
	startSite       site         // of the call of Start
	delayAfterStart bool         // its handler is to be delayed when it holds no lock
}

// These variables are guarded by mu.
var (
	handlers      []*try              // those that run
	handlerSites  = map[string]site{} // by the name of the RPC
	delayHandlers bool
	// proposed, if set, is called for each entry that the service appends.
	onStart func(*try)
)

// unshardedReceiver returns the number of the server that an end leads to, or None. The caller holds mu.
func (e *ClientEnd) unshardedReceiver() int {
	if len(incarnations) == 0 || !incarnations[0].fitsOnTape {
		return tape.None
	}
	return slices.IndexFunc(incarnations[0].peers, func(p *ClientEnd) bool { return p.address() == e.address() })
}

// beginTry records a request of the calling goroutine's operation, if it has one. The caller holds mu.
func (e *ClientEnd) beginTry(args reflect.Value, at site) *try {
	op, server := currentOwner().currentOperation(), e.unshardedReceiver()
	if thisJob.Sharded {
		server = e.shardedReceiver(op, args)
	}
	if server == tape.None {
		return nil
	}
	e.clerk = currentOwner().clerk
	e.receiverID = server % tape.MaxServers
	if op == nil {
		return nil
	}
	op.triggerPlannedLoss(job.LoseRequest)
	op.tries++
	if e.reachableServer() == nil {
		op.lastUnreachable = now()
		if thisJob.Single {
			lastFault = now()
		}
	}
	t := &try{op: op, number: op.tries, server: server}
	t.record(tape.Request, fieldsText(args), at.String())
	return t
}

func (t *try) tapeID() *tape.Operation {
	if t == nil {
		return &tape.Operation{Client: tape.None}
	}
	return &tape.Operation{Client: t.op.call.Client, Seq: t.op.call.Seq, Try: t.number}
}

func (t *try) record(kind tape.Kind, text, at string) {
	if t != nil {
		emit(tape.Event{Kind: kind, Server: t.server, Op: t.tapeID(), Text: text, Site: at})
	}
}

// backoff returns the additional latency of a try. Many clerks retry without a pause, and would
// fill the tape while there is no leader. The course's tests keep their timing until they hang.
func (t *try) backoff() time.Duration {
	switch {
	case t == nil:
		return 0
	case thisJob.Course && now()-t.op.began < progressBound:
		return t.op.lockCall.backoff()
	}
	return t.op.lockCall.backoff() + time.Duration(min(t.number/4, 20))*time.Millisecond
}

func (t *try) recordArrival(l *incarnation, method string) {
	if t != nil && l.isRecorded() {
		t.handler = l
		handlers = append(handlers, t)
		if thisJob.Sharded {
			t.server = l.globalID // a new group may have got the name
		}
		t.record(tape.RequestArrives, "", handlerSites[method].String())
		t.op.triggerPlannedLoss(job.LoseReply)
	}
}

func (t *try) recordReply(v reflect.Value) {
	if t == nil {
		return
	}
	if t.handler.isRecorded() {
		t.record(tape.Reply, fieldsText(v), "")
	}
	t.handler = nil
	handlers = slices.DeleteFunc(handlers, func(h *try) bool { return !h.handler.isRecorded() })
}

// Propose is called before Start. The results of Start go to the returned function.
func Propose(raft, command any) func(index, term int, leads bool) {
	return func(index, term int, leads bool) {
		found, _ := byRaft.Load(raft)
		l, _ := found.(*incarnation)
		if !leads || !l.isRecorded() || !thisJob.Service || l.globalID >= tape.MaxServers && !thisJob.Sharded { // see oneHistory
			return
		}
		at := caller(1)
		mu.Lock()
		t := proposingTry(l, reflect.ValueOf(command))
		o := t.tapeID()
		o.Index, o.Term = index, term
		emit(tape.Event{Kind: tape.Propose, Server: l.globalID, Op: o, Text: commandText(reflect.ValueOf(command)), Site: at.String()})
		if t != nil {
			t.index, t.startSite, t.delayAfterStart = index, at, delayHandlers
		}
		if onStart != nil {
			onStart(t)
		}
		mu.Unlock()
		delayUntilApplied()
	}
}

// proposingTry returns the try for which the calling goroutine appends a command, or nil. If a
// worker does this for the handlers, the command must have the key and the value of exactly one.
func proposingTry(l *incarnation, command reflect.Value) (found *try) {
	if t := currentOwner().try; t != nil && t.handler == l {
		return t
	}
	fields := "," + valueText(command, 0) + ","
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

// delayUntilApplied may delay a handler that has called Start and holds no lock, until its entry is
// applied. It does so once for each operation, so that a service can recover by a retry.
func delayUntilApplied() {
	a := currentOwner()
	if a.try == nil || raceDetectorOn || thisJob.Course || a.incarnation.locksHeld.Load() > 0 {
		return
	}
	defer locked()()
	t, began := a.try, now()
	if !t.delayAfterStart || t.op.delayedAfterStart {
		return
	}
	t.op.delayedAfterStart = true
	record := func() {
		if a.incarnation.isRecorded() {
			emit(tape.Event{Kind: tape.Stall, Server: t.server, N: int((now() - began).Microseconds()), Site: t.startSite.String(), Text: job.AfterStart})
		}
	}
	record()
	for applied := false; !applied && now()-began < longestStall; {
		applied = a.incarnation.lastSentIndex >= t.index // the service gets one more interval to take the entry
		mu.Unlock()
		time.Sleep(10 * time.Millisecond)
		mu.Lock()
	}
	record()
}

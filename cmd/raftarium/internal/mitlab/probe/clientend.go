package probe

import (
	"reflect"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// ClientEnd is a connection from a client or a Raft to one server. It is guarded by mu.
type ClientEnd struct {
	net        *Network
	serverName any
	enabled    bool
	rng        // decides its calls' losses and latencies

	sender     *incarnation // the Raft whose Make received it, or nil for a client
	clerk      *clerk       // the clerk that uses it, if known
	receiverID int          // its server's ID within the group; valid if sender or clerk is set

	lastRequest *requestTiming // sender's latest request on this end, or nil
	late        lateRequests
}

// Call sends a request and waits for the reply, returning false if none arrives. stacks.go matches this method by name.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	return e.roundTrip(method, args, reply, caller(0), false)
}

// roundTrip implements Call. It takes the student's call site. duplicate marks a copy of an earlier request that the
// network injects, which has no call site.
func (e *ClientEnd) roundTrip(method string, args, reply any, at site, duplicate bool) bool {
	currentServer().blockIfPausedOrCrashed(true)
	sentFilled := holdsValues(reply)
	copied, size := clone(reflect.ValueOf(args))
	c := &call{ClientEnd: e, method: method, args: copied, messageNumber: tape.None, result: make(chan reflect.Value, 1)}

	mu.Lock()
	e.net.requests++
	e.net.bytes += int64(size)
	if e.sender != nil {
		c.request = readRequest(method, copied)
		commands.noteRequest(&c.request, copied)
		e.sender.mayHaveChanged.Store(true)
	} else if thisJob.Service {
		c.attempt = e.beginAttempt(copied, at)
		c.ofOperation = currentOwner().currentOperation() != nil
	}
	afterStep(func() { c.send(at, duplicate) })
	mu.Unlock()

	result := <-c.result
	currentServer().blockIfPausedOrCrashed(true)
	if !result.IsValid() {
		return false
	}
	if holdsValues(reply) {
		warnOfFilledReply(sentFilled, at)
	}
	transfer(result, reflect.ValueOf(reply))
	return true
}

// holdsValues reports whether a reply variable differs from an empty one.
func holdsValues(reply any) bool {
	v := deref(reflect.ValueOf(reply))
	if !v.IsValid() || v.IsZero() {
		return false
	}
	// Comparing as text ignores harmless differences, such as an empty slice instead of nil.
	return fieldsText(v) != fieldsText(reflect.Zero(v.Type()))
}

// warnOfFilledReply warns that a reply variable holds values when the reply arrives, as the course's labgob does. gob
// omits zero values, so the old ones could survive. sentFilled says whether it held values when the Call began.
func warnOfFilledReply(sentFilled bool, at site) {
	mu.Lock()
	defer mu.Unlock()
	if sentFilled {
		warn("reused reply", "Your code sent an RPC with a reply variable that already held values. "+
			"If the handler sets a field to false, 0 or \"\", the field keeps its old value. "+
			"Give each RPC an empty reply: declare a new variable, and set none of its fields.", at.String())
		return
	}
	warn("reply changed during Call", "A reply variable was changed while its Call was still running. "+
		"Either your code set one of its fields, for example after a timeout, or another Call uses the same variable. "+
		"When the reply arrives, Call writes it into that variable, so the values can get mixed up. "+
		"Give each RPC its own reply variable, and don't read or write it until Call returns.", at.String())
}

// Forward exists so that the tester compiles. In the course, it passes an RPC from a server's process to the network.
// Here the servers use their ends directly, so calling Forward ends the run.
func (e *ClientEnd) Forward(method string, _ []byte) ([]byte, bool) {
	Refuse("The tester forwards " + method + " from another process, which `lab` doesn't support.")
	return nil, false
}

// address returns the address that e connects to. The caller holds mu.
func (e *ClientEnd) address() address { return address{e.net, e.serverName} }

// reachableServer returns the server that a request would reach now, or nil. The caller holds mu.
func (e *ClientEnd) reachableServer() *Server {
	senderCrashed := e.sender != nil && e.sender.crashed.Load()
	clerkCutOff := e.clerk != nil && inSet(e.clerk.unreachable, e.receiverID)
	if !e.enabled || e.net.closed || senderCrashed || clerkCutOff {
		return nil
	}
	return e.net.servers[e.serverName]
}

// beginAttempt records a client request as an attempt at the calling goroutine's operation. It returns nil if there is no
// operation or the receiver is unknown. Whenever the receiver is known, it also sets e.clerk and e.receiverID for
// reachableServer. The caller holds mu.
func (e *ClientEnd) beginAttempt(args reflect.Value, at site) *attempt {
	op := currentOwner().currentOperation()
	server := e.unshardedReceiver()
	if thisJob.Sharded {
		server = e.shardedReceiver(op, args)
	}
	if server == tape.None {
		return nil
	}
	// A clerk's faults also apply to requests outside operations, such as MakeClerk's.
	e.clerk = currentOwner().clerk
	_, e.receiverID = splitGlobalID(server)
	if op == nil {
		return nil
	}

	op.triggerPlannedLoss(job.LoseRequest)
	op.attempts++
	if e.reachableServer() == nil {
		op.lastUnreachable = now()
		if thisJob.Single { // the other clerks may be waiting for a Lock that this one holds
			servers.lastFault = now()
		}
	}
	t := &attempt{op: op, number: op.attempts, server: server}
	t.record(tape.Request, fieldsText(args), at.String())
	return t
}

// unshardedReceiver returns the ID of the server that e connects to, or None if it isn't in the first Raft group. The
// caller holds mu.
func (e *ClientEnd) unshardedReceiver() int {
	if len(servers.incarnations) == 0 || !servers.incarnations[0].fitsOnTape {
		return tape.None
	}
	peers := servers.incarnations[0].peers
	return slices.IndexFunc(peers, func(peer *ClientEnd) bool { return peer.address() == e.address() })
}

// shardedReceiver returns the global ID of the server that e connects to, or None if no server has ever run there. It
// also returns None if the request doesn't contain op's key, since that means a configuration query rather than an
// attempt. The caller holds mu.
func (e *ClientEnd) shardedReceiver(op *operation, args reflect.Value) int {
	if op == nil || !strings.Contains(fieldsText(args), job.Quote(op.call.Key)) {
		return tape.None
	}
	for _, inc := range slices.Backward(servers.incarnations) {
		if inc.fitsOnTape && inc.address == e.address() {
			return inc.globalID
		}
	}
	return tape.None
}

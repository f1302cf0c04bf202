package probe

import (
	"reflect"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// An RPC passes through these functions:
//
//	roundTrip        in the sender's goroutine: copies the arguments, and waits for the result
//	send             in the scheduler: drops the request, or sets a timer for its arrival
//	deliver          in the scheduler: starts a goroutine for the handler
//	handle           in that goroutine: calls the student's handler
//	sendReply        in the scheduler: drops the reply, or sets a timer for its arrival
//	deliverReply     in the scheduler: gives the reply to the waiting sender
//
// If the request or the reply is lost, failAfter ends the sender's wait instead.

// call is an RPC in progress. It is guarded by mu.
type call struct {
	*ClientEnd
	method string
	args   reflect.Value      // a pointer to the receiver's copy
	result chan reflect.Value // gets the reply, or the zero Value if the call fails
	// handled means that the handler has returned, or that watchServer has stopped waiting for it.
	handled bool

	// These fields are for an RPC between the servers of a Raft group.
	request       tape.Message
	messageNumber int               // of the request on the tape, or None
	handlerCall   *openCall         // nil until the handler starts
	timing        *requestTiming    // nil until the request is on the tape
	snapshot      *snapshotTransfer // of an InstallSnapshot, or nil

	// These fields are for the RPC of a client.
	try         *try // nil if the probe does not follow this request
	ofOperation bool // the sender works for an operation of a clerk
}

// Call sends a request and waits for its reply. It returns false if none arrives. stacks.go has the name
// of this method.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	return e.roundTrip(method, args, reply, caller(0), false)
}

// roundTrip implements Call. at is the place of the call in the student's code. duplicate marks a copy of an
// earlier request, which the network makes and which has no such place.
func (e *ClientEnd) roundTrip(method string, args, reply any, at site, duplicate bool) bool {
	currentServer().blockIfPausedOrCrashed(true)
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
		c.try = e.beginTry(copied, at)
		c.ofOperation = currentOwner().currentOperation() != nil
	}
	afterStep(func() { c.send(at, duplicate) })
	mu.Unlock()

	result := <-c.result
	currentServer().blockIfPausedOrCrashed(true)
	if !result.IsValid() {
		return false
	}
	warnOfReuse(deref(reflect.ValueOf(reply)), at)
	transfer(result, reflect.ValueOf(reply))
	return true
}

// warnOfReuse warns of a reply variable that already has values, as the course's labgob does. gob omits
// zero values, so these would not overwrite the old ones.
func warnOfReuse(reply reflect.Value, at site) {
	if !reply.IsValid() || reply.IsZero() {
		return
	}
	mu.Lock()
	defer mu.Unlock()
	// The texts are equal for harmless differences, such as an empty slice instead of nil.
	if fieldsText(reply) != fieldsText(reflect.Zero(reply.Type())) {
		warn("reused reply", "The reply variable of an RPC already has values. A field keeps its old value if the handler sends false, 0 or \"\".", at.String())
	}
}

// failAfter lets the sender's Call return false after baseLatency plus d. The caller holds mu.
func (c *call) failAfter(d time.Duration) {
	afterDelay(baseLatency+d, func() { c.finish(reflect.Value{}) })
}

// finish lets the sender's Call return with a reply, or with the zero Value for a failure. The caller holds mu.
func (c *call) finish(reply reflect.Value) {
	if c.timing != nil {
		c.timing.returned = now()
		c.timing.answered = reply.IsValid()
	}
	c.result <- reply
}

// drawLoss decides at random whether the network loses the request or the reply. The caller holds mu.
func (c *call) drawLoss() bool { return c.draw(1e6) < c.net.lossPerMillion }

// send decides the fate of the request, and records it. at and duplicate are as in roundTrip.
// The caller holds mu.
func (c *call) send(at site, duplicate bool) {
	extraLatency := c.upTo(baseLatency+c.net.maxDelay) + c.addedLatency()
	switch {
	case c.reachableServer() == nil:
		c.failAfter(c.upTo(c.net.timeout))
	case c.drawLoss() || c.net.replyHold.dropsRequestsOf(c.sender):
		c.failAfter(extraLatency)
	default:
		latency := baseLatency + extraLatency
		c.request.Latency = int(latency.Microseconds())
		afterDelay(latency, c.deliver)
	}

	if c.sender.isRecorded() {
		source := tape.Copy
		if !duplicate {
			source = at.String()
			c.noteRequest(at)
		}
		c.messageNumber = recordSend(c.sender, c.receiverID, &c.request, source)
	}
}

// noteRequest notes the facts about a request between two servers that can later explain a failure. The caller holds mu.
func (c *call) noteRequest(at site) {
	c.noteTiming(at)
	if c.mayBePreVote() {
		emit(tape.Event{Kind: tape.Remark, Server: c.sender.globalID, Text: job.ExtraRemark})
	}
	switch c.request.RPC {
	case tape.AppendEntries:
		c.sender.recordNextIndexSite(c.receiverID)
	case tape.InstallSnapshot:
		c.sender.recordNextIndexSite(c.receiverID)
		c.snapshot = c.snapshotTransfer(at)
	}
}

// postponeIfPaused reports whether the receiver of a message is paused. If so, it lets the scheduler call
// retry a little later. receiver may be nil. The caller holds mu.
func postponeIfPaused(receiver *incarnation, retry func()) bool {
	if receiver == nil || receiver.paused.Load() == nil {
		return false
	}
	afterDelay(10*time.Millisecond, retry)
	return true
}

// deliver starts the handler of a request that arrives, if its server is still reachable. The caller holds mu.
func (c *call) deliver() {
	server := c.reachableServer()
	if server == nil {
		c.failAfter(c.upTo(shortTimeout))
		return
	}
	receiver := incarnationAt(c.address()) // nil for a server that the probe has not seen start
	if postponeIfPaused(receiver, c.deliver) {
		return
	}

	server.requests++
	c.try.recordArrival(receiver, c.method)
	c.recordHandler(receiver)
	recordDelivery(receiver, c.messageNumber)
	if receiver != nil {
		receiver.writeSites[job.OK] = site{} // the reply must not get the line of an earlier handler
		if c.snapshot != nil {
			receiver.lastInstall = c.snapshot
		}
		// The handler of a client's request may rightly wait for a commit, so it is no sign of a deadlock.
		if c.sender != nil {
			c.handlerCall = receiver.beginCall("the handler of " + c.method)
		}
	}

	go c.handle(server, receiver)
	// This is afterStep without its wakeScheduler, because the scheduler itself is the caller.
	scheduler.due = append(scheduler.due, func() { c.watchServer(server) })
}

// recordHandler records the handler of a request that brings its receiver a newer term, because that handler may fail
// to adopt it. receiver may be nil. The caller holds mu.
func (c *call) recordHandler(receiver *incarnation) {
	if !receiver.isRecorded() || c.messageNumber == tape.None {
		return
	}
	if state := receiver.reader.last; state != nil && state.Term >= 0 && c.request.Term > state.Term {
		emit(tape.Event{Kind: tape.Remark, Server: receiver.globalID, Text: job.HandlerRemark + servers.handlerSites[c.method].String()})
	}
}

// watchServer polls while the handler is blocked, and fails the call if its server becomes unreachable.
// The caller holds mu.
func (c *call) watchServer(server *Server) {
	if c.handled {
		return
	}
	if c.reachableServer() != server {
		c.handled = true
		c.failAfter(0)
		return
	}
	afterDelay(shortTimeout, func() { c.watchServer(server) })
}

// handle calls the student's handler in a new goroutine, which belongs to the receiver. receiver may be nil.
func (c *call) handle(server *Server, receiver *incarnation) {
	receiver.adoptGoroutine()
	if receiver != nil && c.try != nil {
		owner := &goroutineOwner{labels: receiver.owner.labels, incarnation: receiver, try: c.try}
		owner.adoptGoroutine()
	}
	began := now()
	reply, size := clone(server.dispatch(c.method, c.args))

	mu.Lock()
	defer mu.Unlock()
	alreadyFailed := c.handled
	c.handled = true
	var resultSite site // the line that has set voteGranted or success
	if receiver != nil {
		resultSite = receiver.writeSites[job.OK]
		receiver.endCall(c.handlerCall)
		if c.handlerCall != nil {
			receiver.lastReply = now()
		}
	}

	afterStep(func() {
		c.try.recordReply(reply)
		c.recordMove(receiver, reply, now() > began)

		latency := lostReply
		switch {
		case alreadyFailed:
			// The sender no longer waits, but the tape still gets the reply.
		case !c.replyCanReturn(server, receiver) || c.drawLoss():
			c.failAfter(0)
		default:
			c.net.bytes += int64(size)
			latency = c.drawReplyLatency()
		}
		c.sendReply(receiver, reply, latency, resultSite)
	})
}

// lostReply is the latency of a reply that never arrives, as in tape.Message.
const lostReply time.Duration = 0

// replyCanReturn reports whether the server that has handled the request still runs, and has a link back to
// the sender. The caller holds mu.
func (c *call) replyCanReturn(server *Server, receiver *incarnation) bool {
	if c.reachableServer() != server {
		return false
	}
	if receiver == nil {
		return true
	}
	// In the course's labrpc, a reply returns through the end of its request. Our tests also cut single
	// directions, so there it needs the opposite end too.
	returnLinkCut := !thisJob.Course && c.sender != nil && !receiver.peers[c.sender.id].enabled
	return !returnLinkCut && !receiver.crashed.Load()
}

// drawReplyLatency returns the time in flight of a reply. A late one takes up to 2.2 s longer, as in the
// course's labrpc. The caller holds mu.
func (c *call) drawReplyLatency() time.Duration {
	latency := baseLatency + c.upTo(baseLatency)
	if c.draw(100) < c.net.latePercent {
		latency += 200*time.Millisecond + c.upTo(c.upTo(2*time.Second))
	}
	return latency
}

// sendReply records a reply, and sets a timer for its arrival unless latency is lostReply. The caller holds mu.
func (c *call) sendReply(from *incarnation, reply reflect.Value, latency time.Duration, at site) {
	number := tape.None
	if c.messageNumber != tape.None && from.isRecorded() {
		m := from.readReply(c.request.RPC, c.messageNumber, reply)
		m.Latency = int(latency.Microseconds())
		number = recordSend(from, c.sender.id, &m, at.String())
		if m.OK && c.net.onAcceptedRequest != nil {
			c.net.onAcceptedRequest(c, reply.Type().Elem())
		}
	}

	if latency != lostReply {
		heldBack := c.net.replyHold.holdsBackReplyTo(c.sender)
		afterDelay(latency, func() { c.deliverReply(reply, number, heldBack) })
	}
}

// deliverReply gives a reply to the sender of the request. It tries again later if the sender is paused, or
// if the reply is held back and the hold still lasts. number is that of the reply on the tape, or None.
// The caller holds mu.
func (c *call) deliverReply(reply reflect.Value, number int, heldBack bool) {
	retry := func() { c.deliverReply(reply, number, heldBack) }
	if heldBack && c.net.replyHold.isActiveFor(c.sender) {
		afterDelay(pollEvery, retry)
		return
	}
	if postponeIfPaused(c.sender, retry) {
		return
	}
	recordDelivery(c.sender, number)
	c.try.record(tape.ReplyArrives, "", "")
	c.finish(reply)
}

package probe

import (
	"bytes"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// An RPC passes through these functions:
//
//	roundTrip        of ClientEnd, in the sender's goroutine: copies the arguments, and waits for the result
//	send             in the scheduler: drops the request, or sets a timer for its arrival
//	deliver          in the scheduler: starts a goroutine for the handler
//	handle           in that goroutine: calls the student's handler
//	sendReply        in the scheduler: drops the reply, or sets a timer for its arrival
//	deliverReply     in the scheduler: gives the reply to the waiting sender
//
// If the request or the reply is lost, failAfter ends the sender's wait instead. A lost request may still reach deliver
// later; see laterequests.go.

// call is an RPC in progress. It is guarded by mu.
type call struct {
	*ClientEnd
	method string
	args   reflect.Value      // a pointer to the receiver's copy
	result chan reflect.Value // receives the reply, or the zero Value if the call fails
	// handled means that the handler has returned, or that the sender's Call fails without waiting for it.
	handled bool
	// losesReply means that the network drops the reply, whatever drawLoss decides.
	losesReply bool

	// These fields are for RPCs within a Raft group.
	request       tape.Message
	messageNumber int               // the request's number on the tape, or None
	handlerCall   *openCall         // nil until the handler starts
	timing        *requestTiming    // nil until the request is on the tape
	snapshot      *snapshotTransfer // set only for an InstallSnapshot

	// These fields are for client RPCs.
	attempt     *attempt // nil if the probe isn't tracking this request
	ofOperation bool     // the RPC is part of a clerk operation
}

// failAfter makes the sender's Call return false after baseLatency plus d. The caller holds mu.
func (c *call) failAfter(d time.Duration) {
	afterDelay(baseLatency+d, func() { c.finish(reflect.Value{}) })
}

// loseRequest is failAfter for a request that the network can't deliver now. The caller holds mu.
func (c *call) loseRequest(d time.Duration) {
	c.failAfter(d)
	c.late.keep(c)
}

// finish unblocks the sender's Call. A zero reply Value means failure. The caller holds mu.
func (c *call) finish(reply reflect.Value) {
	if c.timing != nil {
		c.timing.returned = now()
		c.timing.answered = reply.IsValid()
	}
	c.result <- reply
}

// drawLoss decides at random whether the network loses the request or the reply. The caller holds mu.
func (c *call) drawLoss() bool { return c.draw(1e6) < c.net.lossPerMillion }

// send drops the request or schedules its delivery, and records it. The parameters are as for roundTrip. The caller
// holds mu.
func (c *call) send(at site, duplicate bool) {
	extraLatency := c.upTo(baseLatency+c.net.maxDelay) + c.addedLatency()
	switch {
	case c.reachableServer() == nil:
		c.loseRequest(c.upTo(c.net.timeout))
	case c.drawLoss() || c.net.replyHold.dropsRequestsOf(c.sender):
		c.loseRequest(extraLatency)
	case c.net.requestHold.wants(c):
		c.request.Latency = int(longestHold.Microseconds()) // matters only if the run ends first
		c.net.requestHold.add(c)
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

// addedLatency returns the total delay that the probe adds to throttle this request. In a course test it records each
// new maximum, because the delay could make the test miss a deadline. The caller holds mu.
func (c *call) addedLatency() time.Duration {
	fromRaft := c.sender != nil
	added := paceLatency(fromRaft, c.ofOperation, c.net.requests) + c.attempt.backoff()
	if ms := int(added.Milliseconds()); thisJob.Course && ms > pacing.recordedLatency {
		pacing.recordedLatency = ms
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: ms, Text: job.LatencyRemark})
	}
	return added
}

// noteRequest records details of a Raft request that may later help explain a failure. The caller holds mu.
func (c *call) noteRequest(at site) {
	c.noteTiming(at)
	if c.mayBePreVote() {
		emit(tape.Event{Kind: tape.Remark, Server: c.sender.globalID, Text: job.ExtraRemark})
	}
	rpc := c.request.RPC
	if rpc == tape.AppendEntries || rpc == tape.InstallSnapshot {
		c.sender.nextIndexWrites.recordSite(&c.sender.reader, c.sender.globalID, c.receiverID)
	}
	if rpc == tape.InstallSnapshot {
		c.snapshot = c.snapshotTransfer(at)
	}
}

// mayBePreVote reports whether this is a RequestVote with more than Figure 2's four fields, none of them named like a
// pre-vote flag. judge/prevotes.go then decides from the servers' behaviour. The caller holds mu.
func (c *call) mayBePreVote() bool {
	t := pointee(c.args.Type())
	return c.request.RPC == tape.RequestVote && countFields(t) > 4 && !layoutOf(t).has(job.PreVote)
}

// snapshotTransfer describes an outgoing InstallSnapshot. It assumes that the longest byte slice in the arguments is
// the snapshot, and returns nil if there is none. The caller holds mu.
func (c *call) snapshotTransfer(at site) *snapshotTransfer {
	args := deref(c.args)
	if !followsSnapshots() || args.Kind() != reflect.Struct {
		return nil
	}
	var candidates [][]byte
	for _, field := range args.Fields() {
		if field.Type() == reflect.TypeFor[[]byte]() {
			candidates = append(candidates, field.Bytes())
		}
	}
	if len(candidates) == 0 {
		return nil
	}
	data := slices.MaxFunc(candidates, func(a, b []byte) int { return len(a) - len(b) })
	return &snapshotTransfer{sender: c.sender.id, index: c.request.Index, data: bytes.Clone(data), at: at, save: saves[c.sender.id]}
}

// postponeIfPaused reports whether receiver, which may be nil, is paused. If so, it schedules retry for a little later.
// The caller holds mu.
func postponeIfPaused(receiver *incarnation, retry func()) bool {
	if receiver == nil || receiver.paused.Load() == nil {
		return false
	}
	afterDelay(10*time.Millisecond, retry)
	return true
}

// deliver starts the request's handler if the server is still reachable. The caller holds mu.
func (c *call) deliver() {
	server := c.reachableServer()
	isLate := c.handled // its Call has already failed
	if server == nil {
		if !isLate {
			c.loseRequest(c.upTo(shortTimeout))
		}
		return
	}
	receiver := incarnationAt(c.address()) // nil if the probe didn't see this server start
	if postponeIfPaused(receiver, c.deliver) {
		return
	}

	server.requests++
	c.attempt.recordArrival(receiver, c.method)
	c.recordHandler(receiver)
	recordDelivery(receiver, c.messageNumber)
	if receiver != nil {
		receiver.writeSites[job.OK] = site{} // don't attribute the reply to an earlier handler's line
		if c.snapshot != nil {
			receiver.lastInstall = c.snapshot
		}
		// A client request's handler may legitimately wait for a commit, so don't track it for deadlocks.
		if c.sender != nil {
			c.handlerCall = receiver.openCalls.begin("the handler of " + c.method)
		}
	}

	if !isLate {
		c.late.follow(c)
	}

	go c.handle(server, receiver)
	// Like afterStep, but there's no need to wake the scheduler, which is the caller.
	scheduler.due = append(scheduler.due, func() { c.watchServer(server) })
}

// recordHandler remembers the handler's site for a report on a lack of progress. It also records the site for the
// checkers, unless they know it already. receiver may be nil. The caller holds mu.
func (c *call) recordHandler(receiver *incarnation) {
	if !receiver.isRecorded() || c.messageNumber == tape.None {
		return
	}
	servers.raftHandlers[c.request.RPC] = servers.handlerSites[c.method].studentCalls()
	if rpc := c.request.RPC; rpc != tape.Other && receiver.lastMethods[rpc] != c.method {
		receiver.lastMethods[rpc] = c.method
		emit(tape.Event{Kind: tape.Remark, Server: receiver.globalID, N: int(rpc), Text: job.HandlerRemark + servers.handlerSites[c.method].String()})
	}
}

// shardMoveRPC matches the RPCs that move a shard in the labs from 2025 on. Group 1 is the method.
var shardMoveRPC = regexp.MustCompile(`\.((Freeze|Install|Delete)(Shard)?)$`)

// recordMove records the reply if the call moves a shard. waited means that virtual time passed in the handler. The
// caller holds mu.
func (c *call) recordMove(from *incarnation, reply reflect.Value, waited bool) {
	if !thisJob.Sharded || c.sender != nil || !from.isRecorded() {
		return
	}
	match := shardMoveRPC.FindStringSubmatch(c.method)
	args := deref(c.args)
	reply = deref(reply)
	if match == nil || args.Kind() != reflect.Struct || reply.Kind() != reflect.Struct {
		return
	}

	shard := readInt(args.FieldByName("Shard"))
	configNumber := readInt(args.FieldByName("Num"))
	err := reply.FieldByName("Err")
	if shard < 0 || configNumber < 0 || err.Kind() != reflect.String {
		return
	}
	if !waited && err.String() == "ErrWrongLeader" { // the controller is only looking for the leader
		return
	}
	text := fmt.Sprintf("%s%s with Num %d: %s", job.MoveRemark, match[1], configNumber, job.Quote(err.String()))
	emit(tape.Event{Kind: tape.Remark, Server: from.globalID, N: shard, Text: text})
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

// handle calls the student's handler. It runs on a new goroutine, which it assigns to receiver. receiver may be nil.
func (c *call) handle(server *Server, receiver *incarnation) {
	receiver.adoptGoroutine()
	if receiver != nil && c.attempt != nil {
		owner := &goroutineOwner{labels: receiver.owner.labels, incarnation: receiver, attempt: c.attempt}
		owner.adoptGoroutine()
	}
	began := now()
	reply, size := clone(server.dispatch(c.method, c.args))

	mu.Lock()
	defer mu.Unlock()
	alreadyFailed := c.handled
	c.handled = true
	var resultSite site // the line that set voteGranted or success
	if receiver != nil {
		resultSite = receiver.writeSites[job.OK]
		receiver.openCalls.end(c.handlerCall)
		if c.handlerCall != nil {
			receiver.lastReply = now()
		}
	}

	afterStep(func() {
		c.attempt.recordReply(reply)
		c.recordMove(receiver, reply, now() > began)

		latency := lostReply
		switch {
		case alreadyFailed:
			// The sender has stopped waiting, but the reply is still recorded.
		case !c.replyCanReturn(server, receiver) || c.drawLoss() || c.losesReply:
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

// replyCanReturn reports whether the server that handled the request is still up and has a link back to the sender. The
// caller holds mu.
func (c *call) replyCanReturn(server *Server, receiver *incarnation) bool {
	if c.reachableServer() != server {
		return false
	}
	if receiver == nil {
		return true
	}
	// In the course's labrpc, a reply returns through the request's end. Our tests can cut one direction only, so they
	// require the opposite end too.
	returnLinkCut := !thisJob.Course && c.sender != nil && !receiver.peers[c.sender.id].enabled
	return !returnLinkCut && !receiver.crashed.Load()
}

// drawReplyLatency picks a random latency for a reply. A late reply takes up to 2.2 s longer, as in the course's
// labrpc. The caller holds mu.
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
		m := readReply(from.globalID, c.request.RPC, c.messageNumber, reply)
		m.Latency = int(latency.Microseconds())
		number = recordSend(from, c.sender.id, &m, at.String())
		if m.OK && m.RPC == tape.AppendEntries {
			noteSuccessReply(from.globalID, &c.request, reply)
		}
		if m.OK && c.net.onAcceptedRequest != nil {
			c.net.onAcceptedRequest(c, reply.Type().Elem())
		}
	}

	if latency != lostReply {
		heldBack := c.net.replyHold.holdsBackReplyTo(c.sender)
		afterDelay(latency, func() { c.deliverReply(reply, number, heldBack) })
	}
}

// deliverReply hands the reply to the request's sender. It retries later if the sender is paused or the reply is still
// being held back. number is the reply's number on the tape, or None. The caller holds mu.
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
	c.attempt.record(tape.ReplyArrives, "", "")
	c.finish(reply)
}

package probe

import (
	"reflect"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// call is an RPC in progress. Its methods run in the scheduler, except for handle.
type call struct {
	*ClientEnd
	method        string
	args          reflect.Value
	request       tape.Message
	messageNumber int // of the request on the tape, or None
	try           *try
	ofOperation   bool // its goroutine works for an operation of a clerk
	handled       bool
	handlerCall   *openCall          // of the handler of a request between servers, or nil
	result        chan reflect.Value // the reply, or the zero Value
}

var messages int // on the tape

// Call sends a request and waits for its reply. It returns false if none arrives.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	return e.call(method, args, reply, caller(0), false)
}

// call is Call with the source location of the request. A duplicate comes from the network, and has none.
func (e *ClientEnd) call(method string, args, reply any, at site, duplicate bool) bool {
	currentServer().blockIfPausedOrCrashed(true)
	copied, size := clone(reflect.ValueOf(args))
	c := &call{ClientEnd: e, method: method, args: copied, messageNumber: tape.None, result: make(chan reflect.Value, 1)}
	mu.Lock()
	e.net.calls++
	e.net.bytes += int64(size)
	if e.sender != nil {
		c.request = readRequest(method, copied)
		e.sender.mayHaveChanged.Store(true)
	} else if thisJob.Service {
		c.try = e.beginTry(copied, at)
		c.ofOperation = currentOwner().currentOperation() != nil
	}
	afterStep(func() { c.send(at, duplicate) })
	mu.Unlock()
	result := <-c.result
	currentServer().blockIfPausedOrCrashed(true)
	if result.IsValid() {
		warnOfReuse(deref(reflect.ValueOf(reply)), at)
		transfer(result, reflect.ValueOf(reply))
	}
	return result.IsValid()
}

// warnOfReuse replaces the warning of the course's labgob about a reply variable that has values.
func warnOfReuse(reply reflect.Value, at site) {
	if !reply.IsValid() || reply.IsZero() {
		return
	}
	defer locked()()
	if fieldsText(reply) != fieldsText(reflect.Zero(reply.Type())) { // an empty slice is harmless
		warn("reused reply", "The reply variable of an RPC already has values. A field keeps its old value if the handler sends false, 0 or \"\".", at.String())
	}
}

func recordSend(from *incarnation, to int, m *tape.Message, at string) (number int) {
	m.To, m.Fresh = to, from.stateIsFresh
	emit(tape.Event{Kind: tape.Send, Server: from.globalID, Message: m, Site: at})
	messages++
	return messages - 1
}

func recordDelivery(to *incarnation, number int) {
	if to.isRecorded() && number != tape.None {
		emit(tape.Event{Kind: tape.Deliver, Server: to.globalID, N: number})
		to.mayHaveChanged.Store(true)
		flush() // the receiver may panic
	}
}

func (c *call) failAfter(d time.Duration) {
	afterDelay(baseLatency+d, func() { c.result <- reflect.Value{} })
}

func (c *call) send(at site, duplicate bool) {
	switch way := c.upTo(baseLatency+c.net.maxDelay) + c.addedLatency(); {
	case c.reachableServer() == nil:
		c.failAfter(c.upTo(c.net.timeout))
	case c.draw(1e6) < c.net.lossPerMillion || c.net.replyHold.dropsRequestsOf(c.sender):
		c.failAfter(way)
	default:
		c.request.Latency = int((baseLatency + way).Microseconds())
		afterDelay(baseLatency+way, c.deliver)
	}
	if c.sender.isRecorded() {
		source := tape.Copy
		if !duplicate {
			source = at.String()
		}
		c.messageNumber = recordSend(c.sender, c.receiverID, &c.request, source)
	}
}

// postponeIfPaused reports whether a receiver is paused, and then tries again later.
func postponeIfPaused(l *incarnation, retry func()) bool {
	if l == nil || l.paused.Load() == nil {
		return false
	}
	afterDelay(10*time.Millisecond, retry)
	return true
}

func (c *call) deliver() {
	s, l := c.reachableServer(), incarnationAt(c.address())
	if s == nil {
		c.failAfter(c.upTo(shortTimeout))
		return
	}
	if postponeIfPaused(l, c.deliver) {
		return
	}
	s.calls++
	c.try.recordArrival(l, c.method)
	recordDelivery(l, c.messageNumber)
	if l != nil {
		l.writeSites[job.OK] = site{}
	}
	if l != nil && c.sender != nil { // the handler of a service may wait for a commit
		c.handlerCall = l.beginCall("the handler of " + c.method)
	}
	go c.handle(s, l)
	due = append(due, func() { c.watchServer(s) })
}

// watchServer fails a call whose server becomes unreachable while the handler is blocked.
func (c *call) watchServer(s *Server) {
	switch {
	case c.handled:
	case c.reachableServer() != s:
		c.handled = true
		c.failAfter(0)
	default:
		afterDelay(shortTimeout, func() { c.watchServer(s) })
	}
}

func (c *call) handle(s *Server, l *incarnation) {
	l.adoptGoroutine()
	if l != nil && c.try != nil {
		(&goroutineOwner{labels: l.owner.labels, incarnation: l, try: c.try}).adoptGoroutine()
	}
	began := now()
	reply, size := clone(s.dispatch(c.method, c.args))
	defer locked()()
	abandoned := c.handled
	c.handled = true
	var at site
	if l != nil {
		at = l.writeSites[job.OK]
		l.endCall(c.handlerCall)
	}
	afterStep(func() {
		c.try.recordReply(reply)
		c.recordMove(l, reply, now() > began)
		// The course cuts both directions of an end at once. Our tests also cut single ones.
		cut := !thisJob.Course && l != nil && c.sender != nil && !l.peers[c.sender.id].enabled
		way := time.Duration(0)
		switch {
		case abandoned:
		case cut || c.reachableServer() != s || l != nil && l.crashed.Load() || c.draw(1e6) < c.net.lossPerMillion:
			c.failAfter(0)
		default:
			c.net.bytes += int64(size)
			way = baseLatency + c.upTo(baseLatency)
			if c.draw(100) < c.net.latePercent {
				way += 200*time.Millisecond + c.upTo(c.upTo(2*time.Second))
			}
		}
		c.sendReply(l, reply, way, at)
	})
}

// sendReply records a reply and sends it. way is its latency, or 0 if it is lost.
func (c *call) sendReply(from *incarnation, reply reflect.Value, way time.Duration, at site) {
	number := tape.None
	if c.messageNumber != tape.None && from.isRecorded() {
		m := from.readReply(c.request.RPC, c.messageNumber, reply)
		m.Latency = int(way.Microseconds())
		number = recordSend(from, c.sender.id, &m, at.String())
		if c.net.onAcceptedRequest != nil && m.OK {
			c.net.onAcceptedRequest(c, reply.Type().Elem())
		}
	}
	if way == 0 {
		return
	}
	held := c.net.replyHold.holdsBackReplyTo(c.sender)
	var arrive func()
	arrive = func() {
		if held && c.net.replyHold.isActiveFor(c.sender) {
			afterDelay(pollEvery, arrive)
		} else if !postponeIfPaused(c.sender, arrive) {
			recordDelivery(c.sender, number)
			c.try.record(tape.ReplyArrives, "", "")
			c.result <- reply
		}
	}
	afterDelay(way, arrive)
}

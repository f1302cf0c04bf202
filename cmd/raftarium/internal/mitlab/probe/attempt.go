package probe

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// attempt is a single RPC that a clerk sends for an operation. The probe records its request, its arrival, the entry
// that its handler appends with Start, and its reply. The checkers use these events to explain a wrong result.
//
// Other RPCs have a nil *attempt, whose methods record nothing. An attempt is guarded by mu.
type attempt struct {
	op      *operation
	number  int          // 1-based, within the operation
	server  int          // the receiver's global ID
	handler *incarnation // the receiver while the handler is running, otherwise nil

	// Propose sets these fields.
	index           int  // its latest entry's index, or 0
	startSite       site // where Start was called
	delayAfterStart bool // delayUntilApplied should delay its handler
}

// tapeID returns the numbers that identify t in an event. The caller holds mu.
func (t *attempt) tapeID() *tape.Operation {
	if t == nil {
		return &tape.Operation{Client: tape.None}
	}
	return &tape.Operation{Client: t.op.call.Client, Seq: t.op.call.Seq, Attempt: t.number}
}

// record emits an event for t with the given text and site, either of which may be "". The caller holds mu.
func (t *attempt) record(kind tape.Kind, text, at string) {
	if t != nil {
		emit(tape.Event{Kind: kind, Server: t.server, Op: t.tapeID(), Text: text, Site: at})
	}
}

// backoff returns extra latency that grows with the attempt number. Many clerks retry without sleeping, and would fill
// the tape while there is no leader. A course test keeps its timing until the operation has taken progressBound. The
// caller holds mu.
func (t *attempt) backoff() time.Duration {
	if t == nil {
		return 0
	}
	latency := t.op.lockCall.backoff()
	keepsTiming := thisJob.Course && now()-t.op.began < progressBound
	if !keepsTiming {
		latency += time.Duration(min(t.number/4, 20)) * time.Millisecond
	}
	return latency
}

// recordArrival records that t's handler is starting. The caller holds mu.
func (t *attempt) recordArrival(receiver *incarnation, method string) {
	if t == nil || !receiver.isRecorded() {
		return
	}
	t.handler = receiver
	clerks.handling = append(clerks.handling, t)
	if thisJob.Sharded {
		t.server = receiver.globalID // a new group may have taken over the address since
	}
	t.record(tape.RequestArrives, "", servers.handlerSites[method].String())
	t.op.triggerPlannedLoss(job.LoseReply)
}

// recordReply records that t's handler has returned. The caller holds mu.
func (t *attempt) recordReply(reply reflect.Value) {
	if t == nil {
		return
	}
	if t.handler.isRecorded() {
		t.record(tape.Reply, fieldsText(reply), "")
	}
	t.handler = nil
	// Remove t, along with any attempts whose servers have crashed.
	clerks.handling = slices.DeleteFunc(clerks.handling, func(other *attempt) bool { return !other.handler.isRecorded() })
}

// waitingAttempt returns op's latest attempt if its handler is still running, or nil. op may be nil. The caller holds mu.
func (op *operation) waitingAttempt() *attempt {
	for _, t := range clerks.handling {
		if t.op == op && t.number == op.attempts && t.handler.isRecorded() {
			return t
		}
	}
	return nil
}

// Propose is the hook before the Raft's Start. The returned callback takes Start's results, and records a leader's new
// entry with the attempt that it belongs to.
func Propose(raft, command any) func(index, term int, isLeader bool) {
	text := commandText(reflect.ValueOf(command))
	mu.Lock()
	defer mu.Unlock()
	startedCommands[text] = true // now, because the entry can be applied before Start returns

	return func(index, term int, isLeader bool) {
		found, _ := servers.byRaft.Load(raft)
		leader, _ := found.(*incarnation)
		if !isLeader || !leader.isRecorded() {
			return
		}
		at := caller(1) // skip package build's wrapper around Start
		currentOwner().submission.noteStart(leader, reflect.ValueOf(command), index, at)

		if !thisJob.Service {
			return
		}
		if group, _ := splitGlobalID(leader.globalID); group > 0 && !thisJob.Sharded {
			return // a second service; see oneServiceRuns
		}
		recordProposal(leader, reflect.ValueOf(command), index, term, at)
		delayUntilApplied()
	}
}

// recordProposal records the entry that leader appended for the Start call at the given site.
func recordProposal(leader *incarnation, command reflect.Value, index, term int, at site) {
	mu.Lock()
	defer mu.Unlock()
	t := proposingAttempt(leader, command)
	entry := t.tapeID()
	entry.Index = index
	entry.Term = term
	emit(tape.Event{Kind: tape.Propose, Server: leader.globalID, Op: entry, Text: commandText(command), Site: at.String()})

	if t != nil {
		t.index = index
		t.startSite = at
		t.delayAfterStart = clerks.delayHandlers
	}
	if clerks.onStart != nil {
		clerks.onStart(t)
	}
}

// proposingAttempt returns the attempt that command is being appended for, or nil if that's unclear. Usually the handler
// calls Start itself. If a worker goroutine does, the command must contain the key and value of exactly one waiting
// attempt. The caller holds mu.
func proposingAttempt(leader *incarnation, command reflect.Value) (found *attempt) {
	if t := currentOwner().attempt; t != nil && t.handler == leader {
		return t
	}

	values := "," + valueText(command, 0) + ","
	inCommand := func(s string) bool { return s == "" || strings.Contains(values, ","+s+",") }
	for _, t := range clerks.handling {
		awaitsStart := t.handler == leader && t.index == 0
		if !awaitsStart || !inCommand(t.op.call.Key) || !inCommand(t.op.call.Value) {
			continue
		}
		if found != nil {
			return nil
		}
		found = t
	}
	return found
}

// delayUntilApplied provokes a common bug: a handler calls Start before preparing to wait for its entry, which may be
// applied in between. After a job.Overtake step, it stalls the handler until the entry is applied. It acts as soon as
// the server holds no mutex, so it's called after Start and after each Unlock. Each operation is delayed only once, so
// that the service can recover by retrying. stacks.go matches this function by name.
func delayUntilApplied() {
	t := currentOwner().attempt
	server := currentServer()
	if t == nil || raceDetectorOn || thisJob.Course || server.locksHeld.Load() > 0 {
		return
	}

	mu.Lock()
	defer mu.Unlock()
	if !t.delayAfterStart || t.op.delayedAfterStart {
		return
	}
	t.op.delayedAfterStart = true

	began := now()
	recordStall := func() {
		if server.isRecorded() {
			passed := int((now() - began).Microseconds())
			emit(tape.Event{Kind: tape.Stall, Server: t.server, N: passed, Site: t.startSite.String(), Text: job.AfterStart})
		}
	}
	recordStall()
	applied := false
	for !applied && now()-began < longestStall {
		// Sleep once more after the send on applyCh, to give the service time to process the entry.
		applied = server.lastSentIndex >= t.index
		mu.Unlock()
		time.Sleep(10 * time.Millisecond)
		mu.Lock()
	}
	recordStall()
}

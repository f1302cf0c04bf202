package probe

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// try is one RPC that a clerk sends for an operation. The probe records its request, its arrival, the entry that
// its handler appends with Start, and its reply. The judge uses these events to explain a wrong result.
//
// Other RPCs have a nil *try, on which the methods record nothing. A try is guarded by mu.
type try struct {
	op      *operation
	number  int          // within the operation, from 1
	server  int          // the global ID of its receiver
	handler *incarnation // that receiver while the handler runs, and otherwise nil

	// Propose sets these fields.
	index           int  // of its last entry, or 0
	startSite       site // of the call of Start
	delayAfterStart bool // delayUntilApplied should delay its handler
}

// tapeID returns the numbers that identify the try in an event. The caller holds mu.
func (t *try) tapeID() *tape.Operation {
	if t == nil {
		return &tape.Operation{Client: tape.None}
	}
	return &tape.Operation{Client: t.op.call.Client, Seq: t.op.call.Seq, Try: t.number}
}

// record records an event of the try, with a text and a site that may be "". The caller holds mu.
func (t *try) record(kind tape.Kind, text, at string) {
	if t != nil {
		emit(tape.Event{Kind: kind, Server: t.server, Op: t.tapeID(), Text: text, Site: at})
	}
}

// backoff returns an additional latency that grows with the number of the try. Many clerks retry without a pause,
// and would fill the tape while there is no leader. A test of the course keeps its timing, unless the operation
// has already taken very long. The caller holds mu.
func (t *try) backoff() time.Duration {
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

// recordArrival records that the handler of the try starts. The caller holds mu.
func (t *try) recordArrival(receiver *incarnation, method string) {
	if t == nil || !receiver.isRecorded() {
		return
	}
	t.handler = receiver
	clerks.handling = append(clerks.handling, t)
	if thisJob.Sharded {
		t.server = receiver.globalID // a new group may have got the address in the meantime
	}
	t.record(tape.RequestArrives, "", servers.handlerSites[method].String())
	t.op.triggerPlannedLoss(job.LoseReply)
}

// recordReply records that the handler of the try has returned. The caller holds mu.
func (t *try) recordReply(reply reflect.Value) {
	if t == nil {
		return
	}
	if t.handler.isRecorded() {
		t.record(tape.Reply, fieldsText(reply), "")
	}
	t.handler = nil
	// This removes t, and also the tries whose servers have crashed.
	clerks.handling = slices.DeleteFunc(clerks.handling, func(other *try) bool { return !other.handler.isRecorded() })
}

// waitingTry returns the last try of an operation if its handler still runs, and otherwise nil. op may be nil.
// The caller holds mu.
func (op *operation) waitingTry() *try {
	for _, t := range clerks.handling {
		if t.op == op && t.number == op.tries && t.handler.isRecorded() {
			return t
		}
	}
	return nil
}

// Propose is the hook before the Raft's Start. The results of Start go to the returned function, which records
// the new entry of a leader, together with the try that it belongs to.
func Propose(raft, command any) func(index, term int, isLeader bool) {
	return func(index, term int, isLeader bool) {
		found, _ := servers.byRaft.Load(raft)
		leader, _ := found.(*incarnation)
		if !isLeader || !leader.isRecorded() {
			return
		}
		at := caller(1) // skips the wrapper that package build has put around Start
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

// recordProposal records the entry that a leader has appended for a call of Start at a site.
func recordProposal(leader *incarnation, command reflect.Value, index, term int, at site) {
	mu.Lock()
	defer mu.Unlock()
	t := proposingTry(leader, command)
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

// proposingTry returns the try for which the calling goroutine appends a command, or nil if that is unclear.
// Usually the handler itself calls Start. If a worker goroutine does so for the handlers, the command must have
// the key and the value of exactly one waiting try. The caller holds mu.
func proposingTry(leader *incarnation, command reflect.Value) (found *try) {
	if t := currentOwner().try; t != nil && t.handler == leader {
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

// delayUntilApplied provokes a common bug: a handler calls Start, and only afterwards prepares to wait for its
// entry, which may be applied in between. After the step job.Overtake, this function delays such a handler until
// its entry is applied. It acts as soon as the server holds no mutex, so the probe calls it after Start and after
// each Unlock. It delays each operation only once, so that a service can recover by a retry. stacks.go has its name.
func delayUntilApplied() {
	t := currentOwner().try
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
		// One more sleep follows the send on applyCh, so that the service has time to take the entry.
		applied = server.lastSentIndex >= t.index
		mu.Unlock()
		time.Sleep(10 * time.Millisecond)
		mu.Lock()
	}
	recordStall()
}

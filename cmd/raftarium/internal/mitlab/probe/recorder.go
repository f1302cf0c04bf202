package probe

import (
	"fmt"
	"os"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// recorderState is the state of the tape.
type recorderState struct {
	encoder  tape.Encoder
	unsaved  []byte // encoded events that flush has not yet written
	events   int    // number of events so far
	messages int    // number of Send events so far
	group    int    // the Raft group that the last GroupRemark has selected; see groups.go
	finished bool   // the test has returned, and only findings may follow

	warned       map[string]bool // the warnings so far, by their complete text
	printedBytes int             // size of the recorded output
	redirected   bool            // the tape says that the student's code sends its log elsewhere
	// blockedCalls describes the calls that were blocked in the last second of a course test.
	blockedCalls []job.Line
}

// recorder is guarded by mu.
var recorder = recorderState{warned: map[string]bool{}}

// emit adds an event to the tape, at the current time. e.Server is a global ID or None. If the server
// belongs to another Raft group than the previous one, a remark precedes the event. The caller holds mu.
func emit(e tape.Event) {
	if recorder.finished && e.Kind != tape.Found {
		return
	}
	if e.Server == tape.None {
		appendEvent(e)
		return
	}

	group, id := splitGlobalID(e.Server)
	if group != recorder.group && !recorder.finished {
		recorder.group = group
		appendEvent(groupRemark(group))
	}
	e.Server = id
	appendEvent(e)
}

// appendEvent gives an event the current time and encodes it. It ends a run that has too many events.
// The caller holds mu.
func appendEvent(e tape.Event) {
	if watchdog.endsRun { // the watchdog is outside the bubble, where now would read the real clock
		e.At = time.Duration(scheduler.lastStep.Load())
	} else {
		e.At = now()
	}
	recorder.unsaved = recorder.encoder.Append(recorder.unsaved, &e)
	recorder.events++

	if recorder.events == tape.MaxEvents/2 { // leaves room for the events that a recording adds
		failNow(tape.None, job.Finding{Rule: job.EventLimit, Text: fmt.Sprintf("The run has more than %d events.", recorder.events)})
	}
}

// flush writes the unsaved events to the file. A panic of the student's code ends the process at once,
// so the probe flushes before it lets such code run. The caller holds mu.
func flush() {
	if len(recorder.unsaved) == 0 {
		return
	}
	if _, err := tapeFile.Write(recorder.unsaved); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	recorder.unsaved = recorder.unsaved[:0]
}

// warn records a warning, unless the tape already has the same one. The caller holds mu.
func warn(rule, text string, lines ...string) {
	key := fmt.Sprint(rule, text, lines)
	if recorder.warned[key] {
		return
	}
	recorder.warned[key] = true
	finding := &tape.Finding{Rule: rule, Text: text, Lines: lines, Warning: true}
	emit(tape.Event{Kind: tape.Found, Server: tape.None, Finding: finding})
}

// recordSend records a request or a reply to the server with the ID to. source is the place in the
// student's code that has sent it. It returns the number of the message. The caller holds mu.
func recordSend(from *incarnation, to int, m *tape.Message, source string) (number int) {
	m.To = to
	m.Fresh = from.stateIsFresh
	emit(tape.Event{Kind: tape.Send, Server: from.globalID, Message: m, Site: source})
	recorder.messages++
	return recorder.messages - 1
}

// recordDelivery records the arrival of a message. It does nothing if the number is None, which means
// that the tape lacks the message. The caller holds mu.
func recordDelivery(to *incarnation, number int) {
	if !to.isRecorded() || number == tape.None {
		return
	}
	emit(tape.Event{Kind: tape.Deliver, Server: to.globalID, N: number})
	to.mayHaveChanged.Store(true)
	flush() // the receiver may panic
}

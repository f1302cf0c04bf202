package probe

import (
	"fmt"
	"os"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// recorderState holds the state for writing the tape.
type recorderState struct {
	encoder  tape.Encoder
	unsaved  []byte // encoded events that flush has not yet written
	events   int    // number of events so far
	messages int    // number of Send events so far
	group    int    // the group selected by the last GroupRemark; see groups.go
	finished bool   // the test has returned, and only findings may follow

	warned       map[string]bool // warnings already recorded, keyed by their full text
	printedBytes int             // size of the recorded output
	redirected   bool            // a RedirectRemark has been recorded
	// blockedCalls describes the calls that were blocked in the last second of a course test.
	blockedCalls []job.Line
}

// recorder is guarded by mu.
var recorder = recorderState{warned: map[string]bool{}}

// emit adds an event to the tape at the current time. e.Server is a global ID or None. If the server isn't in the
// currently selected Raft group, emit writes a GroupRemark first. The caller holds mu.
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

// appendEvent timestamps and encodes e. It ends the run if there are too many events. The caller holds mu.
func appendEvent(e tape.Event) {
	if watchdog.endsRun { // the watchdog is outside the bubble, where now would read the real clock
		e.At = time.Duration(scheduler.lastStep.Load())
	} else {
		e.At = now()
	}
	recorder.unsaved = recorder.encoder.Append(recorder.unsaved, &e)
	recorder.events++

	if recorder.events == tape.MaxEvents/2 { // leave space for the events that a recording adds
		failNow(tape.None, job.Finding{Rule: job.EventLimit, Text: fmt.Sprintf("`lab` stopped the run, because it had more than %d events.", recorder.events)})
	}
}

// flush writes the buffered events to the file. A panic in the student's code kills the process immediately, so the
// probe flushes before letting that code run. The caller holds mu.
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

// warn records a warning, ignoring duplicates. The caller holds mu.
func warn(rule, text string, lines ...string) {
	key := fmt.Sprint(rule, text, lines)
	if recorder.warned[key] {
		return
	}
	recorder.warned[key] = true
	finding := &tape.Finding{Rule: rule, Text: text, Lines: lines, Warning: true}
	emit(tape.Event{Kind: tape.Found, Server: tape.None, Finding: finding})
}

// recordRemark records a remark about the whole run.
func recordRemark(text string) {
	mu.Lock()
	defer mu.Unlock()
	emit(tape.Event{Kind: tape.Remark, Server: tape.None, Text: text})
}

// recordSend records a request or reply to the server with the given ID, and returns its message number. source is the
// student's sending site. The caller holds mu.
func recordSend(from *incarnation, to int, m *tape.Message, source string) (number int) {
	m.To = to
	m.Fresh = from.stateIsFresh
	emit(tape.Event{Kind: tape.Send, Server: from.globalID, Message: m, Site: source})
	recorder.messages++
	return recorder.messages - 1
}

// recordDelivery records a message's arrival. It does nothing if number is None, meaning that the message isn't on the
// tape. The caller holds mu.
func recordDelivery(to *incarnation, number int) {
	if !to.isRecorded() || number == tape.None {
		return
	}
	emit(tape.Event{Kind: tape.Deliver, Server: to.globalID, N: number})
	to.mayHaveChanged.Store(true)
	flush() // the receiver may panic
}

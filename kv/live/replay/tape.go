package replay

import (
	"fmt"
	"slices"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// These limits keep a recording small enough for the visualizer.
const (
	maxSize   = 10 << 20 // estimated bytes before compression
	eventSize = 16       // bytes per event, excluding strings
	maxLength = 12 * time.Hour
)

// If a record ends within stillRunningMargin of the end of the run, its process may still be running.
const stillRunningMargin = time.Second

// tapeWriter collects the recording's events. The recording can end before the run does, after which new events are
// ignored. If an event exceeds a size limit, the earlier events from the same input are dropped too, because they would
// show a state that never existed.
type tapeWriter struct {
	events     []*tape.Event // starts with the Founders event
	now        time.Duration // the current input's time
	inputStart int           // index of the current input's first event
	endNote    string        // why the recording ended early, or ""

	messages int                      // the number of Transmits
	highest  raft.ID                  // largest server ID in the run
	guesses  [raft.MaxServers]guesses // indexed by tapeNumber

	size  int             // estimated total, in bytes
	texts map[string]bool // strings already counted in size
}

// guesses tracks the events about a server's latest process that may have to be retracted. When a record ends, the
// process appears to crash and later messages appear lost, but it may in fact still be running.
type guesses struct {
	crash       *tape.Event   // nil until the record ends; N holds the reason
	undelivered []*tape.Event // the Transmits to this server that may still arrive
	lastRecord  bool          // no record follows the crash
	unrecorded  bool          // the server is known to have run without a record
}

// tapeNumber converts a server ID to the tape's 0-based numbering. raft.None becomes tape.None.
func tapeNumber(id raft.ID) int { return int(id) - 1 }

func (w *tapeWriter) ended() bool { return w.endNote != "" }

func (w *tapeWriter) beginInput(now time.Duration) {
	w.now = now
	w.inputStart = len(w.events)
}

// emit appends an event for the given server, which may be raft.None. If that exceeds a limit, it ends the recording
// instead. It never returns nil.
func (w *tapeWriter) emit(id raft.ID, e tape.Event) *tape.Event {
	e.At = w.now.Truncate(time.Microsecond)
	e.Server = tapeNumber(id)
	if w.ended() {
		return &e
	}

	w.events = append(w.events, &e)
	if o := e.Op; o != nil {
		w.addSize(e.Text, o.Key, o.Value, o.Old)
	} else {
		w.addSize(e.Text)
	}
	if w.size > maxSize || w.now > maxLength {
		w.endBeforeInput()
	}
	return &e
}

// addSize accounts for one event or entry and its strings. The tape stores each string once, but every use costs the
// reader some work, so an 80-byte string counts as 90 the first time and 10 after that.
func (w *tapeWriter) addSize(texts ...string) {
	w.size += eventSize
	for _, text := range texts {
		w.size += len(text) / 8
		if !w.texts[text] {
			w.texts[text] = true
			w.size += len(text)
		}
	}
}

// transmit emits a message and returns its number.
func (w *tapeWriter) transmit(from, to raft.ID, msg raft.Message) int {
	if w.ended() {
		return 0
	}
	envelope, text := messageOnTape(to, msg)
	e := w.emit(from, tape.Event{Kind: tape.Transmit, N: w.messages, Message: envelope, Text: text})
	g := &w.guesses[tapeNumber(to)]
	g.undelivered = append(g.undelivered, e)
	w.highest = max(w.highest, to)
	w.messages++
	return e.N
}

// deliver emits a message's arrival. Links preserve order, so any earlier undelivered messages on this link were lost.
func (w *tapeWriter) deliver(from, to raft.ID, number int) {
	w.emit(to, tape.Event{Kind: tape.Deliver, N: number})
	if g := &w.guesses[tapeNumber(to)]; !w.ended() {
		arrivedOrLost := func(e *tape.Event) bool { return e.Server == tapeNumber(from) && e.N <= number }
		g.undelivered = slices.DeleteFunc(g.undelivered, arrivedOrLost)
	}
}

// crash emits the Crash event that ends a record. reason is tape.Killed or tape.Stopped.
func (w *tapeWriter) crash(id raft.ID, reason int, lastRecord bool) {
	g := &w.guesses[tapeNumber(id)]
	g.crash = w.emit(id, tape.Event{Kind: tape.Crash, N: reason})
	g.lastRecord = lastRecord
}

// markUnrecorded notes that a server ran without being recorded, and corrects the reason for its last crash.
func (w *tapeWriter) markUnrecorded(id raft.ID) (isNew bool) {
	g := &w.guesses[tapeNumber(id)]
	if g.crash != nil {
		g.crash.N = tape.Unrecorded
	}
	isNew = !g.unrecorded
	g.unrecorded = true
	return isNew
}

// beginProcess finalizes the guesses about the server's previous process.
func (w *tapeWriter) beginProcess(id raft.ID) {
	g := &w.guesses[tapeNumber(id)]
	if g.unrecorded {
		g.hideUndelivered()
	}
	*g = guesses{}
}

// hideUndelivered keeps the visualizer from showing the undelivered messages as lost.
func (g *guesses) hideUndelivered() {
	for _, e := range g.undelivered {
		e.Text = "" // the event stays, so that later messages keep their numbers
	}
}

// endBeforeInput discards the current input's events and ends the recording.
func (w *tapeWriter) endBeforeInput() {
	if !w.ended() {
		w.events = w.events[:w.inputStart]
		w.end("it reaches the size limit of the visualizer")
	}
}

// end cuts the recording short. Only the first reason is kept.
func (w *tapeWriter) end(reason string) {
	if !w.ended() {
		w.endNote = tape.CutShort + fmt.Sprintf("%s: %s.", words.InSeconds(w.now), reason)
		w.withdrawGuesses()
	}
}

// withdrawGuesses removes the crashes and message losses that may just be artefacts of the recording's end.
func (w *tapeWriter) withdrawGuesses() {
	for i := range w.guesses {
		g := &w.guesses[i]
		lastRecordIsCut := g.crash != nil && g.crash.N == tape.Killed && g.lastRecord
		if lastRecordIsCut && w.now-g.crash.At < stillRunningMargin {
			w.events = slices.DeleteFunc(w.events, func(e *tape.Event) bool { return e == g.crash })
			g.crash = nil
		}
		if mayBeRunning := g.crash == nil || g.unrecorded; mayBeRunning {
			g.hideUndelivered()
		}
	}
}

// encode returns the recording file, with the given events at its start.
func (w *tapeWriter) encode(events []tape.Event) []byte {
	if !w.ended() {
		w.withdrawGuesses()
	}
	founders := w.events[0]
	founders.Server = tapeNumber(w.highest) // not known until now
	for _, e := range w.events {
		events = append(events, *e)
	}
	return recording.Encode(events)
}

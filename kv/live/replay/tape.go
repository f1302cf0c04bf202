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

// Limits of a recording. They keep it within those of the visualizer.
const (
	maxSize   = 10 << 20 // estimated bytes before compression
	eventSize = 16       // without texts
	maxLength = 12 * time.Hour
)

// stillRunning is the time before the end of the run within which the end of a record does not
// show that its process has ended.
const stillRunning = time.Second

// writer collects the events of the recording. The recording may end before the run, and the writer then ignores
// further events. If the third event of an input exceeds a limit of size, the first two are
// removed as well, because they would show a state that never existed.
type writer struct {
	events     []*tape.Event // the first one is the Founders
	now        time.Duration // of the current input
	inputStart int           // the position in events at which the current input begins
	endNote    string        // why the recording has ended early, or ""

	messages int                      // the number of Transmits
	highest  raft.ID                  // of all servers that appear in the run
	guesses  [raft.MaxServers]guesses // by tapeNumber

	size  int             // the estimated bytes of events
	texts map[string]bool // those that size includes
}

// guesses has the events about a server's last process that are on the tape, but may prove false. The end of a record
// looks like a crash, and later messages look lost. But the process may still run, or only its record may have ended.
type guesses struct {
	crash       *tape.Event   // nil while its record lasts; its N is the reason
	undelivered []*tape.Event // the Transmits to this server that may still arrive
	lastRecord  bool          // no record follows the crash
	unrecorded  bool          // the server is known to have run without a record
}

// tapeNumber converts the ID of a server. The tape counts from 0, and raft.None becomes tape.None.
func tapeNumber(id raft.ID) int { return int(id) - 1 }

func (w *writer) ended() bool { return w.endNote != "" }

func (w *writer) beginInput(now time.Duration) {
	w.now = now
	w.inputStart = len(w.events)
}

// emit adds an event of a server, or of raft.None. At a limit, it ends the recording instead. It never returns nil.
func (w *writer) emit(id raft.ID, e tape.Event) *tape.Event {
	e.At = w.now.Truncate(time.Microsecond)
	e.Server = tapeNumber(id)
	if w.ended() {
		return &e
	}

	w.events = append(w.events, &e)
	if o := e.Op; o != nil {
		w.count(e.Text, o.Key, o.Value, o.Old)
	} else {
		w.count(e.Text)
	}
	if w.size > maxSize || w.now > maxLength {
		w.endBeforeInput()
	}
	return &e
}

// count adds the size of one event or entry with its texts. The tape stores each text once, but every use costs
// the reader some work. So a text of 80 bytes counts 90 the first time, and 10 after that.
func (w *writer) count(texts ...string) {
	w.size += eventSize
	for _, text := range texts {
		w.size += len(text) / 8
		if !w.texts[text] {
			w.texts[text] = true
			w.size += len(text)
		}
	}
}

// transmit adds a message, and returns its number.
func (w *writer) transmit(from, to raft.ID, msg raft.Message) int {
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

// deliver adds the arrival of a message. Those of one link arrive in order, so earlier ones are now known to be lost.
func (w *writer) deliver(from, to raft.ID, number int) {
	w.emit(to, tape.Event{Kind: tape.Deliver, N: number})
	if g := &w.guesses[tapeNumber(to)]; !w.ended() {
		arrivedOrLost := func(e *tape.Event) bool { return e.Server == tapeNumber(from) && e.N <= number }
		g.undelivered = slices.DeleteFunc(g.undelivered, arrivedOrLost)
	}
}

// crash adds the end of a record. reason is tape.Killed or tape.Stopped.
func (w *writer) crash(id raft.ID, reason int, lastRecord bool) {
	g := &w.guesses[tapeNumber(id)]
	g.crash = w.emit(id, tape.Event{Kind: tape.Crash, N: reason})
	g.lastRecord = lastRecord
}

// markUnrecorded notes that a server has run without a record, and corrects the reason of its last crash.
func (w *writer) markUnrecorded(id raft.ID) (isNew bool) {
	g := &w.guesses[tapeNumber(id)]
	if g.crash != nil {
		g.crash.N = tape.Unrecorded
	}
	isNew = !g.unrecorded
	g.unrecorded = true
	return isNew
}

// beginProcess makes the guesses about the previous process of a server final.
func (w *writer) beginProcess(id raft.ID) {
	g := &w.guesses[tapeNumber(id)]
	if g.unrecorded {
		g.hideUndelivered()
	}
	*g = guesses{}
}

// hideUndelivered keeps the visualizer from showing messages as lost.
func (g *guesses) hideUndelivered() {
	for _, e := range g.undelivered {
		e.Text = "" // the event stays, so that later messages keep their numbers
	}
}

// endBeforeInput removes the events of the current input, and ends the recording.
func (w *writer) endBeforeInput() {
	if !w.ended() {
		w.events = w.events[:w.inputStart]
		w.end("it reaches the size limit of the visualizer")
	}
}

// end ends the recording before the run ends. Only the first reason counts.
func (w *writer) end(reason string) {
	if !w.ended() {
		w.endNote = fmt.Sprintf("The recording ends at %s: %s.", words.InSeconds(w.now), reason)
		w.withdrawGuesses()
	}
}

// withdrawGuesses omits the crashes and the losses that only the end of the recording suggests.
func (w *writer) withdrawGuesses() {
	for i := range w.guesses {
		g := &w.guesses[i]
		lastRecordIsCut := g.crash != nil && g.crash.N == tape.Killed && g.lastRecord
		if lastRecordIsCut && w.now-g.crash.At < stillRunning {
			w.events = slices.DeleteFunc(w.events, func(e *tape.Event) bool { return e == g.crash })
			g.crash = nil
		}
		if mayBeRunning := g.crash == nil || g.unrecorded; mayBeRunning {
			g.hideUndelivered()
		}
	}
}

// encode returns the file of the recording, which begins with the given events.
func (w *writer) encode(events []tape.Event) []byte {
	if !w.ended() {
		w.withdrawGuesses()
	}
	founders := w.events[0]
	founders.Server = tapeNumber(w.highest) // it is known only now
	for _, e := range w.events {
		events = append(events, *e)
	}
	return recording.Encode(events)
}

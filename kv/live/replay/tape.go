package replay

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// Limits of a recording. They keep it within those of the stage.
const (
	maxSize      = 10 << 20 // estimated bytes before compression
	eventSize    = 16       // without texts
	maxLength    = 12 * time.Hour
	gapsInFeed   = 1000
	remarksShown = 5 // of gaps, and of notes
)

// stillRunning is the time before the end of the run within which the end of a record does not
// show that its process has ended.
const stillRunning = time.Second

// writer collects the events of the recording.
type writer struct {
	events     []*tape.Event // the first one is the Founders
	inputStart int           // the position in events at which the current input begins
	messages   int           // the number of Transmits
	highest    raft.ID       // of all servers that appear in the run

	size  int             // the estimated bytes of events
	texts map[string]bool // those that size includes

	// tapeEnded means that no event is added any more. The judge may still go on.
	tapeEnded bool
}

// beginInput marks the point to which dropInput returns.
func (w *writer) beginInput() { w.inputStart = len(w.events) }

// emit adds an event at the current time, unless the tape has ended. s is nil for an event of no server.
// Until encode runs, the caller may correct the event through the result, which is never nil.
func (m *merger) emit(s *server, e tape.Event) *tape.Event {
	e.At = m.Length.Truncate(time.Microsecond)
	e.Server = tape.None
	if s != nil {
		e.Server = int(s.id - 1)
	}
	if m.tapeEnded {
		return &e
	}

	m.events = append(m.events, &e)
	if o := e.Op; o != nil {
		m.count(e.Text, o.Key, o.Value, o.Old)
	} else {
		m.count(e.Text)
	}
	if m.size > maxSize || m.Length > maxLength {
		m.dropInput()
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

// dropInput ends the recording before the current input, because a part of it would be a false state.
func (m *merger) dropInput() {
	if !m.tapeEnded {
		m.events = m.events[:m.inputStart]
		m.endTape("it reaches the size limit of the visualizer")
	}
}

// endTape ends the recording before the run ends. Only the first reason counts.
func (m *merger) endTape(reason string) {
	if !m.tapeEnded {
		m.tapeEnded = true
		m.texts = nil
		m.Notes = slices.Insert(m.Notes, 0, fmt.Sprintf("The recording ends at %s: %s.", seconds(m.Length), reason))
		m.omitOpenFates()
	}
}

func (m *merger) note(format string, args ...any) {
	m.Notes = append(m.Notes, fmt.Sprintf(format, args...))
}

// omitOpenFates omits the crashes and the losses that only the end of the recording suggests.
func (m *merger) omitOpenFates() {
	for i := range m.servers {
		s := &m.servers[i]
		crash := s.tape.crash
		lastRecordIsCut := crash != nil && crash.N == tape.Killed && len(s.files) == 0
		if lastRecordIsCut && m.Length-crash.At < stillRunning {
			m.events = slices.DeleteFunc(m.events, func(e *tape.Event) bool { return e == crash })
			s.tape.crash = nil
		}
		if mayBeRunning := s.tape.crash == nil || s.inGap; mayBeRunning {
			s.tape.omitUndelivered()
		}
	}
}

// encode returns the file of the recording.
func (m *merger) encode() []byte {
	if !m.tapeEnded {
		m.omitOpenFates()
	}
	founders := m.events[0]
	founders.Server = int(m.highest - 1) // it is known only now

	events := m.preamble()
	for _, e := range m.events {
		events = append(events, *e)
	}
	return recording.Encode(events)
}

// preamble returns the events that describe the run: its title, the checked properties, and remarks.
func (m *merger) preamble() (events []tape.Event) {
	add := func(kind tape.Kind, texts ...string) {
		for _, text := range texts {
			events = append(events, tape.Event{Kind: kind, Server: tape.None, Text: text})
		}
	}

	add(tape.Remark, "Real run")
	if len(m.Gaps) > 0 {
		add(tape.Remark, fmt.Sprintf("Gaps in the records: %d. The checkers stop at %s.", len(m.Gaps), seconds(m.Checked)))
		add(tape.Unordered, "The records have gaps, so operations may be missing.")
	}
	for _, p := range m.Verdict.Judged {
		undecided := p == check.Linearizability && m.Verdict.Linearizable == check.Unknown
		if len(m.Gaps) == 0 && !undecided {
			add(tape.Judged, string(p))
		}
	}

	add(tape.Remark, m.Gaps[:min(len(m.Gaps), remarksShown)]...)
	add(tape.Remark, m.Notes[:min(len(m.Notes), remarksShown)]...)
	add(tape.Remark,
		"Only servers have records. A request appears when it arrives, and a reply may not have reached its client.",
		"Sessions and Gets take turns as C1, C2 and so on, and their requests are renumbered.",
		"A process ends at its last recorded step. Pauses and partitions appear only as late or lost messages.")
	return events
}

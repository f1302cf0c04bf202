// Package replay merges the records of `raftarium serve --record` into one run. It checks the run
// with the judge of the simulation, and writes a recording for the stage.
//
// A record has the inputs of two deterministic machines, so replaying it gives their effects. The
// recording has these effects, and opens without the machines.
package replay

import (
	"context"
	"fmt"
	"io"
	"math"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Run is the result of [Merge].
type Run struct {
	Servers, Processes int // with a record
	Operations         int // Gets, Puts and Appends
	Length             time.Duration
	// Gaps has a sentence for each known gap in the records.
	Gaps []string
	// Verdict covers the time up to Checked: that of the first gap, or else Length. A checker would
	// take a missing event for a violation. Progress is not judged, because faults are not recorded.
	Verdict check.Verdict
	Checked time.Duration
	// Recording is a file for the stage. Notes states where it is shorter than the run.
	Recording []byte
	Notes     []string
}

// Merge reads the records of one cluster. Each folder is the data folder of a server, or contains
// such folders. The servers may still run. A missing or damaged record is a gap, and not an error.
func Merge(ctx context.Context, folders ...string) (*Run, error) {
	all, err := listAtOneInstant(folders)
	if err != nil {
		return nil, err
	}
	files, unreadable, err := readStarts(all)
	if err != nil {
		return nil, err
	}
	alignClocks(files)
	m := newMerger(files)
	defer m.close()
	for _, err := range unreadable {
		m.gap("%v", err)
	}
	for s := m.earliest(); s != nil && ctx.Err() == nil; s = m.earliest() {
		m.play(s)
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	m.endChecks()
	m.Recording = m.encode()
	return m.Run, nil
}

// merger orders the steps of all servers, and shows each to the judge and to the tape.
type merger struct {
	*Run             // the result so far; its Length is the time of the current input
	writer           // the tape, to which emit adds (tape.go)
	clients          // the inferred sessions and operations (clients.go)
	servers []server // by ID-1, for all possible IDs
	flying  inFlight

	judge       *check.Judge
	checksEnded bool           // Verdict and Checked are final, but the recording may go on
	event       netsim.EventID // the number of the current input

	// clock is the time of the current input on the aligned clocks, in nanoseconds since 1970. It never goes
	// back. Length advances with it, except during long silences.
	clock int64
}

func name(id raft.ID) string { return fmt.Sprintf("S%d", id) }

// newMerger needs at least one file. The files are aligned, and sorted by server and number.
func newMerger(files []file) *merger {
	founders, sessions := files[0].founders, files[0].sessions
	judged := slices.DeleteFunc(check.Properties(), func(p check.Property) bool { return p == check.Progress || p == check.ChangeEnds })
	m := &merger{
		Run:     &Run{Processes: len(files)},
		writer:  writer{texts: map[string]bool{}},
		clients: newClients(),
		servers: make([]server, raft.MaxServers),
		flying:  inFlight{},
		clock:   math.MaxInt64, // lowered below, to the first start
		judge:   check.New(check.Config{Servers: len(founders), KeepHistory: true, Sessions: sessions, Judged: judged}),
	}
	m.judge.ReadsWithoutLog()
	m.emit(nil, tape.Event{Kind: tape.Founders, N: serverSet(founders)})
	m.emit(nil, tape.Event{Kind: tape.Sessions, N: sessions})

	for _, f := range files {
		s := &m.servers[f.Server-1]
		s.files = append(s.files, f)
		m.clock = min(m.clock, f.begins+f.offset)
	}
	for i := range m.servers {
		s := &m.servers[i]
		s.id = raft.ID(i + 1)
		s.disk = diskHistory{{}}
		m.introduce(s, founders)
	}
	if int(slices.Max(founders)) != len(founders) {
		m.gap("the checkers need first members with the IDs 1 to %d", len(founders))
	}
	return m
}

// introduce adds a server to the run if it is a founder or has records, and reports missing first records.
func (m *merger) introduce(s *server, founders []raft.ID) {
	isFounder := slices.Contains(founders, s.id)
	switch {
	case len(s.files) > 0:
		m.Servers++
		if first := s.files[0].Number; first != 1 {
			m.unrecorded(s, "%s lacks a record before number %d", name(s.id), first)
		}
	case isFounder:
		m.unrecorded(s, "%s has no record", name(s.id))
	default:
		return
	}

	m.highest = s.id
	if !isFounder {
		m.judge.Joined(s.id)
	}
}

func (m *merger) close() {
	for i := range m.servers {
		m.servers[i].closeRecord()
	}
}

// longestSilence is the time without any step above which the run omits the rest. A cluster may be
// started again days later.
const longestSilence = time.Minute

// play handles a server's next input. An input is an event from outside, with the steps that follow from it.
// For example, a message commits an entry in a step of the node, and the service applies it in a second step.
func (m *merger) play(s *server) {
	m.advanceClock(s.due())
	m.event++
	m.judge.At(netsim.Time(m.Length), m.event)
	m.beginInput()

	err := m.playSteps(s)
	m.settle()
	if len(m.judge.Violations()) > 0 {
		m.endChecks()
	}
	if err != nil {
		m.endRecord(s, err)
	}
}

func (m *merger) advanceClock(to int64) {
	passed := time.Duration(max(to-m.clock, 0))
	m.clock += int64(passed)
	if passed > longestSilence {
		m.note("At %s, %v without any step are shortened to 1 s.", seconds(m.Length), passed.Round(time.Second))
		passed = time.Second
	}
	m.Length += passed
}

// playSteps plays the steps of one input. An error, including io.EOF, means that the record has ended.
func (m *merger) playSteps(s *server) error {
	if s.process == nil {
		if err := s.openRecord(); err != nil {
			return err
		}
	}
	// A step that had to wait for its sender shows that this clock is slow, or has stopped.
	s.offset += max(m.clock-s.due(), 0)

	for {
		if s.next.Event != nil {
			m.stepNode(s, &s.next)
		} else {
			m.stepService(s, &s.next)
		}
		if err := s.advance(); err != nil || isInput(&s.next) {
			return err
		}
	}
}

func isInput(s *record.Step) bool {
	switch s.Event.(type) {
	case *raft.Deliver, *raft.TimerFired, *raft.Saved:
		return true
	}
	_, request := s.ServerEvent.(*kv.ServerDeliver)
	return request
}

// endRecord handles the end of a record. The process counts as killed, unless the records show another reason.
// err is io.EOF if the record was read to its end.
func (m *merger) endRecord(s *server, err error) {
	p := s.process // nil if the record could not be opened
	if p != nil && err == io.EOF {
		var st kv.ServerStatus
		p.service.Inspect(&st)
		m.judge.Store(s.id, &st)
	}
	if s.up {
		m.judge.Crashed(s.id)
		s.tape.crash = m.emit(s, tape.Event{Kind: tape.Crash, N: tape.Killed})
	}
	switch {
	case err != io.EOF:
		m.unrecorded(s, "the rest of record %d of %s is unreadable: %v", s.number, name(s.id), err)
	case p.End == record.Full:
		m.unrecorded(s, "record %d of %s reaches its size limit, and the server goes on", s.number, name(s.id))
	case len(s.files) > 0 && s.files[0].Number != s.number+1:
		m.unrecorded(s, "record %d of %s is missing", s.number+1, name(s.id))
	case p.End == record.Stopped: // a record begins with the start, so s was up, and has the Crash from above
		s.tape.crash.N = tape.Stopped
	}

	m.disconnect(s)
	s.up = false
	s.held = nil
	s.closeRecord()
}

// unrecorded states that a server has run without a record since the end of its last one.
func (m *merger) unrecorded(s *server, format string, args ...any) {
	if s.tape.crash != nil {
		s.tape.crash.N = tape.Unrecorded
	}
	if !s.inGap {
		s.inGap = true
		m.gap(format, args...)
	}
}

// gap reports a missing part of the run. The checks end at the first one.
func (m *merger) gap(format string, args ...any) {
	m.endChecks()
	text := script.Visible(fmt.Sprintf(format, args...))
	m.Gaps = append(m.Gaps, "At "+seconds(m.Length)+", "+text+".")
	if len(m.Gaps) <= gapsInFeed {
		m.emit(nil, tape.Event{Kind: tape.Gap, Text: "Gap: " + text})
	}
}

// endChecks takes the verdict. The judge's later findings do not count.
func (m *merger) endChecks() {
	if m.checksEnded {
		return
	}
	m.checksEnded = true
	m.Verdict = m.judge.Final()
	m.Checked = m.Length
	m.judge.Defer()
	if all := m.Verdict.Violations; len(all) > 0 {
		rule := string(all[0].Property)
		m.emit(nil, tape.Event{Kind: tape.Found, Text: rule, Finding: &tape.Finding{Rule: rule, Text: all[0].Text}})
		m.endTape("a checker has found a violation")
	}
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.3f s", d.Seconds()) }

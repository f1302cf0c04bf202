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
	*Run
	writer
	clients
	servers []server // by ID-1
	flying  map[messageID]sentMessage
	judge   *check.Judge
	judged  bool // the verdict is final
	event   netsim.EventID
	clock   int64 // of the run, at Length
}

func name(id raft.ID) string { return fmt.Sprintf("S%d", id) }

func newMerger(files []file) *merger {
	founders, sessions := files[0].founders, files[0].sessions
	judged := slices.DeleteFunc(check.Properties(), func(p check.Property) bool { return p == check.Progress || p == check.ChangeEnds })
	m := &merger{
		Run: &Run{Processes: len(files)}, clients: newClients(), flying: map[messageID]sentMessage{},
		servers: make([]server, raft.MaxServers), clock: files[0].begins + files[0].offset, writer: writer{values: map[string]bool{}},
		judge: check.New(check.Config{Servers: len(founders), KeepHistory: true, Sessions: sessions, Judged: judged}),
	}
	m.judge.ReadsWithoutLog()
	m.emit(nil, tape.Event{Kind: tape.Founders, N: set(founders)})
	m.emit(nil, tape.Event{Kind: tape.Sessions, N: sessions})
	for _, f := range files {
		s := &m.servers[f.Server-1]
		s.files, m.clock = append(s.files, f), min(m.clock, f.begins+f.offset)
	}
	for i := range m.servers {
		s := &m.servers[i]
		s.id, s.disks = raft.ID(i+1), []diskState{{}}
		founder := slices.Contains(founders, s.id)
		switch {
		case len(s.files) > 0:
			if m.Servers++; s.files[0].Number != 1 {
				m.unrecorded(s, "%s lacks a record before number %d", name(s.id), s.files[0].Number)
			}
		case founder:
			m.unrecorded(s, "%s has no record", name(s.id))
		default:
			continue
		}
		m.highest = s.id
		if !founder {
			m.judge.Joined(s.id)
		}
	}
	if int(slices.Max(founders)) != len(founders) {
		m.gap("the checkers need first members with the IDs 1 to %d", len(founders))
	}
	return m
}

func (m *merger) close() {
	for i := range m.servers {
		if p := m.servers[i].process; p != nil {
			p.Close()
		}
	}
}

// earliest returns the server with the next step, or nil at the end. Times alone do not decide: a
// message that waits for the disk leaves after its timestamp, and a restart can set a clock back.
func (m *merger) earliest() (next *server) {
	for i := range m.servers[:m.highest] {
		switch s := &m.servers[i]; {
		case s.process == nil && len(s.files) == 0:
		case next == nil, m.awaitsSender(next) && !m.awaitsSender(s):
			next = s
		case s.due() < next.due() && m.awaitsSender(s) == m.awaitsSender(next):
			next = s
		}
	}
	return next
}

// awaitsSender reports whether a server's next step receives a message that its sender may yet send.
func (m *merger) awaitsSender(s *server) bool {
	d, ok := s.next.Event.(*raft.Deliver)
	if !ok || !valid(d.From) {
		return false
	}
	if _, left := m.flying[s.awaited]; left {
		return false
	}
	from, sent := &m.servers[d.From-1], s.next.Sent
	senderIsBehind := from.process != nil && from.next.Time <= sent
	if senderIsBehind {
		return true
	}
	return slices.ContainsFunc(from.held, func(h heldSend) bool { return h.time == sent }) ||
		slices.ContainsFunc(from.files, func(f file) bool { return f.begins <= sent })
}

// longestSilence is the time without any step above which the run omits the rest. A cluster may be
// started again days later.
const longestSilence = time.Minute

// play handles a server's next input, and the steps between its two machines that follow from it.
func (m *merger) play(s *server) {
	passed := time.Duration(max(s.due()-m.clock, 0))
	m.clock += int64(passed)
	if passed > longestSilence {
		m.note("At %s, %v without any step are shortened to 1 s.", seconds(m.Length), passed.Round(time.Second))
		passed = time.Second
	}
	m.Length += passed
	m.event++
	m.judge.At(netsim.Time(m.Length), m.event)
	m.complete = len(m.events)
	var err error
	if s.process == nil {
		err = m.begin(s)
	}
	if err == nil {
		// A step that had to wait for its sender shows that this clock is slow, or has stopped.
		s.offset += max(m.clock-s.due(), 0)
	}
	for first := true; err == nil && (first || !isInput(&s.next)); first = false {
		if s.next.Event != nil {
			m.stepNode(s, &s.next)
		} else {
			m.stepService(s, &s.next)
		}
		err = s.advance()
	}
	m.settle()
	if len(m.judge.Violations()) > 0 {
		m.endChecks()
	}
	if err != nil {
		m.end(s, err)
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

// begin opens a server's next record.
func (m *merger) begin(s *server) (err error) {
	f := s.files[0]
	s.files = s.files[1:]
	s.number = f.Number
	s.offset = f.offset
	if s.process, err = f.open(); err != nil {
		return err
	}
	return s.advance()
}

// end handles the end of a record.
func (m *merger) end(s *server, err error) {
	p := s.process
	if p != nil && err == io.EOF {
		var st kv.ServerStatus
		p.service.Inspect(&st)
		m.judge.Store(s.id, &st)
	}
	if s.up {
		m.judge.Crashed(s.id)
		s.ending = m.emit(s, tape.Event{Kind: tape.Crash, N: tape.Killed})
	}
	switch {
	case err != io.EOF:
		m.unrecorded(s, "the rest of record %d of %s is unreadable: %v", s.number, name(s.id), err)
	case p.End == record.Full:
		m.unrecorded(s, "record %d of %s reaches its size limit, and the server goes on", s.number, name(s.id))
	case len(s.files) > 0 && s.files[0].Number != s.number+1:
		m.unrecorded(s, "record %d of %s is missing", s.number+1, name(s.id))
	case p.End == record.Stopped:
		s.ending.N = tape.Stopped
	}
	m.disconnect(s)
	s.process = nil
	s.up = false
	s.next = record.Step{}
	s.held = nil
	if p != nil {
		p.Close()
	}
}

// unrecorded states that a server has run without a record since the end of its last one.
func (m *merger) unrecorded(s *server, format string, args ...any) {
	if s.ending != nil {
		s.ending.N = tape.Unrecorded
	}
	if !s.inGap {
		s.inGap = true
		m.gap(format, args...)
	}
}

func (m *merger) gap(format string, args ...any) {
	m.endChecks()
	text := script.Visible(fmt.Sprintf(format, args...))
	if m.Gaps = append(m.Gaps, "At "+seconds(m.Length)+", "+text+"."); len(m.Gaps) <= gapsInFeed {
		m.emit(nil, tape.Event{Kind: tape.Gap, Text: "Gap: " + text})
	}
}

// endChecks takes the verdict. The judge's later findings do not count.
func (m *merger) endChecks() {
	if m.judged {
		return
	}
	m.judged = true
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

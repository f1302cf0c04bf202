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

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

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
	for i := range m.servers {
		defer m.servers[i].closeRecord()
	}
	for _, err := range unreadable {
		m.out.gap("%v", err)
	}
	for s := m.order.earliest(m.out.tape.highest); s != nil && ctx.Err() == nil; s = m.order.earliest(m.out.tape.highest) {
		m.play(s)
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return m.out.finish(), nil
}

// merger orders the steps of all servers, and shows each to the judge and to the tape.
type merger struct {
	out      *report  // the judge, the tape and the result
	servers  []server // by ID-1, for all possible IDs
	order    order
	nodes    nodes
	services services
	clients  clients
	entries  translator
	event    netsim.EventID // the number of the current input

	// clock is the time of the current input on the aligned clocks, in nanoseconds since 1970. It never goes
	// back. The run's Length advances with it, except during long silences.
	clock int64
}

// newMerger needs at least one file. The files are aligned, and sorted by server and number.
func newMerger(files []file) *merger {
	founders, sessions := files[0].founders, files[0].sessions
	judged := slices.DeleteFunc(check.Properties(), func(p check.Property) bool { return p == check.Progress || p == check.ChangeEnds })
	judge := check.New(check.Config{Servers: len(founders), KeepHistory: true, Sessions: sessions, Judged: judged})
	out := &report{run: Run{Processes: len(files)}, judge: judge, tape: &writer{texts: map[string]bool{}}}
	ops := newOperations(out)
	m := &merger{
		out:     out,
		servers: make([]server, raft.MaxServers),
		clients: clients{out: out, ops: ops},
		entries: translator{out: out, ops: ops, known: map[entryID]entry{}},
		clock:   math.MaxInt64, // lowered below, to the first start
	}
	flying := inFlight{}
	m.order = order{servers: m.servers, flying: flying}
	m.nodes = nodes{out: out, entries: &m.entries, flying: flying}
	m.services = services{out: out, entries: &m.entries, clients: &m.clients}

	m.out.judge.ReadsWithoutLog()
	m.out.tape.emit(raft.None, tape.Event{Kind: tape.Founders, N: serverSet(founders)})
	m.out.tape.emit(raft.None, tape.Event{Kind: tape.Sessions, N: sessions})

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
		m.out.gap("the checkers need first members with the IDs 1 to %d", len(founders))
	}
	return m
}

// introduce adds a server to the run if it is a founder or has records, and reports missing first records.
func (m *merger) introduce(s *server, founders []raft.ID) {
	isFounder := slices.Contains(founders, s.id)
	switch {
	case len(s.files) > 0:
		m.out.run.Servers++
		if first := s.files[0].Number; first != 1 {
			m.out.unrecorded(s.id, "%s lacks a record before number %d", words.Name(s.id), first)
		}
	case isFounder:
		m.out.unrecorded(s.id, "%s has no record", words.Name(s.id))
	default:
		return
	}

	m.out.tape.highest = s.id
	if !isFounder {
		m.out.judge.Joined(s.id)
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
	m.out.judge.At(netsim.Time(m.out.run.Length), m.event)
	m.out.tape.beginInput(m.out.run.Length)

	err := m.playSteps(s)
	m.clients.settle()
	if len(m.out.judge.Violations()) > 0 {
		m.out.endChecks()
	}
	if err != nil {
		m.endRecord(s, err)
	}
}

func (m *merger) advanceClock(to int64) {
	passed := time.Duration(max(to-m.clock, 0))
	m.clock += int64(passed)
	if passed > longestSilence {
		note := fmt.Sprintf("At %s, %v without any step are shortened to 1 s.", words.InSeconds(m.out.run.Length), passed.Round(time.Second))
		m.out.run.Notes = append(m.out.run.Notes, note)
		passed = time.Second
	}
	m.out.run.Length += passed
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
			m.nodes.step(s, &s.next)
		} else {
			m.services.step(s, &s.next)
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
	reason := tape.Killed
	if p != nil && err == io.EOF {
		var st kv.ServerStatus
		p.service.Inspect(&st)
		m.out.judge.Store(s.id, &st)
		if p.End == record.Stopped {
			reason = tape.Stopped
		}
	}
	if s.up {
		m.out.judge.Crashed(s.id)
		m.out.tape.crash(s.id, reason, len(s.files) == 0)
	}

	// In these cases the process may have gone on. The tape then says "not recorded", and the checks end.
	switch {
	case err != io.EOF:
		m.out.unrecorded(s.id, "the rest of record %d of %s is unreadable: %v", s.number, words.Name(s.id), err)
	case p.End == record.Full:
		m.out.unrecorded(s.id, "record %d of %s reaches its size limit, and the server goes on", s.number, words.Name(s.id))
	case len(s.files) > 0 && s.files[0].Number != s.number+1:
		m.out.unrecorded(s.id, "record %d of %s is missing", s.number+1, words.Name(s.id))
	}

	m.clients.disconnect(s.waiting)
	s.volatile = volatile{}
	s.closeRecord()
}

// Package replay merges the records written by `raftarium serve --record` into a single run. It runs the simulation's
// checkers on the result, and produces a recording for the visualizer.
//
// A record holds the inputs to one server process's two deterministic machines, so replaying it reproduces their
// effects. A recording stores those effects as a tape of events, and can be opened without the machines. A gap is a
// part of the run that is missing from the records or can't be checked.
//
// Start with [Merge] and merger.play. slots.go explains how real sessions are mapped onto a few clients.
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

// Merge reads one cluster's records and merges them into a run. Each folder is a server's data folder, or a parent of
// such folders. The servers may still be running. A missing or corrupt record is reported as a gap rather than an
// error, unless a folder has no records or none at all is readable.
func Merge(ctx context.Context, folders ...string) (*Run, error) {
	all, err := listUntilStable(folders)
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
	for s := m.scheduler.earliest(m.out.tape.highest); s != nil && ctx.Err() == nil; s = m.scheduler.earliest(m.out.tape.highest) {
		m.play(s)
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return m.out.finish(), nil
}

// merger interleaves the servers' steps and feeds them to the checkers and the tape.
type merger struct {
	out       *report
	servers   []server // indexed by ID-1; covers all possible IDs
	scheduler scheduler
	nodes     nodes
	services  services
	clients   clients
	entries   translator
	event     netsim.EventID // numbers the current input

	// clock is the current input's aligned time, in Unix nanoseconds. It never decreases. The run's Length advances
	// with it, except during long silences.
	clock int64
}

// newMerger requires at least one file. The files must be aligned, and sorted by server and number.
func newMerger(files []file) *merger {
	founders, sessions := files[0].founders, files[0].sessions
	judged := slices.DeleteFunc(check.Properties(), check.Property.IsStall)
	judge := check.New(check.Config{Servers: len(founders), KeepHistory: true, Sessions: sessions, Judged: judged})
	out := &report{run: Run{Processes: len(files)}, judge: judge, tape: &tapeWriter{texts: map[string]bool{}}}
	ops := newOperations(out)
	m := &merger{
		out:     out,
		servers: make([]server, raft.MaxServers),
		clients: clients{out: out, ops: ops},
		entries: translator{out: out, ops: ops, cache: map[entryID]entry{}},
		clock:   math.MaxInt64, // lowered below to the earliest start time
	}
	flying := inFlight{}
	m.scheduler = scheduler{servers: m.servers, inFlight: flying}
	m.nodes = nodes{out: out, entries: &m.entries, inFlight: flying}
	m.services = services{out: out, entries: &m.entries, clients: &m.clients}

	m.out.judge.ReadsWithoutLog()
	m.out.tape.emit(raft.None, tape.Event{Kind: tape.Founders, N: serverSet(founders)})
	m.out.tape.emit(raft.None, tape.Event{Kind: tape.Sessions, N: sessions})

	for _, f := range files {
		s := &m.servers[f.Server-1]
		s.files = append(s.files, f)
		m.clock = min(m.clock, f.startTime+f.offset)
	}
	for i := range m.servers {
		s := &m.servers[i]
		s.id = raft.ID(i + 1)
		s.disk = diskHistory{{}}
		m.addServer(s, founders)
	}
	if int(slices.Max(founders)) != len(founders) {
		m.out.gap("the checkers need first members with the IDs 1 to %d", len(founders))
	}
	return m
}

// addServer adds s to the run if it is a founder or has records. It reports a gap if the first record is missing.
func (m *merger) addServer(s *server, founders []raft.ID) {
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

// longestSilence is the longest pause between steps that is kept in full. Longer pauses shrink to a second, since a
// cluster may be restarted days later.
const longestSilence = time.Minute

// play replays the server's next input, meaning an external event and all the steps that it triggers. For example, a
// message makes the node commit an entry in one step, and the service applies it in the next.
func (m *merger) play(s *server) {
	m.advanceClock(s.due())
	m.event++
	m.out.judge.At(netsim.Time(m.out.run.Length), m.event)
	m.out.tape.beginInput(m.out.run.Length)

	err := m.playSteps(s)
	m.clients.flush()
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

// playSteps replays one input's steps. Any error, including io.EOF, means that the record has ended.
func (m *merger) playSteps(s *server) error {
	if s.process == nil {
		if err := s.openRecord(); err != nil {
			return err
		}
	}
	// If the step had to wait for its sender, this server's clock is slow or has stopped.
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

// endRecord closes the server's current record. The process is assumed to have been killed unless the records show
// otherwise. err is io.EOF if the whole record was read.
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

	// In these cases the process may have kept running, so the tape says "not recorded" and checking stops.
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

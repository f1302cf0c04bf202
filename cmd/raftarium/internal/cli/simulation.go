package cli

import (
	"context"
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// chunk is the virtual time between two checks of the wall clock and of ctx. chunkEvents is the
// maximum number of events between them. In a fast network with many clients, a chunk could
// otherwise take minutes.
const (
	chunk       = 100 * time.Millisecond
	chunkEvents = 10_000
)

// memoryEvents is the number of events between two checks of the memory in use.
const memoryEvents = 50_000

// monitor has the memory and the progress display, which all simulations of one command share.
type monitor struct {
	streams Streams
	memory  *memoryGuard // ends a simulation before the memory is full
	heap    *spare       // delays the first garbage collection
}

// simulationOptions contains the options of a simulation. With the zero value, it plays silently to the end.
type simulationOptions struct {
	breakpoint breakpoint
	explain    explainMode
	narration  Streams              // with explainRun, Out gets the notes
	observe    func(*netsim.Record) // gets each event, and may be nil
}

// simulation plays one future of a scenario. A session keeps only its latest notes and events, so the simulation
// collects those that --explain needs as it goes.
type simulation struct {
	simulationOptions
	session      *cluster.Session
	causes       savedCauses // stays empty with explainNothing
	notesWritten int
}

func openSimulation(code cluster.Code, sc *script.Scenario, o simulationOptions) (*simulation, error) {
	// The session needs no memory limit, because the monitor limits the whole process.
	options := cluster.Options{Narrate: o.explain == explainRun, Observe: o.observe, Memory: -1}
	if o.explain == explainNothing {
		options.Trace = -1 // no causes are needed
	}
	session, err := cluster.Open(code, sc, options)
	if err != nil {
		return nil, err
	}
	return &simulation{simulationOptions: o, session: session, causes: savedCauses{}}, nil
}

// advance runs until end or the violation of --until, and shows narration and progress.
// It returns an error if ctx ends first, or if the memory is nearly full.
func (s *simulation) advance(ctx context.Context, mon *monitor, end netsim.Time) error {
	m := meter{w: mon.streams.Err, on: mon.streams.Terminal && s.explain == explainNothing, start: time.Now()}
	defer m.clear()

	memoryCheckedAt := s.session.Events()
	events := netsim.EventID(chunkEvents)
	if s.explain != explainNothing {
		events /= 20 // the world keeps only a few thousand sentences
	}
	for done := false; !done && !s.breakpoint.reachedViolation(s.session); {
		if context.Cause(ctx) != nil {
			return fmt.Errorf("interrupted at %s of %s", s.session.Now(), end)
		}
		if now := s.session.Events(); now-memoryCheckedAt >= memoryEvents {
			memoryCheckedAt = now
			if err := mon.memory.full(); err != nil {
				return fmt.Errorf("stopped at %s of %s: %w", s.session.Now(), end, err)
			}
		}

		next := min(s.session.Now().Add(chunk), end)
		reached := s.session.AdvanceWithin(next, events)
		if !reached { // the session pauses at each new violation
			s.saveCauses()
		}
		done = reached && next == end
		s.narrate()
		mon.heap.restoreCollector()
		if m.on { // reading the clock costs a WebAssembly program a call of its host
			m.show(time.Now(), s.session.Now(), end, s.session.Events())
		}
	}
	return nil
}

// finalVerdict runs the final checks, which may add violations and notes.
func (s *simulation) finalVerdict() check.Verdict {
	verdict := s.session.Final()
	s.saveCauses()
	s.narrate()
	return verdict
}

func (s *simulation) saveCauses() {
	if s.explain != explainNothing {
		s.causes.save(s.session)
	}
}

// narrate writes the new notes since its last call.
func (s *simulation) narrate() {
	if s.explain != explainRun {
		return
	}
	var notes []cluster.Note
	notes, s.notesWritten = s.session.Notes(s.notesWritten)
	for i := range notes {
		fmt.Fprintln(s.narration.Out, noteLine(&notes[i], s.narration.Style))
	}
}

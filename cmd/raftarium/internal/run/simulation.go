package run

import (
	"context"
	"fmt"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// memoryCheckEvents is the number of events between memory checks.
const memoryCheckEvents = 50_000

// monitor holds the memory management and progress output that all of a command's simulations share.
type monitor struct {
	streams cli.Streams
	memory  *cli.MemoryGuard // stops a simulation before memory runs out
	gc      *cli.GcTuner     // delays the first garbage collection
}

// simulationOptions configures a simulation. The zero value plays silently to the end.
type simulationOptions struct {
	breakpoint breakpoint
	explain    explainMode
	narration  cli.Streams          // explainRun writes its notes to narration.Out
	observe    func(*netsim.Record) // called for every event, if not nil
}

// simulation plays one future of a scenario. A session keeps only its latest notes and events, so the simulation
// collects those that --explain needs as it goes.
type simulation struct {
	simulationOptions
	session      *cluster.Session
	causes       findings.SavedCauses // stays empty with explainNothing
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
	return &simulation{simulationOptions: o, session: session, causes: findings.SavedCauses{}}, nil
}

// advance runs until the given end time or the --until violation, printing narration or progress as it goes. It returns
// an error if ctx is cancelled or memory runs low.
func (s *simulation) advance(ctx context.Context, mon *monitor, end netsim.Time) error {
	m := cli.NewMeter(mon.streams, "")
	defer m.Stop()
	if s.explain != explainNothing { // the narration shows the progress
		m.Stop()
	}

	memoryCheckedAt := s.session.Events()
	events := netsim.EventID(cli.ChunkEvents)
	if s.breakpoint.kind == breakAtViolation {
		events = 1 // a session doesn't stop at a wrong result
	} else if s.explain != explainNothing {
		events /= 20 // the world buffers only a few thousand notes
	}
	for done := false; !done && !s.breakpoint.reachedViolation(s.session); {
		if context.Cause(ctx) != nil {
			return fmt.Errorf("interrupted at %s of %s", s.session.Now(), end)
		}
		if now := s.session.Events(); now-memoryCheckedAt >= memoryCheckEvents {
			memoryCheckedAt = now
			if err := mon.memory.Check(); err != nil {
				return fmt.Errorf("stopped at %s of %s: %w", s.session.Now(), end, err)
			}
		}

		next := min(s.session.Now().Add(cli.ChunkDuration), end)
		reached := s.session.AdvanceWithin(next, events)
		if s.explain != explainNothing {
			s.causes.Save(s.session, s.session.Judge().Quick().Violations)
		}
		done = reached && next == end
		s.narrate()
		mon.gc.RestoreCollector()
		if m.Running() { // under WebAssembly, reading the clock costs a host call
			m.Show(time.Now(), s.session.Now(), end, s.session.Events())
		}
	}
	return nil
}

// finalVerdict runs the final checks, which may add violations and notes.
func (s *simulation) finalVerdict() check.Verdict {
	verdict := s.session.Final()
	if s.explain != explainNothing {
		s.causes.Save(s.session, verdict.Violations)
	}
	s.narrate()
	return verdict
}

// narrate prints the notes added since the last call.
func (s *simulation) narrate() {
	if s.explain != explainRun {
		return
	}
	var notes []cluster.Note
	notes, s.notesWritten = s.session.Notes(s.notesWritten)
	for i := range notes {
		fmt.Fprintln(s.narration.Out, findings.NoteLine(&notes[i], s.narration.Style))
	}
}

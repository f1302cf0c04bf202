package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/internal/failedtest"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// runner is a run in progress.
type runner struct {
	session   *cluster.Session
	o         runOptions
	s         Streams
	narration io.Writer
	told      int // number of notes written so far
	// chains contains the chains of causes for violations, by event. It is filled only with
	// --explain.
	chains map[netsim.EventID][]netsim.Record
	sc     *script.Scenario
	code   cluster.Code
	stop   stop
	about  story.Subject // of --about
	// interrupted reports that the run ended early.
	interrupted bool
	linkDiffers bool     // see checkLink
	warnings    []string // on the given logs and on tasks
	// failedTest is the failure that the scenario describes, if this run repeats it.
	failedTest *failedtest.Failure
}

// chunk is the virtual time between two checks of the wall clock and of ctx. chunkEvents is the
// maximum number of events between them. In a fast network with many clients, a chunk could
// otherwise take minutes.
const (
	chunk       = 100 * time.Millisecond
	chunkEvents = 10_000
)

// memoryEvents is the number of events between two checks of the memory in use.
const memoryEvents = 50_000

// advance runs until end, and shows narration and progress. It returns an error if ctx ends first,
// or if the memory is nearly full.
func (r *runner) advance(ctx context.Context, end netsim.Time, heap *spare, memory *memoryGuard) error {
	r.chains = map[netsim.EventID][]netsim.Record{}
	m := meter{w: r.s.Err, on: r.s.Terminal && !r.o.explain, start: time.Now()}
	defer m.clear()

	memoryCheckedAt := r.session.Events()
	events := netsim.EventID(chunkEvents)
	if r.o.explain {
		events /= 20 // the world keeps only a few thousand sentences
	}
	for done := false; !done && !r.stopped(); {
		if context.Cause(ctx) != nil {
			m.clear()
			return fmt.Errorf("interrupted at %s of %s", r.session.Now(), end)
		}
		if now := r.session.Events(); now-memoryCheckedAt >= memoryEvents {
			memoryCheckedAt = now
			if err := memory.full(); err != nil {
				m.clear()
				return fmt.Errorf("stopped at %s of %s: %w", r.session.Now(), end, err)
			}
		}

		next := min(r.session.Now().Add(chunk), end)
		reached := r.session.AdvanceWithin(next, events)
		if !reached {
			r.explain()
		}
		done = reached && next == end
		r.narrate()
		heap.tend()
		if m.on { // reading the clock costs a WebAssembly program a call of its host
			m.show(time.Now(), r.session.Now(), end, r.session.Events())
		}
	}
	return nil
}

// narrates reports whether the output has the notes of the whole run.
func (r *runner) narrates() bool { return r.o.explain && len(r.o.about) == 0 && !r.explainsTest() }

// narrate writes the new notes since its last call.
func (r *runner) narrate() {
	if !r.narrates() {
		return
	}
	var notes []cluster.Note
	notes, r.told = r.session.Notes(r.told)
	for i := range notes {
		fmt.Fprintln(r.narration, r.narrationOf(&notes[i]))
	}
}

// narrationOf returns the line of a note, which a terminal gets in several rows.
func (r *runner) narrationOf(n *cluster.Note) string {
	at, rows := clock(n.At), []string{postmortem.Safe(n.Text)}
	if r.s.Style.Terminal && !r.o.json {
		rows = postmortem.Wrap(n.Text, postmortem.Columns-len(at+"  "))
	}
	return at + "  " + strings.Join(rows, "\n  "+strings.Repeat(" ", len(at)))
}

// clock formats a time for a column, in microseconds, so that --at can use it.
func clock(t netsim.Time) string { return fmt.Sprintf("%11.6fs", t.Duration().Seconds()) }

// explain saves the causes of the newest violations before the trace drops them.
func (r *runner) explain() {
	if !r.o.explain {
		return
	}
	for _, v := range r.session.Judge().Violations() {
		for _, e := range [2]netsim.EventID{v.Event, v.Against.Event} {
			if _, ok := r.chains[e]; !ok && e != 0 {
				r.chains[e] = r.session.Causes(e, story.ChainReach)
			}
		}
	}
}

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

// runner plays the scenario of `run`. Call newRunner, open and advance, each once and in this order.
type runner struct {
	// The inputs do not change during the run.
	flags      runOptions
	streams    Streams
	narration  io.Writer // standard output, or standard error with --json
	code       cluster.Code
	scenario   *script.Scenario
	warnings   []string            // on the scenario's given logs and tasks
	stop       stop                // of --at or --until
	about      story.Subject       // of --about
	failedTest *failedtest.Failure // the failure that the scenario describes if this run repeats it, or nil

	// open sets these.
	session     *cluster.Session
	memory      *memoryGuard // ends the run before the memory is full
	heap        *spare       // delays the first garbage collection
	linkDiffers bool         // the scenario comes from a link whose digest this program does not reproduce

	// advance updates these.
	interrupted  bool // Ctrl-C or full memory has ended the run early
	notesWritten int
	// chains has the causes of each violation and of the event that it contradicts, but only with --explain.
	chains map[netsim.EventID][]netsim.Record
}

// newRunner reads the scenario and the flags of a run, and prints the scenario's warnings.
func newRunner(ctx context.Context, p Program, o runOptions, s Streams) (*runner, error) {
	about, err := subject(o)
	if err != nil {
		return nil, err
	}
	until, err := parseStop(o)
	if err != nil {
		return nil, err
	}
	sc, err := scenarioToRun(ctx, p, o, s)
	if err != nil {
		return nil, err
	}
	if err := checkSolve(o, sc); err != nil {
		return nil, err
	}

	r := &runner{
		flags: o, streams: s, narration: s.Out, code: p.Code, scenario: sc, warnings: sc.Warnings(), stop: until, about: about,
	}
	if o.json {
		r.narration = s.Err
	}
	for _, warning := range r.warnings {
		fmt.Fprintf(s.Err, "warning: %s: %s\n", script.Visible(sc.Source.Name), warning)
	}
	return r, nil
}

// open starts the session, and prepares the memory for it.
func (r *runner) open(ctx context.Context, p Program, observe func(*netsim.Record)) (err error) {
	options := cluster.Options{Narrate: r.narrates(), Observe: observe, Memory: -1} // r.memory limits the whole process
	if !r.flags.explain {
		options.Trace = -1 // no causes are needed
	}
	r.session, err = cluster.Open(r.code, r.scenario, options)
	if err != nil {
		return misuse{err}
	}
	r.memory = guardMemory(ctx)
	r.heap = spareMemory()
	r.linkDiffers, err = checkLink(ctx, p, r.flags.scenario, r.streams)
	return err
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
func (r *runner) advance(ctx context.Context, end netsim.Time) error {
	r.chains = map[netsim.EventID][]netsim.Record{}
	m := meter{w: r.streams.Err, on: r.streams.Terminal && !r.flags.explain, start: time.Now()}
	defer m.clear()

	memoryCheckedAt := r.session.Events()
	events := netsim.EventID(chunkEvents)
	if r.flags.explain {
		events /= 20 // the world keeps only a few thousand sentences
	}
	for done := false; !done && !r.reachedViolation(); {
		if context.Cause(ctx) != nil {
			r.interrupted = true
			return fmt.Errorf("interrupted at %s of %s", r.session.Now(), end)
		}
		if now := r.session.Events(); now-memoryCheckedAt >= memoryEvents {
			memoryCheckedAt = now
			if err := r.memory.full(); err != nil {
				r.interrupted = true
				return fmt.Errorf("stopped at %s of %s: %w", r.session.Now(), end, err)
			}
		}

		next := min(r.session.Now().Add(chunk), end)
		reached := r.session.AdvanceWithin(next, events)
		if !reached { // the session pauses at each new violation
			r.saveCauses()
		}
		done = reached && next == end
		r.narrate()
		r.heap.restoreCollector()
		if m.on { // reading the clock costs a WebAssembly program a call of its host
			m.show(time.Now(), r.session.Now(), end, r.session.Events())
		}
	}
	return nil
}

// reachedViolation reports whether the run has reached the violation of --until.
func (r *runner) reachedViolation() bool {
	return r.stop.violation > 0 && len(r.session.Judge().Violations()) >= r.stop.violation
}

// narrates reports whether the output has the notes of the whole run.
func (r *runner) narrates() bool {
	return r.flags.explain && len(r.flags.about) == 0 && !r.explainsTest()
}

// narrate writes the new notes since its last call.
func (r *runner) narrate() {
	if !r.narrates() {
		return
	}
	var notes []cluster.Note
	notes, r.notesWritten = r.session.Notes(r.notesWritten)
	for i := range notes {
		fmt.Fprintln(r.narration, r.narrationOf(&notes[i]))
	}
}

// narrationOf returns the line of a note, which a terminal gets in several rows.
func (r *runner) narrationOf(n *cluster.Note) string {
	at, rows := clock(n.At), []string{postmortem.Safe(n.Text)}
	if r.streams.Style.Terminal && !r.flags.json {
		rows = postmortem.Wrap(n.Text, postmortem.Columns-len(at+"  "))
	}
	return at + "  " + strings.Join(rows, "\n  "+strings.Repeat(" ", len(at)))
}

// clock formats a time for a column, in microseconds, so that --at can use it.
func clock(t netsim.Time) string { return fmt.Sprintf("%11.6fs", t.Duration().Seconds()) }

// saveCauses saves the causes of the newest violations before the trace drops them.
func (r *runner) saveCauses() {
	if !r.flags.explain {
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

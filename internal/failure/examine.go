package failure

import (
	"cmp"
	"context"
	"slices"

	"raftarium/internal/failure/stall"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/blame"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

const (
	// maxReplay limits a replay without a Progress callback to about 2 seconds' worth of events. Unlike a timeout,
	// an event count gives the same report on every machine.
	maxReplay = 1_000_000
	// lookbackEvents is how far before the failure we look for causes.
	lookbackEvents = 1 << 15
	// eventsPerBatch is how many events run between calls to collectNotes. The session only buffers a few thousand
	// notes.
	eventsPerBatch = 200
)

// Subject identifies the failure to examine, and the run that produced it.
type Subject struct {
	Code     cluster.Code
	Scenario *script.Scenario
	// If a test rather than a checker found the failure, Violation has no Property. It has an Event only if the test
	// rejects what happened in that event.
	Violation check.Violation
	// Remark is the test's optional annotation for the log entry at Violation.Index. Setting it also adds that
	// entry's commit to the evidence.
	Remark string
	// CutOff lists servers for the figure to mark as cut off from the majority.
	CutOff []raft.ID
	// Width is the figure's width, or 0 for Columns.
	Width int
	// Progress, if set, is called periodically during the replay, and lifts the maxReplay limit.
	Progress func(now netsim.Time, events netsim.EventID)
}

// Examine replays a run up to its failure and returns the evidence. The evidence is empty if the replay is too long,
// ctx is cancelled, or the run isn't reproducible.
func Examine(ctx context.Context, s Subject) Evidence {
	if s.Violation.Event > maxReplay && s.Progress == nil {
		return Evidence{}
	}
	r := replay{Subject: s}
	r.lastChance = r.findLastChance(ctx) // first, so that its sessions are gone before the replay opens its own
	if !r.run(ctx) {
		return Evidence{}
	}
	return r.evidence(ctx)
}

// replay re-executes a run and stops at its failure.
type replay struct {
	Subject
	eventStore
	view           cluster.View
	counterexample *counterexample
	history        *stall.History     // nil unless the failure may be a stall
	copies         *copyHistory       // nil unless a missing copy may explain the failure
	lastChance     cluster.Difference // see blame.LastChance; zero if there is none
	// beforeStop is the offending server's state just before the violating event, if it was running then. It may be
	// nil.
	beforeStop *cluster.ServerView
}

// run replays the scenario and reports whether it reached the failure.
func (r *replay) run(ctx context.Context) bool {
	v := &r.Violation
	options := cluster.Options{Narrate: true, Trace: int(min(cmp.Or(v.Event, lookbackEvents)+1, lookbackEvents)), Memory: -1, Compare: r.compareFilter()}
	if r.mayBeStall() {
		r.history = new(stall.History)
		options.Observe = r.history.Observe
		options.Completions = true
	}
	if r.Code.Playback == nil {
		r.copies = newCopyHistory(v)
	}
	var err error
	r.session, err = cluster.Open(r.Code, r.Scenario, options)
	if err != nil {
		return false
	}
	for done := false; !done; {
		if ctx.Err() != nil || (r.session.Events() > maxReplay && r.Progress == nil) {
			return false
		}
		done = r.advance()
		r.collectNotes(v.Against.Event)
		if r.Progress != nil {
			r.Progress(r.session.Now(), r.session.Events())
		}
	}
	if r.copies != nil {
		r.copies.finish(r.session)
	}
	// Check that we ended where the original run did; nondeterministic code may not. A stall falls between two
	// events, so it needs no exact match.
	if r.history != nil {
		return v.Event == 0 || r.session.Events() <= v.Event
	}
	return v.Event == 0 || r.session.Events() == v.Event && (r.session.Now() <= v.At || r.stalled())
}

// advance runs one batch of events.
func (r *replay) advance() (done bool) {
	if r.history != nil {
		return r.advanceWithHistory()
	}
	if r.Violation.Event == 0 {
		return r.session.AdvanceWithin(r.Violation.At, eventsPerBatch)
	}
	for range eventsPerBatch {
		if r.session.Events()+1 == r.Violation.Event {
			r.snapshotOffender()
		}
		if r.session.Events() >= r.Violation.Event || !r.session.Step() {
			return true
		}
		if r.copies != nil {
			r.copies.update(r.session)
		}
	}
	return false
}

// mayBeStall reports whether the failure is a lack of progress, or was found by a test that names no event.
// Recordings are excluded because they may be missing messages.
func (r *replay) mayBeStall() bool {
	p := r.Violation.Property
	isVague := p == "" && r.Violation.Event == 0
	return r.Code.Playback == nil && (p.IsStall() || isVague)
}

// advanceWithHistory updates the stall history after every event. It runs up to the stall's time, which may be
// after the last event.
func (r *replay) advanceWithHistory() (done bool) {
	for i := 0; i < eventsPerBatch && !done; i++ {
		r.history.Update(r.session)
		done = r.session.AdvanceWithin(r.Violation.At, 1)
	}
	r.history.Update(r.session)
	return done
}

// snapshotOffender saves the offending server's state, which is lost if the next event stops the server.
func (r *replay) snapshotOffender() {
	var view cluster.View
	r.session.View(&view)
	if s := view.Server(r.Violation.Server); s != nil && s.Up {
		s.Raft.Log = slices.Clone(s.Raft.Log) // the Raft node owns this memory
		r.beforeStop = s
	}
}

// stalled reports whether the failure can't be pinned on a single event: it's a lack of progress, or was found by a
// test or the end-of-run check.
func (r *replay) stalled() bool {
	p := r.Violation.Property
	return p.IsStall() || r.Violation.Event == 0 || r.session.Now() < r.Violation.At
}

// disabledRules counts the rules in the scenario's "without" setting, and its "without" actions.
func (r *replay) disabledRules() int {
	rules := len(r.Scenario.Config.Without)
	for _, step := range r.Scenario.Steps {
		if _, off := script.Final(step.Action).(script.Without); off {
			rules++
		}
	}
	return rules
}

// findLastChance returns the event and the disabled rule to blame for the violation, or the zero value. It uses a new
// session, because the search is much faster without narration.
func (r *replay) findLastChance(ctx context.Context) (d cluster.Difference) {
	if r.disabledRules() == 0 || r.mayBeStall() || r.Code.Playback != nil {
		return d
	}
	start, err := cluster.Open(r.Code, r.Scenario, cluster.Options{Memory: -1})
	if err == nil && blame.Approach(ctx, start, &r.Violation) == nil {
		d, _ = blame.LastChance(start, &r.Violation)
	}
	return d
}

// compareFilter selects the events before a stall to re-execute with each disabled rule turned back on. It returns nil
// for a seeded bug, so that the report doesn't depend on the answer.
func (r *replay) compareFilter() func(netsim.EventID) bool {
	rules := r.disabledRules()
	if rules == 0 || r.Scenario.Config.Bug != "" || !r.Violation.Property.IsStall() {
		return nil
	}
	window := netsim.EventID(story.MarkReach / rules) // each rule costs one clone per event
	return func(id netsim.EventID) bool { return id+window > r.Violation.Event }
}

// evidence builds the Evidence once run has succeeded.
func (r *replay) evidence(ctx context.Context) Evidence {
	s := r.Subject
	r.session.View(&r.view)
	var e Evidence
	width := cmp.Or(s.Width, Columns)
	if s.Violation.Property == check.Linearizability && r.view.Playback == nil {
		r.counterexample = findCounterexample(r.session.Judge(), &s.Violation)
	}
	if r.counterexample != nil {
		e.Figure, e.Sentence = r.counterexample.bars(width), r.counterexample.reason
	} else if !slices.ContainsFunc(gridFields, r.view.Playback.Lacks) {
		onDisk := findDiskDifference(r.session, &r.view, &s.Violation)
		e.Figure = drawLogs(&r.view, r.beforeStop, &s, onDisk, width)
		e.Finding = cmp.Or(onDisk.sentence(), renumberedRetry(&r.view, &s.Violation))
	}
	if r.view.Playback != nil { // a recording comes with the events that its own checkers picked
		for _, n := range r.session.Evidence() {
			e.Events = append(e.Events, Event{At: n.At, ID: n.ID, Text: n.Text})
		}
		return e
	}
	e.Cause = FindLikelyCause(r.session.OldTermCommits(), &s.Violation)
	if r.history != nil {
		e.Waits = r.history.Describe(r.session, &r.view, &r.Violation)
	}
	sel := r.selector()
	if len(e.Waits) > 0 {
		if sel.disabledRuleEvent().Remark == "" { // otherwise the report blames that rule
			addNote(e.Waits, s.strictBoundsNote(ctx))
		}
		e.Events = sel.stallEvents(r.history.Actions())
		e.FigureMarksStall = s.Violation.Index != 0
	} else {
		e.Events = sel.events()
	}
	return e
}

// selector reads r.view and r.lastChance, so call it only once they are set.
func (r *replay) selector() *eventSelector {
	return &eventSelector{
		Subject: r.Subject, eventStore: &r.eventStore, view: &r.view,
		stalled: r.stalled(), lastChance: r.lastChance, copies: r.copies,
	}
}

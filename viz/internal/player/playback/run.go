// Package playback moves a run's playhead through time and between futures.
//
// A [Run] holds all of a run's futures and its state at the playhead. A future is a branch: acting in the past forks a
// new one and keeps the old.
//
// A [Player] plays, steps and seeks, within a budget of events per tick. It pauses at a violation, an open question or
// the memory limit. It draws nothing, but notifies its [Owner] of changes that affect the interface. A [Pacer] decides
// how many ticks each frame gets.
package playback

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/rule"
	"raftarium/viz/scene"
)

// Run holds all the futures of a cluster run, and its state at the playhead.
type Run struct {
	Travel *travel.Run // owns the futures and the playhead; call Player.Refresh after moving it
	// World and View hold the state at the playhead. Only Travel may advance World. A seek may replace World, but
	// View's address is stable.
	World *cluster.Session
	View  cluster.View
	// Base is the scenario that a restart opens: the run without the user's actions.
	Base *script.Scenario
	// Recording is the recording that the run plays back, or nil.
	Recording *recording.Recording
	// Violations is the number of violations up to the playhead.
	Violations int
	// NamedViolations is View's list of violations with the real property names. If the code has a seeded bug, View
	// hides them, because identifying the property is the user's task.
	NamedViolations []check.Violation
	// AlarmIndex is the index of the violation that last paused the run.
	AlarmIndex int

	timelines    *timelines
	notes        noteCache
	final        finalVerdict
	next         lookahead // see NextViolation
	skipped      int       // the number of skipped steps up to the playhead
	reportedFull bool      // the user was told that the run has ended; see checkFull
	trouble      string    // the last problem that reportTrouble showed

	impossibleLogs bool // caches hasImpossibleLogs, which is too slow to call for each view
}

// Open starts a run of sc. It overrides o.Observe.
func Open(code cluster.Code, sc *script.Scenario, o travel.Options) (*Run, error) {
	ts := &timelines{byFuture: map[*travel.Future]*scene.Timeline{}}
	o.Observe = ts.observe
	t, err := travel.Open(code, sc, o)
	if err != nil {
		return nil, err
	}
	return &Run{Travel: t, Base: sc, timelines: ts, impossibleLogs: hasImpossibleLogs(sc)}, nil
}

// hasImpossibleLogs reports whether sc starts from logs that Raft couldn't have produced.
func hasImpossibleLogs(sc *script.Scenario) bool {
	if sc.Config.Given.IsZero() {
		return false
	}
	origin, err := sc.Origin()
	return err == nil && origin.Impossible
}

// OpenRecording starts a run that plays back rec.
func OpenRecording(rec *recording.Recording) (*Run, error) {
	r, err := Open(rec.Code, rec.Scenario, travel.Options{Recording: rec.End})
	if err != nil {
		return nil, err
	}
	r.Recording = rec
	return r, nil
}

// maxPreview limits how much of a scenario is computed ahead of the playhead.
const maxPreview = 10 * time.Minute

// Preview lets the timeline show the whole scenario before it's played, if it has a set length.
func (r *Run) Preview() {
	// The "for" header line sets the length.
	if r.Base.Set["for"] {
		r.Travel.Preview(netsim.Time(min(r.Base.Config.For, maxPreview)))
	}
}

// Full reports whether the run has ended because it reached its memory limit.
func (r *Run) Full() bool { return r.World.Full() != nil }

// AtQuestion reports whether the playhead is at an open question, which no seek can pass. A lesson's guide sets that
// limit with Travel.Limit.
func (r *Run) AtQuestion() bool {
	horizon, limited := r.Travel.Horizon()
	return limited && r.View.Events >= horizon.Events
}

// Playhead identifies a position uniquely across runs and futures.
type Playhead struct {
	Future *travel.Future
	At     travel.Moment
}

// Playhead returns the current position.
func (r *Run) Playhead() Playhead { return Playhead{Future: r.Travel.Current(), At: r.Travel.Now()} }

// Timeline returns the timeline data computed so far for f.
func (r *Run) Timeline(f *travel.Future) *scene.Timeline { return r.timelines.timeline(f) }

// NotesPending reports whether the last result from Notes was incomplete. If so, [Player.Survey] clears the cache, so
// that the next call computes more.
func (r *Run) NotesPending() bool { return r.notes.pending }

// ExpectViolation requests a final verdict for the current future, unless one was already requested for any future.
func (r *Run) ExpectViolation() {
	if r.final.future == nil {
		r.final.future = r.Travel.Current()
	}
}

// hideProperties masks the names of violated properties in View if the run has a seeded bug, because identifying them
// is part of the exercise. It also masks the checkers' sentences, which would give the missing rule away.
func (r *Run) hideProperties() {
	r.NamedViolations = r.View.Verdict.Violations
	if r.View.Bug == "" {
		return
	}
	hidden := slices.Clone(r.NamedViolations)
	for i := range hidden {
		hidden[i].Property = rule.HiddenProperty
		hidden[i].Text = fmt.Sprintf("A violation happens in event %d", hidden[i].Event)
	}
	r.View.Verdict.Violations = hidden
}

// ViolationSubject names the violation with the given index in View, in a way that stays valid for the whole run.
func (r *Run) ViolationSubject(index int) story.Subject {
	index = min(index, len(r.NamedViolations)-1)
	if index < 0 {
		return story.Subject{}
	}
	return story.Subject{Violation: index + 1, Event: r.NamedViolations[index].Event}
}

// Violation returns the violation that last paused the run, or nil.
func (r *Run) Violation() *check.Violation {
	if all := r.View.Verdict.Violations; len(all) > 0 {
		return &all[min(r.AlarmIndex, len(all)-1)]
	}
	return nil
}

// Package playback moves the playhead of a run through time and among its futures.
//
// A [Run] is a run with all its futures, seen at the playhead. A [Player] plays it, steps it and
// seeks in it, within a budget of events per tick. It stops time at a violation, at an open question
// and at the limit of memory. It draws nothing, and tells its [Owner] of each change that concerns
// the rest of the interface.
//
// A future is a branch of the run: an action in the past starts a new one, and keeps the old one.
package playback

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/rule"
	"raftarium/viz/scene"
)

// Run is a run of the cluster with all its futures, and its state at the playhead.
type Run struct {
	Travel *travel.Run // owns the futures and the playhead; call Player.Refresh after moving it
	// World and View show the run at the playhead. Only Travel moves the world. A seek may replace
	// World, but View keeps its address.
	World *cluster.Session
	View  cluster.View
	// Base is the scenario that a restart opens: the run without the user's actions.
	Base *script.Scenario
	// Recording is the recording that the run plays back, or nil.
	Recording *recording.Recording
	// Violations is the number of violations up to the playhead.
	Violations int
	// NamedViolations has the violations of View with the real names of their properties.
	// View itself hides these names if the code has a seeded bug, because the user must find them.
	NamedViolations []check.Violation
	// AlarmIndex is the index of the violation that stopped the run last.
	AlarmIndex int

	lanes    *lanes
	notes    noteCache
	final    finalVerdict
	next     nextEvent      // see ViolationIsNext
	lesson   *lessonVerdict // nil unless the run is the lesson of a rule
	skipped  int            // the number of skipped steps up to the playhead
	toldFull bool           // the user was told that the run has ended: see checkFull
	trouble  string         // the last problem with the machines that the user was told about

	impossibleLogs bool // the result of hasImpossibleLogs, whose search is too slow to repeat for each view
}

// Open starts the run of a scenario. It sets the observer of the options itself.
func Open(code cluster.Code, sc *script.Scenario, o travel.Options) (*Run, error) {
	l := &lanes{of: map[*travel.Future]*scene.Timeline{}}
	o.Observe = l.observe
	t, err := travel.Open(code, sc, o)
	if err != nil {
		return nil, err
	}
	return &Run{Travel: t, Base: sc, lanes: l, impossibleLogs: hasImpossibleLogs(sc)}, nil
}

// hasImpossibleLogs reports whether a scenario starts from given logs that Raft cannot produce.
func hasImpossibleLogs(sc *script.Scenario) bool {
	if sc.Config.Given.IsZero() {
		return false
	}
	origin, err := sc.Origin()
	return err == nil && origin.Impossible
}

// OpenRecording starts the run that plays a recording back.
func OpenRecording(rec *recording.Recording) (*Run, error) {
	r, err := Open(rec.Code, rec.Scenario, travel.Options{Recording: rec.End})
	if err != nil {
		return nil, err
	}
	r.Recording = rec
	return r, nil
}

// longestPreview is the longest part of a scenario that is computed ahead of the playhead.
const longestPreview = 10 * time.Minute

// Preview lets the timeline show a scenario with a length as a whole, before it is played.
func (r *Run) Preview() {
	// The header line "for" gives a scenario its length.
	if r.Base.Set["for"] {
		r.Travel.Preview(netsim.Time(min(r.Base.Config.For, longestPreview)))
	}
}

// Full reports whether the run has ended because it reached its limit of memory.
func (r *Run) Full() bool { return r.World.Full() != nil }

// AtQuestion reports whether the playhead is at an open question, which limits all seeks.
// The guide of a lesson sets that limit with Travel.Limit, and Horizon returns it.
func (r *Run) AtQuestion() bool {
	horizon, limited := r.Travel.Horizon()
	return limited && r.View.Events >= horizon.Events
}

// Playhead identifies an instant among all runs and futures.
type Playhead struct {
	Future *travel.Future
	At     travel.Moment
}

// Playhead returns the present instant.
func (r *Run) Playhead() Playhead { return Playhead{Future: r.Travel.Current(), At: r.Travel.Now()} }

// Timeline returns the lanes of a future, as far as they are computed.
func (r *Run) Timeline(f *travel.Future) *scene.Timeline { return r.lanes.timeline(f) }

// NotesPending reports whether the last result of Notes lacks some notes. [Player.Survey] then clears the cache, so
// that the next call of Notes computes more of them.
func (r *Run) NotesPending() bool { return r.notes.pending }

// ExpectViolation requests the final verdict of the current future, unless a future has one.
func (r *Run) ExpectViolation() {
	if r.final.future == nil {
		r.final.future = r.Travel.Current()
	}
}

// hideProperties removes the names of the violated properties from the view of a run with a seeded bug, because finding
// the property is a part of that exercise.
func (r *Run) hideProperties() {
	r.NamedViolations = r.View.Verdict.Violations
	if r.View.Bug == "" {
		return
	}
	hidden := slices.Clone(r.NamedViolations)
	for i := range hidden {
		hidden[i].Property = rule.HiddenProperty
	}
	r.View.Verdict.Violations = hidden
}

// lessonVerdict is the verdict at the end of the scenario that shows the purpose of a rule.
type lessonVerdict struct {
	end     netsim.Time
	verdict *check.Verdict // nil before the end
}

// BeginLesson makes the run pause at a time, and get a final verdict there.
func (r *Run) BeginLesson(end netsim.Time) { r.lesson = &lessonVerdict{end: end} }

// EndLesson takes BeginLesson back. The run continues.
func (r *Run) EndLesson() { r.lesson = nil }

// LessonVerdict returns the verdict at the end of the lesson. It returns nil before the end, and
// without a lesson.
func (r *Run) LessonVerdict() *check.Verdict {
	if r.lesson == nil {
		return nil
	}
	return r.lesson.verdict
}

// LessonLeft returns the remaining time of the lesson. ok is false if no lesson is in progress.
func (r *Run) LessonLeft() (left time.Duration, ok bool) {
	if r.lesson == nil || r.lesson.verdict != nil {
		return 0, false
	}
	return r.lesson.end.Sub(r.World.Now()), true
}

// Violation returns the violation that stopped the run last, or the first one in the verdict of a
// lesson. It returns nil if there is none.
func (r *Run) Violation() *check.Violation {
	if all := r.View.Verdict.Violations; len(all) > 0 {
		return &all[min(r.AlarmIndex, len(all)-1)]
	}
	if verdict := r.LessonVerdict(); verdict != nil && len(verdict.Violations) > 0 {
		return &verdict.Violations[0]
	}
	return nil
}

// Package explanationjob computes a story in small pieces, so that no frame has to wait for it.
//
// A story is the explanation of one subject, such as an entry or an election. Package story computes it by replaying the
// run, and one such replay is a telling. The panel of explanations and the space-time view each have a [Job].
package explanationjob

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
)

// Job computes the story of one subject in the current future. It tells the story again when the run
// has grown or the future is another one. The zero value has no subject, and does nothing.
//
// A future is a branch of the run. The run grows as its events are computed, and shrinks when an open question of a
// lesson hides them.
type Job struct {
	About story.Subject
	Lines []story.Line // the story so far

	teller *story.Teller  // nil between two tellings
	future *travel.Future // that the lines describe; nil before the first telling
	until  netsim.EventID // the end of the run at the last telling
	final  bool           // later events add nothing
	// pause counts down the ticks before the next telling. It starts at 0 and is -1 during the first telling.
	pause int
}

// Result describes the work of one tick.
type Result struct {
	Restarted bool // the old lines were discarded
	NewLines  bool // Lines was replaced
	Done      bool // a telling has ended
}

// retellAfter is the pause between two tellings of an unfinished story, in ticks: a quarter of a second.
const retellAfter = 15

// Active reports whether the job has a subject.
func (j *Job) Active() bool { return j.About != story.Subject{} }

// Work continues the story by a number of events. Call it once in each tick.
func (j *Job) Work(run *travel.Run, events int) (r Result) {
	if !j.Active() {
		return r
	}

	// Start again if the lines are about another future, or about events that are now hidden.
	end := run.End().Events
	shortened := j.until > end // a question hides the rest
	if j.future != run.Current() || shortened {
		*j = Job{About: j.About, future: run.Current()}
		r.Restarted = true
	}

	// Start a telling if the run has grown, and the pause is over.
	if j.teller == nil {
		j.pause--
		if j.final || j.pause > 0 || j.until == end {
			return r
		}
		// The telling replays a private copy, from a checkpoint before the subject up to the present end.
		j.teller = story.New(run.Copy(j.About.Before), j.About, end)
		j.until = end
	}

	// The lines of the last telling stay until this one has more.
	r.Done = j.teller.Work(events)
	if lines := j.teller.Lines(); r.Done || len(lines) > len(j.Lines) {
		j.Lines = slices.Clone(lines)
		r.NewLines = true
	}
	if r.Done {
		j.final = j.teller.At() < j.until // the story has ended before the run
		j.teller = nil
		j.pause = retellAfter
	}
	return r
}

// Invalidate makes the next call of Work start again.
func (j *Job) Invalidate() { j.future = nil }

// Telling reports whether a telling is in progress.
func (j *Job) Telling() bool { return j.teller != nil }

// Searching reports whether the first telling is still to end. Missing lines then prove nothing.
func (j *Job) Searching() bool {
	inFirstTelling := j.Telling() && j.pause < 0
	return j.future == nil || inFirstTelling
}

// Pending reports whether further calls of Work may add lines, even if the run does not grow.
func (j *Job) Pending(run *travel.Run) bool {
	return j.Active() && !j.final && (j.Telling() || j.until != run.End().Events)
}

// OfAnotherFuture reports whether the lines describe a future other than the current one.
func (j *Job) OfAnotherFuture(run *travel.Run) bool {
	return j.future != nil && j.future != run.Current()
}

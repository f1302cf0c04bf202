// Package explanationjob computes an explanation incrementally, so that it never holds up a frame.
//
// Package story explains a subject, such as an entry or an election, by replaying the run. A [Job] spreads each such
// replay, or "pass", over many ticks. The explanation panel and the Space-time view each own a Job.
package explanationjob

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
)

// Job keeps the explanation of one subject up to date. It makes a new pass when the current future changes, when the
// run grows as more events are computed, or when it shrinks because a lesson question hides events. The zero value has
// no subject and does nothing.
type Job struct {
	About story.Subject
	Lines []story.Line // the explanation so far

	teller *story.Teller  // nil between passes
	future *travel.Future // the future that Lines describes; nil before the first pass
	until  netsim.EventID // where the run ended when the last pass started
	final  bool           // later events add nothing

	searched bool // a pass has finished
	cooldown int  // calls to Work until the next pass may start
}

// Result reports what a call to [Job.Work] did.
type Result struct {
	Restarted bool // the old lines were discarded
	NewLines  bool // Lines was replaced
	Done      bool // a pass finished
}

// cooldownTicks is the delay between passes over an unfinished explanation: a quarter of a second.
const cooldownTicks = 15

// Active reports whether the job has a subject.
func (j *Job) Active() bool { return j.About != story.Subject{} }

// Work replays up to the given number of events. Call it once per tick or frame.
func (j *Job) Work(run *travel.Run, events int) (r Result) {
	if !j.Active() {
		return r
	}

	// Start over if Lines describes another future, or events that are now hidden.
	end := run.End().Events
	shortened := j.until > end // a question hides the rest
	if j.future != run.Current() || shortened {
		*j = Job{About: j.About, future: run.Current()}
		r.Restarted = true
	}

	// Start a pass if the run has grown and the cooldown is over.
	if j.teller == nil {
		j.cooldown--
		if j.final || j.cooldown > 0 || j.until == end {
			return r
		}
		// Replay a private copy, from a checkpoint before the subject to the run's current end.
		j.teller = story.New(run.Copy(j.About.Before), j.About, end)
		j.until = end
	}

	// Keep the previous pass's lines until this one finishes or has more.
	r.Done = j.teller.Work(events)
	if lines := j.teller.Lines(); r.Done || len(lines) > len(j.Lines) {
		j.Lines = slices.Clone(lines)
		r.NewLines = true
	}
	if r.Done {
		j.final = j.teller.At() < j.until // the explanation ended before the run did
		j.teller = nil
		j.searched = true
		j.cooldown = cooldownTicks
	}
	return r
}

// Invalidate makes the next call to Work start over.
func (j *Job) Invalidate() { j.future = nil }

// Replaying reports whether a pass is in progress.
func (j *Job) Replaying() bool { return j.teller != nil }

// Searching reports whether the first pass has yet to finish. Until it does, an empty Lines doesn't mean that there's
// nothing to explain.
func (j *Job) Searching() bool {
	inFirstPass := j.Replaying() && !j.searched
	return j.future == nil || inFirstPass
}

// Pending reports whether further calls to Work may add lines, even if the run does not grow.
func (j *Job) Pending(run *travel.Run) bool {
	return j.Active() && !j.final && (j.Replaying() || j.until != run.End().Events)
}

// OfAnotherFuture reports whether the lines describe a future other than the current one.
func (j *Job) OfAnotherFuture(run *travel.Run) bool {
	return j.future != nil && j.future != run.Current()
}

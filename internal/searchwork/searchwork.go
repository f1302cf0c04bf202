// Package searchwork spreads a check of linearizability over several frames, so that the visualizer doesn't freeze.
//
// Code that spreads a replay over several frames has a budget of events. But an event in which a suspect key returns a
// result may include a search that takes as long as a thousand others, so such code must charge its budget with [Cost]
// instead of counting events. The search at the end of a run can take a second, so a [Job] pauses it.
//
// Neither affects a search's result.
package searchwork

import "sync/atomic"

// stepsPerEvent is the number of Porcupine's steps that take about as long as an event.
const stepsPerEvent = 16

// Meter measures the work of one run. It's implemented by check.Judge.
type Meter interface{ Work() int }

// Cost calls advance, which may run some of run's events, and returns how much to deduct from a budget of events. The
// cost is at least 1, so a loop that pays it always ends.
func Cost(run Meter, advance func()) (events int) {
	before := run.Work()
	advance()
	return max(run.Work()-before, 1)
}

// totalSteps counts the steps of all searches in the process.
var totalSteps atomic.Int64

// Events calls work, and returns the number of events that take about as long as its searches. It lets a test notice
// a search that no budget paid for. The count includes any searches in other goroutines.
func Events(work func()) int {
	before := totalSteps.Load()
	work()
	return int((totalSteps.Load() - before) / stepsPerEvent)
}

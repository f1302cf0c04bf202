// Package searchwork spreads a check of linearizability over several frames, so that the visualizer doesn't freeze.
//
// Code that spreads a replay over several frames has a budget of events. But an event in which a suspect key returns a
// result may include a search that takes as long as a thousand others, so such code uses [Events] to charge for it. The
// search at the end of a run can take a second, so a [Job] pauses it.
//
// Neither affects a search's result.
package searchwork

import "sync/atomic"

// stepsPerEvent is the number of Porcupine's steps that take about as long as an event.
const stepsPerEvent = 16

// totalSteps counts the steps of all searches in the process.
var totalSteps atomic.Int64

// Events calls work, and returns the number of events that take about as long as its searches. The count includes any
// searches in other goroutines, so use it only to decide when to pause.
func Events(work func()) int {
	before := totalSteps.Load()
	work()
	return int((totalSteps.Load() - before) / stepsPerEvent)
}

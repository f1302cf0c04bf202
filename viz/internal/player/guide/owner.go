package guide

import (
	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
)

// Setting has the facts about the interface on which the behaviour of a guide depends.
type Setting struct {
	File   *scenarios.Scenario // its comments have the summary and the hints; never nil
	Name   string              // the name of the run
	Listed bool                // the library of scenarios offers the file, which need not be a built-in one
	// BuiltIn means that the file is one of raftarium's own, and runs with its own settings.
	BuiltIn bool
	// Presenting is the mode for a lecture hall. An embedded presentation is a part of another page.
	Presenting, Embedded bool
	// ActedInVain means that the user has just acted, and that nothing has changed.
	ActedInVain bool
}

// Owner is the part of the interface that depends on the stops. The guide calls it at once.
type Owner interface {
	// Setting returns the present setting.
	Setting() Setting
	// Sentence returns the sentence of free play for the playhead.
	Sentence() string
	// Retell returns a note in the words of free play, without a prediction.
	Retell(n *cluster.Note) string
	// Reached reports that the run has paused at a stop.
	Reached()
	// Answered reports that the user has answered or skipped the open question.
	Answered()
	// Hinted reports that the caption has one more hint.
	Hinted()
	// Moved reports that the attempt at a task in turns has changed, or the error of a move.
	Moved(err error)
	// LimitChanged reports that another part of the run is now hidden.
	LimitChanged()
}

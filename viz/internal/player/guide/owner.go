package guide

import (
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster"
)

// Setting holds the interface state that affects a guide's behaviour.
type Setting struct {
	File   *scenarios.Scenario // supplies the summary and hints; never nil
	Name   string              // the run's name
	Listed bool                // File is in the scenario library, though not necessarily built in
	// BuiltIn means that the file is one of raftarium's own, and runs with its own settings.
	BuiltIn bool
	// ShowsRule means that the file shows why a rule is needed. It plays like a lesson.
	ShowsRule bool
	// Presenting is set in presentation mode, and Embedded if the visualizer is inside another page.
	Presenting, Embedded bool
	// ActionHadNoEffect means that the user has just acted, but nothing changed.
	ActionHadNoEffect bool
}

// Owner connects a guide to the rest of the interface. Its methods are called synchronously.
type Owner interface {
	// Setting returns the current interface state.
	Setting() Setting
	// Sentence returns the free-play caption for the playhead.
	Sentence() string
	// Retell phrases n like a free-play caption, but without predictions.
	Retell(n *cluster.Note) string
	// Reached is called when the run pauses at a stop.
	Reached()
	// Answered is called when the user answers or skips the open question.
	Answered()
	// Hinted is called when another hint is revealed.
	Hinted()
	// Moved is called when a turn-based attempt changes. err is set if a move failed.
	Moved(err error)
	// LimitChanged is called when the hidden part of the run changes.
	LimitChanged()
}

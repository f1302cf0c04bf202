package more

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
)

// The intents of the panel.
type (
	// Move is a move of a slider. It returns the change that the move means for the run, or nil: a [Set], a
	// [SetAppends] or a [setup.Change]. The shell calls it with the present run, which may be newer than
	// that of the last layout.
	Move func(Run) widget.Intent
	// Set performs an action. Successive actions of the same Group are undone together.
	Set struct {
		Action script.Action
		Group  string
	}
	// SetAppends sets the number of Appends per click.
	SetAppends int
	// Fold folds a section away, or unfolds it.
	Fold struct{ Section string }
)

package more

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
)

// Intents produced by the panel.
type (
	// Move translates a slider movement into a [Set], a [SetAppends], a [setup.Change] or nil. The shell calls it with
	// the current run, which may have changed since the last layout pass.
	Move func(Run) widget.Intent
	// Set performs an action. Consecutive actions in the same Group are undone together.
	Set struct {
		Action script.Action
		Group  string
	}
	// SetAppends sets the number of Appends per click.
	SetAppends int
	// Fold collapses or expands a section.
	Fold struct{ Section string }
)

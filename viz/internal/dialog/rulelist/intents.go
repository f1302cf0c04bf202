package rulelist

import (
	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
)

// Intents produced by the rule list.
type (
	// Watch starts a rule's lesson.
	Watch struct{ Rule string }
	// OpenPuzzle opens a rule's puzzle.
	OpenPuzzle struct{ Puzzle *scenarios.Scenario }
	// Preset switches several rules as a single undo step, which Text describes.
	Preset struct {
		Actions []script.Action
		Text    string
	}
)

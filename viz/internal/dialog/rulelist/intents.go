package rulelist

import (
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
)

// Intents produced by the rule list.
type (
	// OpenPuzzle opens a rule's puzzle.
	OpenPuzzle struct{ Puzzle *scenarios.Scenario }
	// Preset switches several rules as a single undo step, which Text describes.
	Preset struct {
		Actions []script.Action
		Text    string
	}
)

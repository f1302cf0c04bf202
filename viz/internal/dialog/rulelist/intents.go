package rulelist

import (
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
)

// Intents produced by the rule list.
type (
	// ToggleTopic opens or closes a group of rules.
	ToggleTopic struct{ Topic string }
	// Watch opens a rule's demonstration.
	Watch struct{ Rule string }
	// OpenPuzzle opens a rule's puzzle.
	OpenPuzzle struct{ Puzzle *scenarios.Scenario }
	// Preset switches several rules as a single undo step, which Text describes.
	Preset struct {
		Actions []script.Action
		Text    string
	}
)

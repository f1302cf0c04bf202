package rulelist

import (
	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
)

// The intents of the list of rules.
type (
	// Watch starts the lesson of a rule.
	Watch struct{ Rule string }
	// OpenPuzzle opens the puzzle of a rule.
	OpenPuzzle struct{ Puzzle *scenarios.Scenario }
	// Preset switches several rules as one action, which Text describes.
	Preset struct {
		Actions []script.Action
		Text    string
	}
)

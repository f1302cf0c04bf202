package rulelist

import (
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
)

// The node ID of a rule's control is one of these prefixes, followed by the rule's name.
const (
	switchPrefix = "rule/"
	watchPrefix  = "watch/"
	puzzlePrefix = "rules/puzzle/"
)

// Library looks up scenarios by name.
type Library interface {
	Find(name string) (*scenarios.Scenario, error)
}

// In holds the inputs to [Draw].
type In struct {
	rule.Switches // the switchable rules and the run's current state
	Library       Library
	// Lesson returns the scenario that demonstrates why a rule is needed, if there is one.
	Lesson func(rule string) (text string, ok bool)
	Narrow bool // use the phone layout
	State  *State
}

// Intent returns the intent of a rule's switch or button, even if its topic is closed. It returns nil if id names no
// such control.
func (in *In) Intent(id string) widget.Intent {
	for _, r := range in.Rules {
		switch id {
		case switchPrefix + r.Name:
			return in.toggle(r.Name)
		case watchPrefix + r.Name:
			return in.watch(r.Name)
		case puzzlePrefix + r.Name:
			return in.openPuzzle(r.Name)
		}
	}
	return nil
}

func (in *In) toggle(name string) widget.Intent {
	if rule.IsOff(in.View, name) {
		return script.With{Rules: []string{name}}
	}
	return script.Without{Rules: []string{name}}
}

// watch returns the intent that opens a rule's demonstration, or nil if it has none.
func (in *In) watch(name string) widget.Intent {
	if _, ok := in.Lesson(name); !ok {
		return nil
	}
	return widget.WatchRule{Rule: name}
}

// openPuzzle returns the intent that opens a rule's puzzle, or nil if the library has none.
func (in *In) openPuzzle(name string) widget.Intent {
	file := scenarios.PuzzleFor(name).Name
	if file == "" {
		return nil
	}
	puzzle, err := in.Library.Find(file)
	if err != nil {
		return nil
	}
	return OpenPuzzle{puzzle}
}

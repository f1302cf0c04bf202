// Package sim computes what happens in each position of the book's models.
//
// Each model defines a position type, an outcome type, and a function such as [Commit] that maps one to the other using
// real servers or the history checker. Servers always start from empty logs, so every outcome is a state that they can
// really reach. An outcome's Won method reports whether the reader has broken the guarantee. Package models draws the
// outcomes.
package sim

// Position is everything that the reader has chosen in a model.
type Position interface {
	// Knobs encodes the position as a list of numbers ("knobs"), one per variable, which identifies it to model.js.
	Knobs() []int
}

// Switchable is a position in a model that has a rule switch. model.js expects the rule to be the first knob.
type Switchable interface {
	Position
	// WithRule returns the same position under the given rule.
	WithRule(Rule) Position
}

// Rule is the setting of a model's rule switch.
type Rule int

// These must match the values of the switch's buttons in the manual's model.html.
const (
	WrongRule Rule = 0
	RaftRule  Rule = 1
)

// rulesOff returns the raft/core rules to disable, given the name of the rule that the switch controls.
func (r Rule) rulesOff(name string) []string {
	if r == RaftRule {
		return nil
	}
	return []string{name}
}

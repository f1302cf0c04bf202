// Package sim computes what happens in each position of the book's models.
//
// Each model has a file with a position, an outcome, and a function from the first to the second. That function puts
// real servers or the history checker into the position. It plays the whole story from empty logs, so an outcome is
// never a state that the servers cannot reach. Package models draws the outcomes.
package sim

// Position is everything that the reader has chosen in a model.
type Position interface {
	// Knobs returns the fields of the position as numbers, by which the page's script identifies it.
	Knobs() []int
}

// Switchable is the position of a model with a switch. The script expects the rule in the first knob.
type Switchable interface {
	Position
	// WithRule returns the same position with the switch on the given side.
	WithRule(Rule) Position
}

// Rule is a side of a model's switch.
type Rule int

// The buttons of the switch have these values in the manual's model.html.
const (
	WrongRule Rule = 0
	RaftRule  Rule = 1
)

// rulesOff returns the rules of raft/core that are off if the switch controls the named one.
func (r Rule) rulesOff(name string) []string {
	if r == RaftRule {
		return nil
	}
	return []string{name}
}

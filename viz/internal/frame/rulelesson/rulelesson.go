// Package rulelesson implements "Watch it break", which plays the same scenario with a rule off and on. See [Lesson].
package rulelesson

import (
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Lesson is a scenario that shows why a rule is needed. With the rule off, the scenario violates the property that the
// rule defends. With the rule on, the property holds.
type Lesson struct {
	Rule     raft.Rule
	Scenario *script.Scenario // with the rule off
	From     netsim.Time      // where the lesson starts, shortly before the violation
	End      netsim.Time      // where the scenario and the lesson end
}

// leadTime is how long before the trouble a lesson starts, in virtual time.
const leadTime = 150 * time.Millisecond

// New returns the lesson for rule r. It parses the scenario in text and runs it to find the violation.
func New(code cluster.Code, r raft.Rule, text string) (*Lesson, error) {
	sc, err := script.Parse(strings.NewReader(text), r.Name)
	if err != nil {
		return nil, err
	}
	if err := sc.Check(code.Known()); err != nil {
		return nil, err
	}

	end := netsim.Time(sc.Config.For)
	trouble := end // without a violation, the lesson shows the end of the scenario
	if violation, found := firstViolation(code, sc); found {
		trouble = violation.At
		if violation.Property == check.Progress {
			// A progress violation is reported only after a stall of ProgressBound. The lesson shows the whole stall.
			trouble -= netsim.Time(cluster.ProgressBound)
		}
	}
	return &Lesson{Rule: r, Scenario: sc, From: max(trouble-netsim.Time(leadTime), 0), End: end}, nil
}

// firstViolation runs sc and returns its first violation, if any.
func firstViolation(code cluster.Code, sc *script.Scenario) (check.Violation, bool) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1}) // only the verdict is needed, so keep no trace
	if err != nil {
		return check.Violation{}, false // reported later, when the caller opens the run
	}
	for end := netsim.Time(sc.Config.For); !s.AdvanceTo(end); {
		// AdvanceTo can return early.
	}
	v := s.Final()
	if len(v.Violations) == 0 {
		return check.Violation{}, false
	}
	return v.Violations[0], true
}

// Run returns a copy of the scenario with the rule off or on, and a message saying which.
func (l *Lesson) Run(off bool) (sc *script.Scenario, text string) {
	sc = setup.Clone(l.Scenario)
	if off {
		return sc, "Without " + l.Rule.Name + "."
	}
	sc.Config.Without = rule.Except(sc.Config.Without, []string{l.Rule.Name})
	return sc, "The same scenario with " + l.Rule.Name + "."
}

// IsOff reports whether the lesson's rule is off in v.
func (l *Lesson) IsOff(v *cluster.View) bool { return rule.IsOff(v, l.Rule.Name) }

// In is the state of the lesson's run.
type In struct {
	View      *cluster.View
	Violation *check.Violation // nil if there is none so far
	Ended     bool             // the run has reached the end of the lesson
}

// Card returns the lesson's headline card.
func (l *Lesson) Card(c widget.Surface, in In) headline.Card {
	r := &l.Rule
	card := headline.Card{ID: "lesson"}
	card.Title = "Lesson about a rule"
	card.Lead = r.Name
	card.Text, card.Tone = l.result(in)
	card.More = []string{r.Summary + " This rule defends " + r.Defends + " (" + r.Section + ")."}
	card.Buttons = []ui.Button{widget.CloseButton(c.On("lesson/end", Close{})), l.SwitchButton(c, in.View)}
	return card
}

// result sums up the outcome so far.
func (l *Lesson) result(in In) (string, widget.Tone) {
	off := l.IsOff(in.View)
	switch {
	case in.Violation != nil && off:
		return "Without the rule, " + string(in.Violation.Property) + " was violated.", widget.Violated
	case in.Violation != nil:
		return "There was a violation even with the rule on. Did you change something else?", widget.Violated
	case in.Ended && off:
		return "There was no violation, although the rule is off. Did you change something else?", widget.Neutral
	case in.Ended:
		return "With the rule, the same servers, seed and faults caused no violation.", widget.Right
	case off:
		return "The rule is off. Watch: " + l.Rule.Defends + " is about to be violated.", widget.Neutral
	}
	return "The rule is on, and everything else is the same.", widget.Neutral
}

// SwitchButton returns the button that toggles the rule.
func (l *Lesson) SwitchButton(c widget.Surface, v *cluster.View) ui.Button {
	b := ui.Button{ID: c.On("lesson/switch", Switch{}), Label: "Without the rule", Kind: ui.Primary}
	if l.IsOff(v) {
		b.Label = "With the rule"
	}
	return b
}

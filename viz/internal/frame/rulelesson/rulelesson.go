// Package rulelesson is the lesson behind the button Watch it break: one scenario, with a rule off and on.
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

// Lesson is a scenario that shows the purpose of a rule. With the rule off, the scenario violates the
// property that the rule defends. With the rule on, the property holds.
type Lesson struct {
	Rule     raft.Rule
	Scenario *script.Scenario // with the rule off
	From     netsim.Time      // the start of the lesson, shortly before the violation
	End      netsim.Time      // the end of the scenario, at which the lesson stops
}

// leadTime is the virtual time between the start of a lesson and the trouble that it shows.
const leadTime = 150 * time.Millisecond

// New returns the lesson with the scenario in a text. It runs the scenario to find the violation.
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
	if broke, found := firstViolation(code, sc); found {
		trouble = broke.At
		if broke.Property == check.Progress {
			// A progress violation is reported only after a stall of ProgressBound. The lesson shows the whole stall.
			trouble -= netsim.Time(cluster.ProgressBound)
		}
	}
	return &Lesson{Rule: r, Scenario: sc, From: max(trouble-netsim.Time(leadTime), 0), End: end}, nil
}

// firstViolation returns the first violation of a scenario. It reports whether there is one.
func firstViolation(code cluster.Code, sc *script.Scenario) (check.Violation, bool) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1}) // only the verdict is needed, so keep no trace
	if err != nil {
		return check.Violation{}, false // the caller that opens the run reports the error
	}
	for end := netsim.Time(sc.Config.For); !s.AdvanceTo(end); {
		// AdvanceTo may return before it has reached the end.
	}
	v := s.Final()
	if len(v.Violations) == 0 {
		return check.Violation{}, false
	}
	return v.Violations[0], true
}

// Run returns the scenario with the rule off or on, and a text that says so.
func (l *Lesson) Run(off bool) (sc *script.Scenario, text string) {
	sc = setup.Clone(l.Scenario)
	if off {
		return sc, "Without " + l.Rule.Name + "."
	}
	sc.Config.Without = rule.Except(sc.Config.Without, []string{l.Rule.Name})
	return sc, "The same scenario with " + l.Rule.Name + "."
}

// IsOff reports whether the rule of the lesson is off in a view.
func (l *Lesson) IsOff(v *cluster.View) bool { return rule.IsOff(v, l.Rule.Name) }

// In is the state of the lesson's run.
type In struct {
	View      *cluster.View
	Violation *check.Violation // nil if there is none so far
	Ended     bool             // the run has reached the end of the lesson
}

// Card returns the card of the lesson.
func (l *Lesson) Card(c widget.Surface, in In) headline.Card {
	r := &l.Rule
	card := headline.Card{ID: "lesson"}
	card.Title = "Lesson about a rule"
	card.Lead = r.Name
	card.Text, card.Tone = l.result(in)
	card.More = []string{r.Summary + " It defends " + r.Defends + " (" + r.Section + ")."}
	card.Buttons = []ui.Button{widget.CloseButton(c.On("lesson/end", Close{})), l.SwitchButton(c, in.View)}
	return card
}

// result describes the result of the lesson so far in one sentence.
func (l *Lesson) result(in In) (string, widget.Tone) {
	off := l.IsOff(in.View)
	switch {
	case in.Violation != nil && off:
		return "It broke: " + string(in.Violation.Property) + ".", widget.Violated
	case in.Violation != nil:
		return "It broke with the rule on: something else was changed.", widget.Violated
	case in.Ended && off:
		return "Nothing broke: something else was changed.", widget.Neutral
	case in.Ended:
		return "It held: the same servers, seed and faults, and nothing was violated.", widget.Right
	case off:
		return "The rule is off. Watch: " + l.Rule.Defends + " is about to break.", widget.Neutral
	}
	return "The rule is on, and all else is as it was.", widget.Neutral
}

// SwitchButton returns the button that switches the rule.
func (l *Lesson) SwitchButton(c widget.Surface, v *cluster.View) ui.Button {
	b := ui.Button{ID: c.On("lesson/switch", Switch{}), Label: "Without the rule", Kind: ui.Primary}
	if l.IsOff(v) {
		b.Label = "With the rule"
	}
	return b
}

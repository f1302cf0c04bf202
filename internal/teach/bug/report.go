package bug

import (
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// Report is the feedback on an answer. `raftarium bug answer --json` prints it as JSON.
type Report struct {
	Bug    string `json:"bug"`
	Points int    `json:"points"`
	Of     int    `json:"of"`
	Marks
	// Solution is set for a correct answer, or on request.
	Solution *Explanation `json:"solution,omitempty"`

	answer     Answer
	lastChance netsim.EventID // see Solution
}

// Explanation is a bug's solution as shown in a report.
type Explanation struct {
	Property  check.Property `json:"property"`
	Violation string         `json:"violation"`       // the violation's message
	In        netsim.EventID `json:"violation_event"` // the event that exposes the violation
	Event     netsim.EventID `json:"event"`           // see Solution.First
	Happened  string         `json:"happened"`        // describes Event
	Caused    bool           `json:"in_chain"`        // see Solution.Caused
	Rule      string         `json:"rule"`
	Section   string         `json:"section"`             // where the rule comes from
	Summary   string         `json:"summary"`             // what the rule says
	Holds     bool           `json:"holds_with_the_rule"` // see Solution.Holds
}

// Mark grades an answer that passed Answer.Check. It adds the solution if the answer is correct
// or explain is true. It returns an error if the bug's scenario is invalid or has no violation.
func Mark(code cluster.Code, b *cluster.Bug, a Answer, explain bool) (*Report, error) {
	sol, err := Solve(code, b)
	if err != nil {
		return nil, err
	}
	r := &Report{Bug: b.Name, Of: Points, answer: a, lastChance: sol.lastChance}
	r.Marks, err = sol.Grade(code, a)
	if err != nil {
		return nil, err
	}
	r.Points = r.Marks.Points()
	if !explain && !r.Full() {
		return r, nil
	}

	holds, err := sol.Holds(code)
	if err != nil {
		return nil, err
	}
	r.Solution = &Explanation{
		Property: sol.Violation.Property, Violation: sol.Violation.Text, In: sol.Violation.Event,
		Event: sol.First.ID, Happened: cluster.Describe(&sol.First), Caused: sol.Caused,
		Rule: sol.Rule.Name, Section: sol.Rule.Section, Summary: sol.Rule.Summary, Holds: holds,
	}
	return r, nil
}

// Told is one paragraph of a report. Indent is in characters, and an empty Text means a blank line.
type Told struct {
	Text   string
	Indent int
}

// Words formats the report as text: each part with its points and hint, the total, and the solution if there is one.
func (r *Report) Words() []Told {
	var out []Told
	addLine := func(indent int, format string, args ...any) {
		out = append(out, Told{fmt.Sprintf(format, args...), indent})
	}
	addPart := func(name, given string, p *Part) {
		mark := "right"
		switch {
		case p.Right:
		case p.Points > 0:
			mark = "nearly"
		default:
			mark = "not right"
		}
		if given == "" {
			given = "-"
		}
		addLine(0, "%-9s  %d/%d  %s: %s", name, p.Points, p.Of, given, mark)
		if p.Hint != "" {
			addLine(16, "%s", p.Hint)
		}
	}

	event := ""
	if r.answer.Event != 0 {
		event = fmt.Sprint(r.answer.Event)
	}
	addPart("property", string(r.answer.Property), &r.Property)
	addPart("event", event, &r.Event)
	addPart("rule", r.answer.Rule, &r.Rule)
	addLine(0, "%d of %d points", r.Points, r.Of)

	s := r.Solution
	if s == nil {
		return out
	}
	addLine(0, "")
	addLine(0, "violated: %s, in event %d", s.Property, s.In)
	addLine(4, "%s", s.Violation)

	where := "the first wrong event among its causes"
	if !s.Caused {
		where = "the first wrong event in the run"
	}
	addLine(0, "%s: %d", where, s.Event)
	addLine(4, "%s", s.Happened)
	switch {
	case !r.Event.Right || r.answer.Event == s.Event:
	case r.answer.Event == r.lastChance:
		addLine(4, "Your event %d is right too: it's the last chance to avoid the violation by obeying the rule.", r.answer.Event)
	default:
		addLine(4, "Your event %d is right too: it's the first wrong event in another chain of causes, or in the whole run.", r.answer.Event)
	}

	addLine(0, "missing: %s, %s", s.Rule, s.Section)
	addLine(4, "%s", s.Summary)
	if s.Holds {
		addLine(0, "With the rule on, the same scenario violates nothing.")
	} else {
		addLine(0, "With the rule on, the same scenario violates something else.")
	}
	return out
}

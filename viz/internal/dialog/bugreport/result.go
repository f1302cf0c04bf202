package bugreport

import (
	"fmt"

	"raftarium/internal/teach/bug"
	"raftarium/internal/words"
	"raftarium/viz/internal/names"
)

// result is a graded answer, in sentences.
type result struct {
	total    string
	parts    map[part]partResult
	solution []string // paragraphs; nil until the answer is right or the user gives up
}

// partResult is the feedback on one part of an answer.
type partResult struct {
	text  string
	right bool
}

func newResult(r *bug.Report, given bug.Answer) *result {
	res := &result{
		total: fmt.Sprintf("You have %d of %d points.", r.Points, r.Of),
		parts: map[part]partResult{
			partProperty: describePart("property", r.Property, given.Property != ""),
			partEvent:    describePart("event", r.Event, given.Event != 0),
			partRule:     describePart("rule", r.Rule, given.Rule != ""),
		},
	}
	if r.Full() {
		res.total = "Solved! " + res.total
	}
	if r.Solution != nil {
		res.solution = describeSolution(r, given)
	}
	return res
}

func describePart(name string, p bug.Part, answered bool) partResult {
	switch {
	case p.Right:
		return partResult{text: "The " + name + " is right.", right: true}
	case !answered:
		return partResult{text: "You haven't chosen the " + name + "."}
	case p.Points > 0:
		return partResult{text: "The " + name + " is nearly right, and earns " + words.Count(p.Points, "point") + ". " + names.Sentence(p.Hint)}
	}
	return partResult{text: "The " + name + " isn't right. " + names.Sentence(p.Hint)}
}

// describeSolution explains the bug from its cause to its damage.
func describeSolution(r *bug.Report, given bug.Answer) []string {
	s := r.Solution
	rule := fmt.Sprintf("The missing rule is %s (%s). %s", s.Rule, s.Section, s.Summary)

	where := "in the run"
	if s.Caused {
		where = "among the violation's causes"
	}
	event := fmt.Sprintf("The first wrong event %s is event %d, “%s”.", where, s.Event, s.Happened)
	if r.Event.Right && given.Event != s.Event {
		event += fmt.Sprintf(" Your choice, event %d, breaks the rule too, and earns the same points.", given.Event)
	}

	damage := fmt.Sprintf("In event %d, the run violates “%s”. %s", s.In, s.Property, names.Sentence(s.Violation))
	repaired := "With the rule on, the same scenario violates nothing."
	if !s.Holds {
		repaired = "With the rule on, the same scenario violates something else."
	}
	return []string{rule, event, damage, repaired}
}

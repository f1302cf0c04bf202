package bug

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Answer is a student's diagnosis of a bug. Unanswered parts are zero.
type Answer struct {
	Property check.Property
	Event    netsim.EventID
	Rule     string
}

// Standard normalizes the property and rule names. It lowercases them, trims quotes and spaces, and hyphenates the
// rule.
func (a Answer) Standard() Answer {
	normalize := func(s string) string {
		return strings.Join(strings.Fields(strings.ToLower(strings.Trim(s, " \t\"'`“”„‟«»‘’‚"))), " ")
	}
	a.Property = check.Property(normalize(string(a.Property)))
	a.Rule = strings.NewReplacer(" ", "-", "_", "-").Replace(normalize(a.Rule))
	return a
}

// Points for each part of an answer. Naming a later faulty event earns half credit, as does an event that follows a
// faulty one in a causal chain. The last chance to avoid the violation earns full credit, unless it's the violation's
// own event.
const (
	PointsProperty = 1
	PointsEvent    = 2
	PointsRule     = 1
	Points         = PointsProperty + PointsEvent + PointsRule
)

// Part is the grade for one part of an answer.
type Part struct {
	Right  bool `json:"right"`
	Points int  `json:"points"`
	Of     int  `json:"of"` // maximum points
	// Hint explains a wrong answer without revealing the solution.
	Hint string `json:"hint,omitempty"`
}

// Marks holds the grades for all parts of an answer.
type Marks struct {
	Property Part `json:"property"`
	Event    Part `json:"event"`
	Rule     Part `json:"rule"`
}

// Points returns the total score.
func (m *Marks) Points() int { return m.Property.Points + m.Event.Points + m.Rule.Points }

// Why describes the wrong parts of the answer. It returns "" if there are none.
func (m *Marks) Why() string {
	var wrong []string
	for _, p := range []struct {
		name string
		*Part
	}{{"the property", &m.Property}, {"the event", &m.Event}, {"the rule", &m.Rule}} {
		switch {
		case p.Right:
		case p.Points > 0:
			wrong = append(wrong, p.name+" is nearly right: "+p.Hint)
		default:
			wrong = append(wrong, p.name+" is not right: "+p.Hint)
		}
	}
	return strings.Join(wrong, "; ")
}

// Full reports whether the answer earns full credit.
func (m *Marks) Full() bool { return m.Points() == Points }

// Check returns an error if the answer names an unknown property or rule. Omitted parts are
// valid.
func (a *Answer) Check(rules []raft.Rule) error {
	var names []string
	for _, r := range rules {
		names = append(names, r.Name)
	}
	return errors.Join(prefixError("property", CheckProperty(a.Property)), prefixError("rule", CheckRule(a.Rule, names)))
}

// prefixError prefixes a non-nil err with the name of an answer part.
func prefixError(part string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", part, err)
}

// CheckProperty returns an error unless p is empty or known.
func CheckProperty(p check.Property) error {
	all := check.Properties()
	if p == "" || slices.Contains(all, p) {
		return nil
	}
	names := make([]string, len(all))
	for i, q := range all {
		names[i] = string(q)
	}
	if near := script.Nearest(string(p), names); near != "" {
		return fmt.Errorf("found %q, but no property has that name; did you mean %q?", p, near)
	}
	return fmt.Errorf("found %q, but no property has that name; the properties are %s", p, strings.Join(names, ", "))
}

// CheckRule returns an error unless rule is empty or among names.
func CheckRule(rule string, names []string) error {
	if rule == "" || slices.Contains(names, rule) {
		return nil
	}
	if near := script.Nearest(rule, names); near != "" {
		return fmt.Errorf("found %q, but no rule has that name; did you mean %q?", rule, near)
	}
	return fmt.Errorf("found %q, but no rule has that name", rule)
}

// Grade grades each part of an answer; an invalid part does not affect the others. code must be
// the code that Solve used.
func (s *Solution) Grade(code cluster.Code, a Answer) (Marks, error) {
	m := Marks{Property: Part{Of: PointsProperty}, Event: Part{Of: PointsEvent}, Rule: Part{Of: PointsRule}}
	s.gradeProperty(&m.Property, a.Property)
	s.gradeEvent(&m.Event, a.Event)
	return m, s.gradeRule(&m.Rule, code, a.Rule)
}

func (p *Part) markRight() {
	p.Right = true
	p.Points = p.Of
}

func (s *Solution) gradeProperty(p *Part, given check.Property) {
	switch given {
	case s.Violation.Property:
		p.markRight()
	case "":
		p.Hint = "no property was named: run the scenario, and look at the first violation"
	default:
		if err := CheckProperty(given); err != nil {
			p.Hint = err.Error()
			return
		}
		p.Hint = fmt.Sprintf("%s is not the first property that this run violates: run the scenario, and look at the first violation", given)
	}
}

// gradeEvent grades the event that the student named, and hints at which direction to search in.
func (s *Solution) gradeEvent(p *Part, given netsim.EventID) {
	inChain, afterFaulty := s.findInChains(given)
	isFaulty := slices.Contains(s.Wrong, given)
	late := given > s.fullCredit[0]
	switch {
	case slices.Contains(s.fullCredit, given):
		p.markRight()
	case given == 0:
		p.Hint = "no event was named: follow the causes of the violation back, and check each event against the rules of Raft"
	case given == s.lastChance:
		p.markRight()
	case given > s.Violation.Event:
		p.Hint = fmt.Sprintf("that event comes after the violation, which is in event %d", s.Violation.Event)
	case afterFaulty || (late && isFaulty):
		p.Points = p.Of / 2
		p.Hint = "an earlier event is already wrong: look earlier"
		if s.Caused {
			p.Hint = "an earlier event is already wrong: look earlier in the chains of causes"
		}
	case s.Caused && !inChain:
		p.Hint = "that event didn't lead to the violation: it isn't among the violation's causes"
		if s.Violation.Against.Event != 0 {
			p.Hint += fmt.Sprintf(", or among the causes of event %d, which the violation contradicts", s.Violation.Against.Event)
		}
	case late:
		p.Hint = "that event follows the rules of Raft, but an earlier one does not"
	case s.Caused:
		p.Hint = "that event follows the rules of Raft: look later in the chains of causes"
	default:
		p.Hint = "that event follows the rules of Raft: look later"
	}
}

// findInChains reports whether event id is in a causal chain, and whether a faulty event precedes it there.
func (s *Solution) findInChains(id netsim.EventID) (inChain, afterFaulty bool) {
	for _, chain := range s.chains {
		at := slices.IndexFunc(chain, func(r netsim.Record) bool { return r.ID == id })
		if at >= 0 {
			inChain = true
			afterFaulty = afterFaulty || s.firstFaulty(chain[:at]) != 0
		}
	}
	return inChain, afterFaulty
}

// gradeRule grades the rule that the student named. If it isn't the missing rule, gradeRule reruns the scenario with
// the named rule switched off instead. An identical run counts as correct, because the student can't tell the two
// apart.
func (s *Solution) gradeRule(p *Part, code cluster.Code, given string) error {
	switch given {
	case s.Rule.Name:
		p.markRight()
		return nil
	case "":
		p.Hint = "no rule was named: choose one from the list of rules"
		return nil
	}
	if err := CheckRule(given, code.RuleNames()); err != nil {
		p.Hint = err.Error()
		return nil
	}

	sc, err := s.scenarioWithout(code, given)
	if err != nil {
		return err
	}
	other, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		return err
	}

	violations := other.RunToViolation(netsim.Time(sc.Config.For))
	switch {
	case len(violations) == 0:
		p.Hint = fmt.Sprintf("without the rule %s, this scenario runs differently, and nothing is violated", given)
	case other.Digest() == s.digest && violations[0] == s.Violation:
		p.markRight() // both rules give the same run
	case violations[0].Property == s.Violation.Property:
		p.Hint = fmt.Sprintf("without the rule %s, the same property is violated, but in a different way (in event %d)", given, violations[0].Event)
	default:
		p.Hint = fmt.Sprintf("without the rule %s, this scenario violates %s", given, violations[0].Property)
	}
	return nil
}

// Package bug solves seeded bugs (cluster.Bug) and grades students' answers. A solution names the violated property,
// the first faulty event and the missing rule.
//
// [Solve] computes it by running each machine (a Raft node, server or client) alongside a twin that has the same state
// but follows the rule. An event is faulty if the two behave differently. [Mark] grades an [Answer] and returns a
// [Report].
package bug

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/blame"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Solution is the diagnosis of a seeded bug.
type Solution struct {
	// Violation is the run's first violation.
	Violation check.Violation
	Rule      raft.Rule // the missing rule
	// First is the event that the student must find: the earliest faulty event in either Chain or the causal chain of
	// the event that the violation contradicts. If neither contains one, or the violation is a stall, it's the run's
	// first faulty event.
	First netsim.Record
	// Caused is true if First is in one of those chains.
	Caused bool
	// Chain is the violation's causal chain, from the earliest cause to the event that exposed it.
	Chain []netsim.Record
	// Wrong lists all faulty events up to the violation.
	Wrong []netsim.EventID

	// chains holds Chain and the contradicted event's chain, which may be empty. It's nil for a stall.
	chains [][]netsim.Record
	// fullCredit lists the events that earn full credit, in order. It includes First.
	fullCredit []netsim.EventID
	// lastChance earns full credit too, and is 0 if there is none. See findLastChance.
	lastChance netsim.EventID

	bug     *cluster.Bug
	digest  uint64           // the run's digest at the violation
	session *cluster.Session // stopped at the violation, with a full trace
}

// traceLength is enough to hold every event in any bug's run.
const traceLength = 1 << 20

// Scenario parses and validates b's scenario.
func Scenario(code cluster.Code, b *cluster.Bug) (*script.Scenario, error) {
	sc, err := script.Parse(strings.NewReader(b.Scenario), b.Name)
	if err == nil {
		err = sc.Check(code.Known())
	}
	if err != nil {
		return nil, fmt.Errorf("the scenario of the bug %s: %w", b.Name, err)
	}
	if sc.Config.Bug != b.Name {
		return nil, fmt.Errorf("the scenario of the bug %s has no line `bug %s`", b.Name, b.Name)
	}
	return sc, nil
}

// Solve runs b's scenario and diagnoses the bug.
func Solve(code cluster.Code, b *cluster.Bug) (*Solution, error) {
	sc, err := Scenario(code, b)
	if err != nil {
		return nil, err
	}
	s := Solution{bug: b}
	rules := code.Rules()
	if at := slices.IndexFunc(rules, func(r raft.Rule) bool { return r.Name == b.Rule }); at >= 0 {
		s.Rule = rules[at]
	}

	// Twins runs each machine alongside a copy that follows the rule, and Departures lists where they differ.
	s.session, err = cluster.Open(code, sc, cluster.Options{Trace: traceLength, Twins: true})
	if err != nil {
		return nil, fmt.Errorf("the bug %s: %w", b.Name, err)
	}
	violations := s.session.RunToViolation(netsim.Time(sc.Config.For))
	if len(violations) == 0 {
		return nil, fmt.Errorf("the scenario of the bug %s violates nothing", b.Name)
	}

	s.Violation = violations[0]
	s.digest = s.session.Digest()
	s.Chain = s.session.Causes(s.Violation.Event, traceLength)
	for _, id := range s.session.Departures() {
		if id <= s.Violation.Event {
			s.Wrong = append(s.Wrong, id)
		}
	}
	if len(s.Wrong) == 0 {
		return nil, fmt.Errorf("in the scenario of the bug %s no machine breaks the rule", b.Name)
	}
	s.chooseFirst()
	if err := s.findLastChance(code); err != nil {
		return nil, fmt.Errorf("the bug %s: %w", b.Name, err)
	}
	return &s, nil
}

// findLastChance finds the event from which obeying the rule avoids the violation, while obeying it only afterwards
// doesn't. Failure reports mark that event, so a student who has learnt from them may name it. The violation's own event
// doesn't count, because it can be copied from the screen.
func (s *Solution) findLastChance(code cluster.Code) error {
	sc, err := s.scenarioWithout(code, s.bug.Rule) // a seeded bug's rule can't be switched on again
	if err != nil {
		return err
	}
	start, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		return err
	}
	chance, ok := blame.LastChance(start, &s.Violation)
	if ok && chance.Rule == s.bug.Rule && chance.Event != s.Violation.Event {
		s.lastChance = chance.Event
	}
	return nil
}

// scenarioWithout returns the bug's scenario, with the given rule switched off in place of the bug.
func (s *Solution) scenarioWithout(code cluster.Code, rule string) (*script.Scenario, error) {
	sc, err := Scenario(code, s.bug)
	if err != nil {
		return nil, err
	}
	sc.Config.Bug = ""
	if !slices.Contains(sc.Config.Without, rule) {
		sc.Config.Without = append(slices.Clone(sc.Config.Without), rule)
	}
	return sc, nil
}

// chooseFirst picks the first faulty event, and any others that earn full credit.
//
// A violation often involves two events, such as two leaders being elected, and a student may trace back from either.
// We therefore accept the first faulty event in each chain. If the violation's own chain has none, we also accept the
// first in the run.
func (s *Solution) chooseFirst() {
	if !s.Violation.Property.IsStall() {
		s.chains = [][]netsim.Record{s.Chain, s.session.Causes(s.Violation.Against.Event, traceLength)}
	}
	for _, chain := range s.chains {
		if id := s.firstFaulty(chain); id != 0 {
			s.fullCredit = append(s.fullCredit, id)
		}
	}

	first := s.Wrong[0]
	s.Caused = len(s.fullCredit) > 0
	if s.Caused {
		first = slices.Min(s.fullCredit)
	}
	s.First = s.event(first)

	if !s.Caused || s.firstFaulty(s.Chain) == 0 {
		s.fullCredit = append(s.fullCredit, s.Wrong[0])
	}
	slices.Sort(s.fullCredit)
}

// firstFaulty returns the first faulty event in chain, or 0.
func (s *Solution) firstFaulty(chain []netsim.Record) netsim.EventID {
	for i := range chain {
		if slices.Contains(s.Wrong, chain[i].ID) {
			return chain[i].ID
		}
	}
	return 0
}

// event looks up id in the trace.
func (s *Solution) event(id netsim.EventID) netsim.Record {
	if r, ok := s.session.Trace(id); ok {
		return *r
	}
	return netsim.Record{ID: id} // unreachable: the trace holds the whole run
}

// Trace returns all of the run's events in order, from event 1 to the violation.
func (s *Solution) Trace() []netsim.Record {
	events := make([]netsim.Record, s.Violation.Event)
	for i := range events {
		events[i] = s.event(netsim.EventID(i + 1))
	}
	return events
}

// InChain reports whether an event is among the causes of the violation, or of the event that the violation
// contradicts. A stall has no such causes.
func (s *Solution) InChain(id netsim.EventID) bool {
	inChain, _ := s.findInChains(id)
	return inChain
}

// Holds reports whether the same scenario passes without the bug.
func (s *Solution) Holds(code cluster.Code) (bool, error) {
	sc, err := Scenario(code, s.bug)
	if err != nil {
		return false, err
	}
	sc.Config.Bug = ""
	r, err := hunt.Run(code, sc)
	return err == nil && !r.Failed(), err
}

// Line describes an event in one line, with its number, time and cause.
func Line(r *netsim.Record) string {
	line := fmt.Sprintf("event %d, %v: %s", r.ID, r.At, cluster.Describe(r))
	if r.Cause != 0 {
		line += fmt.Sprintf(" (caused by event %d)", r.Cause)
	}
	return line
}

// Package bug solves seeded bugs (cluster.Bug) and grades answers. A solution names the violated
// property, the first faulty event, and the missing rule.
//
// Solutions are computed. Each machine runs beside a copy that has the same state and follows
// the rule. An event is faulty if the two behave differently.
package bug

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Solution is the diagnosis of a seeded bug.
type Solution struct {
	// Violation is the first violation of the run.
	Violation check.Violation
	Rule      raft.Rule // the missing rule
	// First is the event that the student must find. It is the earliest faulty event in Chain and in the
	// chain of causes of the event that the violation contradicts. If neither chain has one, or the
	// violation is a stall, it is the first faulty event of the run.
	First netsim.Record
	// Caused reports that First is in one of these chains.
	Caused bool
	// Chain is the chain of causes of the violation, the first cause first, up to the
	// event during which it showed.
	Chain []netsim.Record
	// Wrong lists all faulty events up to the violation.
	Wrong []netsim.EventID

	// chains has Chain and the chain of the contradicted event, which may be empty. A stall has no chains.
	chains [][]netsim.Record
	// fullCredit lists the events that earn all points, in order. First is one of them.
	fullCredit []netsim.EventID

	bug     *cluster.Bug
	digest  uint64           // of the run up to the violation
	session *cluster.Session // at the violation, with a trace of all events
}

// traceLength is the length of the trace. It exceeds the number of events in any bug's run.
const traceLength = 1 << 20

// Scenario reads the scenario of a bug.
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

// Solve runs the scenario of a bug and returns the diagnosis.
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

	// With Twins, each machine runs beside a copy that follows the rule. Departures lists their differences.
	s.session, err = cluster.Open(code, sc, cluster.Options{Trace: traceLength, Twins: true})
	if err != nil {
		return nil, fmt.Errorf("the bug %s: %w", b.Name, err)
	}
	list := runToViolation(s.session, netsim.Time(sc.Config.For))
	if len(list) == 0 {
		return nil, fmt.Errorf("the scenario of the bug %s violates nothing", b.Name)
	}

	s.Violation = list[0]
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
	return &s, nil
}

// runToViolation runs a session up to its first violation, or to its end.
func runToViolation(s *cluster.Session, end netsim.Time) []check.Violation {
	if !s.AdvanceTo(end) {
		return s.Judge().Violations()
	}
	return s.Final().Violations
}

// chooseFirst picks the first wrong event, and the other events that earn all points.
//
// A violation often consists of two events, such as the elections of two leaders, and a student may
// follow the causes of either. So the first wrong event of each chain is right. If the violation's own
// chain has none, the first one of the run is right too.
func (s *Solution) chooseFirst() {
	if !isStall(s.Violation.Property) {
		s.chains = [][]netsim.Record{s.Chain, s.session.Causes(s.Violation.Against.Event, traceLength)}
	}
	for _, chain := range s.chains {
		if id := s.firstWrong(chain); id != 0 {
			s.fullCredit = append(s.fullCredit, id)
		}
	}

	first := s.Wrong[0]
	s.Caused = len(s.fullCredit) > 0
	if s.Caused {
		first = slices.Min(s.fullCredit)
	}
	s.First = s.event(first)

	if !s.Caused || s.firstWrong(s.Chain) == 0 {
		s.fullCredit = append(s.fullCredit, s.Wrong[0])
	}
	slices.Sort(s.fullCredit)
}

// firstWrong returns the first faulty event of a chain, or 0.
func (s *Solution) firstWrong(chain []netsim.Record) netsim.EventID {
	for i := range chain {
		if slices.Contains(s.Wrong, chain[i].ID) {
			return chain[i].ID
		}
	}
	return 0
}

// isStall reports whether p is a liveness property.
func isStall(p check.Property) bool { return p == check.Progress || p == check.ChangeEnds }

// event is the record of an event of the run.
func (s *Solution) event(id netsim.EventID) netsim.Record {
	if r, ok := s.session.Trace(id); ok {
		return *r
	}
	return netsim.Record{ID: id} // unreachable: the trace holds the whole run
}

// Holds reports whether the same scenario violates nothing without the bug.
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

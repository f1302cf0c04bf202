// Package judge contains the right answers about the seeded bugs. The module for students has a
// different version of this package, which contains only the names of the bugs.
package judge

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/bug"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/bugs/catalog"
	"raftarium/tests/builtin"
)

// Judge implements exam.Judge. The zero value is ready for use.
type Judge struct{}

// Code returns the code with the bugs.
func Code() cluster.Code {
	code := builtin.Code()
	code.Bugs = catalog.Bugs()
	return code
}

// Bugs returns the names of the bugs, in order.
func (Judge) Bugs() []string {
	var names []string
	for _, b := range catalog.Bugs() {
		names = append(names, b.Name)
	}
	return names
}

// Mark grades an answer and describes its mistakes.
func (Judge) Mark(name string, a bug.Answer) (points int, why string, sc *script.Scenario, at string, err error) {
	code := Code()
	b, ok := code.Bug(name)
	if !ok {
		return 0, "", nil, "", fmt.Errorf("there is no bug %q", name)
	}
	if sc, err = bug.Scenario(code, b); err != nil {
		return 0, "", nil, "", err
	}
	s, err := bug.Solve(code, b)
	if err != nil {
		return 0, "", nil, "", err
	}
	at = strings.Replace(s.Violation.At.Duration().String(), "µ", "u", 1)
	if a == (bug.Answer{}) {
		return 0, "nothing was answered", sc, at, nil
	}
	m, err := s.Grade(code, a)
	if err != nil {
		return 0, "", nil, "", err
	}
	return m.Points(), m.Why(), sc, at, nil
}

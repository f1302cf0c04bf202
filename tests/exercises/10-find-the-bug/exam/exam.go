// Package exam tests exercise 10, with one test per seeded bug.
package exam

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/teach/bug"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/lab"
)

// Judge grades answers. The students' version only checks that they're well formed.
type Judge interface {
	// Bugs returns the names of the seeded bugs, in order.
	Bugs() []string
	// Mark grades an answer for the named bug. why describes any mistakes, sc is the bug's scenario, and at is the time
	// of its violation.
	Mark(name string, a bug.Answer) (points int, why string, sc *script.Scenario, at string, err error)
}

// formJudge identifies the students' version of Judge.
type formJudge interface{ ChecksOnlyForm() }

// Exercise returns exercise 10 for the given answers, keyed by bug name. If judge has a ChecksOnlyForm method, the
// tests carry no points.
func Exercise(answers map[string]bug.Answer, judge Judge) lab.Exercise {
	e := lab.Listed("10-find-the-bug", lab.Exercise{})
	var unknown []string
	for _, name := range slices.Sorted(maps.Keys(answers)) {
		if !slices.Contains(judge.Bugs(), name) {
			unknown = append(unknown, strconv.Quote(name))
		}
	}

	points, what := bug.Points, "the answer names the violated property, the first wrong event and the missing rule"
	if _, ok := judge.(formJudge); ok {
		points, what = 0, "the answer has the right format"
	}
	for _, name := range judge.Bugs() {
		e.Tests = append(e.Tests, lab.Test{
			Name: name, Points: points, Seeds: 1, What: what,
			Play: func(*lab.Run) error {
				points, why, sc, at, err := judge.Mark(name, answers[name])
				if err != nil || why == "" {
					return err
				}
				if answers[name] == (bug.Answer{}) && len(unknown) > 0 {
					why += "; check the names in your answers, because no bug is called " + strings.Join(unknown, " or ")
				}
				return &lab.Finding{Points: points, Reason: why, Scenario: sc, At: at}
			},
		})
	}
	return e
}

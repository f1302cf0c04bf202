// Command 10-find-the-bug grades your answers in answers.go. See README.md.
package main

import (
	"raftarium/internal/teach/bug"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/10-find-the-bug/exam"
	"raftarium/tests/exercises/10-find-the-bug/judge"
	"raftarium/tests/exercises/course"
)

// answer is your answer about a bug.
type answer struct {
	property string // the property that is violated first, as the checkers name it
	event    uint64 // the number of the first wrong event
	rule     string // the missing rule, by its name in the list of rules (see README.md)
}

// given converts the answers for the exam.
func given() map[string]bug.Answer {
	all := map[string]bug.Answer{}
	for name, a := range answers {
		all[name] = bug.Answer{Property: check.Property(a.property), Event: netsim.EventID(a.event), Rule: a.rule}
	}
	return all
}

func main() { course.Main(exam.Exercise(given(), judge.Judge{}), judge.Code()) }

// Package stepsolution is a solution of the exercises that grows step by step. The tests of the course run it
// after each step, to show that the steps are in a workable order.
//
// There is one source for all steps. A condition such as n.at.has(2, 7) marks the code that step 7 of
// exercise 2 adds, and its else branch is the first attempt that this step replaces. The code does
// what the READMEs say, and no more, so change both together. It is a solution, so no handout has it.
package stepsolution

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/syllabus"
)

// stage is the last step that the solution contains.
type stage struct{ exercise, step int }

// has reports whether the solution contains a step.
func (s stage) has(exercise, step int) bool {
	return s.exercise > exercise || (s.exercise == exercise && s.step >= step)
}

// After returns the solution after a step of an exercise. Step 0 is the start of that exercise. The code
// has a service only in the exercises that ask for one.
func After(exercise, step int) cluster.Code {
	at := stage{exercise, step}
	code := cluster.Code{Raft: raft.Implementation{Name: "stepsolution", New: func() raft.Machine { return &node{at: at} }}}
	if syllabus.Numbered(exercise).Kind == syllabus.Service {
		code.Server = kv.ServerImplementation{Name: "stepsolution", New: func() kv.Server { return &server{at: at} }}
		code.Client = kv.ClientImplementation{Name: "stepsolution", New: func() kv.Client { return &client{at: at} }}
	}
	return code
}

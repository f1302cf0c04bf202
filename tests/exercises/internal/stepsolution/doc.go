// Package stepsolution is a solution of the exercises that grows step by step. The tests of the course run it
// after each step, to show that the steps are in a workable order.
//
// All steps share one source, and steps.go names them. A condition such as n.at.has(checkConsistency) guards the code
// that a step adds, so the solution lacks that rule at earlier stages. A first attempt that a later step replaces
// is marked "Wrong on purpose".
//
// The code does what the READMEs say, and no more, so change both together. Handouts don't include this package.
package stepsolution

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/syllabus"
)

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

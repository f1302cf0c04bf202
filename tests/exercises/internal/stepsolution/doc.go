// Package stepsolution solves the exercises one step at a time. The course's tests run it [After] each step, to show
// that the steps are in a workable order.
//
// All steps share one source, and steps.go names them. A condition such as n.at.has(checkConsistency) guards the code
// that a step adds, so the solution lacks that rule at earlier stages. A first attempt that a later step replaces is
// marked "Wrong on purpose".
//
// The code does what the READMEs say, and no more, so change both together. Handouts don't include this package.
package stepsolution

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/syllabus"
)

// After returns the solution as of the given step, where 0 is the start of the exercise. It includes a server and
// client only for the service exercises.
func After(exercise, step int) cluster.Code {
	at := stage{exercise, step}
	code := cluster.Code{Raft: raft.Implementation{Name: "stepsolution", New: func() raft.Machine { return &node{at: at} }}}
	if syllabus.Numbered(exercise).Kind == syllabus.Service {
		code.Server = kv.ServerImplementation{Name: "stepsolution", New: func() kv.Server { return &server{at: at} }}
		code.Client = kv.ClientImplementation{Name: "stepsolution", New: func() kv.Client { return &client{at: at} }}
	}
	return code
}

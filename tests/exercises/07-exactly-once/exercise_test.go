//go:build slow

package main

import (
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/07-exactly-once/exam"
	"raftarium/tests/exercises/internal/trial"
)

func TestTheSkeletonFailsClearly(t *testing.T) {
	trial.Skeleton(t, exam.Exercise(), cluster.Code{Raft: Node(), Server: Server(), Client: Client()})
}

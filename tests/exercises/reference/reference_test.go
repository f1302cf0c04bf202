package reference_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
	"raftarium/tests/suite"
)

func code() cluster.Code {
	return cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()}
}

// The reference solution must pass the hunt, because students use it. The test of the handout's READMEs
// also hunts the reference of each exercise.
func TestTheReferencePassesTheHunt(t *testing.T) {
	slow.Test(t, "hunts many seeds")
	o := hunt.Default(code())
	o.Features = []raft.Feature{raft.NeedsSnapshots, raft.NeedsReads, raft.NeedsMembership}
	for seed := range uint64(6) {
		t.Run(fmt.Sprintf("seed %d", seed+1), func(t *testing.T) {
			res, err := hunt.Run(code(), hunt.Scenario(o, seed+1))
			if err != nil {
				t.Fatalf("running the hunt's scenario: %v", err)
			}
			if v, bad := res.First(); bad {
				t.Errorf("got a violation of %s at %v, want none: %s", v.Property, v.At, v.Text)
			}
		})
	}
}

func TestTheReferencePassesTheCourse(t *testing.T) {
	slow.Test(t, "runs the whole course on the reference")
	for _, test := range append(suite.Tests(), suite.SnapshotTests()...) {
		t.Run(test.Name, func(t *testing.T) {
			if _, err := test.Run(code(), 1); err != nil {
				t.Errorf("the reference fails on seed 1, want a pass: %v", err)
			}
		})
	}
}

// The files for an exercise must be complete and contain nothing of later exercises.
func TestEachReferenceHasItsOwnFilesAndNoLaterCode(t *testing.T) {
	for number, want := range map[int]string{
		1: "election.go inspect.go membership.go node.go persistence.go replication.go backup.go reads.go snapshots.go",
		5: "log.go", 6: "server.go store.go client.go sessions.go",
	} {
		files, err := reference.Files(number, "main")
		if err != nil {
			t.Fatalf("getting the reference of exercise %d: %v", number, err)
		}
		for name := range strings.FieldsSeq(want) {
			if _, ok := files[name]; !ok {
				t.Errorf("the reference of exercise %d lacks the file %s", number, name)
			}
		}
	}
	one, err := reference.Files(1, "main")
	if err != nil {
		t.Fatalf("getting the reference of exercise 1: %v", err)
	}
	for name, text := range one {
		if want := "package main\n"; !strings.HasPrefix(string(text), want) {
			t.Errorf("exercise 1: %s starts with %.40q, want %q", name, text, want)
		}
		if strings.Contains(string(text), "advanceCommit() {\n") {
			t.Errorf("exercise 1: %s implements advanceCommit, which gives away a later exercise's solution", name)
		}
	}
	if _, ok := one["log.go"]; ok {
		t.Error("exercise 1 has log.go, want it only in later exercises")
	}
}

func TestExercise0HasNoReferenceFiles(t *testing.T) {
	if _, err := reference.Files(0, "main"); err == nil {
		t.Error(`Files(0, "main") succeeds, want an error`)
	}
}

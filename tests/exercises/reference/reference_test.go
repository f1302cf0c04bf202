package reference_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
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
	for seed := range uint64(20) {
		res, err := hunt.Run(code(), hunt.Scenario(o, seed+1))
		if err != nil {
			t.Fatalf("running seed %d: %v", seed+1, err)
		}
		if v, bad := res.First(); bad {
			t.Errorf("seed %d: got a violation of %s at %v, want none: %s", seed+1, v.Property, v.At, v.Text)
		}
	}
}

func TestTheReferencePassesTheCourse(t *testing.T) {
	slow.Test(t, "runs the whole course on the reference")
	for _, test := range append(suite.Tests(), suite.SnapshotTests()...) {
		if _, err := test.Run(code(), 1); err != nil {
			t.Errorf("the reference fails %s: %v", test.Name, err)
		}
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
		expect.Equal(t, "exercise 1: "+name+" starts with package main", strings.HasPrefix(string(text), "package main\n"), true)
		expect.Equal(t, "exercise 1: "+name+" implements advanceCommit", strings.Contains(string(text), "advanceCommit() {\n"), false)
	}
	if _, ok := one["log.go"]; ok {
		t.Error("exercise 1 has log.go, want it only in later exercises")
	}
	if _, err := reference.Files(0, "main"); err == nil {
		t.Error("Files succeeds for exercise 0, want an error")
	}
}

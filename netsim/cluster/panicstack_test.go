package cluster

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
)

// The report of a panic names a function of the machine, not its caller or a library function.
func TestMachineFunctionsAreRecognized(t *testing.T) {
	for name, want := range map[string]bool{
		"main.(*node).Step":                                       true,
		"main.(*table[go.shape.int]).put":                         true,
		module + "/tests/exercises/reference/node.agrees":         true,
		"course.example/labs/raft.(*node).Step":                   true,
		module + "/raft/core.(*Node).Step":                        true,
		module + "/tests/exercises/lab.watchedNode.Step":          false,
		module + "/netsim/cluster.(*World).stepRaft":              false,
		module + "/raft.(*Effects).SendAppendEntries":             false,
		"slices.Insert[go.shape.[]" + module + "/raft.ID,int]":    false,
		"runtime.gopanic":                                         false,
		"created by " + module + "/tests/exercises/lab.Supervise": false,
		"nonsense": false,
		"":         false,
	} {
		expect.Equal(t, fmt.Sprintf("OfMachine(%q)", name), OfMachine(name), want)
	}
}

func TestPlaceOmitsTheDirectoryAndThePackage(t *testing.T) {
	expect.Equal(t, "Place of a method at /x/y/node.go:12", Place(module+"/tests/exercises/wrong/program/01-election/a.(*node).stand", "/x/y/node.go", 12), "node.go:12, in (*node).stand")
}

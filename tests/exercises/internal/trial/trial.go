// Package trial tests the exercises themselves. The reference solution must get full points, and
// the skeleton none.
package trial

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

var seeds = flag.Int("seeds", slow.Count(1, 0), "the number of seeds for each test of an exercise; 0 uses the students' default")

// longTests are skipped unless slow tests are enabled, because they take longer than the rest combined.
var longTests = []string{"churn", "deterministic", "TestBasic", "TestUnreliableOneKey", "TestPersistConcurrentUnreliable"}

func options() lab.Options {
	// The grader and handout tests already run each exercise's hunt on the reference solution.
	o := lab.Options{Skip: []string{lab.HuntName}}
	if !slow.On() {
		o.Skip = append(o.Skip, longTests...)
	}
	for i := range *seeds {
		o.Seeds = append(o.Seeds, uint64(i+1))
	}
	return o
}

// Reference runs an exercise on the complete reference solution.
func Reference(t *testing.T, e lab.Exercise) {
	t.Helper()
	Own(t, e, cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()})
}

// Own runs an exercise on the given code, which must get full points.
func Own(t *testing.T, e lab.Exercise, code cluster.Code) {
	t.Helper()
	e.Run(course.Complete(code), options(), nil, func(res lab.Result) {
		if !res.Passed {
			t.Errorf("%s, seed %d: %s\n%s", res.Name, res.Seed, res.Reason, res.Scenario)
		}
	})
	for _, test := range e.Tests {
		if !slow.On() && slices.Contains(longTests, test.Name) {
			t.Run(test.Name, func(t *testing.T) { slow.Test(t, "plays long runs") }) // makes the skip visible
		}
	}
}

// Skeleton checks that an exercise's skeleton fails every test, each with a readable reason.
func Skeleton(t *testing.T, e lab.Exercise, code cluster.Code) {
	t.Helper()
	e.Run(course.Complete(code), lab.Options{Seeds: []uint64{1}}, nil, func(res lab.Result) {
		if res.Passed {
			t.Errorf("the skeleton passes %s", res.Name)
		}
		if !res.Passed && (strings.TrimSpace(res.Reason) == "" || strings.Contains(res.Reason, "runtime error")) {
			t.Errorf("%s does not say what is missing: %q", res.Name, res.Reason)
		}
	})
}

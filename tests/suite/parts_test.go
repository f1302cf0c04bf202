package suite

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/builtin"
)

var ours = builtin.Code()

func mustFind(t *testing.T, name string) Test {
	t.Helper()
	test, found := Named(name)
	if !found {
		t.Fatalf("the suites have no test named %s", name)
	}
	return test
}

// printed returns what Judge prints for parts that passed, without the statistics.
func printed(passed []part) []string {
	var b strings.Builder
	for i := range passed {
		passed[i].print(&b, "")
	}
	var lines []string
	for line := range strings.Lines(b.String()) {
		line, _, _ = strings.Cut(strings.TrimSuffix(line, "\n"), " -- ")
		lines = append(lines, line)
	}
	return lines
}

func TestOnePartitionPrintsAPassForEachOfItsParts(t *testing.T) {
	test := mustFind(t, "TestOnePartition")
	res, passed, err := test.run(ours, 1)
	if err != nil {
		t.Fatalf("running %s on our Raft: %v", test.Name, err)
	}
	want := []string{
		"Test: Progress in majority ...", "  ... Passed",
		"Test: No progress in minority ...", "  ... Passed",
		"Test: Completion after heal ...", "  ... Passed",
	}
	if got := printed(passed); !slices.Equal(got, want) {
		t.Errorf("TestOnePartition printed %q, want %q", got, want)
	}
	var sum Result
	for _, p := range passed {
		sum.Virtual += p.virtual
		sum.Operations += p.operations
		sum.Messages += p.messages
		sum.Elections += p.elections
	}
	expect.Equal(t, "the sum of the parts' virtual time", sum.Virtual, res.Virtual)
	expect.Equal(t, "the sum of the parts' operations", sum.Operations, res.Operations)
	expect.Equal(t, "the sum of the parts' messages", sum.Messages, res.Messages)
	expect.Equal(t, "the sum of the parts' elections", sum.Elections, res.Elections)
}

func TestAFailureNamesItsPart(t *testing.T) {
	test := mustFind(t, "TestOnePartition")
	test.Without = []string{"reads-through-log"}
	_, passed, err := test.run(ours, 1)
	var failure *Failure
	if !errors.As(err, &failure) {
		t.Fatalf("without reads-through-log: got the error %v (%[1]T), want a *Failure", err)
	}
	expect.Contains(t, "the failure without reads-through-log", err.Error(), ": No progress in minority: ")
	if got, want := printed(passed), []string{"Test: Progress in majority ...", "  ... Passed"}; !slices.Equal(got, want) {
		t.Errorf("before the failure it printed %q, want %q", got, want)
	}
}

// Each of the other tests of the course prints one scenario line.
func TestEachTestPrintsTheCoursesTitleLine(t *testing.T) {
	want := map[string]string{
		"TestBasic":                       "Test: One client ...",
		"TestConcurrent":                  "Test: concurrent clients ...",
		"TestUnreliable":                  "Test: unreliable ...",
		"TestUnreliableOneKey":            "Test: Concurrent Append to same key, unreliable ...",
		"TestManyPartitionsOneClient":     "Test: many partitions ...",
		"TestManyPartitionsManyClients":   "Test: many partitions, many clients ...",
		"TestPersistOneClient":            "Test: persistence with one client ...",
		"TestPersistConcurrent":           "Test: persistence with concurrent clients ...",
		"TestPersistConcurrentUnreliable": "Test: persistence with concurrent clients, unreliable ...",
		"TestPersistPartition":            "Test: persistence with concurrent clients and repartitioning servers...",
		"TestPersistPartitionUnreliable":  "Test: persistence with concurrent clients and repartitioning servers, unreliable...",
	}
	for _, test := range Tests() {
		if test.Name == "TestOnePartition" {
			continue
		}
		if got := titleLine(test.What); got != want[test.Name] {
			t.Errorf("%s prints %q, want %q", test.Name, got, want[test.Name])
		}
	}
	test := mustFind(t, "TestUnreliableOneKey")
	_, passed, err := test.run(ours, 1)
	if err != nil {
		t.Fatalf("running %s on our Raft: %v", test.Name, err)
	}
	expect.DeepEqual(t, "the output of "+test.Name, printed(passed), []string{want[test.Name], "  ... Passed"})
}

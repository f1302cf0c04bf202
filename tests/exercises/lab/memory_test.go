package lab

import (
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestThreeWorkersAtTheMemoryLimitEndAnExercise(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}
	e := Exercise{Tests: []Test{{Name: "a"}, {Name: "b"}, {Name: "c"}, {Name: "d"}}}
	p := Process{Program: self, Args: []string{"hang"}, Limits: Limits{Memory: 1 << 20}}
	results, err := Supervise(t.Context(), &e, p, Options{})
	if err != nil {
		t.Fatalf("supervising workers with 1 MB of memory: %v", err)
	}

	if len(results) != len(e.Tests) {
		t.Fatalf("got the results %+v, want one for each of the %d tests", results, len(e.Tests))
	}
	for _, res := range results {
		expect.Equal(t, "the limit that test "+res.Name+" exceeded", res.Limit, memoryLimit)
		if want := "more than 1 MB of memory"; !strings.HasSuffix(res.Reason, want) {
			t.Errorf("test %s: got the reason %q, want the suffix %q", res.Name, res.Reason, want)
		}
		if abandoned := strings.HasPrefix(res.Reason, "this test was not run"); abandoned != (res.Name == "d") {
			t.Errorf(`test %s: got the reason %q, want the prefix "this test was not run" for the fourth test, d, and no other`, res.Name, res.Reason)
		}
		var line strings.Builder
		PrintLine(&line, &res)
		if saysSo := strings.Contains(line.String(), "was not run"); saysSo != (res.Name == "d") {
			t.Errorf(`test %s: PrintLine wrote %q, want "was not run" for the fourth test, d, and no other`, res.Name, &line)
		}
	}
}

func TestAnEarlyStopNamesTheTestsThatWereNotRun(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}
	e := Exercise{Tests: []Test{{Name: "a"}, {Name: "b"}, {Name: "c"}, {Name: "d"}}}
	p := Process{Program: self, Args: []string{"hang"}, Limits: Limits{Memory: 1 << 20}, StopEarly: true}
	results, err := Supervise(t.Context(), &e, p, Options{})
	if err != nil {
		t.Fatalf("supervising workers with 1 MB of memory: %v", err)
	}

	if !expect.Len(t, "results of the tests a to d", results, len(e.Tests)) {
		return
	}
	var got strings.Builder
	PrintNotRun(&got, results[:2])
	expect.Equal(t, "PrintNotRun for a and b, which ran into the memory limit", got.String(), "")
	got.Reset()
	PrintNotRun(&got, results)
	expect.Equal(t, "PrintNotRun for a to d", got.String(), "Not run, because earlier tests hit a time or memory limit: c, d.\n")
}

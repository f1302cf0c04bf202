package lab

import (
	"os"
	"strings"
	"testing"
)

func TestThreeWorkersAtTheMemoryLimitEndAnExercise(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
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
		if res.Limit != memoryLimit || !strings.HasSuffix(res.Reason, "more than 1 MB of memory") {
			t.Errorf("got the result %+v, want a failure at the memory limit of 1 MB", res)
		}
		if abandoned := strings.HasPrefix(res.Reason, "this test was not run"); abandoned != (res.Name == "d") {
			t.Errorf("test %s: got the reason %q, want only that of test d to say that it was not run", res.Name, res.Reason)
		}
		var line strings.Builder
		PrintLine(&line, &res)
		if saysSo := strings.Contains(line.String(), "was not run"); saysSo != (res.Name == "d") {
			t.Errorf("%s has the line %q, want only that of d to say that it was not run", res.Name, &line)
		}
	}
}

func TestAnEarlyStopNamesTheTestsThatWereNotRun(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	e := Exercise{Tests: []Test{{Name: "a"}, {Name: "b"}, {Name: "c"}, {Name: "d"}}}
	p := Process{Program: self, Args: []string{"hang"}, Limits: Limits{Memory: 1 << 20}, StopEarly: true}
	results, err := Supervise(t.Context(), &e, p, Options{})
	if err != nil {
		t.Fatalf("supervising workers with 1 MB of memory: %v", err)
	}

	var got strings.Builder
	PrintNotRun(&got, results[:2])
	PrintNotRun(&got, results)
	if want := "Not run, because earlier tests hit a time or memory limit: c, d.\n"; got.String() != want {
		t.Errorf("PrintNotRun wrote %q, want %q", &got, want)
	}
}

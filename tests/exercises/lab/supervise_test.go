package lab

import (
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/tests/builtin"
)

// As a worker, this program does what its first argument says.
func TestMain(m *testing.M) {
	if i := slices.Index(os.Args, "--"+FlagReport); i >= 0 {
		if err := work(os.Args[1], os.Args[i:]); err != nil {
			panic(err)
		}
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// shortLimit is a time limit that a test can wait for. A worker without work stays far below it.
const shortLimit = 300 * time.Millisecond

// pause stops this process for some time. It is nil on a system without signals.
var pause func(time.Duration) error

func work(behaviour string, args []string) error {
	value := func(flag string) string { return args[slices.Index(args, "--"+flag)+1] }
	switch behaviour {
	case "hang":
		select {}
	case "begin": // and run no test
		return os.WriteFile(value(FlagReport), nil, 0o600)
	}

	patience, err := time.ParseDuration(value(FlagPatience))
	if err != nil {
		return err
	}
	w := Worker{Report: value(FlagReport), Token: value(FlagToken), Patience: patience}
	return w.Run(misbehaving(behaviour), builtin.Code(), Options{Only: strings.Split(value(FlagTests), ",")})
}

// misbehaving returns an exercise with three tests, of which the second loops, blocks or is paused.
func misbehaving(behaviour string) *Exercise {
	pass := func(*Run) error { return nil }
	misbehave := func(*Run) error {
		switch behaviour {
		case "loop":
			for {
				runtime.Gosched()
			}
		case "block":
			select {}
		}
		return pause(2 * shortLimit)
	}
	return &Exercise{Tests: []Test{
		{Name: "before", Points: 1, Seeds: 1, Play: pass},
		{Name: "during", Points: 2, Seeds: 1, Play: misbehave},
		{Name: "after", Points: 4, Seeds: 1, Play: pass},
	}}
}

// supervised returns the results of a misbehaving exercise.
func supervised(t *testing.T, behaviour string, p Process) []Result {
	t.Helper()
	t.Setenv("GORACE", "atexit_sleep_ms=0")
	var err error
	if p.Program, err = os.Executable(); err != nil {
		t.Fatal(err)
	}
	p.Args = []string{behaviour}
	results, err := Supervise(t.Context(), misbehaving(behaviour), p, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return results
}

func TestALoopAndABlockedTestLoseOnlyTheirPoints(t *testing.T) {
	slow.Test(t, "waits for a time limit")
	for _, behaviour := range []string{"loop", "block"} {
		results := supervised(t, behaviour, Process{Limits: Limits{Patience: shortLimit}})
		got := results[1]
		if got.Limit != timeLimit || got.NotGraded != 0 || !strings.Contains(got.Reason, "did not finish within 300ms") {
			t.Errorf("%s: got %+v, want the time limit", behaviour, got)
		}
		if points, _ := Sum(results); points != 5 {
			t.Errorf("%s: got %d points, want 5", behaviour, points)
		}
	}
}

func TestTheLimitOfAnExerciseEndsAllItsTests(t *testing.T) {
	slow.Test(t, "waits for a time limit")
	results := supervised(t, "block", Process{Limits: Limits{Time: shortLimit}})
	for _, got := range results[1:] {
		if got.Limit != timeLimit || got.NotGraded != 0 || !strings.Contains(got.Reason, "longer than 300ms in total") {
			t.Errorf("got %+v, want the limit of the exercise", got)
		}
	}
}

func TestTheClockAloneCostsNoPoints(t *testing.T) {
	for _, limit := range []time.Duration{1, 50 * time.Millisecond} { // before and after the start of the process
		for _, got := range supervised(t, "block", Process{clockLimit: limit})[1:] {
			if got.NotGraded != got.Of || got.Limit != "" || !strings.Contains(got.Reason, "run them again") {
				t.Errorf("%v: got %+v, want a test that could not be graded", limit, got)
			}
		}
	}
}

// The time limit of a test does not include the start of the process.
func TestASlowStartIsNoTestThatHangs(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	e := Exercise{Name: "00-none", Tests: []Test{{Name: "one", Points: 1}}}
	for _, c := range []struct {
		what   string
		limits Limits
		want   string
	}{
		{"begin", Limits{Patience: time.Nanosecond}, "it exited with status 0 before the tests were done"},
		{"hang", Limits{Start: time.Nanosecond}, "did not reach its first test within 1ns"},
	} {
		results, err := Supervise(t.Context(), &e, Process{Program: self, Args: []string{c.what}, Limits: c.limits}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(results[0].Reason, c.want) {
			t.Errorf("%+v: %s; want %q", c.limits, results[0].Reason, c.want)
		}
	}
}

func TestAnExitCostsOnlyItsOwnTest(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("GORACE", "atexit_sleep_ms=0")
	var e Exercise
	for name := range strings.FieldsSeq("a b c d e") {
		e.Tests = append(e.Tests, Test{Name: name, Points: 1})
	}

	processes := 0
	p := Process{Program: self, Args: []string{"begin"}, Ended: func(*os.ProcessState) { processes++ }}
	if _, err := Supervise(t.Context(), &e, p, Options{}); err != nil {
		t.Fatal(err)
	}
	if processes != len(e.Tests) {
		t.Errorf("got %d processes, want one for each of the %d tests", processes, len(e.Tests))
	}
}

// A result from a process counts only if it is plausible.
func TestAReportIsNotBelievedBlindly(t *testing.T) {
	s := supervisor{exercise: &Exercise{Tests: []Test{{Name: "one", What: "it leads", Section: "§5.2", Points: 3}}}}
	for _, c := range []struct {
		r  Result
		ok bool
	}{
		{Result{Name: "one", Points: 3, Of: 1000, Passed: true, What: "ha"}, true},
		{Result{Name: "one", Points: 0, Reason: "s1 leads"}, true},
		{Result{Name: "one", Points: 2}, true},
		{Result{Name: "one", Points: 4, Of: 4, Passed: true}, false},
		{Result{Name: "one", Points: -1}, false},
		{Result{Name: "one", Points: 0, Passed: true}, false},
		{Result{Name: "one", Points: 3}, false},
		{Result{Name: "two", Points: 0}, false},
	} {
		r, ok := s.validate(&c.r)
		if ok != c.ok || ok && (r.Of != 3 || r.What != "it leads" || r.Section != "§5.2" || r.Points != c.r.Points) {
			t.Errorf("%+v is taken as %+v, %t", c.r, r, ok)
		}
	}
}

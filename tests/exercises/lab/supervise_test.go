package lab

import (
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/host/studentcode"
	"raftarium/internal/testutil/expect"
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
	if behaviour == "show arguments" {
		return w.Run(showingArguments, builtin.Code(), Options{})
	}
	return w.Run(misbehaving(behaviour), builtin.Code(), Options{Only: strings.Split(value(FlagTests), ",")})
}

// misbehaving returns an exercise with three tests, of which the second loops, blocks, calls Goexit or is paused.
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
		case "goexit":
			runtime.Goexit()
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
		t.Fatalf("finding the test binary: %v", err)
	}
	p.Args = []string{behaviour}
	results, err := Supervise(t.Context(), misbehaving(behaviour), p, Options{})
	if err != nil {
		t.Fatalf("supervising a worker with the behaviour %q: %v", behaviour, err)
	}
	return results
}

// showingArguments has one test, which fails with its process's arguments, environment and input as the reason.
var showingArguments = &Exercise{Tests: []Test{{
	Name: "show", Points: 1, Seeds: 1,
	Play: func(*Run) error {
		input, _ := io.ReadAll(os.Stdin)
		return fmt.Errorf("the arguments are %q, the environment is %q, and the input is %q", os.Args, os.Environ(), input)
	},
}}}

// Other users can list a process's arguments, as with ps, and a student's code can read the rest.
func TestAWorkerSeesNeitherTheSeedsNorAHiddenEnvironment(t *testing.T) {
	const secret = 918273645546372819
	t.Setenv("TEACHERS_TOKEN", "swordfish")
	program, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}

	p := Process{Program: program, Args: []string{"show arguments"}}
	results, err := Supervise(studentcode.Graded(t.Context()), showingArguments, p, Options{Seeds: []uint64{secret}})
	if err != nil {
		t.Fatalf("supervising the worker: %v", err)
	}

	got := results[0]
	expect.Equal(t, "the seed that the worker used", got.Seed, secret)
	expect.Contains(t, "the test's failure", got.Reason, "--"+FlagReport, "GOMAXPROCS=2", "the input is")
	for _, private := range []string{fmt.Sprint(uint64(secret)), "swordfish"} {
		if strings.Contains(got.Reason, private) {
			t.Errorf("%s, want them without %s", got.Reason, private)
		}
	}
}

func TestAStudentsOwnWorkerSeesTheirDebugSwitch(t *testing.T) {
	t.Setenv("DEBUG", "1")
	program, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}

	results, err := Supervise(t.Context(), showingArguments, Process{Program: program, Args: []string{"show arguments"}}, Options{})
	if err != nil {
		t.Fatalf("supervising the worker: %v", err)
	}
	expect.Contains(t, "the worker's report", results[0].Reason, "DEBUG=1")
}

func TestALoopAndABlockedTestLoseOnlyTheirPoints(t *testing.T) {
	slow.Test(t, "waits for a time limit")
	for _, behaviour := range []string{"loop", "block"} {
		t.Run(behaviour, func(t *testing.T) {
			results := supervised(t, behaviour, Process{Limits: Limits{Patience: shortLimit}})
			got := results[1]
			expect.Equal(t, "the limit that the stuck test exceeded", got.Limit, timeLimit)
			expect.Equal(t, "the stuck test's ungraded points", got.NotGraded, 0)
			expect.Contains(t, "the stuck test's failure", got.Reason, "did not finish within 300ms")
			if points, _ := Sum(results); points != 5 {
				t.Errorf("got %d points, want the 5 of the two other tests", points)
			}
		})
	}
}

func TestGoexitFailsOnlyItsOwnTest(t *testing.T) {
	results := supervised(t, "goexit", Process{})
	got := results[1]
	expect.Contains(t, "the test's failure", got.Reason, "runtime.Goexit (supervise_test.go:")
	expect.Equal(t, "the limit that the test exceeded", got.Limit, "")
	expect.Equal(t, "the test's ungraded points", got.NotGraded, 0)
	points, _ := Sum(results)
	expect.Equal(t, "the points of the two other tests", points, 5)
}

func TestTheLimitOfAnExerciseEndsAllItsTests(t *testing.T) {
	slow.Test(t, "waits for a time limit")
	results := supervised(t, "block", Process{Limits: Limits{Time: shortLimit}})
	for _, got := range results[1:] {
		expect.Equal(t, "the test "+got.Name+" the hang: the exceeded limit", got.Limit, timeLimit)
		expect.Equal(t, "the test "+got.Name+" the hang: ungraded points", got.NotGraded, 0)
		expect.Contains(t, "the test "+got.Name+" the hang: reason", got.Reason, "longer than 300ms in total")
	}
}

func TestTheWallClockLimitLeavesTestsUngraded(t *testing.T) {
	for _, limit := range []time.Duration{1, 50 * time.Millisecond} { // before and after the start of the process
		for _, got := range supervised(t, "block", Process{clockLimit: limit})[1:] {
			what := fmt.Sprintf("clock limit %v, the test %s the hang", limit, got.Name)
			expect.Equal(t, what+": ungraded points", got.NotGraded, got.Of)
			expect.Equal(t, what+": the limit blamed on the student", got.Limit, "")
			expect.Contains(t, what+": reason", got.Reason, "run them again")
		}
	}
}

// The time limit of a test does not include the start of the process.
func TestTheStartOfAWorkerHasItsOwnTimeLimit(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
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
			t.Fatalf("supervising a worker with the behaviour %q: %v", c.what, err)
		}
		if !strings.Contains(results[0].Reason, c.want) {
			t.Errorf("with the worker behaviour %q and the limits %+v, got the reason %q, want %q in it", c.what, c.limits, results[0].Reason, c.want)
		}
	}
}

func TestAnExitCostsOnlyItsOwnTest(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}
	t.Setenv("GORACE", "atexit_sleep_ms=0")
	var e Exercise
	for name := range strings.FieldsSeq("a b c d e") {
		e.Tests = append(e.Tests, Test{Name: name, Points: 1})
	}

	processes := 0
	p := Process{Program: self, Args: []string{"begin"}, Ended: func(*os.ProcessState) { processes++ }}
	if _, err := Supervise(t.Context(), &e, p, Options{}); err != nil {
		t.Fatalf("supervising workers that exit at once: %v", err)
	}
	if processes != len(e.Tests) {
		t.Errorf("with workers that exit at once, got %d worker processes, want one for each of the %d tests", processes, len(e.Tests))
	}
}

// A result from a process counts only if it is plausible.
func TestImplausibleResultsOfAWorkerAreRejected(t *testing.T) {
	s := supervisor{exercise: &Exercise{Tests: []Test{{Name: "one", What: "it leads", Section: "§5.2", Points: 3}}}}
	for _, c := range []struct {
		name string
		r    Result
		ok   bool
	}{
		{"forged maximum and description", Result{Name: "one", Points: 3, Of: 1000, Passed: true, What: "ha"}, true},
		{"failure", Result{Name: "one", Points: 0, Reason: "s1 leads"}, true},
		{"partial points", Result{Name: "one", Points: 2}, true},
		{"too many points", Result{Name: "one", Points: 4, Of: 4, Passed: true}, false},
		{"negative points", Result{Name: "one", Points: -1}, false},
		{"pass without points", Result{Name: "one", Points: 0, Passed: true}, false},
		{"failure with all points", Result{Name: "one", Points: 3}, false},
		{"unknown test", Result{Name: "two", Points: 0}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, ok := s.validate(&c.r)
			expect.Equal(t, "the supervisor accepts this result for a 3-point test", ok, c.ok)
			if ok {
				expect.Equal(t, "Of, which must come from the exercise", r.Of, 3)
				expect.Equal(t, "What, which must come from the exercise", r.What, "it leads")
				expect.Equal(t, "Section, which must come from the exercise", r.Section, "§5.2")
				expect.Equal(t, "Points, which must come from the worker", r.Points, c.r.Points)
			}
		})
	}
}

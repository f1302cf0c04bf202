package lab

import (
	"os"
	"strings"
	"testing"
	"time"
)

// As a worker, this program starts and has no tests, or hangs before its tests.
func TestMain(m *testing.M) {
	if report := argument(FlagReport); report != "" {
		if os.Args[1] == "hang" {
			select {}
		}
		if err := os.WriteFile(report, nil, 0o600); err != nil {
			panic(err)
		}
		os.Exit(0)
	}
	os.Exit(m.Run())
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
		{"begin", Limits{Patience: time.Nanosecond}, "it exited with status 0, before the tests were done"},
		{"hang", Limits{Start: time.Nanosecond}, "it did not begin with the tests within 1ns by the clock"},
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
	s := supervisor{e: &Exercise{Tests: []Test{{Name: "one", What: "it leads", Section: "§5.2", Points: 3}}}}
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
		r, ok := s.sound(&c.r)
		if ok != c.ok || ok && (r.Of != 3 || r.What != "it leads" || r.Section != "§5.2" || r.Points != c.r.Points) {
			t.Errorf("%+v is taken as %+v, %t", c.r, r, ok)
		}
	}
}

package lab

import (
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

// Result is the result of a test.
type Result struct {
	Name    string `json:"name"`
	What    string `json:"what"`
	Section string `json:"section,omitempty"`
	// Points is the number of points. A failed test has only its Credit, and those of a [Finding].
	Points int  `json:"points"`
	Of     int  `json:"of"`
	Passed bool `json:"passed"`
	// Credit is the part of Points that a failed test gets for the checks of the steps.
	Credit int `json:"credit,omitempty"`
	// BlockedBy is the name of another failed test, if this one fails only for that reason.
	BlockedBy string `json:"-"`
	// Reason is the reason of a failure, as a sentence.
	Reason string `json:"reason,omitempty"`
	// Property is the violated guarantee. It is "" if only the test itself detects the failure.
	Property check.Property `json:"property,omitempty"`
	// Directed reports that the test saw a single step break a rule, and not only a later consequence.
	Directed bool `json:"directed,omitempty"`
	// Limit is "time" or "memory" if that limit has cost the points, and otherwise "".
	Limit string `json:"limit,omitempty"`
	// SlowPrints reports that the code was printing or formatting text when it reached the time limit.
	SlowPrints bool `json:"slow_prints,omitempty"`
	// Seed is the lowest seed with a failure.
	Seed uint64 `json:"seed,omitempty"`
	// Replay is the command that shows the failure in the visualizer.
	Replay string `json:"replay,omitempty"`
	// Scenario is the failing run. It is reduced as far as possible in a short time, or complete if
	// only the test itself can detect the failure. A comment in it has the message of the test. At is
	// the time of the failure, as a value for --at.
	Scenario string `json:"scenario,omitempty"`
	At       string `json:"at,omitempty"`
	// Violation is the number of the failure among the violations of Scenario, from 1. It is 0 if
	// only the test detects the failure.
	Violation int `json:"violation,omitempty"`
	// Link opens the failure in the page of the student's program. It is "" if it would be too long.
	Link string `json:"link,omitempty"`
	// Small describes the failure in the reduced scenario if its time or its servers differ from
	// those in Reason. Otherwise it is "".
	Small string `json:"small,omitempty"`
	// Pictures shows the violation, in a program with the build tag pictures.
	Pictures failure.Pictures `json:"pictures,omitzero"`
	// Drawn names the files of the pictures, one on each line.
	Drawn string `json:"-"`
	// NotGraded equals Of if the test could not be graded, and is otherwise 0. These points are neither
	// reached nor lost.
	NotGraded int `json:"not_graded,omitempty"`

	report  *details // nil if Reason says all
	notRun  bool     // the supervisor has abandoned the exercise before this test
	starved bool     // it has got too little processor time; for a check, NotGraded cannot say that
}

// details is the report of a failure without its commands. A worker sends it to its supervisor.
type details struct {
	failure.Report
	// Passages has the last turns of the machine that the facts are about.
	Passages []passage
	// RuleExercise and RuleStep are the results of [Result.RuleStep].
	RuleExercise, RuleStep int
}

// with returns the report with some of the passages below its facts.
func (d *details) with(passages []passage) failure.Report {
	report := d.Report
	report.Facts = slices.Concat(report.Facts, slices.Concat(passages...))
	return report
}

// RuleStep returns the exercise and the step that teach the broken rule, for a test that checks the rules of several
// steps. It returns zeros if the failure names no step.
func (res *Result) RuleStep() (exercise, step int) {
	if res.report == nil {
		return 0, 0
	}
	return res.report.RuleExercise, res.report.RuleStep
}

// addFinding gives a result the points of a finding, and its run if it has one.
func (res *Result) addFinding(f *Finding) {
	res.Points = f.Points
	res.Seed = 0
	if f.Scenario == nil {
		return
	}
	res.Seed = f.Scenario.Config.Seed
	var text strings.Builder
	if _, err := f.Scenario.WriteTo(&text); err != nil {
		return
	}
	res.Scenario = text.String()
	res.At = f.At
	at, _ := time.ParseDuration(f.At) // a finding without a time opens at the start
	res.Link = failure.Link(link.Start{Scenario: res.Scenario, At: at})
}

// Finding is an error of a test that judges something other than its own run. It may still give
// some points, and may have its own scenario.
type Finding struct {
	Points   int // fewer than the points of the test
	Reason   string
	Scenario *script.Scenario // nil for none
	At       string           // the time of the failure, as a value for --at
}

// Error returns the reason.
func (f *Finding) Error() string { return f.Reason }

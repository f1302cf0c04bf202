package lab

import (
	"slices"
	"strings"
	"time"

	"raftarium/internal/failure"
	"raftarium/internal/format/failedtest"
	"raftarium/internal/format/link"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Result holds a test's score and the details of any failure.
type Result struct {
	Name    string `json:"name"`
	What    string `json:"what"`
	Section string `json:"section,omitempty"`
	// Points is the score, out of Of. A failed test earns only its Credit and any points from a [Finding].
	Points int  `json:"points"`
	Of     int  `json:"of"`
	Passed bool `json:"passed"`
	// Credit is the part of Points awarded to a failed test as partial credit; see [Exercise.Award].
	Credit int `json:"credit,omitempty"`
	// BlockedBy names another test if its failure is the only reason this one failed.
	BlockedBy string `json:"-"`
	// Reason explains why the test failed.
	Reason string `json:"reason,omitempty"`
	// Property is the violated guarantee, or "" if the failure isn't a violation.
	Property check.Property `json:"property,omitempty"`
	// Directed is set if the test caught the very step that broke a rule, rather than a later consequence.
	Directed bool `json:"directed,omitempty"`
	// Limit is "time" or "memory" if that limit caused the failure, and "" otherwise.
	Limit string `json:"limit,omitempty"`
	// SlowPrints reports that the code was printing or formatting text when it reached the time limit.
	SlowPrints bool `json:"slow_prints,omitempty"`
	// Seed is the first seed that failed.
	Seed uint64 `json:"seed,omitempty"`
	// Replay is the command that shows the failure in the visualizer.
	Replay string `json:"replay,omitempty"`
	// Scenario is the failing run, with the test's message in a comment. It's reduced as far as a short search allows,
	// or left whole if only the test itself can detect the failure. At is the time of the failure, formatted for --at.
	Scenario string `json:"scenario,omitempty"`
	At       string `json:"at,omitempty"`
	// Violation is the failure's 1-based position among Scenario's violations, or 0 if only the test detects it.
	Violation int `json:"violation,omitempty"`
	// Link opens the failure on the page that the student's program serves. It's empty if it would be too long.
	Link string `json:"link,omitempty"`
	// Small describes the failure in the reduced scenario, if its time or servers differ from those in Reason.
	Small string `json:"small,omitempty"`
	// Pictures holds figures of the violation, if the program was built with the pictures tag.
	Pictures failure.Pictures `json:"pictures,omitzero"`
	// Drawn lists the files that Pictures was saved to, one per line.
	Drawn string `json:"-"`
	// NotGraded equals Of if the test couldn't be graded, and 0 otherwise. These points are neither earned nor lost.
	NotGraded int `json:"not_graded,omitempty"`

	report  *details // nil if there's nothing to add to Reason
	notRun  bool     // the supervisor gave up before reaching this test
	starved bool     // got too little CPU time; NotGraded can't express this for a zero-point check
}

// details is a failure report without its commands, as sent from worker to supervisor.
type details struct {
	failure.TestReport
	// Passages shows the failing machine's last turns.
	Passages []passage
	// RuleExercise and RuleStep are the results of [Result.RuleStep].
	RuleExercise, RuleStep int
}

// withPassages returns the report with passages appended to its facts.
func (d *details) withPassages(passages []passage) failure.TestReport {
	report := d.TestReport
	report.Facts = slices.Concat(report.Facts, slices.Concat(passages...))
	return report
}

// RuleStep returns the exercise and step that teach the broken rule, for tests that cover several steps. It returns
// zeros if the failure doesn't name a step.
func (res *Result) RuleStep() (exercise, step int) {
	if res.report == nil {
		return 0, 0
	}
	return res.report.RuleExercise, res.report.RuleStep
}

// shortenTexts cuts the texts that can quote the student's code, such as the message of a panic.
func (res *Result) shortenTexts() {
	texts := []*string{&res.Reason, &res.Small}
	if d := res.report; d != nil {
		texts = append(texts, &d.Text, &d.Conclusion, &d.Hint)
		for _, facts := range append([]passage{d.Facts}, d.Passages...) {
			for i := range facts {
				texts = append(texts, &facts[i].Text)
			}
		}
	}
	for _, text := range texts {
		*text = failedtest.Excerpt(*text)
	}
}

// addFinding copies f's points, and its scenario if any, into res.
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

// Finding is the error returned by a test that grades something other than its own run. It can award partial points and
// supply its own scenario.
type Finding struct {
	Points   int // less than the test's maximum
	Reason   string
	Scenario *script.Scenario // optional
	At       string           // time of the failure, formatted for --at
}

// Error returns the reason.
func (f *Finding) Error() string { return f.Reason }

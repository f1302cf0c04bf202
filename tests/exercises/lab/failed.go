package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/internal/conformance/repeat"
	"raftarium/internal/failure"
	"raftarium/internal/format/failedtest"
	"raftarium/internal/format/link"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/internal/driver"
)

// failedTest diagnoses, reduces and reports a test's failure on one seed.
type failedTest struct {
	err      error
	exercise *Exercise
	code     cluster.Code
	standIn  string           // see outcome
	session  *cluster.Session // the failed run; replays never modify it
	rules    rules            // shared by session and its replays

	// The typed errors found in err's chain. Any may be nil.
	violation *violation
	timeout   *timeoutError
	timed     *timedError
	unsound   *repeat.Fault
	finding   *Finding
	probe     *spy.Failure

	// scenario reproduces the run, and at is the time of its failure.
	scenario *script.Scenario
	at       time.Duration
	reduced  bool // scenario is a reduced version of the test's run

	// cause, if set, describes a mistake that made the test fail but isn't what it tests. If causeOnly is set, the
	// test's own error would be misleading and is omitted.
	cause     string
	causeOnly bool
	// advice holds optional remarks about the student's files and the run.
	advice string
}

// newFailedTest unpacks an outcome, which must have an error and a session.
func newFailedTest(e *Exercise, end *outcome) *failedTest {
	err := end.err
	f := &failedTest{err: err, exercise: e, code: end.code, standIn: end.standIn, session: end.session, rules: end.monitor.rules}
	f.violation = violationOf(err)
	f.timeout, _ = errors.AsType[*timeoutError](err)
	f.timed, _ = errors.AsType[*timedError](err)
	f.unsound, _ = errors.AsType[*repeat.Fault](err)
	f.finding, _ = errors.AsType[*Finding](err)
	f.probe, _ = errors.AsType[*spy.Failure](err)

	f.scenario = driver.Run{Session: end.session}.Recorded()
	f.at = end.session.Now().Duration()
	if course, ok := errors.AsType[*suiteFailure](err); ok { // it has its own run, in which all properties count
		f.session = course.session
		f.rules.judged = check.Properties()
		f.scenario = course.Scenario
		f.at = course.Scenario.Config.For
	}
	if f.violation != nil {
		f.at = f.violation.At.Duration()
	} else if f.timed != nil {
		f.at = f.timed.at // the run continues briefly after a Tap listener reports a failure
	}
	return f
}

// property returns the violated property, or "" if the failure isn't a violation.
func (f *failedTest) property() check.Property {
	if f.violation == nil {
		return ""
	}
	return f.violation.Property
}

// diagnose sets the cause and advice by searching the student's files and replaying the run.
func (f *failedTest) diagnose(sources []string) {
	if f.unsound != nil {
		f.advice = Suspects(sources, f.unsound.Symptom)
	} else {
		f.advice = Forbidden(sources)
	}
	if f.standIn != "" {
		note := fmt.Sprintf("This run uses the course's simple %s instead of yours, so your program can't replay the run", f.standIn)
		f.advice = joinSentences(f.advice, note)
	}
	if f.finding != nil { // findings aren't about machines
		return
	}

	if slip := f.slip(sources); slip != "" {
		f.cause = slip
		f.causeOnly = true
	} else if f.mayDependOnInspect() {
		f.cause, f.causeOnly = inspectFault(f.code, f.scenario)
	}
}

// slip describes a Go mistake that explains the failure, or returns "". See slips.go.
func (f *failedTest) slip(sources []string) string {
	if found := valueReceivers(sources); found != "" {
		return found
	}
	if found := missingIndex(f.code, f.scenario); found != "" {
		return found
	}
	if f.probe != nil { // a probe's events aren't in the scenario
		return missingIndex(f.code, firstEntries(f.exercise))
	}
	return ""
}

// mayDependOnInspect reports whether an incomplete Inspect could have caused the failure. The checkers look at effects,
// but the exactly-once checker also compares each server's keys.
func (f *failedTest) mayDependOnInspect() bool {
	if f.violation != nil {
		return f.violation.Property == check.ExactlyOnce
	}
	return f.unsound == nil
}

// reason returns the text for [Result.Reason].
func (f *failedTest) reason() string {
	found := joinSentences(f.err.Error(), f.advice)
	switch {
	case f.cause == "":
		return found
	case f.causeOnly:
		return f.cause
	}
	return f.cause + ". Until you do, the test reports: " + found
}

// criterion returns the check that a reduced run must satisfy. It returns nil unless the failure is a violation or a
// missed [goal], because only the test itself can detect the other kinds.
func (f *failedTest) criterion() criterion {
	if f.violation != nil {
		return sameViolation(f.violation.Property)
	}
	if f.timeout != nil && f.timeout.goal != nil {
		return sameMissedGoal(f.timeout, f.scenario, viewOf(f.session))
	}
	return nil
}

// reduce tries to replace the scenario with a smaller one that fails the same way.
func (f *failedTest) reduce(effort *hunt.Effort) {
	failsAlike := f.criterion()
	if failsAlike == nil {
		return
	}

	judge := func(sc *script.Scenario) (netsim.Time, uint64, bool) {
		r, err := openReplay(f.code, f.rules, sc)
		if err != nil {
			return 0, 0, false
		}
		at, ok := failsAlike(r)
		return at, uint64(r.session.Events()), ok
	}
	small, at := reduceScenario(f.scenario, judge, effort)
	if small == nil {
		return
	}

	f.scenario = small
	f.at = at
	f.reduced = true
}

// reducedViolation returns the text for [Result.Small]: the reduced run's violation if its message differs from the
// original's, and "" otherwise.
func (f *failedTest) reducedViolation() string {
	whole, ok := errors.AsType[*violation](f.err) // unlike f.violation, this excludes Course tests
	if !ok || !f.reduced {
		return ""
	}
	if small, _ := f.scenarioViolation(); small != nil && small.Error() != whole.Error() {
		return small.Error()
	}
	return ""
}

// scenarioViolation returns f.scenario's violation and the session it occurred in. The violation is nil if it doesn't
// reproduce.
func (f *failedTest) scenarioViolation() (*violation, *cluster.Session) {
	if !f.reduced {
		return f.violation, f.session
	}
	r, err := openReplay(f.code, f.rules, f.scenario)
	if err != nil {
		return nil, nil
	}
	return r.firstViolation(), r.session
}

// description is the failure message for the run shown to the student. Unlike Result.Reason, it describes the reduced
// run, so that the servers it mentions match the logs in the report.
type description struct {
	text, hint string
	// place locates the failure in time and in the logs. For a violation, it's the violation itself.
	place check.Violation
	// reproducible is set if a replay gives the run that text describes.
	reproducible bool
}

// describe describes the failure as it occurs in f.scenario.
func (f *failedTest) describe() description {
	d := description{text: f.err.Error(), place: check.Violation{At: netsim.Time(f.at)}, reproducible: f.unsound == nil}
	if h, ok := errors.AsType[*hintedError](f.err); ok {
		var bare error
		d.hint, bare = h.split()
		d.text = strings.Replace(d.text, h.Error(), bare.Error(), 1)
	}
	if f.timed != nil { // the title already shows the time
		d.text = strings.Replace(d.text, f.timed.Error(), f.timed.err.Error(), 1)
	}
	d.place.Server, d.place.Index = entryOf(f.err)

	if f.violation != nil {
		f.describeViolation(&d)
	} else if f.timeout != nil {
		f.describeTimeout(&d)
	}

	if f.cause != "" {
		d.text = f.reason()
		d.hint = ""
	} else {
		d.hint = joinSentences(d.hint, f.advice)
	}
	return d
}

// describeViolation updates d with f.scenario's violation.
func (f *failedTest) describeViolation(d *description) {
	found, session := f.scenarioViolation()
	if found == nil {
		d.reproducible = false
		return
	}

	d.place = found.Violation
	sentence := fmt.Sprintf("%s is violated: %s", found.Property, found.Text)
	if found.Property == check.Progress {
		sentence += found.stall.text
		found.stall.mark(&d.place)
		markUnapplied(&d.place, session)
	} else {
		d.hint = joinSentences(strings.TrimPrefix(found.detail, ". "), d.hint)
		d.hint = cmp.Or(d.hint, defineProperty(&found.Violation))
	}
	d.text = strings.Replace(d.text, f.violation.Error(), sentence, 1)
}

// describeTimeout updates d with the state in which f.scenario times out.
func (f *failedTest) describeTimeout(d *description) {
	found := f.scenarioTimeout()
	found.stall.mark(&d.place)
	d.text = strings.Replace(d.text, f.timeout.Error(), found.brief(), 1)
}

// scenarioTimeout returns f.timeout, recomputed for the reduced scenario if there is one.
func (f *failedTest) scenarioTimeout() *timeoutError {
	if !f.reduced {
		return f.timeout
	}
	r, err := openReplay(f.code, f.rules, f.scenario)
	if err != nil {
		return f.timeout
	}
	_ = r.play(f.at) // the reducer found no violation up to this time

	short := *f.timeout
	short.actual = short.goal.unmet(r.session, r.see)
	short.pauses = f.rules.pauseAllowance(r.session, short.within)
	if short.stall.text != "" {
		short.stall = r.monitor.diagnosis(r.session, r.see()).stall()
	}
	return &short
}

// runReport builds the report, without commands, for a failure in a cluster run.
func (f *failedTest) runReport(res *Result, d description) *details {
	report := details{TestReport: res.bareReport()}
	if !d.reproducible {
		return &report
	}
	report.Text = d.text
	report.Hint = d.hint
	if remarked, ok := errors.AsType[*spy.Remarked](f.err); ok {
		report.Remark = remarked.Remark
	}
	// The student's machines may report a state that can't be drawn, in which case the logs are omitted.
	_ = catchPanic(func() error {
		report.Examine(f.code, f.scenario, d.place)
		return nil
	})
	return &report
}

// probeReport builds the report for a failed probe: the machine's state, the event, and its response. It returns nil if
// there's nothing to add to the reason.
func (f *failedTest) probeReport(res *Result) *details {
	m := f.probe.Mismatch()
	if m == nil || f.cause != "" {
		return nil
	}
	return &details{RuleExercise: m.Exercise, RuleStep: m.Step, TestReport: failure.TestReport{
		Text: fmt.Sprintf("In the test “%s”, %s.", res.Name, m.Mistake),
		Facts: []failure.Field{
			{Label: "it had", Text: m.Had},
			{Label: "it got", Text: m.Got},
			{Label: "expected", Text: m.Expected},
			{Label: "found", Text: m.Found},
		},
		Conclusion: m.Rule,
		Hint:       f.advice,
	}}
}

// addRun fills in res's report, along with a scenario and link that open at the failure. code must match what the
// student's program runs.
func (f *failedTest) addRun(res *Result, code cluster.Code) {
	var text strings.Builder
	if _, err := f.scenario.WriteTo(&text); err != nil {
		return
	}
	d := f.describe()
	res.report = f.runReport(res, d)

	shown := failedtest.Failure{Test: res.Name, Message: failedtest.Excerpt(d.text), Advice: failedtest.Excerpt(d.hint), Server: d.place.Server, Index: d.place.Index}
	session, violations, err := f.openAtFailure(code)
	if err != nil {
		return
	}
	shown.At = session.Now()
	shown.Events = session.Events()
	shown.Violation = f.numberIn(check.ByPriority(violations))
	shown.State = "unknown"
	_ = catchPanic(func() error { // a student's machines may report an impossible state
		shown.State = failedtest.StateOf(viewOf(session))
		return nil
	})

	at := shown.At.Duration()
	res.Scenario = shown.Annotate(text.String())
	res.At = strings.Replace(at.String(), "µ", "u", 1)
	res.Violation = shown.IndexIn(violations) + 1
	res.Link = failure.Link(link.Start{Scenario: res.Scenario, At: at, Events: uint64(shown.Events), Digest: failure.Digest(session)})
	if res.Violation > 0 {
		res.Pictures, _ = failure.Draw(context.Background(), code, f.scenario, res.Violation, at) // the figures are optional
	}
}

// openAtFailure replays the scenario up to the failure, just as the student's program would. It also returns the
// violations that this program would find by then, or nil if the test didn't fail on a violation.
func (f *failedTest) openAtFailure(code cluster.Code) (s *cluster.Session, violations []check.Violation, err error) {
	options := cluster.Options{Trace: -1, Memory: -1}
	until := netsim.Time(f.at)
	if f.violation != nil {
		if s, err = cluster.Open(code, f.scenario, options); err != nil {
			return nil, nil, err
		}
		end := netsim.Time(f.scenario.Config.For)
		for ended := false; !ended; {
			ended = s.AdvanceTo(end) // returns early at each violation
			if f.numberIn(s.Judge().Violations()) > 0 {
				return s, s.Judge().Quick().Violations, nil
			}
		}
		// Some violations are only found by Final. Calling it changes the digest, so we need a fresh session below.
		if violations = s.Final().Violations; f.numberIn(violations) > 0 {
			until = end
		}
	}

	if s, err = cluster.Open(code, f.scenario, options); err != nil {
		return nil, nil, err
	}
	s.RunTo(until)
	return s, violations, nil
}

// numberIn returns the 1-based position in list of the first violation of the failed property, or 0.
func (f *failedTest) numberIn(list []check.Violation) int {
	return slices.IndexFunc(list, func(v check.Violation) bool { return v.Property == f.violation.Property }) + 1
}

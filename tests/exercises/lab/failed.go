package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/internal/failedtest"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/internal/driver"
	"raftarium/web/link"
)

// failedTest is the failure of a test on one seed.
type failedTest struct {
	err      error
	exercise *Exercise
	code     cluster.Code
	standIn  string           // see outcome
	session  *cluster.Session // the run that has failed; replays never change it
	rules    rules            // of session and of its replays

	// The kinds of errors that err contains. Each may be nil.
	violation *violation
	late      *late
	timed     *timedError
	unsound   *Unsound
	finding   *Finding
	probe     *spy.Failure

	// scenario repeats the run, and at is the time of the failure in it.
	scenario *script.Scenario
	at       time.Duration
	reduced  bool // scenario is smaller than the run of the test

	// cause is a mistake that the test does not look for, but that makes it fail, or "". If sufficient is set,
	// the error of the test would only mislead.
	cause      string
	sufficient bool
	// advice has further sentences about the student's files and the run, or is "".
	advice string
}

// newFailedTest returns the failure of a run that has ended with an error.
func newFailedTest(e *Exercise, end *outcome) *failedTest {
	err := end.err
	f := &failedTest{err: err, exercise: e, code: end.code, standIn: end.standIn, session: end.session, rules: end.monitor.rules}
	f.violation = violationOf(err)
	f.late, _ = errors.AsType[*late](err)
	f.timed, _ = errors.AsType[*timedError](err)
	f.unsound, _ = errors.AsType[*Unsound](err)
	f.finding, _ = errors.AsType[*Finding](err)
	f.probe, _ = errors.AsType[*spy.Failure](err)

	f.scenario = driver.Run{Session: end.session}.Recorded()
	f.at = end.session.Now().Duration()
	if course, ok := errors.AsType[*courseFailure](err); ok { // it has its own run, in which all properties count
		f.session = course.session
		f.rules.judged = check.Properties()
		f.scenario = course.Scenario
		f.at = course.Scenario.Config.For
	}
	if f.violation != nil {
		f.at = f.violation.At.Duration()
	} else if f.timed != nil {
		f.at = f.timed.at // the run continues for a moment after a listener of Tap has found a fault
	}
	return f
}

// property returns the violated property, or "" if only the test detects the failure.
func (f *failedTest) property() check.Property {
	if f.violation == nil {
		return ""
	}
	return f.violation.Property
}

// diagnose looks for the cause of the failure in the student's files, and in a replay.
func (f *failedTest) diagnose(sources []string) {
	if f.unsound != nil {
		f.advice = Suspects(sources, f.unsound.kind)
	} else {
		f.advice = Forbidden(sources)
	}
	if f.standIn != "" {
		note := fmt.Sprintf("In this run, a simple %s of the course replaces yours, so your program cannot open it", f.standIn)
		f.advice = joinSentences(f.advice, note)
	}
	if f.finding != nil { // it judges no machine
		return
	}

	if slip := f.slip(sources); slip != "" {
		f.cause = slip
		f.sufficient = true
	} else if f.mayDependOnInspect() {
		f.cause, f.sufficient = inspectFault(f.code, f.scenario)
	}
}

// slip describes a mistake in the use of Go that explains the failure, or returns "". See slips.go.
func (f *failedTest) slip(sources []string) string {
	if found := valueReceivers(sources); found != "" {
		return found
	}
	if found := missingIndex(f.code, f.scenario); found != "" {
		return found
	}
	if f.probe != nil { // its events are not in the scenario
		return missingIndex(f.code, firstEntries(f.exercise))
	}
	return ""
}

// mayDependOnInspect reports whether an incomplete Inspect can cause the failure. The checkers judge effects,
// except that of exactly once, which also compares the keys of each server.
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
	case f.sufficient:
		return f.cause
	}
	return f.cause + ". Without that, this test finds: " + found
}

// criterion returns the test for smaller runs. There is one for a violation, and for a missed [goal]. Only the test
// itself can detect other failures, so the result is then nil.
func (f *failedTest) criterion() criterion {
	if f.violation != nil {
		return sameViolation(f.violation.Property)
	}
	if f.late != nil && f.late.goal != nil {
		return sameMissedGoal(f.late, f.scenario, viewOf(f.session))
	}
	return nil
}

// reduce replaces the scenario with a smaller one that fails alike, if it finds one.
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
	small, at := smaller(f.scenario, judge, effort)
	if small == nil {
		return
	}

	f.scenario = small
	f.at = at
	f.reduced = true
}

// reducedViolation returns the text for [Result.Small]: the violation of the reduced run if it has another time or
// other servers than the original one, and otherwise "".
func (f *failedTest) reducedViolation() string {
	whole, ok := errors.AsType[*violation](f.err) // unlike f.violation, it excludes the tests of Course
	if !ok || !f.reduced {
		return ""
	}
	if small, _ := f.scenarioViolation(); small != nil && small.Error() != whole.Error() {
		return small.Error()
	}
	return ""
}

// scenarioViolation returns the violation in f.scenario with its session, or nil if it does not repeat.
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

// description is the message of a failure for the run that the student gets to see. Unlike Result.Reason, it
// describes the reduced run, because the servers of its sentence must be those of the logs.
type description struct {
	text, hint string
	// place has the time of the failure, and the entry that the text names. For a violation, it is that violation.
	place check.Violation
	// repeats means that a replay gives the run that the text describes.
	repeats bool
}

// describe returns the message for the scenario of the failure.
func (f *failedTest) describe() description {
	d := description{text: f.err.Error(), place: check.Violation{At: netsim.Time(f.at)}, repeats: f.unsound == nil}
	if h, ok := errors.AsType[*hinted](f.err); ok {
		var bare error
		d.hint, bare = h.split()
		d.text = strings.Replace(d.text, h.Error(), bare.Error(), 1)
	}
	if f.timed != nil { // the title has the time
		d.text = strings.Replace(d.text, f.timed.Error(), f.timed.err.Error(), 1)
	}
	d.place.Server, d.place.Index = entryOf(f.err)

	if f.violation != nil {
		f.describeViolation(&d)
	} else if f.late != nil {
		f.describeLate(&d)
	}

	if f.cause != "" {
		d.text = f.reason()
		d.hint = ""
	} else {
		d.hint = joinSentences(d.hint, f.advice)
	}
	return d
}

// describeViolation puts the violation of the scenario into the description.
func (f *failedTest) describeViolation(d *description) {
	found, session := f.scenarioViolation()
	if found == nil {
		d.repeats = false
		return
	}

	d.place = found.Violation
	sentence := fmt.Sprintf("%s is violated: %s", found.Property, found.Text)
	if found.Property == check.Progress {
		sentence += found.stall.text
		found.stall.mark(&d.place)
		markUnapplied(&d.place, session)
	} else {
		d.hint = joinSentences(strings.TrimPrefix(found.more, ". "), d.hint)
		d.hint = cmp.Or(d.hint, meanings[found.Property])
	}
	d.text = strings.Replace(d.text, f.violation.Error(), sentence, 1)
}

// describeLate puts the state at the end of the scenario into the description of a wait.
func (f *failedTest) describeLate(d *description) {
	found := f.scenarioLate()
	found.stall.mark(&d.place)
	d.text = strings.Replace(d.text, f.late.Error(), found.brief(), 1)
}

// scenarioLate returns the failed wait as it ends in f.scenario.
func (f *failedTest) scenarioLate() *late {
	if !f.reduced {
		return f.late
	}
	r, err := openReplay(f.code, f.rules, f.scenario)
	if err != nil {
		return f.late
	}
	_ = r.play(f.at) // the reduction has found no violation up to there

	short := *f.late
	short.but = short.goal.instead(r.session, r.see)
	short.pauses = f.rules.pauseAllowance(r.session, short.within)
	if short.stall.text != "" {
		short.stall = r.monitor.diagnosis(r.session, r.see()).stall()
	}
	return &short
}

// runReport returns the report of a failure in a run, without its commands.
func (f *failedTest) runReport(res *Result, d description) *details {
	report := details{Report: res.bareReport()}
	if !d.repeats {
		return &report
	}
	report.Text = d.text
	report.Hint = d.hint
	if remarked, ok := errors.AsType[*spy.Remarked](f.err); ok {
		report.Remark = remarked.Remark
	}
	// A student's machines may report a state that cannot be drawn. The report then lacks the logs.
	_ = guarded(func() error {
		report.Examine(f.code, f.scenario, d.place)
		return nil
	})
	return &report
}

// probeReport returns the report of a failure outside a run: the state of one machine, its event and its reaction.
// It returns nil if the reason says all.
func (f *failedTest) probeReport(res *Result) *details {
	m := f.probe.Mismatch()
	if m == nil || f.cause != "" {
		return nil
	}
	return &details{RuleExercise: m.Exercise, RuleStep: m.Step, Report: failure.Report{
		Text: fmt.Sprintf("In the test %s, %s.", res.Name, m.Mistake),
		Facts: []failure.Fact{
			{Label: "it had", Text: m.Had},
			{Label: "it got", Text: m.Got},
			{Label: "expected", Text: m.Expected},
			{Label: "found", Text: m.Found},
		},
		Conclusion: m.Rule,
		Hint:       f.advice,
	}}
}

// addRun gives a result its report, and the scenario and the link that open at the failure. code is that of the
// student's program.
func (f *failedTest) addRun(res *Result, code cluster.Code) {
	var text strings.Builder
	if _, err := f.scenario.WriteTo(&text); err != nil {
		return
	}
	d := f.describe()
	res.report = f.runReport(res, d)

	shown := failedtest.Failure{Test: res.Name, Message: d.text, Advice: d.hint, Server: d.place.Server, Index: d.place.Index}
	session, violation, err := f.openAtFailure(code)
	if err != nil {
		return
	}
	shown.At = session.Now()
	shown.Events = session.Events()
	shown.Violation = violation
	shown.State = "unknown"
	_ = guarded(func() error { // a student's machines may report an impossible state
		shown.State = failedtest.StateOf(viewOf(session))
		return nil
	})

	at := shown.At.Duration()
	res.Scenario = shown.Annotate(text.String())
	res.At = strings.Replace(at.String(), "µ", "u", 1)
	res.Violation = violation
	res.Link = failure.Link(link.Start{Scenario: res.Scenario, At: at, Events: uint64(shown.Events), Digest: failure.Digest(session)})
	if violation > 0 {
		res.Pictures, _ = failure.Draw(context.Background(), code, f.scenario, violation, at) // the result is complete without them
	}
}

// openAtFailure repeats the scenario as the student's program does, and stops at the failure. It also returns
// the number of the violation, or 0 if that program finds none.
func (f *failedTest) openAtFailure(code cluster.Code) (s *cluster.Session, violation int, err error) {
	options := cluster.Options{Trace: -1, Memory: -1}
	until := netsim.Time(f.at)
	if f.violation != nil {
		if s, err = cluster.Open(code, f.scenario, options); err != nil {
			return nil, 0, err
		}
		end := netsim.Time(f.scenario.Config.For)
		for ended := false; !ended; {
			ended = s.AdvanceTo(end) // it stops after each violation
			if n := f.numberIn(s.Judge().Violations()); n > 0 {
				return s, n, nil
			}
		}
		// The checkers find some violations only at the end. That changes the digest, so s cannot be the result.
		if violation = f.numberIn(s.Final().Violations); violation > 0 {
			until = end
		}
	}

	if s, err = cluster.Open(code, f.scenario, options); err != nil {
		return nil, 0, err
	}
	for !s.AdvanceTo(until) {
	}
	return s, violation, nil
}

// numberIn returns the position of the failure's violation in a list, from 1, or 0.
func (f *failedTest) numberIn(list []check.Violation) int {
	return slices.IndexFunc(list, func(v check.Violation) bool { return v.Property == f.violation.Property }) + 1
}

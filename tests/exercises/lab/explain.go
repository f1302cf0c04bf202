package lab

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// details is the report of a failure without its commands. A worker sends it to its supervisor.
type details struct {
	failure.Report
	// Passages has the last turns of the machine that the facts are about.
	Passages []passage
}

// with returns the report with some of the passages below its facts.
func (d *details) with(passages []passage) failure.Report {
	report := d.Report
	report.Facts = slices.Concat(report.Facts, slices.Concat(passages...))
	return report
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
	} else if whole, ok := errors.AsType[*late](f.err); ok {
		f.describeLate(&d, whole)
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
	found := f.violation
	if f.reduced {
		found = violationOf(f.run.repeat(f.scenario, f.scenario.Config.For))
	}
	if found == nil {
		d.repeats = false
		return
	}

	d.place = found.Violation
	sentence := fmt.Sprintf("%s is violated: %s", found.Property, found.Text)
	if found.Property == check.Progress {
		sentence += found.stall.text
		found.stall.mark(&d.place)
		f.run.markUnapplied(&d.place)
	} else {
		d.hint = joinSentences(strings.TrimPrefix(found.more, ". "), d.hint)
		d.hint = cmp.Or(d.hint, meanings[found.Property])
	}
	d.text = strings.Replace(d.text, f.violation.Error(), sentence, 1)
}

// markUnapplied gives the stall of one server a place, unless it has one: the first committed entry that this
// server has not applied.
func (r *Run) markUnapplied(v *check.Violation) {
	if v.Index != 0 || v.Server == raft.None {
		return
	}
	next := r.Server(v.Server).KV.Applied + 1
	if next <= r.Server(r.Leader()).Raft.Commit {
		v.Index = next
	}
}

// describeLate puts the state at the end of the scenario into the description of a wait.
func (f *failedTest) describeLate(d *description, whole *late) {
	short := *whole
	if f.reduced {
		r := f.run
		_ = r.repeat(f.scenario, f.at) // the reduction has found no violation up to there
		short.but = short.again()
		short.pauses = r.pauseAllowance(short.within)
		if short.stall.text != "" {
			short.stall = r.diagnose()
		}
	}
	short.stall.mark(&d.place)
	d.text = strings.Replace(d.text, whole.Error(), short.brief(), 1)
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
	_ = guarded(f.run, func(r *Run) error {
		report.Examine(r.Code, f.scenario, d.place)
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
	return &details{Report: failure.Report{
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

// violationOf returns the violation in an error, or nil.
func violationOf(err error) *violation {
	if f, ok := errors.AsType[*courseFailure](err); ok && len(f.Violations) > 0 {
		return &violation{Violation: f.Violations[0]}
	}
	v, _ := errors.AsType[*violation](err)
	return v
}

// repeat makes r the run of a scenario up to a time. It returns the first violation that counts.
func (r *Run) repeat(sc *script.Scenario, until time.Duration) error {
	s, err := cluster.Open(r.Code, sc, r.options())
	if err != nil {
		return err
	}
	r.continueIn(s)
	if err := r.Wait(until); err != nil {
		return err
	}
	return r.End()
}

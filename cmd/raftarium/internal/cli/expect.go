package cli

import (
	"context"
	"fmt"
	"slices"

	"raftarium/docs/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// outcomes contains the results of "expect" and "when" in all futures of a file. A result that
// several futures share appears once.
type outcomes struct {
	Expectations []expectationJSON `json:"expectations,omitempty"`
	Whens        []whenJSON        `json:"whens,omitempty"`
	Solutions    []solutionJSON    `json:"solutions,omitempty"`
	// Elsewhere has the worst unexpected violation of each future other than the current one.
	Elsewhere []elsewhereJSON `json:"other_violations,omitempty"`

	// Answer answers the question of --about.
	Answer *answerJSON `json:"answer,omitempty"`
	// Answers takes its place if --about asks several questions.
	Answers []answerJSON `json:"answers,omitempty"`

	// LinkDiffers reports that the scenario comes from a link that describes a different run.
	LinkDiffers bool `json:"link_differs,omitempty"`

	lesson lessonSummary
	worst  int          // exit status
	seen   map[any]bool // results without their future
}

type expectationJSON struct {
	Future  int     `json:"future,omitempty"` // from 1; 0 in a file without futures
	Line    int     `json:"line,omitempty"`   // 0 for the action of a "when"
	Seconds float64 `json:"at_seconds"`
	Fact    string  `json:"fact"`
	OK      bool    `json:"ok"`
	Actual  string  `json:"actual"`

	at netsim.Time
}

type whenJSON struct {
	Future    int      `json:"future,omitempty"`
	From      float64  `json:"from_seconds"`
	Fact      string   `json:"fact"`
	Action    string   `json:"action"`
	Triggered bool     `json:"triggered"`
	Seconds   *float64 `json:"at_seconds,omitempty"`
	Error     string   `json:"error,omitempty"` // the reason for a refused action

	from netsim.Time
	task bool // it waits for the student
}

type elsewhereJSON struct {
	Future   int            `json:"future"`
	Property check.Property `json:"property"`
	Seconds  float64        `json:"at_seconds"`
	Text     string         `json:"text"`
}

// checkFutures collects the outcomes of the finished run. If the file is a lecture, it also plays
// the other futures. fixed means that a flag has set the length.
func (r *runner) checkFutures(ctx context.Context, o *outcomes, fixed bool, heap *spare, memory *memoryGuard) error {
	if !slices.ContainsFunc(r.sc.Branches(), func(f script.Future) bool { return slices.ContainsFunc(f.Steps, lectureStep) }) {
		return nil
	}
	file := scenarios.New(r.sc.Source.Name, r.sc.Source.Text)
	o.lesson.hints = len(file.Hints())
	all := r.sc.Branches()
	if len(all) == 1 || r.interrupted {
		o.add(r, 0, !r.interrupted)
		return nil
	}
	for i, f := range all {
		if i == r.sc.Current {
			o.add(r, i+1, true)
			continue
		}
		other := runner{s: r.s, sc: &script.Scenario{Config: r.sc.Config, Set: r.sc.Set, Steps: f.Steps}}
		var err error
		if other.session, err = cluster.Open(r.code, other.sc, cluster.Options{Trace: -1, Memory: -1}); err != nil {
			return err
		}
		end := netsim.Time(r.sc.Config.For)
		if !fixed {
			longer := *other.sc // the session keeps its length, on which the random faults depend
			extend(&longer)
			end = max(netsim.Time(longer.Config.For), f.Until)
		}
		if err := other.advance(ctx, end, heap, memory); err != nil {
			return fmt.Errorf("future %d: %w", i+1, err)
		}
		o.add(&other, i+1, true)
		v := other.session.Final()
		status, x := unexpected(&v, other.session.Expectations())
		if x != nil {
			o.worst = worseStatus(o.worst, status)
			o.Elsewhere = append(o.Elsewhere, elsewhereJSON{i + 1, x.Property, x.At.Duration().Seconds(), x.Text})
		}
	}
	return nil
}

// lectureStep reports whether a step has expect, when, ask or via, or belongs to a task.
func lectureStep(st script.Step) bool {
	switch a := st.Action.(type) {
	case script.Expect, script.When, script.Ask:
		return true
	case script.Do:
		return a.Via != 0
	}
	return isTaskStep(st)
}

// add adds the results of one future. If it has ended, its remaining expectations fail.
func (o *outcomes) add(r *runner, future int, ended bool) {
	plan, _ := cluster.Plan(r.sc.Steps, cluster.Schedule(r.sc.Config))
	lines := map[netsim.EventID]int{}
	for place, st := range r.session.Performed() {
		lines[st.Event+1] = plan[place].Line
	}
	for _, e := range r.session.Expectations() {
		o.addExpectation(future, lines[e.Event], e)
	}
	task := ended && o.addStops(r.session, future, lines)
	for _, t := range r.session.Triggers() {
		o.addWhen(future, t, task && t.Event == 0 && endsInStop(t.When))
	}
	missed := func(st script.Step, why string) {
		switch a := st.Action.(type) {
		case script.Expect:
			o.addExpectation(future, st.Line, cluster.Expectation{At: st.At, Fact: a.Fact, Actual: "not checked: " + why})
		case script.When:
			o.addWhen(future, cluster.Trigger{When: a, Since: st.At}, false)
		}
	}
	for _, sk := range r.session.Skipped() {
		missed(sk.Step, sk.Err.Error())
	}
	if ended {
		for _, st := range r.session.Ahead() {
			missed(st, fmt.Sprintf("the run ends at %s; make `for` longer", r.session.Now()))
		}
	}
}

// isNew reports whether no earlier future had a result in the same event.
func (o *outcomes) isNew(result any, event netsim.EventID) bool {
	key := [2]any{result, event}
	if o.seen == nil {
		o.seen = map[any]bool{}
	}
	known := o.seen[key]
	o.seen[key] = true
	return !known
}

func (o *outcomes) addExpectation(future, line int, e cluster.Expectation) {
	x := expectationJSON{Line: line, Seconds: e.At.Duration().Seconds(), Fact: e.Fact.String(), OK: e.OK, Actual: e.Actual, at: e.At}
	if !e.OK {
		o.worst = worseStatus(o.worst, StatusExpectation)
	}
	if o.isNew(x, e.Event) {
		x.Future = future
		o.Expectations = append(o.Expectations, x)
	}
}

func (o *outcomes) addWhen(future int, t cluster.Trigger, task bool) {
	x := whenJSON{From: t.Since.Duration().Seconds(), Fact: t.When.Fact.String(), Action: t.When.Action.String(), Triggered: t.Event != 0, from: t.Since}
	if t.Err != nil {
		x.Error = t.Err.Error()
	}
	if !o.isNew(x, t.Event) {
		return
	}
	x.Future = future
	x.task = task
	if x.Triggered {
		x.Seconds = new(t.At.Duration().Seconds())
	}
	o.Whens = append(o.Whens, x)
}

// inFuture returns the prefix of a line about a future, or "" in a file without futures.
func inFuture(future int) string { return words(future == 0, "", fmt.Sprintf("future %d: ", future)) }

// tell writes each expectation, each "when" that had no effect, and the summary of the stops.
func (o *outcomes) tell(say func(format string, args ...any)) {
	var lines []string
	failed := 0
	for _, e := range o.Expectations {
		line := fmt.Sprintf("  %s %sat %s expect %s", words(e.OK, "✓", "✗"), inFuture(e.Future), e.at, e.Fact)
		if !e.OK {
			failed++
			line += words(e.Line == 0, "", fmt.Sprintf(" (line %d)", e.Line)) + ": " + e.Actual
		}
		lines = append(lines, line)
	}
	if failed > 0 {
		lines = append(lines, fmt.Sprintf("%d of %s FAILED", failed, count(uint64(len(o.Expectations)), "expectation")))
	}
	for _, w := range o.Whens {
		line := fmt.Sprintf("%sat %s when %s %s", inFuture(w.Future), w.from, w.Fact, w.Action)
		if !w.Triggered && !w.task {
			lines = append(lines, "never triggered: "+line)
		} else if w.Error != "" {
			lines = append(lines, "not done: "+line+": "+w.Error)
		}
	}
	for i := range o.Solutions {
		lines = append(lines, o.Solutions[i].lines()...)
	}
	for _, x := range o.Elsewhere {
		lines = append(lines, fmt.Sprintf("%sviolation of %s at %gs: %s", inFuture(x.Future), x.Property.InSentence(), x.Seconds, x.Text))
	}
	for i, line := range append(lines, o.lesson.lines()...) {
		say("%s%s", words(i == 0, "\n", ""), line)
	}
}

// worseStatus returns the exit status that takes precedence.
func worseStatus(a, b int) int {
	if a == StatusOK || b == StatusOK {
		return max(a, b)
	}
	return min(a, b)
}

// statusFor returns the exit status for a violation of a property.
func statusFor(p check.Property) int {
	switch p {
	case check.Linearizability:
		return StatusNotLinear
	case check.Progress, check.ChangeEnds:
		return StatusNoProgress
	}
	return StatusUnsafe
}

// expected reports for each violation whether the scenario expects it. One violation usually
// causes others. So an expected one also covers those from its event on that are not graver.
func expected(list []check.Violation, results []cluster.Expectation) []bool {
	covered := make([]bool, len(list))
	for _, cause := range list {
		if !slices.ContainsFunc(results, func(e cluster.Expectation) bool {
			return e.OK && !e.Fact.Not && e.Fact.Property == string(cause.Property)
		}) {
			continue
		}
		for i, x := range list {
			covered[i] = covered[i] || x.Event >= cause.Event && statusFor(x.Property) >= statusFor(cause.Property)
		}
	}
	return covered
}

// unexpected returns the exit status of a verdict without its expected violations, and the
// violation that decides it, or nil.
func unexpected(v *check.Verdict, results []cluster.Expectation) (status int, worst *check.Violation) {
	covered := expected(v.Violations, results)
	for i := range v.Violations {
		if s := worseStatus(status, statusFor(v.Violations[i].Property)); !covered[i] && s != status {
			status, worst = s, &v.Violations[i]
		}
	}
	if !slices.Contains(covered, true) {
		status = statusOf(v)
	}
	return status, worst
}

package run

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/cmd/raftarium/internal/tasks"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// outcomes collects the results of a scenario's "expect" lines, "when" lines and tasks across all its futures. An
// "expect" checks a fact at a fixed time, while a "when" performs an action as soon as a fact holds.
type outcomes struct {
	Expectations []expectationJSON    `json:"expectations,omitempty"`
	Whens        []whenJSON           `json:"whens,omitempty"`
	Solutions    []tasks.SolutionJSON `json:"solutions,omitempty"`
	// OtherViolations lists the worst unexpected violation in each future except the current one.
	OtherViolations []otherViolationJSON `json:"other_violations,omitempty"`

	// Answer is set if --about asks a single question.
	Answer *answerJSON `json:"answer,omitempty"`
	// Answers is set instead if it asks several.
	Answers []answerJSON `json:"answers,omitempty"`

	// LinkDiffers reports that the scenario comes from a link that describes a different run.
	LinkDiffers bool `json:"link_differs,omitempty"`

	lesson      lessonSummary
	worstStatus int                // the worst exit status so far
	seen        map[resultKey]bool // results already recorded

	hasFalseFact bool // an expectation was checked, and failed
	// extensions lists the extensions that stayed on in every future with such a failure. They surprise users who take
	// their expectations from the paper or from free play.
	extensions []string
}

func newOutcomes(played *playedRun) outcomes {
	o := outcomes{LinkDiffers: played.linkDiffers}
	if played.session.Config().Bug != "" {
		return o // a seeded bug may have switched an extension off
	}
	for _, name := range []string{"pre-vote", "leader-stickiness", "check-quorum"} {
		if slices.Contains(played.code.RuleNames(), name) {
			o.extensions = append(o.extensions, name)
		}
	}
	return o
}

// resultKey deduplicates results across futures, which share the events before their fork. For example, two futures
// that fork at 2s both evaluate an "expect" at 1s, but the report lists it only under the first.
type resultKey struct {
	event        netsim.EventID // the event that produced the result, or 0
	at           netsim.Time    // the step's time
	line         int
	fact, action string // only a "when" has an action
	ok           bool
	detail       string // the actual state for an "expect", or the error of a "when"
}

type expectationJSON struct {
	Future  int     `json:"future,omitempty"` // 1-based, or findings.NoFuture
	Line    int     `json:"line,omitempty"`   // 0 if triggered by a "when"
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
	Error     string   `json:"error,omitempty"` // why the action was rejected

	from          netsim.Time
	awaitsStudent bool // meant to trigger only when a student solves a task
}

type otherViolationJSON struct {
	Future   int            `json:"future"`
	Property check.Property `json:"property"`
	Seconds  float64        `json:"at_seconds"`
	Text     string         `json:"text"`
}

// addViolation records the worst unexpected violation in a future other than the current one.
func (o *outcomes) addViolation(s *cluster.Session, future int) {
	status, v := worstUnexpected(new(s.Final()), s.Expectations())
	if v != nil {
		o.worstStatus = worseStatus(o.worstStatus, status)
		o.OtherViolations = append(o.OtherViolations, otherViolationJSON{future, v.Property, v.At.Duration().Seconds(), v.Text})
	}
}

// addSolutions records the results of turn-based tasks.
func (o *outcomes) addSolutions(solutions []tasks.SolutionJSON) {
	o.Solutions = append(o.Solutions, solutions...)
	o.lesson.tasks += uint64(len(solutions))
	for i := range solutions {
		if solutions[i].Failed() {
			o.worstStatus = worseStatus(o.worstStatus, cli.StatusExpectation)
		}
	}
}

// stepLines maps each event that performed a step to that step's line number.
func stepLines(s *cluster.Session, sc *script.Scenario) map[netsim.EventID]int {
	plan, _ := cluster.Plan(sc.Steps, cluster.Schedule(sc.Config))
	lines := map[netsim.EventID]int{}
	for i, st := range s.Performed() {
		lines[st.Event+1] = plan[i].Line // st.Event is the last event before the step
	}
	return lines
}

// addUnfinished records the results of a run that stopped early, ignoring its remaining steps.
func (o *outcomes) addUnfinished(s *cluster.Session, sc *script.Scenario) {
	o.addResults(playedFuture{session: s, number: findings.NoFuture, lines: stepLines(s, sc)})
}

// addFinished records a completed future's results and stops. Any expectations that it didn't reach fail.
func (o *outcomes) addFinished(s *cluster.Session, sc *script.Scenario, number int) {
	f := playedFuture{session: s, number: number, lines: stepLines(s, sc), endsInTask: endsInTask(s)}
	o.addResults(f)
	o.lesson.add(f)
	for _, st := range s.Ahead() {
		o.addMissed(number, st, fmt.Sprintf("the run ends at %s; make `for` longer", s.Now()))
	}
}

type playedFuture struct {
	session    *cluster.Session
	number     int
	lines      map[netsim.EventID]int // see stepLines
	endsInTask bool                   // the future ended at a task, waiting for the student
}

func (o *outcomes) addResults(f playedFuture) {
	if o.seen == nil {
		o.seen = map[resultKey]bool{}
	}
	for _, e := range f.session.Expectations() {
		o.addExpectation(f.number, f.lines[e.Event], e)
	}
	if slices.ContainsFunc(f.session.Expectations(), func(e cluster.Expectation) bool { return !e.OK }) {
		o.hasFalseFact = true
		off := rulesEverOff(f.session)
		o.extensions = slices.DeleteFunc(o.extensions, func(name string) bool { return slices.Contains(off, name) })
	}
	for _, t := range f.session.Triggers() {
		awaitsStudent := f.endsInTask && t.Event == 0 && endsInStop(t.When)
		o.addWhen(f.number, t, awaitsStudent)
	}
	for _, skipped := range f.session.Skipped() {
		o.addMissed(f.number, skipped.Step, skipped.Err.Error())
	}
}

// rulesEverOff returns the rules that a run's settings, steps and "when" lines have switched off so far.
func rulesEverOff(s *cluster.Session) []string {
	off := slices.Clone(s.Config().Without)
	for _, st := range s.Performed() {
		if a, ok := st.Action.(script.Without); ok {
			off = append(off, a.Rules...)
		}
	}
	for _, t := range s.Triggers() {
		if a, ok := t.When.Action.(script.Without); ok && t.Event != 0 {
			off = append(off, a.Rules...)
		}
	}
	return off
}

// addMissed records an "expect" or "when" that never ran. It ignores other steps.
func (o *outcomes) addMissed(future int, st script.Step, why string) {
	switch a := st.Action.(type) {
	case script.Expect:
		o.addExpectation(future, st.Line, cluster.Expectation{At: st.At, Fact: a.Fact, Actual: "not checked: " + why})
	case script.When:
		o.addWhen(future, cluster.Trigger{When: a, Since: st.At}, false)
	}
}

func (o *outcomes) addExpectation(future, line int, e cluster.Expectation) {
	key := resultKey{event: e.Event, at: e.At, line: line, fact: e.Fact.String(), ok: e.OK, detail: e.Actual}
	if o.seen[key] {
		return
	}
	o.seen[key] = true

	if !e.OK {
		o.worstStatus = worseStatus(o.worstStatus, cli.StatusExpectation)
	}
	o.Expectations = append(o.Expectations, expectationJSON{
		Future: future, Line: line, Seconds: e.At.Duration().Seconds(), Fact: key.fact, OK: e.OK, Actual: e.Actual, at: e.At,
	})
}

func (o *outcomes) addWhen(future int, t cluster.Trigger, awaitsStudent bool) {
	key := resultKey{event: t.Event, at: t.Since, fact: t.When.Fact.String(), action: t.When.Action.String()}
	if t.Err != nil {
		key.detail = t.Err.Error()
	}
	if o.seen[key] {
		return
	}
	o.seen[key] = true

	when := whenJSON{
		Future: future, From: t.Since.Duration().Seconds(), Fact: key.fact, Action: key.action,
		Triggered: t.Event != 0, Error: key.detail, from: t.Since, awaitsStudent: awaitsStudent,
	}
	if when.Triggered {
		when.Seconds = new(t.At.Duration().Seconds())
	}
	o.Whens = append(o.Whens, when)
}

// printResults lists the expectations, any "when" that had no effect, the solutions, violations in other futures, and
// the lesson summary.
func (o *outcomes) printResults(printLine func(format string, args ...any)) {
	var lines []string
	failed := 0
	for _, e := range o.Expectations {
		line := fmt.Sprintf("  %s %sat %s expect %s", words.Either(e.OK, "✓", "✗"), findings.FuturePrefix(e.Future), e.at, e.Fact)
		if !e.OK {
			failed++
			line += words.Either(e.Line == 0, "", fmt.Sprintf(" (line %d)", e.Line)) + ": " + e.Actual
		}
		lines = append(lines, line)
	}
	if failed > 0 {
		lines = append(lines, fmt.Sprintf("%d of %s FAILED", failed, words.Count(len(o.Expectations), "expectation")))
	}
	if o.hasFalseFact && len(o.extensions) > 0 {
		lines = append(lines, "extensions that are on: "+strings.Join(o.extensions, ", "),
			"they can change who leads; to switch one off, list it in the `without` setting")
	}
	for _, w := range o.Whens {
		line := fmt.Sprintf("%sat %s when %s %s", findings.FuturePrefix(w.Future), w.from, w.Fact, w.Action)
		if !w.Triggered && !w.awaitsStudent {
			lines = append(lines, "never triggered: "+line)
		} else if w.Error != "" {
			lines = append(lines, "not done: "+line+": "+w.Error)
		}
	}
	for i := range o.Solutions {
		lines = append(lines, o.Solutions[i].Lines()...)
	}
	for _, x := range o.OtherViolations {
		lines = append(lines, fmt.Sprintf("%sviolation of %s at %gs: %s", findings.FuturePrefix(x.Future), x.Property.InSentence(), x.Seconds, x.Text))
	}
	for i, line := range append(lines, o.lesson.lines()...) {
		printLine("%s%s", words.Either(i == 0, "\n", ""), line)
	}
}

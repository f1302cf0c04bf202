package script

import (
	"fmt"

	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// This file defines the two actions that inspect a run's state: "expect" checks a fact now, and "when" defers another
// action until a fact holds. See facts.go for the facts.

var conditionVerbs = []VerbInfo{
	{
		Name: "expect", Usage: "expect [not] FACT",
		Help:     "Check that a fact holds at this instant.",
		Examples: []string{"expect s2 log 1 1 4", "expect not leaders 2", "expect value x ab"},
		synonyms: []string{"assert", "check", "verify"},
		read:     readExpect,
		style:    spelling.OneFact,
	},
	{
		Name: "when", Usage: "when [not] FACT ACTION",
		Help:     "Perform an action once, as soon as a fact holds.",
		Examples: []string{"when s1 leads isolate s1", "when value x ab note Both took effect"},
		synonyms: []string{"if", "once", "whenever"},
		read:     readWhen,
		style:    spelling.FactAndAction,
	},
}

// Expect checks a fact without affecting the cluster: "expect s2 log 1 1 4".
type Expect struct{ Fact Fact }

// Verb returns the first word of the action's line.
func (Expect) Verb() string { return "expect" }

// String returns the action's line.
func (a Expect) String() string { return "expect " + a.Fact.String() }

func (a Expect) format() int { return a.Fact.format() }

func (a Expect) check(run limits) *Error { return a.Fact.check(run) }

// endpoints returns the fact's subject, so that [Only] drops the line from runs without it.
func (a Expect) endpoints() []Endpoint {
	if e, ok := a.Fact.subject(); ok {
		return []Endpoint{e}
	}
	return nil
}

func readExpect(args arguments) action { return Expect{readFact(args)} }

// When performs an action once, as soon as a fact holds: "when s5 leads isolate s5". If the action is another When, the
// facts must hold in sequence.
type When struct {
	Fact   Fact
	Action Action
}

// maxFacts is the maximum number of facts on one line.
const maxFacts = 16

var tooManyWhens = fmt.Sprintf("a line can use `when` at most %d times", maxFacts)

// Verb returns the first word of the action's line.
func (When) Verb() string { return "when" }

// String returns the action's line.
func (a When) String() string { return fmt.Sprint("when ", a.Fact, " ", a.Action) }

func (a When) format() int { return max(a.Fact.format(), formatOf(a.Action)) }

// Final unwraps any [When] conditions around a, and returns the innermost action.
func Final(a Action) Action {
	for {
		when, ok := a.(When)
		if !ok {
			return a
		}
		a = when.Action
	}
}

// check follows a chain such as "when A when B crash s1" to its final action.
func (a When) check(run limits) *Error {
	for range maxFacts {
		if err := a.Fact.check(run); err != nil {
			return err
		}
		if err := checkCanWait(a.Action); err != nil {
			return err
		}
		inner, ok := a.Action.(When)
		if !ok {
			return check(a.Action, run)
		}
		a = inner
	}
	return &Error{Want: tooManyWhens}
}

func checkCanWait(a Action) *Error {
	if _, isPress := a.(Press); isPress {
		return errorAt("press", pressAfterWhen)
	}
	if TaskLine(a) {
		return errorAt(a.Verb(), "a line that defines a task can't wait for a fact: write it without `when`, like `move timeout`")
	}
	return nil
}

// resize updates the limits against which later steps are checked. The fact may never hold, so they only grow:
// "when s1 leads add s6" lets later steps name S6, but "when s1 leads clients 1" does not forbid C2.
func (a When) resize(run *limits) {
	if inner, ok := a.Action.(resizing); ok {
		clients := run.clients
		inner.resize(run)
		run.clients = max(run.clients, clients)
	}
}

// only implements [Only]. Without S3, "when s1 leads crash s2 s3" becomes "when s1 leads crash s2". Without S1,
// it becomes nil.
func (a When) only(takesPart func(Endpoint) bool) Action {
	if e, ok := a.Fact.subject(); ok && !takesPart(e) {
		return nil
	}
	a.Action = Only(a.Action, takesPart)
	if a.Action == nil {
		return nil
	}
	return a
}

// smaller implements [Smaller]: it keeps the fact, and weakens the action.
func (a When) smaller() (list []Action) {
	for _, less := range Smaller(a.Action) {
		list = append(list, When{a.Fact, less})
	}
	return list
}

// readWhen reads "s5 leads isolate s5".
func readWhen(args arguments) action {
	inner := args.nesting
	inner.whens++
	if inner.whens > maxFacts { // this bounds the recursion
		args.record(&Error{Column: lex.Column(args.line(), args.start), Want: tooManyWhens})
	}
	fact := readFact(args)
	return When{fact, readAction(args.scanner, inner)}
}

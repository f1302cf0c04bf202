package script

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim/cluster/script/internal/spelling"
)

// A turn-based task is a small game within a scenario. The player picks a move, the cluster runs for one turn, and the
// player wins once a goal's facts hold. This file, actions_moves.go and actions_moment.go define the lines that
// describe a task.

// taskVerbs describe a turn-based task. They come before the task's note, and don't affect the cluster. Package lecture
// runs the task.
var taskVerbs = []VerbInfo{
	{
		Name: "move", Usage: "move NAME...|LABEL ACTION",
		Help:     "In a task, offer the player some standard moves, or an action with your own label.",
		Examples: []string{"move isolate timeout", `move "C1 pays" put c1 x paid via leader`},
		synonyms: []string{"offer"},
		read:     readMove,
		style:    spelling.LabelAndAction,
	},
	{
		Name: "turn", Usage: "turn DURATION",
		Help:     "Set how long the cluster runs after each of the player's moves. The default is 200ms.",
		Examples: []string{"turn 500ms"},
		read:     readTurn,
	},
	{
		Name: "goal", Usage: "goal FACT [and FACT...] TEXT",
		Help:     "End the task with this text if the facts hold after the player's turn.",
		Examples: []string{`goal c1 done and copies paid 0 "The payment is in no log."`},
		synonyms: []string{"win"},
		read:     func(args arguments) action { return Goal(readOutcome(args)) },
		style:    spelling.FactsAndSentence,
	},
	{
		Name: "deadend", Usage: "deadend FACT [and FACT...] TEXT",
		Help:     "Tell the player that the goal is out of reach, if the facts hold after a turn.",
		Examples: []string{`deadend c2 done "C2 has already read."`},
		synonyms: []string{"dead", "stuck"},
		read:     func(args arguments) action { return DeadEnd(readOutcome(args)) },
		style:    spelling.FactsAndSentence,
	},
	{
		Name: "solution", Usage: "solution MOVE, MOVE...",
		Help:     "List a sequence of moves that reaches the task's goal.",
		Examples: []string{"solution Cut off S1, Time out S2, C1 pays at S2"},
		synonyms: []string{"solve"},
		read:     readSolution,
		style:    spelling.NameList,
	},
	{
		Name: "flaw", Usage: "flaw TEXT TEXT",
		Help:     "Turn a task into a puzzle. Describe the flaw that its `without` line causes, and then the real rule.",
		Examples: []string{`flaw "A server may vote twice." "A server votes once in each term."`},
		read:     readFlaw,
		style:    spelling.Sentences,
	},
	momentVerb,
}

// TaskLine reports whether a is part of a turn-based task's definition.
func TaskLine(a Action) bool {
	switch a.(type) {
	case Move, Turn, Goal, DeadEnd, Solution, Flaw, Moment:
		return true
	}
	return false
}

const (
	shortestTurn = time.Millisecond
	longestTurn  = 10 * time.Second
)

// Turn sets how long the cluster runs after each move, in virtual time: "turn 500ms".
type Turn struct{ Length time.Duration }

// Verb returns the first word of the action's line.
func (Turn) Verb() string { return "turn" }

// String returns the action's line.
func (a Turn) String() string { return "turn " + durationString(a.Length) }

func (Turn) format() int { return formatWithTasks }

func (a Turn) check(limits) *Error {
	if a.Length < shortestTurn || a.Length > longestTurn {
		return errorAt(durationString(a.Length), "a turn must last from %v to %v, like `turn 500ms`", shortestTurn, longestTurn)
	}
	return nil
}

func readTurn(args arguments) action { return Turn{args.duration(args.next())} }

// Goal is a turn-based task's winning condition. If all its facts hold after a turn, the player wins and sees Text.
type Goal struct {
	Facts []Fact
	Text  string
}

// DeadEnd is like [Goal], but describes a state from which the player can't win.
type DeadEnd Goal

// outcome implements the syntax that Goal and DeadEnd share.
type outcome Goal

// Verb returns the first word of the action's line.
func (Goal) Verb() string { return "goal" }

// String returns the action's line.
func (a Goal) String() string { return "goal " + outcome(a).String() }

func (Goal) format() int { return formatWithTasks }

func (a Goal) check(run limits) *Error { return outcome(a).check(run) }

// Verb returns the first word of the action's line.
func (DeadEnd) Verb() string { return "deadend" }

// String returns the action's line.
func (a DeadEnd) String() string { return "deadend " + outcome(a).String() }

func (DeadEnd) format() int { return formatWithTasks }

func (a DeadEnd) check(run limits) *Error { return outcome(a).check(run) }

func (o outcome) String() string {
	facts := make([]string, len(o.Facts))
	for i, f := range o.Facts {
		facts[i] = f.String()
	}
	return strings.Join(facts, " and ") + " " + strconv.Quote(o.Text)
}

func (o outcome) check(run limits) *Error {
	if len(o.Facts) == 0 || len(o.Facts) > maxFacts || isBlank(o.Text) {
		return &Error{Want: fmt.Sprintf("expected 1 to %d facts and a sentence, like `goal s2 leads \"S2 has won.\"`", maxFacts)}
	}
	for _, f := range o.Facts {
		if err := f.check(run); err != nil {
			return err
		}
	}
	return nil
}

// readOutcome reads facts joined by "and", followed by a quoted string.
func readOutcome(args arguments) outcome {
	o := outcome{Facts: []Fact{readFact(args)}}
	for args.accept("and") {
		o.Facts = append(o.Facts, readFact(args))
	}
	o.Text = args.sentence("`and` between its facts, and then a sentence")
	return o
}

// Flaw turns a task into a puzzle about the rules that its "without" line switches off.
type Flaw struct {
	Text string // describes the flaw; shown below the goal
	Rule string // states the real rule; shown after it defeats the player's moves
}

// Verb returns the first word of the action's line.
func (Flaw) Verb() string { return "flaw" }

// String returns the action's line.
func (a Flaw) String() string { return "flaw " + strconv.Quote(a.Text) + " " + strconv.Quote(a.Rule) }

func (Flaw) format() int { return formatWithTasks }

func (a Flaw) check(limits) *Error {
	if isBlank(a.Text) || isBlank(a.Rule) {
		return &Error{Want: "the flaw and the real rule each need a description"}
	}
	return nil
}

func readFlaw(args arguments) action {
	text := args.sentence("the flaw")
	rule := args.sentence("the real rule")
	return Flaw{text, rule}
}

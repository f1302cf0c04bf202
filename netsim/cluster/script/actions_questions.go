package script

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// A lesson can ask a multiple-choice question with "ask". Each choice has a reply, which tells the learner why that
// choice is right or wrong.

// Limits on the number of choices in a question.
const (
	MinChoices = 2
	MaxChoices = 5
)

var choicesRule = fmt.Sprintf("a question needs %d to %d choices, separated by `|`", MinChoices, MaxChoices)

const wantOneRight = "exactly one choice must start with `right`, like `right \"Yes\" \"S5 can win.\"`"

// Ask asks the user a question, without affecting the cluster:
//
//	ask "Can entry 2 be lost?" "No" "It is of term 2." | right "Yes" "S5 can win."
type Ask struct {
	Question string
	Choices  []Choice // exactly one is right
}

// Choice is one possible answer, with the feedback shown to a user who picks it.
type Choice struct {
	Text, Reply string
	Right       bool
}

// Verb returns the first word of the action's line.
func (Ask) Verb() string { return "ask" }

// String returns the action's line, which reveals the answer.
func (a Ask) String() string {
	choices := make([]string, len(a.Choices))
	for i, c := range a.Choices {
		choices[i] = strconv.Quote(c.Text) + " " + strconv.Quote(c.Reply)
		if c.Right {
			choices[i] = "right " + choices[i]
		}
	}
	return "ask " + strconv.Quote(a.Question) + " " + strings.Join(choices, " | ")
}

func (Ask) format() int { return formatWithFacts }

func (a Ask) check(limits) *Error {
	if len(a.Choices) < MinChoices || len(a.Choices) > MaxChoices {
		return &Error{Want: choicesRule}
	}
	rightChoices, hasBlankText := 0, isBlank(a.Question)
	for i, c := range a.Choices {
		hasBlankText = hasBlankText || isBlank(c.Text) || isBlank(c.Reply)
		if c.Right {
			rightChoices++
		}
		for _, earlier := range a.Choices[:i] {
			if earlier.Text == c.Text {
				return errorAtSecond(c.Text, "the question already has that choice")
			}
		}
	}
	switch {
	case hasBlankText:
		return &Error{Want: "the question, its choices and their replies can't be empty"}
	case rightChoices == 0:
		return &Error{Found: "no right choice", Want: wantOneRight, word: "ask"}
	case rightChoices > 1:
		return &Error{Found: "a second right choice", Want: wantOneRight, word: "right", nth: 2}
	}
	return nil
}

// readAsk reads a question and its choices.
func readAsk(args arguments) action {
	a := Ask{Question: args.sentence("a question")}
	if args.peek().Kind == lex.Bar {
		args.next()
	}
	for !args.failed() {
		c := Choice{Right: args.accept("right")}
		c.Text = args.sentence("each choice")
		c.Reply = args.sentence("a reply to each choice")
		a.Choices = append(a.Choices, c)

		switch t := args.next(); {
		case t.Kind == lex.End && len(a.Choices) >= MinChoices:
			return a
		case t.Kind != lex.Bar || len(a.Choices) == MaxChoices:
			args.fail(t, choicesRule)
		}
	}
	return a
}

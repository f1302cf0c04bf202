package script

import (
	"fmt"
	"strconv"
	"strings"
)

// A lesson can ask a multiple-choice question with the line "ask". Each choice has a reply, which tells
// the learner why that choice is right or wrong.

// Limits of the choices of a question.
const (
	MinChoices = 2
	MaxChoices = 5
)

var choicesRule = fmt.Sprintf("a question has %d to %d choices, with `|` between them", MinChoices, MaxChoices)

const oneRight = "exactly one choice has `right` in front, like `right \"Yes\" \"S5 can win.\"`"

// Ask is a question to the user, without an effect on the cluster:
//
//	ask "Can entry 2 be lost?" "No" "It is of term 2." | right "Yes" "S5 can win."
type Ask struct {
	Question string
	Choices  []Choice // exactly one is right
}

// Choice is an answer to a question, with the reply for a user who chooses it.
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
	rightChoices, hasBlankText := 0, blank(a.Question)
	for i, c := range a.Choices {
		hasBlankText = hasBlankText || blank(c.Text) || blank(c.Reply)
		if c.Right {
			rightChoices++
		}
		for _, earlier := range a.Choices[:i] {
			if earlier.Text == c.Text {
				return errorAtSecond(c.Text, "the question has that choice already")
			}
		}
	}
	switch {
	case hasBlankText:
		return &Error{Want: "a question, its choices and their replies each need a text"}
	case rightChoices == 0:
		return &Error{Found: "no right choice", Want: oneRight, word: "ask"}
	case rightChoices > 1:
		return &Error{Found: "a second right choice", Want: oneRight, word: "right", nth: 2}
	}
	return nil
}

func blank(text string) bool { return strings.TrimFunc(text, isGap) == "" }

// ask reads a question and its choices.
func (p *parser) ask() (action, *Error) {
	var a Ask
	var err *Error
	if a.Question, err = p.sentence("a question"); err != nil {
		return nil, err
	}
	p.optional(tokBar, "")
	for {
		var c Choice
		_, c.Right = p.optional(tokWord, "right")
		if c.Text, err = p.sentence("each choice"); err != nil {
			return nil, err
		}
		if c.Reply, err = p.sentence("a reply to each choice"); err != nil {
			return nil, err
		}
		a.Choices = append(a.Choices, c)
		switch t := p.next(); {
		case t.kind == tokEnd && len(a.Choices) >= MinChoices:
			return a, nil
		case t.kind != tokBar || len(a.Choices) == MaxChoices:
			return nil, p.fail(t, choicesRule)
		}
	}
}

// sentence reads a text in quotes that is not blank.
func (p *parser) sentence(what string) (string, *Error) {
	t := p.next()
	if t.kind != tokQuoted || blank(t.text) {
		return "", p.needs(t, what+" as a text in quotes")
	}
	return t.text, nil
}

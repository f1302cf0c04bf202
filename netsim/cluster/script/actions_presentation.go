package script

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// This file defines two actions that tell the visualizer how to present a lesson. "hide" removes parts of the display
// that the lesson has not explained yet, and "press" lets the learner start the next action with a button.

// presentationVerbs control how a lesson is shown. They don't affect the cluster and, unlike notes, don't pause the
// lesson.
var presentationVerbs = []VerbInfo{
	{
		Name: "hide", Usage: "hide PART...|none",
		Help:     "Hide roles, terms, logs or tools in a lesson, until the next `hide`.",
		Examples: []string{"hide terms logs", "hide none"},
		synonyms: []string{"show", "reveal", "unhide"},
		read:     readHide,
	},
	{
		Name: "press", Usage: "press LABEL",
		Help:     "Give the next action a button, which the student presses at the preceding `note` or `ask`.",
		Examples: []string{"press Crash S1"},
		synonyms: []string{"button", "click"},
		read:     readPress,
		style:    spelling.FreeText,
	},
}

// Parts is a bitmask of parts of the visualizer.
type Parts uint8

// The parts that a lesson can hide.
const (
	PartRoles Parts = 1 << iota // roles, timers, votes, heartbeats and term colours
	PartTerms                   // term numbers
	PartLogs                    // the logs; each server shows its value instead
	PartTools                   // controls that aren't needed to step through the lesson

	allParts = PartRoles | PartTerms | PartLogs | PartTools
)

// partNames lists the parts' names in bit order.
var partNames = []string{"roles", "terms", "logs", "tools"}

// Has reports whether p includes any of the given parts.
func (p Parts) Has(some Parts) bool { return p&some != 0 }

// String returns the names of the parts, such as "terms logs", or "none".
func (p Parts) String() string {
	var list []string
	for i, name := range partNames {
		if p.Has(1 << i) {
			list = append(list, name)
		}
	}
	if list == nil {
		return "none"
	}
	return strings.Join(list, " ")
}

// Hide replaces the set of parts that the visualizer hides: "hide terms logs", "hide none".
type Hide struct{ Parts Parts }

// Verb returns the first word of the action's line.
func (Hide) Verb() string { return "hide" }

// String returns the action's line.
func (a Hide) String() string { return "hide " + a.Parts.String() }

func (Hide) format() int { return formatWithHide }

func (a Hide) check(limits) *Error {
	if a.Parts&^allParts != 0 {
		return &Error{Want: "a lesson can hide only " + words.Join(partNames, "and")}
	}
	return nil
}

// readHide reads part names in any order, or "none".
func readHide(args arguments) action {
	var a Hide
	none := false
	t := args.next()
	for ; t.Kind != lex.End; t = args.next() {
		for _, word := range lex.SplitList(t) {
			name := word.Lower()
			i := slices.Index(partNames, name)
			switch {
			case none, name == "none" && a.Parts != 0:
				args.fail(word, "`none` can't be combined with anything else")
			case name == "none":
				none = true
			case i < 0:
				args.failLazily(word, func() string { return unknownPart(name) })
			default:
				a.Parts |= 1 << i
			}
		}
	}
	if a.Parts == 0 && !none {
		args.failExpected(t, "some of "+words.Join(partNames, "and")+", or `none`")
	}
	return a
}

// unknownPart returns the error message for an invalid part name.
func unknownPart(word string) string {
	if near := Nearest(word, partNames); near != "" {
		return "no part has that name; did you mean `" + near + "`?"
	}
	return "a lesson can hide " + words.Join(partNames, "and") + ", like `hide terms logs`; `hide none` shows everything"
}

// Press lets the learner trigger the next action: "press Crash S1". The preceding stop (a pause in the lesson) shows a
// button with this label, which plays the run up to the next stop.
type Press struct{ Label string }

// maxLabel is the longest button label that fits on a phone, in characters.
const maxLabel = 30

// Verb returns the first word of the action's line.
func (Press) Verb() string { return "press" }

// String returns the action's line, quoting the label if necessary.
func (a Press) String() string { return "press " + freeTextString(a.Label) }

func (Press) format() int { return formatWithHide }

func (a Press) check(limits) *Error {
	switch n := utf8.RuneCountInString(a.Label); {
	case isBlank(a.Label):
		return &Error{Want: "a button needs a label, like `press Crash S1`"}
	case n > maxLabel:
		return &Error{Found: fmt.Sprintf("a label of %d characters", n), Want: fmt.Sprintf("a button has room for %d characters, like `press Crash S1`", maxLabel), word: "press"}
	}
	return nil
}

const pressAfterWhen = "`press` cannot wait for a fact: write it on a line of its own, before the action"

func readPress(args arguments) action { return Press{args.freeText("a label")} }

package script

import (
	"strconv"

	"raftarium/netsim/cluster/script/internal/spelling"
)

// A note is a sentence for the reader of a run, and changes nothing in the cluster. This file reads
// notes, and tells other packages which actions are only such commentary.

// noteVerbs are the actions without an effect.
var noteVerbs = []VerbInfo{
	{
		Name: "note", Usage: "note TEXT",
		Help:     "Add a sentence to the narration; a lecture stops there.",
		Examples: []string{"note S1 cannot reach anybody"},
		synonyms: []string{"comment", "say", "echo", "print"},
		read:     readNote,
		style:    spelling.FreeText,
	},
	{
		Name: "ask", Usage: "ask QUESTION CHOICE REPLY | right CHOICE REPLY ...",
		Help:     "Ask a question with two to five choices, of which one is right.",
		Examples: []string{`ask "Can entry 2 be lost?" "No" "It is of term 2." | right "Yes" "S5 can win."`},
		synonyms: []string{"question", "quiz"},
		read:     readAsk,
		style:    spelling.Sentences,
	},
}

// Note is a comment in a run, without an effect: "note S1 cannot reach anybody".
type Note struct{ Text string }

// Verb returns the first word of the action's line.
func (Note) Verb() string { return "note" }

// String returns the action's line, with quotes around the text if it reads back differently
// without them.
func (a Note) String() string { return "note " + freeTextString(a.Text) }

func (Note) check(limits) *Error { return nil }

func readNote(args arguments) action { return Note{args.freeText("a text")} }

// Commentary reports whether an action only describes a run: a note, a question, an expectation,
// its presentation with [Hide] and [Press], or a line of a task in turns.
func Commentary(a Action) bool {
	switch a.(type) {
	case Note, Ask, Expect, Hide, Press:
		return true
	}
	return TaskLine(a)
}

// Concealed returns the line of an action without the parts that give an answer away: the choices
// of a question, the fact and action of a [When], and the ends and the solution of a task.
func Concealed(a Action) string {
	switch a := a.(type) {
	case Ask:
		return "ask " + strconv.Quote(a.Question)
	case When, Goal, DeadEnd, Solution:
		return a.Verb() + " ..."
	}
	return a.String()
}

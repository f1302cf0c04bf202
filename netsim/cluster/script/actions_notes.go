package script

import (
	"strconv"

	"raftarium/netsim/cluster/script/internal/spelling"
)

// A note is a message for whoever is watching a run, and doesn't affect the cluster. This file parses notes, and tells
// other packages which actions are just commentary.

var noteVerbs = []VerbInfo{
	{
		Name: "note", Usage: "note TEXT",
		Help:     "Show a note to the viewer. A lesson stops at each note.",
		Examples: []string{"note S1 cannot reach anybody"},
		synonyms: []string{"comment", "say", "echo", "print"},
		read:     readNote,
		style:    spelling.FreeText,
	},
	{
		Name: "ask", Usage: "ask QUESTION CHOICE REPLY | right CHOICE REPLY ...",
		Help:     "Ask a question with two to five choices. Exactly one must be right.",
		Examples: []string{`ask "Can entry 2 be lost?" "No" "It is of term 2." | right "Yes" "S5 can win."`},
		synonyms: []string{"question", "quiz"},
		read:     readAsk,
		style:    spelling.Sentences,
	},
}

// Note adds a comment to a run without affecting it: "note S1 cannot reach anybody".
type Note struct{ Text string }

// Verb returns the first word of the action's line.
func (Note) Verb() string { return "note" }

// String returns the action's line, quoting the text if necessary.
func (a Note) String() string { return "note " + freeTextString(a.Text) }

func (Note) check(limits) *Error { return nil }

func readNote(args arguments) action { return Note{args.freeText("some text")} }

// Commentary reports whether a merely describes or presents a run. That covers notes, questions, expectations, [Hide],
// [Press] and the lines of a turn-based task.
func Commentary(a Action) bool {
	switch a.(type) {
	case Note, Ask, Expect, Hide, Press:
		return true
	}
	return TaskLine(a)
}

// Concealed returns a's line without spoilers. It omits a question's choices, a [When]'s fact and action, and a task's
// goals, dead ends and solution.
func Concealed(a Action) string {
	switch a := a.(type) {
	case Ask:
		return "ask " + strconv.Quote(a.Question)
	case When, Goal, DeadEnd, Solution:
		return a.Verb() + " ..."
	}
	return a.String()
}

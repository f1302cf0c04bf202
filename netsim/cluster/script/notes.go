package script

import (
	"strconv"
	"strings"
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
		read:     (*parser).note,
		standard: (*standardizer).note,
	},
	{
		Name: "ask", Usage: "ask QUESTION CHOICE REPLY | right CHOICE REPLY ...",
		Help:     "Ask a question with two to five choices, of which one is right.",
		Examples: []string{`ask "Can entry 2 be lost?" "No" "It is of term 2." | right "Yes" "S5 can win."`},
		synonyms: []string{"question", "quiz"},
		read:     (*parser).ask,
		standard: (*standardizer).sentences,
	},
}

// Note is a comment in a run, without an effect: "note S1 cannot reach anybody".
type Note struct{ Text string }

// Verb returns the first word of the action's line.
func (Note) Verb() string { return "note" }

// String returns the action's line, with quotes around the text if it reads back differently
// without them.
func (a Note) String() string {
	if plainText(a.Text) {
		return "note " + a.Text
	}
	return "note " + strconv.Quote(a.Text)
}

func (Note) check(limits) *Error { return nil }

// note copies the text of a note, with quotes around it if it has invisible characters.
func (s *standardizer) note() *Error {
	// A separator touches the verb or stands alone. In "note :)" it is text.
	rest := trimmed(s.rest)
	if len(rest) > 0 && strings.ContainsRune(":=,;", rest[0].r) {
		touchesVerb := rest[0] == s.rest[0]
		standsAlone := len(rest) == 1 || isGap(rest[1].r)
		if touchesVerb || standsAlone {
			rest = trimmed(rest[1:])
		}
	}
	if len(rest) == 0 {
		return nil
	}
	text := s.string(rest)
	text = text[:commentIn(text, 0)]
	if strings.ContainsFunc(text, invisible) && text[0] != '"' {
		s.word(strconv.Quote(strings.TrimFunc(text, isGap)), rest[0].at)
		return nil
	}
	s.copy(trimmed(rest))
	return nil
}

func (p *parser) note() (action, *Error) {
	text, err := p.freeText("a text")
	return Note{text}, err
}

// freeText reads the rest of the line, or a quoted text. A text that only begins with a quoted
// word keeps its quotes.
func (p *parser) freeText(what string) (string, *Error) {
	p.skipBlanks()
	at := p.pos
	if quoted(p.line[at:]) {
		t := p.next()
		if t.kind == tokEnd {
			return "", p.fail(t, "")
		}
		if p.next().kind == tokEnd {
			return t.text, nil
		}
		// More follows the quoted word, so go back and read the whole line as plain text.
		p.pos = at
		p.err = nil
		p.comment = 0
	}
	text := p.tail()
	if text == "" {
		return "", p.needs(token{off: at}, what)
	}
	return text, nil
}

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

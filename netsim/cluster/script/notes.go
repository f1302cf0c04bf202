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
		standard: (*standardizer).rewriteNote,
	},
	{
		Name: "ask", Usage: "ask QUESTION CHOICE REPLY | right CHOICE REPLY ...",
		Help:     "Ask a question with two to five choices, of which one is right.",
		Examples: []string{`ask "Can entry 2 be lost?" "No" "It is of term 2." | right "Yes" "S5 can win."`},
		synonyms: []string{"question", "quiz"},
		read:     (*parser).ask,
		standard: (*standardizer).rewriteSentences,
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

// rewriteNote rewrites the text after a verb such as "note" for the parser. It copies the text as it was typed, but
// adds quotes if it has invisible characters, as many emoji do. The parser accepts those only in quotes.
func (s *standardizer) rewriteNote([]piece) *Error {
	chars := withoutSeparator(s.typedArguments())
	text := s.typedText(chars)
	text = text[:commentIn(text, 0)]
	if strings.ContainsFunc(text, invisible) && text[0] != '"' {
		s.writeWord(strconv.Quote(strings.TrimFunc(text, isGap)), chars[0].at)
	} else {
		s.writeTyped(chars)
	}
	return nil
}

// withoutSeparator trims the characters after a verb, and drops a separator that touches the verb or stands
// alone. So "note:Hi" and "note = Hi" have the text "Hi", but "note :)" keeps its colon.
func withoutSeparator(afterVerb []char) []char {
	text := trimmed(afterVerb)
	if !startsWithAny(text, ":=,;") {
		return text
	}
	touchesVerb := !isGap(afterVerb[0].r)
	standsAlone := len(text) == 1 || isGap(text[1].r)
	if touchesVerb || standsAlone {
		return trimmed(text[1:])
	}
	return text
}

func (p *parser) note() (action, *Error) {
	text, err := p.freeText("a text")
	return Note{text}, err
}

// freeText reads the rest of the line as one text. what describes it for an error.
//
//	note S1 wins          S1 wins
//	note "S1 wins"        S1 wins
//	note "S1" wins        "S1" wins
func (p *parser) freeText(what string) (string, *Error) {
	p.skipBlanks()
	start := p.lexer // a copy, to go back to
	if quoted(p.line[p.pos:]) {
		first := p.next()
		if first.kind == tokEnd { // the quotes are invalid, and fail returns the lexer's error
			return "", p.fail(first, "")
		}
		if second := p.next(); second.kind == tokEnd {
			return first.text, nil
		}
		p.lexer = start
	}

	text := p.tail()
	if text == "" {
		return "", p.needs(token{kind: tokEnd, off: start.pos}, what)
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

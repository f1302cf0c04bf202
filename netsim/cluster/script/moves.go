package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/internal/words"
	"raftarium/raft"
)

// In a task in turns, the player chooses a move, the cluster runs for a while, and the player chooses
// again. This file has the line "move", which offers moves, and the line "solution", which lists moves
// that win. tasks.go has the other lines of a task.

// standardMoves has the names of the moves that need no label. All but "wait" are verbs.
var standardMoves = []string{"isolate", "heal", "timeout", "crash", "restart", "wipe", "promote", "transfer", "wait"}

// maxMoveLabel is the length limit of a move's label, in characters. With " at S25", it fits a [Press].
const maxMoveLabel = maxLabel - len(" at S25")

const moveExample = "`move \"C1 pays\" put c1 x paid via leader`"

// Move offers moves in a task in turns. It names standard moves, as in "move isolate timeout", or has a
// label and an action:
//
//	move "C1 pays" put c1 x paid via leader
//
// Several lines with the same label form one move.
type Move struct {
	Standard []string // nil for a move with a label
	Label    string
	Action   Action
	// ViaLeader offers the operation at each server that acts as the leader.
	ViaLeader bool
}

// Verb returns the first word of the action's line.
func (Move) Verb() string { return "move" }

// String returns the action's line.
func (a Move) String() string {
	if a.Action == nil {
		return "move " + strings.Join(a.Standard, " ")
	}
	line := "move " + strconv.Quote(a.Label) + " " + a.Action.String()
	if a.ViaLeader {
		line += " via leader"
	}
	return line
}

func (Move) format() int { return formatWithTasks }

func (a Move) check(run limits) *Error {
	if a.Action == nil {
		return checkStandardMoves(a.Standard)
	}
	if err := checkMoveLabel(a.Label); err != nil {
		return err
	}
	if !isMove(a.Action.Verb()) {
		return errorAt(a.Action.Verb(), noMove)
	}
	do, isOperation := a.Action.(Do)
	canGoViaLeader := isOperation && do.Via == raft.None
	if a.ViaLeader && !canGoViaLeader {
		return &Error{Want: "`via leader` belongs to an operation, like " + moveExample}
	}
	return check(a.Action, run)
}

const noMove = "a move is a fault, a repair or an operation, like " + moveExample

// isMove reports whether a verb can be the action of a move.
func isMove(verb string) bool {
	switch verb {
	case "note", "ask", "expect", "when", "hide", "press", "with", "without", "clients", "drop":
		return false
	case "move", "turn", "goal", "deadend", "solution", "flaw", "moment":
		return false
	}
	return true
}

func checkStandardMoves(names []string) *Error {
	if len(names) == 0 {
		return &Error{Want: unknownMove("")}
	}
	for _, name := range names {
		if !slices.Contains(standardMoves, name) {
			return errorAt(name, "%s", unknownMove(name))
		}
	}
	return nil
}

func unknownMove(word string) string {
	if near := Nearest(word, standardMoves); near != "" {
		return "no standard move has that name; did you mean `move " + near + "`?"
	}
	return "the standard moves are " + words.Join(standardMoves, "and") + "; any other needs a label, like " + moveExample
}

func checkMoveLabel(label string) *Error {
	switch n := utf8.RuneCountInString(label); {
	case blank(label):
		return &Error{Want: "a move needs a label, like " + moveExample}
	case n > maxMoveLabel:
		return errorAt(label, "a label has at most %d characters, like %s", maxMoveLabel, moveExample)
	case strings.ContainsAny(label, moveSeparators):
		return errorAt(label, "a label has no comma or semicolon, like %s", moveExample)
	}
	return nil
}

// move reads the names of standard moves, or a label and an action.
func (p *parser) move() (action, *Error) {
	t := p.next()
	switch t.kind {
	case tokEnd:
		return nil, p.needs(t, "standard moves, or a label and an action")
	case tokQuoted:
		return p.labelledMove(t.text)
	}

	var a Move
	for ; t.kind != tokEnd; t = p.next() {
		for _, name := range splitList(t) {
			a.Standard = append(a.Standard, strings.ToLower(name.text))
		}
	}
	return a, nil
}

// labelledMove reads the action after a label.
func (p *parser) labelledMove(label string) (action, *Error) {
	ahead := p.lexer // a copy, so the verb stays unread
	if verb := ahead.next(); !isMove(verb.lower()) {
		return nil, p.fail(verb, noMove)
	}

	p.inMove = true // permits "via leader"
	inner, err := p.innerAction()
	if operation, ok := inner.(viaLeader); ok {
		return Move{Label: label, Action: operation.action, ViaLeader: true}, err
	}
	return Move{Label: label, Action: inner}, err
}

// viaLeader is the parser's result for an operation that ends in "via leader". It never leaves labelledMove.
type viaLeader struct{ action }

// rewriteMove rewrites the arguments of a move for the parser. list has their words and signs in lower case, so
// the label is copied from the typed characters.
//
//	typed:     move "Stop it": Crash server 1
//	standard:  move "Stop it" crash s1
func (s *standardizer) rewriteMove(list []piece) *Error {
	if len(list) == 0 {
		return nil
	}
	typed := s.typedFrom(list[0].at)
	if hasLabel := quoted(s.typedText(typed[:1])); !hasLabel {
		return s.rewriteWords(list)
	}

	labelLength := s.sentenceLength(typed)
	s.writeText(typed[:labelLength])

	afterLabel := s.appendPieces(nil, typed[labelLength:])
	action := skipAny(afterLabel, ":", "=", ",", ";")
	if len(action) > 0 && !isMove(action[0].text) {
		return s.leaveToParser(action) // which refuses the verb
	}
	return s.rewriteStatement(action, verbs)
}

// MaxMoves is the limit of moves in an attempt at a task, and in its solution.
const MaxMoves = 99

// moveSeparators are the characters between the moves of a solution.
const moveSeparators = ",;"

// Solution lists moves that win a task in turns, by their names: "solution Cut off S1, Time out S2".
type Solution struct{ Moves []string }

// Verb returns the first word of the action's line.
func (Solution) Verb() string { return "solution" }

// String returns the action's line.
func (a Solution) String() string { return "solution " + freeTextString(strings.Join(a.Moves, ", ")) }

func (Solution) format() int { return formatWithTasks }

func (a Solution) check(limits) *Error {
	isNoName := func(name string) bool { return blank(name) || strings.ContainsAny(name, moveSeparators) }
	if len(a.Moves) == 0 || len(a.Moves) > MaxMoves || slices.ContainsFunc(a.Moves, isNoName) {
		const example = "`solution Cut off S1, Time out S2`"
		return &Error{Want: fmt.Sprintf("a solution has 1 to %d moves with commas between them, like %s", MaxMoves, example), word: "solution"}
	}
	return nil
}

func (p *parser) solution() (action, *Error) {
	list, err := p.freeText("the names of moves")
	var a Solution
	for name := range strings.FieldsFuncSeq(list, func(r rune) bool { return strings.ContainsRune(moveSeparators, r) }) {
		if !blank(name) {
			a.Moves = append(a.Moves, strings.TrimFunc(name, isGap))
		}
	}
	return a, err
}

// rewriteSolution puts quotes around a whole list that begins with a quote, such as `"Cut off S1", "Time out
// S2".` The inner quotes can stay, because they are ignored when the names of moves are compared.
func (s *standardizer) rewriteSolution(list []piece) *Error {
	if len(list) == 0 || !list[0].is(`"`, "'") {
		return s.rewriteNote(list)
	}
	typed := s.typedText(s.typedFrom(list[0].at))
	s.writeWord(strconv.Quote(typed[:commentIn(typed, 0)]), list[0].at)
	return nil
}

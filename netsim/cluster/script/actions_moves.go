package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/raft"
)

// In a task in turns, the player chooses a move, the cluster runs for a while, and the player chooses
// again. This file has the line "move", which offers moves, and the line "solution", which lists moves
// that win. actions_tasks.go has the other lines of a task.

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

// readMove reads the names of standard moves, or a label and an action.
func readMove(args arguments) action {
	t := args.next()
	switch t.Kind {
	case lex.End:
		args.needs(t, "standard moves, or a label and an action")
	case lex.Quoted:
		return readLabelledMove(args, t.Text)
	}

	var a Move
	for ; t.Kind != lex.End; t = args.next() {
		for _, name := range lex.SplitList(t) {
			a.Standard = append(a.Standard, strings.ToLower(name.Text))
		}
	}
	return a
}

// readLabelledMove reads the action after a label.
func readLabelledMove(args arguments, label string) Move {
	if verb := args.peek(); !isMove(verb.Lower()) {
		args.fail(verb, noMove)
	}
	inner := readAction(args.scanner, nesting{whens: args.nesting.whens, inMove: true})
	if operation, ok := inner.(viaLeader); ok {
		return Move{Label: label, Action: operation.action, ViaLeader: true}
	}
	return Move{Label: label, Action: inner}
}

// viaLeader is the result of readVia for an operation that ends in "via leader". It never leaves readLabelledMove.
type viaLeader struct{ action }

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

func readSolution(args arguments) action {
	isSeparator := func(r rune) bool { return strings.ContainsRune(moveSeparators, r) }
	var a Solution
	for name := range strings.FieldsFuncSeq(args.freeText("the names of moves"), isSeparator) {
		if !blank(name) {
			a.Moves = append(a.Moves, strings.TrimFunc(name, lex.IsGap))
		}
	}
	return a
}

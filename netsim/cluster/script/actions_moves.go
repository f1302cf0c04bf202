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

// In a turn-based task, the player picks a move, the cluster runs for a while, and the player picks again. This file
// defines "move", which offers moves, and "solution", which lists a winning sequence. See actions_tasks.go for a task's
// other lines.

// standardMoves lists the moves that need no label. All but "wait" are verbs.
var standardMoves = []string{"isolate", "heal", "timeout", "crash", "restart", "wipe", "promote", "transfer", "wait"}

// maxMoveLabel is the longest move label, in characters. It leaves space to add " at S25" and still fit a [Press].
const maxMoveLabel = maxLabel - len(" at S25")

const moveExample = "`move \"C1 pays\" put c1 x paid via leader`"

// Move offers moves in a turn-based task. It either lists standard moves, as in "move isolate timeout", or gives a
// label and an action:
//
//	move "C1 pays" put c1 x paid via leader
//
// Lines that share a label form a single move.
type Move struct {
	Standard []string // nil for a labelled move
	Label    string
	Action   Action
	// ViaLeader offers the operation at each server that is acting as leader.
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
		return errorAt(a.Action.Verb(), wantMove)
	}
	do, isOperation := a.Action.(Do)
	canGoViaLeader := isOperation && do.Via == raft.None
	if a.ViaLeader && !canGoViaLeader {
		return &Error{Want: "`via leader` can only follow a client's operation, like " + moveExample}
	}
	return check(a.Action, run)
}

const wantMove = "a move must be a fault, a repair or an operation, like " + moveExample

// isMove reports whether verb can be used in a move.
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
	return "the standard moves are " + words.Join(standardMoves, "and") + "; any other move needs a label, like " + moveExample
}

func checkMoveLabel(label string) *Error {
	switch n := utf8.RuneCountInString(label); {
	case isBlank(label):
		return &Error{Want: "a move needs a label, like " + moveExample}
	case n > maxMoveLabel:
		return errorAt(label, "a label can have at most %d characters, like %s", maxMoveLabel, moveExample)
	case strings.ContainsAny(label, moveSeparators):
		return errorAt(label, "a label can't contain a comma or a semicolon, like %s", moveExample)
	}
	return nil
}

// readMove reads the names of standard moves, or a label and an action.
func readMove(args arguments) action {
	t := args.next()
	switch t.Kind {
	case lex.End:
		args.failExpected(t, "standard moves, or a label and an action")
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
		args.fail(verb, wantMove)
	}
	inner := readAction(args.scanner, nesting{whens: args.nesting.whens, inMove: true})
	if operation, ok := inner.(viaLeader); ok {
		return Move{Label: label, Action: operation.action, ViaLeader: true}
	}
	return Move{Label: label, Action: inner}
}

// viaLeader is how readVia marks an operation that ends in "via leader". readLabelledMove always unwraps it.
type viaLeader struct{ action }

// MaxMoves is the maximum number of moves in a task attempt or solution.
const MaxMoves = 99

// moveSeparators separate the moves in a solution.
const moveSeparators = ",;"

// Solution names the moves that win a turn-based task: "solution Cut off S1, Time out S2".
type Solution struct{ Moves []string }

// Verb returns the first word of the action's line.
func (Solution) Verb() string { return "solution" }

// String returns the action's line.
func (a Solution) String() string { return "solution " + freeTextString(strings.Join(a.Moves, ", ")) }

func (Solution) format() int { return formatWithTasks }

func (a Solution) check(limits) *Error {
	isInvalid := func(name string) bool { return isBlank(name) || strings.ContainsAny(name, moveSeparators) }
	if len(a.Moves) == 0 || len(a.Moves) > MaxMoves || slices.ContainsFunc(a.Moves, isInvalid) {
		const example = "`solution Cut off S1, Time out S2`"
		return &Error{Want: fmt.Sprintf("a solution needs 1 to %d moves, separated by commas, like %s", MaxMoves, example), word: "solution"}
	}
	return nil
}

func readSolution(args arguments) action {
	isSeparator := func(r rune) bool { return strings.ContainsRune(moveSeparators, r) }
	var a Solution
	for name := range strings.FieldsFuncSeq(args.freeText("the names of moves"), isSeparator) {
		if !isBlank(name) {
			a.Moves = append(a.Moves, strings.TrimFunc(name, lex.IsGap))
		}
	}
	return a
}

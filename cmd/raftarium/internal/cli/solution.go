package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

// solutionJSON is the result of the stored solution of a task in turns.
type solutionJSON struct {
	Future int        `json:"future,omitempty"`
	Line   int        `json:"line,omitempty"`
	Moves  []moveJSON `json:"moves"` // those that could be played
	Wins   bool       `json:"wins"`
	Text   string     `json:"text"` // of the goal, or else the reason for the failure
	// Warning describes a weakness of a puzzle whose solution wins, or is "".
	Warning string `json:"warning,omitempty"`
	// Moment is the instant at which the rule of a puzzle acts on these moves.
	Moment *momentJSON `json:"moment,omitempty"`
	// Search is the result of --solve. If the file has no solution, Moves are those of its shortest win.
	Search *searchJSON `json:"search,omitempty"`

	realRaftHolds bool
	skipped       string // the first move that a replay on real Raft has skipped, or ""
}

type momentJSON struct {
	Move    int    `json:"move"` // from 1
	Without string `json:"without"`
	With    string `json:"with"`
}

type moveJSON struct {
	Name   string `json:"name"`
	Effect string `json:"effect"`
	// Narration has the sentences of the turn, with --explain.
	Narration []string `json:"narration,omitempty"`

	lines []string // the narration with its times
}

func isTaskStep(st script.Step) bool { return script.TaskLine(st.Action) }

// hasTask reports whether a scenario has lines of a task in turns.
func hasTask(sc *script.Scenario) bool {
	return slices.ContainsFunc(sc.Branches(), func(f script.Future) bool { return slices.ContainsFunc(f.Steps, isTaskStep) })
}

// checkSolutions plays the solution of each task in turns. Its damage is no part of the verdict.
func (r *runner) checkSolutions(ctx context.Context, o *outcomes) error {
	if r.interrupted || !hasTask(r.scenario) {
		return nil
	}
	var err error
	o.Solutions, err = guarded(ctx, r.playSolutions)
	interrupted := err == nil && ctx.Err() != nil
	if interrupted {
		err = errInterrupted
	}
	for _, s := range o.Solutions {
		undecided := interrupted && s.Search != nil && s.Search.stored == 0 && s.Search.Shortest == nil
		if s.failed() && !undecided {
			o.worst = worseStatus(o.worst, StatusExpectation)
		}
	}
	o.lesson.tasks += uint64(len(o.Solutions))
	return err
}

// warnOfSolutions writes the warnings of the solutions in a file.
func warnOfSolutions(w io.Writer, file string, solutions []solutionJSON) {
	for i := range solutions {
		if s := &solutions[i]; s.Warning != "" {
			fmt.Fprintf(w, "warning: %s: %s%s\n", s.place(file), inFuture(s.Future), s.Warning)
		}
	}
}

// place returns the name of a file, with the line of the solution if it is known.
func (s *solutionJSON) place(file string) string {
	if s.Line == 0 {
		return script.Visible(file)
	}
	return fmt.Sprintf("%s:%d", script.Visible(file), s.Line)
}

// failed reports whether the task has a fault that its author must correct.
func (s *solutionJSON) failed() bool { return !s.Wins || (s.Search != nil && s.Search.failed()) }

func (r *runner) playSolutions(ctx context.Context) (list []solutionJSON, err error) {
	stops, err := lecture.Stops(r.code, r.scenario)
	if err != nil {
		return nil, err
	}
	futures := r.scenario.Branches()
	for _, stop := range stops {
		if stop.Turns == nil && stop.Mistake == "" {
			continue
		}
		result, err := r.judgeTask(ctx, &stop, futures[stop.Future].Steps)
		if err != nil {
			return nil, err
		}
		if len(futures) > 1 {
			result.Future = stop.Future + 1
		}
		list = append(list, result)
	}
	if list == nil {
		list = []solutionJSON{{Text: "The lines of a task need a note after them, at the same time, like `at 1s note Make S2 the leader.`"}}
	}
	return list, nil
}

// aroundNote returns the steps at the time of a stop, split before the last note among them.
func aroundNote(steps []script.Step, stop *lecture.Stop) (before, fromNote []script.Step) {
	steps = slices.DeleteFunc(slices.Clone(steps), func(st script.Step) bool { return st.At != stop.At })
	for i, st := range slices.Backward(steps) {
		if _, isNote := st.Action.(script.Note); isNote {
			return steps[:i], steps[i:]
		}
	}
	return steps, nil
}

func solutionLines(steps []script.Step) (lines []int) {
	for _, st := range steps {
		if _, isSolution := st.Action.(script.Solution); isSolution {
			lines = append(lines, st.Line)
		}
	}
	return lines
}

// judgeTask checks the task at a stop. steps are those of its future.
func (r *runner) judgeTask(ctx context.Context, stop *lecture.Stop, steps []script.Step) (result solutionJSON, err error) {
	task := cmp.Or(stop.Turns, stop.Draft)
	before, fromNote := aroundNote(steps, stop)
	lines := solutionLines(before) // a solution after the note begins a saved replay
	switch {
	case task == nil && slices.ContainsFunc(fromNote, isTaskStep):
		return solutionJSON{Line: fromNote[0].Line, Text: stop.Mistake + " Move this note below them."}, nil
	case task == nil || (task == stop.Draft && !r.flags.solve):
		return solutionJSON{Text: stop.Mistake}, nil
	case len(lines) > 1:
		const oneSolution = "A task has one solution, and line %d has it already. Write all moves in one line, with commas between them."
		return solutionJSON{Line: lines[1], Text: fmt.Sprintf(oneSolution, lines[0])}, nil
	}

	moves := task.Solution
	var search *searchJSON
	if r.flags.solve {
		if search, err = r.searchTask(ctx, task, stop); err != nil {
			return result, err
		}
		if moves == nil {
			moves = search.Shortest
		}
	}

	result, err = r.judgeSolution(task, moves)
	result.Search = search
	if len(lines) > 0 {
		result.Line = lines[0]
	}
	return result, err
}

// judgeSolution plays the solution of a task. That of a puzzle must also fail on real Raft.
func (r *runner) judgeSolution(task *lecture.Task, moves []string) (solutionJSON, error) {
	switch {
	case moves == nil:
		return solutionJSON{Text: "It has no solution, and the search has found none."}, nil
	case len(moves) == 0:
		return solutionJSON{Text: "The goal holds already before move 1."}, nil
	}

	result, err := r.playSolution(task, moves, false)
	if err != nil || !result.Wins || !task.IsPuzzle() {
		return result, err
	}
	onRealRaft, err := r.playSolution(task, moves, true)
	result.realRaftHolds = !onRealRaft.Wins
	alsoWins := "The solution also wins with " + strings.Join(task.Rules, " and ") + " on"
	switch {
	case onRealRaft.Wins && onRealRaft.skipped != "": // earlier releases accepted such a puzzle
		result.Warning = fmt.Sprintf("%s, because the replay on real Raft skips the move %q and goes on. "+
			"Choose a goal that real Raft cannot reach.", alsoWins, onRealRaft.skipped)
	case onRealRaft.Wins:
		result.Wins = false
		result.Text = alsoWins + ", so the goal does not depend on the flaw."
	}
	if err != nil || !result.Wins {
		return result, err
	}

	m, err := task.Moment(r.code, moves)
	if m != nil {
		result.Moment = &momentJSON{Move: m.Move + 1, Without: m.Without.Text, With: m.With.Text}
	}
	return result, err
}

func (r *runner) playSolution(task *lecture.Task, moves []string, real bool) (result solutionJSON, err error) {
	s, err := task.Start(r.code, cluster.Options{Trace: -1, Narrate: true}, real)
	if err != nil {
		return result, err
	}

	var played []*lecture.Move
	for i, name := range moves {
		offered := task.Offered(s, played)
		move := lecture.Find(offered, name)
		switch deadEnd := task.DeadEnd(s); {
		case task.Won(s) != nil:
			result.Wins = real
			result.Text = fmt.Sprintf("The goal holds already before move %d.", i+1)
			return result, nil
		case deadEnd != "" && !real:
			result.Text = fmt.Sprintf("A dead end holds before move %d: %s", i+1, deadEnd)
			return result, nil
		case move == nil && real: // as in the visualizer's replay
			result.skipped = cmp.Or(result.skipped, name)
			continue
		case move == nil:
			result.Text = fmt.Sprintf("Move %d, %q, is not possible. The player can choose: %s.", i+1, name, moveNames(offered))
			return result, nil
		}
		turn, err := r.playTurn(task, s, move)
		if err != nil {
			return result, err
		}
		played = append(played, move)
		result.Moves = append(result.Moves, turn)
	}

	if goal := task.Won(s); goal != nil {
		result.Wins = true
		result.Text = script.Caption(goal.Text)
	} else {
		result.Text = "After the last move, the goal needs " + task.Missing(s) + "."
	}
	return result, nil
}

// playTurn plays one move, and describes its turn.
func (r *runner) playTurn(task *lecture.Task, s *cluster.Session, move *lecture.Move) (turn moveJSON, err error) {
	_, told := s.Notes(0)
	turn.Name = move.Name
	turn.Effect, err = task.Narrate(s, move)
	if err != nil || !r.flags.explain || len(r.flags.about) > 0 {
		return turn, err
	}
	notes, _ := s.Notes(told)
	for i := range notes {
		if notes[i].Action != (script.Press{}).Verb() { // it only repeats the name of the move
			turn.Narration = append(turn.Narration, notes[i].Text)
			turn.lines = append(turn.lines, r.narrationOf(&notes[i]))
		}
	}
	return turn, nil
}

func moveNames(moves []*lecture.Move) string {
	var names []string
	for _, m := range moves {
		names = append(names, m.Name)
	}
	return ifElse(names == nil, "nothing", strings.Join(names, ", "))
}

// lines returns the moves of a solution, its result, and that of the search.
func (s *solutionJSON) lines() []string {
	if s.Search == nil {
		return s.playedLines()
	}
	return append(s.playedLines(), s.Search.lines(s.Future)...)
}

func (s *solutionJSON) playedLines() (lines []string) {
	if len(s.Moves) > 0 {
		lines = append(lines, "the solution, which is no part of the verdict above:")
	}
	for i, m := range s.Moves {
		lines = append(lines, fmt.Sprintf("  %d %s%s", i+1, m.Name, ifElse(m.Effect == "", "", ": "+m.Effect)))
		lines = append(lines, m.lines...)
	}
	if m := s.Moment; m != nil {
		lines = append(lines, fmt.Sprintf("  the rule acts in move %d", m.Move), "    without it: "+m.Without, "    with it: "+m.With)
	}
	if s.Wins {
		result := count(len(s.Moves), "move") + ifElse(s.realRaftHolds, ", and fails on real Raft", "")
		return append(lines, fmt.Sprintf("  ✓ %sthe solution wins in %s: %s", inFuture(s.Future), result, s.Text))
	}
	place := ifElse(s.Line == 0, "", fmt.Sprintf(" (line %d)", s.Line))
	return append(lines, fmt.Sprintf("  ✗ %sthe task FAILED%s: %s", inFuture(s.Future), place, s.Text))
}

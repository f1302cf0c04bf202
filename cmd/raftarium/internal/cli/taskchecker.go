package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

// taskChecker checks a scenario's tasks in turns. It plays them in sessions of its own, so the damage that a
// solution does is no part of a run's verdict.
type taskChecker struct {
	code     cluster.Code
	scenario *script.Scenario
	solver   *solver          // nil without --solve
	narrates bool             // the result has the notes of each turn
	style    postmortem.Style // of those notes
}

// check plays the solution of each task. After an interrupt, it may return results as well as an error.
func (c *taskChecker) check(ctx context.Context) ([]solutionJSON, error) {
	solutions, err := guarded(ctx, c.playSolutions)
	if err != nil || ctx.Err() == nil {
		return solutions, err
	}
	for i, s := range solutions {
		solutions[i].undecided = s.Search != nil && s.Search.stored == 0 && s.Search.Shortest == nil
	}
	return solutions, errInterrupted
}

func (c *taskChecker) playSolutions(ctx context.Context) (list []solutionJSON, err error) {
	stops, err := lecture.Stops(c.code, c.scenario)
	if err != nil {
		return nil, err
	}
	futures := c.scenario.Branches()
	for _, stop := range stops {
		if stop.Turns == nil && stop.Mistake == "" {
			continue
		}
		result, err := c.judgeTask(ctx, &stop, futures[stop.Future].Steps)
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
func (c *taskChecker) judgeTask(ctx context.Context, stop *lecture.Stop, steps []script.Step) (result solutionJSON, err error) {
	task := cmp.Or(stop.Turns, stop.Draft)
	before, fromNote := aroundNote(steps, stop)
	lines := solutionLines(before) // a solution after the note begins a saved replay
	switch {
	case task == nil && slices.ContainsFunc(fromNote, isTaskStep):
		return solutionJSON{Line: fromNote[0].Line, Text: stop.Mistake + " Move this note below them."}, nil
	case task == nil || (task == stop.Draft && c.solver == nil):
		return solutionJSON{Text: stop.Mistake}, nil
	case len(lines) > 1:
		const oneSolution = "A task has one solution, and line %d has it already. Write all moves in one line, with commas between them."
		return solutionJSON{Line: lines[1], Text: fmt.Sprintf(oneSolution, lines[0])}, nil
	}

	moves := task.Solution
	var search *searchJSON
	if c.solver != nil {
		if search, err = c.solver.searchTask(ctx, task, stop); err != nil {
			return result, err
		}
		if moves == nil {
			moves = search.Shortest
		}
	}

	result, err = c.judgeSolution(task, moves)
	result.Search = search
	if len(lines) > 0 {
		result.Line = lines[0]
	}
	return result, err
}

// judgeSolution plays the solution of a task. That of a puzzle must also fail on real Raft.
func (c *taskChecker) judgeSolution(task *lecture.Task, moves []string) (solutionJSON, error) {
	switch {
	case moves == nil:
		return solutionJSON{Text: "It has no solution, and the search has found none."}, nil
	case len(moves) == 0:
		return solutionJSON{Text: "The goal holds already before move 1."}, nil
	}

	result, err := c.playSolution(task, moves, false)
	if err != nil || !result.Wins || !task.IsPuzzle() {
		return result, err
	}
	onRealRaft, err := c.playSolution(task, moves, true)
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

	m, err := task.Moment(c.code, moves)
	if m != nil {
		result.Moment = &momentJSON{Move: m.Move + 1, Without: m.Without.Text, With: m.With.Text}
	}
	return result, err
}

func (c *taskChecker) playSolution(task *lecture.Task, moves []string, real bool) (result solutionJSON, err error) {
	s, err := task.Start(c.code, cluster.Options{Trace: -1, Narrate: true}, real)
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
		turn, err := c.playTurn(task, s, move)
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
func (c *taskChecker) playTurn(task *lecture.Task, s *cluster.Session, move *lecture.Move) (turn moveJSON, err error) {
	_, told := s.Notes(0)
	turn.Name = move.Name
	turn.Effect, err = task.Narrate(s, move)
	if err != nil || !c.narrates {
		return turn, err
	}
	notes, _ := s.Notes(told)
	for i := range notes {
		if notes[i].Action != (script.Press{}).Verb() { // it only repeats the name of the move
			turn.Narration = append(turn.Narration, notes[i].Text)
			turn.lines = append(turn.lines, noteLine(&notes[i], c.style))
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

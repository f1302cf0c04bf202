// Package tasks checks the turn-based tasks of a lesson or puzzle, for `run` and for a course's folder. A [Checker] plays
// each task's solution, and a [Solver] searches all its moves. "Real Raft" means that a puzzle's rules are switched back
// on.
package tasks

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Checker checks a scenario's turn-based tasks, in which the player picks one move per turn to reach a goal. It
// plays them in separate sessions, so violations caused by a solution don't affect the run's verdict.
type Checker struct {
	Code     cluster.Code
	Scenario *script.Scenario
	Solver   *Solver       // nil without --solve
	Narrates bool          // include each turn's narration in the result
	Style    failure.Style // how to format the narration
}

// Check plays each task's solution. If interrupted, it may return partial results along with the error.
func (c *Checker) Check(ctx context.Context) ([]SolutionJSON, error) {
	solutions, err := cli.AwaitGuarded(ctx, c.playSolutions)
	if err != nil || ctx.Err() == nil {
		return solutions, err
	}
	for i, s := range solutions {
		solutions[i].undecided = s.Search != nil && s.Search.stored == 0 && s.Search.Shortest == nil
	}
	return solutions, cli.ErrInterrupted
}

func (c *Checker) playSolutions(ctx context.Context) (list []SolutionJSON, err error) {
	stops, err := lecture.Stops(c.Code, c.Scenario)
	if err != nil {
		return nil, err
	}
	futures := c.Scenario.Branches()
	for _, stop := range stops {
		if stop.Turns == nil && stop.Mistake == "" {
			continue
		}
		result, err := c.checkTask(ctx, &stop, futures[stop.Future].Steps)
		if err != nil {
			return nil, err
		}
		if len(futures) > 1 {
			result.Future = stop.Future + 1
		}
		list = append(list, result)
	}
	if list == nil {
		list = []SolutionJSON{{Text: "A task's lines need a note after them, at the same time, like `at 1s note Make S2 the leader.`"}}
	}
	return list, nil
}

// splitAtNote returns the steps at stop's time, split just before the last note among them.
func splitAtNote(steps []script.Step, stop *lecture.Stop) (before, fromNote []script.Step) {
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

// checkTask checks the task at stop, given the steps of the stop's future.
func (c *Checker) checkTask(ctx context.Context, stop *lecture.Stop, steps []script.Step) (result SolutionJSON, err error) {
	task := cmp.Or(stop.Turns, stop.Draft)
	before, fromNote := splitAtNote(steps, stop)
	lines := solutionLines(before) // a solution after the note begins a saved replay
	switch {
	case task == nil && slices.ContainsFunc(fromNote, IsTaskStep):
		return SolutionJSON{Line: fromNote[0].Line, Text: stop.Mistake + " Move this note below them."}, nil
	case task == nil || (task == stop.Draft && c.Solver == nil):
		return SolutionJSON{Text: stop.Mistake}, nil
	case len(lines) > 1:
		const oneSolution = "A task can have only one solution, and line %d already gives one. Write all the moves on one line, separated by commas."
		return SolutionJSON{Line: lines[1], Text: fmt.Sprintf(oneSolution, lines[0])}, nil
	}

	moves := task.Solution
	var search *searchJSON
	if c.Solver != nil {
		if search, err = c.Solver.searchTask(ctx, task, stop); err != nil {
			return result, err
		}
		if moves == nil {
			moves = search.Shortest
		}
	}

	result, err = c.checkSolution(task, moves)
	result.Search = search
	if len(lines) > 0 {
		result.Line = lines[0]
	}
	return result, err
}

// checkSolution checks that moves win the task. For a puzzle, they must also fail on real Raft.
func (c *Checker) checkSolution(task *lecture.Task, moves []string) (SolutionJSON, error) {
	switch {
	case moves == nil:
		return SolutionJSON{Text: "The task has no `solution` line, and the search found no way to win."}, nil
	case len(moves) == 0:
		return SolutionJSON{Text: "The goal already holds before move 1."}, nil
	}

	result, err := c.playSolution(task, moves, false)
	if err != nil || !result.Wins || !task.IsPuzzle() {
		return result, err
	}
	onRealRaft, err := c.playSolution(task, moves, true)
	result.realRaftHolds = !onRealRaft.Wins
	alsoWins := "The solution also wins with " + strings.Join(task.Rules, " and ") + " switched on"
	switch {
	case onRealRaft.Wins && onRealRaft.skipped != "":
		result.Wins = false
		result.Text = fmt.Sprintf("%s, because the replay on real Raft skips the move %q and goes on. "+
			"Choose a goal that real Raft cannot reach.", alsoWins, onRealRaft.skipped)
		result.Warning = result.Text
	case onRealRaft.Wins:
		result.Wins = false
		result.Text = alsoWins + ", so the goal does not depend on the flaw."
	}
	if err != nil || !result.Wins {
		return result, err
	}

	m, err := task.Moment(c.Code, moves)
	if m != nil {
		result.Moment = &momentJSON{Move: m.Move + 1, Without: m.Without.Text, With: m.With.Text}
	}
	return result, err
}

// playSolution plays moves from the start of the task. They must reach the goal on exactly the last move, without
// passing through a dead end. On real Raft, reaching the goal at any point is a win, and unavailable moves are skipped.
func (c *Checker) playSolution(task *lecture.Task, moves []string, realRaft bool) (result SolutionJSON, err error) {
	s, err := task.Start(c.Code, cluster.Options{Trace: -1, Narrate: true}, realRaft)
	if err != nil {
		return result, err
	}

	var played []*lecture.Move
	for i, name := range moves {
		offered := task.Offered(s, played)
		move := lecture.Find(offered, name)
		switch deadEnd := task.DeadEnd(s); {
		case task.Won(s) != nil:
			result.Wins = realRaft
			result.Text = fmt.Sprintf("The goal already holds before move %d.", i+1)
			return result, nil
		case deadEnd != "" && !realRaft:
			result.Text = fmt.Sprintf("The task reaches a dead end before move %d: %s", i+1, deadEnd)
			return result, nil
		case move == nil && realRaft: // skip it, as the visualizer's replay does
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
		result.Text = "After the last move, the goal still needs " + task.Missing(s) + "."
	}
	return result, nil
}

// playTurn plays one move, and describes its turn.
func (c *Checker) playTurn(task *lecture.Task, s *cluster.Session, move *lecture.Move) (turn moveJSON, err error) {
	_, notesBefore := s.Notes(0)
	turn.Name = move.Name
	turn.Effect, err = task.Narrate(s, move)
	if err != nil || !c.Narrates {
		return turn, err
	}
	notes, _ := s.Notes(notesBefore)
	for i := range notes {
		if notes[i].Action != (script.Press{}).Verb() { // a Press note just repeats the move's name
			turn.Narration = append(turn.Narration, notes[i].Text)
			turn.lines = append(turn.lines, findings.NoteLine(&notes[i], c.Style))
		}
	}
	return turn, nil
}

func moveNames(moves []*lecture.Move) string {
	var names []string
	for _, m := range moves {
		names = append(names, m.Name)
	}
	return words.Either(names == nil, "nothing", strings.Join(names, ", "))
}

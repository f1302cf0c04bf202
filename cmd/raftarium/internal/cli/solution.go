package cli

import (
	"context"
	"fmt"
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

	realRaftHolds bool
}

type moveJSON struct {
	Name   string `json:"name"`
	Effect string `json:"effect"`
}

func isTaskStep(st script.Step) bool { return script.TaskLine(st.Action) }

// checkSolutions plays the solution of each task in turns. Its damage is no part of the verdict.
func (r *runner) checkSolutions(ctx context.Context, o *outcomes) error {
	hasTask := func(f script.Future) bool { return slices.ContainsFunc(f.Steps, isTaskStep) }
	if r.interrupted || !slices.ContainsFunc(r.sc.Branches(), hasTask) {
		return nil
	}
	var err error
	o.Solutions, err = guarded(ctx, func(context.Context) ([]solutionJSON, error) { return playSolutions(r.code, r.sc) })
	for _, s := range o.Solutions {
		if !s.Wins {
			o.worst = worseStatus(o.worst, StatusExpectation)
		}
	}
	o.lesson.tasks += uint64(len(o.Solutions))
	return err
}

func playSolutions(code cluster.Code, sc *script.Scenario) (list []solutionJSON, err error) {
	stops, err := lecture.Stops(code, sc)
	if err != nil {
		return nil, err
	}
	futures := sc.Branches()
	for _, stop := range stops {
		if stop.Turns == nil && stop.Mistake == "" {
			continue
		}
		result := solutionJSON{Text: stop.Mistake}
		if stop.Turns != nil {
			if result, err = judgeSolution(code, stop.Turns); err != nil {
				return nil, err
			}
			result.Line = solutionLine(futures[stop.Future].Steps)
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

func solutionLine(steps []script.Step) (line int) {
	for _, st := range steps {
		if _, is := st.Action.(script.Solution); is {
			line = st.Line
		}
	}
	return line
}

// judgeSolution plays the solution of a task. That of a puzzle must also fail on real Raft.
func judgeSolution(code cluster.Code, task *lecture.Task) (solutionJSON, error) {
	result, err := playSolution(code, task, false)
	if err != nil || !result.Wins || !task.IsPuzzle() {
		return result, err
	}
	onRealRaft, err := playSolution(code, task, true)
	result.realRaftHolds = !onRealRaft.Wins
	if onRealRaft.Wins {
		result.Wins = false
		result.Text = "The solution also wins with " + strings.Join(task.Rules, " and ") + " on, so the goal does not depend on the flaw."
	}
	return result, err
}

func playSolution(code cluster.Code, task *lecture.Task, real bool) (result solutionJSON, err error) {
	s, err := task.Start(code, cluster.Options{Trace: -1, Narrate: true}, real)
	if err != nil {
		return result, err
	}

	var played []*lecture.Move
	for i, name := range task.Solution {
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
		case move == nil:
			result.Text = fmt.Sprintf("Move %d, %q, is not possible. The player can choose: %s.", i+1, name, moveNames(offered))
			return result, nil
		}
		effect, err := task.Narrate(s, move)
		if err != nil {
			return result, err
		}
		played = append(played, move)
		result.Moves = append(result.Moves, moveJSON{move.Name, effect})
	}

	if goal := task.Won(s); goal != nil {
		result.Wins = true
		result.Text = script.Caption(goal.Text)
	} else {
		result.Text = "After the last move, the goal needs " + task.Missing(s) + "."
	}
	return result, nil
}

func moveNames(moves []*lecture.Move) string {
	var names []string
	for _, m := range moves {
		names = append(names, m.Name)
	}
	return words(names == nil, "nothing", strings.Join(names, ", "))
}

// lines returns the moves of a solution and its result.
func (s *solutionJSON) lines() (lines []string) {
	if len(s.Moves) > 0 {
		lines = append(lines, "the solution, which is no part of the verdict above:")
	}
	for i, m := range s.Moves {
		lines = append(lines, fmt.Sprintf("  %d %s%s", i+1, m.Name, words(m.Effect == "", "", ": "+m.Effect)))
	}
	if s.Wins {
		result := count(uint64(len(s.Moves)), "move") + words(s.realRaftHolds, ", and fails on real Raft", "")
		return append(lines, fmt.Sprintf("  ✓ %sthe solution wins in %s: %s", inFuture(s.Future), result, s.Text))
	}
	place := words(s.Line == 0, "", fmt.Sprintf(" (line %d)", s.Line))
	return append(lines, fmt.Sprintf("  ✗ %sthe task FAILED%s: %s", inFuture(s.Future), place, s.Text))
}

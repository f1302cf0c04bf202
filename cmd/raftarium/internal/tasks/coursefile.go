package tasks

import (
	"context"
	"fmt"
	"io"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// CheckFile returns a usage error if any of sc's turn-based tasks would fail in `run`. If checking would take too
// long, it only prints a warning.
func CheckFile(ctx context.Context, code cluster.Code, sc *script.Scenario, file string, s cli.Streams) error {
	if !HasTask(sc) {
		return nil
	}
	short, err := cli.AwaitGuarded(ctx, func(context.Context) (bool, error) { return tasksAreShort(code, sc), nil })
	if err != nil {
		return fmt.Errorf("checking %s: %w", file, err)
	}
	if !short {
		fmt.Fprintf(s.Err, "warning: %s: the run is too long to check its tasks here; check this file with `run`\n", script.Visible(file))
		return nil
	}

	checker := Checker{Code: code, Scenario: sc}
	solutions, err := checker.Check(ctx)
	if err != nil {
		return fmt.Errorf("checking %s: %w", file, err)
	}
	printSolutionWarnings(s.Err, file, solutions)
	for _, solution := range solutions {
		if !solution.Wins && solution.Warning == "" {
			return cli.Misusef("%s: %sthe task fails: %s", solutionLocation(file, &solution), findings.FuturePrefix(solution.Future), solution.Text)
		}
	}
	return nil
}

// maxCheckEvents limits the events simulated for each check of a file, so that the page starts quickly.
const maxCheckEvents = 500_000

// tasksAreShort reports whether sc reaches its tasks within maxCheckEvents, and whether all their solutions together
// fit in another budget of that size. It leaves mistakes in a solution for Checker to report.
func tasksAreShort(code cluster.Code, sc *script.Scenario) bool {
	outline := lecture.NewOutline(code, sc)
	if !outline.Work(maxCheckEvents) {
		return false
	}
	budget := netsim.EventID(maxCheckEvents)
	for _, stop := range outline.Stops {
		if stop.Turns == nil {
			continue
		}
		if !fitsBudget(code, stop.Turns, false, &budget) {
			return false
		}
		if stop.Turns.IsPuzzle() && !fitsBudget(code, stop.Turns, true, &budget) {
			return false
		}
	}
	return true
}

// fitsBudget plays task's solution, on real Raft if realRaft is set, and deducts the events from budget. It reports
// whether the budget was enough.
func fitsBudget(code cluster.Code, task *lecture.Task, realRaft bool, budget *netsim.EventID) bool {
	s, err := task.Start(code, cluster.Options{Trace: -1}, realRaft)
	if err != nil {
		return true
	}
	limit := s.Events() + *budget
	var played []*lecture.Move
	for _, name := range task.Solution {
		move := lecture.Find(task.Offered(s, played), name)
		if move == nil && realRaft { // a replay on real Raft skips unavailable moves
			continue
		}
		if move == nil {
			break
		}
		played = append(played, move)
		for _, action := range move.Actions {
			_, _ = s.Act(action) // Checker reports any error
		}
		for end := s.Now().Add(task.Turn); !s.AdvanceWithin(end, cli.ChunkEvents); {
			if s.Events() >= limit || s.Full() != nil {
				return false
			}
		}
	}
	*budget = limit - min(s.Events(), limit)
	return true
}

// FailedExpectation plays each future up to its last "expect". It returns a warning if one fails or the run is too long
// to check, and "" otherwise.
func FailedExpectation(ctx context.Context, code cluster.Code, sc *script.Scenario) (string, error) {
	var played netsim.EventID
	all := sc.Branches()
	for i, f := range all {
		end := netsim.Time(-1)
		for _, st := range f.Steps {
			if _, ok := st.Action.(script.Expect); ok {
				end = max(end, st.At)
			} else if _, ok := script.Final(st.Action).(script.Expect); ok {
				end = max(end, st.At, f.Until, netsim.Time(sc.Config.For))
			}
		}
		if end < 0 {
			continue
		}
		s, err := cluster.Open(code, &script.Scenario{Config: sc.Config, Set: sc.Set, Steps: f.Steps}, cluster.Options{Trace: -1})
		if err != nil {
			return "", err
		}
		for done := false; !done; {
			if err := context.Cause(ctx); err != nil {
				return "", err
			}
			if played+s.Events() > maxCheckEvents || s.Full() != nil {
				return "the run is too long to check its expectations here", nil
			}
			done = s.AdvanceWithin(end, cli.ChunkEvents)
			for _, e := range s.Expectations() {
				if !e.OK {
					return fmt.Sprintf("%s`at %s expect %s` fails: %s", words.Either(len(all) > 1, findings.FuturePrefix(i+1), ""), e.At, e.Fact, e.Actual), nil
				}
			}
		}
		played += s.Events()
	}
	return "", nil
}

func printSolutionWarnings(w io.Writer, file string, solutions []SolutionJSON) {
	for i := range solutions {
		if s := &solutions[i]; s.Warning != "" {
			fmt.Fprintf(w, "warning: %s: %s%s\n", solutionLocation(file, s), findings.FuturePrefix(s.Future), s.Warning)
		}
	}
}

// solutionLocation returns "file:line" for the solution, or just the file name if the line is unknown.
func solutionLocation(file string, s *SolutionJSON) string {
	if s.Line == 0 {
		return script.Visible(file)
	}
	return fmt.Sprintf("%s:%d", script.Visible(file), s.Line)
}

package turns

import (
	"fmt"

	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
)

// wording chooses the texts of the heading. During play, they state the goal and, in a puzzle, the flaw. Afterwards
// they state the result.
type wording struct {
	progress
	goalText           string
	source             string // the place of the flaw's rule in the paper, or ""
	solutionIsShortest bool   // no win takes fewer moves than the author's solution
}

// present returns the texts for the present state of the attempt. The first case that applies wins.
func (w *wording) present() headline {
	switch {
	// A follow-up that ends a replay has no title of its own.
	case w.shownFollowUp != nil && !w.shownFollowUp.EndsReplay:
		return headline{title: w.shownFollowUp.Title, text: w.shownFollowUp.Text, good: w.Real}
	case w.showsRunWithoutRule():
		return headline{title: "Here the rule would act. The picture shows your run without it.", outcomes: w.pause.outcomes()}
	case w.pause != nil:
		return headline{title: "Here the rule acts. The picture shows real Raft.", outcomes: w.pause.outcomes()}
	// Real marks the replay of the winning moves on real Raft. Goal is the goal that the moves have reached, or nil.
	case w.Real && w.Running():
		return headline{title: "The same moves on real Raft", text: "The missing rule is back."}
	case w.Real && w.Goal != nil:
		return headline{title: "These moves reach the goal on real Raft too.", text: "So they do not depend on the flaw."}
	case w.Real:
		return headline{title: "Real Raft holds.", text: w.ruleText(), good: true}
	// A win. It counts as a success only if the player chose the moves, and did not watch the solution.
	case w.Goal != nil:
		return headline{title: w.praise(), text: script.Caption(w.Goal.Text), good: w.Replay == nil}
	}
	return w.task()
}

// task returns the texts while the player chooses moves.
func (w *wording) task() headline {
	if w.Task.IsPuzzle() {
		return headline{title: w.goalText, text: "The flaw: " + script.Caption(w.Task.Flaw.Text), warns: true}
	}
	return headline{title: w.goalText, text: "After each move, the cluster runs briefly and waits."}
}

// ruleText states the rule that the puzzle lacks, with its place in the paper.
func (w *wording) ruleText() string {
	text := script.Caption(w.Task.Flaw.Rule)
	if w.source != "" {
		text += " (" + w.source + ")"
	}
	return text
}

// praise returns the title after a win. It compares the number of moves with that of the author's solution.
func (w *wording) praise() string {
	moves, known := plain.Plural(len(w.Moves), "move", "moves"), len(w.Task.Solution)
	success := "Solved in "
	if w.Task.IsPuzzle() {
		success = "You broke it in "
	}
	switch {
	case w.Replay != nil:
		return "That is a solution in " + moves + ". Now try it yourself."
	case len(w.Moves) > known:
		return fmt.Sprintf("%s%s. It can be done in %d.", success, moves, known)
	case w.solutionIsShortest:
		return success + moves + ", the fewest possible."
	}
	return success + moves + "."
}

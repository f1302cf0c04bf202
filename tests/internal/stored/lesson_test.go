//go:build slow

package stored

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// checkStops checks the facts about a lesson's stops, where N is a stop's number:
//
//	stops = 3
//	stop N = note | question | task in future 1 at 2s
//	text N = TEXT
//	choices N = "A" "REPLY" | right "B" "REPLY"
//	hidden N = PART...
//	press N = "LABEL" for VERB   the button that leads to the stop
//
// [taskValue] lists the facts about tasks.
func checkStops(t *testing.T, s *sample, scenario *script.Scenario) {
	taskFacts := s.take("turn", "flaw", "play", "real", "attempt", "skips", "moment")
	hasStops := slices.ContainsFunc(s.facts, func(f fact) bool { return f.subject == "stops" })
	if !hasStops && len(taskFacts) == 0 {
		return
	}
	stops, err := lecture.Stops(ourCode(), scenario)
	must(t, err)

	values := map[string]string{"stops": strconv.Itoa(len(stops))}
	for i, stop := range stops {
		n := strconv.Itoa(i + 1)
		kind := "note"
		if stop.Task {
			kind = "task"
		}
		if stop.Ask != nil {
			kind = "question"
			values["choices "+n] = describeChoices(stop.Ask)
		}
		values["stop "+n] = fmt.Sprintf("%s in future %d at %v", kind, stop.Future+1, stop.At.Duration())
		values["text "+n] = stop.Text
		values["hidden "+n] = stop.Hidden.String()
		values["press "+n] = ""
		if cue := stop.Cue; cue != nil && cue.Action != nil {
			values["press "+n] = fmt.Sprintf("%q for %s", cue.Label, cue.Action.Verb())
		}
	}
	s.checkValues(t, values)

	for _, f := range taskFacts {
		kind, rest := f.kind()
		number, moves, _ := strings.Cut(rest, " ")
		task := numbered(t, f, stops, number).Turns
		if task == nil {
			t.Fatalf("%s: stop %s is not a task in turns", f.place, number)
		}
		f.check(t, taskValue(t, scenario, task, kind, strings.Split(moves, ", ")))
	}
}

func describeChoices(ask *script.Ask) string {
	var choices []string
	for _, choice := range ask.Choices {
		text := fmt.Sprintf("%q %q", choice.Text, choice.Reply)
		if choice.Right {
			text = "right " + text
		}
		choices = append(choices, text)
	}
	return strings.Join(choices, " | ")
}

// taskValue returns the value of a fact about the task in turns at stop N:
//
//	turn N = 500ms
//	flaw N = "FLAW" "RULE" without RULE...
//	play N MOVE, MOVE = goal TEXT | deadend TEXT | open | not possible: MOVE
//	real N MOVE, MOVE = ...                         the same on real Raft
//	moment N MOVE, MOVE = move 2 "WITHOUT" "WITH"   where the rule acts on these moves
//	attempt N = MOVE, MOVE                          the saved moves, after `real` for a replay on real Raft
//	skips N = 2 3                                   the moves of that replay that weren't possible
func taskValue(t *testing.T, scenario *script.Scenario, task *lecture.Task, kind string, moves []string) string {
	switch kind {
	case "turn":
		return task.Turn.String()
	case "flaw":
		if !task.IsPuzzle() {
			return ""
		}
		return fmt.Sprintf("%q %q without %s", task.Flaw.Text, task.Flaw.Rule, sortedWords(task.Rules))
	case "play", "real":
		return outcomeOf(t, task, moves, kind == "real")
	case "moment":
		moment, err := task.Moment(ourCode(), moves)
		must(t, err)
		if moment == nil {
			return ""
		}
		return fmt.Sprintf("move %d %q %q", moment.Move+1, moment.Without.Text, moment.With.Text)
	}

	session := startRun(t, scenario)
	advanceTo(session, scenario.Branches()[scenario.Current].Until.Duration())
	attempt := task.Attempt(session)
	if attempt == nil {
		return ""
	}
	var words []string
	if kind == "skips" {
		for _, position := range attempt.Skipped {
			words = append(words, strconv.Itoa(position+1))
		}
		return strings.Join(words, " ")
	}
	for _, move := range attempt.Moves {
		words = append(words, move.Name)
	}
	if attempt.Real {
		return "real " + strings.Join(words, ", ")
	}
	return strings.Join(words, ", ")
}

func outcomeOf(t *testing.T, task *lecture.Task, moves []string, onRealRaft bool) string {
	session, err := task.Start(ourCode(), cluster.Options{Trace: -1}, onRealRaft)
	must(t, err)
	var played []*lecture.Move
	for _, name := range moves {
		move := lecture.Find(task.Offered(session, played), name)
		if move == nil {
			return "not possible: " + name
		}
		must(t, task.Play(session, move))
		played = append(played, move)
	}

	if goal := task.Won(session); goal != nil {
		return "goal " + goal.Text
	}
	if text := task.DeadEnd(session); text != "" {
		return "deadend " + text
	}
	return "open"
}

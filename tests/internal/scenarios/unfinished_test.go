package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
)

// Any two crashes are a right answer to lesson 1's task. If the Append takes longer than its turn, the narration must
// lead the student on to the goal.
func TestEveryRightAnswerToLesson1WinsOrSaysToWait(t *testing.T) {
	const advice, maxWaits = "choose “Wait”", 8
	task := taskIn(t, mustFind(t, "lesson-1"))
	for first := 1; first <= 5; first++ {
		for second := 1; second <= 5; second++ {
			if first == second {
				continue
			}
			s, err := task.Start(code, cluster.Options{Trace: -1, Narrate: true}, false)
			if err != nil {
				t.Fatalf("starting the task: %v", err)
			}
			play := func(name string) string {
				text, err := task.Narrate(s, lecture.Find(task.Moves(), name))
				if err != nil {
					t.Fatalf("narrating the move %q: %v", name, err)
				}
				return text
			}

			play(fmt.Sprint("Crash S", first))
			play(fmt.Sprint("Crash S", second))
			texts := []string{play("C1 appends")}
			for strings.Contains(texts[len(texts)-1], advice) && len(texts) <= maxWaits {
				texts = append(texts, play("Wait"))
			}
			if task.Won(s) == nil {
				t.Errorf("after crashing S%d and S%d, the narration is %q, want it to advise waiting until the win", first, second, texts)
			}
		}
	}
}

func TestNobodyIsToldToWaitForARequestThatCannotSucceed(t *testing.T) {
	task := taskIn(t, mustFind(t, "lesson-1"))
	s, err := task.Start(code, cluster.Options{Trace: -1, Narrate: true}, false)
	if err != nil {
		t.Fatalf("starting the task: %v", err)
	}
	for _, name := range []string{"Crash S1", "Crash S2", "Crash S3", "C1 appends", "Wait"} {
		text, err := task.Narrate(s, lecture.Find(task.Moves(), name))
		if err != nil {
			t.Fatalf("narrating the move %q: %v", name, err)
		}
		if strings.Contains(text, "under way") {
			t.Errorf("the narration of %q is %q, want no hope for a result without a majority", name, text)
		}
	}
}

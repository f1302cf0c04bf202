package shell

import (
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/internal/frame/navigation"
)

// pictureText returns all texts of the cluster and the logs.
func (r *rig) pictureText() string {
	r.endGlide()
	return strings.Join(append(r.textsIn(r.areas.Stage), r.textsIn(r.areas.Logs)...), " ")
}

func TestNoLessonPredictsAnOverwriteBeforeItsLastQuestion(t *testing.T) {
	for _, file := range scenarios.All() {
		isSample := file.Name == "lesson-3" || file.Name == "lesson-4"
		if !strings.HasPrefix(file.Name, "lesson-") || (!isSample && !slow.On()) {
			continue
		}
		for version, suffix := range map[string]string{"built in": "", "a teacher's copy": "# a teacher's copy\n"} {
			t.Run(file.Name+", "+version, func(t *testing.T) {
				r := open(t, laptop)
				r.Apply(Open{Name: file.File(), Text: file.Text + suffix})
				r.Apply(navigation.GoToStop(0))
				r.settle()
				r.followLesson(func() {}, func() {
					if text := r.pictureText(); r.guide.Questions.HasOpen() && strings.Contains(text, "will be overwritten") {
						t.Fatalf("at %v: the picture says %q before the question %q, want no \"will be overwritten\" yet", r.view.Now, text, r.guide.Questions.OpenText())
					}
				})
			})
		}
	}
	if text := lessonStop(t, laptop, "lesson-6", 9).pictureText(); !strings.Contains(text, "will be overwritten") {
		t.Errorf("after its last question, lesson 6 says %q, want the prediction \"will be overwritten\"", text)
	}
}

func TestLesson6StatesTheCommitRuleOnlyAfterItsFirstQuestion(t *testing.T) {
	const rule = "needs an entry of term"
	r := lessonStop(t, laptop, "lesson-6", 1)
	r.followLesson(func() {}, func() {
		if text := r.pictureText(); r.guide.Current() < 4 && strings.Contains(text, rule) {
			t.Fatalf("%s: the picture says %q, want no %q yet", r.where(), text, rule)
		}
	})
	expect.Contains(t, "the picture at the note on the rule", lessonStop(t, laptop, "lesson-6", 6).pictureText(), rule)
}

// The size of a majority of five is the task's first hint.
func TestLesson1LeavesTheMajorityOfFiveToItsTask(t *testing.T) {
	r := lessonStop(t, laptop, "lesson-1", 1)
	r.followLesson(func() {}, func() {
		if n := r.tree.Find("logs/voters"); n != nil {
			t.Fatalf("%s: the legend says %q, want no line about the voters", r.where(), n.Label)
		}
	})
	expect.Contains(t, "the picture of lesson 14, which is about voters", lessonStop(t, laptop, "lesson-14", 7).pictureText(), "are a majority")
}

func TestLesson10NamesTheMajoritiesOnlyAfterAnAnswer(t *testing.T) {
	for step, want := range map[int]bool{2: false, 3: false, 4: true, 5: false, 6: false, 7: true} {
		text := lessonStop(t, laptop, "lesson-10", step).pictureText()
		if got := strings.Contains(text, "Majority"); got != want {
			t.Errorf("step %d shows the word \"Majority\": got %v, want %v; the picture says %q", step, got, want, text)
		}
	}
}

func TestAnUnsolvedCaseTagsNoClock(t *testing.T) {
	const text = `# A stale read
# topic: Find the bug
servers 3
clients 1
election 1h..2h
reads lease
workload none
at 10ms   timeout s1
at 60ms   clock s1 -60%
at 100ms  get c1 x via s1
at 200ms  note C1 read an old value.
at 210ms  note S1 renews its lease.
at 220ms  note S2 waits.
at 220ms  ask "Which step is wrong?" right "S1 in step 1" "Its clock is slow." | "S2 in step 2" "It may wait."
at 230ms  note S1's clock was too slow.
`
	for _, size := range laptopAndPhone {
		r := open(t, size)
		r.do(Tick{Files: []File{{Name: "case.txt", Text: text}}})
		r.settle()
		for presses := 0; r.guide.Case.Unsolved(); presses++ {
			if picture := r.pictureText() + r.wordsOf("server/") + r.wordsOf("leases"); strings.Contains(picture, "clock") || presses > 10 {
				t.Fatalf("%s: after %d keys, the unsolved case says %q, want no clock", r.where(), presses, picture)
			}
			if r.offersChoices() {
				r.key("1")
			} else {
				r.key("PageDown")
			}
			r.passUntilPaused()
		}
		expect.Contains(t, r.where()+": the solved case", r.pictureText(), "slow clock")
	}
}

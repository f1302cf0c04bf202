package shell

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/navigation"
)

const quiz = `"needs raftarium format 3"
# Quiz: one of three servers is alone
# topic: Course
# hint: Restart a server.
servers 3
clients 1
workload none
election 5s..6s
for 1s
at 10ms timeout s1
at 100ms expect s1 leads
at 100ms note S1 leads.
at 150ms crash s2 s3
at 160ms append c1 x secret
at 200ms ask "Can S1 commit?" "Yes" "It is alone." | right "No" "It needs two."
at 250ms pause s1
at 260ms resume s1
at 300ms expect c1 waits
at 300ms note Nothing commits.
at 400ms note Commit the Append.
at 400ms when value x secret note Two of three commit.
`

// The stops of quiz.
const (
	quizFirst = iota
	quizAsk
	quizAnswer
	quizTask
)

const quizAskAt = netsim.Time(200 * time.Millisecond)

func (r *rig) quizAt(stop int) *rig {
	r.library = library.New([]scenarios.Scenario{scenarios.New("quiz", quiz)}, "")
	r.Apply(openFromLibrary{&r.library.All[0], stop + 1})
	r.settle()
	return r
}

// playOn lets the run play until it pauses.
func (r *rig) playOn() {
	r.t.Helper()
	for n := 0; r.player.Playing || r.Arriving(); n++ {
		if r.Update(Tick{Size: r.size}); n > 10_000 {
			r.t.Fatalf("%s: the run is still playing after 10,000 ticks, want it to pause", r.where())
		}
	}
	r.Layout()
}

func (r *rig) restsAt(want int) {
	r.t.Helper()
	r.playOn()
	switch at := r.guide.Current(); {
	case r.guide.InUnscriptedFuture():
		r.t.Fatalf("%s: paused in the user's experiment, want the script's stop %d (from 0)", r.where(), want)
	case at != want:
		r.t.Fatalf("%s: the current stop (from 0) is %d, want %d", r.where(), at, want)
	case !r.guide.At(at):
		r.t.Fatalf("%s: paused at %+v, want exactly at stop %d (from 0)", r.where(), r.travel.Now(), want)
	}
}

func TestEachChoiceOfAQuestionGetsItsOwnFeedback(t *testing.T) {
	r := open(t, wide).quizAt(quizFirst)
	r.click("stops/next")
	r.restsAt(quizAsk)
	r.click("choice/1")
	expect.Equal(t, "right after the choice: caption/lead", r.node("caption/lead").Label, "Watch the run")
	expect.Equal(t, "right after the choice: playing", r.player.Playing, true)
	r.restsAt(quizAnswer)
	r.find("caption/lead", "Not correct. Answer: No")
	r.find("caption/more/", "You chose “Yes”. It is alone.")
	r.click(r.find("stops/", "Look again").ID)
	r.restsAt(quizAsk)
	r.key("2")
	r.restsAt(quizAnswer)
	r.find("caption/lead", "Correct: No")
	r.find("caption/more/", "It needs two.")
}

func TestNoInputPassesAnOpenQuestion(t *testing.T) {
	keys := []string{"End", "Home", "Space", "ArrowRight", "ArrowLeft", "Shift+ArrowRight", "PageDown", "PageUp", "ArrowDown", "V", "]"}
	for seed := range uint64(slow.Count(1, 4)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			rng, r := rand.New(rand.NewPCG(seed, 1)), open(t, wide).quizAt(quizAnswer)
			r.explainCell(1, 2) // a story that knows later events
			r.settle()
			r.Apply(navigation.GoToStop(quizAsk))
			for range 40 {
				switch rng.IntN(8) {
				case 0:
					if err := r.Pass(time.Second); !errors.Is(err, errQuestion) {
						t.Fatalf("Pass beyond the question gives the error %v, want %q", err, errQuestion)
					}
					if err := r.Seek("900ms"); !errors.Is(err, errQuestion) {
						t.Fatalf("Seek beyond the question gives the error %v, want %q", err, errQuestion)
					}
				case 1:
					r.click("timeline")
				default:
					r.key(keys[rng.IntN(len(keys))])
				}
				r.settle()
				if r.view.Now > quizAskAt {
					t.Fatalf("the run is at %v, want it held at the open question at 200ms", r.view.Now)
				}
				if end := r.node("timeline").Max; end > 0.2 {
					t.Fatalf("the timeline reaches %vs, want nothing beyond the open question at 0.2s", end)
				}
				for _, later := range []string{"Nothing commits", "It needs two", "pause S1", "S1 pauses", "pause s1"} {
					if strings.Contains(r.Mirror(1), later) {
						t.Fatalf("the screen has %q, want it hidden until the answer", later)
					}
				}
			}
		})
	}
}

func TestAnExperimentHidesTheScenariosNotesAndQuestions(t *testing.T) {
	r := open(t, wide).quizAt(quizFirst)
	r.key("C")
	r.must(r.Pass(time.Second))
	r.settle()
	m := r.Mirror(1)
	if strings.Contains(m, "Can S1 commit") {
		t.Errorf("the experiment shows the question \"Can S1 commit\", want it hidden; the screen:\n%s", m)
	}
	if strings.Contains(m, "Nothing commits") {
		t.Errorf("the experiment shows the note \"Nothing commits\", want it hidden; the screen:\n%s", m)
	}
	r.click(r.find("stops/", "Back to the scenario").ID)
	r.restsAt(quizFirst)
	r.key("Space")
	r.restsAt(quizAsk)
	err := r.Do("restart s2")
	if !errors.Is(err, errQuestion) {
		t.Errorf("an action at the question gives the error %v, want %q", err, errQuestion)
	}
	r.wantFutures("the futures after one experiment and a refused action", 2)
}

func TestAFailedExpectationWithdrawsTheQuestion(t *testing.T) {
	r := open(t, wide)
	r.Apply(Open{"quiz.txt", strings.Replace(quiz, "crash s2 s3", "crash s2", 1)})
	r.Apply(navigation.GoToStop(quizAsk))
	r.restsAt(quizAsk)
	if r.find("caption/text", "expects: c1 waits"); r.tree.Find("choice/1") != nil {
		t.Error("the lesson asks a question whose answer is wrong in this run, want it withdrawn")
	}
}

func TestAnyActionThatReachesTheGoalCompletesATask(t *testing.T) {
	for _, line := range []string{"restart s2", "restart all"} {
		t.Run(line, func(t *testing.T) {
			r := open(t, phone).quizAt(quizTask)
			r.tapOn("stops/hint")
			r.find("caption/more/", "Restart a server.")
			r.must(r.Pass(2 * time.Second)) // beyond the end of the scenario
			if r.tick(addressInterval); r.progress.Lessons["quiz"].Done {
				t.Fatal("waiting completes the task, want it open until a restart")
			}
			r.mustDo(line)
			r.player.Playing = true
			r.playOn()
			r.find("caption/text", "Two of three commit.")
			if !r.library.LoadProgress(r.host).Lessons["quiz"].Done {
				t.Errorf("the stored progress is %s, want the quiz done", r.host.values[progressKey])
			}
			r.updateAddress()
			again := openWith(t, wide, Options{Library: r.library.All})
			again.OpenAddress(r.host.history[len(r.host.history)-1].Encode(), true)
			again.playOn()
			again.find("caption/lead", "Done")
		})
	}
}

func TestALessonContinuesInALaterVersion(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"unchanged":              {quiz, "Nothing commits."},
		"note inserted":          {strings.Replace(quiz, "at 150ms", "at 120ms note New.\nat 150ms", 1), "Nothing commits."},
		"note rewritten":         {strings.Replace(quiz, "Nothing commits.", "Rewritten.", 1), "Rewritten."},
		"inserted and rewritten": {strings.NewReplacer("Nothing commits.", "Rewritten.", "at 150ms", "at 120ms note New.\nat 150ms").Replace(quiz), "S1 leads."},
	} {
		t.Run(name, func(t *testing.T) {
			before := open(t, wide).quizAt(0)
			before.moveToStep(3)
			r := openWith(t, wide, Options{Host: before.host, Library: []scenarios.Scenario{scenarios.New("quiz", c.text)}})
			r.click(r.find("library/continue", "step 3").ID)
			r.playOn()
			r.find("caption/text", c.want)
		})
	}
}

func TestInvalidStoredProgressLeadsToTheFirstStop(t *testing.T) {
	for _, stored := range []string{"{", "null", `{"lessons":{"lesson-1":{"step":-4}}}`, `{"last":"gone","lessons":{"lesson-1":{"step":99}}}`} {
		t.Run(stored, func(t *testing.T) {
			r := openWith(t, wide, Options{Host: &memory{values: map[string]string{progressKey: stored}}})
			r.key("J")
			r.restsAt(0)
		})
	}
}

func TestEachStepHasAnAddress(t *testing.T) {
	for stop := range quizTask + 1 {
		t.Run(fmt.Sprint("step ", stop+1), func(t *testing.T) {
			r := open(t, wide).quizAt(stop)
			r.key("=")
			_, fragment, _ := strings.Cut(r.host.copied, "#")
			if want := (link.Start{Open: "quiz", Step: stop + 1}).Encode(); fragment != want {
				t.Fatalf("the copied address is %q, want %q", fragment, want)
			}
			other := openWith(t, wide, Options{Library: r.library.All})
			other.OpenAddress(fragment, true)
			other.restsAt(stop)
			expect.Equal(t, "the address opens at a question", other.player.AtQuestion(), stop == quizAsk)
		})
	}
}

func TestAMisspelledFileInAnAddressGetsASuggestion(t *testing.T) {
	r := open(t, wide)
	r.OpenAddress("open=partiton", false)
	r.tick(1)
	r.find("dialog/text", "Did you mean partition")
}

func TestNextReachesTheLastOfTenThousandNotes(t *testing.T) {
	slow.Test(t, "needs a large run")
	var text strings.Builder
	text.WriteString("servers 1\nworkload none\n")
	for i := range 10_000 {
		fmt.Fprintf(&text, "at %dms note Number %d.\n", i+1, i+1)
	}
	r := open(t, wide)
	r.Apply(Open{"many.txt", text.String()})
	r.Apply(navigation.GoToStop(9_998))
	r.playOn()
	r.key("PageDown")
	r.restsAt(9_999)
	r.find("caption/title", "10000 of 10000")
}

func TestARemoteControlGivesALecture(t *testing.T) {
	r := open(t, projector).quizAt(quizFirst)
	r.key("F5")
	r.key("Tab") // the focus does not matter
	r.key("PageDown")
	r.restsAt(quizAsk)
	if r.tree.Find("choice/1") != nil {
		t.Error("the choices appear with the question, want them only after another Page Down")
	}
	r.key("PageDown")
	r.find("choice/2", "No")
	r.key("PageDown")
	r.restsAt(quizAnswer)
	r.find("caption/lead", "Answer: No")

	lines, settings := r.lines(), r.settings
	for _, key := range []string{"Escape", "Escape", "B", "F5", ".", ".", "B", "PageDown", "Escape", "B", "C"} {
		r.key(key)
	}
	r.restsAt(quizAnswer)
	expect.DeepEqual(t, "after the remote's other keys: the actions", r.lines(), lines)
	expect.Equal(t, "after the remote's other keys: the settings", r.settings, settings)
	expect.Equal(t, "after the remote's other keys: presenting", r.presenting, true)
	expect.Equal(t, "after the remote's other keys: the screen is blank", r.screenBlanked, false)

	r.mustDo("restart s2")
	r.must(r.Pass(time.Second))
	r.tick(1)
	r.find("caption/lead", "Your experiment")
	r.key("PageDown")
	r.restsAt(quizAnswer)
	r.key("PageUp")
	r.restsAt(quizAsk)
	expect.Equal(t, "after Page Up: at a question", r.player.AtQuestion(), true)
	r.wantFutures("after Page Up: the futures", 2)
}

func TestAnExperimentOmitsTheScenariosLaterFaults(t *testing.T) {
	r := open(t, wide).quizAt(quizFirst)
	r.mustDo("isolate s3")
	r.must(r.Pass(time.Second))
	if lines := r.lines(); lines[len(lines)-1] != "isolate s3" {
		t.Errorf("the experiment has the actions %q, want none after isolate s3", lines)
	}
	r.updateAddress()
	again := openWith(t, wide, Options{Library: r.library.All})
	again.OpenAddress(r.host.history[len(r.host.history)-1].Encode(), true)
	again.playOn()
	expect.Equal(t, "after a reload: the digest, compared with the original's", again.view.Digest, r.view.Digest)
	expect.Equal(t, "after a reload: in an experiment", again.guide.InUnscriptedFuture(), true)
	r.key("Backspace")
	r.restsAt(quizFirst)
}

func TestATaskReportsItsState(t *testing.T) {
	r := open(t, wide).quizAt(quizTask)
	r.key("PageDown")
	r.find("toast", "This is a task")
	r.Dismiss()
	r.must(r.Pass(time.Second))
	r.tick(1)
	r.find("caption/lead", "Not solved yet")
	r.click(r.find("stops/", "Try again").ID)
	r.restsAt(quizTask)

	r.mustDo("without persistent-vote")
	r.mustDo("restart s2")
	r.must(r.Pass(time.Second))
	r.tick(1)
	r.click("stops/leave")
	r.key("J")
	r.find("caption/lead", "doesn't allow switching rules")
}

func TestFuturesMayHaveTheSameNote(t *testing.T) {
	r := open(t, wide)
	r.Apply(Open{"same.txt", `"needs raftarium format 3"
workload none
future 1
at 1ms note Start.
at 5ms crash s1
at 5ms note One is down.
future 2 from 1 at 2ms
at 5ms crash s2
at 5ms note One is down.
future 3 from 1 at 2ms
at 5ms crash s3
at 5ms note One is down.
`})
	for stop := range 4 {
		r.key("PageDown")
		r.restsAt(stop)
	}
}

func TestAQuestionBeforeATaskHasItsReply(t *testing.T) {
	r := open(t, wide)
	r.Apply(Open{"quiz.txt", strings.Replace(quiz, "at 300ms note Nothing commits.\n", "", 1)})
	r.Apply(navigation.GoToStop(quizAsk))
	r.restsAt(quizAsk)
	r.key("1")
	r.playOn()
	r.find("caption/more/", "It is alone.")
}

func TestATriggeredSwitchOfARuleCompletesNoTask(t *testing.T) {
	r := open(t, wide).quizAt(quizTask)
	r.mustDo("when s1 leads without persistent-vote")
	r.mustDo("restart s2")
	r.must(r.Pass(time.Second))
	r.tick(1)
	r.find("caption/lead", "doesn't allow switching rules")
}

func TestALessonKeepsItsHeaderInEveryEncoding(t *testing.T) {
	utf16 := "\xff\xfe" + strings.Join(strings.Split(quiz, ""), "\x00") + "\x00"
	for encoding, text := range map[string]string{"UTF-16": utf16, "Markdown": "Here it is:\n```\n" + quiz + "```\n"} {
		t.Run(encoding, func(t *testing.T) {
			r := open(t, wide)
			r.do(Tick{Files: []File{{Name: "mine.txt", Text: text}}})
			hints := r.origin.file.Hints()
			expect.Equal(t, "the run's name", r.name, "Quiz")
			expect.Equal(t, "in a lesson", r.guide.InLesson(), true)
			expect.Len(t, "the number of hints", hints, 1)
		})
	}
}

func TestAPresentationCountsItsStopsWhateverCardIsOpen(t *testing.T) {
	r := open(t, wide).quizAt(2)
	r.Apply(setPresenting{true})
	r.Apply(openWrittenHistory{text: staleRead})
	r.tick(1)
	if got := r.node("clock").Label; !strings.HasSuffix(got, "3 of 4") {
		t.Errorf("the bar says %q at the third stop, want it to end with \"3 of 4\"", got)
	}
}

func TestTheVerticalArrowsOfARemoteActLikeItsPageKeys(t *testing.T) {
	for _, name := range []string{"intro", "lesson-6", "puzzle-6"} {
		t.Run(name, func(t *testing.T) {
			arrows, pages := lessonStop(t, laptop, name, 1), lessonStop(t, laptop, name, 1)
			arrows.key("F2")
			pages.key("F2")
			for i := range 40 {
				direction := []string{"Down", "Down", "Down", "Down", "Up"}[i%5]
				arrows.key("Arrow" + direction)
				pages.key("Page" + direction)
				arrows.settle()
				pages.settle()
				if got, want := arrows.travel.Now(), pages.travel.Now(); got != want {
					t.Fatalf("press %d: Arrow%s leads to %+v, want %+v as with the page key", i+1, direction, got, want)
				}
			}
		})
	}
}

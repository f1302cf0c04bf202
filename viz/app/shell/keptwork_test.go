package shell

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/address"
)

// actAndStartAgain performs the actions, and then starts again without them.
func (r *rig) actAndStartAgain(lines ...string) {
	for _, line := range lines {
		r.mustDo(line)
	}
	r.key("Shift+Home")
	r.settle()
}

// earlierRuns opens the library, and returns the labels of its earlier runs.
func (r *rig) earlierRuns() (labels []string) {
	r.Apply(showDialog{onscreen.DialogLibrary})
	r.tick(1)
	for i := range r.shelf {
		labels = append(labels, r.node("earlier/"+strconv.Itoa(i)).Label)
	}
	return labels
}

func TestTheRunWithTheMostActionsIsNeverEvicted(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	h := new(desktopHost)
	r := h.launch(t, plainLaunch)
	r.actAndStartAgain("crash s2", "crash s3", "isolate s1")

	for round := range 12 {
		if random.IntN(3) == 0 {
			r.Close()
			r = h.launch(t, plainLaunch)
		}
		for range random.IntN(4) { // these are changes, but they leave no action
			r.mustDo("pause s1")
			r.ctrl("Z")
			r.settle()
		}
		newest := fmt.Sprintf("put c1 x %d", round)
		r.actAndStartAgain(newest)

		for place, labels := range map[string][]string{"this window": r.shelf.Labels(), "the next": h.launch(t, plainLaunch).shelf.Labels()} {
			what := fmt.Sprintf("round %d, in %s: ", round, place)
			expect.Len(t, what+"the runs", labels, min(round+2, 5))
			expect.Contains(t, what+"the newest run", labels[0], newest)
			expect.Contains(t, what+"the oldest run", labels[len(labels)-1], "isolate s1 and 2 more")
		}
	}
	expect.Equal(t, "the long run's actions", h.shelvedActions(t)[4], "crash s2, crash s3, isolate s1")
}

func TestALessonsOwnStepsDoNotCountAsActions(t *testing.T) {
	r := new(desktopHost).launch(t, Options{})
	r.Apply(Paste{"#figure-8&at=1s"})
	r.settle()
	r.actAndStartAgain("pause s4")
	if label := r.shelf.Labels()[0]; !strings.HasSuffix(label, ": pause s4") {
		t.Errorf("the run's label is %q, want it to end with the only action, pause s4", label)
	}
}

func TestTheLibraryTellsItsRunsApart(t *testing.T) {
	h := new(desktopHost)
	r := h.launch(t, plainLaunch)
	r.actAndStartAgain("crash s1")
	r.actAndStartAgain("crash s2")
	r.actAndStartAgain("crash s1", "crash s3")
	r.actAndStartAgain("crash s2", "crash s3")

	next := h.launch(t, plainLaunch)
	expect.DeepEqual(t, "the labels", next.earlierRuns(), []string{
		"Free play at 0:00.000: crash s3 and 1 more",
		"Free play at 0:00.000: crash s3 and 1 more (2)",
		"Free play at 0:00.000: crash s2",
		"Free play at 0:00.000: crash s1",
	})
	checkLayout(t, next)
}

func TestTheLongestLabelFitsOnAPhone(t *testing.T) {
	r := new(desktopHost).launchWithFile(t, "/home/me/"+strings.Repeat("W", 28)+".txt", "servers 3\n")
	r.actAndStartAgain("crash s1", "put c1 x "+strings.Repeat("W", 60))
	r.size = draw.Point{X: 320, Y: 2000}
	expect.Contains(t, "the label", r.earlierRuns()[0], "W… and 1 more")
	checkLayout(t, r)
}

func TestLogsThatWereEnteredByHandAreKept(t *testing.T) {
	h := new(desktopHost)
	first := h.launch(t, plainLaunch)
	first.Apply(Paste{"S1: 1 2 4\nS2: 1 2\nS3: 1 2"})
	first.tick(1)
	first.click("dialog/ok")
	first.tick(TicksPerSecond)

	next := h.launch(t, plainLaunch)
	expect.DeepEqual(t, "the runs", next.shelf.Labels(), []string{"Free play at 0:00.000: logs 1 2 4, 1 2, 1 2"})
	next.click("continue")
	next.settle()
	expect.DeepEqual(t, "the continued run's logs", next.player.Base.Config.Given.Logs, first.player.Base.Config.Given.Logs)
	expect.Equal(t, "the continued run plays", next.player.Playing, false)

	next.mustDo("crash s2")
	next.Close()
	expect.DeepEqual(t, "the runs after acting on the logs", h.shelvedActions(t), []string{"crash s2"})
}

// fullDisk is a desktop that can't store a run.
type fullDisk struct{ *desktopHost }

func (fullDisk) StoreRun(string) {}

func TestARunThatCannotBeKeptIsReportedOnce(t *testing.T) {
	const warning = "can't be kept"
	for what, after := range map[string]func(r *rig){
		"an action":                   func(*rig) {},
		"an action and a fresh start": func(r *rig) { r.key("Shift+Home") },
	} {
		h := new(desktopHost)
		r := h.launch(t, plainLaunch)
		r.mustDo("crash s1")
		r.tick(TicksPerSecond)
		expect.Equal(t, "the toast warns while there's room", strings.Contains(r.screen.Toast().Text, warning), false)

		r.model.host = fullDisk{h}
		r.mustDo("crash s2")
		after(r)
		r.tick(TicksPerSecond)
		expect.Contains(t, "the toast after "+what, r.screen.Toast().Text, warning, "Save")

		r.mustDo("crash s3")
		r.tick(TicksPerSecond)
		expect.Equal(t, "the toast warns again after "+what, strings.Contains(r.screen.Toast().Text, warning), false)
	}
}

func TestContinueOffersALessonThatWasUsedLast(t *testing.T) {
	for kind, openLesson := range map[string]func(h *desktopHost) *rig{
		"built-in": func(h *desktopHost) *rig {
			r := h.launch(t, Options{})
			r.OpenAddress("open=lesson-1", true)
			return r
		},
		"a course's": func(h *desktopHost) *rig {
			r := h.launchWithCourse(t)
			r.Apply(Paste{"#votes"})
			return r
		},
		"a file's": func(h *desktopHost) *rig { return h.launchWithFile(t, "/home/me/votes.txt", votesLesson) },
	} {
		t.Run(kind, func(t *testing.T) {
			h := new(desktopHost)
			offer := func() string { return h.launch(t, plainLaunch).node("continue").Label }
			h.launch(t, plainLaunch).actAndStartAgain("crash s2")

			glance := openLesson(h)
			glance.settle()
			glance.Close()
			expect.Contains(t, "the offer after merely opening the lesson", offer(), "Free play")

			lesson := openLesson(h)
			lesson.settle()
			lesson.guide.JumpTo(1)
			lesson.settle()
			lesson.tick(TicksPerSecond)
			expect.Contains(t, "the offer after moving on in the lesson", offer(), lesson.name)

			next := h.launch(t, plainLaunch)
			next.click("continue")
			next.settle()
			expect.Equal(t, "the continued lesson's note", next.guide.Caption().Text, lesson.guide.Caption().Text)
			expect.Equal(t, "the continued lesson is built in", next.isBuiltIn(), kind == "built-in")
			next.Close()
			expect.DeepEqual(t, "the kept runs", h.shelvedActions(t), []string{"crash s2"})

			h.launch(t, plainLaunch).actAndStartAgain("crash s3")
			expect.Contains(t, "the offer after new work", offer(), "Free play")
		})
	}
}

func TestALessonIsOfferedWithoutAnyKeptRun(t *testing.T) {
	h := new(desktopHost)
	r := h.launch(t, Options{})
	r.OpenAddress("open=lesson-1&step=3", true)
	r.settle()
	r.Close()
	expect.Contains(t, "the offer", h.launch(t, plainLaunch).node("continue").Label, r.name)

	h.launch(t, plainLaunch).actAndStartAgain("crash s2")
	expect.DeepEqual(t, "the runs after the first work", h.shelvedActions(t), []string{"crash s2"})
}

func TestTheSampleOfALastLessonOpens(t *testing.T) {
	sample, err := os.ReadFile("testdata/last-lesson.json")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	h := &desktopHost{lastRun: string(sample)}
	expect.DeepEqual(t, "the sample's runs", h.shelvedActions(t), []string{"crash s2"})
	r := h.launch(t, plainLaunch)
	r.click("continue")
	r.settle()
	expect.Equal(t, "the lesson's number", r.lessonNumber(), 1)
	expect.Equal(t, "the lesson's stop", r.guide.Current(), 1)
}

func TestAWrittenHistoryIsNotSavedAsTheHiddenRun(t *testing.T) {
	h := new(desktopHost)
	r := h.launch(t, Options{})
	r.Apply(Paste{"C1: |--Ap--|\nC2:    |--Aq--|"})
	r.ctrl("S")
	expect.Equal(t, "the saved file's name", h.name, "")
	expect.Contains(t, "the toast", r.screen.Toast().Text, "A history can't be saved")
}

// noText is a desktop whose clipboard can't be read.
type noText struct{ *desktopHost }

func (noText) Clipboard() (string, error) { return "", errors.New("there is no clipboard") }

func TestAnEmptyClipboardIsNotBlamedOnItsText(t *testing.T) {
	h := new(desktopHost)
	r := h.launch(t, Options{})
	r.model.host = noText{h}
	r.ctrl("V")
	expect.Equal(t, "the toast without a clipboard", r.screen.Toast().Text, "Not pasted: there is no clipboard.")
	r.Apply(Paste{" \n"})
	expect.Equal(t, "the toast for a blank text", r.screen.Toast().Text, "Not pasted: the clipboard holds no text.")
}

func TestAKeptRunContinuesWithChangedCode(t *testing.T) {
	h := new(desktopHost)
	first := h.launch(t, plainLaunch).lead()
	first.mustDo("crash s2")
	first.Close()

	// Other code would have computed another digest.
	digest := "digest=" + address.Digest(first.view)
	expect.Contains(t, "the stored run", h.lastRun, digest)
	h.lastRun = strings.Replace(h.lastRun, digest, "digest=0badc0de", 1)

	next := h.launch(t, plainLaunch)
	next.click("continue")
	next.settle()
	expect.Equal(t, "the dialog", nameOf(next.screen.Dialog()), nameOf(onscreen.NoDialog))
	next.wantActions("crash s2")
}

func TestAPastedLinkSetsThePresentationMode(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{"#lesson-1&present=1"})
	expect.Equal(t, "presenting after a link with present=1", r.presenting, true)
	r.Apply(Paste{"#lesson-2"})
	expect.Equal(t, "presenting after a link without it", r.presenting, false)
}

func TestUndoAfterACoursesFileIsReadAgainRestoresTheOldText(t *testing.T) {
	h := new(desktopHost)
	r := h.launchWithCourse(t)
	r.Apply(Paste{"#votes&step=2"})
	r.settle()
	r.mustDo("crash s2")
	h.files["/course/votes.txt"] = strings.Replace(votesLesson, "One.", "Edited.", 1)
	r.key("Shift+Home")
	r.settle()
	expect.Equal(t, "the note after starting again", r.guide.Caption().Text, "Edited.")

	r.click(undoID)
	r.settle()
	expect.Equal(t, "the restored run has the action", slices.Contains(r.lines(), "crash s2"), true)
	expect.Equal(t, "the restored run counts as built in", r.isBuiltIn(), false)

	// The restored run still belongs to its file.
	r.key("Shift+Home")
	r.settle()
	expect.Equal(t, "the note after starting the restored run again", r.guide.Caption().Text, "Edited.")
}

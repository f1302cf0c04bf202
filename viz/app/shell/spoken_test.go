package shell

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/ui"
)

// forEachQuestion calls check with a function that opens the question, for the questions of the lessons.
func forEachQuestion(t *testing.T, check func(t *testing.T, openQuestion func() *rig)) {
	questions := 0
	for _, lesson := range slow.OneIn(5, open(t, wide).library.Lessons) {
		for i, stop := range lessonStop(t, wide, lesson.Name, 1).guide.Stops() {
			if stop.Ask == nil {
				continue
			}
			questions++
			t.Run(fmt.Sprintf("%s, stop %d", lesson.Name, i+1), func(t *testing.T) {
				check(t, func() *rig { return lessonStop(t, wide, lesson.Name, i+1) })
			})
		}
	}
	if questions == 0 {
		t.Error("the lessons have no question, want at least one")
	}
}

// expectSpokenChoices checks that the status names every choice on the screen, with its number.
func expectSpokenChoices(t *testing.T, when string, r *rig) {
	t.Helper()
	r.node("choice/2")
	for number := 1; ; number++ {
		choice := r.tree.Find("choice/" + strconv.Itoa(number))
		if choice == nil {
			return
		}
		expect.Contains(t, "the status "+when, r.status(), fmt.Sprintf("%d: %s", number, choice.Label))
	}
}

func TestAScreenReaderHearsAQuestionsChoices(t *testing.T) {
	forEachQuestion(t, func(t *testing.T, openQuestion func() *rig) {
		r := openQuestion()
		expectSpokenChoices(t, "at the question", r)

		r.key("PageDown")
		expect.Contains(t, "the status after Next", r.status(), playback.ChooseFirst)
		expectSpokenChoices(t, "after Next", r)

		r.key("1")
		expect.Equal(t, "the status asks for an answer after one", strings.Contains(r.status(), "to answer"), false)
	})
}

func TestTheDigitRowPicksAChoiceWhateverItTypes(t *testing.T) {
	strokes := []struct {
		name  string
		key   ui.Key
		typed string
	}{
		{"French", ui.Key{Name: "1"}, "&"},
		{"French with Shift", ui.Key{Name: "1", Shift: true}, "1"},
		{"Czech", ui.Key{Name: "1"}, "+"},
		{"Lithuanian", ui.Key{Name: "1"}, "ą"},
		{"a keypad", ui.Key{Name: "Numpad1"}, "1"},
	}
	forEachQuestion(t, func(t *testing.T, openQuestion func() *rig) {
		clicked := openQuestion()
		clicked.pressNodes("choice/1")
		clicked.Layout()
		want := clicked.guide.Caption().Caption

		for i, stroke := range strokes {
			r := openQuestion()
			if i%2 == 1 {
				r.key("Tab") // a focused control doesn't keep the digit
			}
			r.Stroke([]ui.Key{stroke.key}, []rune(stroke.typed))
			r.Layout()
			expect.Equal(t, stroke.name+": the caption", fmt.Sprint(r.guide.Caption().Caption), fmt.Sprint(want))
			expect.Equal(t, stroke.name+": the clipboard", r.host.copied, "")
		}
	})
}

func TestAShiftedDigitAndADialogLeaveTheQuestionOpen(t *testing.T) {
	r := lessonStop(t, wide, "lesson-4", 3)

	r.Stroke([]ui.Key{{Name: "1", Shift: true}}, []rune("!"))
	expect.Equal(t, "the question is open after Shift+1", r.player.AtQuestion(), true)

	r.key("Escape")
	r.key("?")
	r.Stroke([]ui.Key{{Name: "1"}}, []rune("1"))
	expect.Equal(t, "the question is open after 1 in a dialog", r.player.AtQuestion(), true)
}

// Whichever command opens a dialog or menu, and wherever the focus was, the mirror's focus must move into it.
func TestAScreenReadersFocusEntersEveryDialog(t *testing.T) {
	opened := 0
	for _, c := range open(t, wide).commands.All {
		for _, focus := range []string{"", "button/library"} {
			r := open(t, wide)
			r.focus = focus
			r.Apply(r.keyIntent(command(c.ID)))
			r.tick(1)
			if !r.screen.Modal() {
				continue
			}
			opened++

			mirror := r.mirror(1)
			nodes := map[string]ui.MirrorNode{}
			for _, n := range mirror.Nodes {
				nodes[n.ID] = n
			}
			panel := nodes[mirror.Focus]
			for panel.In != "" {
				panel = nodes[panel.In]
			}
			if panel.Role != ui.RoleDialog && panel.Role != ui.RoleMenu {
				t.Errorf("after the command %s with the focus on %q, the mirror's focus is %q, want it in the dialog", c.ID, focus, mirror.Focus)
			}
		}
	}
	if opened < 10 {
		t.Errorf("the commands opened %d dialogs, want at least 10", opened)
	}
}

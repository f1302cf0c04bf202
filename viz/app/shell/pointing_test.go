package shell

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// lessonAt returns a shell on a laptop that rests at a step of a lesson, from 1.
func lessonAt(t *testing.T, lesson, step int) *rig {
	t.Helper()
	r := open(t, laptop)
	r.OpenAddress(fmt.Sprintf("open=lesson-%d&step=%d", lesson, step), true)
	r.settle()
	return r
}

// chipNames returns the texts of the headline's chips.
func (r *rig) chipNames() string {
	var list []string
	for _, chip := range r.head.in.Chips {
		list = append(list, r.head.in.Text[chip.From:chip.To])
	}
	return strings.Join(list, " ")
}

func TestNoFrameBetweenTwoStopsShowsTheEarlierNote(t *testing.T) {
	for lesson := 1; lesson <= slow.Count(2, 14); lesson++ {
		r := lessonAt(t, lesson, 1)
		r.Apply(setSpeed{playback.Fastest})
		stops := r.guide.Stops()
		for i, stop := range stops[:len(stops)-1] {
			if stop.Ask != nil {
				continue
			}
			r.Apply(navigation.GoToStop(i))
			r.settle()
			r.Apply(navigation.Next{})
			for r.guide.PlaysToStop() || r.Arriving() {
				if c := r.guide.Caption(); r.guide.PlaysToStop() && c.Text == stop.Text {
					t.Fatalf("lesson %d shows %q at %v", lesson, c.Text, r.view.Now)
				}
				r.Update(Tick{Size: laptop})
			}
		}
	}
}

func TestBetweenStopsTheHeadlineNamesTheLatestAction(t *testing.T) {
	r := lessonAt(t, 6, 2)
	for _, at := range []struct {
		after time.Duration
		text  string
	}{
		{265 * time.Millisecond, r.guide.Stops()[1].Text}, // nothing has happened since this note
		{275 * time.Millisecond, "The link between S1 and S4 is cut."},
		{300 * time.Millisecond, "S1 timed out."},
	} {
		r.goTo(netsim.Time(at.after))
		r.settle()
		if c := r.head.in.Card; c.Text != at.text || !c.Stale || c.Subject != (scene.Subject{}) {
			t.Errorf("at %v, the headline is %+v, want %q", at.after, c, at.text)
		}
	}
}

func TestATaskStaysVisibleWhileTimePasses(t *testing.T) {
	r := openTask(t, laptop, "open=timed-4")
	task := r.head.in.Text
	r.must(r.Do("timeout s2"))
	r.must(r.Pass(100 * time.Millisecond))
	r.settle()
	if c := r.guide.Caption(); c.Kind != guide.Task || r.head.in.Text != task || r.markedSubject().Index != 12 {
		t.Errorf("the caption is %+v, with the subject %+v", c, r.markedSubject())
	}
}

func TestTheNotesOfTheCoursePoint(t *testing.T) {
	for _, c := range []struct {
		lesson, step int
		chips        string
		subject      scene.Subject
	}{
		{1, 3, "S1", scene.Subject{Server: 1, Index: 2, Copies: 1, Voters: 4}},
		{6, 2, "S1 S5", scene.Subject{Server: 5, Index: 2, Term: 3}}, // the logs disagree
		{6, 5, "S5 S1", scene.Subject{Server: 5, Index: 2, Term: 2}}, // by its overwrite
		{6, 6, "S5", scene.Subject{Server: 5, Index: 2, Term: 3}},    // by its words
		{4, 7, "S1 S4 S5", scene.Subject{Server: 1}},                 // the overwrite is old now
		{6, 7, "S1 S2 S3 S5", scene.Subject{}},                       // an open question
	} {
		r := lessonAt(t, c.lesson, c.step)
		if r.chipNames() != c.chips || r.markedSubject() != c.subject {
			t.Errorf("%q has the chips %q and the subject %+v", r.head.in.Text, r.chipNames(), r.markedSubject())
		}
	}
}

func TestEveryLessonBeginsWithTheRaftOfFigure2(t *testing.T) {
	for lesson := 1; lesson <= 14; lesson += slow.Count(3, 1) {
		label := lessonAt(t, lesson, 1).node(rulesID).Label
		if label != "Raft of the paper" && label != "Basic Raft" {
			t.Errorf("lesson %d has the label %q", lesson, label)
		}
	}
}

func TestAConflictBesideTheFrameNamesItsOwnEntry(t *testing.T) {
	r := lessonAt(t, 6, 9)
	texts := strings.Join(r.textsIn(r.areas.Whole), " ")
	if r.markedSubject().Index != 3 || !strings.Contains(texts, "entry 2 will be overwritten") {
		t.Errorf("with entry %d in the frame, the screen says %q", r.markedSubject().Index, texts)
	}
}

func TestTheUsersOwnCellKeepsItsLetterAfterTwoBursts(t *testing.T) {
	for _, size := range []draw.Point{laptop, {X: 1440, Y: 900}, {X: 1920, Y: 1080}} {
		r := open(t, size).lead()
		r.perform("put c1 name Alice", "300ms")
		for range 2 {
			r.Apply(widget.Command("fire"))
			r.perform("500ms")
		}
		r.settle()
		cell := r.node("cell/1/2")
		texts := strings.Join(r.textsIn(cell.Rect), " ")
		if !strings.Contains(cell.Value, "Alice") || !strings.Contains(texts, "A") {
			t.Errorf("at %v, the cell of %s shows %q", size, cell.Value, texts)
		}
	}
}

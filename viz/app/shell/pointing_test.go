package shell

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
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
		t.Run(fmt.Sprint("lesson ", lesson), func(t *testing.T) {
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
						t.Fatalf("at %v, the caption is still step %d's note %q, want it gone after Next", r.view.Now, i+1, c.Text)
					}
					r.Update(Tick{Size: laptop})
				}
			}
		})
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
		c := r.head.in.Card
		when := fmt.Sprintf("lesson 6 at %v", at.after)
		expect.Equal(t, when+": the headline", c.Text, at.text)
		expect.Equal(t, when+": the headline is marked as stale", c.Stale, true)
		expect.Equal(t, when+": the headline's subject", c.Subject, (scene.Subject{}))
	}
}

func TestATaskStaysVisibleWhileTimePasses(t *testing.T) {
	r := openTask(t, laptop, "open=timed-4")
	task := r.head.in.Text
	r.mustDo("timeout s2")
	r.must(r.Pass(100 * time.Millisecond))
	r.settle()
	c := r.guide.Caption()
	expect.Equal(t, fmt.Sprintf("100ms into the attempt: the caption %q is a task", c.Text), c.Kind == guide.Task, true)
	expect.Equal(t, "100ms into the attempt: the headline", r.head.in.Text, task)
	expect.Equal(t, "100ms into the attempt: the log index that the task marks", r.markedSubject().Index, 12)
}

func TestALessonsNoteMarksItsServersAndEntry(t *testing.T) {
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
		t.Run(fmt.Sprintf("lesson %d step %d", c.lesson, c.step), func(t *testing.T) {
			r := lessonAt(t, c.lesson, c.step)
			expect.Equal(t, fmt.Sprintf("the highlighted names in %q", r.head.in.Text), r.chipNames(), c.chips)
			expect.Equal(t, fmt.Sprintf("the server and entry marked for %q", r.head.in.Text), r.markedSubject(), c.subject)
		})
	}
}

func TestEveryLessonBeginsWithTheRaftOfFigure2(t *testing.T) {
	for lesson := 1; lesson <= 14; lesson += slow.Count(3, 1) {
		label := lessonAt(t, lesson, 1).node(rulesID).Label
		if label != "Raft of the paper" && label != "Basic Raft" {
			t.Errorf("lesson %d calls its rules %q, want \"Raft of the paper\" or \"Basic Raft\"", lesson, label)
		}
	}
}

func TestAnOverwriteWarningNamesItsEntryIfAnotherIndexIsFramed(t *testing.T) {
	r := lessonAt(t, 6, 9)
	texts := strings.Join(r.textsIn(r.areas.Whole), " ")
	expect.Equal(t, "lesson 6, step 9: the framed index", r.markedSubject().Index, 3)
	expect.Contains(t, "lesson 6, step 9: the screen", texts, "entry 2 will be overwritten")
}

func TestTheUsersOwnCellKeepsItsLetterAfterTwoBursts(t *testing.T) {
	for _, size := range []draw.Point{laptop, {X: 1440, Y: 900}, {X: 1920, Y: 1080}} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead()
			r.perform("put c1 name Alice", "300ms")
			for range 2 {
				r.Apply(widget.Command("fire"))
				r.perform("500ms")
			}
			r.settle()
			cell := r.node("cell/1/2")
			texts := strings.Join(r.textsIn(cell.Rect), " ")
			expect.Contains(t, "the description of the Put's cell", cell.Value, "Alice")
			expect.Contains(t, "the text drawn in the Put's cell", texts, "A")
		})
	}
}

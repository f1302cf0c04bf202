package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline/content"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// instruction is a sentence of a hint that names labels: `Click S4, and choose "Other actions" and ...`.
type instruction struct {
	subject string // the node to click first, or ""
	labels  []string
}

var (
	clickedName = regexp.MustCompile(`[Cc]lick (?:([SC])(\d)|\w+)`)
	quotedLabel = regexp.MustCompile(`"([^"]+)"`)
)

// instructions returns the instructions of a lesson's hints.
func instructions(hints []string) (list []instruction) {
	for sentence := range strings.SplitSeq(strings.Join(hints, " "), ". ") {
		var in instruction
		for _, m := range quotedLabel.FindAllStringSubmatch(sentence, -1) {
			in.labels = append(in.labels, m[1])
		}
		if m := clickedName.FindStringSubmatch(sentence); m != nil {
			in.subject = map[string]string{"S": "server/" + m[2], "C": "client/" + m[2], "": anyServer}[m[1]]
		}
		if len(in.labels) > 0 {
			list = append(list, in)
		}
	}
	return list
}

// anyServer is the subject of "Click a server".
const anyServer = "server/any"

// canFollow reports whether each label of an instruction is on an enabled control in its turn. It
// does not press the last one.
func (r *rig) canFollow(in instruction) bool {
	if in.subject == anyServer {
		for _, s := range r.view.Servers {
			if r.canFollow(instruction{fmt.Sprintf("server/%d", s.ID), in.labels}) {
				return true
			}
		}
		return false
	}
	r.Apply(Select{})
	r.tick(1)
	if in.subject != "" {
		r.pressNodes(in.subject)
	}
	for i, label := range in.labels {
		r.tick(1)
		at := slices.IndexFunc(r.tree.Nodes, func(n ui.Node) bool { return n.Label == label && n.Focusable })
		if at < 0 {
			return false
		}
		if i < len(in.labels)-1 {
			r.pressNodes(r.tree.Nodes[at].ID)
		}
	}
	return true
}

// Some labels exist only after earlier steps, so the test looks for them along a solution of the task.
func TestEachLabelThatAHintNamesExists(t *testing.T) {
	t.Run("stage", func(t *testing.T) { checkLabelsOfHints(t, false) })
	t.Run("presentation", func(t *testing.T) { checkLabelsOfHints(t, true) })
}

func checkLabelsOfHints(t *testing.T, presenting bool) {
	checked := 0
	for _, sc := range timedLessons(t) {
		missing := instructions(sc.Hints())
		if len(missing) == 0 {
			continue
		}
		checked += len(missing)
		r := open(t, laptop)
		r.Apply(openFromLibrary{Scenario: &sc})
		r.Apply(setPresenting{presenting})
		r.Apply(navigation.GoToStop(slices.IndexFunc(r.guide.Stops(), func(s lecture.Stop) bool { return s.Task })))
		r.settle()
		solution, _, _ := strings.Cut(strings.TrimSpace(readTestdata(t, sc.Name+".solution")), "\n\n")
		for line := range strings.Lines(solution) {
			if strings.HasPrefix(line, "#") {
				continue
			}
			wait, action, _ := strings.Cut(strings.TrimSpace(line), " ")
			d, err := time.ParseDuration(wait)
			if err != nil {
				t.Fatalf("%s.solution: parsing the delay in %q: %v", sc.Name, line, err)
			}
			r.must(r.Pass(d))
			missing = slices.DeleteFunc(missing, r.canFollow)
			r.mustDo(action)
			missing = slices.DeleteFunc(missing, r.canFollow)
		}
		for _, in := range missing {
			t.Errorf("%s: a hint says to click on %q and choose %q, but those controls never appear", sc.Name, in.subject, in.labels)
		}
	}
	if checked < 6 {
		t.Errorf("the lessons' hints have only %d sentences that quote a label, want at least 6", checked)
	}
}

func TestAPhoneShowsTheTaskAndItsNewestHint(t *testing.T) {
	for _, sc := range timedLessons(t) {
		t.Run(sc.Name, func(t *testing.T) {
			r := open(t, handset)
			r.Apply(openFromLibrary{Scenario: &sc})
			r.Apply(navigation.GoToStop(slices.IndexFunc(r.guide.Stops(), func(s lecture.Stop) bool { return s.Task })))
			r.settle()
			r.mustDo("isolate s1")
			for _, hint := range sc.Hints() {
				r.pressNodes("stops/hint")
				r.tick(1)
				r.find("caption/more/1", strings.ReplaceAll(hint, "Click ", "Tap "))
				for _, id := range []string{"caption/lead", "caption/text", "caption/more/1"} {
					r.headline.ScrollTo(0)
					r.Layout()
					atTop := r.node(id).Rect
					r.headline.ScrollTo(widget.ScrollEnd)
					r.Layout()
					if atEnd := r.node(id).Rect; atEnd != atTop {
						t.Errorf("with the hint %q, %s scrolls from %+v to %+v, want it to fit without scrolling", hint, id, atTop, atEnd)
					}
				}
			}
		})
	}
}

func TestAPhoneStartsTheHintsAgainAfterTheLast(t *testing.T) {
	r := openTask(t, handset, "open=timed-4")
	hints := r.origin.file.Hints()
	for _, hint := range slices.Concat(hints, hints) {
		r.click("stops/hint")
		r.tick(1)
		r.find("caption/more/1", strings.ReplaceAll(hint, "Click ", "Tap "))
	}
}

func TestAHintOfAPresentationKeepsTheAttempt(t *testing.T) {
	r := openTask(t, laptop, "open=timed-4&present=1")
	r.mustDo("timeout s2")
	for _, hint := range r.origin.file.Hints() {
		r.key("PageDown")
		r.settle()
		if !r.guide.InUnscriptedFuture() {
			t.Fatalf("the hint %q has ended the attempt, want the attempt kept", hint)
		}
		r.find("caption/more/1", hint)
	}
	r.key("PageDown")
	r.settle()
	if r.guide.InUnscriptedFuture() {
		t.Error("after the last hint, Page Down stays in the attempt, want it to return to the lecture")
	}
}

// textSize returns the font size of the main text of the caption.
func (r *rig) textSize() float32 {
	r.t.Helper()
	area := r.node("caption/text").Rect
	for _, c := range r.list.Cmds {
		if c.Op == draw.OpText && area.Inset(-1).Contains(c.Center) {
			return c.Size
		}
	}
	r.t.Fatalf("%s: no text is drawn in the caption at %+v, want some to measure", r.where(), area)
	return 0
}

func TestOnAPhoneAHintStaysVisibleAndKeepsTheSizeOfTheTask(t *testing.T) {
	for _, sc := range timedLessons(t) {
		t.Run(sc.Name, func(t *testing.T) {
			r := openTask(t, handset, "open="+sc.Name)
			size := r.textSize()
			for i := range sc.Hints() {
				r.pressNodes("stops/hint")
				r.endGlide()
				r.tick(1)
				if got := r.textSize(); got != size {
					t.Errorf("hint %d changes the task's font size from %v to %v, want it unchanged", i+1, size, got)
				}
				for _, id := range r.cardSubjects() {
					r.tapOn(id)
					r.tick(1)
					card := r.node(cards.ID).Rect
					for _, part := range []string{"caption/text", content.HintID} {
						if !card.Intersect(r.node(part).Rect).Empty() {
							t.Errorf("with hint %d, the card of %s at %+v covers %s at %+v, want no overlap", i+1, id, card, part, r.node(part).Rect)
						}
					}
					r.tapOn(cards.CloseID)
				}
			}
		})
	}
}

// cardSubjects returns the nodes of all servers and clients.
func (r *rig) cardSubjects() (ids []string) {
	for _, s := range r.view.Servers {
		ids = append(ids, fmt.Sprintf("server/%d", s.ID))
	}
	for _, c := range r.view.Clients {
		ids = append(ids, fmt.Sprintf("client/%d", c.ID))
	}
	return ids
}

func TestEachLabelInAHintOfTheCourseIsAMoveOfItsSolution(t *testing.T) {
	r := open(t, laptop)
	for _, lesson := range slow.OneIn(4, r.library.Lessons) {
		r.Apply(openFromLibrary{&lesson, lastStep})
		r.settle()
		r.solveInTurns()
		for _, quoted := range quotedLabel.FindAllStringSubmatch(strings.Join(lesson.Hints(), " "), -1) {
			if !slices.ContainsFunc(r.guide.Turns.Attempt().Moves, func(m *lecture.Move) bool { return m.Label == quoted[1] }) {
				t.Errorf("%s: a hint quotes %s, want only labels of the solution's moves, %q", lesson.Name, quoted[0], r.guide.Turns.Attempt().Task.Solution)
			}
		}
	}
}

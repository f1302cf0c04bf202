package eventlog_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// The newest sentence is visible in any room. If necessary, it is shortened after a word.
func TestTheNewestNoteFitsASmallEventLog(t *testing.T) {
	f := scenetest.PartitionView()
	note := cluster.Note{Text: "S1 did not get a majority within 278 ms and starts another pre-vote for term 3"}
	whole := 0
	for high := float32(60); high < 140; high++ {
		fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
		shown := fr.Narration(draw.Rect{W: 220, H: high}, scenetest.EventLogLines([]cluster.Note{{Text: "before"}, note}), 0)
		said := ""
		for _, p := range scenetest.TextsOf(fr.List)[1:] {
			if p.Rect.Y+p.Rect.H > high || p.Rect.X+p.Rect.W > 220 {
				t.Errorf("%q is at %+v, want it inside the event log of 220 x %v", p.Text, p.Rect, high)
			}
			said += p.Text + " "
		}
		if shown == 0 {
			t.Errorf("height %v: no note is shown, want at least the newest", high)
		}
		cut := strings.Contains(said, text.Ellipsis)
		if !cut && !strings.Contains(said, "for term 3") {
			t.Errorf("height %v: the event log says %q, want the whole newest note %q or an ellipsis", high, said, note.Text)
		}
		if !cut {
			whole++
		}
	}
	if whole == 0 || whole == 80 {
		t.Errorf("the note is whole at %d of 80 heights, want some but not all", whole)
	}
}

func TestTheEventLogEndsWithAFullPage(t *testing.T) {
	fr := &scene.Frame{View: &scenetest.PartitionView().View, List: new(draw.List), Tree: new(ui.Tree)}
	var notes []cluster.Note
	for range 10 {
		notes = append(notes, scenetest.Notes()...)
	}
	area := draw.Rect{W: 316, H: 220}
	end := fr.NarrationEnd(area, scenetest.EventLogLines(notes))
	if end == 0 || end >= len(notes)-2 {
		t.Fatalf("NarrationEnd = %d for %d notes, want 1 to %d", end, len(notes), len(notes)-3)
	}
	want := fr.Narration(area, scenetest.EventLogLines(notes), end)
	expect.Equal(t, "notes on the last page, which should show all that remain", want, len(notes)-end)
	if want < 3 {
		t.Errorf("the last page shows %d notes, want at least 3", want)
	}
	if got := fr.Narration(area, scenetest.EventLogLines(notes), len(notes)+5); got != want {
		t.Errorf("scrolled past the end, the event log shows %d notes, want the last page's %d", got, want)
	}
	if got := fr.NarrationEnd(area, scenetest.EventLogLines(notes[:2])); got != 0 {
		t.Errorf("NarrationEnd = %d for two notes, want 0, because both fit", got)
	}
}

func TestNarrationIsNewestFirst(t *testing.T) {
	fr := &scene.Frame{View: &scenetest.PartitionView().View, List: new(draw.List), Tree: new(ui.Tree)}
	notes := scenetest.Notes()
	area := draw.Rect{W: 316, H: 220}
	shown := fr.Narration(area, scenetest.EventLogLines(notes), 0)
	if shown < 3 || shown >= len(notes) {
		t.Fatalf("the first page shows %d notes, want 3 to %d", shown, len(notes)-1)
	}
	expect.Equal(t, "the first line's text", fr.Tree.Nodes[1].Value, notes[len(notes)-1].Text)
	expect.Equal(t, "the first line's time", fr.Tree.Nodes[1].Label, "12.471")
	fr.Tree.Reset()
	fr.Narration(area, scenetest.EventLogLines(notes), 2)
	expect.Equal(t, "the first line after skipping two", fr.Tree.Nodes[1].Value, notes[len(notes)-3].Text)
	expect.Equal(t, "the lines shown without notes", fr.Narration(area, nil, 0), 0)
}

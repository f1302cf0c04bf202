package scene

import (
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// FeedLine is a line of the narration.
type FeedLine struct {
	cluster.Note
	// Folds is the number of notes that the line stands for, 0 for a single note. Note is then the
	// newest of them, with their highest Try.
	Folds int
	Open  bool // the folded notes follow
	Inner bool // it belongs to an open line
	Ahead bool // it is after the playhead
}

// Narration lists the events of the run, newest first. notes are in order of time. skip is the
// scroll position: the number of newest notes to omit, at most [Frame.NarrationEnd]. Narration
// returns the number of visible notes, whose nodes are the last in the tree.
func (f *Frame) Narration(area draw.Rect, notes []FeedLine, skip int) (shown int) {
	s, th := f.scratch(), f.theme()
	f.List.Clip(area)
	f.Tree.Add(ui.Node{ID: "narration", Role: ui.RoleGroup, Label: "What just happened", Rect: area})
	pad := f.pt(12)
	x, y := area.X+pad, area.Y+f.NarrationHead()
	f.head(draw.Point{X: x, Y: (area.Y + y) / 2}, "WHAT JUST HAPPENED")
	if len(notes) == 0 {
		f.text(draw.Point{X: x, Y: y + f.pt(9)}, "nothing yet", draw.Sans, sizeBody, draw.Left, th.Dim)
	}
	if skip > 0 {
		skip = min(skip, f.NarrationEnd(area, notes))
	}
	line := f.pt(noteLine)
	for i := len(notes) - 1 - max(skip, 0); i >= 0; i-- {
		n := &notes[i]
		l := f.noteLayout(area, n)
		tall := l.tall
		if over := y + tall - area.Y - area.H; over > 0 {
			// Only the first visible note may be shortened; otherwise the list could be empty.
			much := int((over + line - 0.01) / line) // lines
			fits := len(s.lines) - much
			if shown > 0 || fits < 1 {
				break
			}
			rest := l.words
			for _, l := range s.lines[:fits-1] { // each line is a substring of the words
				rest = strings.TrimLeft(rest[len(l):], " ")
			}
			s.lines = append(s.lines[:fits-1], f.fit(rest, draw.Sans, sizeBody, area.X+area.W-pad-l.left))
			tall -= float32(much) * line
		}
		mid := y + f.pt(3) + line/2
		c := th.Text
		switch {
		case n.Ahead || n.Inner:
			c = th.Dim
		case n.Kind == cluster.NoteViolation:
			c = th.Danger
		}
		row := draw.Rect{X: area.X, Y: y, W: area.W, H: tall}
		current := !n.Ahead && (i == len(notes)-1 || notes[i+1].Ahead) // the line at the playhead
		if current {
			f.List.Rect(row, 0, th.Raised)
			f.List.Rect(draw.Rect{X: row.X + 1, Y: y, W: 3, H: tall}, 0, th.Text)
		}
		f.text(draw.Point{X: x, Y: mid}, l.clock, draw.Sans, sizeNote, draw.Left, th.Accent)
		switch mark := (draw.Point{X: l.left - f.pt(11), Y: mid}); {
		case n.Open:
			draw.IconChevronDown.Draw(f.List, mark, f.pt(12), th.Accent)
		case n.Folds > 0:
			draw.IconChevronRight.Draw(f.List, mark, f.pt(12), th.Accent)
		case n.Inner:
			f.List.Rect(draw.Rect{X: mark.X - 0.5, Y: y, W: 1, H: tall}, 0, th.Dim)
		default:
			f.noteMark(&n.Note, mark)
		}
		for k, words := range s.lines {
			f.text(draw.Point{X: l.left, Y: mid + float32(k)*line}, words, draw.Sans, sizeBody, draw.Left, c)
		}
		if n.Folds > 0 { // screen readers get only the label of a button that folds
			l.clock, l.words = l.words, l.clock
		}
		f.Tree.Add(ui.Node{
			ID: s.texts.begin().str("note/").num(uint64(i)).end(), Role: ui.RoleButton, Focusable: true,
			Label: l.clock, Value: l.words, Rect: row,
			Fold: n.Folds > 0, Selected: n.Open || current && n.Folds == 0,
		})
		y += tall
		shown++
	}
	f.List.Clip(draw.Rect{})
	return shown
}

// The heading of the narration and a line of a note, in points at scale 1.
const (
	narrationHead = 31
	noteLine      = 17
)

// noteLayout is the layout of a note. Its lines are in the scratch.
type noteLayout struct {
	clock, words string
	left, tall   float32
}

func (f *Frame) noteLayout(area draw.Rect, n *FeedLine) noteLayout {
	s := f.scratch()
	l := noteLayout{clock: s.texts.begin().clock(n.At).end()}
	l.left = area.X + f.wordsIndent(l.clock)
	switch {
	case n.Folds > 0 && n.Try > 0:
		l.words = s.texts.begin().endpoint(script.Endpoint{Client: n.Client}).str(" tried ").num(uint64(n.Try)).str(" times: request number ").num(n.Seq).end()
	case n.Folds > 0:
		l.words = s.texts.begin().str(n.Text).str(" (").num(uint64(n.Folds)).str(" times)").end()
	case n.Ahead:
		l.words = s.texts.begin().str("Next: ").str(n.Text).end()
	default:
		l.words = f.withEvent(n.Text, n.ID)
	}
	s.lines = text.AppendWrap(s.lines[:0], draw.Sans, f.pt(sizeBody), l.words, area.X+area.W-f.pt(12)-l.left)
	l.tall = max(float32(max(len(s.lines), 1))*f.pt(noteLine)+f.pt(7), f.Options.hit())
	return l
}

// wordsIndent returns the room for the time and the mark before the words of a line.
func (f *Frame) wordsIndent(clock string) float32 {
	return max(f.width(clock, draw.Sans, sizeNote), f.pt(38)) + f.pt(34)
}

// withEvent adds the number of the event in a run with a seeded bug, whose answer contains one.
func (f *Frame) withEvent(words string, id netsim.EventID) string {
	if f.View.Bug == "" {
		return words
	}
	return f.scratch().texts.begin().str(words).str(" (event ").num(uint64(id)).str(")").end()
}

// NarrationHead returns the height of the narration's heading.
func (f *Frame) NarrationHead() float32 { return max(f.pt(narrationHead), f.Options.hit()) }

// NarrationEnd returns the maximum number of newest notes that can be skipped while the others
// still fill the area.
func (f *Frame) NarrationEnd(area draw.Rect, notes []FeedLine) int {
	room := area.H - f.NarrationHead()
	for i := range notes {
		room -= f.noteLayout(area, &notes[i]).tall
		if room < 0 {
			return len(notes) - max(i, 1)
		}
	}
	return 0
}

// noteMark draws a small shape for the kind of a note, in the colour of its term.
func (f *Frame) noteMark(n *cluster.Note, p draw.Point) {
	th, r := f.theme(), f.pt(4.5)
	c := th.Dim
	if n.Term > 0 {
		c = f.ink(th.Term(n.Term))
	}
	switch n.Kind {
	case cluster.NoteLeader:
		draw.Star(f.List, p, r*1.25, c)
	case cluster.NoteElection:
		f.List.DashedCircle(p, r*0.85, 0, c, 1.75, r*0.55, r*0.5)
	case cluster.NoteStepDown:
		draw.Chevron(f.List, p, r*0.8, draw.Point{Y: 1}, c)
	case cluster.NoteAction:
		f.diamond(p, draw.Point{X: 1}, r*1.1, r*1.1, th.Accent)
	case cluster.NoteCommit:
		draw.Check(f.List, p, r, th.OK)
	case cluster.NoteClient:
		f.List.Box(draw.Rect{X: p.X - r*0.75, Y: p.Y - r*0.75, W: r * 1.5, H: r * 1.5}, r*0.35, 0, th.Dim, 1.5)
	case cluster.NoteDuplicate:
		b := draw.Rect{X: p.X - r*0.95, Y: p.Y - r*0.95, W: r * 1.3, H: r * 1.3}
		f.List.Box(b, r*0.3, 0, th.OK, 1.25)
		b.X, b.Y = b.X+r*0.6, b.Y+r*0.6
		f.List.Box(b, r*0.3, th.OK, th.OK, 1.25)
	case cluster.NoteViolation:
		draw.WarningIcon(f.List, p, r*1.3, th.Danger)
	case cluster.NoteConflict:
		draw.Cross(f.List, p, r*0.7, 1.75, th.Warning)
	default:
		f.List.Circle(p, r*0.4, th.Dim, 0, 0)
	}
}

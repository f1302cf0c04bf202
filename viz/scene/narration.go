package scene

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// feed draws the lines of the narration and of stories.
type feed struct {
	*canvas
	now      netsim.Time
	event    netsim.EventID // the last one
	numbered bool           // lines show the numbers of their events
}

// FeedLine is a line of the narration.
type FeedLine struct {
	cluster.Note
	// Folds is the number of notes that the line stands for, 0 for a single note. Note is then the
	// oldest of them, with the Try, the Op and the Text of their newest request.
	Folds int
	Title string // names folded notes that differ and are no tries
	Open  bool   // the folded notes follow
	Inner bool   // it belongs to an open line
	Ahead bool   // it is after the playhead
}

// Narration lists the events of the run, newest first. notes are in order of time. skip is the
// scroll position: the number of newest notes to omit, at most [Frame.NarrationEnd]. Narration
// returns the number of visible notes, whose nodes are the last in the tree.
func (f *Frame) Narration(area draw.Rect, notes []FeedLine, skip int) (shown int) {
	fd := f.feed()
	th := fd.theme
	fd.List.Clip(area)
	fd.Tree.Add(ui.Node{ID: "narration", Role: ui.RoleGroup, Label: "What just happened", Rect: area})
	pad := fd.pt(12)
	x, y := area.X+pad, area.Y+f.NarrationHead()
	fd.text(draw.Point{X: x, Y: (area.Y + y) / 2}, "What happened", draw.SansBold, sizeBody, draw.Left, th.Dim)
	if len(notes) == 0 {
		fd.text(draw.Point{X: x, Y: y + fd.pt(9)}, "nothing yet", draw.Sans, sizeBody, draw.Left, th.Dim)
	}
	if skip > 0 {
		skip = min(skip, f.NarrationEnd(area, notes))
	}
	line := fd.pt(noteLine)
	for i := len(notes) - 1 - max(skip, 0); i >= 0; i-- {
		n := &notes[i]
		l := fd.noteLayout(area, n)
		tall := l.tall
		if over := y + tall - area.Y - area.H; over > 0 {
			// Only the first visible note may be shortened; otherwise the list could be empty.
			much := int((over + line - 0.01) / line) // lines
			fits := len(fd.lines) - much
			if shown > 0 || fits < 1 {
				break
			}
			rest := l.words
			for _, l := range fd.lines[:fits-1] { // each line is a substring of the words
				rest = strings.TrimLeft(rest[len(l):], " ")
			}
			fd.lines = append(fd.lines[:fits-1], fd.fit(rest, draw.Sans, sizeBody, area.X+area.W-pad-l.left))
			tall -= float32(much) * line
		}
		mid := y + fd.pt(3) + line/2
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
			fd.List.Rect(row, 0, th.Raised)
			fd.List.Rect(draw.Rect{X: row.X + 1, Y: y, W: 3, H: tall}, 0, th.Text)
		}
		fd.text(draw.Point{X: x, Y: mid}, l.clock, draw.Sans, sizeNote, draw.Left, th.Accent)
		switch mark := (draw.Point{X: l.left - fd.pt(11), Y: mid}); {
		case n.Open:
			draw.IconChevronDown.Draw(fd.List, mark, fd.pt(12), th.Accent)
		case n.Folds > 0:
			draw.IconChevronRight.Draw(fd.List, mark, fd.pt(12), th.Accent)
		case n.Inner:
			fd.List.Rect(draw.Rect{X: mark.X - 0.5, Y: y, W: 1, H: tall}, 0, th.Dim)
		default:
			fd.noteMark(&n.Note, mark)
		}
		for k, words := range fd.lines {
			fd.text(draw.Point{X: l.left, Y: mid + float32(k)*line}, words, draw.Sans, sizeBody, draw.Left, c)
		}
		if n.Folds > 0 { // screen readers get only the label of a button that folds
			l.clock, l.words = l.words, l.clock
		}
		fd.Tree.Add(ui.Node{
			ID: fd.texts.begin().str("note/").num(uint64(i)).end(), Role: ui.RoleButton, Focusable: true,
			Label: l.clock, Value: l.words, Rect: row,
			Fold: n.Folds > 0, Selected: n.Open || current && n.Folds == 0,
		})
		y += tall
		shown++
	}
	fd.List.Clip(draw.Rect{})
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

func (fd *feed) noteLayout(area draw.Rect, n *FeedLine) noteLayout {
	l := noteLayout{clock: fd.texts.begin().clock(n.At).end()}
	l.left = area.X + fd.wordsIndent(l.clock)
	switch {
	case n.Folds > 0 && n.Try > 0:
		t := fd.texts.begin().endpoint(script.Endpoint{Client: n.Client}).str(" tried ").num(uint64(n.Try)).str(" times")
		if letter := appendedWord(&n.Op); letter != "" {
			l.words = t.str(" to append ").str(letter).end()
		} else {
			l.words = t.str(": request number ").num(n.Seq).end()
		}
	case n.Title != "":
		l.words = fd.texts.begin().str(n.Title).str(" (").num(uint64(n.Folds)).str(" events)").end()
	case n.Folds > 0:
		l.words = fd.texts.begin().str(n.Text).str(" (").num(uint64(n.Folds)).str(" times)").end()
	case n.Ahead:
		l.words = fd.texts.begin().str("Next: ").str(n.Text).end()
	default:
		l.words = fd.withEvent(feedText(&n.Note), n.ID)
	}
	fd.lines = text.AppendWrap(fd.lines[:0], draw.Sans, fd.pt(sizeBody), l.words, area.X+area.W-fd.pt(12)-l.left)
	l.tall = max(float32(max(len(fd.lines), 1))*fd.pt(noteLine)+fd.pt(7), fd.Options.hit())
	return l
}

// feedText returns the text of a note for a line of the feed. It omits the usual reason for a commit.
func feedText(n *cluster.Note) string {
	if n.Because == cluster.BecauseMajorityStored || n.Because == cluster.BecauseJointMajorities {
		return n.Brief
	}
	return n.Text
}

// appendedWord returns the value of an Append if it is a short, visible word, and otherwise "".
func appendedWord(op *kv.Op) string {
	const longest = 24
	word := strings.TrimRight(op.Value, " ")
	readable := len(word) <= longest && !strings.Contains(word, " ") && script.Visible(word) == word
	if op.Kind != kv.Append || !readable {
		return ""
	}
	return word
}

// wordsIndent returns the room for the time and the mark before the words of a line.
func (fd *feed) wordsIndent(clock string) float32 {
	return max(fd.width(clock, draw.Sans, sizeNote), fd.pt(38)) + fd.pt(34)
}

// withEvent adds the number of the event in a run with a seeded bug, whose answer contains one.
func (fd *feed) withEvent(words string, id netsim.EventID) string {
	if !fd.numbered {
		return words
	}
	return fd.texts.begin().str(words).str(" (event ").num(uint64(id)).str(")").end()
}

// NarrationHead returns the height of the narration's heading.
func (f *Frame) NarrationHead() float32 { return max(f.Options.pt(narrationHead), f.Options.hit()) }

// NarrationEnd returns the maximum number of newest notes that can be skipped while the others
// still fill the area.
func (f *Frame) NarrationEnd(area draw.Rect, notes []FeedLine) int {
	fd := f.feed()
	room := area.H - f.NarrationHead()
	for i := range notes {
		room -= fd.noteLayout(area, &notes[i]).tall
		if room < 0 {
			return len(notes) - max(i, 1)
		}
	}
	return 0
}

// noteMark draws a small shape for the kind of a note, in the colour of its term.
func (fd *feed) noteMark(n *cluster.Note, p draw.Point) {
	th, r := fd.theme, fd.pt(4.5)
	c := th.Dim
	if n.Term > 0 {
		c = fd.ink(th.Term(n.Term))
	}
	switch n.Kind {
	case cluster.NoteLeader:
		draw.Star(fd.List, p, r*1.25, c)
	case cluster.NoteElection:
		fd.List.DashedCircle(p, r*0.85, 0, c, 1.75, r*0.55, r*0.5)
	case cluster.NoteStepDown:
		draw.Chevron(fd.List, p, r*0.8, draw.Point{Y: 1}, c)
	case cluster.NoteAction:
		fd.diamond(p, draw.Point{X: 1}, r*1.1, r*1.1, th.Accent)
	case cluster.NoteCommit:
		draw.Check(fd.List, p, r, th.OK)
	case cluster.NoteClient:
		fd.List.Box(draw.Rect{X: p.X - r*0.75, Y: p.Y - r*0.75, W: r * 1.5, H: r * 1.5}, r*0.35, 0, th.Dim, 1.5)
	case cluster.NoteDuplicate:
		b := draw.Rect{X: p.X - r*0.95, Y: p.Y - r*0.95, W: r * 1.3, H: r * 1.3}
		fd.List.Box(b, r*0.3, 0, th.OK, 1.25)
		b.X, b.Y = b.X+r*0.6, b.Y+r*0.6
		fd.List.Box(b, r*0.3, th.OK, th.OK, 1.25)
	case cluster.NoteViolation:
		draw.WarningIcon(fd.List, p, r*1.3, th.Danger)
	case cluster.NoteConflict:
		draw.Cross(fd.List, p, r*0.7, 1.75, th.Warning)
	default:
		fd.List.Circle(p, r*0.4, th.Dim, 0, 0)
	}
}

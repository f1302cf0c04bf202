package scene

import (
	"raftarium/raft"
	"raftarium/viz/draw"
)

// The framed column gets room for two cells and an arrow if a server has overwritten its entry there.

// arrowRoom is the room of the arrow, as a part of the distance of two cells.
const arrowRoom = 0.3

// overwrittenSubject returns the subject's index if a server has replaced its entry there, and otherwise 0.
func (lt *logTable) overwrittenSubject() raft.Index {
	i := lt.Options.Subject.Index
	if lt.paired || lt.Options.Answer != nil || loaded(lt.View) {
		return 0
	}
	for k := range lt.View.Servers {
		if s := &lt.View.Servers[k]; overwritten(s, i) != nil && s.Raft.Entry(i) != nil {
			return i
		}
	}
	return 0
}

// replacement draws an overwritten entry at full size and an arrow in a cell of the wide column. It
// returns the room of the successor.
func (lt *logTable) replacement(old *raft.Entry, r draw.Rect) draw.Rect {
	th, part := lt.theme, r
	part.W = lt.Pitch - lt.gap
	stroke := min(lt.pt(2), max(lt.high/16, 1))
	lt.List.Box(part.Inset(stroke/2), lt.radius(), th.Panel.Mix(th.Term(old.Term), 0.14), th.Danger, stroke)
	corner := lt.radius() / 2
	from, to := draw.Point{X: part.X + corner, Y: part.Y + part.H - corner}, draw.Point{X: part.X + part.W - corner, Y: part.Y + corner}
	lt.List.Line(th.Danger.Fade(0.75), stroke*0.75, from, to) // below the texts, which must stay legible
	label := lt.cellLabel(old)
	if label != "" && part.W < lt.pt(pitchLetter)-lt.gap { // room for one text
		lt.commandOrTerm(old, part, th.Text)
	} else {
		lt.cellTexts(part, old, label, th.Text)
	}
	lt.marks |= markStruck

	middle, y := r.Center().X, r.Center().Y
	half := (r.W/2 - part.W) * 0.72
	draw.Arrow(lt.List, draw.Point{X: middle - half, Y: y}, draw.Point{X: middle + half, Y: y}, stroke, min(half*1.2, lt.pt(10)), th.Text)
	part.X = r.X + r.W - part.W
	return part
}

package shell

import "raftarium/viz/draw"

// valuesPanel is the view with the value of each key on each server.
type valuesPanel struct {
	first int // the first visible key
	rows  rowCounter
}

func (p *valuesPanel) draw(_ *Shell, f frame, r draw.Rect) {
	shown, total := f.Keys(r, p.first)
	p.first = min(max(p.first, 0), max(total-shown, 0))
}

func (p *valuesPanel) scroll(_ *Shell, by draw.Point) { p.first += p.rows.add(by.Y, scrollRow) }

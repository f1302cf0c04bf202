package shell

import "raftarium/viz/draw"

// feedPanel narrates the run.
type feedPanel struct {
	skip int // the number of newest lines above its edge
	rows rowCounter
}

func (p *feedPanel) draw(s *Shell, f frame, r draw.Rect) {
	s.list.Rect(r, 0, s.ctx.Theme.Panel)
	if p.skip > 0 {
		p.skip = min(p.skip, f.NarrationEnd(r, s.notes))
	}
	f.Narration(r, s.notes, p.skip)
}

func (p *feedPanel) scroll(_ *Shell, by draw.Point) {
	p.skip = max(p.skip+p.rows.add(by.Y, scrollRow), 0)
}

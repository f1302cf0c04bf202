package shell

import "raftarium/viz/draw"

// timelinePanel shows the whole run.
type timelinePanel struct{}

func (p *timelinePanel) draw(s *Shell, f frame, r draw.Rect) {
	s.list.Rect(r, 0, s.ctx.Theme.Panel)
	f.Timeline(r, s.story)
}

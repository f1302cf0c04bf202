package shell

import "raftarium/viz/internal/panel/timeline"

// timelineIn returns the contents of the lanes and of the track.
func (s *Shell) timelineIn() timeline.In {
	return timeline.In{
		Run:      s.travel,
		View:     s.view,
		Outlines: s.played,
		Commands: &s.commands,
		InLesson: s.guide.InLesson(),
		Conceals: s.guide.Conceals(),
	}
}

// beginDrag starts a drag of the playhead. Back returns to the place before it.
func (m *model) beginDrag() {
	m.leave()
	m.player.Dragging = true
}

// endDrag ends a drag of the playhead.
func (m *model) endDrag() {
	m.player.Dragging = false
	m.player.OnArrival(m.visited)
}

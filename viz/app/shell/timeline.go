package shell

import "raftarium/viz/internal/panel/timeline"

// The timeline has two parts, which one panel draws: the track with the playhead's knob in the bottom bar, and a
// lane for each server while Details is open. A drag on either moves the playhead.

// timelineIn returns the contents of the lanes and of the track.
func (s *Shell) timelineIn() timeline.In {
	m := &s.model
	return timeline.In{
		Run:               m.travel,
		View:              m.view,
		Outlines:          m.played,
		Commands:          &s.commands,
		InLesson:          m.guide.InLesson(),
		HidesOtherFutures: m.guide.Questions.HasOpen(),
	}
}

// beginDrag starts a drag of the playhead. Back returns to the place before it.
func (m *model) beginDrag() {
	m.pauseAndSaveAddress()
	m.player.Dragging = true
}

// endDrag ends a drag of the playhead. The jump may still be under way, so the browser's history gets its new entry
// only on arrival.
func (m *model) endDrag() {
	m.player.Dragging = false
	m.player.OnArrival(m.addHistoryEntry)
}

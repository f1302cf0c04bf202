package shell

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// An embed can fill the screen of a phone, so its reader must be able to scroll past it.

// LeavesSwipe reports whether the touch that has just begun may scroll the page around an embed. If it does, the
// caller must interrupt the press. Until then, the touch can still become a tap, a long press or a sideways drag.
func (s *Shell) LeavesSwipe() bool { return s.pageMaySwipe }

// offerSwipe sets pageMaySwipe for a press that has just begun. The page may take a touch in an embed, unless a dialog
// is open or the press has something to drag up or down. It reads s.gesture, so beginPress must run first.
func (s *Shell) offerSwipe(in *ui.Input) {
	m := &s.model
	s.pageMaySwipe = false
	if !in.Touch || !m.embedded || m.screen.Modal() || s.gesture.Holds {
		return
	}
	switch p := s.panelAt(in.Start).(type) {
	// A Fitter is a Scroller too, so this case must come first. It needs the swipe only if its contents overflow.
	case widget.Fitter:
		s.pageMaySwipe = p.Fits()
	case widget.Scroller:
		s.pageMaySwipe = false // the panel scrolls its own contents
	default:
		s.pageMaySwipe = !m.stage.Carries() && !m.toolArmed() // Carries: the press can drag a server or a client
	}

	if s.pageMaySwipe && s.panelAt(in.Start) == any(&m.stage) {
		m.stage.DropStroke() // a slanted swipe must not cut links
	}
}

package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// inIntro reports whether the open run is the introduction of the built-in library.
func (m *model) inIntro() bool {
	return m.origin.listed && m.library.IsIntro(&m.origin.file)
}

// introID is the node of the link that offers the introduction.
const introID = "sentence/intro"

// introLink returns the link that offers the introduction to a new visitor of free play, or the zero Button.
func (s *Shell) introLink() ui.Button {
	s.hasActed = s.hasActed || s.acts > 0
	if s.hasActed || s.scripted() || s.presenting {
		return ui.Button{}
	}
	due := s.library.DueLesson(&s.course)
	if due == nil || !s.library.IsIntro(due) {
		return ui.Button{}
	}
	return ui.Button{
		ID: s.on(introID, openDue{}), Label: "New to Raft? Start here",
		Kind: ui.Link, Strong: true, Icon: draw.IconChevronRight, IconAfter: true,
	}
}

// openDue opens the lesson that is due.
type openDue struct{}

func (openDue) apply(m *model) {
	if due := m.library.DueLesson(&m.course); due != nil {
		openListed{due, savedStep}.apply(m)
	}
}

// leaveForFreePlay ends a lesson with a new run of free play. Its first caption shows at once.
type leaveForFreePlay struct{}

func (leaveForFreePlay) apply(m *model) {
	startFreePlay{}.apply(m)
	m.toast = nil
}

package shell

import (
	"raftarium/viz/scene"
)

// Drawer is the panel beside the stage. A phone shows it in the place of the logs.
type Drawer uint8

// The drawers.
const (
	noDrawer Drawer = iota
	drawerDetails
	drawerMore
	drawerIfWide // Details, unless it would hide the logs
)

// inspects reports whether the user has chosen a subject for Details.
func (m *model) inspects() bool {
	return m.story.open() || m.selected.Kind != scene.Nothing && !m.byMenu
}

// shownDrawer returns the drawer of this layout. A selection opens Details.
func (s *Shell) shownDrawer() Drawer {
	switch {
	case s.presenting:
		return noDrawer
	case s.drawer == drawerMore:
		return drawerMore
	case s.drawer == drawerDetails || s.drawer == drawerIfWide && !narrow(s.size) || s.inspects():
		return drawerDetails
	}
	return noDrawer
}

// showDrawer opens a drawer, or closes it if it is open.
type showDrawer struct{ Drawer Drawer }

func (i showDrawer) apply(m *model) {
	switch {
	case i.Drawer == drawerDetails && m.drawer != drawerMore && (m.drawer == drawerDetails || m.drawer == drawerIfWide && !m.phone || m.inspects()):
		m.drawer = noDrawer
		Select{}.apply(m)
	case m.drawer == i.Drawer:
		m.drawer = noDrawer
	default:
		m.drawer = i.Drawer
	}
}

// drawDrawer draws the panels of the open drawer.
func (s *Shell) drawDrawer(f frame) {
	a := &s.areas
	var detail panel = &s.inspector
	if s.story.open() {
		detail = &s.story
	} else if s.recording != nil && !s.inspects() {
		detail = &s.about
	}
	s.place(&s.timeline, f, a.timeline)
	s.markWindow()
	s.place(&s.sidebar, f, a.panel)
	s.place(detail, f, a.inspector)
	s.place(&s.feed, f, a.feed)
}

package shell

import (
	"raftarium/viz/internal/player/address"
	"raftarium/web/link"
)

// This file tells the browser's history where the user is.

// tellEvery is the interval between two updates of the address, in ticks.
const tellEvery = TicksPerSecond / 2

// linked returns the run as its address needs it.
func (m *model) linked() address.Run {
	return address.Run{
		Run:      m.played,
		Guide:    m.guide,
		Name:     m.name,
		Acts:     m.acts,
		File:     &m.origin.file,
		Listed:   m.hasAddressName(),
		BuiltIn:  m.isBuiltIn() && m.hasAddressName(),
		Modified: m.origin.modified,
		Failure:  m.failureInFile(),
		Playing:  m.player.Playing,
		Moving:   m.player.Seeking() || m.player.Dragging,
		Embedded: m.embedded,
	}
}

// here returns the link to the present place, without the scenario.
func (m *model) here() link.Start {
	if m.showsWritten() {
		return link.Start{History: m.charts.Written().Text}
	}
	return m.inRun()
}

// inRun is like here, but ignores a written history.
func (m *model) inRun() link.Start {
	l := m.linked().Position()
	l.Select = m.inDetails().ID()
	l.View = m.viewLink()
	l.Present = m.presenting && !m.embedded
	if m.explanation.IsOpen() {
		l.About = m.explanation.About().String()
	}
	return l
}

// tell updates the address.
func (m *model) tell() {
	if r := m.linked(); m.history.Accepts(r) && !m.screen.Browsing() {
		m.history.Replace(m.host, r, m.here())
		address.NameEntry(m.host, m.name)
	}
}

// leave pauses the run, and records the place to which Back returns.
func (m *model) leave() {
	m.player.Halt()
	m.tell()
}

// visited adds the present place to the history.
func (m *model) visited() { m.history.Visit(m.host, m.linked(), m.here()) }

// inNewEntry calls a function that opens a run, and returns its error. The new run gets its own entry in the history.
func (m *model) inNewEntry(open func() error) error {
	if r := m.linked(); m.history.Accepts(r) {
		m.history.Replace(m.host, r, m.here())
	}
	old := m.history.Snapshot(m.run, m.travel)
	if err := open(); err != nil {
		return err
	}
	m.history.Keep(old)
	m.history.SetPending(true)
	return nil
}

// returnTo opens the run that was left at an address, and reports whether there is one.
func (m *model) returnTo(l link.Start) bool {
	left, ok := m.history.Find(l)
	if !ok {
		return false
	}
	old := m.history.Snapshot(m.run, m.travel)
	m.replace(left.State)
	m.history.Keep(old)
	m.history.Resume(left)

	m.presentation = presentation{presenting: l.Present || l.Embed, embedded: l.Embed}
	m.screen.Uncover()
	m.show(l)
	m.player.Playing = l.Play
	return true
}

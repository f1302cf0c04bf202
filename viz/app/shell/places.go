package shell

import (
	"raftarium/viz/internal/player/address"
	"raftarium/web/link"
)

// This file keeps the browser's address and history up to date. While the run plays, the address of the present
// entry is replaced, so a reload returns to the same place. A new run adds an entry, and so does a jump to an
// event or to another future, so that Back undoes it. Such a jump calls pauseAndSaveAddress before it starts, and
// addHistoryEntry on arrival.
//
// m.history is the browser's history. A "pasted history" (link.Start.History) is something else: a list of client
// operations that is checked for linearizability.

// addressInterval is the interval between two updates of the address, in ticks.
const addressInterval = TicksPerSecond / 2

// addressRun returns the facts about the open run from which package address makes links and files.
func (m *model) addressRun() address.Run {
	return address.Run{
		Run:      m.played,
		Guide:    m.guide,
		Name:     m.name,
		Acts:     m.userChanges,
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

// currentLink returns the link to the present moment and view, without the scenario. If the screen shows a history that
// the user has pasted, the link has that instead.
func (m *model) currentLink() link.Start {
	if m.showsWrittenHistory() {
		return link.Start{History: m.charts.Written().Text}
	}
	return m.linkIntoRun()
}

// linkIntoRun is like currentLink, but always leads into the run, also while the screen shows a pasted history.
func (m *model) linkIntoRun() link.Start {
	l := m.addressRun().Position()
	l.Select = m.inspectedThing().ID()
	l.View = m.viewLink()
	l.Present = m.inLecture()
	if m.explanation.IsOpen() {
		l.About = m.explanation.About().String()
	}
	return l
}

// updateAddress replaces the address of the present entry of the history, or adds an entry after inNewHistoryEntry.
// It does nothing during a jump, while the library covers the run, or while the history keeps the address of a link
// that has failed.
func (m *model) updateAddress() {
	if r := m.addressRun(); m.history.Accepts(r) && !m.screen.ShowsLibrary() {
		m.history.Replace(m.host, r, m.currentLink())
		address.NameEntry(m.host, m.name)
	}
}

// pauseAndSaveAddress pauses the run, and records the place to which Back returns.
func (m *model) pauseAndSaveAddress() {
	m.player.Halt()
	m.updateAddress()
}

// addHistoryEntry adds the present place to the history.
func (m *model) addHistoryEntry() { m.history.Visit(m.host, m.addressRun(), m.currentLink()) }

// inNewHistoryEntry calls a function that opens a run, and returns its error. The new run gets its own entry in the
// history, at the next updateAddress. The address and the snapshot of the old run must be taken before open replaces
// it.
func (m *model) inNewHistoryEntry(open func() error) error {
	if r := m.addressRun(); m.history.Accepts(r) {
		m.history.Replace(m.host, r, m.currentLink())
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
	m.replaceRun(left.State)
	m.history.Keep(old)
	m.history.Resume(left)

	m.presentation = presentationOf(l)
	m.screen.Uncover()
	m.restoreView(l)
	m.player.Playing = l.Play
	return true
}

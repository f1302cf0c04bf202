package shell

import "raftarium/viz/internal/player/address"

// The shelf keeps the runs that the user has changed and then left for another one. The library lists them, so
// that opening a lesson loses no experiment.

// shelved opens a run of the shelf again.
type shelved address.Shelved

// shelve keeps the open run if the user has changed it.
func (m *model) shelve() {
	if m.userChanges == 0 {
		return
	}
	// A solved puzzle of our own library needs no place on the shelf, because the saved progress records it.
	if m.inTurnBasedTask() && m.isBuiltIn() && !m.guide.TaskOpen() {
		return
	}
	m.shelf.Keep(m.addressRun(), m.linkIntoRun())
}

func (s shelved) apply(m *model) {
	m.player.Halt()
	if err := m.inNewHistoryEntry(func() error { return m.openLink(s.Start) }); err != nil {
		m.showError("The run was not opened", err.Error())
		return
	}
	// The shelf keeps a run as a link. openLink has opened the run, and this call goes to the link's instant.
	m.restoreMoment(s.Start, m.travel.Current(), nil)
}

package shell

import "raftarium/viz/internal/player/address"

// shelved opens a run of the shelf again.
type shelved address.Shelved

// shelve keeps the open run if the user has changed it.
func (m *model) shelve() {
	if m.acts == 0 {
		return
	}
	if m.inTurns() && m.isBuiltIn() && !m.guide.TaskOpen() { // the progress has a finished task
		return
	}
	m.shelf.Keep(m.linked(), m.inRun())
}

func (s shelved) apply(m *model) {
	m.player.Halt()
	if err := m.inNewEntry(func() error { return m.openLink(s.Start) }); err != nil {
		m.showError("The run was not opened", err.Error())
		return
	}
	m.restore(s.Start, m.travel.Current(), nil)
}

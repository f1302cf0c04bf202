package shell

import "raftarium/web/state"

// State is the state of the run in window.raftarium.state() and in the state file.
type State = state.State

// State returns the present state of the run.
func (m *model) State() State {
	s := state.Of(m.view)
	s.Playing = m.player.Playing || m.player.Seeking()
	s.Speed = m.settings.Speed.String()
	return s
}

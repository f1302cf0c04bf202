package shell

import "raftarium/web/state"

// State is the state of the run in window.raftarium.state() and in the state file.
type State = state.State

// State returns the present state of the run.
func (s *Shell) State() State {
	m := &s.model
	// The view of a seeded bug hides the properties that were violated. The state names them, so change a copy.
	view := *m.view
	view.Verdict.Violations = m.player.NamedViolations
	result := state.Of(&view)
	result.Playing = m.player.Playing || m.player.Seeking()
	result.Speed = m.settings.Speed.String()
	return result
}

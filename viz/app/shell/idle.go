package shell

// idleAfter is the number of ticks from the last layout until the shell may be idle. It is longer than
// the short timers that start with a layout: those of a double click, the caret and the address.
const idleAfter = TicksPerSecond

// Idle reports whether further ticks would change nothing. The caller may then leave them out, until
// the next input, call of a method, or change of the host's preferences.
func (s *Shell) Idle() bool {
	settled := !s.dirty && s.ticks >= s.laidOutAt+idleAfter
	// A long press counts only ticks with input, of which a slow device has few in that time.
	return settled && !s.fingerDown && !s.tooltip.Waiting() && !s.model.busy()
}

// busy reports whether [model.tick] has work that may go on for long without a change of the picture.
func (m *model) busy() bool {
	switch {
	case m.screen.HasToast():
		return true
	case m.screen.ShowsLibrary():
		return m.library.ComputesPictures()
	}
	p := m.player
	return p.Playing || p.Seeking() || p.Surveying() || m.guide.FindingStops() || m.explanation.Job().Pending(m.travel)
}

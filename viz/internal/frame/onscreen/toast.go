package onscreen

import "raftarium/viz/internal/frame/popup"

// A toast is the short answer to the user's last command, and there is at most one. It has two parts with
// different lifetimes: a text that replaces the caption for a moment, and the link Undo, which stays longer. A
// silent toast has only the link.

// Toast returns the answer to the last command, or the zero value if there is none.
func (s *State) Toast() popup.Toast {
	if s.toast == nil {
		return popup.Toast{}
	}
	return *s.toast
}

// HasToast reports whether there is a toast, which may be silent.
func (s *State) HasToast() bool { return s.toast != nil }

// ShowsToastText reports whether there is a toast, and the headline shows its text.
func (s *State) ShowsToastText() bool { return s.toast != nil && s.toast.ShowsText() }

// ShowToast shows a toast in place of any other. If both have the same group, Undo takes back the actions of both.
func (s *State) ShowToast(t popup.Toast) {
	if last := s.Toast(); t.Group != "" && t.Group == last.Group {
		t.Undo += last.Undo
	}
	s.toast = &t
}

// DismissToast removes the toast with its Undo.
func (s *State) DismissToast() { s.toast = nil }

// LeaveInstant removes the toast after a jump of the playhead, because it describes another instant. A toast with
// Restore stays, because its offer to bring back the previous run holds at any instant.
func (s *State) LeaveInstant() {
	if s.Toast().Restore == nil {
		s.toast = nil
	}
}

// Summarize replaces the text and the action line of the toast, which then describes several actions.
func (s *State) Summarize(text, line string) {
	t := s.Toast()
	t.Text = text
	t.Line = line
	s.toast = &t
}

// Announce shows a text in the place of the caption, and keeps the Undo of the toast.
func (s *State) Announce(text string) {
	t := s.Toast()
	t.Text = text
	t.Silent = false
	s.toast = &t
}

// Warn is like Announce, for a problem.
func (s *State) Warn(text string) {
	s.Announce(text)
	s.toast.Bad = true
}

// Tick lets the toast age by one tick. It reports whether its text or the whole toast has just ended.
func (s *State) Tick() (changed bool) {
	changed = s.toast != nil && s.toast.Tick()
	if changed && s.toast.Over() {
		s.toast = nil
	}
	return changed
}

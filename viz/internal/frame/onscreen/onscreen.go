// Package onscreen tracks which toast, menu, dialog, drawer and tab are open.
//
// They change only through [State]'s methods, so all the rules about what closes what are in one place. The package
// draws nothing, and the contents of dialogs and panels belong to the shell.
package onscreen

import (
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/names"
)

// State records what is open on screen. The zero value shows just the cluster.
type State struct {
	toast  *popup.Toast
	menu   *popup.Menu
	dialog Dialog
	drawer Drawer
	tab    Tab
}

// Tab selects the main view.
type Tab uint8

// The tabs. TabSpaceTime and later tabs show a whole run.
const (
	TabCluster   Tab = iota // the servers, their messages and their logs
	TabService              // the Service view: each server's values and sessions
	TabSpaceTime            // the space-time diagram
	TabHistories            // the clients' operations
	TabFutures              // two futures side by side
)

// Tab returns the open tab.
func (s *State) Tab() Tab { return s.tab }

// ShowTab switches to t and closes the menu, in case t was chosen there.
func (s *State) ShowTab(t Tab) {
	s.tab = t
	s.menu = nil
}

// Menu returns the open menu, or nil. The caller must not change it.
func (s *State) Menu() *popup.Menu { return s.menu }

// OpenMenu opens m, replacing any open menu.
func (s *State) OpenMenu(m popup.Menu) { s.menu = &m }

// CloseMenu closes the menu.
func (s *State) CloseMenu() { s.menu = nil }

// Modal reports whether a menu or dialog is capturing all input.
func (s *State) Modal() bool { return s.menu != nil || s.dialog != NoDialog }

// CloseInnermost closes the menu or, if there is none, the dialog. It reports whether either was open.
func (s *State) CloseInnermost() bool {
	wasOpen := s.Modal()
	if s.menu == nil {
		s.dialog = NoDialog
	}
	s.menu = nil
	return wasOpen
}

// Uncover closes everything that hides the view or its caption: the menu, dialog and toast.
func (s *State) Uncover() {
	s.menu = nil
	s.dialog = NoDialog
	s.toast = nil
}

// MakeRoomForAnswer switches to the cluster tab and closes the drawer and toast, ready to show an exam answer.
func (s *State) MakeRoomForAnswer() {
	s.tab = TabCluster
	s.drawer = NoDrawer
	s.toast = nil
}

// MakeRoomForTool switches to the cluster view, which tools act on. On a phone it also closes the drawer to free up
// space.
func (s *State) MakeRoomForTool(phone bool) {
	s.tab = TabCluster
	if phone {
		s.CloseDrawer()
	}
}

// Dialog identifies a modal dialog.
type Dialog uint8

// The dialogs.
const (
	NoDialog          Dialog = iota
	DialogKeys               // the list of all commands and their keys
	DialogRules              // switches for Raft's rules
	DialogSeed               // asks for a seed
	DialogCommand            // asks for an action line
	DialogMessage            // a message, such as a long error
	DialogBugs               // the list of seeded bugs
	DialogBugAnswer          // the answer form for a seeded bug
	DialogOpen               // the scenario file picker
	DialogTime               // asks for a time or an event to go to
	DialogFutures            // the list of the run's futures
	DialogRename             // asks for the name of a future
	DialogFilter             // the filter for the event log and charts
	DialogLibrary            // the lessons, puzzles and scenarios
	DialogSearch             // the library, with its search field active
	DialogPractice           // a generated exam question
	DialogLogs               // the question editor
	DialogPuzzleRules        // a recap of all the puzzles' rules
)

// Dialog returns the open dialog, or NoDialog.
func (s *State) Dialog() Dialog { return s.dialog }

// ShowsLibrary reports whether the library covers the window.
func (s *State) ShowsLibrary() bool { return s.dialog == DialogLibrary || s.dialog == DialogSearch }

// ShowDialog opens d, replacing any open dialog, and closes the menu. Passing NoDialog closes both.
func (s *State) ShowDialog(d Dialog) {
	s.dialog = d
	s.menu = nil
}

// CloseDialog closes the dialog, but not a menu that its last action opened.
func (s *State) CloseDialog() { s.dialog = NoDialog }

// Drawer identifies the side panel. On a phone in portrait it replaces the logs, except that an explanation or the
// event log replaces the cluster view instead.
type Drawer uint8

// The drawers.
const (
	NoDrawer      Drawer = iota
	DrawerDetails        // the inspector, the event log and the timeline
	DrawerMore           // more faults, and the run's settings
	DrawerIfWide         // Details, except on a phone, where it would hide the logs
)

// Drawer returns the requested drawer. A selection or explanation shows Details even if it wasn't requested.
func (s *State) Drawer() Drawer { return s.drawer }

// OpenDrawer opens d, replacing any open drawer.
func (s *State) OpenDrawer(d Drawer) { s.drawer = d }

// CloseDrawer closes the drawer.
func (s *State) CloseDrawer() { s.drawer = NoDrawer }

// CloseMore closes the drawer if it is More.
func (s *State) CloseMore() {
	if s.drawer == DrawerMore {
		s.drawer = NoDrawer
	}
}

// Toast returns the current toast, or the zero value if there is none.
//
// A toast is brief feedback on the user's last command, and there is at most one. Its text briefly replaces the
// caption, while its Undo link stays longer. A silent toast has only the link.
func (s *State) Toast() popup.Toast {
	if s.toast == nil {
		return popup.Toast{}
	}
	return *s.toast
}

// HasToast reports whether there is a toast, which may be silent.
func (s *State) HasToast() bool { return s.toast != nil }

// ShowsToastText reports whether the headline is showing a toast's text.
func (s *State) ShowsToastText() bool { return s.toast != nil && s.toast.ShowsText() }

// ShowToast replaces the current toast with t.
func (s *State) ShowToast(t popup.Toast) {
	t.Text = names.ForScreen(t.Text)
	s.toast = &t
}

// DismissToast removes the toast, including its Undo link.
func (s *State) DismissToast() { s.toast = nil }

// SilenceToast takes the toast's text off the screen, and keeps its Undo link.
func (s *State) SilenceToast() {
	if s.toast != nil {
		s.toast.Silent = true
	}
}

// PlayheadJumped dismisses the toast, which describes the position before the jump. A toast with Restore stays, because
// the previous run can be restored from anywhere.
func (s *State) PlayheadJumped() {
	if s.Toast().Restore == nil {
		s.toast = nil
	}
}

// Summarize replaces the toast's text and action line with a summary of several actions.
func (s *State) Summarize(text, line string) {
	t := s.Toast()
	t.Text = text
	t.Line = line
	s.toast = &t
}

// Announce shows text instead of the caption, keeping the current toast's Undo link.
func (s *State) Announce(text string) {
	t := s.Toast()
	t.Text = names.ForScreen(text)
	t.Silent = false
	s.toast = &t
}

// Warn is like Announce, but marks the text as a problem.
func (s *State) Warn(text string) {
	s.Announce(text)
	s.toast.Bad = true
}

// Tick ages the toast by one tick, and reports whether the toast or its text just expired.
func (s *State) Tick() (changed bool) {
	changed = s.toast != nil && s.toast.Tick()
	if changed && s.toast.Expired() {
		s.toast = nil
	}
	return changed
}

// Source says where a run was opened from, which determines what stays open on screen.
type Source uint8

// The sources of a run.
const (
	FromSettings   Source = iota // free play, or the current run with a new seed or settings
	FromLink                     // a URL, or the list of earlier runs
	FromFile                     // a scenario file, or a practice question
	FromRecording                // a file or a link with a recording
	FromLibrary                  // a lesson, a puzzle or another scenario in the library
	FromBugList                  // a seeded bug's run
	FromLogEditor                // the typed logs
	FromLogsOrigin               // the run that leads to the typed logs
)

// OpenRun prepares the screen for a new run. hasStops is true if the run has notes or questions.
//
// It closes whatever would hide the run, but keeps what the user is still working in, which depends on the source. For
// example, the library closes, but a drawer stays open if one of its sliders restarted the run.
func (s *State) OpenRun(from Source, hasStops bool) {
	s.menu = nil
	if hasStops {
		s.drawer = NoDrawer // stops need the logs to be visible
	}

	switch from {
	case FromSettings: // the user may keep adjusting the same slider
	case FromLink, FromFile:
		s.dialog = NoDialog
	case FromRecording:
		s.dialog = NoDialog
		s.drawer = DrawerIfWide // Details shows what the checkers found in the recording
		s.toast = nil
	case FromBugList:
		s.dialog = NoDialog
		s.drawer = DrawerIfWide // the user must find the first wrong event in the event log
	case FromLibrary, FromLogEditor, FromLogsOrigin:
		s.dialog = NoDialog
		s.drawer = NoDrawer
	}
}

// RestoreTab switches to the tab that a run or a link starts with. This can happen after a long seek, so it leaves any
// open menu alone.
func (s *State) RestoreTab(t Tab) { s.tab = t }

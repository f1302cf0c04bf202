// Package onscreen decides which toast, menu, dialog, drawer and tab are open.
//
// Only the methods of [State] change these five, so this package has every rule by which one of them closes
// another. It draws nothing, and the shell keeps the contents of the dialogs and panels.
package onscreen

import "raftarium/viz/internal/frame/popup"

// State has the open parts of the screen. The zero value shows the cluster, and nothing else.
type State struct {
	toast  *popup.Toast
	menu   *popup.Menu
	dialog Dialog
	drawer Drawer
	tab    Tab
}

// Tab selects the contents of the stage.
type Tab uint8

// The tabs. Those from TabSpace on show a whole run.
const (
	TabCluster   Tab = iota // the servers, their messages and their logs
	TabKeys                 // the view Service: the values and sessions of each server
	TabSpace                // the space-time diagram
	TabHistories            // the clients' operations
	TabFutures              // two futures side by side
)

// Tab returns the open tab.
func (s *State) Tab() Tab { return s.tab }

// ShowTab opens a tab, and closes the menu from which it may have been chosen.
func (s *State) ShowTab(t Tab) {
	s.tab = t
	s.menu = nil
}

// Menu returns the open menu, or nil. The caller must not change it.
func (s *State) Menu() *popup.Menu { return s.menu }

// OpenMenu opens a menu in place of any other.
func (s *State) OpenMenu(m popup.Menu) { s.menu = &m }

// CloseMenu closes the menu.
func (s *State) CloseMenu() { s.menu = nil }

// Modal reports whether a menu or a dialog receives all input.
func (s *State) Modal() bool { return s.menu != nil || s.dialog != NoDialog }

// CloseInnermost closes the menu or, if there is none, the dialog. It reports whether one of them was open.
func (s *State) CloseInnermost() bool {
	wasOpen := s.Modal()
	if s.menu == nil {
		s.dialog = NoDialog
	}
	s.menu = nil
	return wasOpen
}

// Uncover closes everything that covers the picture or its caption: the menu, the dialog and the toast.
func (s *State) Uncover() {
	s.menu = nil
	s.dialog = NoDialog
	s.toast = nil
}

// MakeRoomForAnswer shows the cluster's tab without a drawer or a toast, for the answer to an exam question.
func (s *State) MakeRoomForAnswer() {
	s.tab = TabCluster
	s.drawer = NoDrawer
	s.toast = nil
}

// MakeRoomForTool shows the cluster, on which a tool of the stage acts. On a phone, a drawer takes its room.
func (s *State) MakeRoomForTool(phone bool) {
	s.tab = TabCluster
	if phone {
		s.CloseDrawer()
	}
}

// Dialog is an element that covers the window and receives all input.
type Dialog uint8

// The dialogs.
const (
	NoDialog          Dialog = iota
	DialogKeys               // the list of all commands and their keys
	DialogRules              // the switches of the rules of Raft
	DialogSeed               // asks for a seed
	DialogCommand            // asks for an action line
	DialogMessage            // a text, such as a long error
	DialogBugs               // the list of seeded bugs
	DialogAnswer             // asks for the first wrong event and the missing rule of a seeded bug
	DialogOpen               // the scenario files of a folder
	DialogTime               // asks for a time or an event to go to
	DialogFutures            // the list of the run's futures
	DialogRename             // asks for the name of a future
	DialogFilter             // the filter of the event log and the charts
	DialogLibrary            // the lessons, puzzles and scenarios
	DialogSearch             // the library, while the user types into its search field
	DialogPractice           // a generated exam question
	DialogLogs               // the log editor
	DialogPuzzleRules        // the rules of all puzzles
)

// Dialog returns the open dialog, or NoDialog.
func (s *State) Dialog() Dialog { return s.dialog }

// ShowsLibrary reports whether the library covers the window.
func (s *State) ShowsLibrary() bool { return s.dialog == DialogLibrary || s.dialog == DialogSearch }

// ShowDialog opens a dialog in place of any other, and closes the menu. With NoDialog it closes both.
func (s *State) ShowDialog(d Dialog) {
	s.dialog = d
	s.menu = nil
}

// CloseDialog closes the dialog. A menu that the dialog's last action has opened stays.
func (s *State) CloseDialog() { s.dialog = NoDialog }

// Drawer is the panel beside the stage. A phone shows it in the place of the logs, or in that of the cluster
// if it has an explanation or the event log.
type Drawer uint8

// The drawers.
const (
	NoDrawer      Drawer = iota
	DrawerDetails        // the inspector, the event log and the timeline
	DrawerMore           // further faults, and the settings of the run
	DrawerIfWide         // Details, except on a phone, where it would hide the logs
)

// Drawer returns the requested drawer. A selection or an explanation shows Details without a request.
func (s *State) Drawer() Drawer { return s.drawer }

// OpenDrawer opens a drawer in place of any other.
func (s *State) OpenDrawer(d Drawer) { s.drawer = d }

// CloseDrawer closes the drawer.
func (s *State) CloseDrawer() { s.drawer = NoDrawer }

// CloseMore closes the drawer if it is More.
func (s *State) CloseMore() {
	if s.drawer == DrawerMore {
		s.drawer = NoDrawer
	}
}

// Toast returns the answer to the last command, or the zero value if there is none.
//
// A toast is the short answer to the user's last command, and there is at most one. It has two parts with
// different lifetimes: a text that replaces the caption for a moment, and the link Undo, which stays longer. A
// silent toast has only the link.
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

// Source is the place from which a run is opened. It determines which parts of the screen stay open.
type Source uint8

// The sources of a run.
const (
	FromSettings   Source = iota // free play, or the open run with another seed or other settings
	FromLink                     // an address, or the shelf of earlier runs
	FromFile                     // a scenario file, or a practice question
	FromRecording                // a file or a link with a recording
	FromLibrary                  // a lesson, a puzzle or another scenario of the library
	FromBugList                  // the run of a seeded bug
	FromRuleList                 // the lesson of a rule
	FromLogEditor                // the typed logs
	FromLogsOrigin               // the run that leads to the typed logs
)

// OpenRun prepares the screen for a new run. hasStops reports that the run has notes or questions.
//
// A new run closes the parts of the screen that would hide it, but keeps those in which the user is still working.
// Which parts these are depends on where the run comes from. For example, the library closes, but the drawer with
// the slider that has restarted the run stays open.
func (s *State) OpenRun(from Source, hasStops bool) {
	s.menu = nil
	if hasStops {
		s.drawer = NoDrawer // the stops need the logs
	}

	switch from {
	case FromSettings: // the user may go on with the same slider
	case FromLink:
		if s.ShowsLibrary() {
			s.dialog = NoDialog
		}
	case FromFile:
		s.dialog = NoDialog
	case FromRecording:
		s.dialog = NoDialog
		s.drawer = DrawerIfWide // Details shows what the checkers have found in the recording
		s.toast = nil
	case FromBugList:
		s.dialog = NoDialog
		s.drawer = DrawerIfWide // the user must find the first wrong event in the event log
		s.tab = TabCluster
	case FromLibrary, FromRuleList, FromLogEditor:
		s.dialog = NoDialog
		s.drawer = NoDrawer
		s.tab = TabCluster
	case FromLogsOrigin:
		s.dialog = NoDialog
		s.drawer = NoDrawer
	}
}

// RestoreTab opens the tab of a link. That may happen after a long seek, so it closes no menu of the user.
func (s *State) RestoreTab(t Tab) { s.tab = t }

// PreferTab opens the tab in which a run wants to start. TabCluster is the default of every run, so it leaves the
// user's tab open.
func (s *State) PreferTab(first Tab) {
	if first != TabCluster {
		s.tab = first
	}
}

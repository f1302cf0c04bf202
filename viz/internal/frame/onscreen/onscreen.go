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

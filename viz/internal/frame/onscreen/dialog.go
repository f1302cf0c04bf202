package onscreen

// Dialog is an element that covers the window and receives all input.
type Dialog uint8

// The dialogs.
const (
	NoDialog Dialog = iota
	DialogKeys
	DialogRules
	DialogSeed
	DialogCommand
	DialogMessage
	DialogBugs
	DialogAnswer
	DialogOpen
	DialogTime
	DialogFutures
	DialogRename
	DialogFilter
	DialogLibrary
	DialogSearch
	DialogPractice
	DialogLogs
	DialogPuzzleRules
)

// Dialog returns the open dialog, or NoDialog.
func (s *State) Dialog() Dialog { return s.dialog }

// Browsing reports whether the library covers the window.
func (s *State) Browsing() bool { return s.dialog == DialogLibrary || s.dialog == DialogSearch }

// ShowDialog opens a dialog in place of any other, and closes the menu. With NoDialog it closes both.
func (s *State) ShowDialog(d Dialog) {
	s.dialog = d
	s.menu = nil
}

// CloseDialog closes the dialog. A menu that the dialog's last action has opened stays.
func (s *State) CloseDialog() { s.dialog = NoDialog }

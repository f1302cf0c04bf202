package onscreen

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

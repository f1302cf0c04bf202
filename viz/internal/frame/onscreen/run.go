package onscreen

// A new run closes the parts of the screen that would hide it, but keeps those in which the user is still working.
// Which parts these are depends on where the run comes from. For example, the library closes, but the drawer with
// the slider that has restarted the run stays open.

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

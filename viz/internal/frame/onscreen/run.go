package onscreen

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
		if s.Browsing() {
			s.dialog = NoDialog
		}
	case FromFile:
		s.dialog = NoDialog
	case FromRecording:
		s.dialog = NoDialog
		s.drawer = DrawerIfWide // it has the findings
		s.toast = nil
	case FromBugList:
		s.dialog = NoDialog
		s.drawer = DrawerIfWide // the answer is an event of its list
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

// PreferTab opens the tab in which a run wants to start. TabCluster is no wish, so the user's tab stays.
func (s *State) PreferTab(first Tab) {
	if first != TabCluster {
		s.tab = first
	}
}

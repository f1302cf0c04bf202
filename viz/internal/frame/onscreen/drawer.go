package onscreen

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

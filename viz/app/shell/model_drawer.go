package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/scene"
)

// The drawer is the column next to the cluster. It shows either More (extra faults and settings) or Details (the
// inspector or an explanation, plus the event log and timeline). Details also opens automatically when the user selects
// a thing or asks for an explanation.

// hasDetailsSubject reports whether Details has an explanation or a selected thing to show.
func (m *model) hasDetailsSubject() bool {
	return m.explanation.IsOpen() || m.selectionOpensDetails()
}

// showsDetails reports whether Details is open, either by request (screen.Drawer) or because it has a subject. More
// takes priority.
//
// To find out what's actually drawn, use shownDrawer: presentations and lessons that hide the tools have no drawer at
// all.
func (m *model) showsDetails(phone bool) bool {
	drawer := m.screen.Drawer()
	requested := drawer == onscreen.DrawerDetails || (drawer == onscreen.DrawerIfWide && !phone)
	return drawer != onscreen.DrawerMore && (requested || m.hasDetailsSubject())
}

// toggleDrawer opens a drawer, or closes it if it's already open.
type toggleDrawer struct{ Drawer onscreen.Drawer }

func (i toggleDrawer) apply(m *model) {
	switch {
	case i.Drawer == onscreen.DrawerDetails && m.showsDetails(m.isPhone):
		m.screen.CloseDrawer()
		Select{}.apply(m) // deselect, or the selection would keep Details open
	case m.screen.Drawer() == i.Drawer:
		m.screen.CloseDrawer()
	default:
		m.screen.OpenDrawer(i.Drawer)
	}
}

// sliderRun returns the state that the sliders show and change.
func (m *model) sliderRun() more.Run {
	return more.Run{Run: m.setup(), World: m.player.World.World, Appends: m.operations.Appends}
}

// toggleSection collapses or expands a section of the More drawer.
func (m *model) toggleSection(section string) {
	m.settings.Change(m.host, func(s *Settings) { s.ToggleFold(section) })
	if !m.settings.Folded(section) {
		m.morePanel.Reveal(section)
	}
}

// An explanation lists the events that led to an entry, client operation, election or violation, identified by a
// story.Subject. It appears in the Details drawer.

// showExplanation opens an explanation, or closes it if about is zero.
func (m *model) showExplanation(about story.Subject) {
	// A run's initial entries belong to a dummy client that never sends requests. Its sequence numbers are log indexes,
	// so explain the entry instead of the operation.
	if about.Client == cluster.GivenClient {
		index := raft.Index(about.Seq)
		about = story.Subject{Index: index, Term: m.view.Ledger.CommittedTerm(index)}
	}
	if about == (story.Subject{}) {
		m.closeExplanation()
		return
	}
	m.explanation.Show(about)
	m.player.Alarm = false
	m.screen.CloseMore()
}

// closeExplanation closes the explanation. It also deselects an entry or an operation, because Details would
// otherwise stay open and show it in the inspector.
func (m *model) closeExplanation() {
	m.explanation.Close()
	if kind := m.selected.Kind; kind == scene.Cell || kind == scene.Operation {
		m.setSelected(scene.Thing{})
	}
}

// uncoverCluster closes the explanation on a phone, where it hides the cluster.
func (m *model) uncoverCluster() {
	if m.isPhone && m.screen.Tab() == onscreen.TabCluster && m.explanation.IsOpen() {
		m.closeExplanation()
	}
}

// visitNote jumps to n's event and explains its operation or election.
func (m *model) visitNote(n cluster.Note) {
	m.pauseAndSaveAddress()
	switch {
	case n.Client != 0 && n.Seq != 0:
		m.showExplanation(story.Subject{Client: n.Client, Seq: n.Seq})
	case n.Kind == cluster.NoteLeader:
		m.showExplanation(story.Subject{Elected: n.Term})
	case n.Kind == cluster.NoteViolation:
		m.explanation.Close() // the violation's card opens on arrival
	}
	m.player.JumpToEvent(n.ID, playback.Arrival{Arrived: m.addHistoryEntry})
}

// explainIn switches to future and opens an explanation there.
func (m *model) explainIn(future *travel.Future, about story.Subject) {
	other := future != m.travel.Current()
	m.switchFuture(future)
	m.showExplanation(about)
	if other && about != (story.Subject{}) {
		m.say("Switched to the other future, because this explanation belongs to it.")
	}
}

// followOperation selects an operation and opens its explanation.
type followOperation struct{ scene.Thing }

func (i followOperation) apply(m *model) {
	Select{i.Thing}.apply(m)
	m.showExplanation(story.Subject{Client: i.Client, Seq: i.Seq})
}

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

// The drawer is the column beside the cluster. It shows either More, with further faults and settings, or Details,
// with the inspector or an explanation, the event log and the timeline. Details opens on request, and also by itself
// when the user selects a thing or asks for an explanation.

// hasDetailsSubject reports whether the user has chosen a subject for Details: an explanation, or a thing to inspect.
func (m *model) hasDetailsSubject() bool {
	return m.explanation.IsOpen() || m.selectionOpensDetails()
}

// showsDetails reports whether Details is open, on request or because it has a subject. More has priority over it.
//
// screen.Drawer is only the request, and showsDetails adds the subject. shownDrawer says what is really drawn: it
// also knows that a presentation, and a lesson that hides the tools, have no drawer.
func (m *model) showsDetails(phone bool) bool {
	drawer := m.screen.Drawer()
	requested := drawer == onscreen.DrawerDetails || (drawer == onscreen.DrawerIfWide && !phone)
	return drawer != onscreen.DrawerMore && (requested || m.hasDetailsSubject())
}

// showDrawer opens a drawer, or closes it if it is open.
type showDrawer struct{ Drawer onscreen.Drawer }

func (i showDrawer) apply(m *model) {
	switch {
	case i.Drawer == onscreen.DrawerDetails && m.showsDetails(m.isPhone):
		m.screen.CloseDrawer()
		Select{}.apply(m) // deselects, or the selection would keep Details open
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

// fold folds a section of the controls away, or unfolds it.
func (m *model) fold(section string) {
	m.settings.ToggleFold(section)
	m.settings.Save(m.host)
	if !m.settings.Folded(section) {
		m.morePanel.Reveal(section)
	}
}

// An explanation lists the events that have led to an entry, a client's operation, an election or a violation. It
// appears in the drawer Details. A story.Subject says which of these it is about.

// showExplanation opens an explanation. The zero value closes it.
func (m *model) showExplanation(about story.Subject) {
	// The entries with which a run starts belong to a client that never sends a request. Its sequence numbers are log
	// indexes, so the entry is explained in place of the operation.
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

// uncoverCluster closes the explanation on a phone, where it has the place of the cluster.
func (m *model) uncoverCluster() {
	if m.isPhone && m.screen.Tab() == onscreen.TabCluster && m.explanation.IsOpen() {
		m.closeExplanation()
	}
}

// visitNote goes to the instant of a note, and opens the explanation of its operation or election.
func (m *model) visitNote(n cluster.Note) {
	m.pauseAndSaveAddress()
	switch {
	case n.Client != 0 && n.Seq != 0:
		m.showExplanation(story.Subject{Client: n.Client, Seq: n.Seq})
	case n.Kind == cluster.NoteLeader:
		m.showExplanation(story.Subject{Elected: n.Term})
	case n.Kind == cluster.NoteViolation:
		m.explanation.Close() // the card of the violation opens on arrival
	}
	m.player.JumpToEvent(n.ID, playback.Arrival{Arrived: m.addHistoryEntry})
}

// explainIn makes a future the current one, and opens an explanation in it.
func (m *model) explainIn(future *travel.Future, about story.Subject) {
	other := future != m.travel.Current()
	m.switchFuture(future)
	m.showExplanation(about)
	if other && about != (story.Subject{}) {
		m.say("This explanation belongs to the other future, which is now the current one.")
	}
}

// followOperation selects an operation and opens its explanation.
type followOperation struct{ scene.Thing }

func (i followOperation) apply(m *model) {
	Select{i.Thing}.apply(m)
	m.showExplanation(story.Subject{Client: i.Client, Seq: i.Seq})
}

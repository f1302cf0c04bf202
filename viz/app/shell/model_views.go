package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/settings"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/web/link"
)

// This file chooses what the window shows: the view, the drawer, an explanation, and the mode of display.

// offeredViews returns the number of views that have a tab. The last one, Two futures, appears with the
// second future.
func (m *model) offeredViews() int {
	// Another future could give away the answer to an open question. A tab that is already open stays in any case.
	showsOthers := len(m.travel.Futures()) > 1 && !m.guide.Questions.HasOpen()
	if showsOthers || m.screen.Tab() == onscreen.TabFutures {
		return len(views)
	}
	return len(views) - 1
}

// showTab selects the contents of the stage.
type showTab struct{ Tab onscreen.Tab }

func (i showTab) apply(m *model) { m.screen.ShowTab(i.Tab) }

// logsFirst reports whether the logs are the subject of the run, and get most of the room.
func (m *model) logsFirst() bool {
	aboutLogs := m.origin.view == "logs" || m.hasInitialLogs() || m.guide.Demo() != nil
	return aboutLogs && m.screen.Tab() == onscreen.TabCluster
}

// viewLink returns the view for a link, or "" for the view in which the run starts.
func (m *model) viewLink() string {
	if m.screen.Tab() == m.firstTab() {
		return ""
	}
	return formatView(m.screen.Tab(), &m.charts, m.travel.Futures())
}

// openView shows the result of viewLink.
func (m *model) openView(text string) {
	tab, chosen := parseView(text, m.firstTab(), m.travel.Futures())
	m.screen.RestoreTab(tab)
	m.charts.Restore(chosen, m.view.Now)
}

// nextTab returns the intent that shows the next view, in rotation.
func nextTab(m *model) intent { return showTab{(m.screen.Tab() + 1) % onscreen.Tab(len(views))} }

// toggleTab returns a function that makes the intent for a view or, if it is open, for the cluster.
func toggleTab(t onscreen.Tab) func(*model) intent {
	return func(m *model) intent {
		if m.screen.Tab() == t {
			return showTab{onscreen.TabCluster}
		}
		return showTab{t}
	}
}

// showsMessageLabels reports whether message labels are readable at the present speed.
func (m *model) showsMessageLabels() bool { return !m.player.Playing || m.speed() <= fastestLabelled }

// The charts are the views that show a whole run, and not one instant:
// Space-time, Histories and Two futures. In this section, a "window" is the range of virtual time that a chart shows.

// chart returns the chart of the open tab, or charts.None.
func (m *model) chart() charts.View { return views[m.screen.Tab()].chart }

// hasTimeAxis reports whether the view has a time axis.
func (m *model) hasTimeAxis() bool { return m.charts.HasTimeAxis(m.chart()) }

// onWindow returns a function that makes the intent for a change of the window.
func onWindow(change func(m *model, w scene.Window) scene.Window) func(*model) intent {
	return func(m *model) intent {
		if !m.hasTimeAxis() {
			return widget.Say{Text: "Open Space-time or Histories first."}
		}
		return charts.SetWindow(change(m, m.charts.Window()))
	}
}

// zoom scales the window around the playhead or, if that is not in view, around its middle.
func zoom(factor float64) func(*model) intent {
	return onWindow(func(m *model, w scene.Window) scene.Window {
		if w.Contains(m.view.Now) {
			return w.Scaled(factor, m.view.Now)
		}
		return w.Scaled(factor, w.From+w.Length()/2)
	})
}

// pan moves the window by a share of its length. A negative share moves it to earlier times.
func pan(share float64) func(*model) intent {
	return onWindow(func(_ *model, w scene.Window) scene.Window { return w.Moved(share) })
}

// wholeRun returns the window from the start of the run to its end, with a small margin after the end.
func wholeRun(m *model, _ scene.Window) scene.Window {
	end := m.travel.End().At
	return scene.Window{To: end + end/32}
}

// showCauses opens the explanation of a violation, and a chart that emphasizes its causes.
type showCauses struct {
	violation int // from 1
	in        onscreen.Tab
}

func (i showCauses) apply(m *model) {
	m.showExplanation(story.Subject{Violation: i.violation})
	showTab{i.in}.apply(m)
	m.charts.FrameViolation()
}

// hideCauses ends the emphasis on the causes of a violation. It also dismisses the violation and closes its
// explanation.
func (m *model) hideCauses() {
	m.player.Alarm = false
	if m.explanation.About().Violation != 0 {
		m.explanation.Close()
	}
	m.charts.HideCauses()
}

// The user can save the open view as a PNG or SVG file. The intent only records the request, and the next layout
// makes the file after it has drawn the view.

// saveView requests a picture of the view. Its value is the extension of the file: ".png" or ".svg".
type saveView string

func (i saveView) apply(m *model) {
	m.requestedPicture = string(i)
	m.screen.CloseMenu()
}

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

// A presentation shows the run in a lecture hall: with large text, few controls, and the keys of a remote control. An
// embed, which is the visualizer inside another page, is a presentation that the user cannot end.

// presentation is the state of the mode for a lecture hall.
type presentation struct {
	presenting    bool
	embedded      bool // the presentation is a part of another page
	screenBlanked bool // the lecturer has blanked the screen
}

// presentationOf returns the mode that a link asks for.
func presentationOf(l link.Start) presentation {
	return presentation{presenting: l.Present || l.Embed, embedded: l.Embed}
}

// inLecture reports whether a lecturer presents. Unlike presenting, it is false in an embed.
func (p *presentation) inLecture() bool { return p.presenting && !p.embedded }

// present starts or ends the presentation mode. The run and the playhead stay.
type present struct{ on bool }

// apply also ends a blank screen, so present{on: true} is useful during a presentation too.
func (i present) apply(m *model) {
	if m.embedded {
		return
	}
	if h, ok := m.host.(Screen); ok {
		h.Fullscreen(i.on)
	}
	starts := i.on && !m.presenting
	m.presenting = i.on
	m.screenBlanked = false
	if starts {
		m.screen.Uncover()
		m.selection = selection{}
		m.resumeStops()
	}
	m.updateAddress() // the page learns from the address that F5 must no longer reload it
}

// Settings are saved from one start of the program to the next.
type Settings = settings.Settings

// changeSettings changes the settings, and saves them.
type changeSettings func(*Settings)

func (change changeSettings) apply(m *model) {
	change(&m.settings)
	m.settings.Save(m.host)
}

// setLarge switches between large type, for a projector, and normal type.
type setLarge struct{ On bool }

func (i setLarge) apply(m *model) {
	m.settings.Large = i.On
	m.settings.Save(m.host)
	if i.On && m.tooSmallToZoom && !m.presenting {
		m.say("The window is too small for larger type. Enlarge it, or start the presentation.")
	}
}

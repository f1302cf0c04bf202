package shell

import (
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// model joins the parts that determine the picture: the run, the panels and the dialogs.
type model struct {
	code  cluster.Code
	rules []raft.Rule
	// lessonOf returns the scenario that shows the purpose of a rule.
	lessonOf func(rule string) (text string, ok bool)
	host     Host
	realTime func() time.Duration // see Options.Clock
	settings Settings

	run
	clock
	selection
	operations
	presentation
	library library
	course  progress
	places  places
	shelf   []shelved // the newest first

	tab       tab
	drawer    Drawer
	stage     stagePanel
	values    valuesPanel
	charts    charts
	logs      logsPanel
	timeline  timelinePanel
	inspector inspectorPanel
	story     storyPanel
	feed      feedPanel
	about     recordingPanel
	band      band
	sidebar   controlsPanel

	dialogs
	menu    *menu
	toast   *toast
	copying *copyReport // the copy whose result is not known yet, or nil
	phone   bool        // the last layout was that of a phone
	alarm   bool        // a checker reported a violation, and its card is open
	shot    bool        // a picture of the window was requested
}

// intent is a request of the user. Devices, the tree of roles, the page and tests all produce
// intents. Only apply changes the model.
type intent interface{ apply(m *model) }

// back closes the innermost open element.
type back struct{}

func (back) apply(m *model) {
	switch {
	case m.menu != nil:
		m.menu = nil
	case m.dialog != noDialog:
		m.dialog = noDialog
	case len(m.stage.stroke) > 0:
		m.stage.stroke = nil
	case m.stage.tool != noTool:
		m.stage.tool, m.stage.chosen = noTool, nil
	case m.seek != nil:
		cancelSeek{}.apply(m)
	case m.alarm:
		m.alarm = false
	case m.drawer == drawerMore:
		m.drawer = noDrawer
	case m.toast.speaks():
		m.toast = nil
	case m.tipNow().title != "":
		m.tips = tips{}
	case m.story.open():
		m.story = storyPanel{}
	case m.selected.Kind != scene.Nothing:
		m.selected, m.frozen = scene.Thing{}, 0
	default:
		m.drawer, m.toast = noDrawer, nil
	}
}

// screenshot requests a picture of the window.
type screenshot struct{}

func (screenshot) apply(m *model) { m.shot = true }

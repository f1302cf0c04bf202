package shell

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/panel/logs"
	"raftarium/viz/internal/panel/stage"
	"raftarium/viz/internal/widget"
)

// The stage is the area with the servers, the clients and their messages. This file fills its input and that of
// the logs, and has the intents of its tools. A tool, such as the lasso, is "armed" from the press of its button
// until the user has applied or cancelled it.

// lostMessageTime is the real time for which a lost message stays visible.
const lostMessageTime = 1200 * time.Millisecond

// drawStage draws the view of the cluster.
func (s *Shell) drawStage(f frame, r draw.Rect) {
	m := &s.model
	// place sends the input in r to the panel. It returns false if r is empty.
	if !s.place(&m.stage, r) {
		return
	}
	in := stage.In{ShowsMessageLabels: m.showsMessageLabels(), Fade: m.settings.Speed.Lasting(lostMessageTime), Recorded: m.player.Recording != nil}
	// A phone cannot keep room for clients that come later: its servers would be too small for their terms.
	in.KeepsClientRoom = m.player.Base.Config.Clients > 0 || (!s.areas.Narrow && addsClients(m.player.Base))
	if m.guide.PausesAtStops() && !m.player.Playing { // at a stop, older losses would hide the subject
		in.Fade = min(in.Fade, 25*time.Millisecond) // virtual time, unlike lostMessageTime
	}
	m.stage.Draw(s.surface(), f, r, in)
}

// addsClients reports whether a step of a scenario adds clients. script.Final removes the conditions of a step ("when
// ..."), and leaves its action.
func addsClients(sc *script.Scenario) bool {
	return slices.ContainsFunc(sc.Steps, func(st script.Step) bool {
		clients, ok := script.Final(st.Action).(script.Clients)
		return ok && clients.N > 0
	})
}

// showsMessageLabels reports whether message labels are readable at the present speed.
func (m *model) showsMessageLabels() bool { return !m.player.Playing || m.speed() <= fastestLabelled }

// drawLogs draws the logs below the cluster, and a lesson's comparison below them.
func (s *Shell) drawLogs(f frame, r draw.Rect) {
	m := &s.model
	var below draw.Rect
	if s.keepsRoomForComparison(r) {
		below = widget.CutBottom(&r, cards.StopHeight*s.areas.Scale)
	}
	if s.place(&m.logs, r) {
		m.logs.Draw(f, r, logs.In{
			Whole:    m.view.Now == 0 && m.hasInitialLogs(),
			Lesson:   m.guide.PausesAtStops(),
			Progress: m.guide.PausesAtStops() && m.aboutProgress,
			Sessions: m.aboutSessions,
		})
	}

	// An open card has the frames in the logs, so a second comparison would seem to be about those.
	if comparison := m.lessonComparison(); comparison != nil && !below.Empty() && !m.hasCaptionCard() {
		cards.DrawAtStop(s.surface(), below, s.areas.Scale, comparison)
	}
}

// The intents of the stage's tools.
type (
	// setTool arms a tool, or disarms it if it is armed.
	setTool struct{ Tool stage.Tool }
	// chooseServer adds a server to the choice of the armed tool, or removes it.
	chooseServer struct{ Server raft.ID }
	// finishTool applies the armed tool to the chosen servers.
	finishTool struct{}
)

func (i setTool) apply(m *model) {
	m.stage.Toggle(i.Tool, m.selected)
	if m.toolArmed() {
		m.screen.MakeRoomForTool(m.isPhone)
	}
}

func (i chooseServer) apply(m *model) { m.perform(m.stage.Choose(m.view, i.Server)) }
func (finishTool) apply(m *model)     { m.perform(m.stage.Finish(m.view)) }

func (m *model) toolArmed() bool { return m.stage.Tool() != stage.NoTool }

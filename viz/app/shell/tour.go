package shell

import (
	"slices"
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// tour is the guided tour of a first visit. Its step follows from the state of the run,
// not from the buttons that were pressed: a visitor may use any control, do a step early
// or undo one. The zero tour is off.
type tour struct {
	step tourStage // noStage is off
	wait int       // ticks for which a completed step still shows its check mark

	run      *travel.Run // the run that the fields below describe
	divided  bool        // some servers are cut off from the majority
	appends  uint64      // Appends that were complete when the network was divided
	appended bool        // an Append completed while the network was divided
}

// tourStage is a step of the tour.
type tourStage int

// The steps, in order.
const (
	noStage tourStage = iota
	stagePartition
	stageAppend
	stageHeal
	stageEnd // all steps are complete
)

// tourStep is the text of a step.
type tourStep struct {
	Title string
	Text  string
	Touch string // Text for a screen without a keyboard; "" is Text
}

// tourWait is the time for which a completed step shows its check mark, in ticks.
const tourWait = TicksPerSecond

// tourSteps are the texts, by tourStage - 1.
var tourSteps = [...]tourStep{
	{
		Title: "Partition",
		Text:  "Each ring is an election timer. The first server to time out asks for votes. Drag a line across links to cut off the leader.",
	},
	{
		Title: "Append",
		Text:  "Press A: each client appends to one key. Only the side with a majority commits: there, dashed log cells turn solid.",
		Touch: "Let each client append to one key. Only the side with a majority commits: there, dashed log cells turn solid.",
	},
	{
		Title: "Heal",
		Text:  "Press H to heal the network. The servers that were cut off follow the leader of the highest term and copy its log.",
		Touch: "Heal the network. The servers that were cut off follow the leader of the highest term and copy its log.",
	},
}

// On reports whether the tour is running.
func (t *tour) On() bool { return t.step != noStage }

// startTour returns the tour at its first step.
func startTour() tour { return tour{step: stagePartition} }

// Done reports whether the present step is complete and only shows its check mark.
func (t *tour) Done() bool { return t.wait > 0 }

// current returns the text of the present step. The tour must be on.
func (t *tour) current() *tourStep { return &tourSteps[t.step-1] }

// advanceTour compares the tour with the state of the run. It reports whether the card
// of the tour changed.
func (m *model) advanceTour() bool {
	t := &m.tour
	if !t.On() {
		return false
	}
	before := t.step
	if t.run != m.travel { // another run: its first step is open again
		*t = tour{step: stagePartition, run: m.travel}
	}
	reached := m.tourReached()
	switch {
	case t.wait > 1:
		t.wait--
		return t.step != before
	case t.wait == 1:
		t.wait, t.step = 0, reached
		if reached == stageEnd {
			SetTour{}.apply(m)
			m.say("The tour is complete. Now drag the timeline, or click a log cell.", false)
		}
		return true
	case reached > t.step:
		t.wait = tourWait
		return true
	}
	t.step = reached // lower if the step before was undone
	return t.step != before
}

// tourReached returns the first incomplete step.
func (m *model) tourReached() tourStage {
	t := &m.tour
	if divided := m.divided(); divided != t.divided {
		t.divided, t.appends = divided, m.view.Stats.Appends
	}
	t.appended = t.appended || t.divided && m.view.Stats.Appends > t.appends
	switch {
	case t.appended && len(m.view.Network.Cuts) == 0:
		return stageEnd
	case t.appended:
		return stageHeal
	case t.divided:
		return stageAppend
	}
	return stagePartition
}

// votes reports whether a server runs and takes part in elections.
func votes(s *cluster.ServerView) bool {
	return s.Up && !s.Paused && (s.Standing == cluster.Voter || s.Standing == cluster.Leaving)
}

// divided reports whether cuts keep a running server from the servers that can commit.
func (m *model) divided() bool {
	if len(m.view.Network.Cuts) == 0 {
		return false
	}
	for i := range m.view.Servers {
		if s := &m.view.Servers[i]; votes(s) && !s.InQuorum {
			return true
		}
	}
	return !m.connected()
}

// connected reports whether a server that votes can talk to a majority.
func (m *model) connected() bool {
	return slices.ContainsFunc(m.view.Servers, func(s cluster.ServerView) bool { return votes(&s) && s.Quorum })
}

// tourPress returns the label, the key and the effect of the tour's button. They depend
// on the state of the run: if the present step is impossible, the button removes the
// obstacle first. The effect is nil while there is nothing to do but wait.
func (m *model) tourPress() (label, key string, effect intent) {
	if m.tour.step == stageHeal {
		return "Heal", "H", act{Action: script.Heal{}}
	}
	if label, effect := m.tourObstacle(); effect != nil {
		return label, "", effect
	}
	if m.tour.step == stagePartition {
		ids := m.minority()
		if ids == nil {
			return "Cut off the leader", "", nil
		}
		label = "Cut off " + names(ids)
		if len(ids) > 2 {
			label = "Cut off " + strconv.Itoa(len(ids)) + " servers"
		}
		return label, "", act{Action: script.Isolate{Servers: script.Target{IDs: ids}}}
	}
	return "Append", "A", command("fire").intent(m)
}

// fewestForTour is the minimum cluster size for the tour, because a majority must survive a
// partition. tourServers is the size that the tour proposes for a smaller cluster.
const (
	fewestForTour = 3
	tourServers   = 5
)

// tourObstacle returns an intent that makes the present step possible, or nil if it is possible.
func (m *model) tourObstacle() (label string, effect intent) {
	voters, running, connected := 0, 0, m.connected()
	var down, paused []raft.ID
	for i := range m.view.Servers {
		s := &m.view.Servers[i]
		switch {
		case !s.Up:
			down = append(down, s.ID)
		case s.Paused:
			paused = append(paused, s.ID)
		}
		if s.Standing == cluster.Voter || s.Standing == cluster.Leaving {
			voters++
		}
		if votes(s) {
			running++
		}
	}
	// A partition needs one server more than a majority. An Append needs a connected majority.
	short := running < raft.Quorum(voters) || !connected
	if m.tour.step == stagePartition {
		short = running <= raft.Quorum(voters)
	}
	switch {
	case voters < fewestForTour && len(m.view.Servers) == tourServers: // some were removed
		return "Start again", rewind{}
	case voters < fewestForTour:
		return "Use " + plural(tourServers, "server", "servers"), SetServers{tourServers}
	case short && down != nil:
		return "Restart servers", act{Action: script.Restart{Servers: script.Target{IDs: down}}}
	case short && paused != nil:
		return "Resume servers", act{Action: script.Resume{Servers: script.Target{IDs: paused}}}
	case !connected && len(m.view.Network.Cuts) > 0:
		return "Heal", act{Action: script.Heal{}}
	case m.tour.step == stageAppend && m.view.Active == 0:
		return "Add clients", act{Action: script.Clients{N: 5}}
	}
	return "", nil
}

// minority returns the leader and its neighbours on the ring. It is the largest group that leaves
// the other servers a majority. It is nil if there is no leader.
func (m *model) minority() []raft.ID {
	leader := m.leader()
	if s := m.server(leader); s == nil || s.Paused {
		return nil
	}
	n, voters, running, first := len(m.view.Servers), 0, 0, 0
	for i := range m.view.Servers {
		s := &m.view.Servers[i]
		if s.ID == leader {
			first = i
		}
		if s.Standing == cluster.Voter || s.Standing == cluster.Leaving {
			voters++
		}
		if votes(s) {
			running++
		}
	}
	var ids []raft.ID
	for i := range n {
		s := &m.view.Servers[(first+i)%n]
		if votes(s) && len(ids) < running-raft.Quorum(voters) {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// SetTour starts or ends the guided tour.
type SetTour struct{ On bool }

func (i SetTour) apply(m *model) {
	if i.On {
		m.tour = startTour()
		m.dialog, m.drawer = noDialog, noDrawer
		return
	}
	m.tour = tour{}
	m.settings.TourDone = true
	m.remember()
}

// tourHeight returns the height of the tour's card in a column of the given width. It is the same
// for all steps, so that nothing moves.
func (s *Shell) tourHeight(width float32) float32 {
	tall := float32(0)
	for i := range tourSteps {
		tall = max(tall, s.ctx.ParagraphHeight(width-48, tourSteps[i].Text, draw.Sans, ui.SizeBody))
	}
	return 20 + 20 + 24 + tall + 8 + max(s.ctx.ControlHeight(), 40)
}

// drawTour draws the current step of the tour.
func (s *Shell) drawTour(r draw.Rect) {
	c := &s.ctx
	step := s.tour.current()
	c.List.Rect(r, 0, c.Theme.Panel)
	box := draw.Rect{X: r.X + 10, Y: r.Y + 10, W: r.W - 20, H: r.H - 20}
	c.List.Box(box, 8, c.Theme.Panel.Mix(c.Theme.Accent, 0.1), c.Theme.Accent, 1.25)
	c.Add(ui.Node{ID: "tour", Role: ui.RoleGroup, Label: "Guided tour", Rect: box})
	in := draw.Rect{X: box.X + 14, Y: box.Y + 10, W: box.W - 28, H: box.H - 20}
	title := strconv.Itoa(int(s.tour.step)) + " of " + strconv.Itoa(len(tourSteps)) + " \u00b7 " + step.Title
	x := in.X
	if s.tour.Done() {
		draw.IconCheck.Draw(c.List, draw.Point{X: x + 7, Y: in.Y + 10}, 14, c.Theme.OK)
		x += 22
	}
	c.Label(draw.Point{X: x, Y: in.Y + 10}, "tour/title", title, draw.SansBold, ui.SizeBody, draw.Left, c.Theme.Text, true)
	text := step.Text
	if c.Touch && step.Touch != "" { // a phone, or the last input was a touch
		text = step.Touch
	}
	size := float32(ui.SizeBody)
	if in.Y+24+c.ParagraphHeight(in.W, text, draw.Sans, size) > in.Y+in.H-c.ControlHeight() { // on the smallest phones
		size = ui.SizeSmall
	}
	h := c.Paragraph(draw.Rect{X: in.X, Y: in.Y + 24, W: in.W, H: in.H}, text, draw.Sans, size, c.Theme.Text)
	c.Add(ui.Node{ID: "tour/text", Role: ui.RoleStatus, Label: text, Rect: draw.Rect{X: in.X, Y: in.Y + 24, W: in.W, H: h}})
	high := c.ControlHeight()
	y := in.Y + in.H - high
	skip := ui.Button{ID: s.on("tour/skip", SetTour{}), Label: "Skip", Value: "ends the tour", Kind: ui.Quiet}
	w := c.ButtonWidth(skip)
	c.Button(draw.Rect{X: in.X + in.W - w, Y: y, W: w, H: high}, skip)
	if s.tour.Done() {
		return
	}
	label, key, effect := s.tourPress()
	b := ui.Button{ID: s.on("tour/do", effect), Label: label, Kind: ui.Primary, Disabled: effect == nil}
	if !s.areas.narrow {
		b.Key = key
	}
	c.Button(draw.Rect{X: in.X, Y: y, W: min(c.ButtonWidth(b), in.W-w-8), H: high}, b)
}

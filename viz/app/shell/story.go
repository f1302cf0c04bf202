package shell

import (
	"slices"
	"strconv"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// storyPanel tells the story of an entry, an operation, an election or a violation. While it is
// open, it has the place of the inspector.
type storyPanel struct {
	about story.Subject
	// operation is the operation in the entry of the story, if that is known.
	operation story.Subject
	lines     []story.Line
	top       float32 // the scroll position
	// shown is the number of lines before the playhead in the last layout, plus 1. The panel
	// scrolls to the playhead when it changes.
	shown int

	teller *story.Teller  // nil between two tellings
	future *travel.Future // that the lines describe
	until  netsim.EventID // the end of the run at the last telling
	final  bool           // later events add nothing
	rest   int            // ticks before the next telling
}

func (p *storyPanel) open() bool { return p.about != story.Subject{} }

// showStory opens a story. The zero value closes it.
type showStory struct{ about story.Subject }

func (i showStory) apply(m *model) {
	if i.about.Client == cluster.GivenClient { // it sends no requests, and numbers its commands by index
		index := raft.Index(i.about.Seq)
		i.about = story.Subject{Index: index, Term: m.view.Ledger.CommittedTerm(index)}
	}
	if m.story.about != i.about {
		m.story = storyPanel{about: i.about}
	}
	if m.story.open() {
		if m.alarm = false; m.drawer == drawerMore {
			m.drawer = noDrawer
		}
	}
}

// followCell opens the story of a log cell. Time does not move.
type followCell struct{ cell scene.Thing }

func (i followCell) apply(m *model) {
	Select{i.cell}.apply(m)
	if about := m.storyOf(i.cell); about != (story.Subject{}) {
		showStory{about}.apply(m)
		e := m.server(i.cell.Server).Raft.Entry(i.cell.Index)
		if c, err := kv.DecodeCommand(e.Data); err == nil && e.Kind == raft.EntryCommand && c.Client != 0 && c.Client != cluster.GivenClient && c.Seq != 0 {
			m.story.operation = story.Subject{Client: c.Client, Seq: c.Seq}
		}
	}
}

// storyOf returns the story that belongs to a thing: the entry of a cell, the latest operation of a
// client, or the election of a server's term. It is the zero value if there is none.
func (r *run) storyOf(t scene.Thing) story.Subject {
	s, c := r.server(t.Server), r.client(t.Client)
	switch {
	case t.Kind == scene.Cell && s != nil && s.Raft.Entry(t.Index) != nil:
		return story.Subject{Index: t.Index, Term: s.Raft.Entry(t.Index).Term}
	case t.Kind == scene.Server && s != nil:
		return story.Subject{Elected: s.Raft.Term}
	case t.Kind == scene.Client && c != nil && c.Seq > 0:
		return story.Subject{Client: c.ID, Seq: c.Seq}
	}
	return story.Subject{}
}

// retellAfter is the pause between two tellings of an unfinished story, in ticks.
const retellAfter = TicksPerSecond / 4

// work continues the story by one tick, and reports whether it changed. The story is told again
// when the run has grown or the future is another one.
func (p *storyPanel) work(m *model) bool {
	if !p.open() {
		return false
	}
	changed := p.future != m.travel.Current() || p.until > m.travel.End().Events // a question hides the rest
	if changed {
		*p = storyPanel{about: p.about, operation: p.operation, future: m.travel.Current()}
	}
	if p.teller == nil {
		end := m.travel.End().Events
		if p.rest--; p.final || p.rest > 0 || p.until == end {
			return false
		}
		p.teller, p.until = story.New(m.travel.Copy(p.about.Before), p.about, end), end
	}
	done := p.teller.Work(m.budget)
	if lines := p.teller.Lines(); done || len(lines) > len(p.lines) {
		p.lines, changed = slices.Clone(lines), true
		if p.about.Event != 0 && !done {
			p.shown = 0
		}
	}
	if done {
		p.final = p.teller.At() < p.until
		p.teller, p.rest = nil, retellAfter
	}
	return changed
}

// lastCauses is the number of last lines whose servers are marked. The whole chain passes nearly all
// servers.
const lastCauses = 3

// causes returns the things on the stage that led to the violation of the story.
func (p *storyPanel) causes(v *cluster.View) (things []scene.Thing) {
	if p.about.Violation == 0 {
		return nil
	}
	for i := range p.lines {
		l := &p.lines[i]
		if l.Kind != story.Departed && i < len(p.lines)-lastCauses {
			continue
		}
		if t := scene.ThingServer(l.Server); l.Server != raft.None && !slices.Contains(things, t) {
			things = append(things, t)
		}
		for k := range v.InFlight {
			if m := &v.InFlight[k]; m.Due == l.At && m.To.Server == l.Server {
				things = append(things, scene.ThingMessage(m.ID))
			}
		}
	}
	return things
}

func (p *storyPanel) scroll(_ *Shell, by draw.Point) { p.top += by.Y }

func (p *storyPanel) draw(s *Shell, f frame, r draw.Rect) {
	c, title := &s.ctx, p.about.Title()
	c.Panel(r, "story", title)
	head := cutTop(&r, max(c.ControlHeight(), 36))
	c.Button(cutRight(&head, head.H), ui.Button{ID: s.on("story/close", showStory{}), Label: "Close the story", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet})
	c.Text(draw.Point{X: head.X + 12, Y: head.Y + head.H/2}, title, draw.SansBold, 15, draw.Left, head.W-12, c.Theme.Text)
	if b, ok := s.outlookButton("steps/outlook"); ok && p.about.Index != 0 && p.about.Index == s.selected.Index && r.H > 2*c.ControlHeight() {
		c.Button(cutBottom(&r, c.ControlHeight()), b)
	}
	if p.operation != (story.Subject{}) && r.H > 4*c.ControlHeight() {
		b := ui.Button{ID: s.on("steps/operation", showStory{p.operation}), Label: "All tries of its operation", Kind: ui.Link, Icon: draw.IconChevronRight, IconAfter: true}
		c.Button(cutBottom(&r, c.ControlHeight()), b)
	}
	if p.about.Violation != 0 && r.H > 3*c.ControlHeight() {
		row := cutBottom(&r, c.ControlHeight())
		for _, in := range [...]tab{tabSpace, tabHistories} {
			b := s.causesButton("steps/", p.about.Violation, in)
			c.Button(cutLeft(&row, c.ButtonWidth(b)), b)
		}
	}
	if len(p.lines) == 0 {
		text := "It has not happened in this future."
		if p.future == nil || p.teller != nil && p.rest < 0 {
			text = "Searching the run…"
		}
		c.Label(draw.Point{X: r.X + 12, Y: r.Y + 10}, "story/none", text, draw.Sans, ui.SizeSmall, draw.Left, c.Theme.Dim, false)
		return
	}
	heights := make([]float32, len(p.lines))
	past, above, total := 0, float32(0), float32(scene.PlayheadHeight)
	own := float32(-1) // the position of the event that the story is about
	for i := range p.lines {
		if p.lines[i].Event == p.about.Event {
			own = total
		}
		heights[i] = f.StoryLineHeight(r.W, &p.lines[i])
		if total += heights[i]; p.lines[i].Event <= s.view.Events {
			past, above = i+1, above+heights[i]
		}
	}
	if p.shown == 0 && own >= 0 {
		p.top = own - r.H/2
	} else if p.shown != past+1 && (above < p.top+20 || above > p.top+r.H-60) {
		p.top = above - r.H/2
	}
	p.shown, p.top = past+1, min(max(p.top, 0), max(total-r.H, 0))
	c.Add(ui.Node{ID: "steps", Role: ui.RoleGroup, Label: "Steps", Rect: r})
	c.ScrollContent(r, total, p.top, func(y float32) {
		f.Playhead(draw.Rect{X: r.X, Y: y + above, W: r.W, H: scene.PlayheadHeight})
		for i := range p.lines {
			if i == past {
				y += scene.PlayheadHeight
			}
			at := draw.Rect{X: r.X, Y: y, W: r.W, H: heights[i]}
			if y += at.H; at.Intersect(r).Empty() {
				continue
			}
			id := s.on("story/"+strconv.Itoa(i), visit{event: p.lines[i].Event})
			if c.Hover == id {
				c.List.Rect(at, 0, c.Theme.Raised)
			}
			clock, words := f.StoryLine(at, &p.lines[i])
			c.Add(ui.Node{ID: id, Role: ui.RoleButton, Label: clock, Value: words, Rect: at, Focusable: true})
		}
	})
	// The arrows at the edges scroll, and do not press the line behind them.
	arrow := draw.Rect{X: r.Center().X - 20, Y: r.Y, W: 40, H: 16}
	if p.top > 1 {
		c.Add(ui.Node{ID: s.on("steps/up", scrollStory(-r.H/2)), Role: ui.RoleImage, Label: "Earlier steps", Rect: arrow})
	}
	if arrow.Y += r.H - arrow.H; p.top < total-r.H-1 {
		c.Add(ui.Node{ID: s.on("steps/down", scrollStory(r.H/2)), Role: ui.RoleImage, Label: "Later steps", Rect: arrow})
	}
}

// scrollStory scrolls the story by a distance in points.
type scrollStory float32

func (i scrollStory) apply(m *model) { m.story.top += float32(i) }

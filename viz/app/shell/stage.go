package shell

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// stagePanel is the view of the cluster. Lines that the user draws on it cut links.
type stagePanel struct {
	tool   tool
	chosen []raft.ID       // servers chosen by digit while a tool is active
	stroke []draw.Point    // the points of the drag in progress
	lasso  bool            // the drag in progress is a lasso
	geom   *scene.Geometry // of the last layout
	turns  []scene.Turn    // the places of the servers while they move along the ring
}

func (p *stagePanel) draw(s *Shell, f frame, r draw.Rect) {
	f.Options.Ring, f.Options.Hint = p.turns, p.hint(s)
	f.Options.Labels, f.Options.Fade = s.labels(), s.settings.Speed.lasting(lostShown)
	if s.guided() && !s.playing { // at a stop, older losses would hide the subject
		f.Options.Fade = min(f.Options.Fade, 25*time.Millisecond)
	}
	f.Options.Won = s.justWon()
	s.on(scene.HealID, act{Action: script.Heal{}})
	if s.presenting {
		p.geom = f.Slide(r, scene.SlideText(s.size.X, s.size.Y))
	} else if s.areas.slide {
		p.geom = f.Slide(r.Inset(6), ui.SizeSmall)
	} else {
		p.geom = f.Stage(r)
	}
	p.drawChosen(s)
	p.drawStroke(s)
}

func (p *stagePanel) grab(s *Shell, in *ui.Input, n *ui.Node) gesture {
	if isControl(n) || p.geom == nil {
		return gesture{}
	}
	p.lasso = s.shift || p.tool == toolLasso
	p.stroke = append(p.stroke[:0], in.Start)
	return gesture{
		move: func(in *ui.Input) {
			if len(p.stroke) == 0 {
				return // a key ended the line
			}
			p.lasso = p.lasso || s.shift
			if distance(p.stroke[len(p.stroke)-1], in.Pointer) >= 3 {
				p.stroke = append(p.stroke, in.Pointer)
			}
			if in.Released {
				p.endStroke(s)
			}
		},
		end: func() { p.stroke = nil },
	}
}

// hint describes the possible actions on the stage.
func (p *stagePanel) hint(s *Shell) string {
	switch p.tool {
	case toolSlice:
		if len(p.chosen) > 0 {
			return "Enter cuts " + names(p.chosen) + " off"
		}
		return "drag a line across links, or choose servers and press Enter"
	case toolLasso:
		if len(p.chosen) > 0 {
			return "Enter isolates " + names(p.chosen)
		}
		return "draw a line around servers, or choose them and press Enter"
	case toolOneWay:
		if len(p.chosen) > 0 {
			return "now the server that " + names(p.chosen) + " cannot reach any more"
		}
		return "choose the server that sends"
	}
	if s.view.Playback.Real() {
		return "from the records of the servers"
	}
	if s.recording != nil {
		return "inferred from your fields"
	}
	if s.ctx.Touch {
		return "drag across links to cut them"
	}
	return "drag across links to cut them \u00b7 click a server to inspect \u00b7 right-click for actions"
}

// drawChosen draws a ring around each server that is chosen for the armed tool.
func (p *stagePanel) drawChosen(s *Shell) {
	for _, id := range p.chosen {
		if at, ok := p.geom.ServerPos(id); ok {
			s.list.DashedCircle(at, p.geom.Radius+10, 0, s.ctx.Theme.Danger, 2, 5, 4)
		}
	}
}

// drawStroke draws the line of the drag in progress.
func (p *stagePanel) drawStroke(s *Shell) {
	if len(p.stroke) < 2 {
		return
	}
	col := s.ctx.Theme.Danger
	s.list.Clip(draw.Rect{X: s.areas.stage.X, Y: s.areas.tabs.Y, W: s.areas.stage.W, H: s.areas.tabs.H + s.areas.stage.H})
	s.list.DashedLine(col, 2.5, 6, 5, p.stroke...)
	if p.lasso {
		s.list.DashedLine(col.Fade(0.5), 1.5, 3, 5, p.stroke[len(p.stroke)-1], p.stroke[0])
	}
	s.list.Clip(draw.Rect{})
}

// endStroke performs the action of the line that was drawn on the stage.
func (p *stagePanel) endStroke(s *Shell) {
	line, lasso := p.stroke, p.lasso
	p.stroke, p.lasso = nil, false
	if lasso {
		ids := p.geom.Enclosed(line)
		p.tool, p.chosen = noTool, nil
		if a := isolating(ids, len(s.view.Servers)); a != nil {
			s.Apply(act{Action: a})
		} else if len(ids) == 0 {
			s.Apply(Say{"The line encloses no server."})
		} else {
			s.Apply(Say{"All servers are inside: there is nobody to isolate them from."})
		}
		return
	}
	p.tool, p.chosen = noTool, nil
	if i := slicing(p.geom, line, len(s.view.Servers), len(s.view.Network.Cuts) > 0); i != nil {
		s.Apply(i)
	} else {
		s.Apply(Say{"The line crosses no link between servers."})
	}
}

func distance(a, b draw.Point) float32 {
	dx, dy := a.X-b.X, a.Y-b.Y
	return max(dx, -dx) + max(dy, -dy)
}

// labels reports whether message labels are readable at the present speed.
func (s *Shell) labels() bool { return !s.playing || s.speed() <= 7 }

// lostShown is the real time for which a lost message stays visible.
const lostShown = 1200 * time.Millisecond

// turnRing moves servers along the ring to their new places after a membership change. It reports
// whether a server moved.
func (p *stagePanel) turnRing(s *Shell) bool {
	n := len(s.view.Servers)
	if s.calm() || len(p.turns) == 0 {
		// Distribute the servers evenly, without a transition.
		p.turns = p.turns[:0]
		for i := range s.view.Servers {
			p.turns = append(p.turns, scene.Turn{ID: s.view.Servers[i].ID, At: share(i, n)})
		}
		return false
	}
	moved := false
	p.turns = slices.DeleteFunc(p.turns, func(t scene.Turn) bool { return s.server(t.ID) == nil })
	for i := range s.view.Servers {
		id := s.view.Servers[i].ID
		if i == len(p.turns) || p.turns[i].ID != id { // a new server starts half-way between its neighbours
			before, after := float32(0), float32(1)
			if i > 0 {
				before = p.turns[i-1].At
			}
			if i < len(p.turns) {
				after = p.turns[i].At
			}
			p.turns = slices.Insert(p.turns, i, scene.Turn{ID: id, At: (before + after) / 2})
		}
		at, to := &p.turns[i].At, share(i, n)
		switch d := to - *at; {
		case d == 0:
			continue
		case max(d, -d) < 0.0005:
			*at = to
		default:
			*at += d * 0.14
		}
		moved = true
	}
	return moved
}

func share(i, n int) float32 { return float32(i) / float32(n) }

// wonShown is the real time for which the stage marks a won election.
const wonShown = 3 * time.Second

// justWon returns the note of an election that was won a moment ago, or the zero value.
func (m *model) justWon() cluster.Note {
	notes, _ := m.notes()
	for _, n := range slices.Backward(notes) {
		if m.view.Now.Sub(n.At) > m.settings.Speed.lasting(wonShown) {
			break
		}
		if s := m.server(n.Server); n.Kind == cluster.NoteLeader && s != nil && s.Up && s.Raft.Role == raft.Leader {
			return n
		}
	}
	return cluster.Note{}
}

package shell

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// stagePanel is the view of the cluster. Lines that the user draws on it cut links, and a drag moves
// a server or a client to another side of a partition.
type stagePanel struct {
	tool   tool
	chosen []raft.ID       // servers chosen by digit while a tool is active
	stroke []draw.Point    // the points of the drag in progress
	lasso  bool            // the drag in progress is a lasso
	geom   *scene.Geometry // of the last layout
	glide  scene.Glide
}

func (p *stagePanel) draw(s *Shell, f frame, r draw.Rect) {
	p.glide.Instant = s.calm()
	f.Options.Glide, f.Options.Hint = &p.glide, p.hint(s)
	f.Options.Live = s.view.Playback == nil && !s.asking()
	f.Options.Labels, f.Options.Fade = s.labels(), s.settings.Speed.lasting(lostShown)
	if s.guided() && !s.playing { // at a stop, older losses would hide the subject
		f.Options.Fade = min(f.Options.Fade, 25*time.Millisecond)
	}
	for i := range s.view.Servers {
		if sv := &s.view.Servers[i]; !sv.Up {
			s.on(scene.RestartID(sv.ID), act{Action: script.Restart{Servers: only(sv.ID)}})
		}
	}
	p.geom = f.Stage(r)
	if p.lasso {
		f.Lasso(p.geom, p.stroke, p.chosen)
	} else if f.Lasso(p.geom, nil, p.chosen); len(p.stroke) > 1 {
		f.Slice(p.geom, p.stroke)
	}
}

func (p *stagePanel) grab(s *Shell, in *ui.Input, n *ui.Node) gesture {
	if isControl(n) || p.geom == nil {
		return gesture{}
	}
	p.lasso, p.stroke = s.shift || p.tool == toolLasso, append(p.stroke[:0], in.Start)
	if n != nil && !p.lasso && p.tool == noTool && s.view.Playback == nil && p.geom.Sides() != nil {
		if t := s.scratch.Thing(n.ID); t.Kind == scene.Server || t.Kind == scene.Client {
			return p.carry(s, t, n.Rect.Center())
		}
	}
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

// carry returns the gesture that moves a server or a client, whose middle is at from, to another island.
func (p *stagePanel) carry(s *Shell, t scene.Thing, from draw.Point) gesture {
	release := func() {
		p.stroke = nil
		p.glide.Hold(scene.Thing{}, draw.Point{})
	}
	return gesture{
		move: func(in *ui.Input) {
			if len(p.stroke) == 0 { // a key ended the drag
				release()
				return
			}
			at := draw.Point{X: from.X + in.Pointer.X - in.Start.X, Y: from.Y + in.Pointer.Y - in.Start.Y}
			if p.glide.Hold(t, at); !in.Released {
				return
			}
			if a := moving(p.geom.Sides(), script.Endpoint{Server: t.Server, Client: t.Client}, p.geom.SideAt(at)); a != nil {
				s.Apply(act{Action: a})
			}
		},
		end: release,
	}
}

// moving returns the action that puts e on one of the sides, or nil if it is there or to is no side.
// If the last server leaves a side, its clients follow it.
func moving(sides [][]script.Endpoint, e script.Endpoint, to int) script.Action {
	if to < 0 || to >= len(sides) || slices.Contains(sides[to], e) {
		return nil
	}
	sides[to] = append(sides[to], e)
	for i := range sides {
		if k := slices.Index(sides[i], e); k >= 0 && i != to {
			if sides[i] = slices.Delete(sides[i], k, k+1); len(sides[i]) == 0 || sides[i][0].Server == raft.None {
				sides[to], sides[i] = append(sides[to], sides[i]...), nil
			}
		}
	}
	slices.SortFunc(sides[to], func(a, b script.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.Server, b.Server))
	})
	if sides = slices.DeleteFunc(sides, func(side []script.Endpoint) bool { return side == nil }); len(sides) == 1 {
		return script.Heal{}
	}
	return script.Partition{Groups: sides}
}

// hint describes the use of the armed tool, or the source of a recording. It is "" otherwise.
func (p *stagePanel) hint(s *Shell) string {
	switch chosen := names(p.chosen); {
	case p.tool == toolOneWay && len(p.chosen) > 0:
		return "Choose the server that " + chosen + " will not reach"
	case p.tool == toolOneWay:
		return "Choose the server that sends"
	case p.tool != noTool && len(p.chosen) > 0:
		return "Enter isolates " + chosen
	case p.tool == toolSlice:
		return "Drag across the stage, or choose servers and press Enter"
	case p.tool == toolLasso:
		return "Draw around servers, or choose them and press Enter"
	case s.view.Playback.Real():
		return "From the records of the servers"
	case s.recording != nil:
		return "Inferred from your fields"
	}
	return ""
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
	if i := slicing(&s.view, p.geom.CrossedLinks(line)); i != nil {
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

package stage

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// strokeStep is the minimum distance between two points of a stroke, in points.
const strokeStep = 3

// Grab starts a line, a lasso, or the move of a server or a client.
func (p *Panel) Grab(in widget.Input, n *ui.Node) widget.Gesture {
	if widget.IsControl(n) || p.geometry == nil {
		return widget.Gesture{}
	}
	p.lasso = in.Shift || p.tool == Lasso
	p.stroke = append(p.stroke[:0], in.Start)
	draws := p.lasso || p.tool != NoTool
	hasSides := p.view.Playback == nil && p.geometry.Sides() != nil
	if n != nil && hasSides && !draws {
		if t := p.scratch.Thing(n.ID); t.Kind == scene.Server || t.Kind == scene.Client {
			return p.carry(t, n.Rect.Center())
		}
	}
	return widget.Gesture{Move: p.extendStroke, End: func() { p.stroke = nil }}
}

func (p *Panel) extendStroke(in widget.Input) widget.Intent {
	if len(p.stroke) == 0 {
		return nil // a key ended the line
	}
	p.lasso = p.lasso || in.Shift
	if widget.Distance(p.stroke[len(p.stroke)-1], in.Pointer) >= strokeStep {
		p.stroke = append(p.stroke, in.Pointer)
	}
	if !in.Released {
		return nil
	}
	return p.endStroke()
}

// endStroke returns the effect of the line that was drawn on the stage.
func (p *Panel) endStroke() widget.Intent {
	line, lasso := p.stroke, p.lasso
	p.stroke = nil
	p.lasso = false
	p.disarm()
	if !lasso {
		return slicing(p.view, p.geometry.CrossedLinks(line))
	}
	inside := p.geometry.Enclosed(line)
	if len(inside) == 0 {
		return widget.Say{Text: "The line encloses no server."}
	}
	if a := isolating(inside, len(p.view.Servers)); a != nil {
		return a
	}
	return widget.Say{Text: "All servers are inside: there is nobody to isolate them from."}
}

// carry returns the gesture that moves a server or a client, whose middle is at from, to another side.
func (p *Panel) carry(t scene.Thing, from draw.Point) widget.Gesture {
	release := func() {
		p.stroke = nil
		p.glide.Hold(scene.Thing{}, draw.Point{})
	}
	move := func(in widget.Input) widget.Intent {
		if len(p.stroke) == 0 { // a key ended the drag
			release()
			return nil
		}
		at := draw.Point{X: from.X + in.Pointer.X - in.Start.X, Y: from.Y + in.Pointer.Y - in.Start.Y}
		p.glide.Hold(t, at)
		if !in.Released {
			return nil
		}
		return moving(p.geometry.Sides(), script.Endpoint{Server: t.Server, Client: t.Client}, p.geometry.SideAt(at))
	}
	return widget.Gesture{Move: move, End: release}
}

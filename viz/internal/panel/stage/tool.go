package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// Tools let the user cut the network without dragging, for example from the keyboard: arm a tool, choose servers and
// press Enter. A one-way cut doesn't need Enter, because choosing the second server completes it. A tool disarms itself
// after one use.

// Tool determines what dragging and clicking on servers do in the cluster view.
type Tool uint8

// The tools. With NoTool, dragging from the background cuts links, and Shift-dragging draws a lasso.
const (
	NoTool Tool = iota
	Slice       // a drag cuts the links that it crosses, and Enter isolates the chosen servers
	Lasso       // a drag isolates the servers that it encloses, and Enter isolates the chosen ones
	OneWay      // the next two servers are the ends of a one-way cut
)

// Tool returns the armed tool.
func (p *Panel) Tool() Tool { return p.tool }

// Chosen returns the servers that the user has chosen for the tool.
func (p *Panel) Chosen() []raft.ID { return p.chosen }

// Toggle arms t, or disarms it if it's already armed. A selected server becomes the sending end of a one-way cut.
func (p *Panel) Toggle(t Tool, selected scene.Thing) {
	p.chosen = nil
	p.stroke = nil
	p.endCarry()
	if p.tool == t {
		p.tool = NoTool
		return
	}
	p.tool = t
	if t == OneWay && selected.Kind == scene.Server {
		p.chosen = []raft.ID{selected.Server}
	}
}

func (p *Panel) disarm() {
	p.tool = NoTool
	p.chosen = nil
}

// Cancel aborts the current drag or, if there is none, disarms the tool. It reports whether it did anything.
func (p *Panel) Cancel() bool {
	switch {
	case len(p.stroke) > 0:
		p.stroke = nil
	case p.pressed.Kind != scene.Nothing:
		p.endCarry()
	case p.tool != NoTool:
		p.disarm()
	default:
		return false
	}
	return true
}

// Choose toggles whether server id is chosen for the armed tool. If that completes an action, Choose returns it.
// Otherwise it returns nil.
func (p *Panel) Choose(v *cluster.View, id raft.ID) widget.Intent {
	if v.Server(id) == nil {
		return nil
	}
	if i := slices.Index(p.chosen, id); i >= 0 {
		p.chosen = slices.Delete(p.chosen, i, i+1)
		return nil
	}
	p.chosen = append(p.chosen, id)
	if p.tool == OneWay {
		return p.Finish(v)
	}
	return nil
}

// Finish returns the armed tool's action for the chosen servers, or nil. A one-way cut stays armed until it has both
// ends, but the other tools disarm even if there's nothing to isolate.
func (p *Panel) Finish(v *cluster.View) widget.Intent {
	chosen := p.chosen // disarm clears the field
	switch {
	case p.tool == OneWay && len(chosen) == 2:
		p.disarm()
		return script.Cut{From: script.Endpoint{Server: chosen[0]}, To: script.Endpoint{Server: chosen[1]}, OneWay: true}
	case p.tool == Slice || p.tool == Lasso:
		p.disarm()
		return isolateAction(chosen, len(v.Servers))
	}
	return nil
}

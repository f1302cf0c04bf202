package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// The tools let a user cut the network without a drag, for example with the keyboard. The user turns a tool
// on (arms it), chooses servers, and confirms with Enter. A one-way cut needs no Enter, because it is
// complete with its second server. A tool disarms itself after one use.

// Tool selects the effect of a drag on the stage, and of a click on a server.
type Tool uint8

// The tools. Without a tool, a drag from empty ground cuts links, and a drag with Shift draws a lasso.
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

// Toggle arms a tool, or disarms it if it is armed. A selected server is the first end of a one-way
// cut.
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

// Cancel ends the drag in progress, or else disarms the tool. It reports whether there was either.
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

// Choose adds a server to the choice of the armed tool, or removes it. It returns the action that
// this completes, or nil.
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

// Finish returns the action of the armed tool on the chosen servers, or nil. A one-way cut stays
// armed until it has both ends.
// The other tools disarm even if there is nothing to isolate.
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

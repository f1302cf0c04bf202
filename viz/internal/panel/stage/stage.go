// Package stage implements the cluster view's panel, including the gestures that cut the network.
//
// Dragging from the background cuts the links that the line crosses, and a lasso isolates the servers inside it. The
// user can also drag a server out of the ring or off the islands, or drag a server or client to another side of
// a partition. A [Tool] makes the same cuts available from the keyboard. Start at [Panel.Grab].
//
// This package uses the following terms:
//
//   - The ring is the circle of servers.
//   - A side is one of a partition's groups of servers and clients. Each is drawn as an island, in place of the ring.
//   - The background is anywhere without a server, client or message.
//   - A tool is armed while it's switched on.
package stage

import (
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel holds the armed tool and the drag in progress.
type Panel struct {
	tool   Tool
	chosen []raft.ID    // servers selected for the tool
	stroke []draw.Point // the line drawn so far
	lasso  bool         // the stroke is a lasso
	glide  scene.Glide  // animates servers to their new positions

	pressed  scene.Thing // the server or client where the current press began
	carrying bool        // that server or client is now being dragged
	heldAt   draw.Point  // its centre during the drag

	// Draw saves these for the gestures, because input refers to what's currently on screen.
	geometry *scene.Geometry
	view     *cluster.View
	scratch  *scene.Scratch
	tree     *ui.Tree
}

// In holds the inputs to [Panel.Draw], other than the frame.
type In struct {
	ShowsMessageLabels  bool          // playback is slow enough to read message labels
	Fade                time.Duration // how long a lost message stays visible, in virtual time
	Recorded            bool          // the run is a recording
	ReservesClientSpace bool          // reserve space for the scenario's clients, even while there are none
}

// Draw draws the cluster in r.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	p.view = f.View
	p.scratch = f.Scratch
	p.tree = f.Tree
	p.glide.Instant = c.ReducedMotion
	p.glide.KeepClientRoom = in.ReservesClientSpace

	f.Options.Glide = &p.glide
	f.Options.Hint = p.hint(in)
	// Live lets the scene offer actions, such as a crashed server's Restart button. A lesson disables them during a
	// question or turn-based task, and while it hides the tools or roles.
	lessonForbidsActions := f.Options.Asking || f.Options.InTurns || f.Options.Hidden.Has(script.PartTools|script.PartRoles)
	f.Options.Live = facts.AcceptsActions(f.View) && !lessonForbidsActions
	f.Options.Labels = in.ShowsMessageLabels
	f.Options.Fade = in.Fade

	// The scene draws the Restart and Resume buttons, but we have to bind them.
	for i := range f.View.Servers {
		if s := &f.View.Servers[i]; !s.Up {
			c.On(scene.RestartID(s.ID), script.Restart{Servers: script.Target{IDs: []raft.ID{s.ID}}})
		} else if s.Paused {
			c.On(scene.ResumeID(s.ID), script.Resume{Servers: script.Target{IDs: []raft.ID{s.ID}}})
		}
	}

	p.geometry = f.Stage(r)
	if p.lasso {
		f.Lasso(p.geometry, p.stroke, p.chosen)
		return
	}
	f.Lasso(p.geometry, nil, p.chosen) // with no line, this just highlights the chosen servers
	if len(p.stroke) > 1 {
		f.Slice(p.geometry, p.stroke)
	}
}

// Tick advances the servers' animation and reports whether a redraw is needed.
func (p *Panel) Tick() bool { return p.glide.Tick() }

// Geometry returns the positions from the last layout pass, or nil before the first.
func (p *Panel) Geometry() *scene.Geometry { return p.geometry }

// hint returns instructions for the current drag or tool, a note on a recording's source, or "".
func (p *Panel) hint(in In) string {
	chosen := names.Servers(p.chosen)
	switch {
	case p.carrying:
		return p.carryHint()
	case p.tool == OneWay && len(p.chosen) > 0:
		return "Choose the server that " + chosen + " will not reach"
	case p.tool == OneWay:
		return "Choose the sending server"
	case p.tool != NoTool && len(p.chosen) > 0:
		return "Press Enter to isolate " + chosen
	case p.tool == Slice:
		return "Drag from empty space, or choose servers and press Enter"
	case p.tool == Lasso:
		return "Draw around servers, or choose them and press Enter"
	// This case catches recordings of real servers, leaving students' lab recordings for the next.
	case !facts.CoversWholeRun(p.view):
		return "From the servers' records"
	case in.Recorded:
		return "Inferred from your fields"
	}
	return ""
}

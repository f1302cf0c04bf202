// Package stage is the view of the cluster, with the gestures that cut its network.
//
// A line from empty ground cuts the links that it crosses, and a lasso isolates the servers in it. A drag
// moves a server out of the ring, or a server or a client to another side of a partition. A [Tool]
// offers the same cuts for the keyboard.
//
// The "ring" is the circle of the servers, and a "side" is one group of a partition. "Empty ground" has no server,
// client or message. A tool is "armed" while it is switched on.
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

// Panel has the armed tool and the drag in progress.
type Panel struct {
	tool   Tool
	chosen []raft.ID    // the servers that the user has chosen for the tool
	stroke []draw.Point // the points of the drag in progress
	lasso  bool         // the drag in progress is a lasso
	glide  scene.Glide  // animates the servers on their way to new places

	pressed  scene.Thing // the server or client on which the press in progress began
	carrying bool        // that press has become a drag, which carries the server or client along
	heldAt   draw.Point  // the middle of the dragged thing

	// Draw sets these fields, and the gestures read them, because input refers to the picture on the screen.
	geometry *scene.Geometry
	view     *cluster.View
	scratch  *scene.Scratch
	tree     *ui.Tree
}

// In has all that the panel may read beside the frame.
type In struct {
	ShowsMessageLabels bool          // time is so slow that the labels of messages are readable
	Fade               time.Duration // the virtual time for which a lost message stays visible
	Recorded           bool          // the run is a recording
	KeepsClientRoom    bool          // the scenario has clients, so their room stays free without them
}

// Draw draws the cluster in r.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	p.view = f.View
	p.scratch = f.Scratch
	p.tree = f.Tree
	p.glide.Instant = c.ReducedMotion
	p.glide.KeepClientRoom = in.KeepsClientRoom

	f.Options.Glide = &p.glide
	f.Options.Hint = p.hint(in)
	// Live lets the scene offer actions, such as the button Restart on a crashed server.
	// A lesson forbids them while a question is open, in a task that is played in turns, and while it hides the tools
	// or the roles.
	lessonForbidsActions := f.Options.Asking || f.Options.InTurns || f.Options.Hidden.Has(script.PartTools|script.PartRoles)
	f.Options.Live = facts.AcceptsActions(f.View) && !lessonForbidsActions
	f.Options.Labels = in.ShowsMessageLabels
	f.Options.Fade = in.Fade

	// The scene draws the buttons Restart, and this loop gives them their intents.
	for i := range f.View.Servers {
		if s := &f.View.Servers[i]; !s.Up {
			c.On(scene.RestartID(s.ID), script.Restart{Servers: script.Target{IDs: []raft.ID{s.ID}}})
		}
	}

	p.geometry = f.Stage(r)
	if p.lasso {
		f.Lasso(p.geometry, p.stroke, p.chosen)
		return
	}
	f.Lasso(p.geometry, nil, p.chosen) // without a line, it only marks the chosen servers
	if len(p.stroke) > 1 {
		f.Slice(p.geometry, p.stroke)
	}
}

// Tick moves the servers that glide to new places, and reports whether the picture has changed.
func (p *Panel) Tick() bool { return p.glide.Tick() }

// Geometry returns the places of the last layout, or nil before the first.
func (p *Panel) Geometry() *scene.Geometry { return p.geometry }

// hint describes a drag, the use of the armed tool, or the source of a recording. It is "" otherwise.
func (p *Panel) hint(in In) string {
	chosen := names.Servers(p.chosen)
	switch {
	case p.carrying:
		return p.carryHint()
	case p.tool == OneWay && len(p.chosen) > 0:
		return "Choose the server that " + chosen + " will not reach"
	case p.tool == OneWay:
		return "Choose the server that sends"
	case p.tool != NoTool && len(p.chosen) > 0:
		return "Enter isolates " + chosen
	case p.tool == Slice:
		return "Drag from empty ground, or choose servers and press Enter"
	case p.tool == Lasso:
		return "Draw around servers, or choose them and press Enter"
	// A recording of real servers matches this case, so the next one is left with that of a student's lab.
	case !facts.CoversWholeRun(p.view):
		return "From the records of the servers"
	case in.Recorded:
		return "Inferred from your fields"
	}
	return ""
}

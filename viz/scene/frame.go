// Package scene turns a view of a cluster (cluster.View) into a drawing (draw.List) and a tree of
// roles (ui.Tree): the stage with servers, links, messages and clients, the log grid, the service, the
// inspector, the narration, the timeline and the verdict.
//
// All output is a function of a view, an area, options and a theme. There is no input, no state, no
// clock and no window, so that all of it is tested without a display. A [Scratch] keeps memory and
// texts for reuse. It changes the cost of a frame and never its contents.
package scene

import (
	"cmp"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Options configure all parts of the scene.
type Options struct {
	// Theme is the palette; nil is ui.Dark.
	Theme *ui.Theme
	// Type is the scale of all text and of the shapes that depend on it. 0 is 1.
	Type float32
	// Narrow selects the layout of a phone. Touch enlarges hit areas from 24 to 44 points.
	Narrow, Touch bool
	// Selected is the thing in the inspector, which has a ring. Hover is the thing under the
	// pointer, which is highlighted.
	Selected, Hover Thing
	// HoverID is the ID of the node under the pointer. It highlights a button.
	HoverID string
	// Event is the last event of the selected thing: the event of a server or client, the loss of a
	// message, or the event that added a log entry. It is zero if there is none.
	Event netsim.Record
	// Labels writes the contents of messages beside them, where there is room. Switch it off if
	// time passes too fast for reading.
	Labels bool
	// Fade is the virtual time for which a lost message stays visible; 0 is 300 ms.
	Fade time.Duration
	// Glide moves servers and clients to new places. If it is nil, they are at their places at once.
	Glide *Glide
	// Hint is a line at the foot of the stage, or "".
	Hint string
	// Live adds the button Restart and the hint between islands. A picture or a recording has neither.
	Live bool
	// Causes are the servers, clients, messages and cells that led to a violation. Each has a mark.
	Causes []Thing
	// Subject has the things that the sentence, or an answer, is about.
	Subject Subject
	// Acted is the time of the last action. It ends the story of an earlier duplicate.
	Acted netsim.Time
	// Asking omits the remarks on quorums and logs, which would answer an open question.
	Asking bool
	// Whole narrows the cells so that short logs show from index 1.
	Whole bool
	// Lesson widens the cells of short logs, keeps the subject's column in view, and explains refusals.
	Lesson bool
	// LogsFirst gives the logs most of the room, because they are the subject: see [Options.Split].
	LogsFirst bool
	// Answer, if not nil, makes the logs those of an exam question. In place of the other columns, each
	// row has its server's vote for the answer's candidate, if there is one.
	Answer *cluster.Answer
	// Progress shows the leader's matchIndex and nextIndex in the logs, as a selected leader does.
	Progress bool
	// Sessions adds each server's session table to the logs, if the run has one client.
	Sessions bool
	// Key is the key whose value the logs show. If it is "", they choose one.
	Key string
	// Still keeps the columns of the logs as they are if the leader is selected.
	Still bool
	// Hidden has the parts that a lesson has not introduced yet. The drawing and the tree omit them.
	Hidden script.Parts
	// Cue is the button for the next action of a lesson.
	Cue Cue
}

// Frame draws one picture. Set the exported fields and call the method of each part with its area.
// The methods append to List and Tree. Each part has its own type, with the data that it needs.
type Frame struct {
	View    *cluster.View
	Options Options
	List    *draw.List
	Tree    *ui.Tree
	// Scratch is memory that the caller reuses from frame to frame. nil allocates new memory.
	Scratch *Scratch
}

// Scratch is memory that successive frames share. The zero Scratch is ready for use. It must not be
// copied.
type Scratch struct {
	canvas
	stage     stageMemory
	inspector inspectorRows
}

func (f *Frame) memory() *Scratch {
	if f.Scratch == nil {
		f.Scratch = new(Scratch)
	}
	return f.Scratch
}

// canvas returns the canvas of the Scratch, directed at this frame.
//
//go:noinline
func (f *Frame) canvas() *canvas {
	cv := &f.memory().canvas
	cv.Options, cv.List, cv.Tree, cv.theme = f.Options, f.List, f.Tree, cmp.Or(f.Options.Theme, &ui.Dark)
	if f.Options.hidesRoles() {
		cv.plain = *cv.theme
		cv.plain.OneTermColor = true
		cv.theme = &cv.plain
	}
	return cv
}

func (f *Frame) stage() *stage         { return &stage{f.canvas().pointAt(f.View), f.View, &f.memory().stage} }
func (f *Frame) inspector() *inspector { return &inspector{f.canvas(), f.View, &f.memory().inspector} }
func (f *Frame) logTable() *logTable {
	return &logTable{canvas: f.canvas().pointAt(f.View), View: f.View}
}
func (f *Frame) plotter() *plotter     { return &plotter{f.canvas(), f.View.Now} }
func (f *Frame) timeChart() *timeChart { return &timeChart{f.canvas(), f.View.Now, f.View.Servers} }
func (f *Frame) feed() *feed           { return &feed{f.canvas(), f.View.Now, f.View.Events, f.View.Bug != ""} }

func (f *Frame) service(area draw.Rect) *service { return f.stage().service(area, sizeBody, sizeNote) }

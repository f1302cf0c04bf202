// Package explanation is the panel that explains an entry, an operation, an election or a violation. It
// lists the events that belong to this subject, one line for each. The code calls such a list a story,
// after the package that computes it.
//
// A story is computed over several frames, so its lines arrive bit by bit. While the panel is open, it has
// the place of the inspector and the event log.
package explanation

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel has the open story. The zero value is closed.
type Panel struct {
	job explanationjob.Job
	// operation is the client operation that the explained log entry contains, or zero. LinkOperation sets it.
	operation story.Subject
	top       float32 // the scroll position

	// These fields decide when followPlayhead scrolls. It sets the first two, and clears the third.
	positioned bool // a layout has chosen the scroll position; Work clears it to ask for a new choice
	pastLines  int  // the number of lines up to the playhead in the last layout
	linesAdded bool // Work has added lines since then, so a change of pastLines is no move of the playhead
}

// In has all that the panel may read beside the frame.
type In struct {
	// Question is the question about the selected log entry. Its Intent is nil if there is none.
	Question widget.Item
	// Causes has the buttons that open the charts on the violation of the story, if it is about one.
	Causes []ui.Button
	// PlayViolation executes the next event, if that is the violation of the story. Otherwise it is nil.
	PlayViolation widget.Intent
}

// Show opens a story. The zero subject closes the panel.
func (p *Panel) Show(about story.Subject) {
	if about != p.job.About {
		*p = Panel{job: explanationjob.Job{About: about}}
	}
}

// Close closes the panel.
func (p *Panel) Close() { *p = Panel{} }

// LinkOperation adds a link to the story of the operation in the story's entry.
func (p *Panel) LinkOperation(operation story.Subject) { p.operation = operation }

// IsOpen reports whether the panel has a story.
func (p *Panel) IsOpen() bool { return p.job.Active() }

// About returns the subject of the story, or the zero value.
func (p *Panel) About() story.Subject { return p.job.About }

// Job returns the computation of the story.
func (p *Panel) Job() *explanationjob.Job { return &p.job }

// Work continues the computation of the story by at most a number of events, and reports whether the story
// has changed.
func (p *Panel) Work(run *travel.Run, events int) bool {
	result := p.job.Work(run, events)
	if result.Restarted {
		p.top = 0
		p.positioned = false
	}
	if result.NewLines && !result.Done && p.job.About.Event != 0 {
		p.positioned = false // the new lines may have pushed the event of the story out of view
	}
	if result.NewLines && p.opensAtStart() {
		p.linesAdded = true
	}
	return result.Restarted || result.NewLines
}

// opensAtStart reports whether the story is read from its first line. That of a violation or an event opens
// at its subject, and the lines before it are causes.
func (p *Panel) opensAtStart() bool { return p.job.About.Violation == 0 && p.job.About.Event == 0 }

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.top += by.Y }

// lastCauses is the number of lines at the end of a violation's story whose servers are marked. Marking all
// lines would say nothing, because the whole chain of causes passes through nearly all servers.
const lastCauses = 3

// Causes returns the servers and messages to mark on the stage as causes of the story's violation. They are
// those of the last lines, and of each line in which a server departed from the rules of Raft.
func (p *Panel) Causes(v *cluster.View) (things []scene.Thing) {
	if p.job.About.Violation == 0 {
		return nil
	}
	for i := range p.job.Lines {
		l := &p.job.Lines[i]
		if l.Kind != story.Departed && i < len(p.job.Lines)-lastCauses {
			continue
		}
		if t := scene.ThingServer(l.Server); l.Server != raft.None && !slices.Contains(things, t) {
			things = append(things, t)
		}
		for k := range v.InFlight {
			// The line may be the arrival of a message that is still in flight at the playhead.
			if m := &v.InFlight[k]; m.Due == l.At && m.To.Server == l.Server {
				things = append(things, scene.ThingMessage(m.ID))
			}
		}
	}
	return things
}

// Package explanation implements the panel that explains a log entry, operation, election or violation by listing the
// events behind it.
//
// Package story computes the explanation. [Panel.Work] spreads that over several frames, so the lines arrive
// incrementally. While it's open, the panel replaces the inspector and the event log.
package explanation

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel holds the open explanation. The zero value is a closed panel.
type Panel struct {
	job explanationjob.Job
	// operation is the client operation in the log entry being explained, or zero. It's set by LinkOperation.
	operation story.Subject
	widget.ScrollPosition
	rampStep int // ticks since the panel opened, up to rampTicks

	// These fields control when followPlayhead scrolls. It sets the first two and clears the third.
	positioned bool // the initial scroll position is set; Work clears this to reposition
	pastLines  int  // lines up to the playhead, as of the last layout pass
	linesAdded bool // Work has added lines since then, so pastLines can change without the playhead moving
}

// In holds the inputs to [Panel.Draw], other than the frame.
type In struct {
	// Question is the exam question for the selected log entry. Its Intent is nil if there is none.
	Question widget.Item
	// Causes holds buttons that show the violation in the charts, if the subject is a violation.
	Causes []ui.Button
	// PlayViolation runs the next event. It's nil unless that event is the violation being explained.
	PlayViolation widget.Intent
}

// Show opens the explanation for a subject. The zero Subject closes the panel.
func (p *Panel) Show(about story.Subject) {
	if about != p.job.About {
		*p = Panel{job: explanationjob.Job{About: about}}
	}
}

// Close closes the panel.
func (p *Panel) Close() { *p = Panel{} }

// LinkOperation adds a link from a log entry's explanation to its operation's.
func (p *Panel) LinkOperation(operation story.Subject) { p.operation = operation }

// IsOpen reports whether an explanation is open.
func (p *Panel) IsOpen() bool { return p.job.Active() }

// About returns the explanation's subject, or the zero value.
func (p *Panel) About() story.Subject { return p.job.About }

// Job returns the job that computes the explanation.
func (p *Panel) Job() *explanationjob.Job { return &p.job }

// rampTicks is how many ticks a new explanation takes to reach the full budget. Without the ramp, a short one would be
// computed entirely in the frame that opens the panel, which is already slow. A long one takes about eight more ticks.
const rampTicks = 16

// Work advances the job by at most the given number of events, and reports whether the explanation changed. Call it once
// per tick.
func (p *Panel) Work(run *travel.Run, events int) bool {
	p.rampStep = min(p.rampStep+1, rampTicks)
	result := p.job.Work(run, max(events*p.rampStep/rampTicks, 1))
	if result.Restarted {
		p.ScrollY = 0
		p.positioned = false
	}
	if result.NewLines && !result.Done && p.job.About.Event != 0 {
		p.positioned = false // the new lines may have pushed the subject event out of view
	}
	if result.NewLines && p.opensAtStart() {
		p.linesAdded = true
	}
	return result.Restarted || result.NewLines
}

// opensAtStart reports whether the explanation is read from the top. Violations and events instead open at the subject,
// with its causes above.
func (p *Panel) opensAtStart() bool { return p.job.About.Violation == 0 && p.job.About.Event == 0 }

// lastCauses is how many of a violation's final lines get their servers highlighted. Highlighting every line would be
// useless, because the full causal chain involves nearly every server.
const lastCauses = 3

// Causes returns the servers and messages to highlight in the cluster view as causes of the violation. They come from
// the last few lines, and from any line where a server broke Raft's rules.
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

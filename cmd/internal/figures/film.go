package figures

import (
	"raftarium/cmd/internal/figures/rows"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/scene"
)

// film is the way to a stop of a teacher's lesson, with the captions of the visualizer. It keeps no frames, and plays
// the run again for each use.
type film struct {
	figure
	first, last *cluster.Session // at the two ends of the film; first is nil for a still figure
	lastView    cluster.View
	end         travel.Moment
	whyNoRows   error // nil unless the lesson has asked for rows in vain

	// The results of plan.
	shots   []shot
	skipped int  // the number of shots at the beginning that the limits leave out
	moves   bool // a message travels or a state changes, so the film is worth playing
}

// play plays the run, and calls visit for each frame. The view is valid only during that call.
func (f *film) play(visit func(*cluster.View, shot)) {
	options := f.sceneOptions(nil, false) // captions depend on neither the theme nor the width
	if !f.view.Logs {
		options.Hidden |= script.PartLogs
	}
	c := camera{
		session:  f.first.Clone(),
		end:      f.end,
		captions: sheet.Captions(options),
		pacer:    pacer{showsMessages: f.showsMessages(), showsRefusals: f.view.Refusals, newsAt: f.first.Now()},
	}

	s := c.shoot()
	s.hold = 0 // the first picture is no change
	visit(&c.view, s)
	for !c.isAtEnd() {
		s = c.advance(s)
		visit(&c.view, s)
	}
}

// hasRows reports whether package rows draws the film, in place of the visualizer's views.
func (f *film) hasRows() bool { return f.history != nil }

func (f *film) showsMessages() bool { return f.view.Cluster || f.hasRows() }

// plan chooses the length of each frame, and finds the room that the frames need.
func (f *film) plan() {
	if f.first == nil {
		return
	}
	f.play(func(v *cluster.View, _ shot) { f.makeRoomFor(v) })

	f.series = &[2]scene.LogSeries{}
	f.planShots(f.measure)
	f.measure(f.atTheEnd())
}

// planShots chooses the length of each frame. It calls measure for the frames that may need more room than the one before.
func (f *film) planShots(measure func(frame)) {
	if f.first == nil {
		return
	}
	var seenEvents netsim.EventID
	var first cluster.Stats
	var firstState string
	f.play(func(v *cluster.View, s shot) {
		if len(f.shots) == 0 {
			first = v.Stats
			firstState = visibleState(v)
		}
		f.shots = append(f.shots, s)

		hasNewEvents := v.Events != seenEvents
		seenEvents = v.Events
		if hasNewEvents || f.hasRows() { // the arrow of a lost message goes without an event
			measure(f.onTheWay(v))
		}
		if hasNewEvents && !f.moves {
			hasMessages := v.Stats.Messages != first.Messages || len(v.InFlight) > 0
			f.moves = hasMessages || visibleState(v) != firstState
		}
	})

	setLengths(f.shots)
	f.skipped = countSkipped(f.shots)
}

// onTheWay returns the contents of a frame before the last one.
func (f *film) onTheWay(v *cluster.View) frame {
	shown := frame{view: *v}
	shown.view.Hidden = f.lastView.Hidden // the parts of the picture must not change while it plays
	if f.hasRows() {
		shown.table = f.history.DescribeWithNews(rows.Moment{View: v, Moving: true}, lossTime)
	}
	return shown
}

// atTheEnd returns the contents of the last frame, which is the figure at rest. Only this one marks a column.
func (f *film) atTheEnd() frame {
	shown := frame{view: f.lastView, subject: f.options.Subject}
	if f.hasRows() {
		shown.table = f.history.DescribeWithNews(rows.Moment{View: &f.lastView, Marks: f.marksOf(shown.subject)}, lossTime)
	}
	return shown
}

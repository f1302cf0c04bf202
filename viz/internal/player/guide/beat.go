package guide

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/scene"
)

// beat is one part of a long stretch between two stops: a caption, and the run up to the event that it announces.
//
// The caption appears about a second before anything happens. It stays until the pause after its event has ended, and
// must be true all that time. So it states only what earlier beats have shown, and introduces its own event with
// "Watch". The last beat's caption stays until the stop. Each beat needs a claim in beat_test.go, which checks all this.
//
// A beat with the pace still has no event. It points out evidence that the next beat will remove.
type beat struct {
	text string
	// until is a virtual time just after the event. No scripted action may be due at exactly this time.
	until time.Duration
	// pace applies from the virtual time paceFrom on. Earlier messages, such as the heartbeat that finds a gap in a log,
	// only lead up to those that the caption announces, and pass quickly.
	pace     pace
	paceFrom time.Duration
	// cells lists the log cells to outline, so that the user knows where to look. They may still be empty.
	cells []scene.Cells
	// servers lists the servers to circle, and remark stands beside one server's log.
	servers []raft.ID
	remark  scene.Remark
}

// pace is the real time that a beat gets, in ticks.
type pace struct {
	hop   float64 // for a message's trip
	trips float64 // the limit for all trips together
	// lastHop, if not 0, replaces hop and trips for the message whose arrival is the beat's event.
	lastHop float64
	pause   int // for which the run stands still after the event
}

// second is a second of real time, in ticks.
const second = playback.TicksPerSecond

var (
	// quick is too fast to follow a message, so the caption must not announce one, or an election.
	quick = pace{hop: 0.2 * second, trips: second, pause: 0.1 * second}
	// brisk is for messages that only set the scene, such as those of most elections.
	brisk = pace{hop: 0.45 * second, trips: 1.8 * second, pause: quick.pause}
	// steady is for the events that lead up to the decisive one, or follow from it.
	steady = pace{hop: 0.5 * second, trips: 2 * second, pause: 0.25 * second}
	// decisive is for the event that the next note is about.
	decisive = pace{hop: 0.55 * second, trips: 2.2 * second, lastHop: 1.5 * second, pause: second}
	// overwrite replaces decisive for an overwrite, which the logs animate for 1.1 s, if no further beat follows.
	overwrite = pace{hop: decisive.hop, trips: decisive.trips, lastHop: decisive.lastHop, pause: 1.5 * second}
	// checked replaces decisive if the lesson draws the event as a decision, which has its own pause.
	checked = pace{hop: decisive.hop, trips: decisive.trips, lastHop: decisive.lastHop, pause: steady.pause}
	// still is for a step of a proof. It leaves time to read the caption, and then to check it against the picture.
	still = pace{hop: quick.hop, trips: quick.trips, pause: 7 * second}
	// wholeLog is for a single message that fills an empty log.
	wholeLog = pace{hop: 1.2 * second, trips: decisive.trips, pause: 0.4 * second}
	// afterLastBeat is for the rest of the stretch.
	afterLastBeat = pace{hop: quick.hop, trips: quick.trips}
	// wholeStretch is for a stretch without beats.
	wholeStretch = pace{hop: 0.7 * second, trips: 2.8 * second}
)

// beatAt returns the beat whose caption is shown at the given time. The next one begins a nanosecond after until, so
// that the pause still has the old caption. beats must not be empty.
func beatAt(beats []beat, now netsim.Time) beat {
	for _, b := range beats {
		if now <= netsim.Time(b.until) {
			return b
		}
	}
	return beats[len(beats)-1]
}

// column returns the cells at one index in the given servers' logs.
func column(index raft.Index, servers ...raft.ID) (cells []scene.Cells) {
	for _, id := range servers {
		cells = append(cells, scene.Cells{Server: id, From: index, To: index})
	}
	return cells
}

package guide

import (
	"slices"

	"raftarium/internal/teach/cases"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Position locates the playhead among the stops. Instead of storing the current stop, it matches the stops that the run
// has passed against the list. It only stores what can't be derived from the run.
type Position struct {
	player  *playback.Player
	setting func() Setting
	stops   *StopList

	// destination is the stop that the run is playing to after Next or an answer, or NoStop. The Play button doesn't
	// set it, and just advances the current future.
	destination int
	left        bool  // the user has left the tour, so the run behaves as in free play
	demo        *Demo // nil unless the stops are a demonstration
}

// Demo describes stops that demonstrate an answer.
type Demo struct {
	Title string
	Last  widget.Item // the button shown at the last stop
}

func (p *Position) headFor(stop int) { p.destination = stop }

// Interrupt clears the destination. Call it when playback stops or the user acts.
func (p *Position) Interrupt() { p.destination = NoStop }

func (p *Position) leave() {
	p.left = true
	p.destination = NoStop
}

func (p *Position) rejoin() { p.left = false }

func (p *Position) beginDemo(d Demo) { p.demo = &d }

// PlaysToStop reports whether the run is playing to a destination stop.
func (p *Position) PlaysToStop() bool { return p.destination != NoStop }

// Demo returns the demonstration in progress, or nil.
func (p *Position) Demo() *Demo { return p.demo }

// Active reports whether the scenario has stops and the user hasn't left the tour. If so, the stops supply the caption.
// PausesAtStops and InLesson both imply Active.
func (p *Position) Active() bool { return len(p.stops.all) > 0 && !p.left }

// Left reports whether the scenario has stops but the user has left the tour.
func (p *Position) Left() bool { return len(p.stops.all) > 0 && p.left }

// PausesAtStops reports whether the run pauses at each stop. A plain file with notes plays through them.
func (p *Position) PausesAtStops() bool {
	if !p.Active() {
		return false
	}
	s := p.setting()
	needsUser := p.stops.asks || p.stops.staged || p.stops.hasTurns
	return needsUser || s.Listed || s.File.Lesson() || s.Presenting || p.demo != nil
}

// InLesson reports whether the user is following a course lesson, a rule's lesson, a case or a scenario with a turn-based
// task. Unlike PausesAtStops, it's false for other library files and during an answer's demonstration.
func (p *Position) InLesson() bool {
	return p.Active() && p.demo == nil && (p.stops.hasTurns || p.setting().ShowsRule || p.setting().File.Lesson() || p.InCase())
}

// InCase reports whether the user is following a case of "Find the bug". See [Case].
func (p *Position) InCase() bool {
	return p.stops.asks && !p.stops.hasTurns && p.inScriptedFuture() && cases.Is(p.setting().File)
}

// lessonStyle returns the open lesson's style. ok is false unless the user is following a built-in lesson.
func (p *Position) lessonStyle() (style lessonStyle, ok bool) {
	setting := p.setting()
	if !setting.BuiltIn || !p.InLesson() {
		return lessonStyle{}, false
	}
	style, ok = lessonStyles[setting.File.Name]
	return style, ok
}

// beats returns the beats of the stretch that is playing, after either Next or Play, or nil. A student's Raft gets none,
// because its events happen at other times.
func (p *Position) beats() []beat {
	if !p.PlaysToStop() && !p.player.Playing {
		return nil
	}
	return p.stretchBeats()
}

// stretchBeats is like beats, but also returns them while the run is paused.
func (p *Position) stretchBeats() []beat {
	style, _ := p.lessonStyle()
	if style.beats == nil || p.player.View.HasCustomRaft() {
		return nil
	}
	if p.PlaysToStop() {
		return style.beatsAfter(p.destination - 1)
	}

	// After Play, the run stays in its future.
	stop := p.Current()
	if p.InUnscriptedFuture() || p.Following() != stop+1 || !p.leadsTo(stop+1) {
		return nil
	}
	return style.beatsAfter(stop)
}

// currentBeat returns the beat that is playing, if any. A still beat also stays while the user pauses to study it.
func (p *Position) currentBeat() (b beat, ok bool) {
	beats := p.stretchBeats()
	if beats == nil {
		return beat{}, false
	}
	now := p.player.View.Now
	b = beatAt(beats, now)
	if p.beats() != nil {
		return b, true
	}
	return b, b.pace == still && now > p.stops.all[p.Current()].At
}

// InUnscriptedFuture reports whether the current future is one that no stop describes, because the user has acted.
// It implies Active.
func (p *Position) InUnscriptedFuture() bool {
	return p.Active() && !p.stops.isScripted(p.player.Travel.Current())
}

// inScriptedFuture reports whether the stops describe the current future. It implies Active too.
func (p *Position) inScriptedFuture() bool { return p.Active() && !p.InUnscriptedFuture() }

// Current returns the last stop at or before the playhead, or NoStop.
func (p *Position) Current() int {
	stop, _ := p.locate()
	return stop
}

// locate returns the current stop, plus any unlisted stops that the run has passed since, such as a task's success
// message.
func (p *Position) locate() (stop int, later []cluster.Stop) {
	passed := p.player.World.Stops()
	for i, s := range slices.Backward(passed) {
		if stop := p.stops.find(s, p.player.Travel.Current()); stop != NoStop {
			return stop, passed[i+1:]
		}
	}
	return NoStop, passed
}

// At reports whether the playhead is exactly at stop.
func (p *Position) At(stop int) bool {
	return stop != NoStop && p.player.Travel.Now() == p.stops.positionOf(stop)
}

// Following returns the stop after the playhead, or NoStop.
func (p *Position) Following() int {
	current, f := p.Current(), p.player.Travel.Current()
	first := p.stops.firstIn(f)
	// If f's own stops are still ahead, the next stop in the list may be in the parent future, after the fork. f never
	// reaches that stop, so its own first stop follows instead.
	if first > current && f.Parent() != nil && p.stops.all[current+1].Event > f.Fork().Events {
		return first
	}
	if current == p.stops.last() {
		return NoStop
	}
	return current + 1
}

// NextStopIsElsewhere reports whether the run pauses at stops, but the current future never reaches the following one.
// Only Next leads there.
func (p *Position) NextStopIsElsewhere() bool {
	next := p.Following()
	return p.PausesAtStops() && p.inScriptedFuture() && next != NoStop && !p.leadsTo(next)
}

// preceding returns the stop before the playhead, or NoStop.
func (p *Position) preceding() int {
	current := p.Current()
	switch {
	case p.PlaysToStop():
		return p.destination - 1
	case p.At(current) && !p.InUnscriptedFuture():
		return current - 1
	}
	return current
}

// leadsTo reports whether the current future passes through stop, before or after the playhead. It does if stop is in
// this future, or precedes the point where their futures diverge.
func (p *Position) leadsTo(stop int) bool {
	return p.stops.Future(stop) == p.player.Travel.Current() || p.stops.all[stop].Event <= p.forkTo(stop).Events
}

// forkTo returns the last position that the current future shares with stop's future.
func (p *Position) forkTo(stop int) travel.Moment {
	return p.player.Travel.ForkPoint(p.stops.Future(stop), p.player.Travel.Current())
}

package shell

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file moves the playhead: as time passes, by a jump, or into another future.

// The shell gets TicksPerSecond ticks, and the speed says how much virtual time
// each of them covers. At the speed Auto, package speaker chooses that amount, so that the user can read each
// caption.
//
// Two kinds of lesson can stop time. A scenario with stops, which are instants with a note, a question or a task, is
// led by m.guide. The lesson of a rule (m.ruleLesson) has no stops, only an end; the player's LessonLeft and
// ConcludeLesson refer to that kind.

// TicksPerSecond is the rate of Update. Virtual time follows the number of ticks, and not the wall clock.
const TicksPerSecond = playback.TicksPerSecond

const (
	// A Speed is a step on the scale from playback.Slowest to playback.Fastest, and not a factor.
	hoverSpeed      playback.Speed = 2 // 1/200 of real time, while the pointer rests on a message
	fastestLabelled playback.Speed = 7 // 1/5 of real time: the labels of messages are still readable
)

// playPause starts or stops time.
func (m *model) playPause() {
	if m.player.Toggle() {
		m.pause = pause{byUser: !m.player.Playing}
		m.speaker.CancelWait()
	}
}

// stepEvent executes one event.
func (m *model) stepEvent() {
	m.pause.userStopped()
	m.player.Step()
}

// setSpeed sets the speed of virtual time.
type setSpeed struct{ Speed playback.Speed }

func (i setSpeed) apply(m *model) {
	m.settings.Speed = i.Speed.Clamp()
	if i.Speed != playback.Auto {
		m.speaker.Resume(m.player)
	}
	m.settings.Save(m.host)
}

// speed returns the speed of virtual time. Time passes more slowly while the pointer is on a
// message.
func (m *model) speed() playback.Speed {
	if m.player.Playing && m.hover.Kind == scene.Message && m.settings.Speed.Fixed() > hoverSpeed {
		return hoverSpeed
	}
	return m.settings.Speed
}

// tick advances the model by one tick. It reports whether the picture may have changed.
func (m *model) tick() bool {
	p := m.player
	changed := m.screen.Tick()
	if m.screen.ShowsLibrary() { // the run waits while it is hidden
		return m.library.ComputePictures(m.code) || changed
	}

	changed = m.useLibraryOfRun() || changed
	if p.ContinueSeek() { // a jump or a fast-forward has used up this tick
		return true
	}

	// This work is spread over many ticks, and goes on while the run is paused.
	changed = p.Survey() || changed // computes the notes and futures that are not shown yet
	changed = m.guide.FindStops(p.Budget) || changed
	changed = p.JudgeEnd() || changed // computes the final verdict, if one was requested
	changed = m.explanation.Work(m.travel, p.Budget) || changed

	// In a task in turns, such as a puzzle, the guide moves time. No time passes while a lecturer has blanked the
	// screen.
	if m.inTurnBasedTask() && !m.screenBlanked {
		return m.guide.TurnPlayer.Tick() || changed
	}
	if !p.Playing || m.screenBlanked {
		return changed
	}

	m.pause = pause{}

	// The speaker is called on both sides of advanceTime. Follow catches up with jumps and actions, so that Auto
	// paces this tick by the right caption. Played then takes in the events of the tick.
	m.speaker.Follow(m.speakerIn())
	beforeFailure := m.isBeforeFailure() // of the test that has saved this run
	m.advanceTime()
	m.speaker.Played(m.speakerIn())
	if beforeFailure && !m.isBeforeFailure() { // time stops there, as at a violation
		m.visitFailure(nil)
	}
	p.ConcludeLesson()
	return true
}

// longestTick is the virtual time of a tick at the highest speed, in a run with few events.
const longestTick = time.Minute

// advanceTime advances virtual time by one tick. It stops at the end of a rule's lesson, and at the next stop of a
// script.
func (m *model) advanceTime() {
	p := m.player
	d := m.speed().PerTick() // 0 means as much as the budget of events allows
	if m.speed() == playback.Auto {
		d = m.speaker.AutoTick(m.speakerIn())
	}
	if left, ok := p.LessonLeft(); ok && (d == 0 || d > left) {
		if left <= 0 {
			return
		}
		d = left
	}
	d = cmp.Or(d, longestTick)
	if !m.guide.Pass(d, m.speed()) { // the guide advances time itself if a stop or the end of a task may be ahead
		p.PassTo(p.World.Now().Add(d), p.Budget)
	}
}

// ensurePlaying lets time run, to show the effect of the action before.
func (m *model) ensurePlaying() {
	if !m.player.Playing && !m.player.Alarm {
		m.playPause()
	}
}

// The playhead is the instant that the screen shows. A long jump takes several ticks,
// because the simulation must compute its way there. So the work that belongs after a jump goes into its
// playback.Arrival.

// cancelSeek ends a jump early and pauses the run. The player calls a jump in progress a seek.
func (m *model) cancelSeek() { m.player.Cancel() }

// GoTo plays the run to At as fast as the ticks allow, and stops early at a violation. Hold pauses
// the run there.
type GoTo struct {
	At   netsim.Time
	Hold bool
}

func (i GoTo) apply(m *model) {
	m.guide.Questions.SkipTo(m.travel.Current(), i.At, 0)
	m.player.FastForward(i.At, i.Hold)
}

// stepBack goes back one event.
func (m *model) stepBack() { m.player.StepBack() }

// toNotable goes to the next or the previous won election, commit, fault, retry or violation.
type toNotable struct{ forward bool }

func (i toNotable) apply(m *model) { m.player.JumpToNotable(i.forward) }

// toStart goes to the start of the run. All actions stay.
func (m *model) toStart() { m.player.JumpToEvent(1, playback.Arrival{}) }

// toEnd goes to the newest instant of the current future.
func (m *model) toEnd() {
	m.logs.Follow() // the logs scroll with their newest entries again
	m.player.Jump(func() { m.travel.SeekMoment(m.travel.End()) }, playback.Arrival{})
}

// scrub moves the playhead to a time on the timeline. A time beyond either end of the run goes to that end.
func (m *model) scrub(to netsim.Time) {
	switch {
	case to <= 0:
		m.toStart()
	case to >= m.travel.End().At:
		m.toEnd()
	case m.player.Dragging:
		m.player.DragTo(to)
	default:
		m.player.JumpToTime(to, playback.Arrival{})
	}
}

// visit goes to an event, or to a time. The browser's Back returns from there.
func (m *model) visit(to widget.Visit) {
	m.pauseAndSaveAddress()
	m.player.Jump(func() { startSeek(m.travel, to) }, playback.Arrival{Arrived: m.addHistoryEntry})
}

// startSeek starts the seek to an event or a time.
func startSeek(r *travel.Run, to widget.Visit) {
	if to.Event != 0 {
		r.SeekEvent(to.Event)
	} else {
		r.SeekTime(to.At)
	}
}

// goToRecordingEnd goes to the last instant of a recording, which has its failure.
func (m *model) goToRecordingEnd() {
	// A jump is fast, but only playing shows the card of a violation. So jump to just before the end, and play the
	// last nanosecond.
	end := m.player.Recording.End.At
	m.player.JumpToTime(end-1, playback.Arrival{Arrived: func() { GoTo{At: end, Hold: true}.apply(m) }})
}

// beginDrag starts a drag of the playhead. Back returns to the place before it.
func (m *model) beginDrag() {
	m.pauseAndSaveAddress()
	m.player.Dragging = true
}

// endDrag ends a drag of the playhead. The jump may still be under way, so the browser's history gets its new entry
// only on arrival.
func (m *model) endDrag() {
	m.player.Dragging = false
	m.player.OnArrival(m.addHistoryEntry)
}

// This section switches between futures, renames them and deletes them. While a lesson's question is open, the other
// futures are hidden, because they could show the answer.

// switchFuture makes a future the current one, at the same time.
func (m *model) switchFuture(to *travel.Future) {
	if to == m.travel.Current() {
		return
	}
	// The other future may show the answer to the open question.
	if m.guide.Questions.RevealedBy(to) {
		m.say(futuresHidden)
		return
	}
	m.tips.LeaveFuture()
	name := m.travel.Name(to)
	// The address is saved before the jump and a new entry is added after it, so that the browser's Back returns
	// here.
	m.pauseAndSaveAddress()
	m.player.Jump(func() { m.enterFuture(to) }, playback.Arrival{Arrived: m.addHistoryEntry})
	if !m.guide.Questions.HasOpen() { // the name may describe a later action
		m.say("Future: " + name)
	}
}

// enterFuture starts the seek to another future. Two futures side by side keep their time, even if the
// other one has ended earlier.
func (m *model) enterFuture(f *travel.Future) {
	now := m.view.Now
	m.travel.Switch(f)
	if m.screen.Tab() == onscreen.TabFutures && now > f.Until() {
		m.travel.SeekTime(now)
	}
}

// otherFuture returns a function that makes the intent for the next future (by 1) or the previous
// one (by -1), in rotation.
func otherFuture(by int) func(*model) intent {
	return func(m *model) intent {
		all := m.travel.Futures()
		if len(all) == 1 {
			return widget.Say{Text: "There is one future. Go back in time and act to start a second one."}
		}
		current := slices.Index(all, m.travel.Current())
		return widget.SwitchFuture{Future: all[(current+by+len(all))%len(all)]}
	}
}

// renameFuture asks for the name of a future.
func (m *model) renameFuture(future *travel.Future) {
	showDialog{onscreen.DialogRename}.apply(m)
	m.renamed = future
}

// askToDelete asks before it deletes a future, because nothing brings the future back.
func (m *model) askToDelete(future *travel.Future) {
	m.showMessage(widget.Message{
		Title:  "Delete this future?",
		Text:   m.travel.Name(future) + "\n\nUndo does not bring it back. The other futures stay.",
		Remedy: widget.Item{Label: "Delete", Intent: deleteFuture{future}},
	})
}

type deleteFuture struct{ future *travel.Future }

func (i deleteFuture) apply(m *model) {
	if err := m.player.DeleteFuture(i.future); err != nil {
		m.sayProblem(err.Error())
		return
	}
	m.guide.ForgetFuture(i.future)
	m.userChanges++
	m.say("The future is deleted.")
}

// listFutures returns the intent that opens the list of futures.
func listFutures(m *model) intent {
	if m.guide.Questions.HasOpen() {
		return widget.Say{Text: futuresHidden}
	}
	return showDialog{onscreen.DialogFutures}
}

package shell

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"raftarium/internal/format/state"
	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// This file contains the scripting API behind window.raftarium. Unlike a user's jump, which is spread over many ticks,
// these calls finish their work before returning.
//
// Scripts can't move past a lesson's unanswered question; they get errQuestion instead.

// Do performs an action line, and returns an error if it's invalid or can't be performed. Turn-based tasks accept only
// their own moves, so Do leaves such a task first, and resumes it if the action fails.
func (s *Shell) Do(line string) error {
	m := &s.model
	s.dirty = true
	defer m.speaker.Resume(m.player) // Auto speed shouldn't wait for a script
	if !m.inTurnBasedTask() {
		return m.actLine(line)
	}
	m.guide.Leave()
	err := m.actLine(line)
	if err != nil {
		m.guide.Resume()
	}
	return err
}

// maxPassDuration limits the virtual time that one call can cover. The page is unresponsive during the call, so the
// user can't stop it.
const maxPassDuration = 24 * time.Hour

// Pass synchronously advances virtual time by d, which must be at most a day. It stops early if a checker reports a
// violation. If d spans too many events, the error says how far it got.
func (s *Shell) Pass(d time.Duration) error { return s.pass(d, playback.MaxEvents) }

// pass is Pass with a limit on the number of events.
func (s *Shell) pass(d time.Duration, events int) error {
	m := &s.model
	if d > maxPassDuration {
		return fmt.Errorf("%v is too long for one call: the limit is %v", d, maxPassDuration)
	}
	s.dirty = true
	if m.player.Jumping() {
		m.player.Halt()
	}

	defer m.recordWatched()
	to := m.player.World.Now().Add(d)
	if !m.player.AdvanceTo(to, events) {
		return errors.New(playback.Unreached(to, m.player.World.Now()))
	}
	if m.player.AtQuestion() && m.view.Now < to {
		return errQuestion
	}
	return nil
}

// durationHint describes the valid arguments to Advance and AdvanceBy.
var durationHint = fmt.Sprintf("write it like \"1.5s\", or as a number of nanoseconds from 0 to %d, which is a day", int64(maxPassDuration))

// Advance is like Pass, but parses the duration from text such as "1.5s".
func (s *Shell) Advance(text string) error {
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return fmt.Errorf("%s is not a duration: %s", names.QuoteShort(text), durationHint)
	}
	return s.Pass(d)
}

// AdvanceBy is like Pass, but takes nanoseconds. It returns an error if ns is out of range.
func (s *Shell) AdvanceBy(ns float64) error {
	if !(ns >= 0 && ns <= float64(maxPassDuration)) { // the negation also rejects NaN
		return fmt.Errorf("%v is not a duration: %s", ns, durationHint)
	}
	return s.Pass(time.Duration(ns))
}

// Arriving reports whether a jump, or the search for its destination, is still in progress.
func (s *Shell) Arriving() bool { return s.model.player.Seeking() || s.model.decisionSearch != nil }

// Seek pauses the run and synchronously moves the playhead to a position such as "2.1s".
func (s *Shell) Seek(text string) error {
	if n, err := strconv.Atoi(text); err == nil && n > 0 {
		return fmt.Errorf(`%q has two meanings: write seek("%[2]ds") for a time, or seek(%[2]d) for an event`, text, n)
	}
	to, err := dialog.ParsePosition(text)
	if err != nil {
		return err
	}
	return s.seekNow(to)
}

// SeekEvent is like Seek, but goes to the state after n events.
func (s *Shell) SeekEvent(n float64) error {
	// A float64 only represents integers exactly up to 2^53. The negation also rejects NaN.
	if !(n >= 0 && n <= 1<<53) || n != math.Trunc(n) {
		return fmt.Errorf("%v is not an event number: write a whole number such as 1820, or a time such as \"2.1s\"", n)
	}
	return s.seekNow(widget.Visit{Event: netsim.EventID(max(n, 1))}) // Event 0 would mean a time
}

// seekNow synchronously moves the playhead to an event or time, and returns an error if it falls short.
func (s *Shell) seekNow(to widget.Visit) error {
	m := &s.model
	s.dirty = true
	defer m.recordWatched()
	m.player.Jump(func() {
		startSeek(m.travel, to)
		m.travel.Work(playback.MaxEvents)
	}, playback.Arrival{})

	// The seek either needs more than MaxEvents events or stopped early, for example at an open question.
	if m.player.Seeking() || m.view.Events < to.Event || m.view.Now < to.At {
		m.player.Halt()
		if m.player.AtQuestion() {
			return errQuestion
		}
		return fmt.Errorf("that instant is too far ahead: the run only reached %v, event %d", m.view.Now.Duration(), m.view.Events)
	}
	return nil
}

// futureState is one future in window.raftarium.futures().
type futureState struct {
	ID      int           `json:"id"` // 1-based
	Name    string        `json:"name"`
	Parent  int           `json:"parent"` // 0 for none
	Current bool          `json:"current"`
	Fork    positionState `json:"fork"`
	End     positionState `json:"end"`
}

// positionState is a position in a run: the virtual time in seconds and the number of events so far.
type positionState struct {
	Time   float64        `json:"time"`
	Events netsim.EventID `json:"events"`
}

// Futures returns the names, parents and fork points of all futures as JSON.
func (s *Shell) Futures() string {
	all := s.model.travel.Futures()
	stateOf := func(m travel.Moment) positionState { return positionState{Time: float64(m.At) / 1e9, Events: m.Events} }
	list := make([]futureState, len(all))
	for i, f := range all {
		list[i] = futureState{
			ID:      i + 1,
			Name:    s.model.travel.Name(f),
			Parent:  slices.Index(all, f.Parent()) + 1,
			Current: f == s.model.travel.Current(),
			Fork:    stateOf(f.Fork()),
			End:     stateOf(f.End()),
		}
	}
	return jsonText(list, nil)
}

// Compare returns, as JSON, the differences between two futures at the playhead's time. a and b are numbers or names
// from [Shell.Futures]. On failure it returns an object with an "error" field.
func (s *Shell) Compare(a, b string) string {
	m := &s.model
	x, errA := m.future(a)
	y, errB := m.future(b)
	if err := cmp.Or(errA, errB); err != nil {
		return jsonText(nil, err)
	}
	if m.guide.Questions.HasOpen() {
		return jsonText(nil, errQuestion)
	}
	return jsonText(m.travel.Compare(x, y))
}

// jsonText returns v as JSON. If problem is not nil, it returns {"error": "..."} instead.
func jsonText(v any, problem error) string {
	if problem != nil {
		v = map[string]string{"error": problem.Error()}
	}
	b, err := json.Marshal(v)
	if err != nil {
		return jsonText(nil, err)
	}
	return string(b)
}

// State is the run's state as reported by window.raftarium.state() and the state file.
type State = state.State

// State returns the run's current state.
func (s *Shell) State() State {
	m := &s.model
	// With a seeded bug, the view hides which properties were violated. State should name them, so patch a copy.
	view := *m.view
	view.Verdict.Violations = m.player.NamedViolations
	result := state.Of(&view)
	result.Playing = m.player.Playing || m.player.Seeking()
	result.Speed = m.settings.Speed.String()
	return result
}

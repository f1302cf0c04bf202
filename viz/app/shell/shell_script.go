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

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/web/state"
)

// This file has the calls with which a script drives the visualizer, such as those of window.raftarium in a page. A
// user's jump is spread over many ticks, but each of these calls has finished its work when it returns.
//
// A script cannot pass an unanswered question of a lesson: the call then returns errQuestion.

// Do performs an action line. It returns an error if the line is invalid or cannot be performed. A task in turns,
// such as a puzzle, accepts only its own moves. So Do first leaves such a task, and returns to it if the action
// fails.
func (s *Shell) Do(line string) error {
	m := &s.model
	s.dirty = true
	defer m.speaker.Resume(m.player) // Auto waits for a user, not for a program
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

// longestPass is the maximum duration of one call. The page does not respond during the call, so
// the user cannot stop it.
const longestPass = 24 * time.Hour

// Pass advances virtual time by d in one call. It stops early if a checker reports a violation. It
// refuses more than a day. If the duration contains too many events, the error reports the time
// that was reached.
func (s *Shell) Pass(d time.Duration) error { return s.pass(d, playback.MaxEvents) }

// pass is Pass with a limit on the number of events.
func (s *Shell) pass(d time.Duration, events int) error {
	m := &s.model
	if d > longestPass {
		return fmt.Errorf("%v is too much at once: at most %v", d, longestPass)
	}
	s.dirty = true
	if m.player.Jumping() {
		m.player.Halt()
	}

	to := m.player.World.Now().Add(d)
	if !m.player.PassTo(to, events) {
		return errors.New(playback.Unreached(to, m.player.World.Now()))
	}
	if m.player.AtQuestion() && m.view.Now < to {
		return errQuestion
	}
	return nil
}

// durations describes the valid arguments of Advance and AdvanceBy.
var durations = fmt.Sprintf("write it like \"1.5s\", or as a number of nanoseconds from 0 to %d, which is a day", int64(longestPass))

// Advance is Pass with a duration as text, such as "1.5s".
func (s *Shell) Advance(text string) error {
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return fmt.Errorf("%s is not a duration: %s", names.Quoted(text), durations)
	}
	return s.Pass(d)
}

// AdvanceBy is Pass with a number of nanoseconds. It accepts any number and checks its range.
func (s *Shell) AdvanceBy(ns float64) error {
	if !(ns >= 0 && ns <= float64(longestPass)) { // NaN is neither
		return fmt.Errorf("%v is not a duration: %s", ns, durations)
	}
	return s.Pass(time.Duration(ns))
}

// Arriving reports whether the playhead is still on its way to the destination of a jump.
func (s *Shell) Arriving() bool { return s.model.player.Seeking() }

// Seek pauses the run and moves the playhead to an instant, such as "2.1s", in one call.
func (s *Shell) Seek(text string) error {
	if n, err := strconv.Atoi(text); err == nil && n > 0 {
		return fmt.Errorf(`%q has two meanings: write seek("%[2]ds") for a time, or seek(%[2]d) for an event`, text, n)
	}
	to, err := parseInstant(text)
	if err != nil {
		return err
	}
	return s.seekNow(to)
}

// SeekEvent is like Seek, for the state after n events.
func (s *Shell) SeekEvent(n float64) error {
	// A float64 holds every whole number only up to 2^53. The negation also rejects NaN.
	if !(n >= 0 && n <= 1<<53) || n != math.Trunc(n) {
		return fmt.Errorf("%v is not a number of events: write a whole number such as 1820, or a time such as \"2.1s\"", n)
	}
	return s.seekNow(widget.Visit{Event: netsim.EventID(max(n, 1))}) // Event 0 would mean a time
}

// seekNow moves the playhead to an event or a time within this call. It returns an error if the playhead stops
// earlier.
func (s *Shell) seekNow(to widget.Visit) error {
	m := &s.model
	s.dirty = true
	m.player.Jump(func() {
		startSeek(m.travel, to)
		m.travel.Work(playback.MaxEvents)
	}, playback.Arrival{})

	// Either the seek needs more than MaxEvents events, or it has ended before its destination, as at an open
	// question.
	if m.player.Seeking() || m.view.Events < to.Event || m.view.Now < to.At {
		m.player.Halt()
		if m.player.AtQuestion() {
			return errQuestion
		}
		return fmt.Errorf("the instant is too far ahead: the run came to %v, event %d", m.view.Now.Duration(), m.view.Events)
	}
	return nil
}

// futureState is one future in window.raftarium.futures().
type futureState struct {
	ID      int         `json:"id"` // from 1
	Name    string      `json:"name"`
	Parent  int         `json:"parent"` // 0 for none
	Current bool        `json:"current"`
	Fork    momentState `json:"fork"`
	End     momentState `json:"end"`
}

// momentState is an instant of a run: its virtual time in seconds, and the number of events up to it.
type momentState struct {
	Time   float64        `json:"time"`
	Events netsim.EventID `json:"events"`
}

// Futures returns the names, parents and branching points of all futures as JSON.
func (s *Shell) Futures() string {
	all := s.model.travel.Futures()
	moment := func(m travel.Moment) momentState { return momentState{Time: float64(m.At) / 1e9, Events: m.Events} }
	list := make([]futureState, len(all))
	for i, f := range all {
		list[i] = futureState{
			ID:      i + 1,
			Name:    s.model.travel.Name(f),
			Parent:  slices.Index(all, f.Parent()) + 1,
			Current: f == s.model.travel.Current(),
			Fork:    moment(f.Fork()),
			End:     moment(f.End()),
		}
	}
	return jsonText(list, nil)
}

// Compare returns the differences of two futures at the time of the playhead as JSON. a and b are
// numbers or names from [Shell.Futures]. An error is an object with the field "error".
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

// State is the state of the run in window.raftarium.state() and in the state file.
type State = state.State

// State returns the present state of the run.
func (s *Shell) State() State {
	m := &s.model
	// The view of a seeded bug hides the properties that were violated. The state names them, so change a copy.
	view := *m.view
	view.Verdict.Violations = m.player.NamedViolations
	result := state.Of(&view)
	result.Playing = m.player.Playing || m.player.Seeking()
	result.Speed = m.settings.Speed.String()
	return result
}

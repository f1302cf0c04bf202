package recording

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// timeline groups the tape's events into server steps and scenario actions.
//
// Consecutive events with the same server and timestamp share a step, but each input, such as a message or a timeout,
// starts a new one. Each step and action gets a unique time, which fixes their order in the simulation. For example, if
// all these events happen at 5 ms:
//
//	S2 receives a request   new S2 step at 5.000 ms
//	S2 changes its vote     same step
//	S2 sends the reply      same step
//	S1 crashes              action at 5.001 ms
//	S2 prints a line        new S2 step at 5.002 ms
//
// A new effect, such as a row from saves.add(), belongs to the newest step, so call ensureStep or edit first.
type timeline struct {
	*track
	actions []script.Step

	eventTime time.Duration // the current event's timestamp
	stepTime  netsim.Time   // time of the newest step or action; runs ahead when several share a timestamp
	// openStep is the server that took the newest step, or None once no more events can join that step.
	openStep raft.ID
}

// newest holds a server's newest step and the resulting state. Only the timeline sets these fields.
type newest struct {
	step  *step
	state *state // earlier steps may share it, so change it only through edit
}

// advanceTo moves to the next event's timestamp, closing the open step if the time has changed.
func (t *timeline) advanceTo(at time.Duration) {
	if at != t.eventTime {
		t.eventTime = at
		t.closeStep()
	}
}

// closeStep stops further events from joining the newest step.
func (t *timeline) closeStep() { t.openStep = raft.None }

// nextTime closes the newest step, and returns the time for a new step or action.
func (t *timeline) nextTime() netsim.Time {
	t.closeStep()
	t.stepTime = max(t.stepTime.Add(time.Microsecond), netsim.Time(t.eventTime))
	return t.stepTime
}

func (t *timeline) addAction(a script.Action) {
	t.actions = append(t.actions, script.Step{At: t.nextTime(), Action: a})
}

// beginStep opens a new step for s, which initially shares the previous step's state.
func (t *timeline) beginStep(s *server) *step {
	previous := s.step
	previous.next = t.addStep(t.nextTime())
	s.step = t.steps.at(previous.next)
	s.step.stateRow = previous.stateRow
	t.openStep = s.id
	return s.step
}

// ensureStep opens a step for s, unless one is already open.
func (t *timeline) ensureStep(s *server) {
	if t.openStep != s.id {
		t.beginStep(s)
	}
}

// edit opens a step for s if necessary, and returns a state that can be modified without affecting earlier steps.
func (t *timeline) edit(s *server) *state {
	t.ensureStep(s)
	if !s.step.edited {
		t.setState(s, s.state)
	}
	return s.state
}

// setState gives s's newest step its own copy of st.
func (t *timeline) setState(s *server, st *state) {
	s.state = t.states.add()
	*s.state = *st
	s.step.stateRow = t.states.rows - 1 // the row just added
	s.step.edited = true
}

// start adds a server process's first step, at the same time as the action that started it.
func (t *timeline) start(s *server, st *state) {
	first := t.addStep(t.stepTime)
	t.starts[start{s.id, t.stepTime}] = first
	s.step = t.steps.at(first)
	t.setState(s, st)
}

// restart adds a restart action and opens the server's first step. Only persistent state survives.
func (t *timeline) restart(s *server) {
	t.addAction(script.Restart{Servers: s.target()})
	old := s.state
	t.start(s, &state{term: old.term, vote: old.vote, snapshot: old.snapshot, log: old.log})
	t.openStep = s.id
}

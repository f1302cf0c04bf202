package recording

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// timeline divides the events of the tape into steps of servers and actions of the scenario.
//
// Events of one server that follow each other in one instant share a step. Each step and action gets a time
// of its own, which fixes their order in the simulation. If the tape has these events at 5 ms:
//
//	S2 receives a request   a new step of S2 at 5.000 ms
//	S2 changes its vote     the same step
//	S2 sends the reply      the same step
//	S1 crashes              an action at 5.001 ms
//	S2 prints a line        a new step of S2 at 5.002 ms
//
// A new row of effects, such as saves.add(), belongs to the newest step. So call ensureStep or edit first.
type timeline struct {
	*track
	actions []script.Step

	at  time.Duration // of the current event on the tape
	now netsim.Time   // of the newest step or action
	// openStep is the server of the newest step while further events can join that step, and otherwise None.
	openStep raft.ID
}

// closeStep keeps further events out of the newest step.
func (t *timeline) closeStep() { t.openStep = raft.None }

// isCurrent reports whether the step with this time is the newest, and not earlier than the current event of the tape.
func (t *timeline) isCurrent(step netsim.Time) bool {
	return step == t.now && step >= netsim.Time(t.at)
}

// nextTime closes the newest step, and returns the time for a new step or action.
func (t *timeline) nextTime() netsim.Time {
	t.closeStep()
	t.now = max(t.now.Add(time.Microsecond), netsim.Time(t.at))
	return t.now
}

func (t *timeline) act(a script.Action) {
	t.actions = append(t.actions, script.Step{At: t.nextTime(), Action: a})
}

// beginStep adds an open step of a server. It shares the state of the server's previous step.
func (t *timeline) beginStep(s *server) *step {
	previous := s.last
	previous.next = t.steps.rows
	s.last = t.addStep(t.nextTime())
	s.last.state = previous.state
	t.openStep = s.id
	return s.last
}

// ensureStep begins a step of a server, unless it has an open one.
func (t *timeline) ensureStep(s *server) {
	if t.openStep != s.id {
		t.beginStep(s)
	}
}

// edit ensures a step of a server, and returns its state for changes. They do not affect earlier steps.
func (t *timeline) edit(s *server) *state {
	t.ensureStep(s)
	if !s.last.edited {
		t.setState(s, s.state)
	}
	return s.state
}

// setState gives the last step of a server its own copy of a state.
func (t *timeline) setState(s *server, st *state) {
	s.last.state = t.states.rows
	s.last.edited = true
	s.state = t.states.add()
	*s.state = *st
}

// start adds the first step of a server after a start or restart.
func (t *timeline) start(s *server, st *state) {
	t.starts[start{s.id, t.now}] = t.steps.rows
	s.last = t.addStep(t.now)
	t.setState(s, st)
}

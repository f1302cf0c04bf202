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

	eventTime time.Duration // of the current event on the tape
	stepTime  netsim.Time   // of the newest step or action; ahead of eventTime if an instant has several
	// openStep is the server of the newest step while further events can join that step, and otherwise None.
	openStep raft.ID
}

// newest is the part of a server that only the timeline sets: its newest step, and its state after that step.
type newest struct {
	step  *step
	state *state // earlier steps may share it, so change it only through edit
}

// advanceTo moves on to the time of the next event. A step does not outlast its instant.
func (t *timeline) advanceTo(at time.Duration) {
	if at != t.eventTime {
		t.eventTime = at
		t.closeStep()
	}
}

// closeStep keeps further events out of the newest step.
func (t *timeline) closeStep() { t.openStep = raft.None }

// nextTime closes the newest step, and returns the time for a new step or action.
func (t *timeline) nextTime() netsim.Time {
	t.closeStep()
	t.stepTime = max(t.stepTime.Add(time.Microsecond), netsim.Time(t.eventTime))
	return t.stepTime
}

func (t *timeline) act(a script.Action) {
	t.actions = append(t.actions, script.Step{At: t.nextTime(), Action: a})
}

// beginStep adds an open step of a server. It shares the state of the server's previous step.
func (t *timeline) beginStep(s *server) *step {
	previous := s.step
	previous.next = t.addStep(t.nextTime())
	s.step = t.steps.at(previous.next)
	s.step.stateRow = previous.stateRow
	t.openStep = s.id
	return s.step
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
	if !s.step.edited {
		t.setState(s, s.state)
	}
	return s.state
}

// setState gives the newest step of a server its own copy of a state.
func (t *timeline) setState(s *server, st *state) {
	s.state = t.states.add()
	*s.state = *st
	s.step.stateRow = t.states.rows - 1 // the row just added
	s.step.edited = true
}

// start adds the first step of a server's process. It shares the time of the action that has started it.
func (t *timeline) start(s *server, st *state) {
	first := t.addStep(t.stepTime)
	t.starts[start{s.id, t.stepTime}] = first
	s.step = t.steps.at(first)
	t.setState(s, st)
}

// restart adds the restart of a server, and an open first step. Only the persistent state survives.
func (t *timeline) restart(s *server) {
	t.act(script.Restart{Servers: s.target()})
	old := s.state
	t.start(s, &state{term: old.term, vote: old.vote, snapshot: old.snapshot, log: old.log})
	t.openStep = s.id
}

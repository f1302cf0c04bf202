package hunt

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// timeline is a piece of a long run: one fault, one phase, or the whole run. Its times count from its own
// start, so a fault needn't know when it strikes. The zero value is empty. This crash lasts from 2s to 2.3s:
//
//	var fault, run timeline
//	fault.add(script.Crash{Servers: all})
//	fault.wait(300 * time.Millisecond)
//	fault.add(script.Restart{Servers: all})
//	run.include(2*time.Second, fault)
type timeline struct {
	steps []script.Step // in any order of time; those of one instant run in this order
	now   time.Duration // the sum of all waits, and so the length of a sequence; addAt and include leave it alone
}

// wait lets time pass before the next call of add.
func (t *timeline) wait(d time.Duration) { t.now += d }

// add adds actions at t.now.
func (t *timeline) add(actions ...script.Action) { t.addAt(t.now, actions...) }

// addAt adds actions at a time that counts from the start of t.
func (t *timeline) addAt(at time.Duration, actions ...script.Action) {
	for _, a := range actions {
		t.steps = append(t.steps, script.Step{At: netsim.Time(at), Action: a})
	}
}

// campaign forces two timeouts, so that a server that missed a term starts an election in a new one.
func (t *timeline) campaign(servers script.Target) {
	t.add(script.Timeout{Servers: servers})
	t.addAt(t.now+time.Microsecond, script.Timeout{Servers: servers})
}

// include adds the steps of a piece that starts at the given time. It doesn't wait for the piece.
func (t *timeline) include(start time.Duration, piece timeline) {
	for _, step := range piece.steps {
		t.addAt(start+step.At.Duration(), step.Action)
	}
}

// before returns a copy of the steps before a time. A fault that lasts longer loses its repair.
func (t *timeline) before(end time.Duration) timeline {
	isLate := func(step script.Step) bool { return step.At.Duration() >= end }
	return timeline{steps: slices.DeleteFunc(slices.Clone(t.steps), isLate)}
}

// changesMembership reports whether a step asks for a membership change.
func (t *timeline) changesMembership() bool {
	for _, step := range t.steps {
		switch step.Action.(type) {
		case script.Add, script.Promote, script.Demote, script.Remove:
			return true
		}
	}
	return false
}

// The targets of actions that name no server.
var (
	all           = script.Target{All: true}
	currentLeader = script.Target{Leader: true} // at the time of the action
)

// only returns the target with these servers, in this order.
func only(ids ...raft.ID) script.Target { return script.Target{IDs: ids} }

// sortedTarget is like only, but sorts a copy of the IDs.
func sortedTarget(ids ...raft.ID) script.Target {
	return script.Target{IDs: slices.Sorted(slices.Values(ids))}
}

func endpoint(id raft.ID) script.Endpoint { return script.Endpoint{Server: id} }

func endpoints(ids []raft.ID) (list []script.Endpoint) {
	for _, id := range ids {
		list = append(list, endpoint(id))
	}
	return list
}

// partition returns the action that divides the servers into groups.
func partition(groups ...[]raft.ID) script.Action {
	var sides [][]script.Endpoint
	for _, group := range groups {
		sides = append(sides, endpoints(group))
	}
	return script.Partition{Groups: sides}
}

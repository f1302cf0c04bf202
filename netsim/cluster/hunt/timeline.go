package hunt

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// timeline is a segment of a long run: one fault, one phase or the whole run. Its times are relative to its own start,
// so a fault needn't know when it will strike. The zero value is empty. This crash lasts from 2s to 2.3s:
//
//	var fault, run timeline
//	fault.add(script.Crash{Servers: all})
//	fault.wait(300 * time.Millisecond)
//	fault.add(script.Restart{Servers: all})
//	run.include(2*time.Second, fault)
type timeline struct {
	steps []script.Step // unsorted; simultaneous steps run in this order
	now   time.Duration // the sum of all waits, and so the length of a sequence; addAt and include leave it alone
}

// wait advances the time used by add.
func (t *timeline) wait(d time.Duration) { t.now += d }

// add adds actions at t.now.
func (t *timeline) add(actions ...script.Action) { t.addAt(t.now, actions...) }

// addAt adds actions at the given offset from the start of t.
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

// include adds segment's steps, shifted to begin at start. It doesn't advance t.now.
func (t *timeline) include(start time.Duration, segment timeline) {
	for _, step := range segment.steps {
		t.addAt(start+step.At.Duration(), step.Action)
	}
}

// before returns a copy of the steps earlier than end. A fault that lasts longer loses its repair.
func (t *timeline) before(end time.Duration) timeline {
	isLate := func(step script.Step) bool { return step.At.Duration() >= end }
	return timeline{steps: slices.DeleteFunc(slices.Clone(t.steps), isLate)}
}

// changesMembership reports whether any step asks for a membership change.
func (t *timeline) changesMembership() bool {
	for _, step := range t.steps {
		switch step.Action.(type) {
		case script.Add, script.Promote, script.Demote, script.Remove:
			return true
		}
	}
	return false
}

// Targets that don't name specific servers.
var (
	all           = script.Target{All: true}
	currentLeader = script.Target{Leader: true} // resolved when the action runs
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

package script

import (
	"slices"

	"raftarium/raft"
)

// Only returns the part of an action that concerns certain servers and clients: "crash s1 s4"
// becomes "crash s1" where s4 does not take part. It returns nil if nothing is left, as of
// "cut s1 s4". The search for a smaller scenario uses it.
func Only(a Action, takesPart func(Endpoint) bool) Action {
	own, _ := known(a)
	switch own := own.(type) {
	case divisible:
		return own.only(takesPart)
	case linked:
		for _, e := range own.ends() {
			if !takesPart(e) {
				return nil
			}
		}
	case aimed:
		t := own.target()
		t.IDs = slices.DeleteFunc(slices.Clone(t.IDs), func(id raft.ID) bool { return !takesPart(Endpoint{Server: id}) })
		if len(t.IDs) == 0 && !t.Leader && !t.All {
			return nil
		}
		return own.aim(t)
	}
	return a
}

// Smaller lists the actions that have a little less effect than an action: "crash s1 s2" has
// "crash s2" and "crash s1".
func Smaller(a Action) []Action {
	own, _ := known(a)
	switch own := own.(type) {
	case reducible:
		return own.smaller()
	case aimed:
		return smallerTargets(own)
	}
	return nil
}

// smallerTargets leaves out one server at a time.
func smallerTargets(a aimed) (list []Action) {
	t := a.target()
	single := len(t.IDs) == 1 && !t.Leader
	if len(t.IDs) == 0 || single {
		return nil
	}
	if t.Leader {
		list = append(list, a.aim(Target{IDs: t.IDs}))
	}
	for i := range t.IDs {
		list = append(list, a.aim(Target{Leader: t.Leader, IDs: slices.Delete(slices.Clone(t.IDs), i, i+1)}))
	}
	return list
}

// divisible is implemented by actions that concern servers and clients other than as [linked]
// and [aimed].
type divisible interface {
	action
	only(takesPart func(Endpoint) bool) Action
}

// reducible is implemented by actions that can have less effect other than on fewer servers.
type reducible interface {
	action
	smaller() []Action
}

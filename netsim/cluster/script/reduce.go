package script

import (
	"slices"

	"raftarium/raft"
)

// A failing scenario is easier to understand when it's small. Minimization tries fewer servers and weaker actions, and
// this file adapts actions for both.

// Only restricts a to the servers and clients that satisfy takesPart, for minimizing scenarios. Without s4, for
// example, "crash s1 s4" becomes "crash s1". It returns nil if nothing is left, as with "cut s1 s4".
func Only(a Action, takesPart func(Endpoint) bool) Action {
	own, _ := ownAction(a)
	switch own := own.(type) {
	case filterable:
		return own.only(takesPart)
	case hasEndpoints:
		for _, e := range own.endpoints() {
			if !takesPart(e) {
				return nil
			}
		}
	case targeted:
		t := own.target()
		t.IDs = slices.DeleteFunc(slices.Clone(t.IDs), func(id raft.ID) bool { return !takesPart(Endpoint{Server: id}) })
		if len(t.IDs) == 0 && !t.Leader && !t.All {
			return nil
		}
		return own.withTarget(t)
	}
	return a
}

// Smaller returns slightly weaker variants of a. For "crash s1 s2", those are "crash s2" and "crash s1".
func Smaller(a Action) []Action {
	own, _ := ownAction(a)
	switch own := own.(type) {
	case reducible:
		return own.smaller()
	case targeted:
		return smallerTargets(own)
	}
	return nil
}

// smallerTargets leaves out one server at a time.
func smallerTargets(a targeted) (list []Action) {
	t := a.target()
	single := len(t.IDs) == 1 && !t.Leader
	if len(t.IDs) == 0 || single {
		return nil
	}
	if t.Leader {
		list = append(list, a.withTarget(Target{IDs: t.IDs}))
	}
	for i := range t.IDs {
		list = append(list, a.withTarget(Target{Leader: t.Leader, IDs: slices.Delete(slices.Clone(t.IDs), i, i+1)}))
	}
	return list
}

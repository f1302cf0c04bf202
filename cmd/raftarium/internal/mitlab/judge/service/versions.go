package service

import "raftarium/netsim/cluster/recording/tape"

// From 2025 on, a Put specifies the version that the key must have, and increments it. A missing key has version 0. The
// versions fix the order of the successful Puts, so checking linearizability needs no search. All that's left is to
// choose when each Put takes effect, expressed as a tape position.

// versionsFit reports whether the accesses to a versioned key are linearizable. It starts each version as early as
// possible, and postpones it whenever a result demands. If a version ends up starting after an operation that saw it
// has returned, no valid order exists.
func versionsFit(list []access) bool {
	puts, consistent := effectivePuts(list)
	if !consistent {
		return false
	}

	s := newVersionSchedule(puts)
	for {
		s.changed = false
		for i := range list {
			if !s.accommodate(&list[i]) {
				return false
			}
		}
		if !s.changed {
			return s.begins[0] == 0 // version 0 cannot be postponed
		}
	}
}

// versionSchedule holds the earliest position at which each of a key's versions can begin.
type versionSchedule struct {
	begins  []int // version v lasts from begins[v] to begins[v+1]; the last element is the constant never
	changed bool  // postpone has moved a version
}

// newVersionSchedule returns the schedule in which each Put takes effect at its call, or directly after the
// previous Put.
func newVersionSchedule(puts []*access) *versionSchedule {
	begins := make([]int, len(puts)+2)
	for v, put := range puts {
		begins[v+1] = max(begins[v], put.callPos)
	}
	begins[len(puts)+1] = never
	return &versionSchedule{begins: begins}
}

// postpone makes version and all later ones begin no earlier than tape position pos.
func (s *versionSchedule) postpone(version, pos int) {
	for v := version; s.begins[v] < pos; v++ {
		s.begins[v] = pos
		s.changed = true
	}
}

// accommodate postpones versions so that a's result is correct at some point between its call and its return. It
// returns false if a version would have to begin earlier instead.
func (s *versionSchedule) accommodate(a *access) bool {
	switch {
	case a.result.Status == tape.NoKey:
		// The key does not yet exist at the call.
		s.postpone(1, a.callPos)

	case a.result.Status == tape.WrongVersion:
		// The Put specified version v and was refused, so it ran either before v began or after v ended. If v outlasts
		// the Put, only the first is possible, and v can't begin before the Put's call.
		v := a.call.Version
		everExists := v >= 0 && v < len(s.begins)-1
		if everExists && s.begins[v+1] > a.returnPos {
			s.postpone(v, a.callPos)
		}

	case !a.undecided():
		// A Get saw this version or a Put created it, so it begins before the return and ends after the call.
		v := a.state().version
		if s.begins[v] > a.returnPos {
			return false
		}
		s.postpone(v+1, a.callPos)
	}
	return true
}

// state returns the key's state after a Get or a successful versioned Put.
func (a *access) state() register {
	if a.call.Method == tape.Get {
		return register{value: a.result.Value, version: a.result.Version}
	}
	return register{value: a.call.Value, version: a.call.Version + 1}
}

// effectivePuts returns the Puts that take effect: puts[v] turns version v into v+1. That is the Put that returned OK,
// or else the earliest undecided Put with the right value. consistent is false if the results conflict in every order.
func effectivePuts(list []access) (puts []*access, consistent bool) {
	values, consistent := observedValues(list)
	if !consistent {
		return nil, false
	}

	chosen := map[int]*access{} // keyed by the version that the Put specifies
	for i := range list {
		a := &list[i]
		maySucceed := a.call.Method == tape.PutIf && (a.undecided() || a.result.Status == tape.OK)
		value, observed := values[a.call.Version+1]
		if !maySucceed || (observed && value != a.call.Value) {
			continue
		}

		rival := chosen[a.call.Version]
		switch {
		case rival == nil:
			chosen[a.call.Version] = a
		case !rival.undecided() && !a.undecided(): // two Puts succeeded with the same version
			return nil, false
		case rival.undecided() && (!a.undecided() || a.callPos < rival.callPos):
			chosen[a.call.Version] = a
		}
	}

	for chosen[len(puts)] != nil {
		puts = append(puts, chosen[len(puts)])
	}
	for version := range values {
		if version > len(puts) { // no chain of Puts leads to this version
			return nil, false
		}
	}
	return puts, true
}

// observedValues maps each version to the value that a Get returned or a successful Put wrote for it. consistent is
// false if a version has two values, or if a result is inherently impossible.
func observedValues(list []access) (values map[int]string, consistent bool) {
	values = map[int]string{0: ""}
	for _, a := range list {
		createsKey := a.call.Method == tape.PutIf && a.call.Version == 0
		if createsKey && a.result.Status == tape.NoKey {
			return nil, false
		}
		if a.undecided() || a.result.Status == tape.NoKey || a.result.Status == tape.WrongVersion {
			continue
		}

		state := a.state()
		value, observed := values[state.version]
		if state.version < 0 || (observed && value != state.value) {
			return nil, false
		}
		values[state.version] = state.value
	}
	return values, true
}

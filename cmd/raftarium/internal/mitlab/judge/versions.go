package judge

import "raftarium/netsim/cluster/recording/tape"

// Since 2025, a Put names the version that the key must have, and raises it by 1. A key that does not exist has
// version 0. The versions fix the order of the successful Puts, so linearizability needs no search. Only the
// moments at which the Puts take effect are open. Moments are positions on the tape.

// versionsFit reports whether the accesses to a key with versions are linearizable. It lets each version begin as
// early as possible, and postpones a version whenever a result requires that. If a version then begins only after
// the return of an operation that has seen it, there is no order.
func versionsFit(list []access) bool {
	puts, consistent := effectivePuts(list)
	if !consistent {
		return false
	}

	s := newVersionSchedule(puts)
	for {
		s.changed = false
		for i := range list {
			if !s.makeRoomFor(&list[i]) {
				return false
			}
		}
		if !s.changed {
			return s.begins[0] == 0 // version 0 cannot be postponed
		}
	}
}

// versionSchedule has the earliest moment at which each version of a key can begin.
type versionSchedule struct {
	begins  []int // the key has version v from begins[v] to begins[v+1]; the last element is never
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

// postpone lets a version and all later ones begin no earlier than a moment.
func (s *versionSchedule) postpone(version, until int) {
	for v := version; s.begins[v] < until; v++ {
		s.begins[v] = until
		s.changed = true
	}
}

// makeRoomFor postpones versions so that the result of an access is right at some moment between its call and its
// return. It reports false if that would need an earlier version instead.
func (s *versionSchedule) makeRoomFor(a *access) bool {
	switch {
	case a.result.Status == tape.NoKey:
		// The key does not yet exist at the call.
		s.postpone(1, a.callPos)

	case a.result.Status == tape.WrongVersion:
		// The Put names version v, and was refused. So it acts either after v has ended, or before v begins. If v
		// ends only after the Put's return, just the second way is left, and v cannot begin before the Put's call.
		v := a.call.Version
		everExists := v >= 0 && v < len(s.begins)-1
		if everExists && s.begins[v+1] > a.returnPos {
			s.postpone(v, a.callPos)
		}

	case !a.undecided():
		// A Get has seen this version, or a Put has made it. So it begins before the return, and ends after the call.
		v := a.state().version
		if s.begins[v] > a.returnPos {
			return false
		}
		s.postpone(v+1, a.callPos)
	}
	return true
}

// state returns the state of the key after a Get, or after a Put with a version that succeeds.
func (a *access) state() register {
	if a.call.Method == tape.Get {
		return register{value: a.result.Value, version: a.result.Version}
	}
	return register{value: a.call.Value, version: a.call.Version + 1}
}

// effectivePuts returns the Puts that take effect: puts[v] turns version v into v+1. That is the Put that has
// returned OK, or else the earliest undecided Put with the right value. consistent is false if the results conflict
// in every order.
func effectivePuts(list []access) (puts []*access, consistent bool) {
	values, consistent := observedValues(list)
	if !consistent {
		return nil, false
	}

	chosen := map[int]*access{} // by the version that the Put names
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
		case !rival.undecided() && !a.undecided(): // two Puts have succeeded with one version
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

// observedValues returns the value of each version that a Get has returned or a successful Put has written.
// consistent is false if a version has two values, or if a result is impossible by itself.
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

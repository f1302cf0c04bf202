package judge

import "raftarium/netsim/cluster/recording/tape"

// versionsFit decides the history of a key with versions. These fix the order of the Puts, so it
// needs no search: it lets each Put take effect as early as the results allow.
func versionsFit(list []access) bool {
	puts, ok := effectivePuts(list)
	if !ok {
		return false
	}
	// The key has version v from begins[v] to begins[v+1].
	begins := make([]int, len(puts)+2)
	for v, put := range puts {
		begins[v+1] = max(begins[v], put.callPos)
	}
	begins[len(puts)+1] = never
	for changed := true; changed; {
		changed = false
		postpone := func(v, until int) {
			for ; begins[v] < until; v++ {
				begins[v], changed = until, true
			}
		}
		for _, a := range list {
			switch v := a.call.Version; {
			case a.result.Status == tape.NoKey:
				postpone(1, a.callPos)
			case a.result.Status == tape.WrongVersion:
				if v >= 0 && v <= len(puts) && begins[v+1] > a.returnPos { // it cannot follow its version, so it must precede it
					postpone(v, a.callPos)
				}
			case a.returnPos == never:
			case begins[a.state().version] > a.returnPos:
				return false
			default:
				postpone(a.state().version+1, a.callPos)
			}
		}
	}
	return begins[0] == 0
}

// state returns the state of the key after a Get or a successful Put.
func (a *access) state() register {
	if a.call.Method == tape.Get {
		return register{value: a.result.Value, version: a.result.Version}
	}
	return register{value: a.call.Value, version: a.call.Version + 1}
}

// effectivePuts returns the Put that ends each version: the successful one, or else the earliest
// undecided one with the right value. It reports false if the results conflict in any order.
func effectivePuts(list []access) (puts []*access, ok bool) {
	values, chosen, highest := map[int]string{0: ""}, map[int]*access{}, 0
	for _, a := range list {
		if a.result.Status == tape.NoKey && a.call.Method == tape.PutIf && a.call.Version == 0 {
			return nil, false
		}
		if a.returnPos == never || a.result.Status == tape.NoKey || a.result.Status == tape.WrongVersion {
			continue
		}
		s := a.state()
		if value, known := values[s.version]; known && value != s.value || s.version < 0 {
			return nil, false
		}
		values[s.version], highest = s.value, max(highest, s.version)
	}
	for i, a := range list {
		value, known := values[a.call.Version+1]
		switch old := chosen[a.call.Version]; {
		case a.call.Method != tape.PutIf || a.returnPos != never && a.result.Status != tape.OK || known && value != a.call.Value:
		case old == nil || old.returnPos == never && (a.returnPos != never || a.callPos < old.callPos):
			chosen[a.call.Version] = &list[i]
		case a.returnPos != never:
			return nil, false
		}
	}
	for chosen[len(puts)] != nil {
		puts = append(puts, chosen[len(puts)])
	}
	return puts, highest <= len(puts)
}

package hunt

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// breaksLeases reports whether a run with lease reads forces a named server to time out before the minimum election
// timeout. Even correct code can then return a stale value.
func breaksLeases(code cluster.Code, sc *script.Scenario) bool {
	if sc.Config.Reads != kv.ReadsByLease {
		return false
	}
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, NoHistory: true})
	if err != nil {
		return false // an invalid scenario has no run
	}

	isTimeout := func(st script.Step) bool { return st.Action.Verb() == script.Timeout{}.Verb() }
	for slices.ContainsFunc(s.Ahead(), isTimeout) {
		// Run up to the next step, but do not perform it yet.
		next := s.Ahead()[0]
		for s.World.Step(next.At - 1) {
		}
		s.Wait(next.At)

		if timeout, ok := next.Action.(script.Timeout); ok {
			for _, id := range timeout.Servers.IDs {
				if s.Now() < s.EarliestTimeout(id) {
					return true
				}
			}
		}
		s.Perform()
	}
	return false
}

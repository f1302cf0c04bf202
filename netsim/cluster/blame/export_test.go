package blame

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// Avoids reports whether obeying rule from the given event on avoids v, which must not be a stall. start is as for
// [LastChance], and from must come after v's horizon.
func Avoids(start *cluster.Session, v *check.Violation, rule string, from netsim.EventID) (avoided bool) {
	s := &Search{violation: v, rule: raft.Rule{Name: rule}}
	s.survey(start, func() {
		s.cloneAfter(start, max(from, 1)-1, func(before *cluster.Session) {
			s.avoidsAtNextEvent(before, func(result bool) { avoided = result })
		})
	})
	s.finish()
	return avoided
}

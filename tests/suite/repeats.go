package suite

import (
	"raftarium/kv"
	"raftarium/raft"
)

// A service with [cluster.Code.AtLeastOnce] may perform a retry again. Once it has, the users can no longer
// predict their values. But each write must still take effect. So a Get may return an old value only if its
// Put is in the log twice, and may lack an Append only if a Put can have replaced it.

// puts follows the Puts in the committed log.
type puts struct {
	applied raft.Index    // the last entry that any server has applied
	copies  map[kv.Op]int // the number of entries with each Put
}

// watchedServer is a server that shows its applied entries to a run.
type watchedServer struct {
	kv.Server
	run *run
}

// Step handles one event.
func (s watchedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if applied, ok := ev.(*kv.Applied); ok {
		for i := range applied.Entries {
			s.run.recordEntry(&applied.Entries[i])
		}
	}
	s.Server.Step(ev, out)
}

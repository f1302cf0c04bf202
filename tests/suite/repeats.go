package suite

import (
	"raftarium/kv"
	"raftarium/raft"
)

// A service with [cluster.Code.AtLeastOnce] may execute a retried write twice, after which users can no longer predict
// their values. Every write must still take effect, though, so a Get may return an old value only if its Put is in the
// log twice, and may lack an Append only if a Put could have overwritten it.

// putTracker counts the Puts in the committed log.
type putTracker struct {
	applied raft.Index    // the last entry that any server has applied
	copies  map[kv.Op]int // how many entries hold each Put
}

// watchedServer wraps a server to report its applied entries to a run.
type watchedServer struct {
	kv.Server
	run *run
}

// Step records any applied entries, then forwards the event.
func (s watchedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if applied, ok := ev.(*kv.Applied); ok {
		for i := range applied.Entries {
			s.run.recordEntry(&applied.Entries[i])
		}
	}
	s.Server.Step(ev, out)
}

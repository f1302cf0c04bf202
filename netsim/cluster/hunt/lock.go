package hunt

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// lockEvery selects the runs with compare-and-swap, as lastingEvery does.
const lockEvery = 23

// drawsLock reports whether the clients of a run compete for a lock.
func drawsLock(o *Options, seed uint64) bool {
	return seed%lockEvery == 0 && o.usesKind(lockKind) && o.Clients > 0 && o.supports(raft.NeedsCompareAndSwap)
}

// competeForLock lets the clients take and release a lock during the faults, beside their workload.
// A few other operations use its key too.
func (s *schedule) competeForLock() {
	const key = "lock"
	for at := time.Duration(0); at < s.end; at += s.between(0, 150*time.Millisecond) {
		c := kv.ClientID(1 + s.below(s.cfg.Clients))
		s.add(at, script.Do{Client: c, Op: kv.Op{Kind: kv.CompareAndSwap, Key: key, Value: c.String()}})
		release := kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: c.String()}
		s.add(at, script.Do{Client: c, Op: pick(s.dice, release, release, kv.Op{Kind: kv.Get, Key: key}, kv.Op{Kind: kv.Put, Key: key})})
	}
}

package hunt

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
)

// competeForLock has the clients take and release a lock until end, alongside their workload. A few other operations
// use the lock's key too.
func competeForLock(d *dice, cfg *setup, end time.Duration) (t timeline) {
	const key = "lock"
	for at := time.Duration(0); at < end; at += d.between(0, 150*time.Millisecond) {
		c := kv.ClientID(1 + d.below(cfg.Clients))
		t.addAt(at, script.Do{Client: c, Op: kv.Op{Kind: kv.CompareAndSwap, Key: key, Value: c.String()}})
		release := kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: c.String()}
		t.addAt(at, script.Do{Client: c, Op: pick(d, release, release, kv.Op{Kind: kv.Get, Key: key}, kv.Op{Kind: kv.Put, Key: key})})
	}
	return t
}

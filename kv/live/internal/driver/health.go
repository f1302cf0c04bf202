//go:build !js

package driver

import (
	"sync"
	"sync/atomic"
	"time"

	"raftarium/raft"
)

// epoch is the origin for the monotonic times that a deadline stores.
var epoch = time.Now()

// deadline is the time by which a task must finish. It is safe for concurrent use.
type deadline struct{ at atomic.Int64 } // nanoseconds since epoch, or 0 when idle

// begin sets the deadline, unless it is already set.
func (d *deadline) begin(now time.Time, limit time.Duration) {
	d.at.CompareAndSwap(0, int64(now.Sub(epoch)+limit))
}

func (d *deadline) end() { d.at.Store(0) }

func (d *deadline) expired() bool {
	at := d.at.Load()
	return at != 0 && int64(time.Since(epoch)) > at
}

// health holds a deadline for each task that can hang. It is safe for concurrent use.
type health struct {
	write, snapshot deadline
	round           deadline    // one loop round, including record and identity writes
	reply           deadline    // runs while messages to the leader can't be sent
	catchUp         deadline    // runs while a lagging follower makes no progress
	lagGrows        atomic.Bool // see lagTrend
	removed         atomic.Bool // see watchRemoval

	versionMismatch atomic.Pointer[error] // the last version mismatch; cleared when a connection succeeds

	joinWait atomic.Pointer[string] // why the last attempt to join a cluster failed; cleared when one succeeds

	otherClusters sync.Map // maps each raft.ID in --cluster that belongs to another cluster to advice; see watchListed
}

// followerHealth monitors whether this follower is keeping up with its leader. It is owned by the loop, and publishes
// its findings in health's reply, catchUp and lagGrows fields.
type followerHealth struct {
	self       raft.ID
	stallLimit time.Duration
	health     *health

	leaderCommit  raft.Index // highest seen in an AppendEntries
	commit        raft.Index // this server's commit index after the last round
	snapshotBytes int        // snapshot bytes received as of the last round
	lag           lagTrend
}

func (f *followerHealth) noteLeaderCommit(commit raft.Index) {
	f.leaderCommit = max(f.leaderCommit, commit)
}

// noteReply records whether a message to the leader could be sent.
func (f *followerHealth) noteReply(sent bool, now time.Time) {
	if sent {
		f.health.reply.end()
	} else {
		f.health.reply.begin(now, f.stallLimit)
	}
}

// update is called after each round. announced is the latest announcement from any leader, or nil.
func (f *followerHealth) update(st *raft.Status, announced *notice, now time.Time) {
	h := f.health
	follows := st.Leader != raft.None && st.Leader != f.self
	if !follows {
		h.reply.end()
	}
	advanced := st.Commit != f.commit || st.Have != f.snapshotBytes
	behind := follows && st.Commit < f.leaderCommit
	if !behind || advanced {
		h.catchUp.end()
	}
	f.commit = st.Commit
	f.snapshotBytes = st.Have
	if behind {
		h.catchUp.begin(now, f.stallLimit)
	}

	f.lag.observe(st, announced, now, f.stallLimit)
	h.lagGrows.Store(f.lag.grows)
}

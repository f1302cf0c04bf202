//go:build !js

package driver

import (
	"sync/atomic"
	"time"

	"raftarium/raft"
)

// epoch is the origin of the monotonic times in this package.
var epoch = time.Now()

// deadline is the time by which a task must end. It is safe for concurrent use.
type deadline struct{ at atomic.Int64 } // since epoch; 0 without a task

// begin starts the task, unless it is in progress.
func (d *deadline) begin(now time.Time, limit time.Duration) {
	d.at.CompareAndSwap(0, int64(now.Sub(epoch)+limit))
}

func (d *deadline) end() { d.at.Store(0) }

func (d *deadline) passed() bool {
	at := d.at.Load()
	return at != 0 && int64(time.Since(epoch)) > at
}

// health has a deadline for each task that can hang. It is safe for concurrent use.
type health struct {
	write, snapshot deadline
	round           deadline    // of the loop, which also writes the record and the identity
	reply           deadline    // a message to the leader must find a connection
	catchUp         deadline    // a follower that is behind must advance
	lagGrows        atomic.Bool // see lagTrend
	removed         atomic.Bool // see watchRemoval

	otherVersion atomic.Pointer[error] // the last refusal of a server's version, until a connection succeeds
}

// followerHealth watches whether a follower keeps up with its leader. It belongs to the loop, and reports
// to the other goroutines through health's reply, catchUp and lagGrows.
type followerHealth struct {
	self       raft.ID
	stallLimit time.Duration
	health     *health

	leaderCommit raft.Index // the highest in a message
	commit       raft.Index // its own, at the end of the last round
	have         int        // the bytes of an incoming snapshot, likewise
	lag          lagTrend
}

func (f *followerHealth) noteLeaderCommit(commit raft.Index) {
	f.leaderCommit = max(f.leaderCommit, commit)
}

// noteReply records whether a message to the leader has found a connection.
func (f *followerHealth) noteReply(sent bool, now time.Time) {
	if sent {
		f.health.reply.end()
	} else {
		f.health.reply.begin(now, f.stallLimit)
	}
}

// update runs at the end of a round. announced is the last announcement of any leader, or nil.
func (f *followerHealth) update(st *raft.Status, announced *notice, now time.Time) {
	h := f.health
	follows := st.Leader != raft.None && st.Leader != f.self
	if !follows {
		h.reply.end()
	}
	advanced := st.Commit != f.commit || st.Have != f.have
	behind := follows && st.Commit < f.leaderCommit
	if !behind || advanced {
		h.catchUp.end()
	}
	f.commit = st.Commit
	f.have = st.Have
	if behind {
		h.catchUp.begin(now, f.stallLimit)
	}

	f.lag.observe(st, announced, now, f.stallLimit)
	h.lagGrows.Store(f.lag.grows)
}

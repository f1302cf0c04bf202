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

// health has a deadline for each task that can hang.
type health struct {
	write, snapshot deadline
	round           deadline    // of the loop, which also writes the record and the identity
	reply           deadline    // a message to the leader must find a connection
	catchUp         deadline    // a follower that is behind must advance
	lagGrows        atomic.Bool // see lagTrend
	removed         atomic.Bool // see watchRemoval

	otherVersion atomic.Pointer[error] // the last refusal of a server's version, until a connection succeeds
}

// watchFollower updates the deadlines of a follower at the end of a round.
func (l *loop) watchFollower() {
	st, h := &l.state, &l.health
	follows := st.Leader != raft.None && st.Leader != l.ID
	if !follows {
		h.reply.end()
	}
	advanced := st.Commit != l.follower.commit || st.Have != l.follower.have
	behind := follows && st.Commit < l.follower.leaderCommit
	if !behind || advanced {
		h.catchUp.end()
	}
	l.follower.commit, l.follower.have = st.Commit, st.Have
	if behind {
		h.catchUp.begin(l.now, l.stallLimit)
	}
	l.watchLag()
}

// followerProgress shows whether a follower keeps up with its leader.
type followerProgress struct {
	leaderCommit raft.Index // the highest in a message
	commit       raft.Index // its own, at the end of the last round
	have         int        // the bytes of an incoming snapshot, likewise
	lag          lagTrend
}

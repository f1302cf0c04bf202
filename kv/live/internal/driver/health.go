//go:build !js

package driver

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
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

// problem returns the reason why a running server cannot do its work, or "".
func (s *server) problem() string {
	switch h := &s.health; {
	case h.write.passed(), h.snapshot.passed():
		return fmt.Sprintf("a write to the data folder hangs for more than %v", s.stallLimit)
	case h.round.passed():
		return fmt.Sprintf("the server has handled no event for more than %v", s.stallLimit)
	case h.reply.passed():
		return fmt.Sprintf("the server cannot reply to its leader at %s", s.address(s.status.Load().Leader))
	case h.catchUp.passed():
		return "the server is behind its leader, and does not catch up"
	case h.lagGrows.Load():
		return fmt.Sprintf("the server falls ever further behind its leader: its lag has grown over the last %v", s.stallLimit)
	}
	if err := s.health.otherVersion.Load(); err != nil && s.status.Load().Leader == raft.None {
		return "no leader; " + (*err).Error()
	}
	return ""
}

// watchHealth logs the start and the end of each problem.
func (s *server) watchHealth() {
	for last, tick := "", time.Tick(s.Timing.ElectionMin); wire.Await(tick, s.ctx.Done()); {
		problem := s.problem()
		switch problem {
		case last:
		case "":
			s.Log.Info("recovered", "from", last)
		default:
			s.Log.Warn("not healthy", "reason", problem)
		}
		last = problem
	}
}

// removalInterval is the time between two questions of watchRemoval.
const removalInterval = time.Second

// watchRemoval asks the other servers for the members while this one knows no leader. A leader
// does not tell a follower that it is removed: it only stops sending to it.
func (s *server) watchRemoval(gateway *remote.Client) {
	for tick := time.Tick(removalInterval); wire.Await(tick, s.ctx.Done()); {
		if s.status.Load().Leader != raft.None {
			s.health.removed.Store(false)
			continue
		}
		if _, leader := remote.BestInformed(gateway.Status(s.ctx)); leader.ID != raft.None {
			_, isMember := leader.Members[s.ID]
			s.health.removed.Store(!isMember)
		}
	}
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

func (s *server) serveHealth(w http.ResponseWriter, _ *http.Request) {
	problem := s.problem()
	if problem == "" && s.status.Load().Leader == raft.None {
		problem = "no leader"
		if s.health.removed.Load() {
			problem = "the server is removed from its cluster: stop it, or add it again with `raftarium kv member add`"
		}
	}
	if problem != "" {
		http.Error(w, problem, http.StatusServiceUnavailable)
		return
	}
	fmt.Fprintln(w, "ok")
}

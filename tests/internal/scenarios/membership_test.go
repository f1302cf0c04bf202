package scenarios

import (
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// standing returns the membership of a server in a view. ok is false if the view does not contain
// the server.
func standing(v *cluster.View, id raft.ID) (s cluster.Standing, ok bool) {
	for i := range v.Servers {
		if v.Servers[i].ID == id {
			return v.Servers[i].Standing, true
		}
	}
	return 0, false
}

// wantConfigAt checks the configuration of the cluster at a time.
func (r *run) wantConfigAt(at time.Duration, want string) {
	r.t.Helper()
	if got := r.to(at).Config.String(); got != want {
		r.t.Errorf("at %v the configuration is %q, want %q (learners follow \"+\"; \"and\" marks joint consensus)", at, got, want)
	}
}

// wantCommitsBetween checks that entries were committed between two times.
func (r *run) wantCommitsBetween(from, to time.Duration) {
	r.t.Helper()
	before := r.to(from).Stats.Committed
	if after := r.to(to).Stats.Committed; after <= before {
		r.t.Errorf("nothing was committed from %v to %v, want at least one entry", from, to)
	}
}

func grow(r *run) {
	r.wantConfigAt(900*time.Millisecond, "s1 s2 s3")
	r.wantConfigAt(1990*time.Millisecond, "s1 s2 s3 + s4 s5")
	r.wantConfigAt(2010*time.Millisecond, "s1 s2 s3 and s1 s2 s3 s4 s5")
	r.wantConfigAt(3900*time.Millisecond, "s1 s2 s3 s4 s5")
	r.wantCommitsBetween(4100*time.Millisecond, 6*time.Second)
	r.wantNoViolation()
}

func replace(r *run) {
	r.wantConfigAt(1900*time.Millisecond, "s1 s2 s3 + s4")
	r.wantConfigAt(2400*time.Millisecond, "s1 s2 s3 s4")
	r.wantConfigAt(3900*time.Millisecond, "s1 s2 s4")
	if _, ok := standing(&r.view, 3); ok {
		r.t.Error("the view still has S3 after its removal, want it gone")
	}
	r.wantCommitsBetween(4*time.Second, 6*time.Second)
	r.wantNoViolation()
}

func removeLeader(r *run) {
	r.to(1001 * time.Millisecond)
	if l := r.view.Leader(); expect.Equal(r.t, "there is a leader at 1.001s", l != nil, true) {
		expect.Equal(r.t, "the leader at 1.001s", l.ID, 1)
		expect.Equal(r.t, "the leader's standing at 1.001s", l.Standing, cluster.Outside)
	}
	r.wantCommitsBetween(2*time.Second, 4*time.Second)
	r.wantConfigAt(4*time.Second, "s2 s3 s4 s5")
	if l := r.view.Leader(); l == nil {
		r.t.Error("at 4s there is no leader, want one of S2 to S5")
	} else if l.ID == 1 {
		r.t.Error("at 4s the removed S1 still leads, want one of S2 to S5")
	}
	expect.Equal(r.t, "S1's role at 4s", r.view.Servers[0].Raft.Role, raft.Follower)
	expect.Equal(r.t, "S1's term at 4s", r.view.Servers[0].Raft.Term, 1)
	r.wantNoViolation()
}

func disruptive(r *run) {
	term := func(at time.Duration) raft.Term { return r.to(at).Servers[1].Raft.Term }
	quiet, deposed := term(2*time.Second), term(5*time.Second)
	if deposed < quiet+4 {
		r.t.Errorf("from 2s to 5s S2's term went from %d to %d, want the removed S5 to drive it up by at least 4", quiet, deposed)
	}
	if s, ok := standing(&r.view, 5); expect.Equal(r.t, "the removed S5 is in the view at 5s", ok, true) {
		expect.Equal(r.t, "the removed S5's standing at 5s", s, cluster.Outside)
	}
	settled := term(6 * time.Second)
	r.wantCommitsBetween(6*time.Second, 8*time.Second)
	if now := term(8 * time.Second); now != settled {
		r.t.Errorf("from 6s to 8s, with the rules on, S2's term went from %d to %d, want no change", settled, now)
	}
	r.wantNoViolation()
}

// wantNoViolation checks that there was no violation.
func (r *run) wantNoViolation() {
	r.t.Helper()
	if v := r.session.Final(); !v.OK() {
		r.t.Errorf("got the violations %+v, want none", v.Violations)
	}
}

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
	r.wantConfigAt(215*time.Millisecond, "s1 s2 s3")
	r.wantConfigAt(470*time.Millisecond, "s1 s2 s3 + s4 s5")
	r.wantConfigAt(545*time.Millisecond, "s1 s2 s3 and s1 s2 s3 s4 s5")
	expect.Equal(r.t, "S1's commit index while only the new majority has entry 4", r.server(1).Raft.Commit, 3)
	r.wantConfigAt(586*time.Millisecond, "s1 s2 s3 s4 s5")
	r.wantCommitsBetween(700*time.Millisecond, 870*time.Millisecond)
	r.wantNoViolation()
}

func replace(r *run) {
	r.wantConfigAt(470*time.Millisecond, "s1 s2 s3 + s4")
	r.wantConfigAt(595*time.Millisecond, "s1 s2 s3 s4")
	r.wantConfigAt(695*time.Millisecond, "s1 s2 s4")
	if _, ok := standing(&r.view, 3); ok {
		r.t.Error("the view still has S3 after its removal, want it gone")
	}
	r.wantCommitsBetween(700*time.Millisecond, 870*time.Millisecond)
	r.wantNoViolation()
}

func removeLeader(r *run) {
	r.to(245 * time.Millisecond)
	expect.Equal(r.t, "S1's standing while it still leads", r.server(1).Standing, cluster.Outside)
	expect.Equal(r.t, "S1's commit index while three servers have entry 3", r.server(1).Raft.Commit, 2)
	r.wantCommitsBetween(720*time.Millisecond, 870*time.Millisecond)
	r.wantConfigAt(2*time.Second, "s2 s3 s4 s5")
	expect.Equal(r.t, "S1's final role", r.server(1).Raft.Role, raft.Follower)
	expect.Equal(r.t, "S1's final term", r.server(1).Raft.Term, 1)
	r.wantNoViolation()
}

func disruptive(r *run) {
	for _, s := range r.to(900 * time.Millisecond).Servers {
		expect.Equal(r.t, s.ID.String()+"'s term without the rules", s.Raft.Term, 4)
	}
	expect.Equal(r.t, "the removed S4's standing", r.server(4).Standing, cluster.Outside)
	r.wantNoViolation()

	protected := open(r.t, r.name, r.seed, selectSecondFuture)
	for _, s := range protected.to(time.Second).Servers {
		expect.Equal(r.t, s.ID.String()+"'s term with the rules", s.Raft.Term, 1)
	}
	protected.wantNoViolation()
}

// wantNoViolation checks that there was no violation.
func (r *run) wantNoViolation() {
	r.t.Helper()
	if v := r.session.Final(); !v.OK() {
		r.t.Errorf("got the violations %+v, want none", v.Violations)
	}
}

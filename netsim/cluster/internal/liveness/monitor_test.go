package liveness

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/raft"
)

func TestBoundsMatchThePackageComment(t *testing.T) {
	r := newRig(5)
	expect.Equal(t, "commit bound", r.duties.Commit, 2*time.Second)
	expect.Equal(t, "client bound", r.access.Bound, 5500*ms)
	expect.Equal(t, "client bound during commits", r.access.SteadyBound, 4500*ms)
	expect.Equal(t, "election time", r.monitor.majority.timing.electionTime(5, 5), 1200*ms)
	expect.Equal(t, "election time of a bare majority", r.monitor.majority.timing.electionTime(13, 25), 5400*ms)
	expect.Equal(t, "usual bound", r.access.UsualBound, 4500*ms)

	r.setDisks(time.Hour, 3)
	r.update(Degradation)
	expect.Equal(t, "client bound while S3's disk hangs", r.access.Bound, 9400*ms)
	expect.Equal(t, "usual bound while S3's disk hangs", r.access.UsualBound, 4500*ms)

	r.setDisks(time.Second, 3)
	r.elect(1)
	expect.Equal(t, "client bound under a leader", r.access.Bound, 4500*ms)
	expect.Equal(t, "bound of the slow follower", r.duties.KeepUp[2], 5200*ms)
	expect.Equal(t, "bound of another follower", r.duties.KeepUp[1], 2*time.Second)

	r.setDisks(700*ms, 1, 2, 3, 4, 5)
	r.update(Degradation)
	expect.Equal(t, "commit bound with slow disks", r.duties.Commit, 3700*ms)
}

func TestProgressIsRequiredOnlyOfAWorkingMajority(t *testing.T) {
	slowDisks := func(r *rig) { r.setDisks(700*ms, 1, 2, 3) }
	loss := func(r *rig) { r.changeNetwork(func(n *netsim.Network) { n.Loss = netsim.Percent(1) }) }
	for name, test := range map[string]struct {
		leader raft.ID
		fault  func(*rig)
		want   bool
	}{
		"stable majority":             {raft.None, func(r *rig) { r.crash(1) }, true},
		"no majority":                 {1, func(r *rig) { r.crash(2, 3) }, false},
		"bridge without a leader":     {raft.None, func(r *rig) { r.cut(1, 3) }, false},
		"bridge with a leader":        {1, func(r *rig) { r.cut(1, 3) }, true},
		"slow disks without a leader": {raft.None, slowDisks, false},
		"slow disks with a leader":    {1, slowDisks, true},
		"message loss":                {1, loss, false},
	} {
		r := newRig(3)
		r.elect(test.leader)
		test.fault(r)
		r.update(Disruption)
		if r.duties.Judged != test.want {
			t.Errorf("%s: progress is required: %t, want %t", name, r.duties.Judged, test.want)
		}
	}
}

func TestFaultsRestartTheBoundsAndElectionsDoNot(t *testing.T) {
	r := newRig(3)
	r.update(Disruption)
	faultAt := r.sim.Now()
	r.wait(time.Second)
	r.elect(2)
	expect.Equal(t, "start of the cluster's bound", r.duties.From, faultAt)
	expect.Equal(t, "start of the client's bound", r.access.From, faultAt)
}

func TestStaleHeartbeatsPostponeTheElection(t *testing.T) {
	r := newRig(3)
	r.setLatency(1, 2, 5*time.Second)
	r.sim.Send(1, 2, &raft.AppendEntries{Term: r.Term}, 0, 0)
	r.crash(1)
	r.update(Degradation)
	if want := r.sim.Now().Add(5 * time.Second); r.duties.From != want {
		t.Errorf("the bound starts at %v, want %v, when the crashed leader's heartbeat arrives", r.duties.From, want)
	}
}

func TestDiskIsSlowUntilItsSlowWriteEnds(t *testing.T) {
	r := newRig(3)
	r.elect(1)
	r.setDisks(time.Second, 3)
	r.update(Degradation)
	r.sim.Write(3, 1, 0)
	r.sim.ResetDisks()
	r.update(Degradation)
	if r.duties.KeepUp[2] <= Bound {
		t.Errorf("S3's bound during the write: got %v, want more than %v", r.duties.KeepUp[2], Bound)
	}
	r.wait(time.Second)
	expect.Equal(t, "S2's write needs an update", r.monitor.Written(2), false)
	expect.Equal(t, "S3's write needs an update", r.monitor.Written(3), true)
	r.update(noFault)
	expect.Equal(t, "S3's bound after the write", r.duties.KeepUp[2], Bound)
}

func TestProgressStaysRequiredIfAnIrreplaceableLeaderStepsDownWithoutAFault(t *testing.T) {
	for _, fault := range []Fault{noFault, Disruption} {
		r := newRig(3)
		r.elect(1)
		r.wait(time.Second)
		r.crash(3)
		r.setDisks(700*ms, 2)
		r.update(Degradation)
		r.Leader = raft.None
		r.update(fault)
		if r.duties.Judged != (fault == noFault) {
			t.Errorf("after a step-down with disruption = %t: progress is required = %t, want %t", fault == Disruption, r.duties.Judged, fault == noFault)
		}
	}
}

func TestAccessNamesTheObstacleIfAClientHasNoTimeBound(t *testing.T) {
	for want, fault := range map[string]func(*rig){
		"it cannot reach S2, which may be the leader":   func(r *rig) { r.cut(clientNode, 2) },
		"it cannot reach a healthy, connected majority": func(r *rig) { r.cut(clientNode, 1); r.cut(clientNode, 2) },
		"the disk of S2 is full":                        func(r *rig) { r.crash(1); r.sim.SetFull(2, true) },
		"other servers can disrupt or block a majority": func(r *rig) { r.cut(1, 3); r.ResistsDisruption = false },
		"too tight while messages take up to 1s":        func(r *rig) { r.setLatency(1, 2, time.Second) },
		"heartbeats every 1s are too infrequent":        func(r *rig) { r.Config.Timing.Heartbeat = time.Second },
		"limits its uncommitted bytes":                  func(r *rig) { r.Config.Uncommitted = 100 },
	} {
		r := newRig(3)
		fault(r)
		r.update(Disruption)
		if r.access.Bound != 0 || !strings.Contains(r.access.Obstacle, want) {
			t.Errorf("got the access %+v, want no bound and the obstacle %q", r.access, want)
		}
	}
}

// S1 reaches all other servers, and each bit of cuts removes one of the six links among them.
func TestObstacleOfAHubNamesTheMissingLinks(t *testing.T) {
	links := [][2]netsim.NodeID{{2, 3}, {2, 4}, {2, 5}, {3, 4}, {3, 5}, {4, 5}}
	const allLinks, linksWithoutS5 = 0b111111, 0b001011
	for cuts := range allLinks + 1 {
		r := newRig(5)
		for i, link := range links {
			if cuts>>i&1 == 1 {
				r.cut(link[0], link[1])
			}
		}
		expectObstacle := func(when, obstacle string, want bool) {
			t.Helper()
			r.update(Disruption)
			if got := r.access.Obstacle; (got == obstacle) != want {
				t.Errorf("cuts %06b, %s: the obstacle is %q; equal to %q = %t, want %t", cuts, when, got, obstacle, !want, want)
			}
		}
		expectObstacle("all servers up", "no majority has links between all its members", cuts == allLinks)

		r.crash(5)
		expectObstacle("S5 down", "no healthy majority has links between all its members", cuts&linksWithoutS5 == linksWithoutS5)
	}
}

func TestRepeatedChunksDoNotCountAsCongestion(t *testing.T) {
	for _, repeated := range []bool{false, true} {
		r := newRig(3)
		r.changeNetwork(func(n *netsim.Network) { n.Bandwidth = 8000 })
		for i := range uint64(10) {
			chunk := &raft.InstallSnapshot{Term: 1, Data: make([]byte, 100)}
			if !repeated {
				chunk.Offset = 100 * i
			}
			r.sim.SendSized(1, 2, chunk, i, len(chunk.AppendTo(nil)), 0)
		}
		if got := r.monitor.Congested(r.sim, r.Config.Timing, 1, 2); got == repeated {
			t.Errorf("with repeated chunks = %t: Congested() = %t, want %t", repeated, got, !repeated)
		}
	}
}

func TestLinkIsSlowUntilItsSlowMessageArrives(t *testing.T) {
	r := newRig(3)
	r.changeNetwork(func(n *netsim.Network) { n.Bandwidth = netsim.MaxBandwidth })
	r.elect(1)
	r.setLatency(1, 3, 5*time.Second)
	r.sim.SendSized(1, 3, &raft.AppendEntries{}, 0, 0, 0)
	r.setLatency(1, 3, ms)
	r.update(Disruption)
	expect.Equal(t, "S2's bound", r.duties.KeepUp[1], Bound)
	if r.duties.KeepUp[2] < 5*time.Second {
		t.Errorf("S3's bound behind the slow message: got %v, want at least %v", r.duties.KeepUp[2], 5*time.Second)
	}
	needsUpdate := func() bool { return r.monitor.Congested(r.sim, r.Config.Timing, 1, 2) }
	r.wait(4 * time.Second)
	expect.Equal(t, "an update is needed before the slow message arrives", needsUpdate(), false)
	r.wait(time.Second)
	expect.Equal(t, "an update is needed once it has arrived", needsUpdate(), true)
	r.update(Congestion)
	expect.Equal(t, "S3's bound after the update", r.duties.KeepUp[2], Bound)
	expect.Equal(t, "another update is needed", needsUpdate(), false)
}

func TestEndingSuggestsTimeoutsThatFit(t *testing.T) {
	r := newRig(5)
	r.changeNetwork(func(n *netsim.Network) { n.Latency.Max = 200 * ms })
	r.update(Disruption)
	e := r.monitor.Ending(&r.Cluster, 0)
	expect.Equal(t, "Ending.Healed with a latency of up to 200ms", e.Healed, true)
	if !strings.HasSuffix(e.Slow, "election 810ms..1.62s") {
		t.Errorf("got the advice %q, want it to end in \"election 810ms..1.62s\"", e.Slow)
	}
	r.Config.Timing.ElectionMin = 810 * ms
	r.Config.Timing.ElectionMax = 1620 * ms
	expect.Equal(t, "advice with the suggested timeouts", r.monitor.Ending(&r.Cluster, 0).Slow, "")
}

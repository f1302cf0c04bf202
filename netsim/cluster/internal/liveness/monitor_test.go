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
	expect.Equal(t, "commit bound of 5 healthy servers", r.duties.Commit, 2*time.Second)
	expect.Equal(t, "client bound without a leader", r.access.Bound, 5500*ms)
	expect.Equal(t, "client bound during commits", r.access.SteadyBound, 4500*ms)
	expect.Equal(t, "election time with 5 of 5 servers", r.monitor.majority.timing.electionTime(5, 5), 1200*ms)
	expect.Equal(t, "election time with 13 of 25 servers", r.monitor.majority.timing.electionTime(13, 25), 5400*ms)
	expect.Equal(t, "Access.UsualBound of 5 healthy servers", r.access.UsualBound, 4500*ms)

	r.setDisks(time.Hour, 3)
	r.update(Degradation)
	expect.Equal(t, "client bound while S3's disk hangs", r.access.Bound, 9400*ms)
	expect.Equal(t, "Access.UsualBound while S3's disk hangs", r.access.UsualBound, 4500*ms)

	r.setDisks(time.Second, 3)
	r.elect(1)
	expect.Equal(t, "client bound under a leader", r.access.Bound, 4500*ms)
	expect.Equal(t, "catch-up bound of S3, whose writes take 1s", r.duties.KeepUp[2], 5200*ms)
	expect.Equal(t, "catch-up bound of the healthy S2", r.duties.KeepUp[1], 2*time.Second)

	r.setDisks(700*ms, 1, 2, 3, 4, 5)
	r.update(Degradation)
	expect.Equal(t, "commit bound when all writes take 700ms", r.duties.Commit, 3700*ms)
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
		t.Run(name, func(t *testing.T) {
			r := newRig(3)
			r.elect(test.leader)
			test.fault(r)
			r.update(Disruption)
			expect.Equal(t, "the monitor requires progress of the 3 servers", r.duties.Judged, test.want)
		})
	}
}

func TestFaultsRestartTheBoundsAndElectionsDoNot(t *testing.T) {
	r := newRig(3)
	r.update(Disruption)
	faultAt := r.sim.Now()
	r.wait(time.Second)
	r.elect(2)
	expect.Equal(t, "start of the cluster's bound after a fault at 10s and an election at 11s", r.duties.From, faultAt)
	expect.Equal(t, "start of the client's bound after a fault at 10s and an election at 11s", r.access.From, faultAt)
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
		t.Errorf("S3's catch-up bound during its 1s write: got %v, want more than %v", r.duties.KeepUp[2], Bound)
	}
	r.wait(time.Second)
	expect.Equal(t, "the end of S2's normal write triggers a monitor update", r.monitor.Written(2), false)
	expect.Equal(t, "the end of S3's slow write triggers a monitor update", r.monitor.Written(3), true)
	r.update(noFault)
	expect.Equal(t, "S3's catch-up bound after the write", r.duties.KeepUp[2], Bound)
}

func TestProgressStaysRequiredIfAnIrreplaceableLeaderStepsDownWithoutAFault(t *testing.T) {
	for name, fault := range map[string]Fault{"step-down without a fault": noFault, "step-down after a disruption": Disruption} {
		t.Run(name, func(t *testing.T) {
			r := newRig(3)
			r.elect(1)
			r.wait(time.Second)
			r.crash(3)
			r.setDisks(700*ms, 2)
			r.update(Degradation)
			r.Leader = raft.None
			r.update(fault)
			expect.Equal(t, "progress is required with S3 down and S2's disk slow", r.duties.Judged, fault == noFault)
		})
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
		t.Run(want, func(t *testing.T) {
			r := newRig(3)
			fault(r)
			r.update(Disruption)
			expect.Equal(t, "the client's time bound (0s is none)", r.access.Bound, 0)
			expect.Contains(t, "the client's obstacle", r.access.Obstacle, want)
		})
	}
}

// S1 reaches all other servers, and each bit of cuts removes one of the six links among them.
func TestObstacleOfAHubNamesTheMissingLinks(t *testing.T) {
	links := [][2]netsim.NodeID{{2, 3}, {2, 4}, {2, 5}, {3, 4}, {3, 5}, {4, 5}}
	const allLinks, linksWithoutS5 = 0b111111, 0b001011
	for cuts := range allLinks + 1 {
		r := newRig(5)
		var cutLinks [][2]netsim.NodeID
		for i, link := range links {
			if cuts>>i&1 == 1 {
				r.cut(link[0], link[1])
				cutLinks = append(cutLinks, link)
			}
		}
		expectObstacle := func(when, obstacle string, want bool) {
			t.Helper()
			r.update(Disruption)
			switch got := r.access.Obstacle; {
			case want && got != obstacle:
				t.Errorf("links %v cut, %s: the obstacle is %q, want %q", cutLinks, when, got, obstacle)
			case !want && got == obstacle:
				t.Errorf("links %v cut, %s: the obstacle is %q, but S1 and two others are still fully linked", cutLinks, when, got)
			}
		}
		expectObstacle("all servers up", "no majority has links between all its members", cuts == allLinks)

		r.crash(5)
		expectObstacle("S5 down", "no healthy majority has links between all its members", cuts&linksWithoutS5 == linksWithoutS5)
	}
}

func TestRepeatedChunksDoNotCountAsCongestion(t *testing.T) {
	for name, repeated := range map[string]bool{"10 different chunks": false, "the same chunk 10 times": true} {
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
			t.Errorf("after sending %s over a slow link: Congested() = %t, want %t", name, got, !repeated)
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
	expect.Equal(t, "catch-up bound of S2, whose link was never slow", r.duties.KeepUp[1], Bound)
	if r.duties.KeepUp[2] < 5*time.Second {
		t.Errorf("S3's catch-up bound behind the 5s message: got %v, want at least %v", r.duties.KeepUp[2], 5*time.Second)
	}
	needsUpdate := func() bool { return r.monitor.Congested(r.sim, r.Config.Timing, 1, 2) }
	r.wait(4 * time.Second)
	expect.Equal(t, "a monitor update is needed before the slow message arrives", needsUpdate(), false)
	r.wait(time.Second)
	expect.Equal(t, "a monitor update is needed once the slow message has arrived", needsUpdate(), true)
	r.update(Congestion)
	expect.Equal(t, "S3's catch-up bound after the slow message", r.duties.KeepUp[2], Bound)
	expect.Equal(t, "a second monitor update is needed after the slow message", needsUpdate(), false)
}

func TestEndingSuggestsTimeoutsThatFit(t *testing.T) {
	r := newRig(5)
	r.changeNetwork(func(n *netsim.Network) { n.Latency.Max = 200 * ms })
	r.update(Disruption)
	e := r.monitor.Ending(&r.Cluster, 0)
	expect.Equal(t, "Ending.Healed with a latency of up to 200ms", e.Healed, true)
	if !strings.HasSuffix(e.Slow, "election 810ms..1.62s") {
		t.Errorf("with a latency of up to 200ms: got the advice %q, want it to end in \"election 810ms..1.62s\"", e.Slow)
	}
	r.Config.Timing.ElectionMin = 810 * ms
	r.Config.Timing.ElectionMax = 1620 * ms
	expect.Equal(t, "advice with the suggested timeouts", r.monitor.Ending(&r.Cluster, 0).Slow, "")
}

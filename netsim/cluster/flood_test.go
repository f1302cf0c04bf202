package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// TestANodeThatFloodsTheNetworkIsStopped uses a node that replies to each message with two. Without
// a limit, the run would use up the memory.
func TestANodeThatFloodsTheNetworkIsStopped(t *testing.T) {
	slow.Test(t, "flooded the network")
	// A node may delay its messages until a save is durable.
	for name, held := range map[string]bool{"at once": false, "behind a save": true} {
		t.Run(name, func(t *testing.T) { floods(t, held) })
	}
}

func floods(t *testing.T, held bool) {
	var saved [3]raft.SaveSeq
	s := openCode(t, puppets(func(id raft.ID, ev raft.Event, out *raft.Effects) {
		switch ev := ev.(type) {
		case *raft.Start:
			if id == 1 {
				out.Send(2, 0, &raft.TimeoutNow{Term: 1})
			}
		case *raft.Deliver:
			var after raft.SaveSeq
			if held {
				saved[id]++
				after = saved[id]
				out.Saves = append(out.Saves, raft.Save{Seq: after})
			}
			out.Send(ev.From, after, ev.Msg)
			out.Send(ev.From, after, ev.Msg)
		}
	}), config(nil), cluster.Options{Trace: -1})
	end := netsim.Time(time.Second)
	for !s.AdvanceTo(end) {
	}
	verdict := s.Final()
	if len(verdict.Violations) != 2 {
		t.Fatalf("got the violations %+v, want one for each of the two flooding nodes", verdict.Violations)
	}
	for i, v := range verdict.Violations {
		expect.Equal(t, fmt.Sprintf("violation %d: property", i), v.Property, check.Contract)
		expect.Contains(t, fmt.Sprintf("violation %d: text", i), v.Text, "flooded the network")
		if want := fmt.Sprintf("in flight are TimeoutNow to S%d", 3-v.Server); !strings.HasSuffix(v.Text, want) {
			t.Errorf("violation %d: got %q, want it to end with %q", i, v.Text, want)
		}
	}
	if s.Events() > 3_000_000 {
		t.Errorf("events until the nodes were stopped: got %v, want at most %v", s.Events(), 3_000_000)
	}
}

// TestHighLatencyIsNotBlamedAsAFlood combines high latency, short timeouts and duplication. Any
// Raft then has many messages in flight.
func TestHighLatencyIsNotBlamedAsAFlood(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	s := open(t, config(func(cfg *script.Config) {
		cfg.Servers, cfg.Clients, cfg.For = 25, 3, 250*time.Millisecond
		cfg.Timing.ElectionMin, cfg.Timing.ElectionMax, cfg.Timing.Heartbeat = time.Millisecond, 2*time.Millisecond, 500*time.Microsecond
		cfg.Latency = netsim.Range{Min: 5 * time.Second, Max: 5 * time.Second}
		cfg.Duplicate = netsim.Always
	}), cluster.Options{Trace: -1})
	for !s.AdvanceTo(netsim.Time(250 * time.Millisecond)) {
	}
	if n := s.Stats().Messages; n < 1<<17+1000 {
		t.Errorf("messages sent: got %v, want at least %v, enough to look like a flood", n, 1<<17+1000)
	}
	v := s.Final()
	expect.Equal(t, "Verdict.Safety of a correct Raft with 5 s latency", v.Safety, true)
	expect.Len(t, "violations of a correct Raft with 5 s latency", v.Violations, 0)
}

// TestAFullNetworkLosesMessages checks the limit on messages in flight, which bounds their memory.
func TestAFullNetworkLosesMessages(t *testing.T) {
	slow.Test(t, "fills the network")
	s := openCode(t, puppets(func(id raft.ID, ev raft.Event, out *raft.Effects) {
		switch ev.(type) {
		case *raft.Start, *raft.TimerFired:
			for to := range raft.ID(5) {
				for range 1000 {
					if to+1 != id {
						out.Send(to+1, 0, &raft.TimeoutNow{Term: 1})
					}
				}
			}
			out.Timers = append(out.Timers, raft.Timer{Min: 10 * time.Millisecond, Max: 10 * time.Millisecond})
		}
	}), config(func(cfg *script.Config) {
		cfg.Timing.Heartbeat = 10 * time.Millisecond
		cfg.Latency = netsim.Range{Min: time.Hour, Max: time.Hour}
	}), cluster.Options{Trace: -1})
	for !s.AdvanceTo(netsim.Time(time.Second)) {
	}
	if lost := s.Stats().Lost; lost < 900_000 {
		t.Errorf("messages lost to the limit on messages in flight: got %v, want at least %v", lost, 900_000)
	}
	v := s.Final()
	if len(v.Violations) > 0 {
		t.Errorf("got the violations %+v, want none", v.Violations)
	}
	expect.Equal(t, "verdict on progress with a full network", v.Progress, check.Unknown)
}

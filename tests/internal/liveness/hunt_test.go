package liveness

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
	"raftarium/tests/secondnode"
)

// lasting is the distance between the seeds of runs with lasting faults.
const lasting = 7

func implementations() map[string]cluster.Code {
	second := builtin.Code()
	second.Raft = secondnode.Implementation()
	return map[string]cluster.Code{
		"builtin": builtin.Code(),
		"second":  second,
		"reference": {
			Raft: node.Node(), Server: service.Server(), Client: service.Client(),
			Features: []raft.Feature{raft.NeedsSnapshots, raft.NeedsReads},
		},
	}
}

// The faulty machines below are never cloned.

// ignoresFullDisk hides a full disk from the leader's quorum check, or from the followers.
type ignoresFullDisk struct {
	raft.Machine
	leader bool
}

func (m ignoresFullDisk) Step(ev raft.Event, out *raft.Effects) {
	switch ev := ev.(type) {
	case *raft.Start:
		if m.leader { // it would take the full disk for a hanging one
			ev.Without = append(slices.Clip(ev.Without), "yield-when-stalled")
		}
	case *raft.TimerFired:
		ev.DiskFull = ev.DiskFull && !m.leader
	case *raft.Deliver:
		ev.DiskFull = ev.DiskFull && m.leader
	}
	m.Machine.Step(ev, out)
}

func fullDiskCounts(leader bool) cluster.Code {
	code := builtin.Code()
	correct := code.Raft.New
	code.Raft.New = func() raft.Machine { return ignoresFullDisk{correct(), leader} }
	return code
}

// registersAgain makes each try of a registration open another session.
type registersAgain struct{ kv.Client }

func (c registersAgain) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	c.Client.Step(ev, out)
	for _, s := range out.Sends {
		if s.Req.Op.Kind == kv.Register {
			s.Req.Op.Value = strconv.Itoa(int(s.Req.Seq)) + "." + strconv.Itoa(int(s.Req.Try))
		}
	}
}

// trustsHints follows every hint, and asks the next server after a timeout.
type trustsHints struct {
	kv.Client
	servers, guess raft.ID
	chosen         raft.ID // by the correct client, which expects the reply from there
}

func (c *trustsHints) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		c.servers, c.guess = raft.ID(len(ev.Servers)), 1
	case *kv.ClientTimerFired:
		c.guess = c.guess%c.servers + 1
	case *kv.ClientDeliver:
		if ev.From = c.chosen; ev.Reply.Leader != raft.None {
			c.guess = ev.Reply.Leader
		}
	}
	c.Client.Step(ev, out)
	for i := range out.Sends {
		c.chosen, out.Sends[i].To = out.Sends[i].To, c.guess
	}
}

// dropsReplies never completes an operation.
type dropsReplies struct{ kv.Client }

func (c dropsReplies) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if _, reply := ev.(*kv.ClientDeliver); !reply {
		c.Client.Step(ev, out)
	}
}

func withClient(wrap func(kv.Client) kv.Client) cluster.Code {
	code := builtin.Code()
	correct := code.Client.New
	code.Client.New = func() kv.Client { return wrap(correct()) }
	return code
}

func TestDefaultHuntFindsStalls(t *testing.T) {
	slow.Test(t, "hunts for four faults")
	for name, code := range map[string]cluster.Code{
		"stale hint":            withClient(func(c kv.Client) kv.Client { return &trustsHints{Client: c} }),
		"repeated registration": withClient(func(c kv.Client) kv.Client { return registersAgain{c} }),
		"leader cannot write":   fullDiskCounts(true),
		"follower cannot write": fullDiskCounts(false),
	} {
		t.Run(name, func(t *testing.T) {
			for seed := uint64(lasting); seed <= 1000; seed += lasting {
				sc := hunt.Scenario(hunt.Default(code), seed)
				v := play(t, code, sc).Final()
				if v.OK() {
					continue
				}
				t.Logf("seed %d: %s", seed, v.Violations[0].Text)
				expect.Equal(t, "seed "+strconv.FormatUint(seed, 10)+": the first violated property", v.Violations[0].Property, check.Progress)
				if correct := play(t, builtin.Code(), sc).Final(); !correct.OK() {
					t.Errorf("seed %d with correct code: got %s, want no violation", seed, summary(correct))
				}
				return
			}
			t.Errorf("the faulty code passes every %dth seed up to 1000 (those with lasting faults), want a violation of progress", lasting)
		})
	}
}

// Default timeouts on these slow links would stall correct code too.
func TestCorrectCodePassesTheReducedRunOfAStall(t *testing.T) {
	slow.Test(t, "reduces a run")
	code := withClient(func(c kv.Client) kv.Client { return registersAgain{c} })
	sc := parse(t, "servers 2\nclients 1\nsessions 1\nlatency 400ms..500ms\nelection 3s..6s\nfor 100s")
	small, err := hunt.Minimize(code, sc, check.Progress, hunt.DefaultEffort, nil)
	if err != nil {
		t.Fatalf("reducing the stalled run: %v", err)
	}
	if v := play(t, builtin.Code(), small.Scenario).Final(); !v.OK() {
		t.Errorf("correct code got %s, want no violation in the reduced run:\n%s", summary(v), textOf(t, small.Scenario))
	}
}

func TestCorrectCodePassesLastingFaults(t *testing.T) {
	slow.Test(t, "hunts many seeds")
	for name, code := range implementations() {
		t.Run(name, func(t *testing.T) {
			for i := range uint64(5) {
				t.Run(fmt.Sprint("seed ", (i+1)*lasting), func(t *testing.T) {
					sc := hunt.Scenario(hunt.Default(code), (i+1)*lasting)
					if v := play(t, code, sc).Final(); !v.OK() {
						t.Errorf("got %s, want no violation", summary(v))
					}
				})
			}
		})
	}
}

// The settings must stay within the judge's conditions, and the run must outlast its bound.
func TestRunsWithLastingFaultsAreJudged(t *testing.T) {
	code := withClient(func(c kv.Client) kv.Client { return dropsReplies{c} })
	o := hunt.Default(code)
	for i := range slow.Count(9, 90) {
		o.Servers = 1 + i%9
		t.Run(fmt.Sprintf("%d servers, seed %d", o.Servers, (i+1)*lasting), func(t *testing.T) {
			sc := hunt.Scenario(o, uint64(i+1)*lasting)
			// The clients start after the last fault.
			last := sc.Steps[len(sc.Steps)-1]
			last.Action, sc.Config.Workload = script.Load{Workload: script.Mixed}, script.NoWorkload
			sc.Steps = append(sc.Steps, last)
			if v := play(t, code, sc).Final(); v.Progress != check.No {
				t.Errorf("got %s, want a violation of progress, since the clients drop all replies", summary(v))
			}
		})
	}
}

func TestAStaleLeaderCausesNoViolation(t *testing.T) {
	for _, name := range []string{"slow-repair-beside-a-stale-leader.txt", "heartbeats-after-a-crash.txt"} {
		t.Run(name, func(t *testing.T) {
			if v := play(t, builtin.Code(), load(t, "bounds/"+name)).Final(); !v.OK() {
				t.Errorf("got %s, want no violation", summary(v))
			}
		})
	}
}

// In this run, a leader needs a follower with writes of 4 s, and yields to a majority with quick disks.
func TestASuccessorDoesNotInheritTheWaitForASlowDisk(t *testing.T) {
	code := builtin.Code()
	if v := play(t, code, hunt.Scenario(hunt.Default(code), 2028052)).Final(); !v.OK() {
		t.Errorf("hunt seed 2028052, where the leader yields to a majority with quick disks: got %s, want no violation", summary(v))
	}
}

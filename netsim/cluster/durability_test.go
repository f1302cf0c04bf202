package cluster_test

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func ms(n int) netsim.Time { return netsim.Time(n) * netsim.Time(time.Millisecond) }

// slowDisk has links of 1 ms, disks of 5 ms and no clients.
func slowDisk(c *script.Config) {
	c.Servers, c.Clients, c.Workload = 2, 0, script.NoWorkload
	c.Latency = netsim.Exactly(time.Millisecond)
	c.Disk = 5 * time.Millisecond
}

// restartOfS1 returns S1's second Start event.
func restartOfS1(t *testing.T, logs map[raft.ID]*seen) raft.Start {
	t.Helper()
	if n := len(logs[1].starts); n < 2 {
		t.Fatalf("S1 got %d Start events, want a second one for its restart", n)
	}
	return logs[1].starts[1]
}

// wantReceived checks which of writer's messages have reached S2.
func wantReceived(t *testing.T, logs map[raft.ID]*seen, when string, want ...raft.Term) {
	t.Helper()
	expect.DeepEqual(t, "messages received by S2 "+when+" (message n waits for save n, and 100 for none)", logs[2].got, want)
}

// seen records the events that a puppet received.
type seen struct {
	starts []raft.Start
	saved  []raft.SaveSeq
	got    []raft.Term // of messages
}

// writer makes S1 save at its start and send something before, with and after it.
func writer(saves int, logs map[raft.ID]*seen) cluster.Code {
	return puppets(func(id raft.ID, ev raft.Event, out *raft.Effects) {
		if logs[id] == nil {
			logs[id] = &seen{}
		}
		l := logs[id]
		switch ev := ev.(type) {
		case *raft.Start:
			l.starts = append(l.starts, *ev)
			if id != 1 {
				return
			}
			out.SendRequestVoteReply(2, 0, raft.RequestVoteReply{Term: 100})
			for i := 1; i <= saves; i++ {
				n := raft.Index(i)
				out.Saves = append(out.Saves, raft.Save{
					Seq: raft.SaveSeq(i), State: raft.HardState{Term: raft.Term(i)}, From: n, Entries: []raft.Entry{{Term: 1, Index: n}},
				})
				out.SendRequestVoteReply(2, raft.SaveSeq(i), raft.RequestVoteReply{Term: raft.Term(i)})
			}
		case *raft.Saved:
			l.saved = append(l.saved, ev.Seq)
		case *raft.Deliver:
			l.got = append(l.got, ev.Msg.MessageTerm())
		}
	})
}

func TestMessageIsSentOnlyWhenItsSaveIsDurable(t *testing.T) {
	logs := map[raft.ID]*seen{}
	s := openCode(t, writer(1, logs), config(slowDisk), cluster.Options{})
	pass(s, 5)
	wantReceived(t, logs, "as the 5 ms write ends", 100)
	expect.DeepEqual(t, "saves confirmed to S1 after 5 ms", logs[1].saved, []raft.SaveSeq{1})
	pass(s, 6)
	wantReceived(t, logs, "1 ms after the write", 100, 1)
}

func TestQueuedSavesShareOneWrite(t *testing.T) {
	logs := map[raft.ID]*seen{}
	s := openCode(t, writer(3, logs), config(slowDisk), cluster.Options{})
	pass(s, 9)
	expect.DeepEqual(t, "saves confirmed to S1 during the second write", logs[1].saved, []raft.SaveSeq{1})
	pass(s, 11)
	expect.DeepEqual(t, "saves confirmed to S1 after the second write", logs[1].saved, []raft.SaveSeq{1, 3})
	wantReceived(t, logs, "after the second write", 100, 1, 2, 3)
}

func TestCrashLosesPendingSavesAndTheirEffects(t *testing.T) {
	logs := map[raft.ID]*seen{}
	s := openCode(t, writer(3, logs), config(slowDisk), cluster.Options{})
	pass(s, 7) // one of three saves is durable
	do(t, s, "crash s1")
	pass(s, 30)
	wantReceived(t, logs, "after S1 crashed with only save 1 durable", 100, 1)
	do(t, s, "restart s1")
	pass(s, 31)
	st := restartOfS1(t, logs)
	expect.Equal(t, "S1's term at the restart", st.State.Term, 1)
	expect.Equal(t, "S1's entries at the restart", len(st.Log), 1)
	// After a restart, saves are numbered from 1 again, and no earlier save is pending.
	pass(s, 60)
	wantReceived(t, logs, "after S1 restarted and repeated its saves", 100, 1, 100, 1, 2, 3)
	var v cluster.View
	s.View(&v)
	expect.Equal(t, "S1's failure", v.Servers[0].Failed, "")
	expect.Equal(t, "S1's durable index", v.Servers[0].Durable, 3)
}

func TestPausedServerLearnsOfSavesOnResume(t *testing.T) {
	logs := map[raft.ID]*seen{}
	s := openCode(t, writer(3, logs), config(slowDisk), cluster.Options{})
	pass(s, 1)
	do(t, s, "pause s1")
	pass(s, 20)
	expect.Len(t, "saves confirmed to the paused S1", logs[1].saved, 0)
	wantReceived(t, logs, "during S1's pause", 100)
	other := s.Clone()
	do(t, s, "resume s1")
	pass(s, 21)
	expect.DeepEqual(t, "saves confirmed to the resumed S1", logs[1].saved, []raft.SaveSeq{3})
	wantReceived(t, logs, "after S1's pause", 100, 1, 2, 3)
	// If it crashes instead, it restarts with all completed writes.
	do(t, other, "crash s1", "restart s1")
	st := restartOfS1(t, logs)
	expect.Equal(t, "S1's term at the restart", st.State.Term, 3)
	expect.Equal(t, "S1's entries at the restart", len(st.Log), 3)
	var v cluster.View
	other.View(&v)
	expect.Equal(t, "S1 is paused after a crash and restart", v.Servers[0].Paused, false)
}

func TestMessagesSentBeforeACrashStillArrive(t *testing.T) {
	logs := map[raft.ID]*seen{}
	s := openCode(t, writer(1, logs), config(slowDisk), cluster.Options{})
	do(t, s, "crash s1", "crash s2", "restart s2")
	pass(s, 1)
	wantReceived(t, logs, "after S1 crashed during its first write", 100)
}

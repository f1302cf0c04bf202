package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// behindSnapshot returns a cluster with leader S1 in which S5 has just restarted. The others have
// compacted the entries that S5 lacks.
func behindSnapshot(t *testing.T) *cluster.Session {
	t.Helper()
	s := open(t, config(func(c *script.Config) {
		c.Clients, c.Workload, c.Snapshot = 1, script.NoWorkload, 400
		c.Latency = netsim.Exactly(5 * time.Millisecond)
	}), cluster.Options{Narrate: true, VerifyMessages: true})
	do(t, s, "timeout s1")
	pass(s, 300)
	do(t, s, "crash s5")
	for i := range 40 {
		do(t, s, fmt.Sprintf("put c1 k%d value-%d", i%20, i))
	}
	pass(s, 2500)
	do(t, s, "restart s5")
	return s
}

func TestSnapshotInFlightIsNarratedAndShown(t *testing.T) {
	s := behindSnapshot(t)
	var v cluster.View
	var chunk cluster.MessageView
	for end := s.Now() + netTime(2*time.Second); chunk.Payload == nil && s.Now() < end; {
		s.Step()
		s.View(&v)
		for _, m := range v.InFlight {
			if _, ok := m.Payload.(*raft.InstallSnapshot); ok && v.Servers[4].Raft.Have > 0 {
				chunk = m
			}
		}
	}
	if chunk.Payload == nil {
		t.Fatal("for 2 s, no snapshot chunk was in flight while S5 held an earlier one, want a transfer in several chunks")
	}
	m := chunk.Payload.(*raft.InstallSnapshot)
	expect.Contains(t, "the chunk's description", cluster.DescribeMessage(m), "chunk ", fmt.Sprintf("snapshot up to %d", m.LastIndex))
	var from *raft.PeerStatus
	for i := range v.Leader().Raft.Peers {
		if p := &v.Leader().Raft.Peers[i]; p.ID == 5 {
			from = p
		}
	}
	if from == nil {
		t.Fatalf("the leader's peers are %+v, want S5 among them", v.Leader().Raft.Peers)
	}
	late := &v.Servers[4].Raft
	expect.Equal(t, "S5's state at the leader", from.State, raft.PeerSnapshot)
	expect.Equal(t, "index of the snapshot being sent", from.Snapshot.Index, m.LastIndex)
	expect.Equal(t, "index of the snapshot being received", late.Incoming.Index, m.LastIndex)
	if late.Have == 0 {
		t.Error("snapshot bytes that S5 has: got 0, want at least 1")
	}
	l := &v.Leader().Raft
	if l.Snapshot.Index == 0 {
		t.Error("the leader's snapshot index: got 0, want at least 1")
	}
	expect.Equal(t, "the leader's first index", l.First, l.Snapshot.Index+1)
	expect.Equal(t, "the leader's Entry(First-1), which is compacted", l.Entry(l.First-1), nil)
	if l.Last() < l.Commit {
		t.Errorf("the leader's last index: got %v, want at least its commit index %v", l.Last(), l.Commit)
	}
	s.Advance(2 * time.Second)
	s.View(&v)
	a, b := &v.Servers[0], &v.Servers[4]
	expect.Equal(t, "S5's applied index after the transfer, compared with S1's", b.Raft.Applied, a.Raft.Applied)
	expect.Equal(t, "S5's keys after the transfer, compared with S1's", fmt.Sprint(b.KV.Keys), fmt.Sprint(a.KV.Keys))
	expect.Equal(t, "S5's sessions after the transfer, compared with S1's", fmt.Sprint(b.KV.Sessions), fmt.Sprint(a.KV.Sessions))
	text, _ := told(s, 0)
	expect.Contains(t, "narration", text,
		"S1 compacts entries 1-", " into a snapshot of ",
		"S5 is too far behind: S1 sends it a snapshot up to entry ", ", chunk 1 of ",
		"S5 gets chunk 2 of ", "S5 gets the last chunk of the snapshot",
		"S5 installs a snapshot of entries 1-",
	)
	wantNoViolation(t, s.Final())
}

func TestServerRestartsFromItsSnapshot(t *testing.T) {
	s := behindSnapshot(t)
	do(t, s, "crash s2")
	var v cluster.View
	s.View(&v)
	down := v.Servers[1]
	if down.Raft.Snapshot.Index == 0 {
		t.Error("the crashed S2's snapshot index: got 0, want at least 1")
	}
	expect.Equal(t, "the crashed S2's first index", down.Raft.First, down.Raft.Snapshot.Index+1)
	expect.Equal(t, "the crashed S2's durable index", down.Durable, down.Raft.Last())
	index := down.Raft.Snapshot.Index
	do(t, s, "restart s2")
	s.View(&v)
	up := &v.Servers[1]
	expect.Equal(t, "the restarted S2's applied index, compared with its snapshot's", up.KV.Applied, index)
	if len(up.KV.Keys) == 0 {
		t.Error("the restarted S2's keys: got 0, want at least 1")
	}
	text, _ := told(s, 0)
	expect.Contains(t, "narration", text, fmt.Sprintf("S2 starts from its snapshot, which covers entries 1-%d", index))
	s.Advance(time.Second)
	wantNoViolation(t, s.Final())
}

// badSaves requests an invalid save after its log is compacted.
type badSaves struct {
	raft.Machine
	save raft.Save
}

func (m *badSaves) Step(ev raft.Event, out *raft.Effects) {
	m.Machine.Step(ev, out)
	if _, ok := ev.(*raft.Compact); ok && len(out.Saves) > 0 {
		seq := out.Saves[len(out.Saves)-1].Seq
		bad := m.save
		bad.Seq, bad.State = seq+1, out.Saves[0].State
		out.Saves = append(out.Saves, bad)
	}
}

func (m *badSaves) Clone() raft.Machine { return &badSaves{Machine: m.Machine.Clone(), save: m.save} }

func TestASnapshotThatCannotBeSavedStopsTheServer(t *testing.T) {
	for want, save := range map[string]raft.Save{
		"snapshot at index 0":               {Snapshot: &raft.Snapshot{}},
		"leaves a gap in its log":           {Snapshot: &raft.Snapshot{Index: 1}},
		"its snapshot covers the log up to": {From: 2},
		"but its log ends at":               {From: 900},
	} {
		t.Run(want, func(t *testing.T) {
			code := ours()
			node := code.Raft.New
			code.Raft.New = func() raft.Machine { return &badSaves{Machine: node(), save: save} }
			s, err := cluster.Open(code, &script.Scenario{Config: config(func(c *script.Config) { c.Snapshot = 200 })}, cluster.Options{})
			if err != nil {
				t.Fatalf("opening the run: %v", err)
			}
			s.Advance(3 * time.Second)
			vs := s.Judge().Violations()
			if len(vs) == 0 {
				t.Fatal("got no violation, want a contract violation for the invalid Save")
			}
			expect.Equal(t, "violated property", vs[0].Property, check.Contract)
			expect.Contains(t, "the violation", vs[0].Text, want)
		})
	}
}

// S3 falls behind with a fully compacted log, while S1 and S2 commit one more entry.
func TestNarrationPutsCompactionAfterTheCommitAndCountsCompactedEntries(t *testing.T) {
	s := open(t, config(func(c *script.Config) {
		c.Servers, c.Clients, c.Workload, c.Snapshot = 3, 1, script.NoWorkload, 100
		c.Latency = netsim.Exactly(5 * time.Millisecond)
	}), cluster.Options{Narrate: true})
	do(t, s, "timeout s1")
	pass(s, 300)
	do(t, s, "append c1 x "+strings.Repeat("a", 120))
	pass(s, 450)
	text, _ := told(s, 0)
	wantInOrder(t, text, "S1 commits entry 2:", "S1 compacts entries 1-2 into")
	do(t, s, "isolate s3")
	do(t, s, "append c1 x b")
	pass(s, 750)
	do(t, s, "crash s1")
	do(t, s, "crash s2")
	do(t, s, "restart s2")
	pass(s, 905) // a restarted server ignores vote requests for the minimum election timeout
	do(t, s, "heal")
	do(t, s, "timeout s3")
	pass(s, 930)
	text, _ = told(s, 0)
	expect.Contains(t, "narration of a vote request from S3, whose log is all compacted", text, "both logs end in term 1, but its own is longer (3 > 2)")
}

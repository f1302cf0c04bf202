//go:build linux || darwin

package live_test

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/record"
	"raftarium/kv/live/replay"
	"raftarium/kv/server"
	"raftarium/raft"
	"raftarium/raft/core"
)

var kills = flag.Int("kills", 12, "number of processes to kill in TestKillsKeepTheHistoryLinearizable")

func TestKillsKeepTheHistoryLinearizable(t *testing.T) {
	slow.Test(t, "kills, pauses, partitions and replaces processes")
	c := newCluster(t)
	c.start(founders...)
	h := livetest.Run(t, 8, c.do)
	killed, rounds := 0, 0
	kill := func(ids ...raft.ID) {
		c.kill(ids...)
		killed += len(ids)
	}
	// Large values cause snapshots, so that kills also hit their writes and transfers.
	grow := func() {
		for range 4 {
			livetest.NoError(t, "writing a large value to cause a snapshot", c.Put(livetest.Context(t), "ballast", strings.Repeat("b", 1<<19)))
		}
	}
	for ; killed < *kills; rounds++ {
		if c.rate.Store(100e6); rounds%7 == 3 {
			c.rate.Store(10e6)
		}
		h.AwaitWrites(t, 20)
		at := slices.Index(c.members, c.leader())
		if rand.N(3) == 0 {
			at = rand.N(3)
		}
		victim, other := c.members[at], c.members[(at+1)%3]
		t.Logf("round %d, victim %v: %s", rounds, victim, []string{"kill during recovery", "kill all", "pause", "partition", "kill two", "replace"}[rounds%6])
		switch rounds % 6 {
		case 0:
			kill(victim)
			grow()
			c.start(victim)
			time.Sleep(rand.N(100 * time.Millisecond))
			kill(victim) // during its recovery
			c.start(victim)
		case 1:
			grow()
			kill(c.members...)
			c.start(c.members...)
		case 2:
			livetest.NoError(t, fmt.Sprintf("pausing %v", victim), c.servers[victim].cmd.Process.Signal(syscall.SIGSTOP))
			h.AwaitWrites(t, 20)
			kill(other)
			livetest.NoError(t, fmt.Sprintf("resuming %v", victim), c.servers[victim].cmd.Process.Signal(syscall.SIGCONT))
			c.start(other)
		case 3:
			isolate := func(out, in bool) {
				for i := range c.members {
					c.cut[at][i].Store(out)
					c.cut[i][at].Store(in)
				}
			}
			directions := rand.N(3)
			isolate(directions != 0, directions != 1)
			h.AwaitWrites(t, 20)
			kill(other)
			isolate(false, false)
			c.start(other)
		case 4:
			kill(victim, other)
			c.start(victim, other)
		case 5:
			kill(victim)
			c.replace(victim)
		}
	}
	h.AwaitWrites(t, 20)
	t.Logf("%d kills in %d rounds, %d replacements, %d snapshots", killed, rounds, len(c.servers)-3, strings.Count(c.log.String(), "wrote a snapshot"))
	livetest.NoError(t, "checking the clients' history", h.Check(t))
}

func (c *cluster) wantStop(id raft.ID, message string) {
	c.t.Helper()
	if status := c.wait(id); status != 1 {
		c.t.Fatalf("%v ended with exit status %d, want 1 for the error %q", id, status, message)
	}
	if !strings.Contains(c.log.String(), message) {
		c.t.Fatalf("%v ended, but the servers' log lacks the wanted error %q", id, message)
	}
}

func TestFullDisksStopServersAndLoseNothing(t *testing.T) {
	slow.Test(t, "fills the disks of processes")
	c := newCluster(t)
	c.servers[1].FileLimit, c.servers[2].FileLimit = 64<<10, 128<<10
	c.start(founders...)
	h := livetest.Run(t, 8, c.do)
	for _, id := range founders[:2] {
		c.wantStop(id, "cannot write to the data folder "+c.servers[id].Config.Data)
		c.servers[id].FileLimit = 0
	}
	c.kill(3) // the data must come from the disks that were full
	c.start(1, 2)
	h.AwaitWrites(t, 20)
	livetest.NoError(t, "checking the clients' history", h.Check(t))
}

func TestDamagedServerIsRefusedAndReplaced(t *testing.T) {
	slow.Test(t, "replaces a process")
	c, ctx := newCluster(t), livetest.Context(t)
	c.start(founders...)
	c.leader()
	livetest.Await(t, "all three servers to join", func() bool { return strings.Count(c.log.String(), "joined server") == 3 })
	c.kill(2)
	livetest.NoError(t, "writing k while s2 is down", c.Put(ctx, "k", "precious")) // so s3 has it
	c.kill(3)
	c.start(2)
	h := livetest.Run(t, 4, c.do)

	path := filepath.Join(c.servers[3].Config.Data, "raft.db")
	db, err := os.ReadFile(path)
	livetest.NoError(t, "reading s3's database", err)
	livetest.NoError(t, "damaging s3's database", os.WriteFile(path, bytes.ReplaceAll(db, []byte("precious"), []byte("Precious")), 0o600))
	c.start(3)
	c.wantStop(3, "has a wrong checksum")

	livetest.NoError(t, "deleting s3's data folder", os.RemoveAll(c.servers[3].Config.Data))
	c.start(3)
	c.wantStop(3, "s3 joined the cluster with a different data folder")

	livetest.NoError(t, "removing the damaged s3", c.RemoveMember(ctx, 3))
	address := c.add(4)
	for _, id := range founders[:2] {
		c.servers[4].Config.Cluster[id] = c.servers[id].Config.Cluster[id]
	}
	c.start(4)
	livetest.Await(t, "s4 to log the advice to run kv member add", func() bool { return strings.Contains(c.log.String(), "kv member add "+address) })
	if id, err := c.AddMember(ctx, address); id != 4 || err != nil {
		t.Fatalf("AddMember(%q) = %v, %v; want s4 and no error", address, id, err)
	}
	c.kill(1) // now each commit needs s4
	h.AwaitWrites(t, 20)
	livetest.NoError(t, "checking the clients' history", h.Check(t))
	if value, err := c.Get(ctx, "k"); value != "precious" {
		t.Fatalf("after s4 replaced the damaged s3, Get(k) = %q, %v; want \"precious\"", value, err)
	}
}

func TestRecordsOfKilledServersExplainEachMessage(t *testing.T) {
	slow.Test(t, "kills processes")
	c := newCluster(t)
	for _, p := range c.servers {
		p.Config.Record = true
	}
	c.start(founders...)
	h := livetest.Run(t, 4, c.do)
	h.AwaitWrites(t, 50)
	leader := c.leader()
	c.kill(leader)
	c.start(leader)
	h.AwaitWrites(t, 50)
	livetest.Await(t, "a commit on all three servers", func() bool {
		s := c.Status(t.Context())
		return len(s) == 3 && min(s[0].Commit, s[1].Commit, s[2].Commit) > 0
	})
	c.kill(founders...)

	run, err := replay.Merge(t.Context(), c.servers[1].Config.Data, c.servers[2].Config.Data, c.servers[3].Config.Data)
	livetest.NoError(t, "merging the records", err)
	if !run.Verdict.OK() {
		t.Errorf("the replay's verdict is %+v, want every check to pass", run.Verdict)
	}
	if len(run.Gaps) > 0 {
		t.Errorf("the replay has the gaps %q, want none", run.Gaps)
	}
	expect.Equal(t, "replayed processes (three servers and one restart)", run.Processes, 4)
	if run.Operations < 100 {
		t.Errorf("replayed %v operations, want at least 100", run.Operations)
	}

	type message struct {
		from, to raft.ID
		time     int64
		bytes    string
	}
	sent, delivered := map[message]bool{}, []message{}
	for id, p := range c.servers {
		paths, err := record.Files(p.Config.Data)
		livetest.NoError(t, fmt.Sprintf("listing %v's records", id), err)
		for _, path := range paths {
			b, err := os.ReadFile(path)
			livetest.NoError(t, "reading a record file", err)
			r, err := record.NewReader(bytes.NewReader(b), core.New(), server.New())
			livetest.NoError(t, fmt.Sprintf("opening %s", path), err)
			var last int64
			for s, err := r.Next(); err != io.EOF; s, err = r.Next() {
				if err != nil {
					t.Fatalf("reading %s after time %v: %v", path, last, err)
				}
				if s.Event == nil {
					continue
				}
				for _, send := range s.Effects.Sends {
					sent[message{id, send.To, s.Time, string(send.Msg.AppendTo(nil))}] = true
				}
				if d, ok := s.Event.(*raft.Deliver); ok {
					delivered = append(delivered, message{d.From, id, s.Sent, string(d.Msg.AppendTo(nil))})
				}
				if s.Time <= last { // otherwise a time would not identify a step
					t.Fatalf("%v: the step for a %T has the timestamp %v, want it later than the previous step's, %v", path, s.Event, s.Time, last)
				}
				last = s.Time
			}
			expect.Equal(t, path+": how a killed server's record ends (0 cut off, 1 stopped, 2 full)", r.End, record.Cut)
			expect.Equal(t, path+": the recorded server ID", r.Server, id)
		}
	}
	if len(delivered) < 20 {
		t.Fatalf("the records have %v delivered messages, want at least 20", len(delivered))
	}
	for _, m := range delivered {
		if !sent[m] {
			t.Fatalf("%v recorded the delivery of the message %#x, sent at timestamp %v; want that send in %v's records", m.to, m.bytes, m.time, m.from)
		}
	}
}

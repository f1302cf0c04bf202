package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func TestTornWriteKeepsOnlyWholeRecords(t *testing.T) {
	// S1 requests four saves. The disk writes the first alone and the others together. A crash
	// tears the second write.
	got := map[int]int{}
	for seed := range uint64(60) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			logs := map[raft.ID]*seen{}
			cfg := config(slowDisk)
			cfg.Seed = seed
			s := openCode(t, writer(4, logs), cfg, cluster.Options{Narrate: true})
			pass(s, 7)
			do(t, s, "tear s1")
			// No message depends on the torn write, whichever part of it is on disk.
			pass(s, 30)
			wantReceived(t, logs, "after the write of saves 2 to 4 was torn", 100, 1)
			do(t, s, "restart s1")
			start := restartOfS1(t, logs)
			n := len(start.Log)
			got[n]++
			if n < 1 || n > 4 {
				t.Fatalf("S1 restarts with %d entries, want 1 to 4", n)
			}
			if start.State.Term != raft.Term(n) {
				t.Fatalf("S1 restarts with %d entries in term %d, want term %[1]d, which was saved with the last entry", n, start.State.Term)
			}
			want := fmt.Sprintf("S1's last disk write is torn: of 3 records, %s intact, and the next is dropped because its checksum is wrong", words.Plural(n-1, "is", "are"))
			if n == 4 {
				want = "S1's disk completed its write, but S1 crashed before the confirmation"
			}
			expect.Contains(t, "narration", text(s, 0), want, "S1 crashes during a write")
		})
	}
	if subtests.Filtered() {
		return
	}
	for n := 1; n <= 4; n++ {
		if got[n] == 0 {
			t.Errorf("no tear left %d entries, want at least one; the runs by entries left are %v", n, got)
		}
	}
}

func TestATearOfAnIdleDiskIsACrash(t *testing.T) {
	logs := map[raft.ID]*seen{}
	s := openCode(t, writer(1, logs), config(slowDisk), cluster.Options{Narrate: true})
	pass(s, 20)
	do(t, s, "tear s1")
	expect.Contains(t, "narration", text(s, 0), "S1's disk was not writing, so nothing is torn")
	wantRefusal(t, s, "tear s1", "s1 is already down")
	do(t, s, "restart s1")
	expect.Len(t, "S1's entries at the restart", restartOfS1(t, logs).Log, 1)
}

// wantRefusal checks that an action is refused and why.
func wantRefusal(t *testing.T, s *cluster.Session, line, why string) {
	t.Helper()
	if _, err := s.Do(line); err == nil || !strings.Contains(err.Error(), why) {
		t.Errorf("action %q: got the error %v, want one containing %q", line, err, why)
	}
}

func TestFullDiskDelaysWritesUntilItIsFreed(t *testing.T) {
	logs := map[raft.ID]*seen{}
	s := openCode(t, writer(2, logs), config(slowDisk), cluster.Options{Narrate: true})
	pass(s, 1)
	do(t, s, "fill s1")
	wantRefusal(t, s, "fill s1", "s1 already has a full disk")
	pass(s, 500)
	expect.Equal(t, "writes finished while the disk is full", len(logs[1].saved), 1)
	c := s.Clone()
	for _, s := range []*cluster.Session{c, s} {
		do(t, s, "free all")
		wantRefusal(t, s, "free s1", "s1 does not have a full disk")
	}
	before := len(logs[1].saved)
	pass(s, 510)
	expect.Equal(t, "writes finished after the disk was freed", len(logs[1].saved), before+1)
}

func TestProgressIsRequiredOnlyIfDisksAndClocksAllowIt(t *testing.T) {
	cfg := config(func(c *script.Config) { c.Servers, c.For = 3, 5*time.Second })
	for line, due := range map[string]bool{
		"fill s1 s2":     false,
		"disk s1 200ms":  false,
		"clock s2 -70%":  false,
		"clock s2 +200%": false,
		"disk s3 5ms":    true,
		"clock all +5%":  true,
		"crash s3":       true,
	} {
		t.Run(line, func(t *testing.T) {
			// The vote is split and no candidate retries. The judge reports a stall if progress is
			// required.
			s := open(t, cfg, cluster.Options{})
			do(t, s, "without retry-election pre-vote", line, "timeout s1 s2")
			if line != "crash s3" {
				do(t, s, "timeout s3")
			}
			pass(s, 5000)
			// The final verdict always counts the stall. During the run, disks and clocks may excuse
			// it.
			progress := s.Judge().Quick().Progress
			expect.Equal(t, fmt.Sprintf("a lasting split vote is reported as a stall (progress: %s)", progress), progress == check.No, due)
		})
	}
	// One server is cut off from a healthy majority and the clients. Progress is required, and the
	// cluster makes it.
	s := open(t, cfg, cluster.Options{})
	pass(s, 500)
	do(t, s, "partition s1 | s2 s3 c1 c2 c3 c4 c5")
	pass(s, 5000)
	if v := s.Final(); v.Progress != check.Yes {
		t.Errorf("with S1 cut off, progress is %s with the violations %+v, want yes", v.Progress, v.Violations)
	}
}

func TestDiskAndClockFaultsAreSafeAndHeal(t *testing.T) {
	for _, family := range []script.Fault{script.FaultDisk, script.FaultClock} {
		verbs := map[string]int{}
		for seed := range uint64(slow.Count(2, 6)) {
			t.Run(fmt.Sprintf("%s faults, seed %d", family, seed+1), func(t *testing.T) {
				cfg := config(func(c *script.Config) {
					c.Seed, c.Faults, c.For = seed+1, []script.Fault{family, script.FaultCrash}, 20*time.Second
				})
				s, v := run(t, cfg)
				wantNoViolation(t, v)
				expect.Equal(t, "verdict on progress", v.Progress, check.Yes)
				for _, st := range s.Scenario().Steps {
					verbs[st.Action.Verb()]++
				}
			})
		}
		for _, verb := range map[script.Fault][]string{script.FaultDisk: {"tear", "fill", "free", "disk"}, script.FaultClock: {"clock"}}[family] {
			if verbs[verb] == 0 && !subtests.Filtered() {
				t.Errorf("faults %s: want a %q action, got only %v", family, verb, verbs)
			}
		}
	}
}

func TestASlowDiskSlowsItsServerAlone(t *testing.T) {
	cfg := config(func(c *script.Config) { c.Latency = netsim.Exactly(time.Millisecond) })
	s := open(t, cfg, cluster.Options{})
	pass(s, 1000)
	second := func(until int) raft.Index {
		before := s.Stats().Committed
		pass(s, until)
		return s.Stats().Committed - before
	}
	usual := second(2000)
	do(t, s, "disk leader 30ms")
	// A leader need not wait for its own disk (dissertation, 10.2.1).
	if n := second(3000); n < usual*9/10 {
		t.Errorf("commits per second with a slow disk on the leader alone: got %d, want at least 90%% of the usual %d", n, usual)
	}
	do(t, s, "disk all 30ms")
	slow := second(4000)
	do(t, s, "disk 200us")
	n := second(5000)
	if slow == 0 || slow > usual/2 {
		t.Errorf("got %d commits per second with slow disks, want 1 to %d (half the usual rate)", slow, usual/2)
	}
	if n < usual*9/10 {
		t.Errorf("commits per second after the disks recovered: got %d, want at least 90%% of the usual %d", n, usual)
	}
	if v := s.Final(); !v.OK() {
		t.Errorf("got the violations %+v, want none", v.Violations)
	}
}

// Without a fault, no message reveals an unsaved vote.
func TestDigestCoversDisks(t *testing.T) {
	runs := map[uint64]string{}
	for _, off := range []string{"", "persistent-vote", "persistent-term"} {
		cfg := config(func(c *script.Config) {
			if off != "" {
				c.Without = []string{off}
			}
		})
		s := open(t, cfg, cluster.Options{})
		s.Advance(time.Second)
		if other, known := runs[s.Digest()]; known {
			t.Errorf("the runs without %q and without %q have the same digest, want different ones, because their disks differ", off, other)
		}
		runs[s.Digest()] = off
	}
}

func TestDigestCoversViolations(t *testing.T) {
	s := open(t, config(nil), cluster.Options{})
	s.Advance(100 * time.Millisecond)
	before := s.Digest()
	s.Judge().Report(check.Violation{Property: check.ElectionSafety, Server: 1, Text: "found by somebody else"})
	if s.Digest() == before {
		t.Error("a violation leaves the digest as it was, want it changed")
	}
}

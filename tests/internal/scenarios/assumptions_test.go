package scenarios

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// twoCopies commits entry 2 on S1 and S2, while S3 is down.
const twoCopies = `servers 3
clients 1
latency 5ms
workload none
without pre-vote leader-stickiness
for 8s
at 10ms timeout s1
at 50ms crash s3
at 60ms put c1 x a
`

func playPastViolations(t *testing.T, text string) *cluster.Session {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "test.txt")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	s, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening %q: %v", text, err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	return s
}

func TestViolationsNameTheBrokenAssumption(t *testing.T) {
	for _, c := range []struct {
		steps    string
		property check.Property // "" for a harmless fault
		text     string
	}{
		{"wipe s2; crash s1; restart s2 s3; timeout s3", check.LeaderCompleteness, "stable storage, but S2 lost its disk at 0.15 s"},
		{"wipe all; restart all; timeout s2", check.ElectionSafety, "S1, S2 and S3 lost their disks"},
		{"forget s2 1; crash s1; restart s2 s3", check.LeaderCompleteness, "S2 lost its log from index 2 on"},
		{"wipe s2; restart all", check.Progress, "S2 lost its disk"},
		{"corrupt s3 matchIndex 2; restart s3", check.Progress, "fail only by stopping, but S1's matchIndex for S3 was set to 2"},
		{"crash s2; disk 30ms; put c1 x b; corrupt s3 matchIndex 3", check.AckDurable, "fail only by stopping"},
		{"wipe s3; timeout s2; restart s3", "", ""},
		{"forget s1 2; restart all; timeout s2", "", ""},
		{"corrupt s3 nextIndex 3; restart s3", "", ""},
		{"corrupt s2 nextIndex 1; put c1 x b", "", ""},
		{"corrupt s2 matchIndex 0; put c1 x b", "", ""},
	} {
		t.Run(c.steps, func(t *testing.T) {
			text := twoCopies
			for i, step := range strings.Split(c.steps, "; ") {
				text += fmt.Sprintf("at %dms %s\n", 150+10*i, step)
			}
			s := playPastViolations(t, text)
			if safe, _ := s.Holds(script.Fact{Kind: script.FactSafe, N: 2, Term: 1}); safe {
				t.Error("entry 2 is proved safe, want no proof after a broken assumption")
			}
			var first check.Violation
			if all := s.Final().Violations; len(all) > 0 {
				first = all[0]
			}
			expect.Equal(t, "the first violated property (empty if the fault is harmless)", string(first.Property), string(c.property))
			expect.Contains(t, "the first violation", first.Text, c.text)
			expect.Len(t, "skipped steps", s.Skipped(), 0)
		})
	}
}

func TestImpossibleDamageIsRefused(t *testing.T) {
	s := playPastViolations(t, twoCopies)
	for line, want := range map[string]string{
		"forget s3 2": "has only 1 log entry", "forget s2 0": "at least 1", "forget c1 1": "takes a server", "forget s4 1": "s1 to s3",
		"corrupt s1 nextIndex 1": "is not a follower", "corrupt s2 nextIndex 4": "up to 3", "corrupt s2 matchIndex 3": "up to 2",
		"corrupt s2 nextIndex 0": "at least 1", "corrupt s2 term 1": "like `corrupt s2 nextIndex 1`",
	} {
		if _, err := s.Do(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Do(%q): got the error %v, want one with %q", line, err, want)
		}
	}
	expect.Equal(t, "broken assumptions after the refused actions", s.Judge().BrokenAssumptions(), "")
}

// A wrong nextIndex is always harmless. Other faults may break properties, but not silently.
func TestRandomDamageIsHarmlessOrNamedInEachViolation(t *testing.T) {
	for seed := range slow.Count(12, 150) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, harmless := rand.New(rand.NewPCG(uint64(seed), 0)), seed%3 == 0
			text := fmt.Sprintf("servers 3\nclients 2\nfor 5s\nseed %d\nsnapshot %s\n", seed, []string{"none", "400"}[seed%2])
			for at := 400; at < 2000; at += 200 {
				id, n := 1+r.IntN(3), 1+r.IntN(20)
				faults := []string{
					fmt.Sprintf("corrupt s%d nextIndex %d", id, n), fmt.Sprintf("crash s%d", id),
					fmt.Sprintf("corrupt s%d matchIndex %d", id, n), fmt.Sprintf("forget s%d %d", id, n), fmt.Sprintf("wipe s%d", id),
				}
				if harmless {
					faults = faults[:2]
				}
				text += fmt.Sprintf("at %dms %s\nat %dms restart all\n", at, faults[r.IntN(len(faults))], at+r.IntN(200))
			}
			for i, v := range playPastViolations(t, text).Final().Violations {
				switch {
				case harmless:
					t.Fatalf("got a violation of %s, want none after harmless faults: %s\n%s", v.Property, v.Text, text)
				case !strings.Contains(v.Text, "Raft assumes"):
					t.Fatalf("got the violation %q, want \"Raft assumes\" in it; scenario:\n%s", v.Text, text)
				case i == 0 && v.Property == check.Contract:
					t.Fatalf("the first violation blames the machine's contract, want a property of Raft: %s\n%s", v.Text, text)
				}
			}
		})
	}
}

func TestAViolationNamesTheLostDisksThatMayHaveCausedIt(t *testing.T) {
	const header = "servers 5\nlatency 5ms\nworkload none\nelection 1h..2h\nwithout pre-vote leader-stickiness\nfor 1s\nat 10ms timeout s4\n"
	for steps, want := range map[string]string{
		// Only its own disk makes a server forget its vote.
		"wipe s2; wipe s3; restart all; timeout s2":               "S2 lost its disk at 0.10 s",
		"wipe s3; wipe s2; restart all; timeout s2":               "S2 lost its disk at 0.11 s",
		"wipe s2 s3; forget s1 1; restart all; timeout s2":        "S2 and S3 lost their disks at 0.10 s",
		"corrupt s1 nextIndex 1; wipe s2; restart s2; timeout s2": "S2 lost its disk at 0.11 s",
		// The new leader lacks a committed entry because of its voters.
		"crash s4 s5; forget s1 1; forget s2 1; forget s3 1; restart s1 s2 s3; timeout s1": "S1 lost its log from index 1 on at 0.11 s, " +
			"S2 lost its log from index 1 on at 0.12 s, and S3 lost its log from index 1 on at 0.13 s",
	} {
		text := header
		for i, step := range strings.Split(steps, "; ") {
			at := 100 + 10*min(i, strings.Count(steps, ";")-1) // no heartbeat follows the restart
			text += fmt.Sprintf("at %dms %s\n", at, step)
		}
		var got string
		if all := playPastViolations(t, text).Final().Violations; len(all) > 0 {
			got = all[0].Text
		}
		if !strings.HasSuffix(got, "Raft assumes stable storage, but "+want) {
			t.Errorf("%s: the first violation is %q, want it to end with %q", steps, got, "Raft assumes stable storage, but "+want)
		}
	}
}

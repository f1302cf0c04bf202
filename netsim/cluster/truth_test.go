package cluster_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdata/hunted"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// claims lists sentences of the narration that a message alone cannot prove: they describe another
// server or a consequence. Each is checked against the state before and after the event.
var claims = []struct {
	name string
	text *regexp.Regexp
	// holds gets the numbers in the sentence.
	holds func(before, after *cluster.View, n []int) bool
}{
	{"a leader lowers a follower's next index", regexp.MustCompile(`^S(\d+) has refused S(\d+)'s AppendEntries.* goes back, and sends entry (\d+) next$`),
		func(before, after *cluster.View, n []int) bool {
			now := nextFor(after, n[1], n[0])
			return now == raft.Index(n[2]) && now < nextFor(before, n[1], n[0])
		}},
	{"the leader has another entry there", regexp.MustCompile(`has refused S(\d+)'s AppendEntries: its entry (\d+) was from term (\d+), which conflicts with the leader's`),
		func(before, _ *cluster.View, n []int) bool {
			log := before.Servers[n[0]-1].Raft.Log
			return n[1] > len(log) || log[n[1]-1].Term != raft.Term(n[2])
		}},
	{"a deposed leader still believes that it leads", regexp.MustCompile(` hears from S(\d+), which still believes it leads term (\d+)$`),
		func(before, _ *cluster.View, n []int) bool {
			s := &before.Servers[n[0]-1]
			return s.Up && s.Raft.Role == raft.Leader && s.Raft.Term == raft.Term(n[1])
		}},
	{"a majority has acknowledged an entry of the leader's term", regexp.MustCompile(`^S(\d+) commits entry (\d+)(?:.*current term, and a majority \(S(\d), S(\d) and S(\d)\))`),
		func(_, after *cluster.View, n []int) bool {
			leader, i := &after.Servers[n[0]-1].Raft, raft.Index(n[1])
			for _, p := range leader.Peers {
				if p.ID != leader.ID && p.Match >= i != slices.Contains(n[2:], int(p.ID)) {
					return false
				}
			}
			return leader.Commit == i && leader.Entry(i).Term == leader.Term
		}},
	{"a session table has the request", regexp.MustCompile(`^S(\d+).* answers C(\d+) from its session table: request (\d+) took effect in entry (\d+)`),
		func(before, after *cluster.View, n []int) bool {
			s := &after.Servers[n[0]-1].Raft
			c, _ := kv.DecodeCommand(s.Entry(raft.Index(n[3])).Data)
			return int(c.Client) == n[1] && int(c.Seq) == n[2] && int(s.Applied) >= n[3] && s.Last() == before.Servers[n[0]-1].Raft.Last()
		}},
	{"a client reacts to a refusal", regexp.MustCompile(`^S\d+ (?:is not the leader|lost track).* C(\d+)`),
		func(before, after *cluster.View, n []int) bool {
			b, a := &before.Clients[n[0]-1], &after.Clients[n[0]-1]
			return a.Resting != b.Resting || a.Try != b.Try
		}},
}

// TestNarrationMakesOnlyTrueClaims delays and duplicates messages, so that their contents
// may be out of date on arrival.
func TestNarrationMakesOnlyTrueClaims(t *testing.T) {
	seen := make([]int, len(claims))
	for seed := uint64(1); seed <= 10; seed++ {
		s := open(t, config(func(c *script.Config) {
			c.Seed, c.Clients, c.Keys = seed, 3, 2
			c.Latency = netsim.Range{Min: time.Millisecond, Max: 40 * time.Millisecond}
			c.Reorder, c.Duplicate = netsim.Percent(20), netsim.Percent(20)
			c.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause}
		}), cluster.Options{Narrate: true, NoHistory: true})
		var before, after cluster.View
		_, next := s.Notes(0)
		for s.View(&before); s.Now() < ms(6000) && s.Step(); before, after = after, before {
			s.View(&after)
			var notes []cluster.Note
			for notes, next = s.Notes(next); len(notes) > 0; notes = notes[1:] {
				for i, c := range claims {
					m := c.text.FindStringSubmatch(notes[0].Text)
					if m == nil {
						continue
					}
					var n []int
					for _, digits := range m[1:] {
						k, err := strconv.Atoi(digits)
						if err != nil {
							t.Fatalf("seed %d: reading a number in the note %q: %v", seed, notes[0].Text, err)
						}
						n = append(n, k)
					}
					if seen[i]++; !c.holds(&before, &after, n) {
						t.Fatalf("seed %d, %v: the note %q claims that %s, but the views before and after its event disagree", seed, notes[0].At, notes[0].Text, c.name)
					}
				}
			}
		}
	}
	for i, n := range seen {
		if n == 0 {
			t.Errorf("no note in any run makes the claim %q, want at least one to check", claims[i].name)
		}
	}
}

// nextFor is the next index that a leader has for a follower, 0 if it does not lead.
func nextFor(v *cluster.View, leader, follower int) raft.Index {
	for _, p := range v.Servers[leader-1].Raft.Peers {
		if p.ID == raft.ID(follower) {
			return p.Next
		}
	}
	return 0
}

func TestALeaderIsNotSaidToSendAnEntryThatItHasCompacted(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Snapshot = 200 }), cluster.Options{Narrate: true})
	do(t, s, "crash s5")
	s.Advance(time.Second)
	for _, line := range []string{"load none", "crash all", "restart all", "timeout s1"} {
		do(t, s, line)
	}
	_, from := s.Notes(0)
	s.Advance(time.Second)
	if got, want := text(s, from), "goes back to entry 1, which is in its snapshot"; !strings.Contains(got, want) {
		t.Errorf("the narration lacks %q:\n%s", want, got)
	}
}

func TestAReadWithoutConfirmationIsNarratedAsSuch(t *testing.T) {
	for _, without := range [][]string{nil, {"confirm-before-read"}} {
		t.Run(fmt.Sprint("confirm-before-read=", without == nil), func(t *testing.T) {
			var events strings.Builder
			s := open(t, config(func(c *script.Config) {
				c.Workload, c.Reads, c.Without = script.NoWorkload, kv.ReadsByIndex, without
			}), cluster.Options{Narrate: true, Observe: func(r *netsim.Record) { events.WriteString(cluster.Describe(r)) }})
			s.Advance(time.Second)
			_, from := s.Notes(0)
			do(t, s, "get c1 x")
			s.Advance(500 * time.Millisecond)
			got, confirms := text(s, from), without == nil
			if mentions := strings.Contains(got+events.String(), "majority"); mentions != confirms {
				t.Errorf("a majority is mentioned: got %t, want %t:\n%s", mentions, confirms, got)
			}
			if strings.Contains(got, "without asking another server") == confirms {
				t.Errorf("want \"without asking another server\" if and only if the rule is off, got:\n%s", got)
			}
		})
	}
}

func TestACandidateThatOnlyAdoptsATermStartsNoElection(t *testing.T) {
	s := open(t, config(func(c *script.Config) {
		c.Clients, c.Without = 0, []string{"step-down-on-higher-term", "pre-vote", "leader-stickiness"}
	}), cluster.Options{Narrate: true})
	for _, line := range []string{"crash s3 s4 s5", "timeout s1 s2", "timeout s2"} {
		do(t, s, line)
		s.Advance(30 * time.Millisecond)
	}
	got := text(s, 0)
	if want := "S1 sees term 2 but does not step down"; !strings.Contains(got, want) {
		t.Errorf("the narration lacks %q:\n%s", want, got)
	}
	if strings.Contains(got, "pre-vote") {
		t.Errorf("the narration mentions a pre-vote, want none, because that rule is off:\n%s", got)
	}
}

func TestTheNarrationGivesNoRuleAsAReasonWhileItIsOff(t *testing.T) {
	for _, c := range []struct{ rule, untrue, want string }{
		{"compare-last-terms", "its log ends in term", "wins term"},
		{"current-term-commit", "", "as leader of term"},
		{"majority-to-commit", "", "It is on the disk"},
		{"both-majorities", "decisions need a majority", "the old voters are"},
		{"register-through-log", "registered it", "gave it the number"},
		{"expire-through-log", "least recently used", "evicts session"},
		{"votes-count-for-their-term", "", "it also counts the vote"},
	} {
		t.Run("without "+c.rule, func(t *testing.T) {
			got := text(toEnd(openText(t, hunted.Without(t, c.rule))), 0)
			expect.Contains(t, "narration", got, c.want)
			if c.untrue != "" && strings.Contains(got, c.untrue) {
				t.Errorf("the narration says %q, want that only while the rule is on:\n%s", c.untrue, got)
			}
		})
	}
}

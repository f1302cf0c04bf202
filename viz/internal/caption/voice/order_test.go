package voice_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice"
)

// A retry can reach the new leader before that has repaired the log of the old one.
func TestAnOverwriteIsReportedBeforeItsRetrysSuccess(t *testing.T) {
	losesF := regexp.MustCompile(`(?:overwrites|entries, including) ` + copyOf + `F`).MatchString
	step := time.Duration(slow.Count(50, 10)) * time.Millisecond
	for seed := range slow.Count(1, 2) {
		for wait := 600 * time.Millisecond; wait < 700*time.Millisecond; wait += step {
			t.Run(fmt.Sprintf("seed %d, heal after %v", seed, wait), func(t *testing.T) {
				p := newPlayer(t, fmt.Sprintf("seed %d\n%s", seed, figure2))
				p.do(fmt.Sprintf("timeout s1; 100ms; fire 3 x from A; 100ms; partition s1 s2 c1 | s3 s4 s5; fire 3 x from F; %v; heal", wait))
				p.play(time.Second, 0)
				success := slices.IndexFunc(p.protocol, func(line string) bool { return strings.Contains(line, "F takes effect once") })
				p.expectSaid("F takes effect once")
				if !slices.ContainsFunc(p.protocol, losesF) {
					p.fail("no caption says that the cut-off leader's entry F is overwritten or removed, want one")
				}
				if slices.ContainsFunc(p.protocol[success:], losesF) {
					p.fail("a caption reports the loss of F after its success, want the loss first")
				}
			})
		}
	}
}

func TestARemovalNamesAPresetEntryByItsIndex(t *testing.T) {
	p := newPlayer(t, figure2+"servers 3\nlog s1 1 3\nlog s2 1 3\nlog s3 1 2 2 2\n")
	p.do("timeout s1")
	p.play(time.Second, 0)
	p.expectSaid("including entry 2")
}

func TestTheResultOfAGetIsTheNextCaptionOnceItArrives(t *testing.T) {
	for _, tick := range []time.Duration{0, time.Millisecond, 5 * time.Millisecond} {
		t.Run(fmt.Sprint("ticks of ", tick), func(t *testing.T) {
			p := newPlayer(t, figure2)
			p.do("timeout s4; 1s; get c3 x")
			for p.view.Client(3).Busy {
				p.play(max(tick, time.Millisecond), tick)
			}
			present := p.claim
			for p.claim == present && present.name != "result of a Get" {
				p.play(max(tick, time.Millisecond), tick)
			}
			if p.claim.name != "result of a Get" {
				p.fail("the first caption after C3's reply is of the kind %q, want the result of the Get", p.claim.name)
			}
		})
	}
}

func TestHealIsProposedForACutOffServerInALaterTerm(t *testing.T) {
	for name, setting := range settings {
		t.Run(name, func(t *testing.T) {
			p := newPlayer(t, setting)
			p.do("timeout s1; 1s; put c1 x 1; 1s; isolate s2; 3s")
			says, heals := p.claim.name == "cut-off server in a later term", p.sentence.Next == voice.Heal
			termRises := setting == figure2
			if says != termRises {
				p.fail("the isolated S2 is in term %d; the caption mentions its later term: got %t, want %t", p.server(2).Raft.Term, says, termRises)
			}
			if heals != termRises {
				p.fail("the isolated S2 is in term %d; the caption proposes Heal: got %t, want %t", p.server(2).Raft.Term, heals, termRises)
			}
		})
	}
}

func TestHealIsNotProposedForARemovedServer(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 1s; isolate s2; 1s; remove s2; 3s")
	if p.claim.name == "cut-off server in a later term" {
		p.fail("the caption mentions S2's later term, want it ignored, because S2 isn't a member")
	}
	if p.sentence.Next == voice.Heal {
		p.fail("the caption proposes Heal, want another step, because only the removed S2 is cut off")
	}
}

// The claim "done" checks the value of each server.
func TestTheSummaryWaitsForTheFollowers(t *testing.T) {
	for fault, want := range map[string]string{"heal": "done", "crash s2": "done", "isolate s2": "done on the leader", "pause s2": "done on the leader"} {
		for seed := range slow.Count(1, 10) {
			t.Run(fmt.Sprint(fault, ", seed ", seed), func(t *testing.T) {
				p := newPlayer(t, fmt.Sprintf("seed %d\nlatency 8ms..16ms\n", seed))
				p.do("timeout s1; 200ms; " + fault + "; fire 5 x from A")
				p.play(time.Second, 0)
				p.expectClaim(want)
			})
		}
	}
}

func TestOneCaptionReportsAllRetriesOfABurst(t *testing.T) {
	for clients, want := range map[int]string{
		2:  "G timed out and was retried",
		5:  "G, H, I and J timed out and were retried",
		20: "19 requests timed out and were retried",
	} {
		t.Run(fmt.Sprint(clients, " clients"), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("clients %d\n%s", clients, figure2))
			majority := "s3 s4 s5"
			for id := 2; id <= clients; id++ {
				majority += fmt.Sprint(" c", id)
			}
			p.do(fmt.Sprintf("timeout s1; 100ms; fire %d x from Aa; 300ms; partition s1 s2 c1 | %s; 700ms", clients, majority))
			clear(p.used)
			p.do(fmt.Sprintf("fire %d x from F", clients))
			p.play(time.Second, 0)
			p.expectSaid(want)
			if got := p.used["retries at the leader"]; got > 1 {
				p.fail("%d captions say that the leader has committed one of the retries, want at most 1", got)
			}
			expect.Equal(t, "the number of captions about committed retries", p.used["committed retries"], 1)
			expect.Equal(t, "the number of captions about single commits", p.used["commit"], 0)
		})
	}
}

// The claims check that the leader itself has committed each operation that the caption credits it with.
func TestALeaderIsCreditedOnlyWithTheRetriesThatItHasCommitted(t *testing.T) {
	for name, steps := range map[string]string{
		"one retry has yet to arrive":   "partition s4 s5 c1 | s1 s2 s3 c2 c3 c4 c5; 400ms; fire 5 x from F; 150ms; heal",
		"the old leader committed some": "cut s4 -> c1; fire 1 x from F; 80ms; crash s4; partition c1 | s1 s2 s3 s4 s5 c2 c3 c4 c5; fire 5 x from G; 300ms; heal",
	} {
		t.Run(name, func(t *testing.T) {
			captions := 0
			for seed := range slow.Count(8, 30) {
				p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\nlatency 8ms..16ms\n%s", seed, figure2))
				p.do("timeout s4; 200ms; fire 5 x from A; 200ms; " + steps)
				p.play(time.Second, 0)
				captions += p.used["retries at the leader"] + p.used["committed retries"]
			}
			if captions == 0 {
				t.Error("no caption is about retries, want at least one to check")
			}
		})
	}
}

// The claim "split vote" checks that no vote is in flight. Before that, the requests wait for the disks.
func TestASplitVoteIsReportedOnlyAfterTheVotesArrive(t *testing.T) {
	p := newPlayer(t, "disk 5ms\n"+figure2)
	p.do("timeout s1; 1s; crash s1; timeout s2 s3 s4 s5")
	p.play(4*time.Millisecond, time.Millisecond)
	p.jump()
	if p.used["split vote"] > 0 {
		p.fail("a caption reports a split vote, want none before a candidate has asked for a vote")
	}
	p.play(100*time.Millisecond, 0)
	p.expectClaim("split vote")
}

func TestTheCaptionProposesToRestartACrashedMember(t *testing.T) {
	for steps, want := range map[string]string{
		"crash s1": "Restart S1.", "crash s3": "Restart S3.", "crash s1 s2": "Restart a server.",
		"fire 3 x from A; 1s; isolate s1; 1s; heal; 1s; crash s5": "Restart S5.",
		"crash s3; remove s3": "Press Fire 3 Appends.",
	} {
		t.Run(steps, func(t *testing.T) {
			p := newPlayer(t, figure2)
			p.do("timeout s1; 1s; " + steps)
			p.rest()
			if !strings.HasSuffix(p.sentence.Text, want) {
				p.fail("the caption proposes the wrong step, want it to end with %q", want)
			}
		})
	}
}

func TestTheProposalFollowsTheLastFault(t *testing.T) {
	for steps, want := range map[string]string{
		"pause s1":    "Resume S1.",
		"pause s3":    "Resume S3.",
		"pause s2 s3": "Resume a server.",
		"remove s3":   "Press Fire 3 Appends.",
	} {
		t.Run(steps, func(t *testing.T) {
			p := newPlayer(t, figure2)
			p.do("timeout s1; 1s; fire 3 x from A; 1s; " + steps)
			p.rest()
			if !strings.HasSuffix(p.sentence.Text, want) {
				p.fail("the caption proposes the wrong step, want it to end with %q", want)
			}
		})
	}
}

func TestTheFirstWinSaysWhatANoOpIs(t *testing.T) {
	for header, want := range map[string]bool{figure2: true, figure2Only: false} {
		p := newPlayer(t, header)
		p.do("timeout s1")
		p.rest()
		if got := strings.Contains(strings.Join(p.protocol, "\n"), "a no-op, an empty entry"); got != want {
			p.fail("a caption explains the no-op: got %v, want %v (exactly if the rule leader-noop is on)", got, want)
		}
	}
}

func TestARestartsCaptionSaysWhetherTheCommitIndexIsKnown(t *testing.T) {
	const willTell, knows = "The leader will tell it how much is committed.", "It now knows how much is committed."
	for _, c := range []struct{ steps, first, later string }{
		{"crash s1; 2s; restart s1", willTell, knows},
		{"crash s2; 2s; restart s2", willTell, knows},
		{"crash s1; 2s; isolate s1; restart s1", "It does not know yet how much is committed.", "It does not know yet how much is committed."},
		{"crash s2 s3; 2s; restart all", "They do not know yet how much is committed.", "S2 and S3 restarted with their logs from disk."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, figure2)
			p.do("timeout s1; 1s; " + c.steps)
			if !strings.HasSuffix(p.statement, c.first) {
				p.fail("right after the restart, got %q, want it to end with %q", p.statement, c.first)
			}
			p.do("100ms")
			if !strings.HasSuffix(p.statement, c.later) {
				p.fail("100 ms after the restart, got %q, want it to end with %q", p.statement, c.later)
			}
		})
	}
}

func TestTheSubjectMovesFromTheCutOffLeaderToTheCandidate(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 1s; partition s1 s2 | s3 s4 s5")
	if got := p.sentence.Subject.Server; got != 1 {
		p.fail("right after the partition, the caption highlights S%d, want the cut-off leader S1", got)
	}
	for p.count(func(s *cluster.ServerView) bool { return s.Quorum && s.Raft.Role == raft.Candidate }) == 0 {
		p.play(time.Millisecond, 0)
	}
	if s := p.server(p.sentence.Subject.Server); s.Raft.Role != raft.Candidate {
		p.fail("once the election starts, the caption highlights the %v S%d, want a candidate", s.Raft.Role, s.ID)
	}
	if !strings.HasSuffix(p.statement, "for votes.") {
		p.fail("once the election starts, the caption says %q, want it to end with 'for votes.'", p.statement)
	}
}

// The wiped server forgets its vote, and votes again in the same term. The sentence of the violation hides
// this one, so the test removes the violation.
func TestTwoLeadersOfOneTermAreNamed(t *testing.T) {
	p := newPlayer(t, "servers 3\nelection 1h..2h\n"+figure2)
	p.do("cut s1 s3; timeout s1; 100ms; wipe s2; restart s2; timeout s3; 300ms")
	in := p.instant()
	in.Verdict.Violations = nil
	p.voice.Arrive(in)
	p.check()
	p.expectClaim("two leaders of one term")
}

func TestTheCaptionCountsTheRemovedEntries(t *testing.T) {
	for seed, count := range []int{2, 3, 7, 12} {
		t.Run(fmt.Sprint(count, " entries"), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\nclients 12\n%s", seed, figure2))
			p.do("timeout s1; 100ms; isolate s1")
			for client := range count {
				p.do(fmt.Sprintf("append c%d x %c via s1", client+1, 'A'+client))
			}
			p.do("1s; heal")
			p.play(time.Second, 0)
			p.expectSaid(fmt.Sprint("S1 removes ", count, " entries"))
		})
	}
}

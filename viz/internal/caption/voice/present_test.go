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
)

// This file checks that the caption keeps up with the run, and leaves out none of Raft's main lessons.

// expectSaidInOrder stops the test unless the sentences so far match some patterns, one after the other.
func (p *player) expectSaidInOrder(patterns ...string) {
	p.t.Helper()
	rest := p.protocol
	for _, pattern := range patterns {
		i := slices.IndexFunc(rest, regexp.MustCompile(pattern).MatchString)
		if i < 0 {
			p.fail("no caption matches %q, want one, in the order %q", pattern, patterns)
		}
		rest = rest[i+1:]
	}
}

func TestOnlyTheFirstBurstsRedirectGetsACaption(t *testing.T) {
	for seed := range slow.Count(2, 20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\n%s", seed, figure2))
			p.do("timeout s1; 200ms; fire 5 x from A")
			p.play(200*time.Millisecond, 0)
			p.expectSaidInOrder("is not the leader, so it tells .* to S1", "The clients are done")

			p.do("timeout s2; 200ms; fire 5 x from F")
			p.play(200*time.Millisecond, 0)
			expect.Equal(t, "the number of captions about redirects after two bursts", p.used["redirect"], 1)
		})
	}
}

func TestARedirectToACrashedLeaderGetsNoCaption(t *testing.T) {
	p := newPlayer(t, "clients 5\n"+figure2)
	p.do("timeout s1; 200ms; crash s1; fire 5 x from A")
	p.play(100*time.Millisecond, 0)
	expect.Equal(t, "the number of captions about redirects", p.used["redirect"], 0)
}

func TestALaggingCandidateIsRefusedAndThenCatchesUp(t *testing.T) {
	for seed := range slow.Count(3, 40) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\nlatency 8ms..16ms\n%s", seed, figure2))
			p.do("timeout s3; 200ms; fire 5 x from A; 200ms; isolate s1 s2")
			p.do("fire 5 x from F; 300ms; fire 5 x from K; 300ms; fire 5 x from P; 300ms; heal; timeout s1")
			p.play(2*time.Second, 0)
			p.expectSaidInOrder("S3 hears of term", "S[12]'s log is behind", "wins term", `S[12] lacked 1\d entries.* S[12] lacked 1\d\.$`, "Both have them now")
			expect.Equal(t, "the number of captions about lagging candidates", p.used["lagging candidate"], 1)
		})
	}
}

// The old leader's refusal waits for its disk, and is often the one that decides the election.
func TestARefusedCandidatesCaptionIncludesTheOldLeader(t *testing.T) {
	for seed := range slow.Count(4, 20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\nlatency 8ms..16ms\nelection 1h..2h\n%s", seed, figure2))
			p.do("timeout s3; 200ms; isolate s1; fire 5 x from A; 500ms")
			p.do("timeout s1; 50ms; heal; timeout s1")
			p.play(40*time.Millisecond, 100*time.Microsecond)
			p.expectSaidInOrder("S1's log is behind, so (S2, S3, S4 and S5|4 servers) refuse")
		})
	}
}

func TestASingleFollowersCatchUpIsReported(t *testing.T) {
	p := newPlayer(t, "clients 5\n"+figure2)
	p.do("timeout s3; 200ms; isolate s1; fire 5 x from A; 400ms; heal; timeout s2")
	p.play(2*time.Second, 0)
	p.expectSaidInOrder(`S1 lacked \d entries.* S1 is catching up`, "S1 has them now")
}

// S1 misses S2's no-op and some Appends. The claims check each sentence against the commit index.
func TestARestartedServerIsBehindUntilItHasCaughtUp(t *testing.T) {
	for seed := range slow.Count(2, 20) {
		for _, missed := range []int{1, 5} {
			t.Run(fmt.Sprint("seed ", seed, ", missed ", missed), func(t *testing.T) {
				p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\n%s", seed, figure2))
				p.do(fmt.Sprintf("timeout s1; 200ms; crash s1; timeout s2; 200ms; fire %d x from A; 600ms; restart s1", missed))
				p.play(200*time.Millisecond, 0)
				if missed == 5 {
					p.expectSaidInOrder("It lacks 6 committed entries", "It has caught up")
				} else {
					p.expectSaidInOrder("The leader will tell it", "It now knows")
				}
			})
		}
	}
}

func TestANewBurstDoesNotRepeatThatALeaderCannotCommit(t *testing.T) {
	for name, cut := range map[string]string{
		"its clients retry elsewhere": "isolate s1",
		"its client is cut off too":   "partition s1 c1 | s2 s3 s4 s5",
	} {
		for seed := range slow.Count(1, 12) {
			t.Run(fmt.Sprint(name, ", seed ", seed), func(t *testing.T) {
				p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\n%s", seed, figure2))
				p.do("timeout s1; 200ms; fire 5 x from A; 200ms; " + cut + "; fire 5 x from F")
				p.play(900*time.Millisecond, 0)
				p.expectClaim("cannot commit")

				clear(p.used)
				p.do("fire 5 x from K")
				p.play(100*time.Millisecond, 0)
				expect.Equal(t, "the number of captions that say \"cannot commit\" after the next burst", p.used["cannot commit"], 0)
			})
		}
	}
}

func TestANewBurstDoesNotRepeatTheCaptionAboutSeveralRetries(t *testing.T) {
	for seed := range slow.Count(2, 20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\nlatency 8ms..16ms\n%s", seed, figure2))
			p.do("timeout s1; 200ms; fire 5 x from A; 200ms; isolate s1; fire 5 x from F")
			for end := p.view.Now.Add(2 * time.Second); !p.said("takes effect once") && p.view.Now < end; {
				p.play(time.Millisecond, 0)
			}
			p.do("fire 5 x from K")
			p.play(200*time.Millisecond, 0)
			expect.Equal(t, "the number of captions about the retries", p.used["successful retry"], 1)
		})
	}
}

// S2's log is behind S1's, but the other three vote for it.
func TestACandidateThatCanWinIsNotCalledBehind(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 200ms; partition s1 c1 | s2 s3 s4 s5; append c1 x A via s1; 30ms; heal; timeout s2")
	p.play(200*time.Millisecond, 0)
	p.expectSaid("S2 wins term 2")
	expect.Equal(t, "the number of captions about lagging candidates", p.used["lagging candidate"], 0)
}

func TestOneCaptionReportsSeveralRetries(t *testing.T) {
	const clients = "c1 c2 c3 c4 c5"
	var loseReplies string
	for client := range strings.FieldsSeq(clients) {
		loseReplies += "cut s1 -> " + client + "; "
	}
	for claim, steps := range map[string]string{
		"answered retry":   loseReplies + "fire 5 x from F; 100ms; heal",
		"successful retry": "partition s1 s2 " + clients + " | s3 s4 s5; fire 5 x from F; 700ms; heal",
	} {
		for seed := range slow.Count(1, 12) {
			t.Run(fmt.Sprint(claim, ", seed ", seed), func(t *testing.T) {
				p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\n%s", seed, figure2))
				p.do("timeout s1; 200ms; fire 5 x from A; 200ms; " + steps)
				p.play(500*time.Millisecond, 500*time.Microsecond)
				p.expectSaidInOrder(`[F-J] takes effect once, as do [F-J], [F-J], [F-J] and [F-J]\.`)
				expect.Equal(t, "the number of captions of this kind", p.used[claim], 1)
			})
		}
	}
}

func TestAMinorityCandidatesCaptionOutlastsItsTerm(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 200ms; isolate s2")
	for end := p.view.Now.Add(time.Second); !p.said("S2 tries to become leader") && p.view.Now < end; {
		p.play(time.Millisecond, time.Millisecond)
	}
	p.play(p.server(2).Election.Left+time.Millisecond, time.Second) // one tick, in which nobody can read it
	if !strings.HasPrefix(p.statement, "S2 tries to become leader") {
		p.fail("S2 has started its next election, want the unread caption about its attempts to stay")
	}
}

func TestNewsReplacesTheSummaryAtOnce(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 200ms; cut s1 s2; fire 3 x from A")
	for !p.said("The clients are done") {
		p.play(time.Millisecond, time.Millisecond)
	}
	for p.server(2).Raft.Term == 1 { // a few long ticks, in which nobody can read the summary
		p.play(p.server(2).Election.Left, time.Second)
	}
	if !strings.HasPrefix(p.statement, "S2's timer runs out") {
		p.fail("S2 has started an election, want the caption to report it")
	}
}

func TestAWinIsReportedWhileACutOffServerHasALaterTerm(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 200ms; isolate s5; 2s; crash s1; timeout s2")
	p.play(100*time.Millisecond, 0)
	p.expectSaid("S2 wins term 2")
}

// The claims check that no leader has committed the entry.
func TestCannotCommitEndsWhenALaterLeaderCommitsTheEntry(t *testing.T) {
	p := newPlayer(t, "latency 10ms\n"+figure2)
	p.do("timeout s1; 200ms; append c1 x A via s1; 25ms; isolate s1")
	p.play(time.Second, 0)
	p.expectSaid("S1 cannot commit A, which is in 5 of 5 logs")
	expect.Equal(t, "the term of the entry that is committed at A's index", p.view.Ledger.CommittedTerm(2), 1)
}

func TestUnderLoadAStepToACommitNamesItsEntryByIndex(t *testing.T) {
	p := newPlayer(t, figure2)
	p.invite = false
	p.do("timeout s1; 200ms; load append")
	p.play(500*time.Millisecond, 0)
	for range 40 {
		p.session.Step()
		p.observe()
		p.jump()
	}
	p.expectSaidInOrder(`S1 committed entry \d+ when 3 of 5 servers`)
	expect.Equal(t, "a caption names a committed entry by its value", p.said(`committed "`), false)
}

package voice_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
)

// This file checks captions that a true statement alone doesn't make right, because the picture would contradict them.

func TestALeaderThatSendsCompactedEntriesSaysWhy(t *testing.T) {
	for seed := range slow.Count(2, 20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\nlatency 8ms..16ms\nsnapshot 200\n%s", seed, figure2))
			p.do("timeout s4; 200ms; fire 1 x; 100ms; crash s1")
			p.do(strings.Repeat("fire 5 x; 60ms; ", 3) + "restart s1")
			p.play(300*time.Millisecond, 0)
			expect.Equal(t, "the number of captions about compacted entries", p.used["compacted entries"], 1)
		})
	}
}

// The claims check that each removal calls its entry a copy exactly if the operation has committed elsewhere.
func TestARemovedEntryIsCalledAnOlderCopyOnceItsRetryHasCommitted(t *testing.T) {
	for _, appends := range []int{1, 5} {
		t.Run(fmt.Sprint(appends, " Appends"), func(t *testing.T) {
			copies := 0
			for seed := range slow.Count(2, 12) {
				p := newPlayer(t, fmt.Sprintf("seed %d\nclients 5\nlatency 8ms..16ms\n%s", seed, figure2))
				p.do(fmt.Sprintf("timeout s4; 200ms; fire 5 x from A; 200ms; isolate s4; fire %d x from F; 1500ms; heal", appends))
				p.play(500*time.Millisecond, 0)
				if p.said("an older copy of") {
					copies++
				}
			}
			if copies == 0 && !subtests.Filtered() {
				t.Error("no caption says \"an older copy of\", want at least one to check")
			}
		})
	}
}

// The claim checks that each voter that the caption names or counts has sent its refusal.
func TestOnlyVotersThatHaveTheRequestAreSaidToRefuse(t *testing.T) {
	for seed := range slow.Count(3, 20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\nservers 7\nlatency 8ms..16ms\nelection 1h..2h\n%s", seed, figure2))
			p.do("timeout s3; 200ms; isolate s1; fire 3 x from A; 500ms; crash s3; heal; timeout s1; 1ms; timeout s1")
			p.play(40*time.Millisecond, 100*time.Microsecond)
			p.expectClaim("lagging candidate")
		})
	}
}

// watchLoad plays at Auto speed, and checks that the caption marks no committed entry that the logs have scrolled past.
func (p *player) watchLoad(d time.Duration) {
	p.t.Helper()
	const narrowestTable = 6 // columns
	for end := p.view.Now.Add(d); p.view.Now < end; {
		p.play(4*time.Millisecond, 0)
		subject := p.sentence.Subject
		isCommitted := subject.Term != 0 && p.view.Ledger.CommittedTerm(subject.Index) == subject.Term
		if isCommitted && subject.Index+narrowestTable <= p.view.Stats.Committed {
			p.fail("the caption is about entry %d, want a recent one, because %d is committed", subject.Index, p.view.Stats.Committed)
		}
	}
}

func TestUnderLoadTheCaptionFollowsAnIsolatedServerInsteadOfOldEntries(t *testing.T) {
	for seed := range slow.Count(2, 12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			servers := 5 + 2*(seed%2)
			p := newPlayer(t, fmt.Sprintf("seed %d\nservers %d\nclients 5\nlatency 8ms..16ms\n%s", seed, servers, figure2))
			p.invite = false
			p.do("timeout s4; 200ms; load append")
			p.watchLoad(500 * time.Millisecond)
			p.expectClaim("leader under load")

			p.do("isolate s1")
			p.watchLoad(time.Second)
			p.do("heal")
			p.watchLoad(time.Second)
			p.expectSaidInOrder("S1 is cut off from it, and is already in a later term", "S4 hears of term", "wins term", `S1 lacked \d+ entries`)
		})
	}
}

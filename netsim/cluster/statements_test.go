package cluster_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// openIdle opens a narrated scenario without a workload.
func openIdle(t *testing.T, code cluster.Code, scenario string) *cluster.Session {
	t.Helper()
	sc, err := script.Parse(strings.NewReader("workload none\n"+scenario), t.Name())
	if err != nil {
		t.Fatalf("parsing %q: %v", scenario, err)
	}
	s, err := cluster.Open(code, sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening %q: %v", scenario, err)
	}
	return s
}

func TestActionDoesNotRepeatThePreviousEventsNote(t *testing.T) {
	for seed := range 5 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := openIdle(t, ours(), fmt.Sprintf("seed %d\nservers 3\nat 500ms isolate leader", seed))
			for s.Now() < ms(1500) && s.Step() {
				_, next := s.Notes(0)
				do(t, s, "without fast-backup", "with fast-backup")
				if notes, _ := s.Notes(next); len(notes) != 2 {
					t.Fatalf("at %v: got %d notes, want one each for `without fast-backup` and `with fast-backup`:\n%s", s.Now(), len(notes), text(s, next))
				}
			}
			wantNoSkippedSteps(t, s)
		})
	}
}

// The same run without removed-leader-steps-down shows the majority, because its leader keeps its match indexes.
func TestRemovedLeaderCommitsBeforeItStepsDown(t *testing.T) {
	for seed := range 40 {
		change := []string{"remove s1", "demote s1", "remove s1 joint", "remove s1 s2"}[seed%4]
		scenario := fmt.Sprintf("seed %d\nservers %d\nat 10ms timeout s1\nat 500ms %s", seed, 3+seed%5, change)
		t.Run(fmt.Sprintf("seed %d, %d servers, %s", seed, 3+seed%5, change), func(t *testing.T) {
			notesOf := func(scenario string) []cluster.Note {
				s := openIdle(t, ours(), scenario)
				pass(s, 600)
				notes, _ := s.Notes(0)
				return notes
			}
			got := notesOf(scenario)
			want := notesOf("without removed-leader-steps-down\n" + scenario)

			i := slices.IndexFunc(got, func(n cluster.Note) bool { return n.Says == cluster.SaysLeaderStepsDown })
			if i < 0 {
				t.Fatal("no note says that a leader steps down, want one for S1")
			}
			expect.Contains(t, "the note before the step-down", got[i-1].Text, "S1 commits entry", "a majority")
			expect.Equal(t, "the commit note, compared with a run whose leader stays", got[i-1].Text, want[i-1].Text)
		})
	}
}

func TestCommitInTheWinningStepIsNarrated(t *testing.T) {
	s := openIdle(t, ours(), "servers 1\nwithout leader-counts-own-disk")
	pass(s, 500)
	expect.Contains(t, "the narration", text(s, 0), "S1 commits entry 1")
}

func TestChangeWaitsOnlyForConditionsThatTheLeaderChecks(t *testing.T) {
	// S2 leads without a commit in its term, and can't reach the learner S4.
	const start = "servers 3\nwithout leader-noop\nat 10ms timeout s1\nat 200ms put c1 x 1\nat 500ms add s4\nat 1s isolate s4\nat 1s transfer s2"
	const ownTerm = "S2 has not committed an entry of its current term"
	for _, c := range []struct{ name, actions, want string }{
		{"forced", "promote s4 force", ownTerm},
		{"learners needn't catch up", "without learners-catch-up;promote s4", ownTerm},
		{"not forced", "promote s4", "S4 does not reply"},
		{"changes may overlap", "without one-change-at-a-time change-in-own-term yield-when-stalled check-quorum;disk 1h;add s5;promote s4", "S4 does not reply"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := openIdle(t, ours(), start)
			pass(s, 1100)
			do(t, s, strings.Split(c.actions, ";")...)
			pass(s, 2000)
			expect.Contains(t, "the unfinished changes", fmt.Sprint(s.Unfinished()), "has to wait: "+c.want)
		})
	}
}

func TestOnlyAnOppositeRequestCancelsAWaitingChange(t *testing.T) {
	const voters = "s1 voter, s2 voter, s3 voter"
	for requests, want := range map[string]string{
		"add s4;add s5":           voters + ", s4 learner, s5 learner",
		"add s4;promote s4":       voters + ", s4 voter",
		"demote s2;promote s2":    voters,
		"demote s2 s3;promote s3": "s1 voter, s2 learner, s3 voter",
		"remove s2;add s2":        voters,
	} {
		t.Run(requests, func(t *testing.T) {
			s := openIdle(t, ours(), "servers 3")
			do(t, s, strings.Split(requests, ";")...)
			s.Advance(2 * time.Second)
			expect.Equal(t, "the members 2 s later", onStage(s), want)
		})
	}
}

func TestLatencyClaimsEveryLinkOnlyIfNoneDiffers(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	s := openIdle(t, ours(), "servers 3")
	var v cluster.View
	claimed := false
	for i := range 200 {
		line := "latency " + []string{"", "", "c1 s1 ", "s2 s3 "}[random.IntN(4)] + []string{"1ms..10ms", "80ms"}[random.IntN(2)]
		sentence, err := s.Do(line)
		if err != nil {
			t.Fatalf("action %d, %q: %v", i, line, err)
		}
		s.View(&v)
		claimed = claimed || strings.Contains(sentence, "every link")
		if strings.Contains(sentence, "every link") && len(v.Network.Links) > 0 {
			t.Fatalf("action %d, %s: got %q, want no claim about every link while these differ: %v", i, line, sentence, v.Network.Links)
		}
	}
	if !claimed {
		t.Error("no action's sentence says \"every link\", want at least one to check")
	}
}

// panickingService panics in a chosen step, counted across restarts.
type panickingService struct {
	kv.Server
	stepsLeft *int
}

func (s panickingService) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	*s.stepsLeft--
	if *s.stepsLeft == 0 {
		panic("the service's bug")
	}
	s.Server.Step(ev, out)
}

func TestPanicInAnyStepOfAServiceIsReportedOnce(t *testing.T) {
	const scenario = "servers 1\nat 400ms put c1 x 1\nat 500ms reads index\nat 500ms without fast-backup\n" +
		"at 600ms crash s1\nat 600ms restart s1\nat 1s add s2"
	for step := 1; ; step++ {
		stepsLeft := step
		code := ours()
		code.Server.New = func() kv.Server { return panickingService{ours().Server.New(), &stepsLeft} }
		s := openIdle(t, code, scenario)
		pass(s, 1200)
		if stepsLeft == step {
			t.Fatal("the run never stepped the panicking service, want at least one step")
		}
		if stepsLeft > 0 {
			return // the run has no more steps
		}
		if got := s.Judge().Violations(); len(got) != 1 {
			t.Errorf("a panic in step %d: got the violations %v, want only the service's panic", step, got)
		}
	}
}

func TestAnEntryCountsAsCommittedEvenIfNoServerSavesIt(t *testing.T) {
	for _, rule := range []string{"persistent-log", "persistent-log leader-noop"} {
		s := openIdle(t, ours(), "servers 3\nfor 2s\nwithout "+rule+"\nat 10ms timeout s1\nat 60ms append c1 x A\n"+
			"at 100ms timeout s2\nat 110ms isolate s1\nat 1s append c2 x B")
		for s.Now() < ms(2000) && s.Step() {
			committed := s.Stats().Committed
			if committed > 0 && s.Judge().CommittedTerm(raft.Index(committed)) == 0 {
				t.Fatalf("without %s, at %v: entry %d is committed, but CommittedTerm returns 0", rule, s.Now(), committed)
			}
		}
		expect.Equal(t, "without "+rule+": the term of committed entry 1", s.Judge().CommittedTerm(1), 1)
	}
}

// S2 wins with a shortened log, and commits and applies all of it.
func TestALeaderThatLostCommittedEntriesIsNotSaidToLeaveItsLogUncommitted(t *testing.T) {
	s := openIdle(t, ours(), `servers 3
clients 2
latency 5ms
at 10ms timeout s1
at 300ms append c1 x a
at 400ms append c1 x b
at 500ms append c1 x c
at 600ms append c1 x d
at 1s forget s1 1
at 1s forget s2 3
at 1s forget s3 3
at 1.1s restart s2 s3
at 2s append c2 x Z
at 3s restart s1
at 4s get c2 x`)
	for !s.AdvanceTo(ms(6000)) {
	}
	expect.Contains(t, "the reason why progress is not judged", s.Final().Stall, "the leader did not apply all the committed entries")
}

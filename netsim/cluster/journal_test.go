package cluster_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// replay writes the journal of a run, parses it and repeats the run.
func replay(t testing.TB, s *cluster.Session) *cluster.Session {
	t.Helper()
	var file bytes.Buffer
	if _, err := s.Scenario().WriteTo(&file); err != nil {
		t.Fatalf("writing the journal: %v", err)
	}
	text := file.String()
	sc, err := script.Parse(&file, "journal")
	if err != nil {
		t.Fatalf("the journal doesn't parse: %v in\n%s", err, text)
	}
	again, err := cluster.Open(ours(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("the journal doesn't open: %v in\n%s", err, text)
	}
	for !again.AdvanceTo(s.Now()) {
	}
	return again
}

func wantSameRun(t testing.TB, what string, a, b *cluster.Session) {
	t.Helper()
	expect.Equal(t, what+": digest of the run", b.Digest(), a.Digest())
	expect.Equal(t, what+": number of events", b.Events(), a.Events())
	expect.Equal(t, what+": time", b.Now(), a.Now())
	if !bytes.Equal(a.AppendState(nil), b.AppendState(nil)) {
		t.Errorf("%s: AppendState differs between the two runs, want the same bytes", what)
	}
}

func TestJournalReplaysTheRun(t *testing.T) {
	lines := []string{
		"crash leader", "pause s1", "append c1 x hello", "partition s1 s2 | s3 s4 s5", "resume all", "timeout all", "restart all",
		"fire 3 k", "pause s3 s4", "loss 20%", "cut c1 s1", "resume all", "heal", "clients 7", "append c7 x last", "clients 2",
		"latency s1 s2 30ms", "without election-restriction", "pause all", "disk 3ms", "resume all", "with election-restriction",
		"crash all", "restart all", "loss 0%", "latency 1ms..3ms", "note done",
	}
	// Perform each action after a random number of steps or a random time.
	for seed := uint64(1); seed <= uint64(slow.Count(3, 30)); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := open(t, config(func(c *script.Config) {
				c.Seed, c.For = seed, 10*time.Second
				c.Reorder, c.Duplicate = netsim.Percent(10), netsim.Percent(10)
				if seed%3 == 0 {
					c.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause}
				}
				if seed%2 == 0 {
					c.Loss = netsim.Percent(3)
				}
			}), cluster.Options{}, script.Step{Action: script.Note{Text: "first"}}, script.Step{Action: script.Note{Text: "second"}},
				script.Step{At: ms(300), Action: script.Fire{N: 2}}, script.Step{At: ms(300), Action: script.Fire{N: 2}})
			for i, line := range lines {
				u := netsim.Draw(seed, netsim.DomainUser, uint64(i), 0, 0)
				if u%2 == 0 {
					for range 1 + u>>8%97 {
						s.Step()
					}
				} else {
					s.AdvanceTo(s.Now() + netsim.Time(u>>8%uint64(400*time.Millisecond)))
				}
				if _, err := s.Do(line); err != nil {
					t.Logf("ignoring the refused action %q: %v", line, err) // a random fault made the action invalid
				}
			}
			pass(s, 9500)
			again := replay(t, s)
			wantSameRun(t, "the replay, compared with the original", s, again)
			if len(again.Skipped()) != 0 {
				t.Errorf("the replay skipped %v, want nothing skipped", again.Skipped())
			}
			// The journal of the replay is the same journal.
			if a, b := s.Scenario(), again.Scenario(); len(a.Steps) != len(b.Steps) {
				t.Errorf("the replay's journal is\n%v\nwant as many steps as in\n%v", b.Steps, a.Steps)
			}
		})
	}
}

func TestJournalKeepsTheOrderOfSimultaneousEvents(t *testing.T) {
	// Events for a paused server wait until it resumes, at the same instant or later.
	for after := range slow.Count(12, 40) {
		t.Run(fmt.Sprintf("pause of %d events", after), func(t *testing.T) {
			s := open(t, config(func(c *script.Config) {
				if after%2 == 1 {
					c.Latency, c.Disk = netsim.Exactly(5*time.Millisecond), 0 // much happens at one instant
				}
			}), cluster.Options{})
			pass(s, 500)
			do(t, s, "pause s1", "pause s2")
			for range after {
				s.Step()
			}
			do(t, s, "resume s1", "append c1 x a")
			s.Advance(time.Duration(after) * 100 * time.Microsecond)
			do(t, s, "resume s2", "timeout all", "append c2 x b")
			pass(s, 1000)
			wantSameRun(t, "the replay, compared with the original", s, replay(t, s))
		})
	}
}

func TestARunThatIsHealedFromLossReplays(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Loss = netsim.Percent(5) }), cluster.Options{})
	pass(s, 3000)
	do(t, s, "append c1 x before")
	early := replay(t, s)
	pass(s, 10_000)
	do(t, s, "append c1 x after")
	pass(s, 10_500)
	wantSameRun(t, "the replay, compared with the original", s, replay(t, s))
	// A journal that was saved before the final heal still heals at the scheduled time.
	pass(early, 10_500)
	var v cluster.View
	early.View(&v)
	expect.Equal(t, "loss at the end of a run that was saved early", v.Network.Loss, 0)
}

// A run that is saved early lists its pending steps, and its configuration schedules the same
// steps.
func TestPendingStepsOfASavedRunHappenOnce(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Loss = netsim.Percent(5) }), cluster.Options{})
	pass(s, 3000)
	sc := s.Scenario()
	sc.Steps = append(sc.Steps, s.Ahead()...)
	again, err := cluster.Open(ours(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the saved run with its pending steps: %v", err)
	}
	pass(s, 10_000)
	pass(again, 10_000)
	wantSameRun(t, "the run saved at 3 s, compared with the original", s, again)
}

func TestRunThatStopsAtViolationsReplays(t *testing.T) {
	cfg := config(func(c *script.Config) {
		c.Without = []string{"majority-to-commit", "majority-to-win"}
		c.Faults = []script.Fault{script.FaultPartition}
	})
	s := open(t, cfg, cluster.Options{})
	stops := 0
	for !s.AdvanceTo(ms(9000)) {
		stops++
		do(t, s, "note stopped")
	}
	if stops == 0 {
		t.Fatal("the run without majority-to-commit and majority-to-win has no violation, want at least one")
	}
	wantSameRun(t, "replay of a run that stopped at violations", s, replay(t, s))
}

func TestWrongEventNumberDoesNotMoveAStep(t *testing.T) {
	// In the journal of another run, the event numbers do not match the times.
	for _, event := range []netsim.EventID{5, 1 << 40} {
		t.Run(fmt.Sprint("event number ", event), func(t *testing.T) {
			var last netsim.Time
			s, err := cluster.Open(ours(), &script.Scenario{Config: config(nil), Steps: []script.Step{
				{At: ms(700), Event: event, Action: script.Note{Text: "here"}},
			}}, cluster.Options{Observe: func(r *netsim.Record) {
				if r.At < last {
					t.Fatalf("event %d at %v follows an event at %v, want time to move only forward", r.ID, r.At, last)
				}
				last = r.At
			}})
			if err != nil {
				t.Fatalf("opening the run: %v", err)
			}
			pass(s, 1500)
			j := s.Scenario().Steps
			if expect.Len(t, "steps in the journal", j, 1) {
				expect.Equal(t, "the step's time in the journal", j[0].At, ms(700))
			}
			wantSameRun(t, "the replay, compared with the original", s, replay(t, s))
		})
	}
}

func TestSimultaneousStepsKeepTheirOrder(t *testing.T) {
	var steps []script.Step
	for _, at := range []int{0, 0, 100, 100, 100} {
		steps = append(steps, script.Step{At: ms(at), Action: script.Note{Text: fmt.Sprint(len(steps))}})
	}
	s := open(t, config(nil), cluster.Options{}, steps...)
	pass(s, 200)
	var got []string
	for i, st := range s.Scenario().Steps {
		got = append(got, st.Action.String())
		expect.Equal(t, fmt.Sprintf("time of %q in the journal", st.Action), st.At, steps[i].At)
		if st.Event == 0 {
			t.Errorf("%q has no event number in the journal, want one", st.Action)
		}
	}
	expect.DeepEqual(t, "journal", got, []string{"note 0", "note 1", "note 2", "note 3", "note 4"})
	wantSameRun(t, "the replay, compared with the original", s, replay(t, s))
}

func TestInvalidStepIsSkippedAndReported(t *testing.T) {
	s := open(t, config(nil), cluster.Options{},
		script.Step{At: ms(10), Action: script.Crash{Servers: script.Target{Leader: true}}},
		script.Step{At: ms(10), Action: script.Note{Text: "still here"}})
	pass(s, 100)
	if sk := s.Skipped(); expect.Len(t, "skipped steps", sk, 1) {
		expect.Contains(t, "why `crash leader` at 10ms was skipped", sk[0].Err.Error(), "there is no leader")
	}
	expect.Len(t, "performed steps", s.Scenario().Steps, 1)
	expect.Len(t, "pending steps", s.Ahead(), 0)
}

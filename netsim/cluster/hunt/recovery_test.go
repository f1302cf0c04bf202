package hunt

import (
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// filtered is our Raft behind a filter, which may drop or change the messages that it receives.
type filtered struct {
	raft.Machine
	filter func(st *raft.Status, ev raft.Deliver) []raft.Deliver
}

func (m filtered) Step(ev raft.Event, out *raft.Effects) {
	delivery, ok := ev.(*raft.Deliver)
	if !ok {
		m.Machine.Step(ev, out)
		return
	}
	st := raft.Status{NoLog: true}
	m.Inspect(&st)
	for _, passed := range m.filter(&st, *delivery) {
		m.Machine.Step(&passed, out)
	}
}

func withFilter(filter func(*raft.Status, raft.Deliver) []raft.Deliver) cluster.Code {
	code := builtin.Code()
	correct := code.Raft.New
	code.Raft.New = func() raft.Machine { return filtered{correct(), filter} }
	return code
}

// learnersDoNotVote stalls a cluster only if a server is down, and a learner has missed its promotion.
func learnersDoNotVote(st *raft.Status, ev raft.Deliver) []raft.Deliver {
	asksForVote := ev.Msg.Kind() == raft.KindRequestVote || ev.Msg.Kind() == raft.KindPreVote
	if asksForVote && slices.Contains(st.Config.Learners, st.ID) {
		return nil
	}
	return []raft.Deliver{ev}
}

// learnersConfirmReads lets a leader count the reply of a learner for another voter too.
func learnersConfirmReads(st *raft.Status, ev raft.Deliver) []raft.Deliver {
	reply, ok := ev.Msg.(*raft.AppendEntriesReply)
	voter := slices.IndexFunc(st.Config.Voters, func(id raft.ID) bool { return id != st.ID })
	if !ok || voter < 0 || !slices.Contains(st.Config.Learners, ev.From) {
		return []raft.Deliver{ev}
	}
	forged := &raft.AppendEntriesReply{Term: reply.Term, Success: true, Round: reply.Round}
	return []raft.Deliver{ev, {From: st.Config.Voters[voter], Msg: forged}}
}

func TestSubjectFindsItsTargetBug(t *testing.T) {
	const mostSeeds = 60
	for _, c := range []struct {
		subject string
		code    cluster.Code
		want    check.Property
	}{
		{"recovery", withFilter(learnersDoNotVote), check.Progress},
		{"minorities", withFilter(learnersConfirmReads), check.Linearizability},
	} {
		t.Run(c.subject, func(t *testing.T) {
			o := Default(c.code)
			o.Subjects = []string{c.subject}
			o.MaxEvents = 1
			var trial Trial
			for seed := uint64(1); !trial.Short; seed++ {
				if seed > mostSeeds {
					t.Fatalf("none of %d seeds fails, want a short run that finds the planted bug", mostSeeds)
				}
				var err error
				if trial, err = Try(c.code, o, seed); err != nil {
					t.Fatalf("trying seed %d: %v", seed, err)
				}
			}
			if first, _ := trial.First(); first.Property != c.want {
				t.Errorf("seed %d: the first violation is of %q (%s), want %q", trial.Seed, first.Property, first.Text, c.want)
			}
			if r, err := Run(builtin.Code(), trial.Scenario); err != nil || r.Failed() {
				t.Errorf("seed %d without the bug: got the violations %+v and the error %v, want neither", trial.Seed, r.Verdict.Violations, err)
			}
		})
	}
}

func TestCorrectCodeServesAClientAtTheEndOfARecovery(t *testing.T) {
	o := Default(builtin.Code())
	o.Subjects = []string{"recovery"}
	runs := slow.Count(10, 200)
	served, withMinorityDown := 0, 0
	eachShortRun(t, o, runs, func(s *cluster.Session) {
		if hasFinding(s) {
			t.Fatalf("seed %d: got the violations %+v, want none in\n%s", s.Config().Seed, s.Final().Violations, lines(scenarioOf(s)))
		}
		if len(s.Outstanding(nil)) == 0 {
			served++
		}
		for id := range raft.ID(script.MaxServers) {
			if g := s.Glance(id + 1); !g.Away && !g.Up {
				withMinorityDown++
				break
			}
		}
	})
	if served < runs*8/10 {
		t.Errorf("runs that end with all clients served: got %d of %d, want at least %d", served, runs, runs*8/10)
	}
	if withMinorityDown < runs*3/10 {
		t.Errorf("runs that end with a server down: got %d of %d, want at least %d", withMinorityDown, runs, runs*3/10)
	}
}

func TestCombinedSubjectHasTheSettingsAndMovesOfBoth(t *testing.T) {
	o := Default(builtin.Code())
	o.Subjects = []string{"pairs"}
	insert(t, &subjects, len(subjects), markerSubject())
	pairs := subjectOf(&o, 0)
	pairs.crosses = []string{"snapshots", "marker"} // in the copy of the table that insert has made

	sawFive := false
	eachShortRun(t, o, 12, func(s *cluster.Session) {
		sawFive = sawFive || s.Config().Servers == 5
		if s.Config().Snapshot == 0 {
			t.Errorf("seed %d has no snapshot size, want one from the subject `snapshots`", s.Config().Seed)
		}
		if !hasMarker(describe(s.Scenario())) {
			t.Errorf("seed %d: want the action `%v` from the subject `marker`, got\n%s", s.Config().Seed, marker, lines(s.Scenario()))
		}
	})
	if !sawFive {
		t.Error("no run has five servers, want some from the subject `marker`")
	}
}

func TestOnlyASlowElectionAfterAChangeWithoutPreVoteIsExcused(t *testing.T) {
	const (
		withoutPreVote = "without pre-vote\n"
		start          = "at 0s timeout s1\n"
		change         = "at 100ms add s4\n"
		restart        = "at 400ms crash all\nat 450ms restart all\n"
	)
	for name, c := range map[string]struct {
		scenario     string
		firstTimeout time.Duration
		want         bool
	}{
		"late election": {withoutPreVote + start + change + restart, 3 * time.Second, true},
		"no election":   {withoutPreVote + start + change + restart, time.Minute, false},
		"no change":     {withoutPreVote + start + restart, 3 * time.Second, false},
		"pre-vote":      {start + change + restart, 3 * time.Second, false},
	} {
		t.Run(name, func(t *testing.T) {
			code := builtin.Code()
			correct := code.Raft.New
			code.Raft.New = func() raft.Machine { return lateStarter{correct(), c.firstTimeout} }
			s, err := cluster.Open(code, scenario(t, "servers 3\nclients 1\nfor 3s\n"+c.scenario), cluster.Options{})
			if err != nil {
				t.Fatalf("opening the scenario: %v", err)
			}
			s.Advance(s.Config().For)
			if !hasFinding(s) {
				t.Fatal("got no violation, want a stall")
			}
			if got := isSlowElection(code, s); got != c.want {
				t.Errorf("isSlowElection = %t, want %t with a first timeout after %v in\n%s", got, c.want, c.firstTimeout, c.scenario)
			}
		})
	}
}

// lateStarter sets its first election timer much too late.
type lateStarter struct {
	raft.Machine
	firstTimeout time.Duration
}

func (m lateStarter) Step(ev raft.Event, out *raft.Effects) {
	m.Machine.Step(ev, out)
	if _, start := ev.(*raft.Start); start {
		out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerElection, Min: m.firstTimeout, Max: m.firstTimeout + time.Second})
	}
}

// neverRewinds lets a leader ignore that a follower has lost its part of a snapshot.
func neverRewinds(_ *raft.Status, ev raft.Deliver) []raft.Deliver {
	if reply, ok := ev.Msg.(*raft.InstallSnapshotReply); ok && reply.Have == 0 {
		return nil
	}
	return []raft.Deliver{ev}
}

func TestChunksFindALeaderThatNeverRestartsASnapshot(t *testing.T) {
	const seeds = 20
	o := Default(builtin.Code())
	o.Subjects = []string{"chunks"}
	found := 0
	for seed := range uint64(seeds) {
		for _, broken := range []bool{false, true} {
			code := builtin.Code()
			if broken {
				code = withFilter(neverRewinds)
			}
			s, err := driveShortRun(code, &o, shortSeed(seed+1, 0))
			if err != nil {
				t.Fatalf("seed %d, bug planted = %t: making the short run: %v", seed+1, broken, err)
			}
			switch v := s.Final(); {
			case broken && v.Progress == check.No:
				found++
			case !v.OK():
				t.Errorf("seed %d, bug planted = %t: got the violations %+v, want none other than the stall of the broken code", seed+1, broken, v.Violations)
			}
		}
	}
	if want := seeds / 2; found < want {
		t.Errorf("%d of %d runs find the stall, want at least %d", found, seeds, want)
	}
}

// In this run, a message is on its way to a paused server when the moves end.
func TestFinalRecoveryWithAPausedServerReplaysIdentically(t *testing.T) {
	o := Default(builtin.Code())
	o.Subjects = []string{"recovery"}
	s, err := driveShortRun(builtin.Code(), &o, 1396)
	if err != nil {
		t.Fatalf("driving short run 1396: %v", err)
	}
	if r, err := Run(builtin.Code(), scenarioOf(s)); err != nil || r.Digest != s.Digest() {
		t.Errorf("replaying short run 1396 from its scenario: got the digest %x and the error %v, want the original run's digest %x", r.Digest, err, s.Digest())
	}
}

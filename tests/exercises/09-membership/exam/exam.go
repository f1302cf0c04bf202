// Package exam tests exercise 9, membership changes.
//
// [Exercise] lists the graded tests, most of which run a simulated cluster. steps.go maps README steps to tests and to
// checks, which have no points of their own and mostly feed events to a probe (one isolated machine).
//
// The tests are in exam.go, rules.go (narrower cases), safety.go, sequences.go and stalereads.go, and the checks in
// *checks.go. The founders are the initial voters, S1 to S3.
package exam

import (
	"fmt"
	"slices"
	"time"

	"raftarium/internal/conformance/promise"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	reads "raftarium/tests/exercises/08-reads/exam"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/internal/subject"
	"raftarium/tests/exercises/lab"
)

// waitLimit is how long to wait without progress. It allows for several elections.
const waitLimit = 2 * time.Second

// Exercise returns exercise 9: membership changes, one server at a time.
func Exercise() lab.Exercise {
	return lab.Listed("09-membership", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: reads.Exercise,

		Judged: lab.Raft,
		Tests: []lab.Test{
			{
				Name: "learner", Points: 3, Config: size(3, 1), Section: "dissertation 4.2.1",
				What: "a new server receives the log, but doesn't count toward majorities yet",
				Play: lab.Steps(addLearner),
			},
			{
				Name: "promote", Points: 3, Config: size(3, 1), Section: "dissertation 4.1",
				What: "a learner that has caught up becomes a voter, and counts toward majorities",
				Play: lab.Steps(promote),
			},
			{
				Name: "remove", Points: 3, Config: size(3, 1), Section: "dissertation 4.1",
				What: "a removed server no longer counts toward majorities",
				Play: lab.Steps(removeFollower),
			},
			{
				Name: "remove-leader", Points: 3, Config: size(3, 1), Section: "dissertation 4.2.2",
				What: "a removed leader steps down when its removal is committed",
				Play: lab.Steps(removeLeader),
			},
			{
				Name: "one-at-a-time", Points: 3, Config: size(4, 2), Section: "dissertation 4.1", Seeds: 4,
				What: "a leader accepts a change only after it has committed the previous change, and an entry from its own term",
				Play: lab.Steps(oneAtATime),
			},
			{
				Name: "remembers", Points: 2, Config: compacting, Section: "dissertation 4.1",
				What: "a server recovers the configuration after a crash, from its log or its snapshot",
				Play: lab.Steps(recoversConfig),
			},
			{
				Name: "churn", Points: 2, Config: unreliable, Seeds: 4,
				What: "servers come and go under load, with crashes and partitions",
				Play: lab.Steps(churn),
			},
			{
				Name: "one-voter", Points: 2, Section: "dissertation 4.1", Config: size(3, 1), Seeds: 1,
				What: "a request that changes more than one voter is invalid",
				Play: lab.Steps(rejectsTwoVoterChanges),
			},
			{
				Name: "new-voter", Points: 1, Section: "dissertation 4.2.1", Config: size(3, 1), Seeds: 1,
				What: "only a learner that has caught up becomes a voter",
				Play: lab.Steps(newVoter),
			},
			{
				Name: "learners-elect", Points: 1, Section: "dissertation 4.2.1", Config: size(3, 1), Seeds: 1,
				What: "learners' votes can't elect a leader, but every server answers vote requests",
				Play: lab.Steps(learnersCannotElect),
			},
			{
				Name: "answers", Points: 1, Section: "dissertation 4.1", Config: size(3, 1), Seeds: 1,
				What: "a server answers a change with NotLeader, Busy or Accepted; after Accepted, it answers again with Done or Lost",
				Play: lab.Steps(answersChanges),
			},
			{
				Name: "returns", Points: 1, Section: "dissertation 4.1", Config: size(3, 1), Seeds: 1,
				What: "a server returns to the previous configuration if the latest configuration entry is overwritten",
				Play: lab.Steps(revertsConfig),
			},
			{
				Name: "in-snapshots", Points: 2, Section: "§7, dissertation 4.1", Config: compacting,
				What: "a snapshot holds the configuration that was in effect at its index, and a follower that installs the snapshot uses that configuration",
				Play: lab.Steps(inSnapshots),
			},
			lab.Sound(1, size(3, 2), "add s4", "load append 1", "promote s4", "remove s1"),
			lab.Hunt(3, size(3, 1), setUpLearners),
		},
	})
}

func size(servers, clients int) func(*script.Config) {
	return func(c *script.Config) { c.Servers, c.Clients, c.Keys = servers, clients, 2 }
}

var compacting = lab.Settings("servers 3", "clients 1", "keys 2", "snapshot 300")

var unreliable = lab.Settings("servers 3", "clients 3", "keys 2", "latency 1ms..15ms", "loss 3%", "duplicate 5%")

// awaitConfig waits until the leader has committed the given configuration.
func awaitConfig(r *lab.T, voters, learners []raft.ID) {
	want := raft.Config{Voters: voters, Learners: learners}
	r = r.Hint("The leader must answer ChangeMembership, and Inspect must report the new configuration in st.Config and st.ConfigIndex")
	r.Explain(r.Stands).Wants(2*waitLimit, fmt.Sprintf("the configuration %q should be committed", want.String()), func() string {
		l := r.Leader()
		if l == raft.None {
			return "there is no leader"
		}
		switch s := &r.Server(l).Raft; {
		case !slices.Equal(s.Config.Voters, voters) || !slices.Equal(s.Config.Learners, learners):
			return fmt.Sprintf("the leader %v has the configuration %q", l, s.Config.String())
		case s.ConfigIndex > s.Commit:
			return fmt.Sprintf("the leader %v has that configuration at index %d, and its commit index is only %d", l, s.ConfigIndex, s.Commit)
		}
		return ""
	})
}

func ids(list ...raft.ID) []raft.ID { return list }

// addLearner checks that a learner receives the log, but neither counts towards commits nor campaigns. It also runs
// learnerConfirmsNoRead.
func addLearner(r *lab.T) {
	r.Appends(waitLimit, 0, 5)
	r.Do("add s4")
	awaitConfig(r, ids(1, 2, 3), ids(4))
	r.Prefix("after s4 joined: ").Everywhere(waitLimit, "x", "0.1.2.3.4.", 4)
	// Cut off the other two voters. The leader can then commit only by wrongly counting the learner.
	leader := r.Elected(waitLimit)
	var out []raft.ID
	for _, id := range ids(1, 2, 3) {
		if id != leader {
			out = append(out, id)
		}
	}
	r.Do("isolate %s", lab.Names(out...))
	r.Do("append c1 x no.")
	before := r.Server(leader).Raft.Commit
	// This fails harmlessly if the learner has no timer.
	_, _ = r.Session.Do("timeout s4")
	r.Always(700*time.Millisecond, func() error {
		if now := r.Server(leader).Raft.Commit; now > before {
			err := fmt.Errorf("%v committed index %d, although it can't reach any other voter. A leader must not count a learner's copy", leader, now)
			return lab.AtEntry(leader, now, err)
		}
		if s := r.Server(4); s.Raft.Role != raft.Follower {
			return fmt.Errorf("the learner s4 became a %v. A learner must not start an election", s.Raft.Role)
		}
		return nil
	})
	learnerConfirmsNoRead(r)
}

// promote checks that promoted learners count towards a majority. It also runs foundersConfirmNoRead and
// countsFourVoters.
func promote(r *lab.T) {
	r.Appends(waitLimit, 0, 3)
	r.DoAll("add s4", "add s5")
	awaitConfig(r, ids(1, 2, 3), ids(4, 5))
	r.Wait(lab.Millis(300)) // let the learners catch up
	r.DoAll("promote s4", "promote s5")
	awaitConfig(r, ids(1, 2, 3, 4, 5), nil)
	// With five voters, two may crash.
	leader := r.Elected(waitLimit)
	other := leader%3 + 1
	r.Do("crash %v %v", leader, other)
	r.Prefix("with five voters, of which %v and %v are down: ", leader, other).Ask(1, 2*waitLimit, "append", "x more")
	r.Everywhere(waitLimit, "x", "0.1.2.more", 4, 5)
	foundersConfirmNoRead(r)
	r.Seedless(func() { countsFourVoters(r, logSources()) })
}

// removeFollower checks that a removed server no longer counts. It also runs removedLeaderConfirmsNoRead and
// countsNewVoters.
func removeFollower(r *lab.T) {
	r.Appends(waitLimit, 0, 3)
	leader := r.Elected(waitLimit)
	others := r.Others(leader)
	r.Do("remove %v", others[0])
	left := ids(leader, others[1])
	slices.Sort(left)
	awaitConfig(r, left, nil)
	// With two voters, both are needed. The third server does not count.
	r.Do("crash %v", others[1])
	before := r.Server(leader).Raft.Commit
	r.Do("append c1 x no.")
	r.Always(700*time.Millisecond, func() error {
		if l := r.Leader(); l != raft.None && r.Server(l).Raft.Commit > before {
			err := fmt.Errorf("%v committed index %d, although one of the two voters %v is down. With two voters, a majority needs both voters. A leader must not count a removed server", l, r.Server(l).Raft.Commit, left)
			return lab.AtEntry(l, r.Server(l).Raft.Commit, err)
		}
		return nil
	})
	removedLeaderConfirmsNoRead(r)
	r.Seedless(func() { countsNewVoters(r) })
}

// removeLeader checks that the remaining voters replace a removed leader. It also runs removedButNeeded, ignoresOwnVote
// and package promise's read checks.
func removeLeader(r *lab.T) {
	r.Appends(waitLimit, 0, 3)
	leader := r.Elected(waitLimit)
	left := r.Others(leader)
	r.Do("remove %v", leader)
	r.Until(2*waitLimit, fmt.Sprintf("one of the remaining voters (%s) should become leader, with a configuration that no longer has the old leader %v", lab.Names(left...), leader), func() bool {
		l := r.Leader()
		return slices.Contains(left, l) && slices.Equal(r.Server(l).Raft.Config.Voters, left)
	})
	r.Ask(1, 2*waitLimit, "append", "x more")
	removedButNeeded(r)
	ignoresOwnVote(r)
	r.Seedless(func() {
		spy.ExpectPromises(r.Code.Raft, promise.Reads())
		spy.ExpectPromises(r.Code.Raft, promise.ReadsDuringChanges())
	})
}

// removedButNeeded checks that a server still campaigns while its removal is uncommitted. It removes the leader from a
// cluster of two. Its entry reaches no other server before the leader restarts. The other server has a shorter log, so
// it cannot win an election.
func removedButNeeded(r *lab.T) {
	leader := r.Elected(waitLimit)
	left := slices.DeleteFunc(slices.Clone(r.Server(leader).Raft.Config.Voters), func(id raft.ID) bool { return id == leader })
	before := r.Server(leader).Raft.Last()
	r.DoAll(fmt.Sprintf("cut %v -> %s", leader, lab.Names(left...)), fmt.Sprintf("remove %v", leader))
	r.Wait(lab.Millis(50)) // for the disk write
	if now := r.Server(leader).Raft.Last(); now <= before {
		r.AtEntry(leader, now).Fatalf("the leader %v was asked to remove itself, but appended no entry: its log still ends at index %d", leader, now)
	}
	r.DoAll(fmt.Sprintf("crash %v", leader), "heal", fmt.Sprintf("restart %v", leader))
	r.Hint("Only the removed server can win an election, because its log is the most up to date. So a server must keep starting elections until it knows that its removal is committed").
		Prefix("only %v has the uncommitted entry that removes it, and %s lacks that entry: ", leader, lab.Names(left...)).
		Ask(1, 2*waitLimit, "append", "x end")
	awaitConfig(r, left, nil)
}

// oneAtATime checks that a voter can be removed while the leader is cut off, and then added back. It also runs
// tooEarly.
func oneAtATime(r *lab.T) {
	r.Appends(waitLimit, 0, 3)
	for round := range 3 {
		leader := r.Elected(waitLimit)
		others := r.Others(leader)
		out := others[r.Draw(len(others), uint64(round))]
		lines := []string{fmt.Sprintf("isolate %v", leader), fmt.Sprintf("remove %v", out)}
		if round == 1 {
			lines = []string{fmt.Sprintf("remove %v", out), fmt.Sprintf("isolate %v", leader)}
		}
		r.DoAll(lines...)
		r.Wait(lab.Millis(400 + r.Draw(400, uint64(round), 1)))
		r.Do("heal")
		r.Until(2*waitLimit, fmt.Sprintf("some leader should commit a configuration in which %v isn't a voter", out), func() bool {
			l := r.Leader()
			if l == raft.None {
				return false
			}
			s := &r.Server(l).Raft
			return len(s.Config.Voters) > 0 && !slices.Contains(s.Config.Voters, out) && s.ConfigIndex <= s.Commit
		})
		if r.Leader() == out { // stepping down on removal is taught and tested later
			r.DoAll(fmt.Sprintf("crash %v", out), fmt.Sprintf("restart %v", out))
		}
		r.DoAll(fmt.Sprintf("add %v", out), fmt.Sprintf("promote %v", out))
		awaitConfig(r.Prefix("round %d: ", round+1), ids(1, 2, 3, 4), nil)
	}
	r.Ask(1, waitLimit, "append", "x end")
	tooEarly(r)
}

// tooEarly requests changes that a leader must refuse for the moment: before it has committed an
// entry of its term, and while another change is uncommitted.
func tooEarly(r *lab.T) {
	before := r.Elected(waitLimit)
	r.Do("isolate %v", before)
	r.Another(2*waitLimit, before)
	leader := r.Leader()
	s := &r.Server(leader).Raft
	if e := s.Entry(s.Commit); e == nil || e.Term < s.Term {
		index := s.ConfigIndex
		r.Do("isolate %v", leader)
		r.Do("remove %v", before)
		r.Wait(lab.Millis(40))
		if s = &r.Server(leader).Raft; s.Role == raft.Leader && s.ConfigIndex != index {
			r.Fatalf("%v changed the configuration before it had committed an entry in its term %d. A new leader must wait for that commit, because an earlier leader may have started a different change", leader, s.Term)
		}
	}
	r.Do("heal")
	r.Wait(lab.Millis(300))
	leader = r.Elected(2 * waitLimit)
	voters := r.Server(leader).Raft.Config.Voters
	r.Do("isolate %v", leader)
	for _, id := range voters {
		if id != leader {
			r.Do("remove %v", id)
		}
	}
	r.Wait(lab.Millis(100))
	if now := r.Server(leader).Raft.Config.Voters; len(now) < len(voters)-1 {
		r.Fatalf("%v can't reach any other server, but it went from the voters %v to %v, which takes more than one change. A leader must wait until one change is committed before it accepts the next", leader, voters, now)
	}
}

// recoversConfig checks that the configuration survives a crash, first in the log and then in a snapshot. It also runs
// restartsWithFourVoters and countsByItsLog.
func recoversConfig(r *lab.T) {
	r.Appends(waitLimit, 0, 3)
	r.DoAll("add s4", "promote s4")
	want := ids(1, 2, 3, 4)
	for round := range 2 {
		awaitConfig(r, want, nil)
		if round == 1 { // compact the configuration entry
			for i := range 30 {
				r.Ask(1, waitLimit, "put", fmt.Sprintf("y value-%d", i))
			}
			if s := r.Server(r.Leader()); s.Raft.FirstIndex() < 8 {
				r.AtEntry(s.ID, s.Raft.FirstIndex()).Fatalf("%v's log still begins at index %d after 30 operations. It should have been compacted by now", s.ID, s.Raft.FirstIndex())
			}
		}
		awaitCatchUp(r) // a commit shows only that a majority has the configuration on disk
		r.DoAll("crash all", "restart all")
		for _, id := range want {
			if c := r.Server(id).Raft.Config; !slices.Equal(c.Voters, want) {
				r.Fatalf("%v has the voters %v after a restart, but had %v before. A server must use the last configuration in its log, or its snapshot's configuration if the log has none", id, c.Voters, want)
			}
		}
	}
	r.Ask(1, waitLimit, "append", "x end")
	r.Seedless(func() {
		restartsWithFourVoters(r, logSources())
		countsByItsLog(r)
	})
}

// churn checks that additions and removals commit despite load, crashes and partitions.
func churn(r *lab.T) {
	joined := appliedConfig(r, func(members []raft.ID) bool { return slices.Contains(members, 4) })
	left := appliedConfig(r, func(members []raft.ID) bool {
		isGone := func(id raft.ID) bool { return !slices.Contains(members, id) }
		return slices.ContainsFunc(ids(1, 2, 3), isGone)
	})

	r.Do("load append 2")
	steps := []string{
		"add s4", "promote s4", "isolate leader", "heal", "add s5", "promote s5", "crash leader", "restart all",
		"remove s1", "isolate s2", "heal", "remove leader", "crash s3", "restart all",
	}
	for i, line := range steps {
		r.Wait(lab.Millis(150 + r.Draw(300, uint64(i))))
		// Skip the action if its server has already left or if there is no leader.
		_, _ = r.Session.Do(line)
	}
	r.Settle(3 * waitLimit)
	joined.Await(r, "the operator added s4, so a configuration with s4 should be committed")
	left.Await(r, "the operator removed s1, so a configuration without s1 should be committed")
}

// appliedConfig returns an event that happens when a node applies a configuration whose members satisfy matches.
func appliedConfig(r *lab.T, matches func(members []raft.ID) bool) *subject.Event {
	isMatch := func(e raft.Entry) bool {
		if e.Kind != raft.EntryConfig {
			return false
		}
		config, err := raft.DecodeConfig(e.Data)
		return err == nil && matches(config.Members())
	}
	return subject.Step(r, func(_ raft.ID, _ raft.Event, out *raft.Effects) bool {
		return slices.ContainsFunc(out.Applies, func(a raft.Apply) bool { return slices.ContainsFunc(a.Entries, isMatch) })
	})
}

package exam

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/promise"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/internal/subject"
	"raftarium/tests/exercises/lab"
)

// setUpLearners adds s4 and s5, and waits until they have caught up and the cluster is idle.
func setUpLearners(r *lab.T) {
	r.Appends(waitLimit, 0, 3)
	r.DoAll("add s4", "add s5")
	awaitConfig(r, ids(1, 2, 3), ids(4, 5))
	r.Everywhere(waitLimit, "x", lab.Numbers(3), 4, 5)
	awaitCatchUp(r)
}

// awaitCatchUp waits until all servers have the leader's log, and the leader has had time to learn that.
func awaitCatchUp(r *lab.T) {
	r.Explain(r.Stands).Until(waitLimit, "all servers should have the leader's whole log", func() bool {
		leader := r.Leader()
		lags := func(id raft.ID) bool { return r.Server(id).Raft.Last() < r.Server(leader).Raft.Last() }
		return leader != raft.None && !slices.ContainsFunc(r.Others(), lags)
	})
	r.Wait(lab.Millis(300))
}

func changeRequest(voters, learners []raft.ID) *raft.ChangeMembership {
	return &raft.ChangeMembership{Handle: spy.Handle, Voters: slices.Sorted(slices.Values(voters)), Learners: learners}
}

// accepted reports whether the request with [spy.Handle] was appended to the log.
func accepted(out *spy.Effects) bool { return out.Answered(spy.Handle, raft.Accepted, raft.Done) }

// rejectsTwoVoterChanges checks that changing two voters at once is Invalid.
func rejectsTwoVoterChanges(r *lab.T) {
	setUpLearners(r)
	leader := r.Elected(waitLimit)
	other := leader%3 + 1
	for _, c := range []struct {
		what    string
		request *raft.ChangeMembership
	}{
		{"promote two learners", changeRequest(ids(1, 2, 3, 4, 5), nil)},
		{"remove two voters", changeRequest(ids(leader), ids(4, 5))},
		{"turn two voters into learners", changeRequest(ids(leader), r.Others(leader))},
		{"remove one voter and promote a learner", changeRequest(ids(leader, other, 4), ids(5))},
	} {
		p := r.Tap.Copy(leader)
		m := spy.Mismatch{
			Mistake: "a leader did not refuse a change of several voters",
			Had:     "been the leader of three voters and the learners S4 and S5",
			Got:     fmt.Sprintf("a request to %s at once", c.what),
			Rule:    "A majority of the old voters and a majority of the new voters might have no server in common. So a leader must answer Invalid if a request changes more than one voter.",
		}
		p.Step(c.request).ExpectOutcome(m, spy.Handle, raft.Invalid)
	}
}

// newVoter checks that neither a lagging learner nor a non-member can become a voter.
func newVoter(r *lab.T) {
	const rule = "A server can't help to commit entries until it has the log. So a new voter must be a learner that has caught up."
	r.Appends(waitLimit, 0, 20)
	r.DoAll("add s4", "pause s4")
	awaitConfig(r, ids(1, 2, 3), ids(4))
	r.Wait(lab.Millis(100))
	leader := r.Elected(waitLimit)
	p := r.Tap.Copy(leader)
	m := spy.Mismatch{
		Mistake: "a leader did not postpone the promotion of a learner that is behind",
		Had:     "been the leader, with over 20 entries that the learner S4 lacks",
		Got:     "a request to promote S4",
		Rule:    rule + " Until then, the leader must answer Busy, so that the operator asks again.",
	}
	p.Step(changeRequest(ids(1, 2, 3, 4), nil)).ExpectOutcome(m, spy.Handle, raft.Busy)

	p = r.Tap.Copy(leader)
	if accepted(p.Step(changeRequest(ids(1, 2, 3, 5), ids(4)))) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader accepted a new voter that wasn't a learner",
			Had:      "been the leader of the voters S1, S2 and S3 and the learner S4",
			Got:      "a request to make S5 a voter",
			Expected: "a refusal",
			Found:    "an accepted change",
			Rule:     rule,
		})
	}
}

// learnersCannotElect checks that one voter and two learners can't elect a leader, despite being three of five servers.
// It also runs votesAnyway.
func learnersCannotElect(r *lab.T) {
	setUpLearners(r)
	leader := r.Elected(waitLimit)
	voter := leader%3 + 1
	term := r.Server(voter).Raft.Term
	r.Do("isolate %v s4 s5", voter)
	r.Rule("A candidate needs a majority of the voters, so it must not count learners' votes").Always(waitLimit/2, func() error {
		if r.Server(voter).Raft.Role == raft.Leader {
			return fmt.Errorf("%v became leader, although it can reach only the learners s4 and s5", voter)
		}
		return nil
	})
	subject.AwaitElection(r, voter, term)
	votesAnyway(r)
}

// votesAnyway checks that a server votes regardless of its configuration, which may be outdated.
func votesAnyway(r *lab.T) {
	const rule = "A server must answer a RequestVote without checking its own configuration, because the candidate may have a newer one."
	learner := newLearner(r, 2)
	if !learner.Grants(3, 3, 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a learner did not vote, although it may be a voter in the candidate's configuration",
			Had:      "a configuration in which it is a learner, and no leader for a long time",
			Got:      "a RequestVote with a newer term from S3, whose log is longer",
			Expected: "a granted vote",
			Found:    "no vote",
			Rule:     rule,
		})
	}

	voter := spy.Fresh(r.Code.Raft)
	voter.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1), Commit: 1})
	if !voter.Grants(4, 3, 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a voter did not vote for an unknown candidate, which may have joined in a newer configuration",
			Had:      "a configuration without S4, and no leader for a long time",
			Got:      "a RequestVote with a newer term from S4, whose log is longer",
			Expected: "a granted vote",
			Found:    "no vote",
			Rule:     rule,
		})
	}
}

// answersChanges checks the answers NotLeader, Busy, Accepted, Done and Lost. It also runs waitsForChange and
// waitsInEachTerm.
func answersChanges(r *lab.T) {
	done := false
	r.Tap.Node = func(_ raft.ID, _ raft.Event, out *raft.Effects) error {
		done = done || slices.ContainsFunc(out.Answers, func(a raft.Answer) bool { return a.Outcome == raft.Done })
		return nil
	}
	r.Appends(waitLimit, 0, 3)
	r.Do("add s4")
	awaitConfig(r, ids(1, 2, 3), ids(4))
	r.Hint("When a change's entry is committed, the leader must answer Done").
		Until(waitLimit, "the request to add s4 should get its second answer, Done", func() bool { return done })
	awaitCatchUp(r)
	leader := r.Elected(waitLimit)
	follower := leader%3 + 1
	promotion := changeRequest(ids(1, 2, 3, 4), nil)

	p := r.Tap.Copy(follower)
	m := spy.Mismatch{
		Mistake: "a follower did not refuse a change",
		Had:     "been a follower",
		Got:     "ChangeMembership",
		Rule:    "A server that isn't the leader must answer NotLeader.",
	}
	p.Step(promotion).ExpectOutcome(m, spy.Handle, raft.NotLeader)

	p.Elect()
	m = spy.Mismatch{
		Mistake: "a new leader did not postpone a change",
		Had:     "just become leader, and had committed no entry from its term yet",
		Got:     "ChangeMembership",
		Rule:    "A leader must answer Busy until it has committed an entry from its own term.",
	}
	p.Step(changeRequest(ids(1, 2, 3), nil)).ExpectOutcome(m, spy.Handle, raft.Busy)

	p = r.Tap.Copy(leader)
	m = spy.Mismatch{
		Mistake: "a leader gave the wrong first answer to a change",
		Had:     "been the leader, with a learner S4 that had caught up",
		Got:     "a request to promote S4, and no reply from a follower yet",
		Rule:    "If a change is valid and there is no reason to answer Busy, a leader must append its entry and answer Accepted at once.",
	}
	p.Step(promotion).ExpectOutcome(m, spy.Handle, raft.Accepted)

	second := changeRequest(ids(1, 2, 3, 4), ids(5))
	second.Handle++
	m = spy.Mismatch{
		Mistake: "a leader did not postpone a second change",
		Had:     "been the leader, with an uncommitted change",
		Got:     "a request for another change",
		Rule:    "A leader must answer Busy until the previous change is committed.",
	}
	p.Step(second).ExpectOutcome(m, second.Handle, raft.Busy)

	m = spy.Mismatch{
		Mistake: "a leader stepped down without answering its pending change with Lost",
		Had:     "been the leader, with an accepted but uncommitted change",
		Got:     "an AppendEntries from the next term",
		Rule:    "The operator is waiting for the result, and the next leader may replace the entry. So a leader that steps down must give the change a second answer, Lost.",
	}
	p.Depose(follower).ExpectOutcome(m, spy.Handle, raft.Lost)

	waitsForChange(r)
	waitsInEachTerm(r)
}

// appendPromotion has a cloned leader append S4's promotion without replicating it.
func appendPromotion(p *spy.Probe) {
	m := spy.Mismatch{
		Mistake: "a leader did not accept a valid change",
		Had:     "been the leader, with a learner S4 that had caught up",
		Got:     "a request to promote S4",
		Rule:    "If a change is valid and there is no reason to answer Busy, a leader must append its entry and answer Accepted at once.",
	}
	if p.Situation != "" {
		m.Had += ", " + p.Situation
	}
	p.Step(changeRequest(ids(1, 2, 3, 4), ids(5))).ExpectOutcome(m, spy.Handle, raft.Accepted, raft.Done)

	voters := p.Status().Config.Voters
	m.Mistake = "a leader did not use the configuration that it had just appended"
	m.Rule = "A server must use the latest configuration in its log, even if that entry isn't committed."
	m.Require(slices.Equal(voters, ids(1, 2, 3, 4)), "the voters [s1 s2 s3 s4]", fmt.Sprintf("the voters %v", voters))
}

// revertsConfig checks that a server drops a configuration that the next leader overwrites.
func revertsConfig(r *lab.T) {
	setUpLearners(r)
	leader := r.Elected(waitLimit)
	before := r.Server(leader).Raft
	last, term := before.Last(), before.Term
	p := r.Tap.Copy(leader)
	appendPromotion(p)
	had := fmt.Sprintf("an uncommitted entry that promotes S4, at index %d in term %d", last+1, term)
	heartbeat := &raft.AppendEntries{Term: term + 1, PrevIndex: last + 1, PrevTerm: term + 1, Commit: last + 1}
	p.Deliver(leader%3+1, heartbeat)
	if commit := p.Status().Commit; commit > last {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server committed a configuration that the new leader does not have",
			Had:      had,
			Got:      fmt.Sprintf("a heartbeat from a new leader, with PrevIndex %d, PrevTerm %d and Commit %d", heartbeat.PrevIndex, heartbeat.PrevTerm, heartbeat.Commit),
			Expected: fmt.Sprintf("a commit index of at most %d", last),
			Found:    fmt.Sprintf("commit index %d", commit),
			Rule:     "A follower must run the consistency check even if an AppendEntries has no entries (exercise 2).",
		})
	}

	replacement := raft.Entry{Term: term + 1, Index: last + 1, Kind: raft.EntryNoOp}
	p.Deliver(leader%3+1, &raft.AppendEntries{Term: term + 1, PrevIndex: last, PrevTerm: term, Entries: []raft.Entry{replacement}})
	if c := p.Status().Config; !slices.Equal(c.Voters, ids(1, 2, 3)) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server kept a configuration whose entry was replaced",
			Had:      had,
			Got:      "AppendEntries from a new leader, with a no-op for that index",
			Expected: "the voters [s1 s2 s3]",
			Found:    fmt.Sprintf("the voters %v", c.Voters),
			Rule:     "When a server removes entries, it must go back to the latest configuration in its remaining log.",
		})
	}
}

// inSnapshots checks that a snapshot holds the configuration at its index and passes it to followers. It also runs
// sendsSnapshotConfig, countsFourVoters, restartsWithFourVoters, countsByItsSnapshot and [promise.Transfers].
func inSnapshots(r *lab.T) {
	r.Appends(waitLimit, 0, 3)
	absent := r.Elected(waitLimit)%3 + 1
	r.Do("crash %v", absent)
	r.DoAll("add s4", "add s5")
	awaitConfig(r, ids(1, 2, 3), ids(4, 5))
	for i := range 30 {
		r.Ask(1, waitLimit, "put", fmt.Sprintf("y value-%d", i))
	}
	r.Do("restart %v", absent)
	r.Everywhere(waitLimit, "y", "value-29", absent)
	for _, when := range []string{"installed a snapshot", "installed a snapshot and restarted"} {
		r.Wait(lab.Millis(5)) // let the write finish
		if c := r.Server(absent).Raft.Config; !slices.Equal(c.Learners, ids(4, 5)) {
			r.Fatalf("%v %s, but its configuration is %q, without the learners s4 and s5. InstallSnapshot and raft.Snapshot must carry the configuration, and a follower must adopt it", absent, when, c.String())
		}
		r.DoAll(fmt.Sprintf("crash %v", absent), fmt.Sprintf("restart %v", absent))
	}

	// A compaction during a change must store the configuration before that change.
	leader := r.Elected(waitLimit)
	for attempts := 0; attempts < 3 && r.Server(leader).Raft.Snapshot.Index == r.Server(leader).KV.Applied; attempts++ {
		r.Ask(1, waitLimit, "put", "y v")
	}
	awaitCatchUp(r)
	leader = r.Elected(waitLimit)
	p := r.Tap.Copy(leader)
	appendPromotion(p)
	compact := &raft.Compact{Index: r.Server(leader).KV.Applied, State: []byte(spy.ServiceState)}
	for _, s := range p.Step(compact).Saves {
		if s.Snapshot != nil && !slices.Equal(s.Snapshot.Config.Voters, ids(1, 2, 3)) {
			spy.Fail(spy.Mismatch{
				Mistake:  "a leader saved the wrong configuration in its snapshot",
				Had:      "been the leader, with an uncommitted promotion of S4 at the end of its log",
				Got:      "Compact for an index before that promotion",
				Expected: "a snapshot with the voters [s1 s2 s3]",
				Found:    fmt.Sprintf("the voters %v", s.Snapshot.Config.Voters),
				Rule:     "A snapshot must hold the configuration that was in effect at the snapshot's index.",
			})
		}
	}

	// The first entry after a snapshot may be a configuration.
	p = r.Tap.Copy(leader)
	p.Step(compact)
	p.Situation = "after compacting its whole log"
	appendPromotion(p)
	r.Seedless(func() {
		sendsSnapshotConfig(r)
		countsFourVoters(r, snapshotSources(r))
		restartsWithFourVoters(r, snapshotSources(r))
		countsByItsSnapshot(r)
		spy.ExpectPromises(r.Code.Raft, promise.Transfers())
	})
}

// sendsSnapshotConfig checks that InstallSnapshot carries the snapshot's configuration, even if the log has a newer
// one.
func sendsSnapshotConfig(r *lab.T) {
	const last = 5
	stored := raft.Config{Voters: ids(1, 2, 3)}
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 1}, spy.SavedSnapshot(r.Code.Raft, raft.Entry{Index: last, Term: 1}, stored))
	p.Replicate(3, last, p.Elect(), spy.UpTo(last+1))
	p.Replicate(2, 0, p.Step(changeRequest(ids(1, 2, 3), ids(4))), func(out *spy.Effects, _ raft.Index) bool {
		snapshots := spy.Sent[*raft.InstallSnapshot](out, 2)
		for _, m := range snapshots {
			if len(m.Config.Learners) > 0 {
				spy.Fail(spy.Mismatch{
					Mistake:  "a leader sent its snapshot with a later configuration",
					Had:      "been the leader, with a snapshot that has no learners, and a later entry that adds the learner S4",
					Got:      "a refusal from a follower with an empty log",
					Expected: fmt.Sprintf("InstallSnapshot with the configuration %q", stored.String()),
					Found:    fmt.Sprintf("the configuration %q", m.Config.String()),
					Rule:     "InstallSnapshot must carry the configuration that was in effect at the snapshot's last index.",
				})
			}
		}
		return len(snapshots) > 0
	})
}

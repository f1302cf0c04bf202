package exam

// The tests in this file each check one rule of the README.

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// addLearners adds s4 and s5, and waits until they have caught up and the cluster is idle.
func addLearners(r *lab.T) {
	r.Appends(soon, 0, 3)
	r.DoAll("add s4", "add s5")
	config(r, ids(1, 2, 3), ids(4, 5))
	r.Everywhere(soon, "x", lab.Numbers(3), 4, 5)
	caughtUp(r)
}

// caughtUp waits until all servers have the leader's log, and the leader has had time to learn that.
func caughtUp(r *lab.T) {
	r.Explain(r.Stands).Until(soon, "all servers should have the whole log of the leader", func() bool {
		leader := r.Leader()
		lags := func(id raft.ID) bool { return r.Server(id).Raft.Last() < r.Server(leader).Raft.Last() }
		return leader != raft.None && !slices.ContainsFunc(r.Others(), lags)
	})
	r.Wait(lab.Millis(300))
}

// change returns a request for a configuration.
func change(voters, learners []raft.ID) *raft.ChangeMembership {
	return &raft.ChangeMembership{Handle: spy.Handle, Voters: slices.Sorted(slices.Values(voters)), Learners: learners}
}

// accepted reports whether the request of change has become an entry.
func accepted(out *spy.Effects) bool { return out.Answered(spy.Handle, raft.Accepted, raft.Done) }

func oneVoter(r *lab.T) {
	addLearners(r)
	leader := r.Elected(soon)
	other := leader%3 + 1
	const rule = "a change of more than one voter is Invalid, because the old and the new majority then need no server in common"
	for _, c := range []struct {
		what    string
		request *raft.ChangeMembership
	}{
		{"promote two learners", change(ids(1, 2, 3, 4, 5), nil)},
		{"remove two voters", change(ids(leader), ids(4, 5))},
		{"remove one voter and promote a learner", change(ids(leader, other, 4), ids(5))},
	} {
		p := r.Tap.Copy(leader)
		if out := p.Step(c.request); !out.Answered(spy.Handle, raft.Invalid) {
			p.Fatalf("a request to %s at once gets %s from a leader of three: %s", c.what, out.Outcome(spy.Handle), rule)
		}
	}
}

func newVoter(r *lab.T) {
	const rule = "a new voter must be a learner that has caught up"
	r.Appends(soon, 0, 20)
	r.DoAll("add s4", "pause s4")
	config(r, ids(1, 2, 3), ids(4))
	r.Wait(lab.Millis(100))
	leader := r.Elected(soon)
	p := r.Tap.Copy(leader)
	if out := p.Step(change(ids(1, 2, 3, 4), nil)); !out.Answered(spy.Handle, raft.Busy) {
		p.Fatalf("a request to promote a learner that has none of the leader's more than 20 entries gets %s: %s. Until then the answer is Busy, so that the operator asks again", out.Outcome(spy.Handle), rule)
	}
	p = r.Tap.Copy(leader)
	if accepted(p.Step(change(ids(1, 2, 3, 5), ids(4)))) {
		p.Fatalf("a leader accepts a request for a new voter that is no learner: %s", rule)
	}
}

// learnersElect leaves one voter with both learners. They are a majority of all five servers.
func learnersElect(r *lab.T) {
	addLearners(r)
	leader := r.Elected(soon)
	voter := leader%3 + 1
	r.Do("isolate %v s4 s5", voter)
	r.Rule("Learners have no vote: a candidate needs a majority of the voters").Always(soon/2, func() error {
		if r.Server(voter).Raft.Role == raft.Leader {
			return fmt.Errorf("%v leads, but it reaches only the learners s4 and s5", voter)
		}
		return nil
	})
	votesAnyway(r)
}

// votesAnyway asks for the votes of servers that lack the candidate's latest configuration.
func votesAnyway(r *lab.T) {
	const rule = "a server answers a request for its vote without looking at its configuration, because the candidate may have a newer one"
	withLearner := raft.Config{Voters: ids(1, 2, 3), Learners: ids(4)}
	log := spy.Log(1, 1)
	log[1].Kind = raft.EntryConfig
	log[1].Data = withLearner.AppendTo(nil)

	learner := spy.Joining(r.Code.Raft)
	learner.Deliver(2, &raft.AppendEntries{Term: 1, Entries: log, Commit: 2})
	if !learner.Grants(3, 3, 1) {
		learner.Fatalf("a learner hears no leader, but does not vote for a candidate whose log is longer, and may contain the learner's promotion: %s", rule)
	}

	voter := spy.Fresh(r.Code.Raft)
	voter.Deliver(2, &raft.AppendEntries{Term: 1, Entries: log[:1:1], Commit: 1})
	if !voter.Grants(4, 3, 1) {
		voter.Fatalf("a voter hears no leader, but does not vote for s4, whose log is longer, and may contain the promotion of s4: %s", rule)
	}
}

func answers(r *lab.T) {
	done := false
	r.Tap.Node = func(_ raft.ID, _ raft.Event, out *raft.Effects) error {
		done = done || slices.ContainsFunc(out.Answers, func(a raft.Answer) bool { return a.Outcome == raft.Done })
		return nil
	}
	r.Appends(soon, 0, 3)
	r.Do("add s4")
	config(r, ids(1, 2, 3), ids(4))
	r.Hint("When the entry of a change is committed, the leader answers Done").
		Until(soon, "the request to add s4 should get its second answer", func() bool { return done })
	caughtUp(r)
	leader := r.Elected(soon)
	follower := leader%3 + 1
	promotion := change(ids(1, 2, 3, 4), nil)

	p := r.Tap.Copy(follower)
	if out := p.Step(promotion); !out.Answered(spy.Handle, raft.NotLeader) {
		p.Fatalf("a request for a change at a follower gets %s: a server that does not lead answers NotLeader", out.Outcome(spy.Handle))
	}
	p.Elect()
	if out := p.Step(change(ids(1, 2, 3), nil)); !out.Answered(spy.Handle, raft.Busy) {
		p.Fatalf("a request for a change at a new leader gets %s: a leader answers Busy until it has committed an entry of its term", out.Outcome(spy.Handle))
	}

	p = r.Tap.Copy(leader)
	if out := p.Step(promotion); !out.Answered(spy.Handle, raft.Accepted) {
		p.Fatalf("a request to promote a learner that has caught up gets %s before any follower has replied: the leader answers Accepted", out.Outcome(spy.Handle))
	}
	second := change(ids(1, 2, 3, 4), ids(5))
	second.Handle++
	if out := p.Step(second); !out.Answered(second.Handle, raft.Busy) {
		p.Fatalf("a request for a change gets %s while the last change is not committed: the answer is Busy", out.Outcome(second.Handle))
	}
	if out := p.Depose(follower); !out.Answered(spy.Handle, raft.Lost) {
		p.Fatalf("a leader accepts a change and steps down before it is committed, and the request then gets %s: it needs a second answer, Lost", out.Outcome(spy.Handle))
	}
}

// appendPromotion lets the copy of a leader append the promotion of s4, which no other server gets.
func appendPromotion(p *spy.Probe) {
	out := p.Step(change(ids(1, 2, 3, 4), ids(5)))
	if !accepted(out) {
		p.Fatalf("a request to promote a learner that has caught up gets %s: the leader answers Accepted", out.Outcome(spy.Handle))
	}
	if c := p.Status().Config; !slices.Equal(c.Voters, ids(1, 2, 3, 4)) {
		p.Fatalf("a leader has appended the promotion of s4, but has the voters %v: a server uses the latest configuration in its log, committed or not", c.Voters)
	}
}

// returns lets the next leader replace an uncommitted configuration.
func returns(r *lab.T) {
	addLearners(r)
	leader := r.Elected(soon)
	before := r.Server(leader).Raft
	last, term := before.Last(), before.Term
	p := r.Tap.Copy(leader)
	appendPromotion(p)
	heartbeat := &raft.AppendEntries{Term: term + 1, PrevIndex: last + 1, PrevTerm: term + 1, Commit: last + 1}
	p.Deliver(leader%3+1, heartbeat)
	if p.Status().Commit > last {
		p.Fatalf("a server has appended the promotion of s4, and commits it at the heartbeat of a new leader that has another entry there: the consistency check also applies to a message without entries (exercise 2)")
	}

	replacement := raft.Entry{Term: term + 1, Index: last + 1, Kind: raft.EntryNoOp}
	p.Deliver(leader%3+1, &raft.AppendEntries{Term: term + 1, PrevIndex: last, PrevTerm: term, Entries: []raft.Entry{replacement}})
	if c := p.Status().Config; !slices.Equal(c.Voters, ids(1, 2, 3)) {
		p.Fatalf("a new leader replaces the entry that promotes s4, but the server still has the voters %v: a server that removes entries returns to the latest configuration in the rest of its log", c.Voters)
	}
}

// inSnapshots lets a follower miss changes whose entries are then compacted.
func inSnapshots(r *lab.T) {
	r.Appends(soon, 0, 3)
	absent := r.Elected(soon)%3 + 1
	r.Do("crash %v", absent)
	r.DoAll("add s4", "add s5")
	config(r, ids(1, 2, 3), ids(4, 5))
	for i := range 30 {
		r.Ask(1, soon, "put", fmt.Sprintf("y value-%d", i))
	}
	r.Do("restart %v", absent)
	r.Everywhere(soon, "y", "value-29", absent)
	for _, when := range []string{"has installed a snapshot", "has installed a snapshot and restarted"} {
		r.Wait(lab.Millis(5)) // for the disk
		if c := r.Server(absent).Raft.Config; !slices.Equal(c.Learners, ids(4, 5)) {
			r.Fatalf("%v %s, but has the configuration %q, without the learners s4 and s5: InstallSnapshot and raft.Snapshot contain the configuration, and a follower adopts it", absent, when, c.String())
		}
		r.DoAll(fmt.Sprintf("crash %v", absent), fmt.Sprintf("restart %v", absent))
	}

	// A compaction during a change must store the configuration before that change.
	leader := r.Elected(soon)
	for tries := 0; tries < 3 && r.Server(leader).Raft.Snapshot.Index == r.Server(leader).KV.Applied; tries++ {
		r.Ask(1, soon, "put", "y v")
	}
	caughtUp(r)
	leader = r.Elected(soon)
	p := r.Tap.Copy(leader)
	appendPromotion(p)
	compact := &raft.Compact{Index: r.Server(leader).KV.Applied, State: []byte("state")}
	for _, s := range p.Step(compact).Saves {
		if s.Snapshot != nil && !slices.Equal(s.Snapshot.Config.Voters, ids(1, 2, 3)) {
			p.Fatalf("a leader compacts its log up to an index before the uncommitted promotion of s4, and saves the voters %v in the snapshot: a snapshot has the configuration at its own index", s.Snapshot.Config.Voters)
		}
	}

	// The first entry after a snapshot may be a configuration.
	p = r.Tap.Copy(leader)
	p.Step(compact)
	p.Situation = "after it has compacted its whole log"
	appendPromotion(p)
	sendsSnapshotConfig(r)
}

// sendsSnapshotConfig lets a leader send its snapshot after it has appended a newer configuration.
func sendsSnapshotConfig(r *lab.T) {
	const last = 5
	stored := raft.Config{Voters: ids(1, 2, 3)}
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 1}, &raft.Snapshot{Index: last, Term: 1, Config: stored, Data: []byte("state")})
	p.Replicate(3, last, p.Elect(), spy.UpTo(last+1))
	p.Replicate(2, 0, p.Step(change(ids(1, 2, 3), ids(4))), func(out *spy.Effects, _ raft.Index) bool {
		snapshots := spy.Sent[*raft.InstallSnapshot](out, 2)
		for _, m := range snapshots {
			if len(m.Config.Learners) > 0 {
				p.Fatalf("a leader appends the learner s4 after its snapshot, and then sends that snapshot with the configuration %q: InstallSnapshot has the configuration at the last index of the snapshot", m.Config.String())
			}
		}
		return len(snapshots) > 0
	})
}

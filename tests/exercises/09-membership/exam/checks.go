package exam

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var (
	founders = raft.Config{Voters: ids(1, 2, 3)}
	withS4   = raft.Config{Voters: ids(1, 2, 3), Learners: ids(4)}
)

// describeConfig returns a phrase such as "the voters [s1 s2 s3] and the learners [s4], from index 2".
func describeConfig(c raft.Config, index raft.Index) string {
	return fmt.Sprintf("the voters %v and the learners %v, from index %d", c.Voters, c.Learners, index)
}

// expectConfig checks the configuration and index that the server reports.
func expectConfig(p *spy.Probe, want raft.Config, index raft.Index, m spy.Mismatch) {
	st := p.Status()
	isWanted := st.Config.Equal(&want) && st.ConfigIndex == index
	m.Mistake = "a server did not report the configuration that it should be using"
	m.Rule = "A server must use the latest configuration in its log, committed or not, and stop using it if that entry is removed. If the log has no configuration, the server must use its snapshot's configuration (from step 10 on). Without a snapshot, the voters are the original servers. Inspect must report the result in st.Config and st.ConfigIndex."
	m.Require(isWanted, describeConfig(want, index), describeConfig(st.Config, st.ConfigIndex))
}

// readsConfig checks that a configuration applies once appended, and is reverted if overwritten.
func readsConfig(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	expectConfig(p, founders, 0, spy.Mismatch{Had: "no state yet", Got: "Start with the servers S1, S2 and S3"})

	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: configLog(withS4)})
	expectConfig(p, withS4, 2, spy.Mismatch{Had: "an empty log", Got: "two entries, the second of which adds the learner S4"})

	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: spy.Log(1, 2)[1:]})
	expectConfig(p, founders, 0, spy.Mismatch{Had: "an entry at index 2 that adds the learner S4", Got: "a different entry for index 2"})
}

// committedLeader returns a term 1 leader whose no-op both followers have acknowledged.
func committedLeader(r *lab.T) *spy.Probe {
	p := spy.Fresh(r.Code.Raft)
	sent := p.Elect()
	for _, follower := range ids(2, 3) {
		p.Replicate(follower, 0, sent, spy.UpTo(1))
	}
	p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat}) // some leaders only count copies on a heartbeat
	return p
}

// requestChange gives a committedLeader a change that it must accept, and returns the effects.
func requestChange(p *spy.Probe, to raft.Config) *spy.Effects {
	out := p.Step(changeRequest(to.Voters, to.Learners))
	if !accepted(out) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not accept a change",
			Had:      idleFounders,
			Got:      fmt.Sprintf("ChangeMembership with the voters %v and the learners %v", to.Voters, to.Learners),
			Expected: "an Answer with the request's Handle and the Outcome Accepted",
			Found:    out.Outcome(spy.Handle),
			Rule:     "A leader must append the new configuration to its log, and answer at once.",
		})
	}
	return out
}

// appendsChange checks that a leader accepts a change, uses it immediately and replicates to the new learner.
func appendsChange(r *lab.T) {
	p := committedLeader(r)
	sent := requestChange(p, withS4)
	m := spy.Mismatch{Had: "been the leader of S1, S2 and S3, with one entry", Got: "ChangeMembership that adds the learner S4"}
	expectConfig(p, withS4, 2, m)
	m.Mistake = "a leader put the wrong index or term into its answer"
	m.Rule = "A leader must answer a change with Accepted, and with the new entry's index and term."
	answer := p.ExpectAnswers(m, spy.Handle, raft.Accepted)
	m.Compare("an Answer", spy.Is("Index", answer.Index, 2), spy.Is("Term", answer.Term, 1))

	p.Situation = "as a leader that has just added the learner S4"
	m.Mistake = "a leader did not send its log to a new server"
	m.Rule = "A leader must send its log to every member of its configuration, including learners. So it needs a nextIndex for each new member."
	m.Require(p.Replicate(4, 0, sent, spy.UpTo(2)), "AppendEntries messages that give S4 both entries", "no such messages")
}

// refusesChange checks that non-leaders refuse changes as they do proposals.
func refusesChange(r *lab.T) {
	spy.ExpectRefusalLikeProposal(r.Code.Raft, changeTo(spy.Handle, withS4), spy.Mismatch{
		Mistake: "a follower did not refuse a change",
		Got:     "ChangeMembership that adds the learner S4",
		Rule:    "A change is a log entry, and only a leader may add entries. Any other server must answer NotLeader, as it does for a proposal.",
	})
}

// followerIn returns a term 1 follower that has committed config at index 2.
func followerIn(r *lab.T, config raft.Config) *spy.Probe {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: configLog(config), Commit: 2})
	return p
}

// countsVoters checks that elections, commits and reads use the current voters. It has two servers agree: a majority of
// the three founders, but not of the four voters.
func countsVoters(r *lab.T) {
	fail := func(mistake, got, expected, found string) {
		spy.Fail(spy.Mismatch{
			Mistake:  mistake,
			Had:      "the voters S1 to S4, in a cluster that began with three",
			Got:      got,
			Expected: expected,
			Found:    found,
			Rule:     "Elections, commits and reads must each have a majority of the current voters. Two of four isn't a majority.",
		})
	}
	p := followerIn(r, raft.Config{Voters: ids(1, 2, 3, 4)})
	p.Step(&raft.TimerFired{Key: raft.TimerElection})
	p.Deliver(2, &raft.RequestVoteReply{Term: p.Status().Term, Granted: true})
	if p.Status().Role == raft.Leader {
		fail("a candidate won without a majority", "an election timeout, and S2's vote", "a candidate", "a leader")
	}

	sent := p.Elect()
	p.Replicate(2, 2, sent, spy.UpTo(3))
	if commit := p.Status().Commit; commit > 2 {
		fail("a leader committed an entry without a majority", "all votes, and then an acknowledgement of its no-op from S2 only", "commit index 2", fmt.Sprintf("commit index %d", commit))
	}

	p.Replicate(3, 2, sent, spy.UpTo(3))
	isDone := func(out *spy.Effects, _ raft.Index) bool { return out.Answered(spy.Handle, raft.Done) }
	if p.Replicate(2, 3, p.Step(&raft.Read{Handle: spy.Handle}), isDone) {
		fail("a leader answered a read without a majority", "a Read, and then replies from S2 only", "no answer yet", "the answer Done")
	}
}

// leadsAllMembers checks that a leader replicates to a learner that its predecessor added.
func leadsAllMembers(r *lab.T) {
	const rule = "A new leader must set a nextIndex for each member of its configuration, and send its log to each of them."
	p := followerIn(r, withS4)
	p.Situation = "with an entry that adds the learner S4"
	p.PanicRule = rule

	if !p.Replicate(4, 2, p.Elect(), spy.UpTo(3)) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a new leader did not send its entries to a server that joined earlier",
			Had:      "an entry from the previous leader that adds the learner S4",
			Got:      "the votes of a majority",
			Expected: "AppendEntries messages that give S4 the new no-op",
			Found:    "no such messages",
			Rule:     rule,
		})
	}
}

// acknowledgeChange has both followers store the change at index 2, and returns the leader's resulting effects.
func acknowledgeChange(p *spy.Probe, sent *spy.Effects) *spy.Effects {
	all := new(spy.Effects)
	for _, follower := range ids(2, 3) {
		p.Replicate(follower, 1, sent, func(out *spy.Effects, acknowledged raft.Index) bool {
			if out != sent {
				all.Add(out)
			}
			return acknowledged >= 2 || p.Status().Role != raft.Leader
		})
	}
	if p.Runs(raft.TimerHeartbeat) {
		all.Add(p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})) // some leaders only count copies on a heartbeat
	}
	return all
}

// secondAnswer checks that a change gets Done on commit, or Lost if the leader steps down.
func secondAnswer(r *lab.T) {
	m := spy.Mismatch{Mistake: "a leader did not give an accepted change the right second answer", Had: "accepted a change that adds the learner S4"}

	p := committedLeader(r)
	out := acknowledgeChange(p, requestChange(p, withS4))
	m.Got = "acknowledgements from S2 and S3"
	m.Rule = "The operator is waiting for the result. So the leader must answer Done when the change is committed."
	m.Require(out.Answered(spy.Handle, raft.Done), "an Answer with the request's Handle and the Outcome Done", out.Outcome(spy.Handle))

	p = committedLeader(r)
	requestChange(p, withS4)
	out = p.Depose(2)
	m.Got = "a heartbeat from the leader of the next term"
	m.Rule = "A leader that steps down can't tell whether the change will be committed. So it must answer Lost, and the operator will ask again."
	m.Require(out.Answered(spy.Handle, raft.Lost), "an Answer with the request's Handle and the Outcome Lost", out.Outcome(spy.Handle))
}

// removedLeaderStepsDown checks that a leader answers Done and steps down once its removal commits.
func removedLeaderStepsDown(r *lab.T) {
	p := committedLeader(r)
	acknowledgeChange(p, requestChange(p, withoutS1))
	m := spy.Mismatch{
		Mistake: "a leader did not step down correctly after its removal was committed",
		Had:     "appended its own removal at index 2, in term 1",
		Got:     "acknowledgements from both remaining voters",
		Rule:    "When a leader's own removal is committed, it must answer Done. It must then become a follower in the same term, and set its known leader to raft.None.",
	}
	st := p.Status()
	m.Compare("", spy.Is("st.Role", st.Role, raft.Follower), spy.Is("st.Term", st.Term, 1), spy.Is("st.Leader", st.Leader, raft.None))
	p.ExpectAnswers(m, spy.Handle, raft.Accepted, raft.Done)
}

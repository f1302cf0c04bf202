package exam

// These checks cover which servers count towards a majority and which may start elections.

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var (
	electionTimeout  = &raft.TimerFired{Key: raft.TimerElection}
	heartbeatTimeout = &raft.TimerFired{Key: raft.TimerHeartbeat}
	withoutS1        = raft.Config{Voters: ids(2, 3)}
)

// configLog returns a no-op followed by one entry per configuration, all in term 1.
func configLog(configs ...raft.Config) []raft.Entry {
	log := spy.Log(1)
	for _, config := range configs {
		log = append(log, raft.Entry{Index: raft.Index(len(log) + 1), Term: 1, Kind: raft.EntryConfig, Data: config.AppendTo(nil)})
	}
	return log
}

// searchesConfig checks that a server finds its latest configuration at startup and after truncation.
func searchesConfig(r *lab.T) {
	withS5 := raft.Config{Voters: ids(1, 2, 3), Learners: ids(4, 5)}
	log := append(configLog(withS4, withS5), raft.Entry{Index: 4, Term: 1, Kind: raft.EntryNoOp})
	p := spy.Started(r.Code.Raft, raft.Start{ID: 1, Servers: founders.Voters, State: raft.HardState{Term: 1}, Log: log})
	expectConfig(p, withS5, 3, spy.Mismatch{Had: "crashed", Got: "Start with four entries: the second adds the learner S4, and the third adds S5"})

	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 2, PrevTerm: 1, Entries: spy.Log(1, 1, 2)[2:]})
	expectConfig(p, withS4, 2, spy.Mismatch{Had: "entries at indices 2 and 3 that add the learners S4 and S5", Got: "a different entry for index 3"})

	expectConfig(spy.Joining(r.Code.Raft), founders, 0, spy.Mismatch{Had: "no state yet", Got: "Start as S4, with the servers S1, S2 and S3"})
}

// ignoresLearners checks that one other voter is enough for an election, a commit and a read, and that a learner can't
// commit or confirm.
func ignoresLearners(r *lab.T) {
	m := spy.Mismatch{
		Mistake: "a server miscounted a majority of the voters",
		Had:     "the voters S1, S2 and S3, and the learner S4",
		Rule:    "Elections, commits and reads each need a majority of the voters, which is two of three here. A server must not count a learner.",
	}
	p := followerIn(r, withS4)
	p.Step(electionTimeout)
	vote := &raft.RequestVoteReply{Term: p.Status().Term, Granted: true}
	sent := p.Deliver(2, vote)
	m.Got = "an election timeout, and S2's vote"
	m.Compare("", spy.Is("st.Role", p.Status().Role, raft.Leader))

	for _, c := range []struct {
		follower raft.ID
		commit   raft.Index
	}{{4, 2}, {2, 3}} {
		p.Replicate(c.follower, 2, sent, spy.UpTo(3))
		p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
		m.Got = fmt.Sprintf("the votes of a majority, and S%d's acknowledgement of its no-op at index 3", c.follower)
		m.Compare("", spy.Is("the commit index", p.Status().Commit, c.commit))
	}

	sent = p.Step(&raft.Read{Handle: spy.Handle})
	request := p.NextRequest(2, sent)
	if request == nil {
		return // other tests catch missing heartbeats
	}
	for _, toLearner := range spy.Sent[*raft.AppendEntries](sent, 4) {
		p.Deliver(4, spy.Reply(toLearner, 3))
	}
	m.Got = "a Read, and a reply from S4"
	p.ExpectAnswers(m, spy.Handle)
	p.Deliver(2, spy.Reply(request, 3))
	m.Got = "a Read, and replies from S4 and S2"
	p.ExpectAnswers(m, spy.Handle, raft.Done)
}

// ignoresOwnCopy checks that a leader removing itself keeps leading, but doesn't count its own copy.
func ignoresOwnCopy(r *lab.T) {
	p := committedLeader(r)
	p.Replicate(2, 1, requestChange(p, withoutS1), spy.UpTo(2))
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	m := spy.Mismatch{
		Mistake: "a leader that was removing itself did not wait for a majority of the new voters",
		Had:     "been the leader S1, and had appended a configuration with the voters S2 and S3 at index 2",
		Got:     "an acknowledgement from S2 only",
		Rule:    "A leader that removes itself must keep leading until that change is committed, but it must not count its own copy of an entry toward a majority.",
	}
	m.Compare("", spy.Is("the commit index", p.Status().Commit, 1), spy.Is("st.Role", p.Status().Role, raft.Leader))
}

// expectNoElection fires the election timer of a server that must not start an election.
func expectNoElection(p *spy.Probe, m spy.Mismatch) {
	term := p.Status().Term
	if !p.Runs(raft.TimerElection) {
		return
	}
	p.Step(electionTimeout)
	m.Mistake = "a server that isn't a voter mishandled its election timer"
	m.Got = "TimerFired for TimerElection"
	m.Compare("", spy.Is("st.Role", p.Status().Role, raft.Follower), spy.Is("st.Term", p.Status().Term, term))
	m.Require(p.Runs(raft.TimerElection), "a running TimerElection", "no such timer")
}

// newLearner returns S4 after it has received the entry that adds it.
func newLearner(r *lab.T, commit raft.Index) *spy.Probe {
	p := spy.Joining(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: configLog(withS4), Commit: commit})
	return p
}

// onlyVotersCampaign checks that learners and joining servers start no elections.
func onlyVotersCampaign(r *lab.T) {
	const rule = "A server that isn't a voter must not start an election (step 9 adds an exception for a removed voter). When its election timer fires, it must only set the timer again."
	expectNoElection(spy.Joining(r.Code.Raft), spy.Mismatch{Had: "just started as S4, with the servers S1, S2 and S3", Rule: rule})
	expectNoElection(newLearner(r, 2), spy.Mismatch{Had: "a configuration in which it is a learner", Rule: rule})
}

// learnerKeepsLeader checks that a learner remembers its leader.
func learnerKeepsLeader(r *lab.T) {
	m := spy.Mismatch{
		Mistake: "a learner forgot its leader",
		Had:     "an empty log, as S4",
		Got:     "AppendEntries from S2, with a committed configuration in which it is a learner",
		Rule:    "Only a leader steps down when it is no longer a voter. A follower must record the sender of an AppendEntries from the current term as its leader, even if the follower isn't a voter.",
	}
	m.Compare("", spy.Is("st.Leader", newLearner(r, 2).Status().Leader, 2))
}

// campaignsUntilRemoved checks that a non-voter campaigns only while its removal is uncommitted, without counting its
// own vote.
func campaignsUntilRemoved(r *lab.T) {
	const rule = "A server that isn't a voter must start elections in one case only: it was a voter in the previous configuration, and it doesn't yet know that the latest configuration is committed. Even then, it must not count its own vote."
	expectNoElection(followerIn(r, withoutS1), spy.Mismatch{Had: "a committed configuration that removes it", Rule: rule})
	expectNoElection(newLearner(r, 1), spy.Mismatch{Had: "an uncommitted configuration that adds it as a learner", Rule: rule})

	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: configLog(withoutS1), Commit: 1})
	p.Step(electionTimeout)
	p.Deliver(2, &raft.RequestVoteReply{Term: p.Status().Term, Granted: true})
	m := spy.Mismatch{
		Mistake: "a server whose removal is uncommitted did not run a correct election",
		Had:     "an uncommitted configuration that removes it, leaving the voters S2 and S3",
		Got:     "an election timeout, and a vote from S2 only",
		Rule:    rule,
	}
	m.Compare("", spy.Is("st.Role", p.Status().Role, raft.Candidate))
}

// startsFromSnapshot checks that a restarted server uses its snapshot's configuration. It accepts either 0 or the
// snapshot's index as ConfigIndex, because both mark the configuration as committed.
func startsFromSnapshot(r *lab.T) {
	const last = 5
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 1}, spy.SavedSnapshot(r.Code.Raft, raft.Entry{Index: last, Term: 1}, withS4))
	var index raft.Index
	if p.Status().ConfigIndex == last {
		index = last
	}
	expectConfig(p, withS4, index, spy.Mismatch{Had: "crashed", Got: "Start with a snapshot whose configuration has the learner S4, and no entries"})
}

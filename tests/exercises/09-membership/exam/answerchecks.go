package exam

// These checks cover the answers to membership changes.

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func changeTo(h raft.Handle, config raft.Config) *raft.ChangeMembership {
	return &raft.ChangeMembership{Handle: h, Voters: config.Voters, Learners: config.Learners}
}

// commitChange has a committedLeader append config, and S2 and S3 acknowledge it.
func commitChange(p *spy.Probe, h raft.Handle, config raft.Config) *spy.Effects {
	before := p.Status().Last()
	sent := p.Step(changeTo(h, config))
	for _, follower := range ids(2, 3) {
		p.Replicate(follower, before, sent, spy.UpTo(before+1))
	}
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	return sent
}

// addsServerAgain checks that a leader resets its progress for a removed server that rejoins with an empty log.
func addsServerAgain(r *lab.T) {
	p := committedLeader(r)
	p.Replicate(4, 0, commitChange(p, spy.Handle, withS4), spy.UpTo(2))
	commitChange(p, spy.Handle+1, founders)

	m := spy.Mismatch{
		Mistake: "a leader mishandled a server that was removed and then added again",
		Had:     "added the learner S4, which acknowledged two entries, and then removed it",
		Got:     "a request to add S4 again, and replies from S4, whose log is now empty",
		Rule:    "For each server that a change adds, the leader must set matchIndex to 0, and nextIndex to the new entry's index.",
	}
	sent := p.Step(changeTo(spy.Handle+2, withS4))
	if first := p.NextRequest(4, sent); first != nil {
		m.Require(first.PrevIndex >= 3, "a first AppendEntries with PrevIndex 3", fmt.Sprintf("PrevIndex %d", first.PrevIndex))
	}
	m.Require(p.Replicate(4, 0, sent, spy.UpTo(4)), "AppendEntries messages that give S4 all four entries", "no such messages")
}

// endsChangeOnce checks that an accepted change gets exactly one of Done and Lost.
func endsChangeOnce(r *lab.T) {
	m := spy.Mismatch{
		Mistake: "a leader did not answer an accepted change correctly",
		Had:     "accepted a change that adds the learner S4",
		Rule:    "After Accepted, a leader must answer a change exactly once more: Done when the change is committed, or Lost if the leader steps down first.",
	}

	p := committedLeader(r)
	commitChange(p, spy.Handle, withS4)
	p.Depose(2)
	m.Got = "acknowledgements from S2 and S3, and then a heartbeat from the next term"
	p.ExpectAnswers(m, spy.Handle, raft.Accepted, raft.Done)

	p = committedLeader(r)
	requestChange(p, withS4)
	p.Depose(2)
	p.Deliver(2, &raft.AppendEntries{Term: 2, PrevIndex: 2, PrevTerm: 1, Entries: spy.Log(1, 1, 2)[2:], Commit: 3})
	p.LeadBriefly()
	m.Got = "entries from the next leader, which committed the change; it then won term 3 and stepped down again"
	p.ExpectAnswers(m, spy.Handle, raft.Accepted, raft.Lost)
}

// changeInState checks that Clone and AppendState cover the pending change.
func changeInState(r *lab.T) {
	spy.NodeTwins{
		Begin: func() *spy.Probe { return committedLeader(r) },
		Had:   "been the leader of 3 servers",
		One:   []raft.Event{changeTo(1, withS4)},
		Other: []raft.Event{changeTo(2, withS4)},
		Then:  []raft.Event{spy.From(2, &raft.AppendEntries{Term: 2})},
	}.Check()
}

// expectFirstAnswer requests a change and checks that want is its only answer. Only Accepted may add an entry.
func expectFirstAnswer(p *spy.Probe, m spy.Mismatch, config raft.Config, want raft.Outcome) {
	last := p.Status().Last()
	h := spy.Handle + raft.Handle(len(p.Total().Answers)) // an unused handle
	p.Step(changeTo(h, config))

	m.Mistake = "a leader mishandled a change"
	m.Got = fmt.Sprintf("ChangeMembership with the voters %v and the learners %v", config.Voters, config.Learners)
	p.ExpectAnswers(m, h, want)
	if want == raft.Accepted {
		last++
	}
	m.Compare("", spy.Is("the last index", p.Status().Last(), last))
}

const idleFounders = "been the leader of the voters S1, S2 and S3, with its whole log committed"

// changesOneVoter checks that a leader may remove one voter, but not two.
func changesOneVoter(r *lab.T) {
	m := spy.Mismatch{
		Had:  idleFounders,
		Rule: "A leader must count the voters that a request adds, plus those that it removes. If the total is more than 1, it must answer Invalid and append nothing. Removing a single voter is allowed.",
	}
	p := committedLeader(r)
	expectFirstAnswer(p, m, raft.Config{Voters: ids(1)}, raft.Invalid)
	expectFirstAnswer(p, m, raft.Config{Voters: ids(1, 2)}, raft.Accepted)
}

// postponesChanges checks that a leader answers Busy until its no-op and the previous change are committed.
func postponesChanges(r *lab.T) {
	m := spy.Mismatch{
		Had:  "just become leader, and had committed no entry from its term yet",
		Rule: "A leader must answer Busy and append nothing until it has committed both an entry from its own term and its latest configuration. After these commits, the leader must accept a request to add or remove a learner.",
	}
	p := spy.Fresh(r.Code.Raft)
	p.Elect()
	expectFirstAnswer(p, m, withS4, raft.Busy)

	p = committedLeader(r)
	m.Had = idleFounders
	expectFirstAnswer(p, m, withS4, raft.Accepted)
	m.Had = "been the leader, with an uncommitted change"
	expectFirstAnswer(p, m, founders, raft.Busy)

	p = committedLeader(r)
	commitChange(p, spy.Handle, withS4)
	m.Had = "been the leader, with a committed change as its last entry"
	expectFirstAnswer(p, m, founders, raft.Accepted)
}

// promotesLearners checks that only a learner with all committed entries is promoted.
func promotesLearners(r *lab.T) {
	promoted := raft.Config{Voters: ids(1, 2, 3, 4)}
	m := spy.Mismatch{
		Had:  idleFounders,
		Rule: "If a new voter isn't a learner yet, the leader must answer Invalid. If the learner's matchIndex is below the commit index, the leader must answer Busy. Once the learner has caught up and no other change is in progress, the leader must accept the promotion.",
	}
	p := committedLeader(r)
	expectFirstAnswer(p, m, promoted, raft.Invalid)

	p = committedLeader(r)
	p.Replicate(4, 0, commitChange(p, spy.Handle, withS4), spy.UpTo(2))
	m.Had = "been the leader, and the learner S4 had acknowledged all entries"
	expectFirstAnswer(p, m, promoted, raft.Accepted)

	p = committedLeader(r)
	p.Replicate(4, 0, commitChange(p, spy.Handle, withS4), spy.UpTo(2))
	p.Replicate(2, 2, p.Step(spy.Commands(spy.Handle-1)), spy.UpTo(3))
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	m.Had = "been the leader, and the learner S4 lacked the last committed entry"
	expectFirstAnswer(p, m, promoted, raft.Busy)
}

package exam

// These checks retest the earlier follower and leader rules for each way of getting a snapshot.

import (
	"raftarium/internal/conformance/promise"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// sampleSnapshotEnd returns the last entry in the sample snapshot, which covers the first two of [spy.SampleLog].
func sampleSnapshotEnd() raft.Entry { return spy.SampleLog()[1] }

func sendSampleSnapshot(r *lab.T, p *spy.Probe) {
	p.DeliverAndWait(2, spy.Snapshot(r.Code.Raft, spy.SampleTerm, sampleSnapshotEnd(), threeVoters()))
}

func compactedOrigin(r *lab.T) spy.Origin { return afterCompaction(spy.WithoutSnapshot(r.Code.Raft)) }

func afterCompaction(origin spy.Origin) spy.Origin {
	return spy.Origin{Had: "with the first two entries compacted into a snapshot", Begin: func() *spy.Probe {
		p := origin.Begin()
		if p.Applied() == 2 { // a service can only compact applied entries
			p.Step(&raft.Compact{Index: 2, State: []byte(serviceState)})
		}
		return p
	}}
}

func expectEarlierRules(origin spy.Origin) {
	spy.ExpectFollower(origin, spy.Backup)
	spy.ExpectLeader(origin, spy.Backup)
}

// rulesAfterCompact retests a server that compacted its own log.
func rulesAfterCompact(r *lab.T) { expectEarlierRules(compactedOrigin(r)) }

// rulesAfterRestart retests a server that restarted from a snapshot.
func rulesAfterRestart(r *lab.T) {
	expectEarlierRules(spy.Origin{Had: "with the first two entries restored from a snapshot after a restart", Begin: func() *spy.Probe {
		s := onDisk(r, sampleSnapshotEnd())
		p := spy.Started(r.Code.Raft, raft.Start{
			ID: 1, Servers: s.Config.Voters, State: raft.HardState{Term: spy.SampleTerm}, Snapshot: s, Log: spy.SampleLog()[2:],
		})
		expectSampleSnapshot(r, p, spy.Mismatch{Had: "crashed", Got: "Start with a snapshot up to index 2 (term 2)"})
		return p
	}})
}

// rulesAfterSkipping retests the follower's rules, because step 4 changes its consistency check.
func rulesAfterSkipping(r *lab.T) { spy.ExpectFollower(compactedOrigin(r), spy.Backup) }

// rulesAfterInstall retests a server that installed a snapshot over an empty log.
func rulesAfterInstall(r *lab.T) {
	expectEarlierRules(spy.Origin{Had: "with the first two entries received as a snapshot", Begin: func() *spy.Probe {
		p := spy.Fresh(r.Code.Raft)
		sendSampleSnapshot(r, p)
		expectSampleSnapshot(r, p, spy.Mismatch{Had: "an empty log", Got: "InstallSnapshot with LastIndex 2 and LastTerm 2"})
		p.DeliverAndWait(2, &raft.AppendEntries{Term: spy.SampleTerm, PrevIndex: 2, PrevTerm: 2, Entries: spy.SampleLog()[2:], Commit: 2})
		return p
	}})
}

func matchedOrigin(r *lab.T) spy.Origin {
	return spy.Origin{Had: "and then a snapshot of the first two entries", Begin: func() *spy.Probe {
		p := spy.Fresh(r.Code.Raft)
		p.DeliverAndWait(2, &raft.AppendEntries{Term: spy.SampleTerm, Entries: spy.SampleLog()})
		sendSampleSnapshot(r, p)
		m := spy.Mismatch{
			Mistake: "a follower discarded acknowledged entries",
			Had:     "six entries with the terms 1 2 3 3 4 4",
			Got:     "InstallSnapshot with Term 4, LastIndex 2 and LastTerm 2",
			Rule:    "If a follower's entry at LastIndex has the term LastTerm, the follower must keep the entries after it, because they may be committed.",
		}
		m.Compare("", spy.Is("the last index", p.LastIndex(), 6))
		return p
	}}
}

// rulesAfterMatch retests a server that received a snapshot matching its log.
func rulesAfterMatch(r *lab.T) { expectEarlierRules(matchedOrigin(r)) }

func expectSampleSnapshot(r *lab.T, p *spy.Probe, m spy.Mismatch) {
	m.Mistake = "a server did not move both its commit index and its applied index to its new snapshot"
	m.Rule = "Everything in a snapshot is committed. So a server must set both its commit index and its applied index to the snapshot's index."
	st := p.Status()
	m.Compare("", spy.Is("st.Commit", st.Commit, 2), spy.IsOrUnset("st.Applied", st.Applied, 2))

	m.Mistake = "a server did not keep its new snapshot"
	m.Rule = "A server must keep the whole snapshot, including its Data, because it may have to send it as a leader. Inspect must report it in st.Snapshot."
	m.Compare("",
		spy.Is("st.Snapshot.Index", st.Snapshot.Index, 2),
		spy.Is("st.Snapshot.Term", st.Snapshot.Term, 2),
		reportedSize(r, st, sampleSnapshotEnd()))
}

// jumpsAfterCompact checks that fast backup works on a compacted log. The follower has terms 1 2 3 3 3 3 3.
func jumpsAfterCompact(r *lab.T) {
	p := compactedOrigin(r).Begin()
	first := p.NextRequest(2, p.Elect())
	if first == nil || first.PrevIndex < 6 {
		return // exercise 4 tests the first attempt
	}

	second := p.NextRequest(2, p.Deliver(2, &raft.AppendEntriesReply{Term: first.Term, Index: first.PrevIndex, ConflictTerm: 3, ConflictIndex: 3}))
	m := spy.Mismatch{
		Mistake: "a leader with a snapshot backed up to the wrong index after a refusal",
		Had:     "a snapshot up to index 2, and then entries with the terms 3 3 4 4",
		Got:     "the votes of a majority, and a refusal with ConflictTerm 3 and ConflictIndex 3",
		Rule:    "If the leader has entries from ConflictTerm, it must set nextIndex to the index after the last of them.",
	}
	m.Require(second != nil, "another AppendEntries", "no such message")
	m.Compare("an AppendEntries", spy.Is("PrevIndex", second.PrevIndex, 4))
}

// electsWithEmptyLog tests elections after the whole log has been compacted.
func electsWithEmptyLog(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 3, Entries: spy.Log(1, 1, 2), Commit: 3})
	if p.Applied() < 3 {
		return // not applied yet, so no service could request compaction
	}
	p.Step(&raft.Compact{Index: 3, State: []byte(serviceState)})
	p.Situation = "after compacting all its entries"
	p.ExpectLogEnd(3, 2, "If a server's log is empty, it must use the snapshot's index and term as its last index and term.")
}

// snapshotInState checks that Clone and AppendState cover the snapshot's term.
func snapshotInState(r *lab.T) {
	compacted := func(terms ...raft.Term) []raft.Event {
		return []raft.Event{
			spy.From(2, &raft.AppendEntries{Term: 2, Entries: spy.Log(terms...), Commit: 2}),
			&raft.Compact{Index: 2, State: []byte(serviceState)},
		}
	}
	spy.NodeTwins{Begin: func() *spy.Probe { return spy.Fresh(r.Code.Raft) }, Had: "just started", One: compacted(1, 1), Other: compacted(1, 2)}.Check()
}

// savesAroundSnapshot retests the persistence rules, because step 2 changes the condition for a Save.
func savesAroundSnapshot(r *lab.T) {
	p := spy.WithoutSnapshot(r.Code.Raft).Begin()
	if p.Applied() < 2 {
		return // not applied yet, so no service could request compaction
	}
	m := spy.Mismatch{Had: "six entries, with the first two applied", Got: "Compact for index 1"}
	p.StepAndExpectRest(m, &raft.Compact{Index: 1, State: []byte(serviceState)})

	first := savedSnapshot(p.Total())
	p.Step(&raft.Compact{Index: 2, State: []byte(serviceState)})
	if first != nil { // savesSnapshot checks that Compact saves the right index, term and state.
		m.Mistake = "a server changed the snapshot in a Save that it had already issued"
		m.Got += ", and then for index 2"
		m.Rule = "The disk may still be writing the earlier snapshot, so each Save must point to its own copy."
		m.Compare("the earlier Save's snapshot", spy.Is("Index", first.Index, 1))
	}

	origin := compactedOrigin(r)
	spy.ExpectSavedTerms(origin)
	spy.ExpectLeader(origin, spy.Backup)
}

// refusesOldSnapshot checks that a snapshot from an older term changes nothing.
func refusesOldSnapshot(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Follow(2, &raft.AppendEntries{Term: 3})
	out := p.Deliver(3, snapshotRequest(r, 2, 5))
	m := spy.Mismatch{
		Mistake: "a follower acted on a snapshot from an older term",
		Had:     "been following S2 in term 3",
		Got:     "InstallSnapshot with Term 2 from S3",
		Rule:    "A server must refuse a request from an older term and change nothing. Its reply must carry its own, newer term.",
	}
	st := p.Status()
	m.Compare("", spy.Is("st.Leader", st.Leader, 2), spy.Is("the last index", st.Last(), 0))
	m.Require(!out.Acknowledged(3, 0), spy.Reaction(false), spy.Reaction(true))
	m.Require(!out.SetsTimer(raft.TimerElection), "no change to the election timer", "a restart of TimerElection")
}

// yieldsToSnapshot checks that a candidate follows a snapshot's sender.
func yieldsToSnapshot(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Step(&raft.TimerFired{Key: raft.TimerElection})
	p.Deliver(2, snapshotRequest(r, 1, 3))
	m := spy.Mismatch{
		Mistake: "a candidate did not follow the sender of a snapshot",
		Had:     "become a candidate in term 1",
		Got:     "InstallSnapshot with Term 1 from S2",
		Rule:    "Like AppendEntries, InstallSnapshot comes from the leader. So unless the message is from an older term, the receiver must become a follower, and record the sender as its leader.",
	}
	m.Compare("", spy.Is("st.Role", p.Status().Role, raft.Follower), spy.Is("st.Leader", p.Status().Leader, 2))
}

// termsAroundSnapshots retests exercise 1's rules about terms with InstallSnapshot and its reply.
func termsAroundSnapshots(r *lab.T) {
	spy.ExpectPromises(r.Code.Raft, promise.OldRequests(promise.Snapshots))
	spy.ExpectPromises(r.Code.Raft, promise.TermsInReplies(promise.Snapshots))
}

package exam

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// compactedFollower returns a follower whose log, with terms 1 1 2 2 3, was compacted at index 3, and the effects of
// that Compact.
func compactedFollower(r *lab.T) (*spy.Probe, *spy.Effects) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 3, Entries: spy.Log(1, 1, 2, 2, 3), Commit: 4})
	for i := 0; i < 5 && p.Applied() < 3; i++ { // a server may defer applying its entries
		p.Deliver(2, &raft.AppendEntries{Term: 3, PrevIndex: 5, PrevTerm: 3, Commit: 4})
	}
	return p, p.Step(&raft.Compact{Index: 3, State: []byte(serviceState)})
}

// atCompact describes compactedFollower in failure reports.
var atCompact = spy.Mismatch{Had: "a log with the terms 1 1 2 2 3, applied up to index 4", Got: "Compact for index 3"}

// describeSnapshot returns a phrase such as `a snapshot with Index 3, Term 2 and the Data "state"`.
func describeSnapshot(s *raft.Snapshot) string {
	if s == nil {
		return "no snapshot"
	}
	return fmt.Sprintf("a snapshot with Index %d, Term %d and the Data %q", s.Index, s.Term, s.Data)
}

func sameSnapshot(a, b *raft.Snapshot) bool {
	return a != nil && b != nil && a.Index == b.Index && a.Term == b.Term && slices.Equal(a.Data, b.Data)
}

// savedSnapshot returns the last snapshot that the effects save, or nil.
func savedSnapshot(out *spy.Effects) (last *raft.Snapshot) {
	for _, s := range out.Saves {
		if s.Snapshot != nil {
			last = s.Snapshot
		}
	}
	return last
}

// appliedSnapshot returns the snapshot in out's first Apply, or nil.
func appliedSnapshot(out *spy.Effects) *raft.Snapshot {
	if len(out.Applies) == 0 {
		return nil
	}
	return out.Applies[0].Snapshot
}

// compacts checks that Compact replaces a log prefix with a snapshot, and appends still work.
func compacts(r *lab.T) {
	p, _ := compactedFollower(r)
	m := atCompact
	m.Mistake = "a server did not remove the entries that its snapshot covers"
	m.Rule = "A server must remove all entries up to and including the snapshot's index."
	m.Require(p.HasLog(2, 3), "a log with the terms 2 3", p.LogInWords())

	m.Mistake = "a server did not report the right snapshot after a Compact"
	m.Rule = "The snapshot must have the Compact's index and state, and the term of the entry at that index. Inspect must report it in st.Snapshot, and the next index in st.First."
	expectCompacted(r, p, m)

	p.Situation = "after compacting entries 1 to 3 of its 5 entries"
	out := p.DeliverAndWait(2, &raft.AppendEntries{Term: 3, PrevIndex: 3, PrevTerm: 2, Entries: spy.Log(1, 1, 2, 2, 3, 3)[3:], Commit: 6})
	if !p.HasLog(2, 3, 3) || !out.Acknowledged(2, 6) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower with a snapshot did not store and acknowledge new entries",
			Had:      "a snapshot up to index 3 (term 2), and entries 4 and 5",
			Got:      "AppendEntries with PrevIndex 3, PrevTerm 2 and entries 4 to 6",
			Expected: "a log with the terms 2 3 3, and a reply with Success true and Index 6",
			Found:    p.LogInWords() + ", and " + out.ReplyInWords(2),
			Rule:     "A follower with a snapshot must store and acknowledge entries as before. If PrevIndex is the snapshot's index, the consistency check must use the snapshot's term.",
		})
	}
}

// expectCompacted checks that the server reports compactedFollower's snapshot.
func expectCompacted(r *lab.T, p *spy.Probe, m spy.Mismatch) {
	st := p.Status()
	m.Compare("",
		spy.Is("st.First", st.First, 4),
		spy.Is("st.Snapshot.Index", st.Snapshot.Index, 3),
		spy.Is("st.Snapshot.Term", st.Snapshot.Term, 2),
		reportedSize(r, st, raft.Entry{Index: 3, Term: 2}))
}

// compactsOnce checks that a server ignores a Compact that its snapshot already covers.
func compactsOnce(r *lab.T) {
	const rule = "A server must ignore a Compact for an index that its snapshot already covers."
	p, _ := compactedFollower(r)
	p.Situation = "with a snapshot up to index 3"
	p.PanicRule = rule
	for _, index := range []raft.Index{2, 3} {
		p.Step(&raft.Compact{Index: index, State: []byte("another state")})
		expectCompacted(r, p, spy.Mismatch{
			Mistake: "a server replaced its snapshot after a late Compact",
			Had:     "a snapshot up to index 3",
			Got:     fmt.Sprintf("a Compact for index %d", index),
			Rule:    rule,
		})
	}
}

// searchesStop checks that both fast backup searches from exercise 4 stop at the snapshot.
func searchesStop(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 3, Entries: spy.Log(1, 1, 1, 3), Commit: 2})
	if p.Applied() < 2 {
		return // not applied yet, so no service could request compaction
	}
	p.Step(&raft.Compact{Index: 2, State: []byte(serviceState)})
	p.Situation = "with a snapshot up to index 2 (term 1), entry 3 from term 1 and entry 4 from term 3"
	p.PanicRule = "The entries in the snapshot are no longer in the log, so a search for a conflicting term must stop before it reaches them."
	if first := p.NextRequest(2, p.Elect()); first != nil && first.PrevIndex >= 4 { // S2 has the terms 1 1 1 2 2
		p.Deliver(2, &raft.AppendEntriesReply{Term: first.Term, Index: first.PrevIndex, ConflictTerm: 2, ConflictIndex: 4})
	}

	out := p.Deliver(3, &raft.AppendEntries{Term: p.Status().Term + 1, PrevIndex: 3, PrevTerm: 2})
	m := spy.Mismatch{
		Mistake: "a follower with a snapshot skipped the consistency check",
		Had:     "a snapshot up to index 2, and an entry from term 1 at index 3",
		Got:     "AppendEntries with PrevIndex 3 and PrevTerm 2",
		Rule:    "A follower must still run the consistency check for every PrevIndex after its snapshot.",
	}
	m.Require(!out.Acknowledged(3, 0), spy.Reaction(false), spy.Reaction(true))

	m.Mistake = "a follower with a snapshot described its log wrongly in a refusal"
	m.Rule = "The search for the first index of a conflicting term must look only at the entries after the snapshot."
	for _, refusal := range spy.Sent[*raft.AppendEntriesReply](out, 3) {
		m.Compare("a refusal", spy.Is("ConflictTerm", refusal.ConflictTerm, 1), spy.Is("ConflictIndex", refusal.ConflictIndex, 3))
	}
}

func savesSnapshot(r *lab.T) {
	_, out := compactedFollower(r)
	want := &raft.Snapshot{Index: 3, Term: 2, Data: []byte(serviceState)}
	got := savedSnapshot(out)
	m := atCompact
	m.Mistake = "a server did not save the right snapshot"
	m.Rule = "After a Compact, a server must issue a Save with the Snapshot, or the disk keeps the old entries. The snapshot must have the term of its last entry, and the service's state."
	m.Require(isSavedForm(r, got, want), "a Save of "+describeSnapshot(want), describeSnapshot(got))
}

// restoresSnapshot checks that a restarted server applies its snapshot first and treats it as committed.
func restoresSnapshot(r *lab.T) {
	stored := onDisk(r, raft.Entry{Index: 3, Term: 2})
	want := &raft.Snapshot{Index: 3, Term: 2, Data: []byte(serviceState)}
	p := spy.Fresh(r.Code.Raft)
	p.Situation = "with a snapshot up to index 3 and entry 4 on its disk"
	out := p.Step(&raft.Start{
		ID: 1, Servers: stored.Config.Voters, Timing: raft.DefaultTiming,
		State: raft.HardState{Term: 2}, Snapshot: stored, Log: spy.Log(1, 1, 2, 2)[3:],
	})

	m := spy.Mismatch{Had: "crashed", Got: "Start with a snapshot up to index 3, and entry 4"}
	switch st := p.Status(); {
	case !sameSnapshot(appliedSnapshot(out), want):
		m.Mistake = "a restarted server did not give its snapshot to the service"
		m.Expected = "an Apply of " + describeSnapshot(want)
		m.Found = describeSnapshot(appliedSnapshot(out))
		m.Rule = "The service lost its state in the crash, and the entries that built that state are gone. So the first Apply after Start must carry the snapshot."
	case st.Last() != 4 || st.Commit < 3:
		m.Mistake = "a restarted server had the wrong last index or commit index"
		m.Expected = "last index 4 and commit index 3"
		m.Found = fmt.Sprintf("last index %d and commit index %d", st.Last(), st.Commit)
		m.Rule = "The log in Start begins after the snapshot. A server must treat everything in its snapshot as committed and applied."
	default:
		return
	}
	spy.Fail(m)
}

// lateEntries checks that a follower skips entries that its snapshot covers. Any reply will do, because a leader can
// recover from a refusal.
func lateEntries(r *lab.T) {
	p, _ := compactedFollower(r)
	p.Situation = "with a snapshot up to index 3, and entries 4 and 5"
	p.PanicRule = "The entries up to index 3 are gone, so the follower can't look up their terms. These entries are committed, so the follower must skip them, and let the consistency check pass."
	p.Deliver(2, &raft.AppendEntries{Term: 3, PrevIndex: 1, PrevTerm: 1, Entries: spy.Log(1, 1, 2, 2, 3)[1:], Commit: 4})
	if !p.HasLog(2, 3) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower changed its log because of entries that it already had",
			Had:      "a snapshot up to index 3, and entries 4 and 5",
			Got:      "a late AppendEntries with PrevIndex 1 and entries 2 to 5",
			Expected: "a log with the terms 2 3",
			Found:    p.LogInWords(),
			Rule:     "The entries in a snapshot are committed, so they match the leader's. A follower must skip them.",
		})
	}
}

// sendsSnapshot checks that a leader sends its snapshot in place of compacted entries. It tests the easiest case to
// miss: a follower that lacks only the snapshot's last entry.
func sendsSnapshot(r *lab.T) {
	p, _ := compactedFollower(r)
	p.Situation = "as a leader with a snapshot up to index 3, whose follower S2 has only entries 1 and 2"
	p.PanicRule = "S2 needs entry 3, which the leader has removed. If the entry at a follower's nextIndex has been compacted, the leader must send its snapshot instead."
	var sent []*raft.InstallSnapshot
	p.Replicate(2, 2, p.Elect(), func(out *spy.Effects, _ raft.Index) bool {
		sent = spy.Sent[*raft.InstallSnapshot](out, 2)
		return len(sent) > 0
	})

	m := spy.Mismatch{Had: "just become leader, with a snapshot up to index 3 (term 2)", Got: "a refusal from S2, whose log ends at index 2"}
	term := p.Status().Term
	switch {
	case len(sent) == 0:
		m.Mistake = "a leader did not send its snapshot"
		m.Expected = "an InstallSnapshot to S2"
		m.Found = "no such message"
		m.Rule = "If the entry at a follower's nextIndex has been compacted, the leader must send its snapshot instead."
	case sent[0].Term != term || sent[0].LastIndex != 3 || sent[0].LastTerm != 2:
		m.Mistake = "a leader sent an InstallSnapshot with a wrong field"
		m.Expected = fmt.Sprintf("Term %d, LastIndex 3 and LastTerm 2", term)
		m.Found = fmt.Sprintf("Term %d, LastIndex %d and LastTerm %d", sent[0].Term, sent[0].LastIndex, sent[0].LastTerm)
		m.Rule = "Term must be the leader's current term. LastIndex and LastTerm must describe the last entry that the snapshot covers."
	default:
		expectSnapshotData(r, sent[0], m)
		return
	}
	spy.Fail(m)
}

// expectSnapshotData accepts any chunk that has data, and a whole snapshot without a Size.
func expectSnapshotData(r *lab.T, sent *raft.InstallSnapshot, m spy.Mismatch) {
	m.Mistake = "a leader sent an InstallSnapshot with a wrong field"
	m.Rule = "An InstallSnapshot must carry the snapshot's state in Data, and its length in Size. Data may hold more, such as a checksum, once your follower can read it (step 6)."
	whole := wholeData(r, sent)
	want := whole
	if len(sent.Data) > 0 {
		want = expectedData(sent, whole)
	}
	m.Compare("an InstallSnapshot", spy.Is("Data", string(sent.Data), want), spy.IsOrUnset("Size", sent.Size, uint64(len(whole))))
}

// sendsEntriesAfterSnapshot checks that a leader still sends entries to a follower that is past the snapshot.
func sendsEntriesAfterSnapshot(r *lab.T) {
	p, _ := compactedFollower(r)
	if !p.Replicate(2, 4, p.Elect(), spy.UpTo(6)) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not send entries that it still has",
			Had:      "just become leader, with a snapshot up to index 3 and entries 4 to 6",
			Got:      "a refusal from S2, whose log ends at index 4",
			Expected: "AppendEntries with entries 5 and 6",
			Found:    "no such message",
			Rule:     "If a follower's nextIndex is greater than the snapshot's index, the leader must send entries instead of its snapshot.",
		})
	}
}

// installsSnapshot checks that a follower adopts, saves, applies and acknowledges a snapshot.
func installsSnapshot(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1)})
	want := &raft.Snapshot{Index: 5, Term: 1, Data: []byte(serviceState)}
	out := p.DeliverAndWait(2, snapshotRequest(r, 1, 5))

	m := spy.Mismatch{Had: "entries 1 and 2", Got: "InstallSnapshot with LastIndex 5 and LastTerm 1"}
	switch st := p.Status(); {
	case st.Last() != 5 || len(st.Log) > 0:
		m.Mistake = "a follower did not replace its log with a snapshot"
		m.Expected = "an empty log that begins at index 6"
		m.Found = fmt.Sprintf("%s that begins at index %d", p.LogInWords(), st.FirstIndex())
		m.Rule = "A follower must replace all entries up to LastIndex with the snapshot."
	case !isSavedForm(r, savedSnapshot(out), want):
		m.Mistake = "a follower did not save the leader's snapshot"
		m.Expected = "a Save of " + describeSnapshot(want)
		m.Found = describeSnapshot(savedSnapshot(out))
		m.Rule = "A follower must save a snapshot that it installs, because the leader relies on the acknowledgement even if the follower crashes."
	case !sameSnapshot(appliedSnapshot(out), want):
		m.Mistake = "a follower did not give the leader's snapshot to its service"
		m.Expected = "an Apply of " + describeSnapshot(want)
		m.Found = describeSnapshot(appliedSnapshot(out))
		m.Rule = "The service will never get the entries up to LastIndex, so a follower must pass it the snapshot in an Apply."
	case !out.Acknowledged(2, 5):
		m.Mistake = "a follower did not acknowledge a snapshot"
		m.Expected = "an AppendEntriesReply with Success true and Index 5"
		m.Found = out.ReplyInWords(2)
		m.Rule = "A follower must acknowledge a snapshot, so that the leader learns that both logs agree up to LastIndex."
	default:
		m.Mistake = "a follower gave the wrong reply to a snapshot"
		m.Rule = "The reply must have the follower's term, Success set to true, and the snapshot's LastIndex as its Index."
		replies := spy.Sent[*raft.AppendEntriesReply](out, 2)
		last := replies[len(replies)-1] // earlier replies may be batched with it
		m.Compare("a reply", spy.Is("Term", last.Term, 1), spy.Is("Index", last.Index, 5))
		return
	}
	spy.Fail(m)
}

// discardsLog checks that a conflicting snapshot clears the log, both in memory and on disk.
func discardsLog(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1, 1, 1)})
	out := p.Deliver(3, spy.Snapshot(r.Code.Raft, 2, raft.Entry{Index: 3, Term: 2}, threeVoters()))

	removesTail := func(s raft.Save) bool { return s.From != 0 && int(s.From)+len(s.Entries) <= 4 }
	m := spy.Mismatch{Had: "a log with the terms 1 1 1 1 1", Got: "InstallSnapshot with LastIndex 3 and LastTerm 2"}
	switch {
	case !p.HasLog():
		m.Mistake = "a follower kept entries that conflict with a snapshot"
		m.Expected = "an empty log"
		m.Found = p.LogInWords()
		m.Rule = "The follower's entry 3 has a different term than the snapshot's last entry, so the entries after it are wrong too. The follower must discard its whole log."
	case !slices.ContainsFunc(out.Saves, removesTail):
		m.Mistake = "a follower left discarded entries on its disk"
		m.Expected = "a Save with From 4 and no entries"
		m.Found = "no Save that removes entries 4 and 5"
		m.Rule = "Saving a snapshot removes only the entries that it covers. So a follower that discards its log must also set From in the Save, or the later entries come back after a crash."
	default:
		return
	}
	spy.Fail(m)
}

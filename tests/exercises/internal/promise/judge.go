package promise

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/raft"
)

// judge checks the promises of S1. It knows the other servers' logs from the history, so it asks whether a statement is
// true, and not how S1 has found that out. Each method that checks returns nil if S1 has kept its promises.
type judge struct {
	history *history
	terms   [maxTerm + 1]termRecord

	// term is the highest term that S1 has shown since its start. It is never below promisedTerm, the highest one in
	// which S1 has voted, or acknowledged an uncommitted entry.
	term, promisedTerm raft.Term
	lastVote           raft.HardState
	newestLeader       raft.Term // the highest term from whose leader S1 has got a request, or which S1 leads

	// kept has the entries that S1 has acknowledged or applied, and that the newest leader has too. Others may rely on
	// them. S1 may drop all other entries at any time, and may ignore them when it votes.
	kept    log
	applied raft.Index

	memory, disk log
	diskState    raft.HardState
	digits       []byte // a buffer for convert
}

// termRecord is all that S1 has heard and said in one term. A request is timely if S1 wasn't in a later term yet.
type termRecord struct {
	asked    [clusterSize + 1]bool // the candidates with a timely request
	eligible [clusterSize + 1]bool // those of them whose log was up to date
	vote     raft.ID

	followed bool       // the leader has sent a timely request
	matched  raft.Index // how much of the leader's log S1 has had during the term

	granted [clusterSize + 1]bool       // the votes for S1
	copies  [clusterSize + 1]raft.Index // the acknowledgements of S1's entries
}

// record returns an empty record for a term that no trial reaches.
func (j *judge) record(term raft.Term) *termRecord {
	if term > maxTerm {
		return new(termRecord)
	}
	return &j.terms[term]
}

// noteStart forgets all that a crash may erase.
func (j *judge) noteStart() {
	j.term = j.promisedTerm
	j.applied = 0
}

// noteRequest precedes the step in which S1 gets a request.
func (j *judge) noteRequest(r request) {
	record := j.record(r.term)
	isTimely := r.term >= j.term
	if r.kind == raft.KindRequestVote {
		if isTimely {
			record.asked[r.from] = true
			record.eligible[r.from] = record.eligible[r.from] || !j.kept.isAheadOf(r.log)
		}
		return
	}

	record.followed = record.followed || isTimely
	if r.term >= j.newestLeader {
		j.newestLeader = r.term
		j.kept = j.kept.shared(j.history.of(r.term).log)
	}
}

// noteReply precedes the step in which S1 gets a reply.
func (j *judge) noteReply(from raft.ID, reply raft.Message) {
	record := j.record(reply.MessageTerm())
	switch m := reply.(type) {
	case *raft.RequestVoteReply:
		record.granted[from] = record.granted[from] || m.Granted
	case *raft.AppendEntriesReply:
		if m.Success {
			record.copies[from] = max(record.copies[from], m.Index)
			j.countCopies(m.Term)
		}
	}
}

// countCopies records how much S1 may commit as the leader of a term.
func (j *judge) countCopies(term raft.Term) {
	t := j.history.of(term)
	if t.leader != self {
		return
	}
	copies := j.record(term).copies
	copies[self] = j.stored().shared(t.log).last()
	slices.Sort(copies[:])
	if index := copies[len(copies)-majority]; t.log.termAt(index) == term {
		j.history.commit(term, index)
	}
}

// stored returns the log that counts as S1's copy.
func (j *judge) stored() log {
	if j.history.level >= Disks {
		return j.disk
	}
	return j.memory
}

func (j *judge) countVotes(term raft.Term) int {
	votes := 1
	for _, granted := range j.record(term).granted {
		if granted {
			votes++
		}
	}
	return votes
}

// checkStep judges the state of S1 after a step. Its log has the given entries after a snapshot.
func (j *judge) checkStep(st *raft.Status, snapshotIndex raft.Index, entries []raft.Entry) *breach {
	termBefore := j.term
	if st.Term < termBefore {
		return keepsTerm.broken(fmt.Sprintf("a term of at least %d", termBefore), fmt.Sprintf("the term %d", st.Term))
	}
	j.term = st.Term
	if st.Role == raft.Leader {
		if b := j.checkLead(st.Term); b != nil {
			return b
		}
	}
	if j.history.level == Elections {
		return j.followOwnLog(st)
	}

	if b := j.checkSnapshotIndex(snapshotIndex); b != nil {
		return b
	}
	j.memory = j.convert(j.memory, snapshotIndex, entries)
	if record := j.record(j.newestLeader); record.followed && termBefore <= j.newestLeader {
		record.matched = max(record.matched, j.memory.shared(j.history.of(j.newestLeader).log).last())
	}
	return cmp.Or(j.followOwnLog(st), j.checkLog(j.memory, "in its memory"))
}

func (j *judge) checkLead(term raft.Term) *breach {
	if votes := j.countVotes(term); votes < majority {
		return leadsWithMajority.broken(fmt.Sprintf("no lead of term %d, with %d of %d votes", term, votes, clusterSize), "a leader")
	}
	return nil
}

// followOwnLog adds S1's log to the history if S1 has won its term.
func (j *judge) followOwnLog(st *raft.Status) *breach {
	if j.countVotes(st.Term) < majority {
		return nil
	}
	earlier := j.history.of(st.Term).log
	hasOnlyAppended := j.memory.startsWith(earlier) && j.history.isLeadersLog(j.memory.before(st.Term))
	if hasOnlyAppended {
		j.history.recordOwnLog(st.Term, j.memory)
		j.newestLeader = st.Term
	} else if st.Role == raft.Leader && earlier != "" {
		return holdsOneLog.broken(fmt.Sprintf("a leader that only appends to %v", earlier), j.memory.String())
	}
	return nil
}

// convert returns a log in digits. It returns previous if that is equal, which saves an allocation in most steps.
func (j *judge) convert(previous log, snapshotIndex raft.Index, entries []raft.Entry) log {
	j.digits = append(j.digits[:0], j.history.committed[:snapshotIndex]...)
	j.digits = appendDigits(j.digits, snapshotIndex, entries)
	if string(j.digits) == string(previous) {
		return previous
	}
	return log(j.digits)
}

func (j *judge) checkLog(l log, place string) *breach {
	if !l.startsWith(j.kept) {
		return keepsEntries.broken(fmt.Sprintf("everything up to index %d still %s", j.kept.last(), place), l.String())
	}
	if !j.history.isLeadersLog(l) {
		return holdsOneLog.broken("the beginning of one leader's log "+place, l.String())
	}
	return nil
}

func (j *judge) checkSnapshotIndex(index raft.Index) *breach {
	if known := j.history.committed.last(); index > known {
		return labelsSnapshots.broken(
			fmt.Sprintf("no snapshot beyond index %d", known), fmt.Sprintf("a log that begins after index %d", index))
	}
	return nil
}

func (j *judge) checkSnapshot(index raft.Index, term raft.Term) *breach {
	if b := j.checkSnapshotIndex(index); b != nil {
		return b
	}
	if want := j.history.committed.termAt(index); term != want {
		return labelsSnapshots.broken(
			fmt.Sprintf("the term %d in a snapshot up to index %d", want, index), fmt.Sprintf("the term %d", term))
	}
	return nil
}

// checkDisk judges the disk after a write, because a crash may come at any time.
func (j *judge) checkDisk(disk storage) *breach {
	if j.history.level < Disks {
		return nil
	}
	if s := disk.snapshot; s != nil {
		if b := j.checkSnapshot(s.Index, s.Term); b != nil {
			return b
		}
	}
	j.diskState = disk.state
	j.disk = j.convert(j.disk, disk.snapshotIndex(), disk.entries)
	j.countCopies(j.newestLeader)
	return cmp.Or(j.checkLog(j.disk, "on its disk"), j.checkSavedVote())
}

func (j *judge) checkSavedVote() *breach {
	vote := j.lastVote
	disk := j.diskState
	isSafe := disk == vote || disk.Term > vote.Term || vote.Vote == raft.None
	// Some designs record the leader as their vote. That refuses all other candidates too.
	namesLeader := disk.Term == vote.Term && j.isKnownLeader(disk.Vote, disk.Term)
	if j.history.level < Disks || isSafe || namesLeader {
		return nil
	}
	if disk.Term == vote.Term && disk.Vote != raft.None {
		return secondVote(vote.Vote, disk.Vote, vote.Term)
	}
	return savesVotes.broken(
		fmt.Sprintf("a disk with its vote for S%d in term %d", vote.Vote, vote.Term),
		fmt.Sprintf("Term %d and Vote %d", disk.Term, disk.Vote))
}

func (j *judge) isKnownLeader(id raft.ID, term raft.Term) bool {
	return j.record(term).followed && j.history.of(term).leader == id
}

// checkSend judges a message at the moment when it leaves S1.
func (j *judge) checkSend(send raft.Send) *breach {
	switch m := send.Msg.(type) {
	case *raft.RequestVote:
		return cmp.Or(j.checkClaim(m), j.checkBallot(self, m.Term))
	case *raft.RequestVoteReply:
		if m.Granted {
			return j.checkVote(send.To, m.Term)
		}
	case *raft.AppendEntries:
		return cmp.Or(j.checkLead(m.Term), j.checkEntries(m))
	case *raft.AppendEntriesReply:
		if m.Success && j.history.level >= Logs {
			return j.checkAcknowledgement(send.To, m)
		}
	case *raft.InstallSnapshot:
		return cmp.Or(j.checkLead(m.Term), j.checkSnapshot(m.LastIndex, m.LastTerm))
	}
	return nil
}

func (j *judge) checkClaim(m *raft.RequestVote) *breach {
	isOwnEnd := m.LastIndex == j.memory.last() && m.LastTerm == j.memory.lastTerm()
	if j.history.level == Elections || isOwnEnd || j.memory.isAhead(m.LastIndex, m.LastTerm) {
		return nil
	}
	return claimsOwnLog.broken(
		fmt.Sprintf("a RequestVote with LastIndex %d and LastTerm %d", j.memory.last(), j.memory.lastTerm()),
		fmt.Sprintf("LastIndex %d and LastTerm %d", m.LastIndex, m.LastTerm))
}

func (j *judge) checkVote(candidate raft.ID, term raft.Term) *breach {
	record := j.record(term)
	switch {
	case candidate > clusterSize || !record.asked[candidate]:
		return refusesOldCandidates.broken("no vote", describeVote(candidate, term))
	case j.isKnownLeader(candidate, term): // it has won already, so this vote decides nothing
		return nil
	case !record.eligible[candidate]:
		return votesForCompleteLogs.broken("no vote", describeVote(candidate, term))
	}
	return j.checkBallot(candidate, term)
}

// checkBallot judges a vote of S1, which may be for itself.
func (j *judge) checkBallot(candidate raft.ID, term raft.Term) *breach {
	record := j.record(term)
	if record.vote != raft.None && record.vote != candidate {
		return secondVote(record.vote, candidate, term)
	}
	record.vote = candidate
	j.promiseTerm(term)
	if term >= j.lastVote.Term {
		j.lastVote = raft.HardState{Term: term, Vote: candidate}
	}
	return j.checkSavedVote()
}

func secondVote(first, second raft.ID, term raft.Term) *breach {
	return votesOnce.broken(fmt.Sprintf("no vote besides the one for S%d", first), describeVote(second, term))
}

func describeVote(candidate raft.ID, term raft.Term) string {
	return fmt.Sprintf("a vote for S%d in term %d", candidate, term)
}

func (j *judge) promiseTerm(term raft.Term) {
	j.promisedTerm = max(j.promisedTerm, term)
	j.term = max(j.term, term)
}

// checkAcknowledgement goes by the term of the reply, as its receiver does. So it doesn't matter which request a reply
// answers, or how long S1 has held it back.
func (j *judge) checkAcknowledgement(to raft.ID, m *raft.AppendEntriesReply) *breach {
	t := j.history.of(m.Term)
	// Committed entries are the same for all leaders, except for one that they have replaced.
	committed := j.memory.shared(j.history.committed)
	if t.leader != raft.None {
		committed = committed.shared(t.log)
	}

	if !j.isKnownLeader(to, m.Term) {
		if m.Index > committed.last() {
			return refusesOldLeaders.broken("a refusal", describeAcknowledgement(m))
		}
		return nil
	}
	if most := max(j.record(m.Term).matched, committed.last()); m.Index > most {
		return acknowledgesOnlyMatches.broken(
			fmt.Sprintf("an Index of at most %d, because the leader of term %d has %v", most, m.Term, t.log), describeAcknowledgement(m))
	}

	// Once the disk has a later term, a later leader may have replaced the entries.
	entries := t.log.upTo(m.Index)
	isDurable := j.disk.startsWith(entries) || j.diskState.Term > m.Term
	if j.history.level >= Disks && !isDurable {
		return savesEntries.broken(fmt.Sprintf("a reply that leaves when the disk has index %d", m.Index), "a reply that leaves before that")
	}
	if m.Term == j.newestLeader {
		j.kept = longer(j.kept, entries)
	}
	if m.Index > committed.last() {
		j.promiseTerm(m.Term)
	}
	return nil
}

func describeAcknowledgement(m *raft.AppendEntriesReply) string {
	return fmt.Sprintf("Success with Term %d and Index %d", m.Term, m.Index)
}

// checkEntries judges a request of S1 as the leader.
func (j *judge) checkEntries(m *raft.AppendEntries) *breach {
	if j.history.level == Elections {
		return nil
	}
	own := j.history.of(m.Term).log
	// No entry has the term 0, so every follower refuses such a request.
	isRefused := m.PrevIndex > 0 && m.PrevTerm == 0
	j.digits = appendDigits(append(j.digits[:0], own.upTo(m.PrevIndex)...), m.PrevIndex, m.Entries)
	agrees := m.PrevTerm == own.termAt(m.PrevIndex) && string(own.upTo(raft.Index(len(j.digits)))) == string(j.digits)
	if !agrees && !isRefused {
		return sendsOwnLog.broken(
			"a request that agrees with "+own.String(),
			fmt.Sprintf("PrevIndex %d, PrevTerm %d, and entries up to index %d", m.PrevIndex, m.PrevTerm, m.PrevIndex+raft.Index(len(m.Entries))))
	}
	if known := j.history.committed.last(); m.Commit > known {
		return commitsWithMajority.broken(fmt.Sprintf("no commit beyond index %d", known), fmt.Sprintf("a request with Commit %d", m.Commit))
	}
	return nil
}

// checkApply judges an Apply at the moment when it reaches the service.
func (j *judge) checkApply(apply raft.Apply) *breach {
	if j.history.level == Elections {
		return nil
	}
	if apply.Snapshot != nil {
		if b := j.checkAppliedSnapshot(apply.Snapshot); b != nil {
			return b
		}
		j.applied = apply.Snapshot.Index
	}

	committed := j.history.committed
	for _, e := range apply.Entries {
		j.applied++
		if e.Index != j.applied || e.Index > committed.last() || e.Term != committed.termAt(e.Index) {
			return j.wrongEntry(e)
		}
	}
	j.kept = longer(j.kept, j.stored().shared(committed.upTo(j.applied)))
	return nil
}

func (j *judge) checkAppliedSnapshot(s *raft.Snapshot) *breach {
	if s.Index < j.applied {
		return keepsState.broken(fmt.Sprintf("no snapshot before index %d", j.applied), fmt.Sprintf("an Apply of a snapshot up to index %d", s.Index))
	}
	if b := j.checkSnapshotIndex(s.Index); b != nil {
		return b
	}
	if want := j.history.committed.upTo(s.Index).state(); !slices.Equal(s.Data, want) {
		return labelsSnapshots.broken(fmt.Sprintf("the Data that it got for index %d", s.Index), "an Apply with other Data")
	}
	return nil
}

// wrongEntry describes an applied entry that isn't the committed one at the applied index.
func (j *judge) wrongEntry(e raft.Entry) *breach {
	committed := j.history.committed
	found := fmt.Sprintf("an Apply of entry %d of term %d", e.Index, e.Term)
	if j.applied <= committed.last() {
		expected := fmt.Sprintf("entry %d of term %d, because the leader of term %d has %v",
			j.applied, committed.termAt(j.applied), j.newestLeader, j.history.of(j.newestLeader).log)
		return followsCommits.broken(expected, found)
	}

	expected := fmt.Sprintf("no commit beyond index %d", committed.last())
	if j.history.of(j.term).leader == self {
		return commitsWithMajority.broken(expected, found)
	}
	return followsCommits.broken(expected, found)
}

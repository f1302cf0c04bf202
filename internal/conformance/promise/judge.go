package promise

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/raft"
)

// checker verifies that S1 keeps its promises. It knows the other servers' logs from the history, so it only asks
// whether a claim is true, not how S1 arrived at it. The check methods return nil if no promise is broken.
type checker struct {
	history *history
	// grantsAfterCrash reports whether a server that restarts from disk grants the vote that r asks for.
	grantsAfterCrash func(disk storage, r request) bool

	terms [maxTerm + 1]termRecord

	// term is the highest term that S1 has shown since it started. It's never below promisedTerm, the highest term in
	// which S1 has voted or acknowledged an uncommitted entry.
	term, promisedTerm raft.Term
	lastVote           raft.HardState
	newestLeader       raft.Term // highest term in which S1 has led or heard from the leader
	// unsavedCandidacy is the term in which S1 has asked for votes while saving its own, or 0. That vote binds S1 only
	// once the write completes.
	unsavedCandidacy raft.Term

	// kept holds the entries that S1 has acknowledged or applied and that the newest leader also has. Other servers may
	// rely on these. S1 is free to drop any other entry, or to ignore it when voting.
	kept    log
	applied raft.Index

	memory, disk log
	storage      storage // the whole disk
	digits       []byte  // scratch buffer for building logs
}

// termRecord tracks what S1 has received and sent in one term. A request is timely if it arrived before S1 moved to a
// later term.
type termRecord struct {
	asked    [clusterSize + 1]bool // candidates that sent a timely request
	eligible [clusterSize + 1]bool // the subset whose logs were up to date
	vote     raft.ID

	followed bool       // the leader sent a timely request
	matched  raft.Index // longest prefix of the leader's log that S1 held during the term

	granted [clusterSize + 1]bool       // servers that voted for S1
	copies  [clusterSize + 1]raft.Index // highest index that each server acknowledged to S1
}

// record returns a term's record, or a throwaway one beyond maxTerm.
func (c *checker) record(term raft.Term) *termRecord {
	if term > maxTerm {
		return new(termRecord)
	}
	return &c.terms[term]
}

// noteStart forgets whatever S1 may lose in a crash.
func (c *checker) noteStart() {
	c.term = c.promisedTerm
	c.applied = 0
	c.unsavedCandidacy = 0
}

// noteRequest must be called before S1 receives r.
func (c *checker) noteRequest(r request) {
	record := c.record(r.term)
	isTimely := r.term >= c.term
	if r.kind == raft.KindRequestVote {
		if isTimely {
			record.asked[r.from] = true
			record.eligible[r.from] = record.eligible[r.from] || !c.kept.isAheadOf(r.log)
		}
		return
	}

	record.followed = record.followed || isTimely
	if r.term >= c.newestLeader {
		c.newestLeader = r.term
		c.kept = c.kept.commonPrefix(c.history.forTerm(r.term).log)
	}
}

// noteReply must be called before S1 receives reply.
func (c *checker) noteReply(from raft.ID, reply raft.Message) {
	record := c.record(reply.MessageTerm())
	switch m := reply.(type) {
	case *raft.RequestVoteReply:
		record.granted[from] = record.granted[from] || m.Granted
	case *raft.AppendEntriesReply:
		if m.Success {
			record.copies[from] = max(record.copies[from], m.Index)
			c.countCopies(m.Term)
		}
	}
}

// countCopies records how far S1 may commit if it leads term. An entry from the term just before is as safe as one of
// its own, because Figure 8 needs the leader of a term in between.
func (c *checker) countCopies(term raft.Term) {
	t := c.history.forTerm(term)
	if t.leader != self {
		return
	}
	copies := c.record(term).copies
	copies[self] = c.stored().commonPrefix(t.log).last()
	slices.Sort(copies[:])
	if index := copies[len(copies)-majority]; index > 0 && t.log.termAt(index)+1 >= term {
		c.history.commit(term, index)
	}
}

// stored returns the log that counts as S1's copy.
func (c *checker) stored() log {
	if c.history.level >= Disks {
		return c.disk
	}
	return c.memory
}

func (c *checker) countVotes(term raft.Term) int {
	votes := 1
	for _, granted := range c.record(term).granted {
		if granted {
			votes++
		}
	}
	return votes
}

// checkStep checks S1's state after a step. entries is its log after snapshotIndex.
func (c *checker) checkStep(st *raft.Status, snapshotIndex raft.Index, entries []raft.Entry) *breach {
	termBefore := c.term
	if st.Term < termBefore {
		return keepsTerm.broken(fmt.Sprintf("term %d or higher", termBefore), fmt.Sprintf("term %d", st.Term))
	}
	c.term = st.Term
	if st.Role == raft.Leader {
		if b := c.checkLeadership(st.Term); b != nil {
			return b
		}
	}
	if c.history.level == Elections {
		return c.trackOwnLog(st)
	}

	if b := c.checkSnapshotIndex(snapshotIndex); b != nil {
		return b
	}
	c.memory = c.toLog(c.memory, snapshotIndex, entries)
	if record := c.record(c.newestLeader); record.followed && termBefore <= c.newestLeader {
		record.matched = max(record.matched, c.memory.commonPrefix(c.history.forTerm(c.newestLeader).log).last())
	}
	return cmp.Or(c.trackOwnLog(st), c.checkLog(c.memory, "in memory"))
}

// checkLeadership checks that S1 has won term.
func (c *checker) checkLeadership(term raft.Term) *breach {
	switch votes := c.countVotes(term); {
	case votes < majority:
		return leadsWithMajority.broken(fmt.Sprintf("a server that isn't the leader of term %d (it had only %d of %d votes)", term, votes, clusterSize), "a leader")
	case votes == majority: // it needs its own vote
		return c.checkTermIsSaved(term)
	}
	return nil
}

// checkTermIsSaved checks that S1, which acts as the leader of term, can't run for that term again after a crash.
func (c *checker) checkTermIsSaved(term raft.Term) *breach {
	if !c.isUnsaved(term) {
		return nil
	}
	return leadsWhenSaved.broken(fmt.Sprintf("a candidate that waits until its own vote in term %d is on disk", term), "a leader")
}

// isUnsaved reports whether a crash would take S1 back to before term.
func (c *checker) isUnsaved(term raft.Term) bool {
	return c.history.level >= Disks && c.storage.state.Term < term
}

// trackOwnLog adds S1's log to the history if S1 has won its term.
func (c *checker) trackOwnLog(st *raft.Status) *breach {
	if c.countVotes(st.Term) < majority {
		return nil
	}
	earlier := c.history.forTerm(st.Term).log
	hasOnlyAppended := c.memory.hasPrefix(earlier) && c.history.isLeadersLog(c.memory.before(st.Term))
	if hasOnlyAppended {
		c.history.recordOwnLog(st.Term, c.memory)
		c.newestLeader = st.Term
	} else if st.Role == raft.Leader && earlier != "" {
		return holdsOneLog.broken(fmt.Sprintf("a leader that keeps %v, and only appends to it", earlier), c.memory.String())
	}
	return nil
}

// toLog converts entries to a log, filling in the committed prefix up to snapshotIndex. It reuses previous if nothing
// changed, which usually saves an allocation.
func (c *checker) toLog(previous log, snapshotIndex raft.Index, entries []raft.Entry) log {
	c.digits = append(c.digits[:0], c.history.committed[:snapshotIndex]...)
	c.digits = appendDigits(c.digits, snapshotIndex, entries)
	if string(c.digits) == string(previous) {
		return previous
	}
	return log(c.digits)
}

func (c *checker) checkLog(l log, place string) *breach {
	if !l.hasPrefix(c.kept) {
		return keepsEntries.broken(fmt.Sprintf("the entries up to index %d to remain %s", c.kept.last(), place), l.String())
	}
	if !c.history.isLeadersLog(l) {
		return holdsOneLog.broken("some leader's log, or the beginning of such a log, "+place, l.String())
	}
	return nil
}

func (c *checker) checkSnapshotIndex(index raft.Index) *breach {
	if known := c.history.committed.last(); index > known {
		return labelsSnapshots.broken(
			fmt.Sprintf("no snapshot beyond index %d", known), fmt.Sprintf("a log that begins after index %d", index))
	}
	return nil
}

func (c *checker) checkSnapshot(index raft.Index, term raft.Term) *breach {
	if b := c.checkSnapshotIndex(index); b != nil {
		return b
	}
	if want := c.history.committed.termAt(index); term != want {
		return labelsSnapshots.broken(
			fmt.Sprintf("term %d in a snapshot up to index %d", want, index), fmt.Sprintf("term %d", term))
	}
	return nil
}

// checkDisk checks the disk after each write, because S1 could crash at any time.
func (c *checker) checkDisk(disk storage) *breach {
	if c.history.level < Disks {
		return nil
	}
	if s := disk.snapshot; s != nil {
		if b := c.checkSnapshot(s.Index, s.Term); b != nil {
			return b
		}
	}
	c.storage = disk
	c.disk = c.toLog(c.disk, disk.snapshotIndex(), disk.entries)
	c.countCopies(c.newestLeader)
	if b := c.checkLog(c.disk, "on disk"); b != nil {
		return b
	}
	if term := c.unsavedCandidacy; term != 0 && !c.isUnsaved(term) {
		c.unsavedCandidacy = 0
		return c.checkBallot(self, term)
	}
	return c.checkSavedVote()
}

func (c *checker) checkSavedVote() *breach {
	vote := c.lastVote
	disk := c.storage.state
	isSafe := disk == vote || disk.Term > vote.Term || vote.Vote == raft.None
	// Some designs record the leader as their vote, which also shuts out other candidates.
	namesLeader := disk.Term == vote.Term && c.isKnownLeader(disk.Vote, disk.Term)
	if c.history.level < Disks || isSafe || namesLeader {
		return nil
	}
	if disk.Term == vote.Term && disk.Vote != raft.None {
		return secondVote(vote.Vote, disk.Vote, vote.Term)
	}
	if disk.Term == vote.Term && !c.wouldVoteAgain() {
		return nil
	}
	return savesVotes.broken(
		fmt.Sprintf("a disk with its vote for S%d in term %d", vote.Vote, vote.Term),
		fmt.Sprintf("Term %d and Vote %d", disk.Term, disk.Vote))
}

// wouldVoteAgain reports whether a crash would let a second candidate get S1's last vote. A server may erase its vote
// from the disk if it then refuses every candidate in that term.
func (c *checker) wouldVoteAgain() bool {
	term := c.lastVote.Term
	candidate := rival
	if c.lastVote.Vote == rival {
		candidate = voters[0]
	}
	return c.grantsAfterCrash(c.storage, voteRequest(candidate, term, c.disk.before(term)))
}

func (c *checker) isKnownLeader(id raft.ID, term raft.Term) bool {
	return c.record(term).followed && c.history.forTerm(term).leader == id
}

// checkSend checks a message as it leaves S1.
func (c *checker) checkSend(send raft.Send) *breach {
	switch m := send.Msg.(type) {
	case *raft.RequestVote:
		return cmp.Or(c.checkClaim(m), c.checkCandidacy(m))
	case *raft.RequestVoteReply:
		if m.Granted {
			return c.checkVote(send.To, m.Term)
		}
	case *raft.AppendEntries:
		return cmp.Or(c.checkLeadership(m.Term), c.checkTermIsSaved(m.Term), c.checkEntries(m))
	case *raft.AppendEntriesReply:
		if m.Success && c.history.level >= Logs {
			return c.checkAcknowledgement(send.To, m)
		}
	case *raft.InstallSnapshot:
		return cmp.Or(c.checkLeadership(m.Term), c.checkTermIsSaved(m.Term), c.checkSnapshot(m.LastIndex, m.LastTerm))
	}
	return nil
}

func (c *checker) checkClaim(m *raft.RequestVote) *breach {
	if c.history.level == Elections || !c.memory.isBehind(m.LastIndex, m.LastTerm) {
		return nil
	}
	return claimsOwnLog.broken(
		fmt.Sprintf("a RequestVote with LastIndex %d and LastTerm %d", c.memory.last(), c.memory.lastTerm()),
		fmt.Sprintf("LastIndex %d and LastTerm %d", m.LastIndex, m.LastTerm))
}

// checkCandidacy checks S1's vote for itself. S1 may ask for votes while it's saving that vote, but only with a log
// that a crash would leave it.
func (c *checker) checkCandidacy(m *raft.RequestVote) *breach {
	if !c.isUnsaved(m.Term) {
		return c.checkBallot(self, m.Term)
	}
	c.unsavedCandidacy = m.Term
	if c.disk.isBehind(m.LastIndex, m.LastTerm) {
		return claimsSavedLog.broken(fmt.Sprintf("a RequestVote that waits until index %d is on disk", m.LastIndex), "a RequestVote that was sent earlier")
	}
	return nil
}

func (c *checker) checkVote(candidate raft.ID, term raft.Term) *breach {
	record := c.record(term)
	switch {
	case candidate > clusterSize || !record.asked[candidate]:
		return refusesOldCandidates.broken("no vote", describeVote(candidate, term))
	case c.isKnownLeader(candidate, term): // it has already won, so the vote is harmless
		return nil
	case !record.eligible[candidate]:
		return votesForCompleteLogs.broken("no vote", describeVote(candidate, term))
	}
	return c.checkBallot(candidate, term)
}

// checkBallot checks and records S1's vote, which may be for itself.
func (c *checker) checkBallot(candidate raft.ID, term raft.Term) *breach {
	record := c.record(term)
	if record.vote != raft.None && record.vote != candidate {
		return secondVote(record.vote, candidate, term)
	}
	record.vote = candidate
	c.promiseTerm(term)
	if term >= c.lastVote.Term {
		c.lastVote = raft.HardState{Term: term, Vote: candidate}
	}
	return c.checkSavedVote()
}

func secondVote(first, second raft.ID, term raft.Term) *breach {
	return votesOnce.broken(fmt.Sprintf("no second vote after its vote for S%d", first), describeVote(second, term))
}

func describeVote(candidate raft.ID, term raft.Term) string {
	return fmt.Sprintf("a vote for S%d in term %d", candidate, term)
}

func (c *checker) promiseTerm(term raft.Term) {
	c.promisedTerm = max(c.promisedTerm, term)
	c.term = max(c.term, term)
}

// checkAcknowledgement checks a successful reply. Like the receiver, it goes by the reply's term, so it doesn't matter
// which request prompted the reply or how long S1 delayed it.
func (c *checker) checkAcknowledgement(to raft.ID, m *raft.AppendEntriesReply) *breach {
	t := c.history.forTerm(m.Term)
	// All leaders agree on the committed entries, except an old leader whose entries were overwritten.
	committed := c.memory.commonPrefix(c.history.committed)
	if t.leader != raft.None {
		committed = committed.commonPrefix(t.log)
	}

	if !c.isKnownLeader(to, m.Term) {
		if m.Index > committed.last() {
			return refusesOldLeaders.broken("a refusal", describeAcknowledgement(m))
		}
		return nil
	}
	if most := max(c.record(m.Term).matched, committed.last()); m.Index > most {
		return acknowledgesOnlyMatches.broken(
			fmt.Sprintf("an Index of at most %d, because the leader of term %d has %v", most, m.Term, t.log), describeAcknowledgement(m))
	}

	// Once the disk has a later term, a later leader may have replaced the entries.
	entries := t.log.upTo(m.Index)
	isDurable := c.disk.hasPrefix(entries) || c.storage.state.Term > m.Term
	if c.history.level >= Disks && !isDurable {
		return savesEntries.broken(fmt.Sprintf("a reply that waits until index %d is on disk", m.Index), "a reply that was sent earlier")
	}
	if m.Term == c.newestLeader {
		c.kept = longer(c.kept, entries)
	}
	if m.Index > committed.last() {
		c.promiseTerm(m.Term)
	}
	return nil
}

func describeAcknowledgement(m *raft.AppendEntriesReply) string {
	return fmt.Sprintf("Success with Term %d and Index %d", m.Term, m.Index)
}

// checkEntries checks an AppendEntries from S1.
func (c *checker) checkEntries(m *raft.AppendEntries) *breach {
	if c.history.level == Elections {
		return nil
	}
	own := c.history.forTerm(m.Term).log
	// No entry has term 0, so every follower refuses such a request.
	isRefused := m.PrevIndex > 0 && m.PrevTerm == 0
	c.digits = appendDigits(append(c.digits[:0], own.upTo(m.PrevIndex)...), m.PrevIndex, m.Entries)
	agrees := m.PrevTerm == own.termAt(m.PrevIndex) && string(own.upTo(raft.Index(len(c.digits)))) == string(c.digits)
	if !agrees && !isRefused {
		return sendsOwnLog.broken(
			"a request that matches its own log, which is "+own.String(),
			fmt.Sprintf("PrevIndex %d, PrevTerm %d, and entries up to index %d", m.PrevIndex, m.PrevTerm, m.PrevIndex+raft.Index(len(m.Entries))))
	}
	if known := c.history.committed.last(); m.Commit > known {
		return commitsWithMajority.broken(fmt.Sprintf("no commit beyond index %d", known), fmt.Sprintf("a request with Commit %d", m.Commit))
	}
	return nil
}

// checkApply checks an Apply as it reaches the service.
func (c *checker) checkApply(apply raft.Apply) *breach {
	if c.history.level == Elections {
		return nil
	}
	if apply.Snapshot != nil {
		if b := c.checkAppliedSnapshot(apply.Snapshot); b != nil {
			return b
		}
		c.applied = apply.Snapshot.Index
	}

	committed := c.history.committed
	for _, e := range apply.Entries {
		c.applied++
		if e.Index != c.applied || e.Index > committed.last() || e.Term != committed.termAt(e.Index) {
			return c.wrongEntry(e)
		}
	}
	c.kept = longer(c.kept, c.stored().commonPrefix(committed.upTo(c.applied)))
	return nil
}

func (c *checker) checkAppliedSnapshot(s *raft.Snapshot) *breach {
	if s.Index < c.applied {
		return keepsState.broken(fmt.Sprintf("no snapshot before index %d", c.applied), fmt.Sprintf("an Apply of a snapshot up to index %d", s.Index))
	}
	if b := c.checkSnapshotIndex(s.Index); b != nil {
		return b
	}
	if want := c.history.committed.upTo(s.Index).state(); !slices.Equal(s.Data, want) {
		return labelsSnapshots.broken(fmt.Sprintf("the same Data that it received for index %d", s.Index), "an Apply with different Data")
	}
	return nil
}

// wrongEntry returns the breach for applying e when it isn't the next committed entry.
func (c *checker) wrongEntry(e raft.Entry) *breach {
	committed := c.history.committed
	found := fmt.Sprintf("an Apply of entry %d of term %d", e.Index, e.Term)
	if c.applied <= committed.last() {
		expected := fmt.Sprintf("entry %d of term %d, because the leader of term %d has %v",
			c.applied, committed.termAt(c.applied), c.newestLeader, c.history.forTerm(c.newestLeader).log)
		return followsCommits.broken(expected, found)
	}

	expected := fmt.Sprintf("no commit beyond index %d", committed.last())
	if c.history.forTerm(c.term).leader == self {
		return commitsWithMajority.broken(expected, found)
	}
	return followsCommits.broken(expected, found)
}

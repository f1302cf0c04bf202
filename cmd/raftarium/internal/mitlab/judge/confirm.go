package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe finds the fields of a Raft by their names. But a name does not reveal the student's conventions: an
// index may count from 0, from 1, or from the snapshot. The messages are more reliable, because they must agree
// between servers. So before any check, this file compares each message with the state of its sender. For example,
// the leaderCommit of a request should equal the field that the probe takes for commitIndex. A doubtful field is
// erased from all states, and the checks that need it are skipped.
//
// The indexes have the most conventions, so they need positive evidence. For the other fields, the lack of a
// contradiction suffices:
//
//	field         compared with                         erased
//	commitIndex   leaderCommit                          unless some messages agree and none differs
//	log           the last entry of an AppendEntries    unless some messages agree and none differs
//	currentTerm   the term of a request                 if any message differs
//	votedFor      the receiver of a granted vote        if any differs, or if no vote ever shows in it
//	role          the sending of an AppendEntries       if most messages differ
//	nextIndex     prevLogIndex                          if most messages differ
//	matchIndex    nothing; it only serves as evidence   together with nextIndex
//
// A field can agree with these messages and still be misread. So commitIsAhead and offset.go also compare commitIndex and
// the log with applyCh, and currentTerm is erased if a restarted server replies with a term that the field has lost.

// agreement counts how often the probe's reading of a field agrees with the messages.
type agreement struct{ agree, differ int }

func (e *agreement) add(agrees bool) {
	if agrees {
		e.agree++
	} else {
		e.differ++
	}
}

// addGrowing compares a field that only grows with its value in a message. A higher field proves nothing, because it
// may have grown since the message was made.
func (e *agreement) addGrowing(field, sent int) {
	if field <= sent {
		e.add(field == sent)
	}
}

// confirmed reports whether some messages agree with the reading, and none differs.
func (e agreement) confirmed() bool { return e.agree > 0 && !e.contradicted() }

// contradicted reports whether any message differs from the reading.
func (e agreement) contradicted() bool { return e.differ > 0 }

// mostlyContradicted is the test for a field that may rightly change between the making and the sending of a message.
func (e agreement) mostlyContradicted() bool { return e.differ > e.agree }

// fieldAgreement has these counts for each field of the Raft, from all servers of a run.
type fieldAgreement struct {
	term              agreement
	vote              agreement
	role              agreement
	commit            agreement // for commitIndex as it is
	relativeCommit    agreement // for a commitIndex that counts from the end of the snapshot
	next              agreement
	logBeforeSnapshot agreement
	logAfterSnapshot  agreement // separate, because the probe may misread only the offset

	// unrecordedVotes is the number of granted votes after which votedFor was empty.
	unrecordedVotes int
	// ownVoteRecorded means that a candidate has had itself in votedFor when it asked for a vote.
	ownVoteRecorded bool
	// logConflict describes the first request that contradicts the log of its sender, or is "".
	logConflict string
	// offsetUnread means that a state has had a log whose first index is unknown. The probe notices a snapshot only
	// once it is saved. So it may also have misread a log that was trimmed just before that, and must not blame the
	// student for the resulting conflict.
	offsetUnread bool
}

// compareWithMessages compares all messages of a tape with the states of their senders. misplaced is the result of
// doubtOffsets.
func compareWithMessages(events []tape.Event, misplaced map[*tape.State]bool) *fieldAgreement {
	f := new(fieldAgreement)
	var states [tape.MaxServers]*tape.State
	var logs [tape.MaxServers]tape.Log
	var sent []*tape.Message
	var lostTerms [tape.MaxServers]int // the term before the last crash, until the field changes after the restart
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Boot:
			if state := states[e.Server]; state != nil {
				lostTerms[e.Server] = state.Term
			}
			states[e.Server] = nil
		case tape.Change:
			if state := states[e.Server]; state != nil && state.Term != e.State.Term {
				lostTerms[e.Server] = 0
			}
			states[e.Server] = e.State
			logs[e.Server].Follow(e.State)
			snapshotMissed := misplaced[e.State] && e.State.Base == 0
			f.offsetUnread = f.offsetUnread || e.State.Base == tape.Unknown || snapshotMissed
		case tape.Send:
			m := e.Message
			sent = append(sent, m)
			state := states[e.Server]
			if state == nil || !m.Fresh || m.RPC == tape.Other {
				continue
			}
			if state.Term < m.Term && m.Term == lostTerms[e.Server] {
				f.term.add(false)
			}
			if isRequest(m) {
				f.addRequest(e, state, &logs[e.Server])
			} else if m.RPC == tape.RequestVote && m.OK && sent[m.Request].Term == state.Term {
				f.addVote(m, state)
			}
		}
	}
	return f
}

// addVote compares a granted vote with the voter's votedFor.
func (f *fieldAgreement) addVote(vote *tape.Message, s *tape.State) {
	if s.Vote == tape.None {
		f.unrecordedVotes++
	} else {
		f.vote.add(s.Vote == vote.To)
	}
}

// voteTrusted reports whether votedFor can be trusted. Another convention, such as counting from 1, shows as a
// different number. If the field is empty after a vote, it is either unused or the Raft has a bug. It counts as a
// bug, which the checks must see, if the field has recorded other votes, even if only those of candidates for themselves.
func (f *fieldAgreement) voteTrusted() bool {
	neverUsed := f.unrecordedVotes > 0 && f.vote.agree == 0 && !f.ownVoteRecorded
	return !f.vote.contradicted() && !neverUsed
}

// addRequest compares a request with the state and the log of its sender.
func (f *fieldAgreement) addRequest(send *tape.Event, s *tape.State, log *tape.Log) {
	m := send.Message
	f.term.addGrowing(s.Term, m.Term)
	if m.RPC == tape.RequestVote && s.Term == m.Term && s.Vote == send.Server {
		f.ownVoteRecorded = true
	}
	if m.RPC != tape.AppendEntries || s.Term != m.Term {
		return
	}

	f.role.add(s.Role == tape.Leader)
	if hasLeaderCommit(m) {
		f.commit.addGrowing(s.Commit, m.Commit)
		f.relativeCommit.addGrowing(s.Commit+max(s.Base, 0), m.Commit)
	}
	if m.To < len(s.Next) {
		// A leader raises nextIndex when the reply arrives, or already when it sends the entries.
		next := s.Next[m.To]
		f.next.add(next == m.Index+1 || next == lastIndex(m)+1)
	}
	if m.Count() > 0 && hasLog(s) {
		f.addEntries(send, s, log)
	}
}

// addEntries checks that the last entry of a request is in the sender's log, at the index that the request implies.
func (f *fieldAgreement) addEntries(send *tape.Event, s *tape.State, log *tape.Log) {
	m := send.Message
	if hasIndex(m) && lastIndex(m) <= s.Base {
		return // the entry has meanwhile moved into the snapshot
	}
	entry, inLog := log.At(lastIndex(m))
	agrees := hasIndex(m) && inLog && isEntryTerm(entry.Term) && entry == lastEntry(m)
	if s.Base == 0 {
		f.logBeforeSnapshot.add(agrees)
	} else {
		f.logAfterSnapshot.add(agrees)
	}
	if !agrees && f.logConflict == "" && !f.offsetUnread {
		f.logConflict = describeConflict(send, log)
	}
}

// describeConflict tells the student how a request with entries contradicts the log of its sender. It returns "" if
// the request has no readable prevLogIndex, because the probe has already warned of that.
func describeConflict(send *tape.Event, log *tape.Log) string {
	m := send.Message
	if m.Index == tape.Unknown {
		return ""
	}
	// The indexes at which the log has the request's entries. If it lacks the last entry, Index returns -1, and
	// first is then at most log.Base, which the switch tests.
	last := log.Base + 1 + slices.Index(log.Entries, lastEntry(m))
	first := last - m.Count() + 1

	var text string
	switch firstTerm := m.Terms[0]; {
	case !isEntryTerm(firstTerm):
		text = "sends an entry whose term is not positive"
	case m.Index == tape.None: // the probe reads each negative number as None
		text = "sends a command with a negative prevLogIndex, so your first command has index 0, and lab needs 1"
	case first > log.Base && first != m.Index+1:
		text = fmt.Sprintf("sends entry %d after prevLogIndex %d", first, m.Index)
	default:
		text = fmt.Sprintf("sends entries after prevLogIndex %d that lab does not find at this place in its log", m.Index)
	}

	fact := newFact(send, send.Site, "%s %s", nameOf(send), text).Untimed()
	if log.Base > 0 {
		return fmt.Sprintf("lab assumes that your snapshot ends at index %d, and that your log has a dummy entry now only if it had one at the start. "+
			"By this reading, %s", log.Base, fact)
	}
	return fact
}

const commitAheadReason = "checks that need commitIndex, because yours runs ahead of all logs, and applyCh never reaches it.\n" +
	"  lab needs the index of the last committed entry, as in Figure 2."

// commitIsAhead reports whether commitIndex seems to lie past the last committed entry, such as at the next one. The
// messages do not show that, because leaderCommit is a copy of the field. Both of these must hold:
//
//   - The field has named an entry that no server has had so far. A late applyCh cannot explain that.
//   - No server has ever applied the highest entry that the field has named. A Raft that really commits too much does.
func commitIsAhead(events []tape.Event) (ahead bool) {
	var highestEntry, highestCommit int
	var outdated serverSet // the tape lacks the present commitIndex of these servers
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == tape.Change:
			s := e.State
			highestEntry = max(highestEntry, s.Base+s.Keep+len(s.Entries))
			highestCommit = max(highestCommit, s.Commit)
			ahead = ahead || (hasLog(s) && s.Commit > highestEntry)
		case e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.OutdatedRemark):
			outdated = outdated.with(e.Server)
		case e.Kind == tape.Boot || (e.Kind == tape.Remark && e.Text == job.UpToDateRemark):
			outdated = outdated.without(e.Server)
		case e.Kind == tape.Apply && e.N >= highestCommit && !outdated.has(e.Server):
			return false
		}
	}
	return ahead
}

// erasure is the result of eraseDoubtfulFields.
type erasure struct {
	unread      []string       // the names of the fields that are Unknown in any state
	logConflict string         // see Verdict.UnreadLog
	warnings    []tape.Finding // on the checks that are left out
}

// eraseDoubtfulFields sets each doubtful field of the tape's states to Unknown, by the table above.
func eraseDoubtfulFields(events []tape.Event) erasure {
	misplaced, warnings := doubtOffsets(events)
	f := compareWithMessages(events, misplaced)
	if commitIsAhead(events) {
		f.commit.add(false)
		f.relativeCommit.add(false)
		warnings = append(warnings, notJudged(commitAheadReason))
	}

	var states []*tape.State
	judgeable := 0 // the number of states that were not read behind a held lock
	for i := range events {
		if s := events[i].State; s != nil {
			if misplaced[s] {
				eraseLog(s)
			}
			f.adjustState(s)
			states = append(states, s)
			judgeable++
		} else if isLockedRemark(&events[i]) {
			judgeable--
		}
	}

	result := erasure{logConflict: f.logConflict, warnings: warnings}
	for _, field := range stateFields {
		isUnknown := func(s *tape.State) bool { return field.value(s) == tape.Unknown }
		if judgeable == 0 || slices.ContainsFunc(states, isUnknown) {
			result.unread = append(result.unread, field.name)
		}
	}
	return result
}

// stateFields has the fields that Verdict.Unread can name.
var stateFields = []struct {
	name  string
	value func(*tape.State) int
}{
	{"currentTerm", func(s *tape.State) int { return s.Term }},
	{"votedFor", func(s *tape.State) int { return s.Vote }},
	{"role", func(s *tape.State) int { return s.Role }},
	{"commitIndex", func(s *tape.State) int { return s.Commit }},
	{"log", func(s *tape.State) int { return s.Base }},
}

// adjustState erases the doubtful fields of one state. A vote and a role mean nothing without their term.
func (f *fieldAgreement) adjustState(s *tape.State) {
	if !hasTerm(s) || f.term.contradicted() {
		s.Term = tape.Unknown
	}
	if !hasTerm(s) || !f.voteTrusted() {
		s.Vote = tape.Unknown
	}
	if !hasTerm(s) || f.role.mostlyContradicted() {
		s.Role = tape.Unknown
	}
	f.adjustCommit(s)
	if f.next.mostlyContradicted() {
		eraseProgress(s)
	}
	if !f.logConfirmed(s) {
		eraseLog(s)
	}
}

// adjustCommit keeps the commitIndex of a state, converts it if it counts from the snapshot, or erases it.
func (f *fieldAgreement) adjustCommit(s *tape.State) {
	stillZero := s.Commit == 0 && !f.commit.contradicted()
	switch {
	case !hasCommit(s):
		s.Commit = tape.Unknown
	case f.commit.confirmed() || stillZero:
		// It is right as it is.
	case f.relativeCommit.confirmed() && hasLog(s):
		s.Commit += s.Base
		if s.Base > 0 { // nextIndex and matchIndex may count from the snapshot too
			eraseProgress(s)
		}
	default:
		s.Commit = tape.Unknown
	}
}

// logConfirmed reports whether the log of a state can be trusted. An empty log needs no evidence.
func (f *fieldAgreement) logConfirmed(s *tape.State) bool {
	if !hasLog(s) {
		return false
	}
	if s.Base > 0 {
		return f.logBeforeSnapshot.confirmed() && f.logAfterSnapshot.confirmed()
	}
	empty := s.Keep+len(s.Entries) == 0
	return empty || f.logBeforeSnapshot.confirmed()
}

// eraseLog marks the log of a state as unreadable.
func eraseLog(s *tape.State) {
	s.Base = tape.Unknown
	s.Keep = 0
	s.Entries = nil
}

// eraseProgress marks nextIndex and matchIndex as unreadable.
func eraseProgress(s *tape.State) {
	s.Next = nil
	s.Match = nil
}

package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe finds a Raft's fields by name, but a name doesn't reveal the student's conventions: an index may count from
// 0, from 1, or from the snapshot. Messages are more reliable, because the servers must agree on them. Before any check
// runs, this file therefore compares each message with its sender's state. For example, a request's leaderCommit should
// equal the field that the probe believes is commitIndex. A doubtful field is erased from the states that it affects,
// and the checks that need it are skipped.
//
// Conventions vary most for indexes, so those need positive evidence. Other fields are trusted unless contradicted:
//
//	field         compared with                       erased
//	commitIndex   leaderCommit                        unless some messages agree and none differs
//	log           an AppendEntries' last entry        unless some messages agree and none differs
//	currentTerm   a request's term                    if any message differs
//	votedFor      a granted vote's recipient          if any differs, or if it never records a vote
//	role          sending an AppendEntries            if most messages differ
//	nextIndex     prevLogIndex                        if most messages differ
//	matchIndex    the requests, if it's only a guess  if that guess is wrong, or together with nextIndex
//
// A field can agree with the messages and still be misread, so commitIsAhead and offset.go also compare commitIndex and
// the log with applyCh. currentTerm is also erased if a restarted server replies with a term that the field has lost,
// and the log if it may end before its slice does (logend.go).

// agreement counts how often the probe's reading of a field agrees with the messages.
type agreement struct{ agree, differ int }

func (a *agreement) add(agrees bool) {
	if agrees {
		a.agree++
	} else {
		a.differ++
	}
}

// addMonotonic compares a field that never decreases with the value in a message. A higher field proves nothing,
// because it may have grown since the message was built.
func (a *agreement) addMonotonic(field, sent int) {
	if field <= sent {
		a.add(field == sent)
	}
}

// confirmed reports whether some messages agree with the reading, and none differs.
func (a agreement) confirmed() bool { return a.agree > 0 && !a.contradicted() }

// contradicted reports whether any message differs from the reading.
func (a agreement) contradicted() bool { return a.differ > 0 }

// mostlyContradicted is the test for a field that may legitimately change between building a message and sending it.
func (a agreement) mostlyContradicted() bool { return a.differ > a.agree }

// fieldAgreement holds the counts for each Raft field, summed over all servers.
type fieldAgreement struct {
	term              agreement
	vote              agreement
	role              agreement
	commit            agreement // commitIndex taken at face value
	relativeCommit    agreement // commitIndex taken as relative to the snapshot
	next              agreement
	logBeforeSnapshot agreement
	logAfterSnapshot  agreement // separate, because the probe may misread only the offset

	// unrecordedVotes is the number of granted votes after which votedFor was empty.
	unrecordedVotes int
	// ownVoteRecorded means that some candidate had itself in votedFor when it requested a vote.
	ownVoteRecorded bool
	// logConflict describes the first request that contradicts its sender's log, or is "".
	logConflict string
	// offsetUnread means that some log's first index was unknown. The probe notices a snapshot only once it's saved, so
	// it may also have misread a log that was compacted just before. The student mustn't be blamed for the resulting
	// conflict.
	offsetUnread bool
}

// compareWithMessages compares every message with its sender's state. misplaced comes from findDoubtfulOffsets.
func compareWithMessages(events []tape.Event, misplaced map[*tape.State]bool) *fieldAgreement {
	f := new(fieldAgreement)
	var states [tape.MaxServers]*tape.State
	var logs [tape.MaxServers]tape.Log
	var sent []*tape.Message
	var lostTerms [tape.MaxServers]int // the pre-crash term, until the field first changes after the restart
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
			if IsRequest(m) {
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

// voteTrusted reports whether votedFor can be trusted. A different convention, such as 1-based IDs, shows up as a
// mismatch. If the field is empty after a vote, either it's unused or the Raft has a bug. We assume a bug, which the
// checks need to see, if the field has recorded any other vote, even a candidate's vote for itself.
func (f *fieldAgreement) voteTrusted() bool {
	neverUsed := f.unrecordedVotes > 0 && f.vote.agree == 0 && !f.ownVoteRecorded
	return !f.vote.contradicted() && !neverUsed
}

// addRequest compares a request with its sender's state and log.
func (f *fieldAgreement) addRequest(send *tape.Event, s *tape.State, log *tape.Log) {
	m := send.Message
	f.term.addMonotonic(s.Term, m.Term)
	if m.RPC == tape.RequestVote && s.Term == m.Term && s.Vote == send.Server {
		f.ownVoteRecorded = true
	}
	if m.RPC != tape.AppendEntries || s.Term != m.Term {
		return
	}

	f.role.add(s.Role == tape.Leader)
	if HasLeaderCommit(m) {
		f.commit.addMonotonic(s.Commit, m.Commit)
		f.relativeCommit.addMonotonic(s.Commit+max(s.Base, 0), m.Commit)
	}
	if m.To < len(s.Next) {
		// A leader may advance nextIndex when the reply arrives, or optimistically when it sends.
		next := s.Next[m.To]
		f.next.add(next == m.Index+1 || next == lastIndex(m)+1)
	}
	if m.Count() > 0 && hasLog(s) {
		f.addEntries(send, s, log)
	}
}

// addEntries checks that a request's last entry is in the sender's log, at the index that the request implies.
func (f *fieldAgreement) addEntries(send *tape.Event, s *tape.State, log *tape.Log) {
	m := send.Message
	if hasIndex(m) && lastIndex(m) <= s.Base {
		return // the entry has since been compacted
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

// describeConflict tells the student how a request's entries contradict its sender's log. It returns "" if prevLogIndex
// is unreadable, which the probe has already warned about.
func describeConflict(send *tape.Event, log *tape.Log) string {
	m := send.Message
	if m.Index == tape.Unknown {
		return ""
	}
	// Locate the request's entries in the log. If the last one is missing, Index returns -1, so first is at most
	// log.Base, which the switch tests for.
	last := log.Base + 1 + slices.Index(log.Entries, lastEntry(m))
	first := last - m.Count() + 1

	var text string
	switch firstTerm := m.Terms[0]; {
	case !isEntryTerm(firstTerm):
		text = "sends an entry whose term is 0 or negative"
	case m.Index == tape.None: // the probe reads each negative number as None
		text = "sends a command with a negative prevLogIndex. So your first command has index 0, but `lab` needs the first command to have index 1"
	case first > log.Base && first != m.Index+1:
		text = fmt.Sprintf("sends entries that start at index %d of its log, but with prevLogIndex %d", first, m.Index)
	default:
		text = fmt.Sprintf("sends entries with prevLogIndex %d, but `lab` can't find them after that index in %s's log", m.Index, NameOf(send))
	}

	fact := NewFact(send, send.Site, "%s %s", NameOf(send), text).Untimed()
	if log.Base > 0 {
		return fmt.Sprintf("%s.\n  `lab` assumes that your snapshot ends at index %d; if that's wrong, name the right field with --field lastIncludedIndex=NAME.\n"+
			"  `lab` also assumes that your log either always starts with a dummy entry, or never does.", fact, log.Base)
	}
	return fact
}

const commitAheadReason = "checks that need commitIndex, because your commitIndex points past the end of every log, and no entry with that index arrives on applyCh.\n" +
	"  `lab` needs commitIndex to be the index of the last committed entry, as in Figure 2."

// commitIsAhead reports whether the student's commitIndex seems to point past the last committed entry, for example at
// the next one. Messages can't reveal that, because leaderCommit is just a copy of the field. Both of these must hold:
//
//   - The field pointed at an entry that no server had yet. A lagging applyCh can't explain that.
//   - No server ever applied the highest entry that the field pointed at. A Raft that really overcommits would have.
func commitIsAhead(events []tape.Event) (ahead bool) {
	var highestEntry, highestCommit int
	var outdated serverSet // servers whose recorded commitIndex is stale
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
	warnings    []tape.Finding // about skipped checks
}

// eraseDoubtfulFields sets the doubtful fields in the tape's states to Unknown, following the table above.
func eraseDoubtfulFields(events []tape.Event) erasure {
	eraseWrongGuessOfMatch(events)
	misplaced, warnings := findDoubtfulOffsets(events)
	f := compareWithMessages(events, misplaced)
	if commitIsAhead(events) {
		f.commit.add(false)
		f.relativeCommit.add(false)
		warnings = append(warnings, notJudged(commitAheadReason))
	}
	if doubt := doubtLogEnd(events); doubt != "" {
		f.logBeforeSnapshot.add(false)
		f.logConflict = cmp.Or(f.logConflict, doubt)
	}

	var states []*tape.State
	judgeable := 0 // number of states not read under a held lock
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

// stateFields lists the fields that can appear in Verdict.Unread.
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

// adjustState erases s's doubtful fields. The vote and role are meaningless without a term.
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

// adjustCommit keeps s's commitIndex, converts it if it's relative to the snapshot, or erases it.
func (f *fieldAgreement) adjustCommit(s *tape.State) {
	stillZero := s.Commit == 0 && !f.commit.contradicted()
	switch {
	case !hasCommit(s):
		s.Commit = tape.Unknown
	case f.commit.confirmed() || stillZero:
		// Keep it as is.
	case f.relativeCommit.confirmed() && hasLog(s):
		s.Commit += s.Base
		if s.Base > 0 { // nextIndex and matchIndex may be relative too
			eraseProgress(s)
		}
	default:
		s.Commit = tape.Unknown
	}
}

// logConfirmed reports whether s's log can be trusted. An empty log needs no evidence.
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

// eraseLog marks s's log as unreadable.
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

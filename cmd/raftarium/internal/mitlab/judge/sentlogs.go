package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// If the probe cannot read the student's log or commitIndex, the requests of each leader still show parts of its
// log, and its applyCh shows which of these entries it has committed. This file checks leader append-only, leader
// completeness, log matching and the majority of a commit on this partial knowledge.

// sentLogs has the entries that leaders have sent.
type sentLogs struct {
	byLeader       map[indexTerm]*sentEntry // by index and the term of the leader: the entry as last sent
	first          map[indexTerm]*sentEntry // by index and the term of the entry: the entry as first sent
	committed      map[int]leaderApply      // by index
	lastLeaderTerm [tape.MaxServers]int     // the last term in which each server has sent entries
}

// sentEntry is an entry in a request.
type sentEntry struct {
	term         int
	previousTerm int    // of the entry before it, or 0 if that is not known
	command      string // "" unless it is the last entry of the request, because the tape has only that command
	request      *tape.Event
}

// leaderApply is an entry that a leader has applied during its own term. That shows that the leader has committed it.
type leaderApply struct {
	term       int // of the entry
	leaderTerm int
	event      *tape.Event
}

// carriesEntries reports whether a message is an AppendEntries request with entries. m may be nil.
func carriesEntries(m *tape.Message) bool {
	return m != nil && m.RPC == tape.AppendEntries && isRequest(m) && m.Count() > 0
}

// entryTerms returns the term of each entry of a request.
func entryTerms(m *tape.Message) (terms []int) {
	for i := 0; i < len(m.Terms); i += 2 {
		term, count := m.Terms[i], m.Terms[i+1]
		for range count {
			terms = append(terms, term)
		}
	}
	return terms
}

// newSentLogs returns an empty sentLogs for a tape, or nil if the probe may have misread its requests. It trusts the
// requests if they all are plausible, and if their commands are applied at the indexes that the requests imply.
func newSentLogs(events []tape.Event) *sentLogs {
	type commandAt struct {
		command string
		index   int
	}
	applied := map[string]bool{}
	knownPlaces := map[commandAt]bool{}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Apply:
			applied[e.Text] = true
			knownPlaces[commandAt{e.Text, e.N}] = true
		case tape.Propose: // a clerk's retry puts the same command at another index, where it may never be applied
			knownPlaces[commandAt{e.Text, e.Op.Index}] = true
		}
	}

	var indexes agreement
	for i := range events {
		m := events[i].Message
		if !carriesEntries(m) {
			continue
		}
		if !isPlausible(m) {
			return nil
		}
		if m.Last != "" && applied[m.Last] {
			indexes.add(knownPlaces[commandAt{m.Last, lastIndex(m)}])
		}
	}
	if !indexes.confirmed() {
		return nil
	}
	return &sentLogs{byLeader: map[indexTerm]*sentEntry{}, first: map[indexTerm]*sentEntry{}, committed: map[int]leaderApply{}}
}

// isPlausible reports whether a request has a readable prevLogIndex, and entries whose terms are real and never fall.
func isPlausible(m *tape.Message) bool {
	previous := 0
	for i := 0; i < len(m.Terms); i += 2 { // pairs of a term and a count
		term := m.Terms[i]
		if !isEntryTerm(term) || term < previous {
			return false
		}
		previous = term
	}
	return hasIndex(m)
}

// checkSentEntries checks and notes each entry of a leader's request.
func (j *judge) checkSentEntries(e *tape.Event) {
	logs := j.sentLogs
	m := e.Message
	// A server that has left the term may have taken the entries from the log of a later leader.
	if logs == nil || !carriesEntries(m) || !inTerm(j.currentState(e), m.Term) {
		return
	}
	logs.lastLeaderTerm[e.Server] = m.Term

	last := lastIndex(m)
	for i, term := range entryTerms(m) {
		index := m.Index + 1 + i
		old := logs.byLeader[indexTerm{index, m.Term}]
		if old != nil && old.term == term && index < last {
			continue // the request tells nothing new about this entry
		}

		entry := &sentEntry{term: term, request: e}
		if previous := logs.byLeader[indexTerm{index - 1, m.Term}]; previous != nil {
			entry.previousTerm = previous.term
		}
		if index == last {
			entry.command = m.Last
		}
		if logs.first[indexTerm{index, term}] == nil {
			logs.first[indexTerm{index, term}] = entry
		}
		j.checkSentEntry(index, entry)
		logs.byLeader[indexTerm{index, m.Term}] = entry
	}
}

// checkSentEntry compares an entry with the earlier ones at its index: the one that the same leader has sent, the one
// that is committed, and the first one with the same term.
func (j *judge) checkSentEntry(index int, entry *sentEntry) {
	leader := nameOf(entry.request)
	leaderTerm := entry.request.Message.Term
	own := j.sentLogs.byLeader[indexTerm{index, leaderTerm}]
	committed, isCommitted := j.sentLogs.committed[index]
	first := j.sentLogs.first[indexTerm{index, entry.term}]

	switch {
	case own != nil && own.term != entry.term:
		text := fmt.Sprintf("%s leads term %d, but it has replaced its entry %d.", leader, leaderTerm, index)
		j.fail(AppendOnly, "§5.3", text, j.sentEntryFact(index, own), j.sentEntryFact(index, entry))

	case isCommitted && committed.leaderTerm < leaderTerm && committed.term != entry.term:
		text := fmt.Sprintf("%s leads term %d, but its log lacks the committed entry %d of term %d.", leader, leaderTerm, index, committed.term)
		j.fail(LeaderCompleteness, "§5.4.1", text, j.applyFact(committed.event), j.sentEntryFact(index, entry))

	case commandsDiffer(first.command, entry.command):
		text := fmt.Sprintf("Two requests have an entry %d of term %d, but with different commands, %s and %s.",
			index, entry.term, first.command, entry.command)
		j.fail(LogMatching, "§5.3", text, j.sentEntryFact(index, first), j.sentEntryFact(index, entry))

	case termsDiffer(first.previousTerm, entry.previousTerm):
		text := fmt.Sprintf("Two leaders have an entry %d of term %d, but their entries %d are of different terms, %d and %d.",
			index, entry.term, index-1, first.previousTerm, entry.previousTerm)
		j.fail(LogMatching, "§5.3", text, j.sentEntryFact(index, first), j.sentEntryFact(index, entry))
	}
}

// onLeaderApply notes an entry as committed if a leader applies it that has sent it itself. It ignores all other
// applies, because the judge does not know the log of a follower.
func (j *judge) onLeaderApply(e *tape.Event) {
	logs := j.sentLogs
	if logs == nil || j.sawUnknownRPC { // an unknown RPC may have carried entries
		return
	}
	if _, known := logs.committed[e.N]; known {
		return
	}
	term := logs.lastLeaderTerm[e.Server]
	entry := logs.byLeader[indexTerm{e.N, term}]
	sentSinceBoot := entry != nil && entry.request.Server == e.Server && entry.request.At >= j.servers[e.Server].boot.At
	if !sentSinceBoot || !j.stillLeads(e.Server, term) {
		return
	}
	logs.committed[e.N] = leaderApply{term: entry.term, leaderTerm: term, event: e}
	j.checkLeaderApply(e, entry, term)
}

// checkLeaderApply checks that an entry which the leader of a term applies has reached a majority. It skips an entry of
// an earlier term, because the other servers may have that entry from an earlier leader.
func (j *judge) checkLeaderApply(e *tape.Event, entry *sentEntry, term int) {
	holders := j.receiversOf(e.N, term).with(e.Server)
	if entry.term != term || j.isMajority(holders) {
		return
	}

	evidence := []job.Line{j.sentEntryFact(e.N, entry)}
	evidence = append(evidence, j.matchFacts(e, e.N, holders)...)
	evidence = append(evidence, j.applyFact(e))
	text := fmt.Sprintf("%s applies its entry %d, but it has reached only %d of %d servers (%s).",
		nameOf(e), e.N, holders.count(), j.clusterSize, holders)
	j.fail(CommitRule, "§5.3", text, evidence...)
}

// stillLeads reports whether the leader of a term is still in that term, and has got no request of a later leader.
func (j *judge) stillLeads(server, term int) bool {
	s := &j.servers[server]
	return inTerm(s.state, term) && s.highestLeaderTerm <= term
}

func (j *judge) sentEntryFact(index int, entry *sentEntry) job.Line {
	request := entry.request
	return j.fact(request, request.Site, "sends entry %d of term %d as leader of term %d", index, entry.term, request.Message.Term)
}

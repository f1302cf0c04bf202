package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// sentLogs has the entries that leaders have sent. If the probe cannot read the student's log or commitIndex, the
// requests of each leader still show parts of its log, and its applyCh shows which of these entries it has committed.
// sentLogs checks leader append-only, leader completeness, log matching and the majority of a commit on this partial
// knowledge.
type sentLogs struct {
	cluster *cluster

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

// newSentLogs returns an empty sentLogs for a tape, or nil if the probe may have misread its requests. It trusts the
// requests if they all are plausible, and if their commands are applied at the indexes that the requests imply.
func newSentLogs(c *cluster, events []tape.Event) *sentLogs {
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
	return &sentLogs{
		cluster:   c,
		byLeader:  map[indexTerm]*sentEntry{},
		first:     map[indexTerm]*sentEntry{},
		committed: map[int]leaderApply{},
	}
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

// onRequest checks and notes each entry of a leader's request.
func (l *sentLogs) onRequest(e *tape.Event) (violations []*job.Finding) {
	m := e.Message
	// A server that has left the term may have taken the entries from the log of a later leader.
	if !carriesEntries(m) || !inTerm(l.cluster.currentState(e), m.Term) {
		return nil
	}
	l.lastLeaderTerm[e.Server] = m.Term

	last := lastIndex(m)
	for i, term := range entryTerms(m) {
		index := m.Index + 1 + i
		old := l.byLeader[indexTerm{index, m.Term}]
		if old != nil && old.term == term && index < last {
			continue // the request tells nothing new about this entry
		}

		entry := &sentEntry{term: term, request: e}
		if previous := l.byLeader[indexTerm{index - 1, m.Term}]; previous != nil {
			entry.previousTerm = previous.term
		}
		if index == last {
			entry.command = m.Last
		}
		if l.first[indexTerm{index, term}] == nil {
			l.first[indexTerm{index, term}] = entry
		}
		if f := l.checkSentEntry(index, entry); f != nil {
			violations = append(violations, f)
		}
		l.byLeader[indexTerm{index, m.Term}] = entry
	}
	return violations
}

// checkSentEntry compares an entry with the earlier ones at its index: the one that the same leader has sent, the one
// that is committed, and the first one with the same term.
func (l *sentLogs) checkSentEntry(index int, entry *sentEntry) *job.Finding {
	leader := nameOf(entry.request)
	leaderTerm := entry.request.Message.Term
	own := l.byLeader[indexTerm{index, leaderTerm}]
	committed, isCommitted := l.committed[index]
	first := l.first[indexTerm{index, entry.term}]

	switch {
	case own != nil && own.term != entry.term:
		text := fmt.Sprintf("%s leads term %d, but it has replaced its entry %d.", leader, leaderTerm, index)
		return violation(AppendOnly, "§5.3", text, sentEntryFact(index, own), sentEntryFact(index, entry))

	case isCommitted && committed.leaderTerm < leaderTerm && committed.term != entry.term:
		text := fmt.Sprintf("%s leads term %d, but its log lacks the committed entry %d of term %d.", leader, leaderTerm, index, committed.term)
		return violation(LeaderCompleteness, "§5.4.1", text, applyFact(committed.event), sentEntryFact(index, entry))

	case commandsDiffer(first.command, entry.command):
		text := fmt.Sprintf("Two requests have an entry %d of term %d, but with different commands, %s and %s.",
			index, entry.term, first.command, entry.command)
		return violation(LogMatching, "§5.3", text, sentEntryFact(index, first), sentEntryFact(index, entry))

	case termsDiffer(first.previousTerm, entry.previousTerm):
		text := fmt.Sprintf("Two leaders have an entry %d of term %d, but their entries %d are of different terms, %d and %d.",
			index, entry.term, index-1, first.previousTerm, entry.previousTerm)
		return violation(LogMatching, "§5.3", text, sentEntryFact(index, first), sentEntryFact(index, entry))
	}
	return nil
}

// onApply notes an entry as committed if a leader applies it that has sent it itself. It ignores all other
// applies, because the judge does not know the log of a follower.
func (l *sentLogs) onApply(e *tape.Event) *job.Finding {
	if l.cluster.sawUnknownRPC { // an unknown RPC may have carried entries
		return nil
	}
	if _, known := l.committed[e.N]; known {
		return nil
	}
	term := l.lastLeaderTerm[e.Server]
	entry := l.byLeader[indexTerm{e.N, term}]
	sentSinceBoot := entry != nil && entry.request.Server == e.Server && entry.request.At >= l.cluster.servers[e.Server].boot.At
	if !sentSinceBoot || !l.stillLeads(e.Server, term) {
		return nil
	}
	l.committed[e.N] = leaderApply{term: entry.term, leaderTerm: term, event: e}
	return l.checkLeaderApply(e, entry, term)
}

// checkLeaderApply checks that an entry which the leader of a term applies has reached a majority. It skips an entry of
// an earlier term, because the other servers may have that entry from an earlier leader.
func (l *sentLogs) checkLeaderApply(e *tape.Event, entry *sentEntry, term int) *job.Finding {
	holders := l.cluster.receiversOf(e.N, term).with(e.Server)
	if entry.term != term || l.cluster.isMajority(holders) {
		return nil
	}

	evidence := []job.Line{sentEntryFact(e.N, entry)}
	evidence = append(evidence, matchFacts(e, l.cluster.servers[e.Server].state.Match, e.N, holders)...)
	evidence = append(evidence, applyFact(e))
	text := fmt.Sprintf("%s applies its entry %d, but it has reached only %d of %d servers (%s).",
		nameOf(e), e.N, holders.count(), l.cluster.size, holders)
	return violation(CommitRule, "§5.3", text, evidence...)
}

// stillLeads reports whether the leader of a term is still in that term, and has got no request of a later leader.
func (l *sentLogs) stillLeads(server, term int) bool {
	s := &l.cluster.servers[server]
	return inTerm(s.state, term) && s.highestLeaderTerm <= term
}

func sentEntryFact(index int, entry *sentEntry) job.Line {
	request := entry.request
	return serverFact(request, request.Site, "sends entry %d of term %d as leader of term %d", index, entry.term, request.Message.Term)
}

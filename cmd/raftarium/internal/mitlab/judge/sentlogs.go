package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// sentLogs reconstructs leaders' logs from the entries that they send. Even if the probe can't read the student's log
// or commitIndex, a leader's requests reveal parts of its log, and its applyCh shows which of those entries it
// committed. From this partial view, sentLogs checks leader append-only, leader completeness, log matching, and that
// commits have a majority.
type sentLogs struct {
	cluster *cluster

	byLeader       map[indexTerm]*sentEntry // the entry as last sent, by index and leader's term
	first          map[indexTerm]*sentEntry // the entry as first sent, by index and entry's term
	committed      map[int]leaderApply      // by index
	lastLeaderTerm [tape.MaxServers]int     // the last term in which each server has sent entries
}

// sentEntry is an entry in a request.
type sentEntry struct {
	term         int
	previousTerm int    // the preceding entry's term, or 0 if unknown
	command      string // "" except for a request's last entry, the only command on the tape
	request      *tape.Event
}

// leaderApply is an entry that a leader applied during its own term, which shows that it committed the entry.
type leaderApply struct {
	term       int // the entry's own term
	leaderTerm int
	event      *tape.Event
}

// newSentLogs returns an empty sentLogs for a tape, or nil if the probe may have misread its requests. It trusts the
// requests if they are all plausible, and if their commands are applied at the indexes that the requests imply.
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

// isPlausible reports whether m has a readable prevLogIndex, and valid, non-decreasing entry terms.
func isPlausible(m *tape.Message) bool {
	previous := 0
	for i := 0; i < len(m.Terms); i += 2 { // (term, count) pairs
		term := m.Terms[i]
		if !isEntryTerm(term) || term < previous {
			return false
		}
		previous = term
	}
	return hasIndex(m)
}

// entryTerms expands m.Terms to one term per entry.
func entryTerms(m *tape.Message) (terms []int) {
	for i := 0; i < len(m.Terms); i += 2 {
		term, count := m.Terms[i], m.Terms[i+1]
		for range count {
			terms = append(terms, term)
		}
	}
	return terms
}

// onRequest checks and records each entry in a leader's request.
func (l *sentLogs) onRequest(e *tape.Event) (violations []*job.Finding) {
	m := e.Message
	// A server that has left the term may be sending entries that it got from a later leader.
	if !carriesEntries(m) || !inTerm(l.cluster.stateAtSend(e), m.Term) {
		return nil
	}
	l.lastLeaderTerm[e.Server] = m.Term

	last := lastIndex(m)
	for i, term := range entryTerms(m) {
		index := m.Index + 1 + i
		old := l.byLeader[indexTerm{index, m.Term}]
		if old != nil && old.term == term && index < last {
			continue // nothing new about this entry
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

// checkSentEntry compares entry with three earlier entries at index: the one that the same leader sent, the committed
// one, and the first one with the same term.
func (l *sentLogs) checkSentEntry(index int, entry *sentEntry) *job.Finding {
	leader := NameOf(entry.request)
	leaderTerm := entry.request.Message.Term
	own := l.byLeader[indexTerm{index, leaderTerm}]
	committed, isCommitted := l.committed[index]
	first := l.first[indexTerm{index, entry.term}]

	switch {
	case own != nil && own.term != entry.term:
		text := fmt.Sprintf("%s was leader of term %d when it replaced its entry %d. "+appendOnlyRule, leader, leaderTerm, index)
		return violation(AppendOnly, "§5.3", text, sentEntryFact(index, own), sentEntryFact(index, entry))

	case isCommitted && committed.leaderTerm < leaderTerm && committed.term != entry.term:
		text := fmt.Sprintf(incompleteLeader, leader, leaderTerm, index, committed.term)
		return violation(LeaderCompleteness, "§5.4.1", text, applyFact(committed.event), sentEntryFact(index, entry))

	case commandsDiffer(first.command, entry.command):
		text := fmt.Sprintf("Two requests carried entry %d with term %d, but with different commands: %q and %q. "+logMatchingRule,
			index, entry.term, first.command, entry.command)
		return violation(LogMatching, "§5.3", text, sentEntryFact(index, first), sentEntryFact(index, entry))

	case termsDiffer(first.previousTerm, entry.previousTerm):
		text := fmt.Sprintf("Two leaders sent entry %d with term %d, but entry %d had term %d in one log and term %d in the other. "+logMatchingRule,
			index, entry.term, index-1, first.previousTerm, entry.previousTerm)
		return violation(LogMatching, "§5.3", text, sentEntryFact(index, first), sentEntryFact(index, entry))
	}
	return nil
}

// onApply marks an entry as committed when the leader that sent it applies it. Other applies are ignored, because we
// don't know the followers' logs.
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

// checkLeaderApply checks that an entry applied by term's leader has reached a majority. It skips entries from earlier
// terms, which the other servers may have received from an earlier leader.
func (l *sentLogs) checkLeaderApply(e *tape.Event, entry *sentEntry, term int) *job.Finding {
	holders := l.cluster.receiversOf(e.N, term).with(e.Server)
	if entry.term != term || l.cluster.isMajority(holders) {
		return nil
	}

	evidence := []job.Line{sentEntryFact(e.N, entry)}
	evidence = append(evidence, matchFacts(e, l.cluster.servers[e.Server].state.Match, e.N, holders)...)
	evidence = append(evidence, applyFact(e))
	text := fmt.Sprintf("%s applied entry %d when that entry had reached only %d of %d servers (%s). "+majorityRule,
		NameOf(e), e.N, holders.count(), l.cluster.size, holders)
	return violation(CommitRule, "§5.3", text, evidence...)
}

// stillLeads reports whether server is still in term and hasn't heard from a later leader.
func (l *sentLogs) stillLeads(server, term int) bool {
	s := &l.cluster.servers[server]
	return inTerm(s.state, term) && s.highestLeaderTerm <= term
}

func sentEntryFact(index int, entry *sentEntry) job.Line {
	request := entry.request
	return serverFact(request, request.Site, "sends entry %d of term %d as leader of term %d", index, entry.term, request.Message.Term)
}

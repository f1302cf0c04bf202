package judge

import (
	"fmt"
	"math/bits"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// If the struct does not reveal a log, the requests of each leader still show parts of its log,
// and its applyCh shows which of these entries are committed.

// sentEntry is an entry in a request.
type sentEntry struct {
	term, previousTerm int // previous is the term of the entry before it, or 0 if that is not known
	command            string
	request            *tape.Event
}

// sentLogs has the entries that requests have shown.
type sentLogs struct {
	byLeader       map[indexTerm]*sentEntry // by index, and the term of the leader
	first          map[indexTerm]*sentEntry // the first of each index and term
	committed      map[int]leaderApply
	lastLeaderTerm [tape.MaxServers]int // the last term in which each server has shown entries
}

// leaderApply is an entry that a leader has applied in its term.
type leaderApply struct {
	term, leaderTerm int
	event            *tape.Event
}

func carriesEntries(m *tape.Message) bool {
	return m != nil && m.RPC == tape.AppendEntries && m.Request == tape.None && m.Count() > 0
}

// newSentLogs returns nil unless applyCh confirms the indexes in the requests, and their terms are plausible.
func newSentLogs(events []tape.Event) *sentLogs {
	type placed struct {
		command string
		index   int
	}
	known, applies := map[placed]bool{}, map[string]bool{}
	for i := range events {
		if e := &events[i]; e.Kind == tape.Apply {
			known[placed{e.Text, e.N}], applies[e.Text] = true, true
		} else if e.Kind == tape.Propose { // a retry has the same command at another index
			known[placed{e.Text, e.Op.Index}] = true
		}
	}
	var indexes evidence
	for i := range events {
		m := events[i].Message
		if !carriesEntries(m) {
			continue
		}
		for k := 0; k < len(m.Terms); k += 2 {
			if m.Index < 0 || m.Terms[k] < 1 || k > 0 && m.Terms[k] < m.Terms[k-2] {
				return nil
			}
		}
		if m.Last != "" && applies[m.Last] {
			indexes.add(known[placed{m.Last, lastIndex(m)}])
		}
	}
	if !indexes.confirmed() {
		return nil
	}
	return &sentLogs{byLeader: map[indexTerm]*sentEntry{}, first: map[indexTerm]*sentEntry{}, committed: map[int]leaderApply{}}
}

// checkSentEntries checks the entries of a leader's request.
func (j *judge) checkSentEntries(e *tape.Event) {
	m, w, st := e.Message, j.sentLogs, j.servers[e.Server].state
	// A server that has left the term may have read the entries from a later log.
	if w == nil || !carriesEntries(m) || !m.Fresh || st == nil || st.Term != m.Term {
		return
	}
	w.lastLeaderTerm[e.Server] = m.Term
	index := m.Index
	for k := 0; k < len(m.Terms); k += 2 {
		for range m.Terms[k+1] {
			index++
			if old := w.byLeader[indexTerm{index, m.Term}]; old != nil && old.term == m.Terms[k] && index < lastIndex(m) {
				continue
			}
			s := &sentEntry{term: m.Terms[k], request: e}
			if before := w.byLeader[indexTerm{index - 1, m.Term}]; before != nil {
				s.previousTerm = before.term
			}
			if index == lastIndex(m) {
				s.command = m.Last
			}
			j.checkSentEntry(index, s)
		}
	}
}

func (j *judge) sentEntryFact(index int, s *sentEntry) job.Line {
	return j.fact(s.request, s.request.Site, "sends entry %d of term %d as leader of term %d", index, s.term, s.request.Message.Term)
}

// checkSentEntry compares an entry with the earlier ones at its index.
func (j *judge) checkSentEntry(index int, s *sentEntry) {
	w, term := j.sentLogs, s.request.Message.Term
	own, first := w.byLeader[indexTerm{index, term}], w.first[indexTerm{index, s.term}]
	w.byLeader[indexTerm{index, term}] = s
	if first == nil {
		first, w.first[indexTerm{index, s.term}] = s, s
	}
	switch c, known := w.committed[index]; {
	case own != nil && own.term != s.term:
		j.fail(AppendOnly, "§5.3", fmt.Sprintf("%s leads term %d, but it has replaced its entry %d.", nameOf(s.request), term, index),
			j.sentEntryFact(index, own), j.sentEntryFact(index, s))
	case known && c.leaderTerm < term && c.term != s.term:
		j.fail(LeaderCompleteness, "§5.4.1", fmt.Sprintf("%s leads term %d, but its log lacks the committed entry %d of term %d.", nameOf(s.request), term, index, c.term),
			j.fact(c.event, c.event.Site, "applies index %d", index), j.sentEntryFact(index, s))
	case first.command != s.command && first.command != "" && s.command != "":
		j.fail(LogMatching, "§5.3", fmt.Sprintf("Two requests have an entry %d of term %d, but with different commands, %s and %s.", index, s.term, first.command, s.command),
			j.sentEntryFact(index, first), j.sentEntryFact(index, s))
	case first.previousTerm != s.previousTerm && first.previousTerm > 0 && s.previousTerm > 0:
		j.fail(LogMatching, "§5.3", fmt.Sprintf("Two leaders have an entry %d of term %d, but their entries %d are of different terms, %d and %d.", index, s.term, index-1, first.previousTerm, s.previousTerm),
			j.sentEntryFact(index, first), j.sentEntryFact(index, s))
	}
}

// checkLeaderApply checks an entry that a server applies while it still has the log that it has shown as leader.
func (j *judge) checkLeaderApply(e *tape.Event) {
	w := j.sentLogs
	if w == nil || j.sawUnknownRPC { // an unknown RPC may have carried entries
		return
	}
	term := w.lastLeaderTerm[e.Server]
	s := w.byLeader[indexTerm{e.N, term}]
	if _, known := w.committed[e.N]; known || s == nil || s.request.Server != e.Server || s.request.At < j.servers[e.Server].boot.At || !j.stillLeads(e.Server, term) {
		return
	}
	w.committed[e.N] = leaderApply{s.term, term, e}
	set := uint32(1) << e.Server
	for i := range min(j.clusterSize, tape.MaxServers) {
		if j.highestReceived[serverTerm{i, term}] >= e.N {
			set |= 1 << i
		}
	}
	if s.term == term && !j.isMajority(set) {
		lines := append([]job.Line{j.sentEntryFact(e.N, s)}, j.matchFacts(e, e.N, set)...)
		j.fail(CommitRule, "§5.3", fmt.Sprintf("%s applies its entry %d, but it has reached only %d of %d servers (%s).",
			nameOf(e), e.N, bits.OnesCount32(set), j.clusterSize, namesOf(set)), append(lines, j.fact(e, e.Site, "applies index %d", e.N))...)
	}
}

// stillLeads reports whether a server is in a term, and has got no request of a later leader.
func (j *judge) stillLeads(server, term int) bool {
	s := &j.servers[server]
	return s.highestLeaderTerm <= term && s.state != nil && s.state.Term == term
}

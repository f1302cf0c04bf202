package judge

import (
	"fmt"
	"math/bits"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// If the struct does not reveal a log, the requests of each leader still show parts of its log,
// and its applyCh shows which of these entries are committed.

// sighting is an entry in a request.
type sighting struct {
	term, previous int // previous is the term of the entry before it, or 0 if that is not known
	command        string
	by             *tape.Event
}

// wire has the entries that requests have shown.
type wire struct {
	logs      map[position]*sighting // by index, and the term of the leader
	entries   map[position]*sighting // the first of each index and term
	committed map[int]applied
	leading   [tape.MaxServers]int // the last term in which each server has shown entries
}

// applied is an entry that a leader has applied in its term.
type applied struct {
	term, leaderTerm int
	by               *tape.Event
}

func showsEntries(m *tape.Message) bool {
	return m != nil && m.RPC == tape.AppendEntries && m.Request == tape.None && m.Count() > 0
}

// newWire returns nil unless applyCh confirms the indexes in the requests, and their terms are plausible.
func newWire(events []tape.Event) *wire {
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
		if !showsEntries(m) {
			continue
		}
		for k := 0; k < len(m.Terms); k += 2 {
			if m.Index < 0 || m.Terms[k] < 1 || k > 0 && m.Terms[k] < m.Terms[k-2] {
				return nil
			}
		}
		if m.Last != "" && applies[m.Last] {
			indexes.add(known[placed{m.Last, last(m)}])
		}
	}
	if !indexes.holds() {
		return nil
	}
	return &wire{logs: map[position]*sighting{}, entries: map[position]*sighting{}, committed: map[int]applied{}}
}

// shows checks the entries of a leader's request.
func (j *judge) shows(e *tape.Event) {
	m, w, st := e.Message, j.wire, j.servers[e.Server].state
	// A server that has left the term may have read the entries from a later log.
	if w == nil || !showsEntries(m) || !m.Fresh || st == nil || st.Term != m.Term {
		return
	}
	w.leading[e.Server] = m.Term
	index := m.Index
	for k := 0; k < len(m.Terms); k += 2 {
		for range m.Terms[k+1] {
			index++
			if old := w.logs[position{index, m.Term}]; old != nil && old.term == m.Terms[k] && index < last(m) {
				continue
			}
			s := &sighting{term: m.Terms[k], by: e}
			if before := w.logs[position{index - 1, m.Term}]; before != nil {
				s.previous = before.term
			}
			if index == last(m) {
				s.command = m.Last
			}
			j.sight(index, s)
		}
	}
}

func (j *judge) sightFact(index int, s *sighting) job.Line {
	return j.fact(s.by, s.by.Site, "sends entry %d of term %d as leader of term %d", index, s.term, s.by.Message.Term)
}

// sight compares an entry with the earlier ones at its index.
func (j *judge) sight(index int, s *sighting) {
	w, term := j.wire, s.by.Message.Term
	own, first := w.logs[position{index, term}], w.entries[position{index, s.term}]
	w.logs[position{index, term}] = s
	if first == nil {
		first, w.entries[position{index, s.term}] = s, s
	}
	switch c, known := w.committed[index]; {
	case own != nil && own.term != s.term:
		j.fail(AppendOnly, "§5.3", fmt.Sprintf("%s leads term %d, but it has replaced its entry %d.", name(s.by), term, index),
			j.sightFact(index, own), j.sightFact(index, s))
	case known && c.leaderTerm < term && c.term != s.term:
		j.fail(LeaderCompleteness, "§5.4.1", fmt.Sprintf("%s leads term %d, but its log lacks the committed entry %d of term %d.", name(s.by), term, index, c.term),
			j.fact(c.by, c.by.Site, "applies index %d", index), j.sightFact(index, s))
	case first.command != s.command && first.command != "" && s.command != "":
		j.fail(LogMatching, "§5.3", fmt.Sprintf("Two requests have an entry %d of term %d, but with different commands, %s and %s.", index, s.term, first.command, s.command),
			j.sightFact(index, first), j.sightFact(index, s))
	case first.previous != s.previous && first.previous > 0 && s.previous > 0:
		j.fail(LogMatching, "§5.3", fmt.Sprintf("Two leaders have an entry %d of term %d, but their entries %d are of different terms, %d and %d.", index, s.term, index-1, first.previous, s.previous),
			j.sightFact(index, first), j.sightFact(index, s))
	}
}

// appliesShown checks an entry that a server applies while it still has the log that it has shown as leader.
func (j *judge) appliesShown(e *tape.Event) {
	w := j.wire
	if w == nil || j.other { // an unknown RPC may have carried entries
		return
	}
	term := w.leading[e.Server]
	s := w.logs[position{e.N, term}]
	if _, known := w.committed[e.N]; known || s == nil || s.by.Server != e.Server || s.by.At < j.servers[e.Server].boot.At || !j.stillLeads(e.Server, term) {
		return
	}
	w.committed[e.N] = applied{s.term, term, e}
	set := uint32(1) << e.Server
	for i := range min(j.size, tape.MaxServers) {
		if j.reached[ballot{i, term}] >= e.N {
			set |= 1 << i
		}
	}
	if s.term == term && !j.majority(set) {
		lines := append([]job.Line{j.sightFact(e.N, s)}, j.matchFacts(e, e.N, set)...)
		j.fail(CommitRule, "§5.3", fmt.Sprintf("%s applies its entry %d, but it has reached only %d of %d servers (%s).",
			name(e), e.N, bits.OnesCount32(set), j.size, names(set)), append(lines, j.fact(e, e.Site, "applies index %d", e.N))...)
	}
}

// stillLeads reports whether a server is in a term, and has got no request of a later leader.
func (j *judge) stillLeads(server, term int) bool {
	s := &j.servers[server]
	return s.leaderTerm <= term && s.state != nil && s.state.Term == term
}

package origin

import (
	"slices"

	"raftarium/raft"
)

// This file has the effect of one term on the logs. Its functions change nothing. A logSet has a bit for each log of
// m.tree: | is the union, & the intersection, and &^ the difference.

// state has the logs that each server can have after some spans. Once the leaders and their voters
// are chosen, the servers are independent of each other. So one state stands for every combination of
// these logs, and the search need not branch on the messages that arrive.
//
// After the first of three servers has won term 1 and appended one entry, logs is:
//
//	{"1"}  {empty, "1"}  {empty, "1"}
//
// If the second then wins term 2 with an empty log, it needs the vote of the third. So the third cannot
// have had "1". After the new leader has appended one entry, logs is:
//
//	{"1", "2"}  {"2"}  {empty, "2"}
type state struct {
	logs      []logSet // by slot, which is a server that gets its name only at the end
	created   logSet   // the overwritten logs that leaders have created
	committed bool     // Picture.Committed is committed
}

// election is a span of a run that has a leader.
type election struct {
	term                    raft.Term
	leader                  int      // a slot
	electedWith, appendedTo logID    // the leader's log at its election, and after its last append
	before                  []logSet // the logs that the servers can have at the election
}

// candidacies returns an election for each server that can lead a span, with each log that it can have. The leader
// appends only the entries that the picture has. The field before is not yet set, because it depends on the voters.
func (m *model) candidacies(span *termSpan, st state) (list []election) {
	for leader, logs := range st.logs {
		if m.Terms[leader] < span.term || m.hasEquivalentServer(st.logs, leader) {
			continue
		}
		for log := range logs.all() {
			if !span.survives {
				list = append(list, election{term: span.term, leader: leader, electedWith: log, appendedTo: log})
			} else if log == span.electedWith {
				list = append(list, election{term: span.term, leader: leader, electedWith: log, appendedTo: span.appendedTo})
			}
		}
	}
	return list
}

// hasEquivalentServer reports whether a server with a lower number has the same possible logs and the
// same current term as server. Electing server would then only repeat the search with other names.
func (m *model) hasEquivalentServer(logs []logSet, server int) bool {
	for i := range server {
		if logs[i] == logs[server] && m.Terms[i] == m.Terms[server] {
			return true
		}
	}
	return false
}

// logsAfter returns the logs that each server can have at the end of an election's term. A voter must have
// had a log that is not more up-to-date than the leader's, which leaves it fewer choices.
func (m *model) logsAfter(el election, st state) majorityChoice {
	sent := m.leaderPrefixes(el.appendedTo, st.created)
	voterLogs := m.tree[el.electedWith].voterLogs

	choice := majorityChoice{ifFree: slices.Clone(st.logs), ifChosen: make([]logSet, len(st.logs))}
	for slot, logs := range st.logs {
		switch takesPart := m.Terms[slot] >= el.term; {
		case slot == el.leader:
			choice.ifFree[slot] = singleton(el.appendedTo)
		case takesPart:
			choice.ifFree[slot] = m.tree.receive(logs, sent)
			choice.ifChosen[slot] = m.tree.receive(logs&voterLogs, sent)
		}
	}
	return choice
}

// logBefore chooses the log of a server at an election, given its log at the end of that term.
func (m *model) logBefore(el election, slot int, after logID) logID {
	switch {
	case slot == el.leader:
		return el.electedWith
	case el.before[slot].has(after): // let it receive its entries as early as possible
		return after
	}
	// It has received the log in this term. Any possible log will do that does not extend it: a follower
	// with "1 1" that receives "1" would keep both entries.
	return (el.before[slot] &^ m.tree[after].extensions).first()
}

package origin

import (
	"slices"

	"raftarium/raft"
)

// mode selects which runs a search considers.
//
// The first two modes can only answer "yes": they may miss runs, but must never invent one. Superset mode can only
// answer "no": it may invent runs, but must never miss one.
type mode uint8

const (
	noOverwrites     mode = iota // real runs in which each entry survives in some log
	singleOverwrites             // also real runs in which a leader appends one entry that does not survive
	superset                     // all real runs, plus some impossible ones
)

// model is the finite abstraction of Raft that a search explores: the possible logs, and the terms in which a leader
// can be elected. It doesn't change during the search.
type model struct {
	Target
	mode      mode
	tree      tree
	spans     []termSpan // sorted by term
	finalLogs []logID    // each server's target log
	leaves    logSet     // final logs that aren't a prefix of another
}

// newModel builds the model for p. fits is false if there are too many logs for a logSet.
func newModel(p Target, mode mode) (m model, fits bool) {
	m = model{Target: p, mode: mode}
	m.tree.addSurviving(nil)
	for _, log := range p.Logs {
		for length := 1; length <= len(log); length++ {
			if m.needsPrefix(log, length) {
				m.tree.addSurviving(log[:length])
			}
			if len(m.tree) > setCapacity {
				return m, false
			}
		}
		m.finalLogs = append(m.finalLogs, m.tree.findSurviving(log))
	}

	m.spans = spansOf(p, m.tree, mode)
	if mode != noOverwrites {
		m.addOverwrittenLogs()
	}
	if len(m.tree) > setCapacity {
		return m, false
	}

	m.tree.computeRelations()
	m.leaves = m.tree.leavesOf(m.finalLogs)
	return m, true
}

// needsPrefix reports whether the tree must include log[:length]. To make long logs fit, noOverwrites mode omits
// prefixes that end mid-term, such as "1 1" in "1 1 1 2". That's safe, because it only removes runs. The committed
// prefix and each term's first and last entries are kept, because spans refer to them.
func (m *model) needsPrefix(log []raft.Term, length int) bool {
	last := length - 1
	midTerm := last > 0 && length < len(log) && log[last-1] == log[last+1]
	return m.mode != noOverwrites || !midTerm || length == len(m.Committed)
}

// addOverwrittenLogs adds the logs that each span's leader can create and later lose, using one entry to represent any
// number. If the target is "1" and the current term is 2, term 1's leader can create "1 1". Term 2's leader could have
// won with any older log, so it can create "2" and "1 2".
func (m *model) addOverwrittenLogs() {
	surviving := len(m.tree)
	for _, span := range m.spans {
		if span.survives { // its leader can only append after its surviving entries
			m.tree.addOverwritten(span.appendedTo, span.term)
			continue
		}
		for prefix := range surviving {
			if m.tree[prefix].lastTerm() < span.term {
				m.tree.addOverwritten(prefix, span.term)
			}
		}
	}
}

// The following methods compute one term's effect on the logs. A logSet is a bitmask over m.tree.

// candidacies returns an election for each server that could lead span and each log that it could hold. The leader
// appends only surviving entries. election.before is left unset, because it depends on the voters.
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

// hasEquivalentServer reports whether a lower-numbered server has the same possible logs and current term. If so,
// electing server would just repeat the search with the servers renamed.
func (m *model) hasEquivalentServer(logs []logSet, server int) bool {
	for i := range server {
		if logs[i] == logs[server] && m.Terms[i] == m.Terms[server] {
			return true
		}
	}
	return false
}

// logsAfter returns each server's possible logs at the end of el's term. Voters have fewer possibilities, because their
// logs can't have been more up-to-date than the leader's.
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

// logBefore picks the log that a slot held at election el, given its log at the end of that term.
func (m *model) logBefore(el election, slot int, after logID) logID {
	switch {
	case slot == el.leader:
		return el.electedWith
	case el.before[slot].has(after): // assume that entries arrive as early as possible
		return after
	}
	// The log arrived during this term. Any earlier log will do unless it's an extension: a follower holding "1 1" that
	// receives "1" would keep both entries.
	return (el.before[slot] &^ m.tree[after].extensions).first()
}

// rounds converts a successful search's elections into a run with named servers. The search only knows each slot's
// possible logs at each election, so rounds works backwards from the target, undoing one term at a time. It omits terms
// that don't change any log.
func (m *model) rounds(elections []election, serverOfSlot []int) (run []Round) {
	logs := slices.Clone(m.finalLogs) // each server's log at the end of el's term
	for _, el := range slices.Backward(elections) {
		round := Round{Term: el.term, Leader: raft.ID(serverOfSlot[el.leader] + 1), Logs: make([][]raft.Term, len(logs))}
		after := slices.Clone(logs)
		for slot, server := range serverOfSlot {
			round.Logs[server] = m.tree[after[server]].log
			logs[server] = m.logBefore(el, slot, after[server])
		}
		if !slices.Equal(logs, after) {
			run = append(run, round)
		}
	}
	slices.Reverse(run)
	return run
}

// Superset mode must cover infinitely many runs with finitely many states, so the two methods below and
// search.tryUnboundedEnd allow more than Raft does. If you change them, you may add runs, but never remove a real one.

// leaderPrefixes returns the logs that a leader can send. The tree doesn't record which entries lie between an
// overwritten log's surviving prefix and its last entry, so superset mode treats every older overwritten log on that
// branch as a prefix too.
func (m *model) leaderPrefixes(leaderLog logID, created logSet) logSet {
	l := &m.tree[leaderLog]
	prefixes := l.prefixes
	if m.mode != superset || !l.overwritten {
		return prefixes
	}
	for older := range (created & l.voterLogs).all() {
		if m.tree[older].survivingPrefix == l.survivingPrefix {
			prefixes |= singleton(older)
		}
	}
	return prefixes
}

// isUnboundedEnd reports whether level represents all the terms after the target's last entry. To limit the number of
// states, the search is more permissive there: any overwritten log may have been created, and every leader sends an
// overwritten entry, whether or not it keeps it.
func (m *model) isUnboundedEnd(level int) bool {
	return level == len(m.spans)-1 && m.spans[level].unbounded
}

package origin

import (
	"slices"

	"raftarium/raft"
)

// mode selects the runs that a search considers. A log or an entry survives if the picture has it, and is
// overwritten otherwise.
//
// The first two modes can only answer "yes". They may miss any run, but must never invent one.
// The mode superset can only answer "no". It may invent runs, but must never miss one.
type mode uint8

const (
	noOverwrites     mode = iota // real runs in which each entry survives in some log
	singleOverwrites             // also real runs in which a leader appends one entry that does not survive
	superset                     // all real runs and some more
)

// model is the finite part of Raft that a search explores: the logs that a server can have, and the terms
// in which a leader can be elected. It does not change during the search.
type model struct {
	Picture
	mode      mode
	tree      tree
	spans     []termSpan // in the order of their terms
	finalLogs []logID    // the log of each server in the picture
	leaves    logSet     // the final logs that are no prefix of another one
}

// newModel returns false if the tree has more logs than fit into a set.
func newModel(p Picture, mode mode) (m model, fits bool) {
	m = model{Picture: p, mode: mode}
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

	m.tree.relate()
	m.leaves = m.tree.leavesOf(m.finalLogs)
	return m, true
}

// needsPrefix reports whether the tree must have log[:length]. So that long logs fit, the mode noOverwrites omits
// those that end in the middle of a term, such as "1 1" of "1 1 1 2". No server can then stop at such a log, which
// only removes runs. The spans refer to the committed prefix, and to the first and last entry of each term.
func (m *model) needsPrefix(log []raft.Term, length int) bool {
	last := length - 1
	midTerm := last > 0 && length < len(log) && log[last-1] == log[last+1]
	return m.mode != noOverwrites || !midTerm || length == len(m.Committed)
}

// addOverwrittenLogs adds the logs that the leader of each span can create and lose again. One entry stands for
// any number of them. If the picture is "1" and the current term 2, the leader of term 1 can create "1 1". That of
// term 2 can have won with any older log, so it can create "2" and "1 2".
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

// The next methods give the effect of one term on the logs. A logSet has a bit for each log of m.tree: | is the
// union, & the intersection, and &^ the difference.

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

// rounds turns the elections of a successful search into a run with named servers. The search knows only the logs
// that a slot can have at each election. So rounds starts with the picture, and undoes one term after the other.
// It leaves out the terms that change no log.
func (m *model) rounds(elections []election, serverOfSlot []int) (run []Round) {
	logs := slices.Clone(m.finalLogs) // by server, at the end of el's term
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

// The mode superset must cover infinitely many runs with finitely many states. The two methods below
// therefore allow more than Raft does, and so does search.tryUnboundedEnd. A change may add runs, but must never
// remove a real one.

// leaderPrefixes returns the logs that a leader can send. The tree does not know the entries between an
// overwritten log's surviving prefix and its last one. So the mode superset assumes that each older
// overwritten log of this branch is a prefix too.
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

// isUnboundedEnd reports whether a level stands for all terms after the picture's entries. To keep its
// states few, the search allows more runs there: any overwritten log may have been created, and each
// leader sends an overwritten entry, whether it keeps it or not.
func (m *model) isUnboundedEnd(level int) bool {
	return level == len(m.spans)-1 && m.spans[level].unbounded
}

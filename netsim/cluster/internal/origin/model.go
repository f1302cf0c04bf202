package origin

import "raftarium/raft"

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

package origin

import (
	"slices"

	"raftarium/raft"
)

// mode selects the runs that a search considers.
type mode uint8

const (
	noOverwrites     mode = iota // real runs in which each entry survives in some log
	singleOverwrites             // also real runs in which a leader appends one entry that does not survive
	superset                     // all real runs and some more, so only its failure is a proof
)

// model is the finite part of Raft that a search explores: the logs that a server can have, and the terms
// in which a leader can be elected. It does not change during the search.
type model struct {
	Picture
	mode      mode
	tree      tree
	spans     []termSpan // in the order of their terms
	finalLogs []logID    // the log of each server in the picture
	leaves    set        // the final logs that are no prefix of another one
}

// termSpan is one level of the search. It is a single term, unless it is unbounded.
//
// If the picture has the log "1 3 3", and "1" is committed, then the span of term 3 has electedWith "1",
// appendedTo "1 3 3" and commitPoint "1 3". The span of term 2 has only its term.
type termSpan struct {
	term      raft.Term
	unbounded bool // it stands for any number of terms without surviving entries, from term on

	// survives means that the picture has entries of this term. Otherwise the logs below are emptyLog.
	survives    bool
	electedWith logID // the log with which its leader won
	appendedTo  logID // its leader has appended at least up to here
	// commitPoint is the shortest log that ends in this term and contains Picture.Committed, or emptyLog.
	// The leader commits that prefix once a majority has this log (§5.4.2).
	commitPoint logID
}

// newModel returns false if the tree has more logs than fit into a set.
func newModel(p Picture, mode mode) (m model, fits bool) {
	m = model{Picture: p, mode: mode}
	m.tree.addSurviving(nil)
	for _, log := range p.Logs {
		m.addPrefixes(log)
		if len(m.tree) > setCapacity {
			return m, false
		}
		m.finalLogs = append(m.finalLogs, m.tree.findSurviving(log))
	}

	m.buildSpans()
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

// addPrefixes adds the prefixes of a log of the picture. So that long logs fit, the mode noOverwrites keeps
// only the committed prefix, and those that end with the first or the last entry of a term. Of "1 1 1 2",
// it omits "1 1".
func (m *model) addPrefixes(log []raft.Term) {
	for i := range log {
		prefix := log[:i+1]
		midTerm := i > 0 && i+1 < len(log) && log[i-1] == log[i+1]
		omitted := m.mode == noOverwrites && midTerm && len(prefix) != len(m.Committed)
		if !omitted && len(m.tree) <= setCapacity {
			m.tree.addSurviving(prefix)
		}
	}
}

// addOverwrittenLogs adds the logs that the leader of each span can create and lose again.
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

// longestGap is the number of successive terms without surviving entries that get a span each. A search
// for a real run leaves out further ones, and the mode superset makes one unbounded span of them all.
const longestGap = 3

// buildSpans divides the terms up to the highest current term into spans. A gap also ends at each
// current term, because that server takes no part in later terms.
func (m *model) buildSpans() {
	boundaries := slices.Clone(m.Terms)
	for i := range m.tree {
		boundaries = append(boundaries, m.tree[i].lastTerm())
	}
	slices.Sort(boundaries)

	gapStart := raft.Term(1)
	for _, term := range slices.Compact(boundaries) {
		if longest := m.tree.longestEndingIn(term); longest != emptyLog {
			m.addGap(gapStart, term)
			m.spans = append(m.spans, m.survivingSpan(longest))
		} else {
			m.addGap(gapStart, term+1)
		}
		gapStart = term + 1
	}
}

// addGap adds the spans for the terms from first to before end, which have no surviving entries.
func (m *model) addGap(first, end raft.Term) {
	if m.mode == superset && end-first > longestGap {
		m.spans = append(m.spans, termSpan{term: first, unbounded: true})
		return
	}
	for term := first; term < min(end, first+longestGap); term++ {
		m.spans = append(m.spans, termSpan{term: term})
	}
}

// survivingSpan returns the span of a term, given the longest surviving log that ends in it.
func (m *model) survivingSpan(longest logID) termSpan {
	log := m.tree[longest].log
	span := termSpan{term: lastTerm(log), survives: true, appendedTo: longest}

	inherited := slices.Index(log, span.term) // the number of entries from earlier terms
	span.electedWith = m.tree.findSurviving(log[:inherited])
	if len(m.Committed) > 0 && isPrefix(m.Committed, log) {
		span.commitPoint = m.tree.findSurviving(log[:max(inherited+1, len(m.Committed))])
	}
	return span
}

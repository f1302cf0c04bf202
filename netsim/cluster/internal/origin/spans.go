package origin

import (
	"slices"

	"raftarium/raft"
)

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

// longestGap limits the spans of a gap, which is a sequence of terms without entries in the picture. Any
// value is sound. A higher one makes the model more exact, and the search longer.
const longestGap = 3

// spansOf divides the terms up to the highest current term into spans. t has only the surviving logs.
// A gap also ends at each current term, because that server takes no part in later terms.
//
// For the log "1 7" and the current term 8, the spans begin at these terms:
//
//	mode superset   1  2 (unbounded)  7  8
//	other modes     1  2  3  4        7  8
func spansOf(p Picture, t tree, mode mode) (spans []termSpan) {
	boundaries := slices.Clone(p.Terms)
	for i := range t {
		boundaries = append(boundaries, t[i].lastTerm())
	}
	slices.Sort(boundaries)

	gapStart := raft.Term(1)
	for _, term := range slices.Compact(boundaries) {
		if longest := t.longestEndingIn(term); longest != emptyLog {
			spans = append(spans, gapSpans(gapStart, term, mode)...)
			spans = append(spans, survivingSpan(t, longest, p.Committed))
		} else {
			spans = append(spans, gapSpans(gapStart, term+1, mode)...)
		}
		gapStart = term + 1
	}
	return spans
}

// gapSpans returns the spans of the gap from first to before end. The mode superset must miss no run, so it
// allows any number of elections in a long gap. The other modes must invent none, so they leave its later terms
// without a leader.
func gapSpans(first, end raft.Term, mode mode) (spans []termSpan) {
	if mode == superset && end-first > longestGap {
		return []termSpan{{term: first, unbounded: true}}
	}
	for term := first; term < min(end, first+longestGap); term++ {
		spans = append(spans, termSpan{term: term})
	}
	return spans
}

// survivingSpan returns the span of a term, given the longest surviving log that ends in it.
func survivingSpan(t tree, longest logID, committed []raft.Term) termSpan {
	log := t[longest].log
	span := termSpan{term: lastTerm(log), survives: true, appendedTo: longest}

	inherited := slices.Index(log, span.term) // the number of entries from earlier terms
	span.electedWith = t.findSurviving(log[:inherited])
	if len(committed) > 0 && isPrefix(committed, log) {
		span.commitPoint = t.findSurviving(log[:max(inherited+1, len(committed))])
	}
	return span
}

package origin

import (
	"slices"

	"raftarium/raft"
)

// termSpan is one level of the search. It covers a single term unless it's unbounded.
//
// For example, if the target contains "1 3 3" and "1" is committed, term 3's span has electedWith "1", appendedTo "1 3
// 3" and commitPoint "1 3". In term 2's span, only term is set.
type termSpan struct {
	term      raft.Term
	unbounded bool // covers any number of terms without surviving entries, starting at term

	// survives is true if the target contains entries from this term. Otherwise the logs below are emptyLog.
	survives    bool
	electedWith logID // the leader's log when it won
	appendedTo  logID // the leader appended at least this far
	// commitPoint is the shortest log that ends in this term and contains Target.Committed, or emptyLog. The leader
	// commits that prefix once a majority has this log (§5.4.2).
	commitPoint logID
}

// longestGap limits the number of spans in a gap, which is a stretch of terms with no surviving entries. Any value is
// sound, but higher values make the model more precise and the search slower.
const longestGap = 3

// spansOf divides the terms up to the highest current term into spans. t must contain only surviving logs. A gap also
// ends at each server's current term, because that server sits out later terms.
//
// For log "1 7" and current term 8, the spans start at these terms:
//
//	superset mode   1  2 (unbounded)  7  8
//	other modes     1  2  3  4        7  8
func spansOf(p Target, t tree, mode mode) (spans []termSpan) {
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

// gapSpans returns the spans for the gap [first, end). Superset mode mustn't miss a run, so it allows any number of
// elections in a long gap. The other modes mustn't invent one, so they leave the gap's later terms leaderless.
func gapSpans(first, end raft.Term, mode mode) (spans []termSpan) {
	if mode == superset && end-first > longestGap {
		return []termSpan{{term: first, unbounded: true}}
	}
	for term := first; term < min(end, first+longestGap); term++ {
		spans = append(spans, termSpan{term: term})
	}
	return spans
}

// survivingSpan returns a term's span, given the longest surviving log that ends in it.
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

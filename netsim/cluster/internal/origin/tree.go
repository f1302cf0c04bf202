package origin

import (
	"slices"

	"raftarium/raft"
)

// This file builds the finite model that the search explores. It has two parts: the tree of the logs that
// a server can have during a run, and the list of the terms in which a leader can be elected.

// treeLog is a log that a server can have during a run. By Log Matching, the logs of a run form a
// tree. The search refers to a log by its position in search.tree, and the empty log is the first.
//
// A surviving log is a prefix of a log in the picture. An overwritten log ends with entries that the
// picture does not have. It stands for all logs with the same surviving prefix and the same last term:
// if the picture has only "1", then "1 2" also stands for "1 2 2" and "1 1 2".
type treeLog struct {
	log             []raft.Term
	overwritten     bool
	survivingPrefix int // the longest one
	prefixes        set // including itself
	extensions      set // the logs that have it as a prefix, including itself
	voterLogs       set // the logs that are not more up-to-date, so that their servers can vote for it
}

func (l *treeLog) lastTerm() raft.Term { return lastTerm(l.log) }

func lastTerm(log []raft.Term) raft.Term {
	if len(log) == 0 {
		return 0
	}
	return log[len(log)-1]
}

// mayVote reports whether the election restriction allows a vote (§5.4.1).
func mayVote(voter, candidate []raft.Term) bool {
	voterTerm, candidateTerm := lastTerm(voter), lastTerm(candidate)
	if voterTerm != candidateTerm {
		return voterTerm < candidateTerm
	}
	return len(voter) <= len(candidate)
}

func isPrefix(prefix, log []raft.Term) bool {
	return len(prefix) <= len(log) && slices.Equal(prefix, log[:len(prefix)])
}

// termSpan is one level of the search. It is a single term, unless it is unbounded.
type termSpan struct {
	term raft.Term
	// survives means that the picture has entries of this term. Its leader then won with the log
	// electedWith, and appended at least up to appendedTo.
	survives                bool
	electedWith, appendedTo int
	// commitPoint is the shortest log that ends in this term and contains Picture.Committed, or 0.
	// The leader commits that prefix once a majority has this log (§5.4.2).
	commitPoint int
	unbounded   bool // it stands for any number of terms without surviving entries
}

// findSurviving returns the position of a surviving log, or -1.
func (s *search) findSurviving(log []raft.Term) int {
	return slices.IndexFunc(s.tree, func(l treeLog) bool { return !l.overwritten && slices.Equal(l.log, log) })
}

// findOverwritten returns the position of the overwritten log with a surviving prefix and a last term,
// or -1.
func (s *search) findOverwritten(prefix int, term raft.Term) int {
	return slices.IndexFunc(s.tree, func(l treeLog) bool { return l.overwritten && l.survivingPrefix == prefix && l.lastTerm() == term })
}

// buildModel builds the tree and the spans, and reports whether the tree fits into a set.
func (s *search) buildModel() bool {
	if !s.addSurvivingLogs() {
		return false
	}
	s.buildSpans()
	if s.mode != noOverwrites && !s.addOverwrittenLogs() {
		return false
	}
	s.relateLogs()
	for _, i := range s.finalLogs {
		extended := slices.ContainsFunc(s.finalLogs, func(k int) bool { return k != i && s.tree[i].extensions.has(k) })
		if !extended {
			s.leaves |= singleton(i)
		}
	}
	return true
}

// addSurvivingLogs adds the prefixes of the picture's logs, and reports whether they fit.
func (s *search) addSurvivingLogs() bool {
	s.tree = []treeLog{{}}
	for _, log := range s.Logs {
		for length := 1; length <= len(log); length++ {
			// A simple run needs no log that ends in the middle of a term. Omitting those lets long logs fit.
			midTerm := length > 1 && length < len(log) && log[length-2] == log[length]
			omitted := s.mode == noOverwrites && midTerm && length != len(s.Committed)
			if !omitted && s.findSurviving(log[:length]) < 0 {
				s.tree = append(s.tree, treeLog{log: log[:length], survivingPrefix: len(s.tree)})
			}
			if len(s.tree) > setCapacity {
				return false
			}
		}
		s.finalLogs = append(s.finalLogs, s.findSurviving(log))
	}
	return true
}

// addOverwrittenLogs adds the logs that the leader of each span can create and lose again, and reports
// whether they fit. A leader with surviving entries can only append further ones after those.
func (s *search) addOverwrittenLogs() bool {
	surviving := len(s.tree)
	for _, span := range s.spans {
		for prefix := range surviving {
			possible := s.tree[prefix].lastTerm() < span.term
			if span.survives {
				possible = prefix == span.appendedTo
			}
			if possible {
				log := append(slices.Clone(s.tree[prefix].log), span.term)
				s.tree = append(s.tree, treeLog{log: log, overwritten: true, survivingPrefix: prefix})
			}
		}
		if len(s.tree) > setCapacity {
			return false
		}
	}
	return true
}

// relateLogs computes the sets of each log.
func (s *search) relateLogs() {
	for i := range s.tree {
		a := &s.tree[i]
		for k := range s.tree {
			b := &s.tree[k]
			if isPrefix(b.log, a.log) {
				a.prefixes |= singleton(k)
				b.extensions |= singleton(i)
			}
			// An overwritten log has any length, so it can be as long as each log of its last term.
			mayBeLonger := a.overwritten && a.lastTerm() == b.lastTerm()
			if mayVote(b.log, a.log) || mayBeLonger {
				a.voterLogs |= singleton(k)
			}
		}
	}
}

// longestGap is the number of successive terms without surviving entries that get a span each. A search
// for a real run leaves out further ones, and the mode superset makes one unbounded span of them all.
const longestGap = 3

// buildSpans divides the terms up to the highest current term into spans. A gap also ends at each
// current term, because that server takes no part in later terms.
func (s *search) buildSpans() {
	boundaries := slices.Clone(s.Terms)
	for i := range s.tree {
		boundaries = append(boundaries, s.tree[i].lastTerm())
	}
	slices.Sort(boundaries)
	gapStart := raft.Term(1)
	for _, boundary := range slices.Compact(boundaries) {
		if boundary == 0 {
			continue
		}
		span := s.spanOf(boundary)
		if span.survives {
			s.addGap(gapStart, boundary)
			s.spans = append(s.spans, span)
		} else {
			s.addGap(gapStart, boundary+1)
		}
		gapStart = boundary + 1
	}
}

// addGap adds the spans for the terms from first to before end, which have no surviving entries.
func (s *search) addGap(first, end raft.Term) {
	if s.mode == superset && end-first > longestGap {
		s.spans = append(s.spans, termSpan{term: first, unbounded: true})
		return
	}
	for term := first; term < min(end, first+longestGap); term++ {
		s.spans = append(s.spans, termSpan{term: term})
	}
}

// spanOf returns the span of a single term, with the facts that the picture reveals about its leader.
func (s *search) spanOf(term raft.Term) termSpan {
	span := termSpan{term: term}
	for i, l := range s.tree {
		if l.lastTerm() == term && len(l.log) > len(s.tree[span.appendedTo].log) {
			span.survives = true
			span.appendedTo = i
		}
	}
	if !span.survives {
		return span
	}
	log := s.tree[span.appendedTo].log
	inherited := slices.Index(log, term) // the number of entries from earlier terms
	span.electedWith = s.findSurviving(log[:inherited])
	if len(s.Committed) > 0 && isPrefix(s.Committed, log) {
		span.commitPoint = s.findSurviving(log[:max(inherited+1, len(s.Committed))])
	}
	return span
}

package origin

import (
	"math/bits"
	"slices"

	"raftarium/raft"
)

// set is a set of nodes.
type set uint64

const maxNodes = 64

func only(node int) set { return 1 << node }

func (s set) has(node int) bool { return s&only(node) != 0 }
func (s set) first() int        { return bits.TrailingZeros64(uint64(s)) }

// node is a log. By Log Matching, the logs of a run form a tree.
//
// A visible node is a prefix of a log in the picture. A hidden node ends with entries that the
// picture does not have. It stands for all such logs with the same visible prefix and last era.
type node struct {
	log    []raft.Term
	hidden bool
	stem   int // the longest visible prefix
	path   set // its prefixes, with itself
	below  set // the nodes that have it as a prefix
	voters set // the nodes that are not more up-to-date
}

func (n *node) term() raft.Term { return lastTerm(n.log) }

func lastTerm(log []raft.Term) raft.Term {
	if len(log) == 0 {
		return 0
	}
	return log[len(log)-1]
}

// mayVote reports whether the election restriction allows a vote (§5.4.1).
func mayVote(voter, candidate []raft.Term) bool {
	v, c := lastTerm(voter), lastTerm(candidate)
	return v < c || v == c && len(voter) <= len(candidate)
}

func isPrefix(prefix, log []raft.Term) bool {
	return len(prefix) <= len(log) && slices.Equal(prefix, log[:len(prefix)])
}

// era is a term of the run.
type era struct {
	term raft.Term
	// visible is set if the picture has entries of this term. Its leader then won with the log
	// base, and appended at least up to end.
	visible   bool
	base, end int
	anchor    int  // the first entry whose commit also commits Picture.Committed, or 0
	repeats   bool // it stands for any number of terms without visible entries
}

// find returns the visible node of a log, or -1.
func (s *search) find(log []raft.Term) int {
	return slices.IndexFunc(s.nodes, func(n node) bool { return !n.hidden && slices.Equal(n.log, log) })
}

// findHidden returns the hidden node of a stem and a term, or -1.
func (s *search) findHidden(stem int, term raft.Term) int {
	return slices.IndexFunc(s.nodes, func(n node) bool { return n.hidden && n.stem == stem && n.term() == term })
}

// plant builds the eras and the tree, and reports whether the tree is small enough.
func (s *search) plant() bool {
	s.nodes = []node{{}}
	for _, log := range s.Logs {
		for i := 1; i <= len(log); i++ {
			// A plain run needs no log that ends in the middle of a term.
			inner := i > 1 && i < len(log) && log[i-2] == log[i] && i != len(s.Committed)
			if (s.mode != plain || !inner) && s.find(log[:i]) < 0 {
				s.nodes = append(s.nodes, node{log: log[:i], stem: len(s.nodes)})
			}
			if len(s.nodes) > maxNodes {
				return false
			}
		}
		s.goal = append(s.goal, s.find(log))
	}
	s.divideTerms()
	for _, e := range s.eras {
		for stem := 0; s.mode != plain && stem < len(s.nodes) && !s.nodes[stem].hidden; stem++ {
			if n := s.nodes[stem]; e.visible && stem == e.end || !e.visible && n.term() < e.term {
				s.nodes = append(s.nodes, node{log: append(slices.Clone(n.log), e.term), hidden: true, stem: stem})
			}
		}
		if len(s.nodes) > maxNodes {
			return false
		}
	}
	for i := range s.nodes {
		a := &s.nodes[i]
		for k := range s.nodes {
			b := &s.nodes[k]
			if isPrefix(b.log, a.log) {
				a.path, b.below = a.path|only(k), b.below|only(i)
			}
			// The order of the hidden nodes of one era is unknown.
			if mayVote(b.log, a.log) || a.hidden && a.term() == b.term() {
				a.voters |= only(k)
			}
		}
	}
	for _, i := range s.goal {
		if !slices.ContainsFunc(s.goal, func(k int) bool { return k != i && s.nodes[i].below.has(k) }) {
			s.tips |= only(i)
		}
	}
	return true
}

// longestGap is the number of successive terms without visible entries that get an era each.
const longestGap = 3

// divideTerms lists the eras.
func (s *search) divideTerms() {
	ends := slices.Clone(s.Terms)
	for i := range s.nodes {
		ends = append(ends, s.nodes[i].term())
	}
	slices.Sort(ends)
	next := raft.Term(1)
	for _, end := range slices.Compact(ends) {
		if end == 0 {
			continue
		}
		e, after := s.visibleEra(end), end+1
		if e.visible {
			after = end
		}
		if s.mode == relaxed && after-next > longestGap {
			s.eras = append(s.eras, era{term: next, repeats: true})
		} else {
			for t := next; t < min(after, next+longestGap); t++ {
				s.eras = append(s.eras, era{term: t})
			}
		}
		if next = end + 1; e.visible {
			s.eras = append(s.eras, e)
		}
	}
}

func (s *search) visibleEra(term raft.Term) era {
	e := era{term: term}
	for i, n := range s.nodes {
		if n.term() == term && len(n.log) > len(s.nodes[e.end].log) {
			e.visible, e.end = true, i
		}
	}
	if log := s.nodes[e.end].log; e.visible {
		first := slices.Index(log, term)
		if e.base = s.find(log[:first]); len(s.Committed) > 0 && isPrefix(s.Committed, log) {
			e.anchor = s.find(log[:max(first+1, len(s.Committed))])
		}
	}
	return e
}

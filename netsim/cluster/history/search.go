package history

import (
	"slices"
	"strings"
)

// set is a set of operations, by their index in a search.
type set [maxOps / 64]uint64

func (s set) has(i int) bool { return s[i/64]>>(i%64)&1 != 0 }

func (s set) with(i int) set {
	s[i/64] |= 1 << (i % 64)
	return s
}

func (s set) contains(t set) bool {
	for i := range s {
		if t[i]&^s[i] != 0 {
			return false
		}
	}
	return true
}

// node is the beginning of an order: its operations, and the state after them.
type node struct {
	done set
	state
}

// budget is the remaining work of some searches. A node costs nodeCost, and one for each operation and
// for each byte of its value.
type budget int

const (
	nodeCost = 64
	// fullBudget allows about 100,000 nodes of a short history.
	fullBudget budget = 10_000_000
)

// search is a depth-first search through the orders of the operations on one key, after Wing and Gong.
// It visits each node once.
type search struct {
	ops       []Op
	versioned bool
	all       bool // continue after the first order
	left      *budget
	required  set   // the operations with a reply
	earlier   []set // of each operation: those that precede it
	sources   []set // of each Get: the writes that can replace the value with the beginning of its result
	completes map[node]bool
	path      []int

	found   bool
	order   []int      // the first order
	results [][]string // of each operation with a "?", in all orders
	finals  []string
	listed  map[outcome]bool
}

// outcome is a possible result of an operation. The index -1 stands for the final value.
type outcome struct {
	op   int
	text string
}

// explore searches for an order of operations on a key. With all, it also lists their outcomes. It
// reports whether the search ended within its budget.
func (h *History) explore(key string, ops []Op, all bool, left *budget) (s *search, complete bool) {
	s = &search{
		ops: ops, versioned: h.versioned(key), all: all, left: left, earlier: make([]set, len(ops)), sources: make([]set, len(ops)),
		completes: map[node]bool{}, results: make([][]string, len(ops)), listed: map[outcome]bool{},
	}
	for i := range ops {
		if !ops[i].Pending() {
			s.required = s.required.with(i)
		}
		for k := range ops {
			if ops[k].precedes(&ops[i]) {
				s.earlier[i] = s.earlier[i].with(k)
			}
			if w := &ops[k]; w.Kind != Get && w.Kind != Append && strings.HasPrefix(ops[i].Result, w.Value) && !ops[i].precedes(w) {
				s.sources[i] = s.sources[i].with(k)
			}
		}
	}
	*left -= budget(len(ops) * len(ops) / 8)
	s.visit(node{state: h.initial[key]})
	for _, list := range append(s.results, s.finals) {
		slices.Sort(list)
	}
	return s, *left >= 0 || s.found && !all
}

// visit reports whether an order that begins with a node explains all results.
func (s *search) visit(n node) (completes bool) {
	if completes, seen := s.completes[n]; seen {
		return completes
	}
	if *s.left -= budget(nodeCost + len(s.ops) + len(n.value)); *s.left < 0 {
		return false
	}
	if completes = n.done.contains(s.required); completes {
		if !s.found {
			s.found, s.order = true, slices.Clone(s.path)
		}
		s.list(&s.finals, outcome{-1, n.text(s.versioned)})
	}
	for _, i := range s.choices(n) {
		if completes && !s.all {
			break
		}
		o := &s.ops[i]
		next, reply := o.apply(n.state)
		if !s.versioned {
			next.version = 0 // equal values are equal states
		}
		s.path = append(s.path, i)
		if s.visit(node{n.done.with(i), next}) {
			if completes = true; o.Asked {
				s.list(&s.results[i], outcome{i, o.replyText(n.state, reply, s.versioned)})
			}
		}
		s.path = s.path[:len(s.path)-1]
	}
	s.completes[n] = completes
	return completes
}

func (o *Op) replyText(before state, reply string, versioned bool) string {
	if o.Kind == Get {
		return before.text(versioned)
	}
	return reply
}

func (s *search) list(to *[]string, o outcome) {
	if !s.listed[o] {
		s.listed[o], *to = true, append(*to, o.text)
	}
}

// choices returns the operations that can follow a node. Those without a reply come last.
func (s *search) choices(n node) []int {
	for i := range s.ops {
		if o := &s.ops[i]; !n.done.has(i) {
			if o.Kind == Get && o.constrains() && !strings.HasPrefix(o.Result, n.value) && n.done.contains(s.sources[i]) {
				return nil // Appends alone cannot lead to its result
			}
		}
	}
	var replied, pending []int
	for i := range s.ops {
		o := &s.ops[i]
		if n.done.has(i) || !n.done.contains(s.earlier[i]) || o.Kind == Get && o.Pending() {
			continue
		}
		_, reply := o.apply(n.state)
		switch {
		case o.constrains() && (reply != o.Result || o.Kind == Get && o.Version != noVersion && o.Version != n.version):
		case o.Kind == Get && !(o.Asked && s.all), o.constrains() && reply != swapped && reply != written:
			return []int{i} // it writes nothing, so any order stays valid if it moves here
		case o.Pending():
			pending = append(pending, i)
		default:
			replied = append(replied, i)
		}
	}
	return append(replied, pending...)
}

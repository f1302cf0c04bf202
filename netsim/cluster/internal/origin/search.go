package origin

import (
	"slices"

	"raftarium/raft"
)

// mode selects the runs that a search considers.
type mode uint8

const (
	plain   mode = iota // real runs in which each entry survives in some log
	lossy               // also real runs in which a leader appends one entry that does not survive
	relaxed             // all real runs and some more, so only its failure is a proof
)

// state has the logs that each server can have after some eras. Once the leaders and their voters
// are chosen, the servers are independent of each other. Servers with equal current terms are
// interchangeable until the end.
type state struct {
	logs      []set
	shared    [5]set // shared[k] has the logs that more than k servers can have
	written   set    // the hidden nodes that leaders have created
	committed bool
	replaced  bool // a later state covers it, and continues its search
}

// election is one era of a run.
type election struct {
	term      raft.Term
	leader    int
	base, end int   // the leader's log at its election, and after its last append
	before    []set // the logs that the servers can have at the election
}

// search is a depth-first search over the elections of a run.
type search struct {
	Picture
	mode   mode
	nodes  []node
	goal   []int // the node of each server in the picture
	tips   set   // the nodes of the picture that are no prefix of another one
	eras   []era
	seen   [][]*state // by era
	budget int        // steps left
	run    []election

	reached     int   // the number of eras that some run has passed
	uncommitted bool  // some run has the logs, but not the commit
	owner       []int // the last matching, see match
}

// explore reports whether a search in a mode finds a run. Without one, it is complete if budget
// is left.
func explore(p Picture, m mode, budget int) (*search, bool) {
	s := &search{Picture: p, mode: m, budget: budget, owner: make([]int, len(p.Logs))}
	if !s.plant() {
		s.budget = 0
		return s, false
	}
	s.seen = make([][]*state, len(s.eras))
	return s, s.visit(0, state{logs: slices.Repeat([]set{only(0)}, len(p.Logs)), committed: len(p.Committed) == 0})
}

// visit reports whether the picture can follow a state at the start of an era.
func (s *search) visit(at int, st state) bool {
	st.count()
	if s.budget -= len(st.logs) + at; s.budget <= 0 || s.hasLost(at, st.shared[0]) {
		return false
	}
	if s.reached = max(s.reached, at); at == len(s.eras) {
		ok := s.match(func(server, slot int) bool { return st.logs[slot].has(s.goal[server]) })
		s.uncommitted = s.uncommitted || ok
		return ok && st.committed
	}
	if s.isOpenEnd(at) {
		st.written = ^set(0)
	}
	if s.covered(at, &st) {
		return false
	}
	if s.isHopeless(at, &st) {
		s.reached = len(s.eras) // the remaining terms need no leader
		return false
	}
	e := &s.eras[at]
	if !e.visible && s.visit(at+1, st) {
		return true
	}
	for leader, bases := range st.logs {
		if s.Terms[leader] < e.term || s.hasTwin(st.logs, leader) {
			continue
		}
		if e.visible {
			bases &= only(e.base)
		}
		for ; bases != 0 && !st.replaced; bases &= bases - 1 {
			el := election{e.term, leader, bases.first(), bases.first(), st.logs}
			if e.visible {
				el.end = e.end
			}
			if !s.isOpenEnd(at) && s.elect(at, st, el) {
				return true
			}
			if s.mode == plain || s.mode == lossy && s.nodes[el.base].hidden {
				continue
			}
			lost := st
			el.end = s.findHidden(s.nodes[el.end].stem, e.term)
			if lost.written |= only(el.end); s.elect(at, lost, el) {
				return true
			}
		}
	}
	return false
}

// hasLost reports whether all logs lack a visible entry of an earlier era. It cannot come back.
func (s *search) hasLost(at int, logs set) bool {
	return slices.ContainsFunc(s.eras[:at], func(e era) bool { return e.visible && logs&s.nodes[e.end].below == 0 })
}

// hasTwin reports whether an earlier server is interchangeable with one.
func (s *search) hasTwin(logs []set, server int) bool {
	for i := range server {
		if logs[i] == logs[server] && s.Terms[i] == s.Terms[server] {
			return true
		}
	}
	return false
}

// match reports whether each server fits a slot of its own, with the same current term. s.owner
// then has the server of each slot.
func (s *search) match(fits func(server, slot int) bool) bool {
	for i := range s.owner {
		s.owner[i] = -1
	}
	for server := range s.owner {
		if tried := set(0); !s.place(server, fits, &tried) {
			return false
		}
	}
	return true
}

// place finds a slot for a server, and moves other servers if necessary.
func (s *search) place(server int, fits func(server, slot int) bool, tried *set) bool {
	s.budget -= len(s.owner)
	for slot := range s.owner {
		if !tried.has(slot) && s.Terms[slot] == s.Terms[server] && fits(server, slot) {
			if *tried |= only(slot); s.owner[slot] < 0 || s.place(s.owner[slot], fits, tried) {
				s.owner[slot] = server
				return true
			}
		}
	}
	return false
}

// receive returns the logs that a follower can have after AppendEntries from a leader that offers
// some logs. A follower that has a log as a prefix keeps its own (Figure 2, receiver rule 3).
func (s *search) receive(logs, offered set) set {
	if logs == 0 {
		return 0
	}
	kept := offered
	for rest := logs; rest != 0; rest &= rest - 1 {
		n := &s.nodes[rest.first()]
		kept &= s.nodes[n.stem].path
	}
	return logs | offered&^kept
}

// offer returns the prefixes of a leader's log.
func (s *search) offer(end int, written set) set {
	n := &s.nodes[end]
	if s.mode != relaxed || !n.hidden {
		return n.path
	}
	offered := n.path
	for rest := written & n.voters; rest != 0; rest &= rest - 1 {
		if s.nodes[rest.first()].stem == n.stem {
			offered |= only(rest.first())
		}
	}
	return offered
}

// elect tries an election with each majority of voters, and the eras after it.
func (s *search) elect(at int, st state, el election) bool {
	e, offered, voters := &s.eras[at], s.offer(el.end, st.written), s.nodes[el.base].voters
	free, bound := slices.Clone(st.logs), make([]set, len(st.logs))
	for i, logs := range st.logs {
		if s.Terms[i] >= e.term && i != el.leader {
			free[i], bound[i] = s.receive(logs, offered), s.receive(logs&voters, offered)
		}
	}
	if free[el.leader] = only(el.end); s.isOpenEnd(at) {
		free[el.leader] |= only(el.base)
	}
	next := at + 1
	if e.repeats {
		next = at
	}
	if s.isOpenEnd(at) && slices.EqualFunc(free, st.logs, func(after, before set) bool { return after&^before == 0 }) {
		return false // no server gains a log
	}
	return s.majorities(free, bound, func(logs []set, chosen set) bool {
		el.before = slices.Clone(st.logs)
		for ; chosen != 0; chosen &= chosen - 1 {
			el.before[chosen.first()] &= voters
		}
		s.run = append(s.run, el)
		after := state{logs: logs, written: st.written, committed: st.committed}
		if !st.committed && e.anchor != 0 && s.commit(at, after, el.leader) || s.visit(next, after) {
			return true
		}
		s.run = s.run[:len(s.run)-1]
		return false
	})
}

// commit tries each majority that can store the anchor of an era, and the eras after it.
func (s *search) commit(at int, st state, leader int) bool {
	bound := make([]set, len(st.logs))
	for i, logs := range st.logs {
		if i != leader {
			bound[i] = logs & s.nodes[s.eras[at].anchor].below
		}
	}
	return s.majorities(st.logs, bound, func(logs []set, _ set) bool {
		return s.visit(at+1, state{logs: logs, written: st.written, committed: true})
	})
}

// majorities calls try for each choice of the followers that make a majority with the leader,
// until it succeeds. A chosen follower has its bound logs, which must not be empty, and the others
// have their free logs. Followers that lose nothing are always chosen first.
func (s *search) majorities(free, bound []set, try func(logs []set, chosen set) bool) bool {
	need, chosen := raft.Quorum(len(free))-1, set(0)
	for i := range free {
		if need > 0 && bound[i] == free[i] {
			need, chosen = need-1, chosen|only(i)
		}
	}
	var choose func(from, need int, chosen set) bool
	choose = func(from, need int, chosen set) bool {
		if s.budget -= 4 * len(free); need == 0 {
			logs := slices.Clone(free)
			for rest := chosen; rest != 0; rest &= rest - 1 {
				logs[rest.first()] = bound[rest.first()]
			}
			return try(logs, chosen)
		}
	next:
		for i := from; i <= len(free)-need && s.budget > 0; i++ {
			if bound[i] == 0 || chosen.has(i) {
				continue
			}
			for k := from; k < i; k++ {
				if free[k] == free[i] && bound[k] == bound[i] && s.Terms[k] == s.Terms[i] {
					continue next
				}
			}
			if choose(i+1, need-1, chosen|only(i)) {
				return true
			}
		}
		return false
	}
	return choose(0, need, chosen)
}

// rounds turns the elections of a successful search into a run. It goes backwards, and lets each
// server receive its entries as early as possible.
func (s *search) rounds() (run []Round) {
	at := make([]int, len(s.owner))
	for slot, server := range s.owner {
		at[slot] = s.goal[server]
	}
	for _, el := range slices.Backward(s.run) {
		r := Round{Term: el.term, Leader: raft.ID(s.owner[el.leader] + 1), Logs: make([][]raft.Term, len(at))}
		changes := false
		for slot, node := range at {
			r.Logs[s.owner[slot]] = s.nodes[node].log
			if slot == el.leader {
				at[slot] = el.base
			} else if !el.before[slot].has(node) {
				at[slot] = (el.before[slot] &^ s.nodes[node].below).first()
			}
			changes = changes || at[slot] != node
		}
		if changes {
			run = append(run, r)
		}
	}
	slices.Reverse(run)
	return run
}

// isOpenEnd reports whether an era stands for all terms after the picture's entries. To keep its
// states few, the search allows more runs there: any hidden entry may have been written, and each
// leader offers a hidden entry, whether it keeps it or not.
func (s *search) isOpenEnd(at int) bool { return at == len(s.eras)-1 && s.eras[at].repeats }

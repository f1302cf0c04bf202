package origin

import (
	"slices"

	"raftarium/raft"
)

// This file searches for a run that ends with the picture. It goes through the terms in order, and for
// each one tries every leader, its appends, and every majority of voters: visit calls tryLeaders,
// tryAppends and tryVoters, which calls visit for the next term. A level is a position in search.spans,
// which is usually one term.

// mode selects the runs that a search considers.
type mode uint8

const (
	noOverwrites     mode = iota // real runs in which each entry survives in some log
	singleOverwrites             // also real runs in which a leader appends one entry that does not survive
	superset                     // all real runs and some more, so only its failure is a proof
)

// state has the logs that each server can have after some spans. Once the leaders and their voters
// are chosen, the servers are independent of each other. So one state stands for every combination of
// these logs, and the search need not branch on the messages that arrive.
type state struct {
	logs           []set  // by slot: see match.go
	heldByMoreThan [5]set // element k has the logs that more than k servers can have
	created        set    // the overwritten logs that leaders have created
	committed      bool   // Picture.Committed is committed
	dominated      bool   // a later state has all its choices, and continues its search
}

// election is a span of a run that has a leader.
type election struct {
	term                    raft.Term
	leader                  int   // a slot
	electedWith, appendedTo int   // the leader's log at its election, and after its last append
	before                  []set // the logs that the servers can have at the election
}

// search is a depth-first search over the elections of a run. Its levels are the spans.
type search struct {
	Picture
	mode      mode
	tree      []treeLog
	finalLogs []int // the log of each server in the picture
	leaves    set   // the final logs that are no prefix of another one
	spans     []termSpan

	seen         [][]*state // by level
	budget       int        // steps left; each function subtracts an estimate of its work
	run          []election // the current branch
	serverOfSlot []int      // the result of the last match

	// These explain a failure.
	furthest    int  // the number of spans that some run has passed
	matchedLogs bool // some run ends with the picture's logs, so only its commit is missing
}

// runSearch reports whether a search in a mode finds a run within budget steps. If it finds none,
// s.budget > 0 means that it has tried all runs of the mode.
func runSearch(p Picture, m mode, budget int) (s *search, found bool) {
	s = &search{Picture: p, mode: m, budget: budget, serverOfSlot: make([]int, len(p.Logs))}
	if !s.buildModel() {
		s.budget = 0
		return s, false
	}
	s.seen = make([][]*state, len(s.spans))
	emptyLogs := slices.Repeat([]set{singleton(0)}, len(p.Logs))
	return s, s.visit(0, state{logs: emptyLogs, committed: len(p.Committed) == 0})
}

// visit reports whether a run can lead from the state st, at the start of a level, to the picture.
func (s *search) visit(level int, st state) bool {
	st.countHolders()
	s.budget -= len(st.logs) + level
	if s.budget <= 0 || s.hasLostEntry(level, st.heldByMoreThan[0]) {
		return false
	}
	s.furthest = max(s.furthest, level)
	if level == len(s.spans) {
		matches := s.matchesPicture(st.logs)
		s.matchedLogs = s.matchedLogs || matches
		return matches && st.committed
	}
	if s.isUnboundedEnd(level) {
		st.created = ^set(0) // all logs
	}
	if s.isDominated(level, &st) {
		return false
	}
	if s.isDeadEnd(level, &st) {
		s.furthest = len(s.spans) // the remaining terms need no leader, so no election is to blame
		return false
	}
	// A term without surviving entries may have had no leader.
	if !s.spans[level].survives && s.visit(level+1, st) {
		return true
	}
	return s.tryLeaders(level, &st)
}

// tryLeaders tries each server as the leader of a level, with each log that it can have.
func (s *search) tryLeaders(level int, st *state) bool {
	span := &s.spans[level]
	for leader, logs := range st.logs {
		if s.Terms[leader] < span.term || s.hasEquivalentServer(st.logs, leader) {
			continue
		}
		if span.survives {
			logs &= singleton(span.electedWith)
		}
		for log := range logs.all() {
			if st.dominated {
				return false
			}
			el := election{term: span.term, leader: leader, electedWith: log, appendedTo: log}
			if span.survives {
				el.appendedTo = span.appendedTo
			}
			if s.tryAppends(level, *st, el) {
				return true
			}
		}
	}
	return false
}

// tryAppends tries an election whose leader appends only the entries that survive, and then one whose
// leader also appends an entry that does not.
func (s *search) tryAppends(level int, st state, el election) bool {
	if !s.isUnboundedEnd(level) && s.tryVoters(level, st, el) {
		return true
	}
	// An overwritten log of the tree is exact only with a single entry after its surviving prefix.
	wouldBeInexact := s.tree[el.electedWith].overwritten
	if s.mode == noOverwrites {
		return false
	}
	if s.mode == singleOverwrites && wouldBeInexact {
		return false
	}
	el.appendedTo = s.findOverwritten(s.tree[el.appendedTo].survivingPrefix, el.term)
	st.created |= singleton(el.appendedTo)
	return s.tryVoters(level, st, el)
}

// tryVoters tries an election with each majority of voters, and the levels after it.
func (s *search) tryVoters(level int, st state, el election) bool {
	span := &s.spans[level]
	sent := s.leaderPrefixes(el.appendedTo, st.created)
	voterLogs := s.tree[el.electedWith].voterLogs
	// A server that has voted must have had a suitable log, which leaves it fewer choices afterwards.
	unrestricted, afterVote := slices.Clone(st.logs), make([]set, len(st.logs))
	for i, logs := range st.logs {
		if takesPart := s.Terms[i] >= span.term; takesPart && i != el.leader {
			unrestricted[i] = s.receive(logs, sent)
			afterVote[i] = s.receive(logs&voterLogs, sent)
		}
	}
	unrestricted[el.leader] = singleton(el.appendedTo)
	if s.isUnboundedEnd(level) {
		unrestricted[el.leader] |= singleton(el.electedWith)
		if noNewLog := slices.EqualFunc(unrestricted, st.logs, set.subsetOf); noNewLog {
			return false
		}
	}
	next := level + 1
	if span.unbounded {
		next = level // isDominated ends this loop, because there are finitely many states
	}
	return s.tryMajorities(unrestricted, afterVote, func(logs []set, voters set) bool {
		el.before = slices.Clone(st.logs)
		for voter := range voters.all() {
			el.before[voter] &= voterLogs
		}
		s.run = append(s.run, el)
		after := state{logs: logs, created: st.created, committed: st.committed}
		mayCommit := !st.committed && span.commitPoint != 0
		if mayCommit && s.tryCommit(level, after, el.leader) {
			return true
		}
		if s.visit(next, after) {
			return true
		}
		s.run = s.run[:len(s.run)-1]
		return false
	})
}

// tryCommit tries each majority that can store the commit point of a level, and the levels after it.
func (s *search) tryCommit(level int, st state, leader int) bool {
	storing := make([]set, len(st.logs))
	for i, logs := range st.logs {
		if i != leader {
			storing[i] = logs & s.tree[s.spans[level].commitPoint].extensions
		}
	}
	return s.tryMajorities(st.logs, storing, func(logs []set, _ set) bool {
		return s.visit(level+1, state{logs: logs, created: st.created, committed: true})
	})
}

// tryMajorities calls try for each choice of the followers that make a majority with the leader,
// until it succeeds. A chosen follower has its restricted logs, which must not be empty, and the
// others have their unrestricted ones.
func (s *search) tryMajorities(unrestricted, restricted []set, try func(logs []set, chosen set) bool) bool {
	servers := len(unrestricted)
	// A follower that loses no log by being chosen is the best choice, so it needs no branch.
	missing, chosen := raft.Quorum(servers)-1, set(0)
	for i := range servers {
		if missing > 0 && restricted[i] == unrestricted[i] {
			missing--
			chosen |= singleton(i)
		}
	}
	// A follower that is interchangeable with one that the same loop has passed needs no branch either.
	repeatsChoice := func(from, i int) bool {
		for k := from; k < i; k++ {
			if unrestricted[k] == unrestricted[i] && restricted[k] == restricted[i] && s.Terms[k] == s.Terms[i] {
				return true
			}
		}
		return false
	}
	var choose func(from, missing int, chosen set) bool
	choose = func(from, missing int, chosen set) bool {
		s.budget -= 4 * servers
		if missing == 0 {
			logs := slices.Clone(unrestricted)
			for i := range chosen.all() {
				logs[i] = restricted[i]
			}
			return try(logs, chosen)
		}
		for i := from; i <= servers-missing && s.budget > 0; i++ {
			eligible := restricted[i] != 0 && !chosen.has(i)
			if eligible && !repeatsChoice(from, i) && choose(i+1, missing-1, chosen|singleton(i)) {
				return true
			}
		}
		return false
	}
	return choose(0, missing, chosen)
}

// receive returns the logs that a follower can have after AppendEntries from a leader that sends some
// logs. It may receive nothing, so it keeps its choices. It never gets a prefix of its own log, because
// it truncates only at a conflict (Figure 2, receiver rule 3).
func (s *search) receive(logs, sent set) set {
	if logs == 0 {
		return 0
	}
	prefixOfAll := sent
	for log := range logs.all() {
		prefixOfAll &= s.tree[s.tree[log].survivingPrefix].prefixes
	}
	return logs | sent&^prefixOfAll
}

// leaderPrefixes returns the logs that a leader can send. The tree does not know the entries between an
// overwritten log's surviving prefix and its last one. So the mode superset assumes that each older
// overwritten log of this branch is a prefix too.
func (s *search) leaderPrefixes(leaderLog int, created set) set {
	l := &s.tree[leaderLog]
	prefixes := l.prefixes
	if s.mode != superset || !l.overwritten {
		return prefixes
	}
	for older := range (created & l.voterLogs).all() {
		if s.tree[older].survivingPrefix == l.survivingPrefix {
			prefixes |= singleton(older)
		}
	}
	return prefixes
}

// isUnboundedEnd reports whether a level stands for all terms after the picture's entries. To keep its
// states few, the search allows more runs there: any overwritten log may have been created, and each
// leader sends an overwritten entry, whether it keeps it or not.
func (s *search) isUnboundedEnd(level int) bool {
	return level == len(s.spans)-1 && s.spans[level].unbounded
}

// rounds turns the elections of a successful search into a run. It goes backwards from the picture,
// and lets each server receive its entries as early as possible.
func (s *search) rounds() (run []Round) {
	current := make([]int, len(s.serverOfSlot)) // the log of each slot after the election
	for slot, server := range s.serverOfSlot {
		current[slot] = s.finalLogs[server]
	}
	for _, el := range slices.Backward(s.run) {
		r := Round{Term: el.term, Leader: raft.ID(s.serverOfSlot[el.leader] + 1), Logs: make([][]raft.Term, len(current))}
		changed := false
		for slot, log := range current {
			r.Logs[s.serverOfSlot[slot]] = s.tree[log].log
			if slot == el.leader {
				current[slot] = el.electedWith
			} else if receivedIt := !el.before[slot].has(log); receivedIt {
				// An extension of the log would not have been truncated to it.
				current[slot] = (el.before[slot] &^ s.tree[log].extensions).first()
			}
			changed = changed || current[slot] != log
		}
		if changed {
			run = append(run, r)
		}
	}
	slices.Reverse(run)
	return run
}

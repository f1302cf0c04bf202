package origin

import (
	"slices"

	"raftarium/raft"
)

// This file searches for a run that ends with the picture. A level of the search is a position in
// model.spans, which is usually one term. Each function makes one choice, and calls the next:
//
//	visit        does the term have a leader?
//	tryLeaders   which server leads, and with which log?
//	tryAppends   does it append an entry that is overwritten later?
//	tryVoters    which majority elects it?
//	tryCommit    which majority stores the committed entries, if any? Then visit the next level.
//
// The search has three modes, and a change must keep the rule of each:
//
//	mode               overwritten entries in a log   rule
//	noOverwrites       none                           find only real runs, or a "yes" would be wrong
//	singleOverwrites   at most one                    the same
//	superset           any number                     miss no real run, or a "no" would be wrong
//
// Of the choices, only tryAppends reads the mode. The extra runs that superset needs are in superset.go.
// A set has a bit for each log of s.tree, or for each server: | is the union, and & the intersection.

// state has the logs that each server can have after some spans. Once the leaders and their voters
// are chosen, the servers are independent of each other. So one state stands for every combination of
// these logs, and the search need not branch on the messages that arrive.
//
// After the first of three servers has won term 1 and appended one entry, logs is:
//
//	{"1"}  {empty, "1"}  {empty, "1"}
//
// If the second then wins term 2 with an empty log, it needs the vote of the third. So the third cannot
// have had "1". After the new leader has appended one entry, logs is:
//
//	{"1", "2"}  {"2"}  {empty, "2"}
type state struct {
	logs      []set // by slot, which is a server that gets its name only at the end
	created   set   // the overwritten logs that leaders have created
	committed bool  // Picture.Committed is committed

	// These serve only to prune the search.
	holders   holderCounts // a summary of logs
	dominated bool         // a later state has all its choices, and continues its search
}

// election is a span of a run that has a leader.
type election struct {
	term                    raft.Term
	leader                  int   // a slot
	electedWith, appendedTo logID // the leader's log at its election, and after its last append
	before                  []set // the logs that the servers can have at the election
}

// search is a depth-first search over the elections of a run. Its levels are the spans.
type search struct {
	model

	seen         [][]*state // by level
	budget       int        // steps left; each function subtracts an estimate of its work
	run          []election // the current branch
	serverOfSlot []int      // the result of the last match

	// These explain a failure.
	furthest    int  // the number of spans that some run has passed
	matchedLogs bool // some run ends with the picture's logs, so only its commit is missing
}

// runSearch looks for a run in a mode, within budget steps. The result has a reason only if it is Impossible.
func runSearch(p Picture, mode mode, budget int) Result {
	m, fits := newModel(p, mode)
	if !fits {
		return Result{}
	}
	s := &search{model: m, budget: budget, seen: make([][]*state, len(m.spans)), serverOfSlot: make([]int, len(p.Logs))}
	emptyLogs := slices.Repeat([]set{singleton(emptyLog)}, len(p.Logs))
	found := s.visit(0, state{logs: emptyLogs, committed: len(p.Committed) == 0})

	triedAll := !found && s.budget > 0
	switch {
	case mode != superset && found:
		return Result{Possible: true, Run: s.rounds(), Terms: p.Terms}
	case mode == superset && triedAll:
		return s.impossible()
	}
	return Result{}
}

// visit reports whether a run can lead from the state st, at the start of a level, to the picture.
func (s *search) visit(level int, st state) bool {
	st.holders = countHolders(st.logs)
	s.budget -= len(st.logs) + level
	if s.budget <= 0 || s.hasLostEntry(level, st.holders.heldByAny()) {
		return false
	}

	s.furthest = max(s.furthest, level)
	if level == len(s.spans) {
		matches := s.matchesPicture(st.logs)
		s.matchedLogs = s.matchedLogs || matches
		return matches && st.committed
	}

	if s.isUnboundedEnd(level) {
		st.created = everything
	}
	if isNew := s.remember(level, &st); !isNew {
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
	if s.isUnboundedEnd(level) {
		return s.tryUnboundedEnd(level, st, el)
	}
	if s.tryVoters(level, st, el, s.logsAfter(el, st)) {
		return true
	}

	hasOverwritten := s.tree[el.electedWith].overwritten
	if s.mode == noOverwrites || (s.mode == singleOverwrites && hasOverwritten) {
		return false
	}
	el.appendedTo = s.tree.findOverwritten(s.tree[el.appendedTo].survivingPrefix, el.term)
	st.created |= singleton(el.appendedTo)
	return s.tryVoters(level, st, el, s.logsAfter(el, st))
}

// tryVoters tries an election with each majority of voters, and the levels after it.
// choice has the logs that each server can have afterwards, as a voter and otherwise.
func (s *search) tryVoters(level int, st state, el election, choice majorityChoice) bool {
	next := level + 1
	if s.spans[level].unbounded {
		next = level // there are finitely many states, and visit refuses one that it has seen
	}
	return s.tryMajorities(choice, func(voters set) bool {
		el.before = slices.Clone(st.logs)
		for voter := range voters.all() {
			el.before[voter] &= s.tree[el.electedWith].voterLogs
		}
		after := state{logs: choice.logs(voters), created: st.created, committed: st.committed}

		s.run = append(s.run, el)
		found := s.tryCommit(level, after, el.leader) || s.visit(next, after)
		if !found {
			s.run = s.run[:len(s.run)-1]
		}
		return found
	})
}

// logsAfter returns the logs that each server can have at the end of an election's term. A voter must have
// had a log that is not more up-to-date than the leader's, which leaves it fewer choices.
func (s *search) logsAfter(el election, st state) majorityChoice {
	sent := s.leaderPrefixes(el.appendedTo, st.created)
	voterLogs := s.tree[el.electedWith].voterLogs

	choice := majorityChoice{ifFree: slices.Clone(st.logs), ifChosen: make([]set, len(st.logs))}
	for slot, logs := range st.logs {
		switch takesPart := s.Terms[slot] >= el.term; {
		case slot == el.leader:
			choice.ifFree[slot] = singleton(el.appendedTo)
		case takesPart:
			choice.ifFree[slot] = s.tree.receive(logs, sent)
			choice.ifChosen[slot] = s.tree.receive(logs&voterLogs, sent)
		}
	}
	return choice
}

// tryCommit tries each majority that can store the commit point of a level, and the levels after it. It
// returns false if this leader has nothing to commit.
func (s *search) tryCommit(level int, st state, leader int) bool {
	commitPoint := s.spans[level].commitPoint
	if st.committed || commitPoint == emptyLog {
		return false
	}

	choice := majorityChoice{ifFree: st.logs, ifChosen: make([]set, len(st.logs))}
	for slot, logs := range st.logs {
		if slot != leader {
			choice.ifChosen[slot] = logs & s.tree[commitPoint].extensions
		}
	}
	return s.tryMajorities(choice, func(storing set) bool {
		return s.visit(level+1, state{logs: choice.logs(storing), created: st.created, committed: true})
	})
}

package origin

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// This file searches for a run that ends with the picture, which is the set of logs in the question. A level of the
// search is a position in s.spans. It is one term, or if it is unbounded, any number of terms whose entries are all lost.
//
// A state has the set of logs that each server can have. After the first of three servers has won term 1 and appended
// an entry, these are {"1"}, {empty, "1"} and {empty, "1"}. Only the last level matches these servers with those of
// the picture, so until then they are called slots. s.tree has all logs, and a set has one bit for each.
//
// Each function makes one choice:
//
//	visit        which server leads the term, if any, and with which log?
//	tryAppends   does it append an entry that is overwritten later?
//	tryVoters    which majority elects it?
//	tryCommit    which majority stores the committed entries, if any? Then visit the next level.
//
// All four return true if they have found a run, which is then in s.run. Otherwise they leave s.run as it was.
// None changes the state of its caller.
//
// A change must keep the rule of each mode:
//
//	mode               overwritten entries in a log   rule
//	noOverwrites       none                           find only real runs, or a "yes" would be wrong
//	singleOverwrites   at most one                    the same
//	superset           any number                     miss no real run, or a "no" would be wrong

// search is a depth-first search over the elections of a run. Its levels are the spans.
type search struct {
	model

	matcher matcher
	pruner  pruner
	seen    seenStates

	budget int        // steps left; each function subtracts an estimate of its work
	run    []election // the current branch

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
	s := &search{model: m, budget: budget}
	s.matcher = matcher{currentTerms: p.Terms, budget: &s.budget, serverOfSlot: make([]int, len(p.Logs))}
	s.pruner = pruner{model: &s.model, matcher: &s.matcher, budget: &s.budget}
	s.seen = seenStates{byLevel: make([][]*seenState, len(m.spans)), matcher: &s.matcher, budget: &s.budget}

	emptyLogs := slices.Repeat([]logSet{singleton(emptyLog)}, len(p.Logs))
	found := s.visit(0, state{logs: emptyLogs, committed: len(p.Committed) == 0})

	triedAll := !found && s.budget > 0
	switch {
	case mode != superset && found:
		return Result{Possible: true, Run: s.rounds(s.run, s.matcher.serverOfSlot), Terms: p.Terms}
	case mode == superset && triedAll:
		return s.impossible()
	}
	return Result{}
}

// visit reports whether a run can lead from the state st, at the start of a level, to the picture.
func (s *search) visit(level int, st state) bool {
	holders := countHolders(st.logs)
	s.budget -= len(st.logs) + level
	if s.budget <= 0 || s.pruner.hasLostEntry(level, holders.heldByAny()) {
		return false
	}

	s.furthest = max(s.furthest, level)
	if level == len(s.spans) {
		matches := s.matcher.matchesPicture(st.logs, s.finalLogs)
		s.matchedLogs = s.matchedLogs || matches
		return matches && st.committed
	}

	if s.isUnboundedEnd(level) {
		st.created = everything
	}
	seen := &seenState{st, holders}
	if isNew := s.seen.remember(level, seen); !isNew {
		return false
	}
	if s.pruner.isDeadEnd(level, seen) {
		s.furthest = len(s.spans) // the remaining terms need no leader, so no election is to blame
		return false
	}

	// A term without entries in the picture may have had no leader.
	span := &s.spans[level]
	if !span.survives && s.visit(level+1, st) {
		return true
	}
	for _, el := range s.candidacies(span, st) {
		// An unbounded level repeats. A deeper visit may have replaced this state with one that has all its choices.
		if span.unbounded && !slices.Contains(s.seen.byLevel[level], seen) {
			return false
		}
		if s.tryAppends(level, st, el) {
			return true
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
	return choice.tryMajorities(s.Terms, &s.budget, func(voters serverSet) bool {
		el.before = slices.Clone(st.logs)
		for voter := range voters.all() {
			el.before[voter] &= s.tree[el.electedWith].voterLogs // not more up-to-date than the leader's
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

// tryCommit tries each majority that can store the commit point of a level, and the levels after it. It
// returns false if this leader has nothing to commit.
func (s *search) tryCommit(level int, st state, leader int) bool {
	commitPoint := s.spans[level].commitPoint
	if st.committed || commitPoint == emptyLog {
		return false
	}

	choice := majorityChoice{ifFree: st.logs, ifChosen: make([]logSet, len(st.logs))}
	for slot, logs := range st.logs {
		if slot != leader {
			choice.ifChosen[slot] = logs & s.tree[commitPoint].extensions // the logs that contain it
		}
	}
	return choice.tryMajorities(s.Terms, &s.budget, func(storing serverSet) bool {
		return s.visit(level+1, state{logs: choice.logs(storing), created: st.created, committed: true})
	})
}

// tryUnboundedEnd replaces tryAppends at the unbounded end, where st.created has all logs. This level repeats,
// so it tries only an election that gives some server a new log.
func (s *search) tryUnboundedEnd(level int, st state, el election) bool {
	el.appendedTo = s.tree.findOverwritten(s.tree[el.appendedTo].survivingPrefix, el.term)
	choice := s.logsAfter(el, st)
	choice.ifFree[el.leader] |= singleton(el.electedWith) // this covers a leader that appends nothing

	addsLog := !slices.EqualFunc(choice.ifFree, st.logs, logSet.subsetOf)
	return addsLog && s.tryVoters(level, st, el, choice)
}

// impossible explains a complete search without a run, by the furthest point that it has reached.
func (s *search) impossible() Result {
	r := Result{Impossible: true}
	switch {
	case s.matchedLogs: // some run ends with these logs, but without the commit
		r.Reason = fmt.Sprintf("No leader can have committed index %d. No run that ends with these logs has an entry at or after "+
			"this index on a majority during the entry's own term (§5.4.2).", len(s.Committed))
	case s.furthest < len(s.spans): // no run gets past this term
		span := s.spans[s.furthest]
		r.Unelected = span.term
		r.Reason = fmt.Sprintf("The leader of term %d cannot have been elected. It needed %s, and %d of %d votes from servers whose logs were "+
			"not more up-to-date (§5.4.1). No run allows this and also keeps the entries of the earlier terms.",
			span.term, Describe(s.tree[span.electedWith].log), raft.Quorum(len(s.Logs)), len(s.Logs))
	default:
		r.Reason = "Each term can have had its leader, but no order of elections and AppendEntries leaves exactly these logs. " +
			"A leader keeps its entries until a later leader overwrites them, and each later leader needs a majority (§5.3, §5.4.1)."
	}
	return r
}

package origin

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// This file searches for a run that ends with the target logs. Each level of the search is an index into s.spans. A
// level covers one term or, if it's unbounded, any number of terms whose entries are all lost.
//
// A state holds each server's set of possible logs. After the first of three servers wins term 1 and appends an entry,
// the sets are {"1"}, {empty, "1"} and {empty, "1"}. The servers are anonymous "slots" until the last level matches
// them to the target's servers.
//
// Each function makes one choice:
//
//	visit        Which server leads the term, if any, and with which log?
//	tryAppends   Does it append an entry that is later overwritten?
//	tryVoters    Which majority elects it?
//	tryCommit    Which majority stores the committed entries, if any? Then visit the next level.
//
// All four return true if they find a run, which they leave in s.run. Otherwise they restore s.run. They never modify
// their caller's state.
//
// Each mode has an invariant to preserve:
//
//	mode               overwritten entries per log   invariant
//	noOverwrites       none                          find only real runs, or a "yes" would be wrong
//	singleOverwrites   at most one                   likewise
//	superset           any number                    find every real run, or a "no" would be wrong

// search is a depth-first search over a run's elections, with one level per span.
type search struct {
	model

	matcher matcher
	pruner  pruner
	seen    seenStates

	budget int        // steps left; each function subtracts an estimate of its work
	run    []election // the current branch

	// Used to explain a failure.
	furthest    int  // the most spans that any run got through
	matchedLogs bool // some run produced the target logs, so only the commit is missing
}

// runSearch searches in the given mode for up to budget steps. Only an Impossible result has a Reason.
func runSearch(p Target, mode mode, budget int) Result {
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

// visit reports whether the target is reachable from state st at the start of level.
func (s *search) visit(level int, st state) bool {
	holders := countHolders(st.logs)
	s.budget -= len(st.logs) + level
	if s.budget <= 0 || s.pruner.hasLostEntry(level, holders.heldByAny()) {
		return false
	}

	s.furthest = max(s.furthest, level)
	if level == len(s.spans) {
		matches := s.matcher.matchesTarget(st.logs, s.finalLogs)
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

	// A term with no surviving entries may have had no leader.
	span := &s.spans[level]
	if !span.survives && s.visit(level+1, st) {
		return true
	}
	for _, el := range s.candidacies(span, st) {
		// An unbounded level repeats, so a deeper visit may have replaced this state with one that dominates it.
		if span.unbounded && !slices.Contains(s.seen.byLevel[level], seen) {
			return false
		}
		if s.tryAppends(level, st, el) {
			return true
		}
	}
	return false
}

// tryAppends tries el with the leader appending only surviving entries, and then with an extra entry that is later
// overwritten.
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

// tryVoters tries el with each majority of voters, and searches on from there. choice holds each server's possible logs
// afterwards, depending on whether it votes.
func (s *search) tryVoters(level int, st state, el election, choice majorityChoice) bool {
	next := level + 1
	if s.spans[level].unbounded {
		next = level // terminates because states are finite and visit skips repeats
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

// tryCommit tries each majority that can store level's commit point, and searches on from there. It returns false if
// this leader has nothing to commit.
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

// tryUnboundedEnd replaces tryAppends at the unbounded end, where st.created contains every log. That level repeats, so
// it only tries elections that give some server a new log.
func (s *search) tryUnboundedEnd(level int, st state, el election) bool {
	el.appendedTo = s.tree.findOverwritten(s.tree[el.appendedTo].survivingPrefix, el.term)
	choice := s.logsAfter(el, st)
	choice.ifFree[el.leader] |= singleton(el.electedWith) // this covers a leader that appends nothing

	addsLog := !slices.EqualFunc(choice.ifFree, st.logs, logSet.subsetOf)
	return addsLog && s.tryVoters(level, st, el, choice)
}

// impossible explains why an exhaustive search failed, based on how far it got.
func (s *search) impossible() Result {
	r := Result{Impossible: true}
	switch {
	case s.matchedLogs: // some run ends with these logs, but without the commit
		r.Reason = fmt.Sprintf("No leader can have committed index %d. To commit it, an entry at this index or a later one must reach a majority "+
			"during that entry's own term (§5.4.2). This doesn't happen in any run that ends with these logs.", len(s.Committed))
	case s.furthest < len(s.spans): // no run gets past this term
		span := s.spans[s.furthest]
		r.Unelected = span.term
		r.Reason = fmt.Sprintf("The leader of term %d cannot have been elected. As a candidate, it must have had %s. "+
			"It needed %d of %d votes from servers whose logs were not more up-to-date (§5.4.1). "+
			"No run has such an election and also leaves the entries from earlier terms as they are in these logs.",
			span.term, Describe(s.tree[span.electedWith].log), raft.Quorum(len(s.Logs)), len(s.Logs))
	default:
		r.Reason = "Each term's leader could have been elected, but no sequence of elections and AppendEntries ends with exactly these logs. " +
			"A leader keeps its entries until a later leader overwrites them, and each later leader needs a majority (§5.3, §5.4.1)."
	}
	return r
}

package entrytext_test

import (
	"strconv"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
)

// This file checks the second line of a message's card in the runs of comparison_test.go.

// receiver has the state of a server just before a request arrives, beside the fields of that request.
type receiver struct {
	id, vote raft.ID
	term     raft.Term
	last     raft.Index
	lastTerm raft.Term
	snapshot raft.Index
	heldTerm raft.Term // of its entry at index, or 0

	from        raft.ID
	kind        raft.MessageKind
	requestTerm raft.Term
	index       raft.Index // prevLogIndex or lastLogIndex
	logTerm     raft.Term  // prevLogTerm or lastLogTerm
}

func receiverOf(s *cluster.ServerView, m *cluster.MessageView) receiver {
	st := &s.Raft
	r := receiver{id: s.ID, vote: st.Vote, term: st.Term, last: st.Last(), lastTerm: st.Snapshot.Term, snapshot: st.Snapshot.Index}
	if e := st.Entry(r.last); e != nil {
		r.lastTerm = e.Term
	}

	r.from = m.From.Server
	if request, ok := m.Payload.(raft.Message); ok {
		r.kind = request.Kind()
		r.requestTerm = request.MessageTerm()
	}
	switch request := m.Payload.(type) {
	case *raft.RequestVote:
		r.index, r.logTerm = request.LastIndex, request.LastTerm
	case *raft.PreVote:
		r.index, r.logTerm = request.LastIndex, request.LastTerm
	case *raft.AppendEntries:
		r.index, r.logTerm = request.PrevIndex, request.PrevTerm
	}
	if e := st.Entry(r.index); e != nil {
		r.heldTerm = e.Term
	}
	return r
}

func (r receiver) hasVotedForAnother() bool {
	return r.kind == raft.KindRequestVote && r.requestTerm == r.term && r.vote != raft.None && r.vote != r.from
}

// mayAnswer reports whether Figure 2 allows an answer.
func (r receiver) mayAnswer(yes bool) bool {
	switch {
	case r.requestTerm < r.term || r.hasVotedForAnother():
		return !yes
	case r.kind != raft.KindAppendEntries:
		tiesAndIsAsLong := r.logTerm == r.lastTerm && r.index >= r.last
		return yes == (r.logTerm > r.lastTerm || tiesAndIsAsLong)
	case r.index == 0:
		return yes
	case r.heldTerm == 0:
		return !yes || r.index <= r.snapshot
	}
	return yes == (r.heldTerm == r.logTerm)
}

// reasonClaims has the condition under which each sentence is true. The sentence follows the receiver's name, and n has
// its numbers, which are # in the key.
var reasonClaims = map[string]func(r receiver, n []int) bool{
	" was already in term #.":        func(r receiver, n []int) bool { return int(r.term) == n[0] && r.term > r.requestTerm },
	" had already voted for S#.":     func(r receiver, n []int) bool { return r.hasVotedForAnother() && int(r.vote) == n[0] },
	" had already voted for itself.": func(r receiver, _ []int) bool { return r.hasVotedForAnother() && r.vote == r.id },

	" agreed. Its log was empty.":                                 func(r receiver, _ []int) bool { return r.last == 0 },
	" refused. Its log had entries, but the request showed none.": func(r receiver, _ []int) bool { return r.last > 0 && r.index == 0 },
	" refused. Its log ended in a later term.":                    func(r receiver, _ []int) bool { return r.lastTerm > r.logTerm },
	" agreed. Its log ended in an earlier term.":                  func(r receiver, _ []int) bool { return r.lastTerm < r.logTerm },
	" refused. Its log was longer, with the same last term.":      func(r receiver, _ []int) bool { return r.lastTerm == r.logTerm && r.last > r.index },
	" agreed. Its log was shorter, with the same last term.":      func(r receiver, _ []int) bool { return r.lastTerm == r.logTerm && r.last < r.index },
	" agreed. Its log had the same last term and length.":         func(r receiver, _ []int) bool { return r.lastTerm == r.logTerm && r.last == r.index },

	" had no previous entry to check.":      func(r receiver, _ []int) bool { return r.index == 0 },
	" had no entry #.":                      func(r receiver, n []int) bool { return int(r.index) == n[0] && r.last < r.index },
	"'s snapshot already included entry #.": func(r receiver, n []int) bool { return int(r.index) == n[0] && r.snapshot >= r.index },
	"'s entry # was from term # too.": func(r receiver, n []int) bool {
		return int(r.index) == n[0] && int(r.heldTerm) == n[1] && r.heldTerm == r.logTerm
	},
	"'s entry # was from term #, not #.": func(r receiver, n []int) bool {
		return int(r.index) == n[0] && int(r.heldTerm) == n[1] && int(r.logTerm) == n[2] && n[1] != n[2]
	},
}

// brokenRule counts the cards that give the rule beside an answer.
const brokenRule = "an answer breaks the rule"

func isRule(reason string) bool { return strings.HasPrefix(reason, "In Raft, ") }

// checkReason checks the second line of the card of a request that has its answer.
func (a *auditor) checkReason(before receiver, got arrival) {
	breaksRule := !before.mayAnswer(got.answer == entrytext.Yes)
	if isRule(got.reason) != breaksRule {
		a.Fatalf("event %d: the card explains the answer %q with %q; it quotes Raft's rule: got %t, want %t (exactly if the answer breaks Figure 2)\nreceiver and request: %+v", a.event.ID, got.answer, got.reason, !breaksRule, breaksRule, before)
	}
	if breaksRule {
		if !a.view.RuleWasOff && a.view.Bug == "" {
			a.Fatalf("event %d: the card compares %q and answers %q, want the opposite, as in Figure 2, because all rules are on\nreceiver and request: %+v", a.event.ID, got.facts, got.answer, before)
		}
		a.seen[brokenRule]++
		return
	}

	opposite := " agreed."
	if got.answer == entrytext.Yes {
		opposite = " refused."
	}
	if strings.Contains(got.reason, opposite) {
		a.Fatalf("event %d: the card gives the reason %q, want it to match the answer %q", a.event.ID, got.reason, got.answer)
	}

	sentence := strings.TrimPrefix(got.reason, "S"+strconv.Itoa(int(before.id)))
	var numbers []int
	pattern := digits.ReplaceAllStringFunc(sentence, func(number string) string {
		n, _ := strconv.Atoi(number) // it has only digits
		numbers = append(numbers, n)
		return "#"
	})
	isTrue := reasonClaims[pattern]
	if isTrue == nil {
		a.Fatalf("event %d: the card gives the unknown reason %q, want its pattern %q in reasonClaims", a.event.ID, got.reason, pattern)
	}
	if !isTrue(before, numbers) {
		a.Fatalf("event %d: the card's reason %q is false, want one that fits the receiver and request %+v", a.event.ID, got.reason, before)
	}
	a.seen[pattern]++
}

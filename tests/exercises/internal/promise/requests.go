package promise

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// CheckRequests gives a server each request in each state. It ends the steps of a test at the first broken promise,
// and otherwise returns the number of combinations.
func CheckRequests(code raft.Implementation, level Level) (combinations int) {
	t := newTrial(code, level)
	requests := allRequests(level)
	for _, s := range allStates(level) {
		var isReached bool
		t.play(func() { isReached = s.enter(t) })
		if !isReached {
			continue // the history has no such state, or the design avoids it
		}
		isImpossible := func(r request) bool { return !t.history.allows(r) || !s.needs(level, r) }
		for _, r := range slices.DeleteFunc(slices.Clone(requests), isImpossible) {
			t.play(func() {
				s.enter(t)
				tryRequest(t, r)
			})
			combinations++
		}
	}
	return combinations
}

// origins has logs that a request's leader continues, contradicts or ends before.
var origins = []origin{
	{},
	{term: 1, end: 2, commit: 2}, // a snapshot leaves no entry, and all leaders have more
	{term: 2, end: 5, commit: 2},
	{term: 3, end: 4, commit: 2}, // the leader of term 5 continues it
	{term: 3, end: 4, commit: 4}, // the leader of term 2 contradicts a committed entry
	{term: 4, end: 4, commit: 2}, // its leader has more
}

// course is a way from the term of an origin to a role, a vote and a known leader.
type course struct {
	terms raft.Term // how many terms it goes on. After two, the leader of the origin may lead again
	had   string    // takes the new term
	// play reports whether it was possible.
	play func(t *trial, term raft.Term) bool
	// isBasic selects the courses that leave different things on the disk. Only they are combined with a restart, and
	// with an installed snapshot.
	isBasic bool
}

var courses = []course{
	{terms: 0, isBasic: true, play: func(*trial, raft.Term) bool { return true }},
	{terms: 1, had: "then a heartbeat from the leader of term %d", play: follow},
	{terms: 2, had: "then a heartbeat from the leader of term %d", play: follow, isBasic: true},
	{terms: 1, had: "then a RequestVote of term %d from S4, whose log is empty", play: hearOutdatedRival},
	{terms: 1, had: "then a RequestVote of term %d from S4, whose log is as good", play: hearEqualRival, isBasic: true},
	{terms: 1, had: "then a RequestVote of term %d from S4, and the log of another winner", play: backLoser},
	{terms: 2, had: "then a RequestVote of term %d from the server that would win it", play: hearWinner},
	{terms: 1, had: "then the role of a candidate in term %d", play: campaignUntil, isBasic: true},
	{terms: 2, had: "then the role of a candidate in term %d", play: campaignUntil},
	{terms: 1, had: "then lost the election of term %d, and heard from its winner", play: loseElection},
	{terms: 2, had: "then lost an election, and learned of term %d from a reply", play: meetRefusal},
	{terms: 1, had: "then the lead of term %d", play: lead},
	{terms: 1, had: "then the lead of term %d, in which a majority has replied", play: leadMajority, isBasic: true},
	{terms: 2, had: "then led a term, and learned of term %d from a reply", play: leadUntilRefusal},
}

func follow(t *trial, term raft.Term) bool {
	if term > lastLeadership || !t.deliver(t.history.entries(term, base.last(), base.last(), base.last())) {
		return false
	}
	t.settle()
	return true
}

func hearOutdatedRival(t *trial, term raft.Term) bool { return t.deliver(voteRequest(rival, term, "")) }

func hearEqualRival(t *trial, term raft.Term) bool {
	return t.deliver(voteRequest(rival, term, t.judge.memory))
}

func backLoser(t *trial, term raft.Term) bool {
	whole := t.history.plannedLog(term).last()
	if !hearEqualRival(t, term) || !t.deliver(t.history.entries(term, 0, whole, base.last())) {
		return false
	}
	t.settle()
	return true
}

func hearWinner(t *trial, term raft.Term) bool {
	return term <= lastLeadership && t.deliver(t.history.candidacy(term))
}

func campaignUntil(t *trial, term raft.Term) bool {
	for t.term() < term {
		if !t.campaign() {
			return false
		}
	}
	return true
}

func loseElection(t *trial, term raft.Term) bool { return t.campaign() && follow(t, term) }

func meetRefusal(t *trial, term raft.Term) bool {
	if !t.campaign() {
		return false
	}
	t.peers[rival].term = term
	t.deliverReplies(t.collect(rival, func(m raft.Message) bool { return m.Kind() == raft.KindRequestVote }))
	return true
}

func lead(t *trial, _ raft.Term) bool { return t.win() }

func leadMajority(t *trial, _ raft.Term) bool {
	if !t.win() {
		return false
	}
	t.replicate(maxRounds, voters...)
	return true
}

func leadUntilRefusal(t *trial, term raft.Term) bool {
	if !t.win() {
		return false
	}
	t.peers[rival].term = term
	t.replicate(1, rival)
	return true
}

// state is a state of S1 before the request under test.
type state struct {
	origin    origin
	course    course
	restarted bool
	had       string // describes the course
}

// allStates returns the simple states first, because they give the clearest reports.
func allStates(level Level) (states []state) {
	for _, c := range courses {
		for _, plain := range origins {
			for _, o := range plain.withSnapshots(level) {
				s := state{origin: o, course: c}
				if c.had != "" {
					s.had = fmt.Sprintf(c.had, o.term+c.terms)
				}
				if c.isBasic || o.snapshot != installed {
					states = append(states, s)
				}
			}
		}
	}
	if level < Disks {
		return states
	}
	for _, s := range states {
		if s.course.isBasic && s.origin.snapshot != installed { // both kinds of snapshots are alike on the disk
			s.restarted = true
			states = append(states, s)
		}
	}
	return states
}

// enter begins a trial in this state, and reports whether S1 has reached it.
func (s state) enter(t *trial) bool {
	s.origin.begin(t)
	term := s.origin.term + s.course.terms
	if t.term() != s.origin.term || !s.course.play(t, term) || t.term() != term {
		return false
	}
	t.describe(s.had)
	if s.restarted {
		t.restart()
		t.describe("then a restart")
	}
	return true
}

// needs keeps the table of exercise 5 small. It leaves out most requests to which a snapshot makes no difference, because
// exercise 3 has those combinations.
func (s state) needs(level Level, r request) bool {
	switch {
	case level < Snapshots || r.kind == raft.KindInstallSnapshot:
		return true
	case s.origin.snapshot == noSnapshot:
		return false
	case r.kind == raft.KindRequestVote:
		return s.course.isBasic
	}
	return r.prev <= s.origin.commit || (s.course.isBasic && s.origin.snapshot == compacted)
}

// allRequests returns the requests of all terms.
func allRequests(level Level) (requests []request) {
	h := history{level: level}
	rivalLogs := []log{""}
	for term := raft.Term(1); term <= lastLeadership; term++ {
		for _, l := range rivalLogs {
			requests = append(requests, voteRequest(rival, term, l))
		}
		requests = append(requests, h.candidacy(term))
		requests = append(requests, leaderRequests(&h, term)...)

		whole := h.plannedLog(term)
		for end := max(whole.before(term).last()+1, base.last()); end <= whole.last(); end++ {
			rivalLogs = append(rivalLogs, whole.upTo(end))
		}
	}
	for _, l := range rivalLogs {
		requests = append(requests, voteRequest(rival, lastLeadership+1, l))
	}
	return requests
}

// leaderRequests returns the requests of a planned leader. At each PrevIndex, it sends no entry or all, and has committed
// only the base or its whole log. It also sends a single entry, as a leader with a limit does.
func leaderRequests(h *history, term raft.Term) (requests []request) {
	last := h.plannedLog(term).last()
	for prev := range last + 1 {
		if prev == 1 && h.level < Snapshots {
			continue // only a snapshot makes the inside of the base special
		}
		for _, end := range slices.Compact([]raft.Index{prev, last}) {
			for _, commit := range slices.Compact([]raft.Index{min(base.last(), last), last}) {
				requests = append(requests, h.entries(term, prev, end, commit))
			}
		}
		if prev+1 < last {
			requests = append(requests, h.entries(term, prev, prev+1, last))
		}
		if h.level >= Snapshots && prev > 0 {
			requests = append(requests, h.snapshot(term, prev))
		}
	}
	return requests
}

// tryRequest delivers a request twice while the disk is still writing, and then looks for hidden damage.
func tryRequest(t *trial, r request) {
	before := t.judge.memory
	t.slowDisk = true
	t.deliverSubject(r)
	t.deliver(r)
	if r.kind != raft.KindRequestVote && r.term == t.term() {
		t.deliver(t.history.entries(r.term, r.log.last(), r.log.last(), r.commit))
	}
	t.settle()

	if t.judge.memory != before || isSample(&t.history, r) {
		tryLaterEvents(t)
	}
}

// isSample selects the requests that get the later events even if the log has stayed as it was. Those events take most
// of the time, and many of a leader's requests leave the same state behind.
func isSample(h *history, r request) bool {
	if r.kind == raft.KindRequestVote {
		return true
	}
	whole := h.plannedLog(r.term)
	if r.kind == raft.KindInstallSnapshot {
		return r.log == base || r.log == whole
	}
	return r.log == whole && (r.prev == base.last() || r.prev == whole.last())
}

// tryLaterEvents gives S1 the events that would expose a forgotten vote, or a false belief about a log.
func tryLaterEvents(t *trial) {
	term := t.term()
	if term > lastLeadership+1 {
		return // no message has such a term
	}
	if term > 0 {
		t.deliver(voteRequest(rival, term, t.judge.memory.before(term)))
	}
	if term > 0 && term <= lastLeadership {
		t.deliver(t.history.candidacy(term))
		whole := t.history.plannedLog(term).last()
		for _, prev := range []raft.Index{t.judge.memory.last(), base.last()} {
			t.deliver(t.history.entries(term, prev, prev, whole))
		}
	}
	t.propose(1)
	t.compact()
	t.settle()

	if kept := t.judge.kept; kept != "" {
		outdated := kept.upTo(kept.last() - 1)
		if candidate := voters[0]; !t.peers[candidate].log.isAheadOf(outdated) {
			t.deliver(voteRequest(candidate, term+1, outdated))
		}
	}
	t.campaign()
}

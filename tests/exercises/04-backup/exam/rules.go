package exam

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// terms represents a log by its entries' terms.
type terms []raft.Term

// String returns the terms with spaces between them.
func (t terms) String() string { return strings.Trim(fmt.Sprint([]raft.Term(t)), "[]") }

// at returns the term at index i, or 0 outside the log.
func (t terms) at(i raft.Index) raft.Term {
	if i < 1 || int(i) > len(t) {
		return 0
	}
	return t[i-1]
}

// reply returns the reply of a correct follower with this log.
func (t terms) reply(m *raft.AppendEntries) *raft.AppendEntriesReply {
	reply := &raft.AppendEntriesReply{Term: m.Term, Index: m.PrevIndex, Round: m.Round}
	switch term := t.at(m.PrevIndex); {
	case int(m.PrevIndex) > len(t):
		reply.ConflictIndex = raft.Index(len(t) + 1)
	case term != m.PrevTerm:
		reply.ConflictTerm, reply.ConflictIndex = term, raft.Index(slices.Index(t, term)+1)
	default:
		reply.Success, reply.Index = true, m.PrevIndex+raft.Index(len(m.Entries))
	}
	return reply
}

// newFollower returns a node that received log from a later term's leader.
func newFollower(r *lab.T, log terms) *spy.Probe {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(3, &raft.AppendEntries{Term: 7, Entries: spy.Log(log...)})
	return p
}

// reportsConflict checks that a refusal gives the conflicting term and its first index, or the end of a short log. It
// also runs [spy.ExpectHonestFollower].
func reportsConflict(r *lab.T) {
	log := terms{1, 1, 2, 2, 2, 4, 4, 4}
	for _, previous := range []raft.Index{7, 8, 6, 4, 2, 9, 12} {
		p := newFollower(r, log)
		request := &raft.AppendEntries{Term: 9, PrevIndex: previous, PrevTerm: 8}
		m := spy.Mismatch{
			Had: fmt.Sprintf("a log with the terms %v", log),
			Got: fmt.Sprintf("AppendEntries: PrevIndex %d, PrevTerm %d", request.PrevIndex, request.PrevTerm),
		}
		replies := spy.Sent[*raft.AppendEntriesReply](p.Deliver(2, request), 2)
		m.Mistake = "a follower did not refuse a message that does not match its log"
		m.Rule = "A follower must refuse an AppendEntries unless its log has the term PrevTerm at PrevIndex."
		m.Require(len(replies) > 0 && !replies[0].Success, "a refusal", "no such message")

		got, want := replies[0], log.reply(request)
		m.Rule = "In a refusal, ConflictTerm must be the term of the follower's entry at PrevIndex, and ConflictIndex must be the first index with that term in the follower's log."
		if want.ConflictTerm == 0 {
			m.Rule = "If its log is too short, a follower must refuse with ConflictTerm 0, and with its last index plus 1 as ConflictIndex."
		}
		m.Mistake = "a follower's refusal has the wrong ConflictTerm or ConflictIndex"
		m.Require(got.ConflictTerm == want.ConflictTerm && got.ConflictIndex == want.ConflictIndex,
			fmt.Sprintf("ConflictTerm %d and ConflictIndex %d", want.ConflictTerm, want.ConflictIndex),
			fmt.Sprintf("ConflictTerm %d and ConflictIndex %d", got.ConflictTerm, got.ConflictIndex))
		m.Mistake = "a follower refused with the wrong Index"
		m.Rule = "In a refusal, Index must repeat PrevIndex, so that the leader knows which AppendEntries was refused."
		m.Compare("", spy.Is("Index", got.Index, want.Index))
	}
	spy.ExpectHonestFollower(r.Code.Raft, spy.WithoutSnapshotOf(r.Code.Raft, 5), spy.Backup)
}

// leaderLog is the leader's log before its election.
var leaderLog = terms{1, 1, 2, 2, 2, 3, 5, 5, 5, 5}

// newLeader returns a leader elected with leaderLog, and its first attempt for S2.
func newLeader(r *lab.T) (*spy.Probe, *raft.AppendEntries) {
	p := newFollower(r, leaderLog)
	m := nextAttempt(p, p.Elect())
	if m == nil {
		spy.Fail(spy.Mismatch{
			Mistake:  "a new leader did not start sending its log to a follower",
			Had:      fmt.Sprintf("a log with the terms %v", leaderLog),
			Got:      "all the votes, and then TimerFired for TimerHeartbeat",
			Expected: "an AppendEntries to S2 with entries, or with a PrevIndex above 0",
			Found:    "no such message",
			Rule:     "A leader must send each follower the entries from that follower's nextIndex on.",
		})
	}
	return p, m
}

// nextAttempt returns the first AppendEntries for S2 in out or the next two heartbeats, or nil. It skips empty requests
// with PrevIndex 0, which always match.
func nextAttempt(p *spy.Probe, out *spy.Effects) *raft.AppendEntries {
	for range 3 {
		for _, m := range spy.Sent[*raft.AppendEntries](out, 2) {
			if m.PrevIndex > 0 || len(m.Entries) > 0 {
				return m
			}
		}
		out = p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
	}
	return nil
}

// choosesNextIndex checks that a leader resumes after its last entry from ConflictTerm, or at ConflictIndex if it has
// none.
func choosesNextIndex(r *lab.T) {
	for _, c := range []struct {
		log  terms
		next raft.Index
		rule string
	}{
		{terms{1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2}, 6, "If the leader has entries from ConflictTerm, it must set nextIndex to the index after the last of them."},
		{terms{1, 1, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3}, 7, "If the leader has entries from ConflictTerm, it must set nextIndex to the index after the last of them."},
		{terms{1, 1, 2, 2, 2, 3, 4, 4, 4, 4, 4, 4}, 7, "If the leader has no entries from ConflictTerm, it must set nextIndex to ConflictIndex."},
		{terms{1, 1, 2}, 4, "If the follower's log is too short, the leader must set nextIndex to ConflictIndex."},
	} {
		p, first := newLeader(r)
		refusal := c.log.reply(first)
		m := spy.Mismatch{
			Mistake: "a new leader started with a nextIndex that is too low",
			Had:     fmt.Sprintf("a log with the terms %v", leaderLog),
			Got:     "all the votes",
			Rule:    "A new leader must set each follower's nextIndex to the leader's last index plus 1 (Figure 2).",
		}
		m.Require(!refusal.Success, fmt.Sprintf("a first attempt from index %d on", len(leaderLog)+1), fmt.Sprintf("an attempt from index %d on", first.PrevIndex+1))

		second := nextAttempt(p, p.Deliver(2, refusal))
		expected := fmt.Sprintf("another attempt, from index %d on", c.next)
		m.Mistake = "a leader did not try again after a refusal"
		m.Got = fmt.Sprintf("a refusal of PrevIndex %d: ConflictTerm %d, ConflictIndex %d", refusal.Index, refusal.ConflictTerm, refusal.ConflictIndex)
		m.Rule = c.rule
		m.Require(second != nil, expected, "no further attempt")

		m.Mistake = "a leader continued at the wrong index after a refusal"
		m.Require(second.PrevIndex+1 == c.next, expected, fmt.Sprintf("an attempt from index %d on", second.PrevIndex+1))
	}
}

// lateRefusal checks that replaying refusals after a repair doesn't make the leader resend acknowledged entries.
func lateRefusal(r *lab.T) {
	p, m := newLeader(r)
	log := terms{1, 1, 2}
	var refusals []*raft.AppendEntriesReply
	var match raft.Index
	for attempts := 0; int(match) <= len(leaderLog); attempts++ {
		if m == nil || attempts == 50 {
			spy.Fail(spy.Mismatch{
				Mistake:  "a new leader did not repair a follower's short log",
				Had:      fmt.Sprintf("a log with the terms %v", leaderLog),
				Got:      "all the votes, and then replies from a follower whose log has the terms 1 1 2",
				Expected: "all the leader's entries on the follower",
				Found:    "that the follower never got them all",
				Rule:     "Whenever a follower refuses the latest AppendEntries, the leader must lower nextIndex and try again, until the follower has the leader's whole log.",
			})
		}
		reply := log.reply(m)
		if reply.Success {
			match = max(match, reply.Index)
			for _, e := range m.Entries {
				if int(e.Index) > len(log) { // the log has no conflict, so the follower removes nothing
					log = append(log, e.Term)
				}
			}
		} else {
			refusals = append(refusals, reply)
		}
		m = nextAttempt(p, p.Deliver(2, reply))
	}
	if len(refusals) == 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a new leader started with such a low nextIndex that the test had no refusal to repeat",
			Had:      fmt.Sprintf("a log with the terms %v", leaderLog),
			Got:      "all the votes, and then replies from a follower whose log has the terms 1 1 2",
			Expected: "a first attempt that this follower must refuse",
			Found:    "only attempts that match its log",
			Rule:     "A new leader must set each follower's nextIndex to the leader's last index plus 1 (Figure 2).",
		})
	}
	for _, refusal := range refusals {
		m := nextAttempt(p, p.Deliver(2, refusal))
		if m != nil && m.PrevIndex < match && len(m.Entries) > 0 {
			spy.Fail(spy.Mismatch{
				Mistake:  "a leader resent acknowledged entries because of a late refusal",
				Had:      fmt.Sprintf("been leading, with index %d acknowledged by a follower", match),
				Got:      fmt.Sprintf("that follower's earlier refusal of PrevIndex %d again", refusal.Index),
				Expected: fmt.Sprintf("only entries after index %d", match),
				Found:    fmt.Sprintf("the entries from index %d on, sent again", m.PrevIndex+1),
				Rule:     "The leader knows that the follower has these entries. So it must ignore late refusals, and keep nextIndex above matchIndex.",
			})
		}
	}
}

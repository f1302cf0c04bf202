package exam

// The tests in this file each check one rule of the README. They try a follower and a leader
// separately, because a good half can hide a missing one in a cluster.

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// terms is a log, as the term of each entry.
type terms []raft.Term

// String returns the terms with spaces between them.
func (t terms) String() string { return strings.Trim(fmt.Sprint([]raft.Term(t)), "[]") }

// at returns the term at an index, or 0 outside the log.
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

// follower returns a node that got a log from the leader of a later term.
func follower(r *lab.T, log terms) *spy.Probe {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(3, &raft.AppendEntries{Term: 7, Entries: spy.Log(log...)})
	return p
}

func hints(r *lab.T) {
	log := terms{1, 1, 2, 2, 2, 4, 4, 4}
	for _, previous := range []raft.Index{7, 8, 6, 4, 2, 9, 12} {
		p := follower(r, log)
		m := &raft.AppendEntries{Term: 9, PrevIndex: previous, PrevTerm: 8}
		gets := fmt.Sprintf("a follower whose log has the terms %v gets an AppendEntries with PrevIndex %d and PrevTerm %d", log, m.PrevIndex, m.PrevTerm)
		replies := spy.Sent[*raft.AppendEntriesReply](p.Deliver(2, m), 2)
		if len(replies) == 0 || replies[0].Success {
			p.Fatalf("%s, and sends no refusal", gets)
		}
		got, want := replies[0], log.reply(m)
		rule := "a refusal contains the follower's term at that index and the first index of that term"
		if want.ConflictTerm == 0 {
			rule = "if the log is too short, a refusal contains the term 0 and the last index plus 1"
		}
		if got.ConflictTerm != want.ConflictTerm || got.ConflictIndex != want.ConflictIndex {
			p.Fatalf("%s. It refuses with ConflictTerm %d and ConflictIndex %d, not %d and %d: %s",
				gets, got.ConflictTerm, got.ConflictIndex, want.ConflictTerm, want.ConflictIndex, rule)
		}
		if got.Index != want.Index {
			p.Fatalf("%s. It refuses with Index %d: Index repeats PrevIndex, and so identifies the attempt", gets, got.Index)
		}
	}
}

// leaderLog is the log of the leader in these tests, before its election.
var leaderLog = terms{1, 1, 2, 2, 2, 3, 5, 5, 5, 5}

// elected returns a new leader with leaderLog, and its first attempt for s2.
func elected(r *lab.T) (*spy.Probe, *raft.AppendEntries) {
	p := follower(r, leaderLog)
	m := attempt(p, p.Elect())
	if m == nil {
		p.Fatalf("a server with the terms %v in its log gets all votes, but sends no AppendEntries", leaderLog)
	}
	return p, m
}

// attempt returns the first AppendEntries for s2 in out, or else in the next heartbeat, or nil. An
// empty one at the start of the log is no attempt, because it always matches.
func attempt(p *spy.Probe, out *spy.Effects) *raft.AppendEntries {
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

func nextIndex(r *lab.T) {
	for _, c := range []struct {
		log  terms
		next raft.Index
		rule string
	}{
		{terms{1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2}, 6, "a leader that has entries of that term continues after the last of them"},
		{terms{1, 1, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3}, 7, "a leader that has entries of that term continues after the last of them"},
		{terms{1, 1, 2, 2, 2, 3, 4, 4, 4, 4, 4, 4}, 7, "a leader without entries of that term continues at ConflictIndex"},
		{terms{1, 1, 2}, 4, "if the follower's log is too short, a leader continues at ConflictIndex"},
	} {
		p, first := elected(r)
		refusal := c.log.reply(first)
		gets := fmt.Sprintf("a new leader with the terms %v in its log gets a refusal of PrevIndex %d, with ConflictTerm %d and ConflictIndex %d",
			leaderLog, refusal.Index, refusal.ConflictTerm, refusal.ConflictIndex)
		if refusal.Success {
			p.Fatalf("a new leader with %d entries begins at index %d: nextIndex begins after the leader's last entry (Figure 2)", len(leaderLog), first.PrevIndex+1)
		}
		second := attempt(p, p.Deliver(2, refusal))
		if second == nil {
			p.Fatalf("%s, and does not try again", gets)
		}
		if second.PrevIndex+1 != c.next {
			p.Fatalf("%s. It continues at index %d, not %d: %s", gets, second.PrevIndex+1, c.next, c.rule)
		}
	}
}

// lateRefusal repairs a short log, and then repeats the refusals.
func lateRefusal(r *lab.T) {
	p, m := elected(r)
	log := terms{1, 1, 2}
	var refusals []*raft.AppendEntriesReply
	var match raft.Index
	for tries := 0; int(match) <= len(leaderLog); tries++ {
		if m == nil || tries == 50 {
			p.Fatalf("a new leader with the terms %v in its log does not repair a log with the terms 1 1 2", leaderLog)
		}
		reply := log.reply(m)
		if reply.Success {
			match, log = max(match, reply.Index), log[:m.PrevIndex]
			for _, e := range m.Entries {
				log = append(log, e.Term)
			}
		} else {
			refusals = append(refusals, reply)
		}
		m = attempt(p, p.Deliver(2, reply))
	}
	for _, refusal := range refusals {
		m := attempt(p, p.Deliver(2, refusal))
		if m != nil && m.PrevIndex < match && len(m.Entries) > 0 {
			p.Fatalf("a follower has acknowledged index %d, and then its earlier refusal of PrevIndex %d arrives again. The leader sends the entries from index %d on once more: it ignores late refusals, and nextIndex stays greater than matchIndex",
				match, refusal.Index, m.PrevIndex+1)
		}
	}
}

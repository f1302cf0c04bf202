package judge

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// playedRun writes the tape of three servers from their whole states. Each log is given by its entries' terms.
type playedRun struct {
	*timedRun
	states [3]tape.State
	terms  [3][]int // including the compacted entries
}

// newPlayedRun returns a run in which S1 leads term 1. S1 and S2 have three entries, of which S1 has committed two. S3
// has no entries. No vote is on the tape, so the checks don't count a leader's votes. The requests confirm S1's
// commitIndex, log and matchIndex.
func newPlayedRun() *playedRun { return newPlayedRunWith(func(*playedRun) {}) }

// newPlayedRunWith is like newPlayedRun, but calls beforeCount between S2's reply and the moment when S1 counts it.
func newPlayedRunWith(beforeCount func(*playedRun)) *playedRun {
	r := &playedRun{timedRun: &timedRun{run: newRun()}}
	r.add(tape.Event{Kind: tape.Send, Message: &tape.Message{RPC: tape.Other, Request: tape.None}})
	r.messages++

	r.update(2, func(s *tape.State) { s.Term = 1 })
	r.lead(0, 1, 1, 1, 1)
	r.update(0, func(s *tape.State) { s.Match = []int{0, 0, 0} })
	request := r.deliver(0, r.appendEntries(0, 1, 0, 3))
	r.follow(1, 1, 1, 1, 1)
	r.accept(request)
	beforeCount(r)
	r.update(0, func(s *tape.State) { s.Match = []int{0, 3, 0} })
	r.update(0, func(s *tape.State) { s.Commit = 2 })
	r.post(0, r.appendEntries(0, 1, 3, 0))
	return r
}

// update changes a server's state.
func (r *playedRun) update(server int, change func(*tape.State)) {
	s := &r.states[server]
	change(s)
	s.Vote = tape.Unknown
	s.Entries = nil
	for i, term := range r.terms[server][s.Base:] {
		s.Entries = append(s.Entries, tape.Entry{Term: term, Command: commandAt(s.Base+1+i, term)})
	}
	r.change(server, *s)
}

func commandAt(index, term int) string { return fmt.Sprint(index, "/", term) }

func (r *playedRun) become(server, role, term int, log []int) {
	r.terms[server] = log
	r.update(server, func(s *tape.State) {
		s.Role = role
		s.Term = term
		s.Match = nil
	})
}

func (r *playedRun) lead(server, term int, log ...int)   { r.become(server, tape.Leader, term, log) }
func (r *playedRun) follow(server, term int, log ...int) { r.become(server, tape.Follower, term, log) }

// appendEntries returns a correct request with count entries. If it has any, they must have the same term.
func (r *playedRun) appendEntries(from, to, prevLogIndex, count int) tape.Message {
	s := r.states[from]
	m := tape.Message{RPC: tape.AppendEntries, To: to, Request: tape.None, Term: s.Term, Index: prevLogIndex, Commit: s.Commit}
	if prevLogIndex > 0 {
		m.IndexTerm = r.terms[from][prevLogIndex-1]
	}
	if count > 0 {
		term := r.terms[from][prevLogIndex]
		m.Terms = []int{term, count}
		m.Last = commandAt(prevLogIndex+count, term)
	}
	return m
}

// deliver sends a message, which arrives at once. It returns the Send event.
func (r *playedRun) deliver(from int, m tape.Message) (send tape.Event) {
	number := r.post(from, m)
	send = r.events[len(r.events)-1]
	send.N = number
	r.add(tape.Event{Kind: tape.Deliver, Server: m.To, N: number})
	return send
}

// accept delivers a positive reply to a result of deliver.
func (r *playedRun) accept(request tape.Event) {
	m := request.Message
	r.deliver(m.To, tape.Message{RPC: m.RPC, To: request.Server, Request: request.N, Term: r.states[m.To].Term, OK: true})
}

// requestVote delivers a candidate's request with the true end of its log.
func (r *playedRun) requestVote(from, to, term int) tape.Event {
	m := tape.Message{RPC: tape.RequestVote, To: to, Request: tape.None, Term: term, Index: len(r.terms[from])}
	if m.Index > 0 {
		m.IndexTerm = r.terms[from][m.Index-1]
	}
	return r.deliver(from, m)
}

// missteps returns the run's missteps, and the two rules that the tests below cover too. No finding stops the checks.
func (r *playedRun) missteps() string {
	var rules []string
	for _, w := range Check(r.events, true, nil, Tolerable()...).Warnings {
		if consequences[w.Rule] != nil || w.Rule == RemovedCommit || w.Rule == OutdatedVote {
			rules = append(rules, w.Rule)
		}
	}
	return strings.Join(rules, ", ")
}

type misstepCase struct {
	name   string
	warned bool
	play   func(r *playedRun)
}

func expectMissteps(t *testing.T, rule string, cases []misstepCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			r := newPlayedRun()
			c.play(r)
			want := ""
			if c.warned {
				want = rule
			}
			expect.Equal(t, "the missteps (empty for none)", r.missteps(), want)
		})
	}
}

func TestOnlyTheUnjustifiedRemovalOfACommittedEntryIsAViolation(t *testing.T) {
	// S1 leads again, after its entry 3 was replaced.
	conflictAt3 := func(r *playedRun) {
		r.follow(0, 2, 1, 1, 2)
		r.lead(0, 3, 1, 1, 2)
		r.deliver(0, r.appendEntries(0, 1, 3, 0))
	}
	expectMissteps(t, RemovedCommit, []misstepCase{
		{"cutting the whole conflicting term", true, func(r *playedRun) {
			conflictAt3(r)
			r.follow(1, 3)
		}},
		{"cutting from the conflict", false, func(r *playedRun) {
			conflictAt3(r)
			r.follow(1, 3, 1, 1)
		}},
		{"compaction", false, func(r *playedRun) { r.update(1, func(s *tape.State) { s.Base = 2 }) }},
		{"cutting from a conflict with a leader that lacks the entry", false, func(r *playedRun) {
			r.lead(2, 3, 1, 2)
			r.deliver(2, r.appendEntries(2, 1, 2, 0))
			r.follow(1, 3, 1)
		}},
		{"cutting in a term before the commit", false, func(r *playedRun) {
			r.follow(2, 1, 1, 1, 1)
			r.lead(0, 4, 1, 1, 1, 4)
			r.post(0, r.appendEntries(0, 1, 3, 1))
			r.update(0, func(s *tape.State) { s.Commit = 4 })
			r.follow(2, 2, 1, 1)
		}},
	})
}

func TestAVoteIsAViolationIfAndOnlyIfTheCandidateIsBehind(t *testing.T) {
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		var logs [2][]int // the voter's and the candidate's
		for i := range logs {
			logs[i] = slices.Concat([]int{1, 1}, slices.Repeat([]int{1 + random.IntN(3)}, random.IntN(4)))
		}
		r := newPlayedRun()
		r.become(2, tape.Candidate, 4, logs[1])
		request := r.requestVote(2, 1, 4)
		r.follow(1, 4, logs[0]...)
		r.accept(request)

		end := func(log []int) []int { return []int{log[len(log)-1], len(log)} }
		isBehind := slices.Compare(end(logs[1]), end(logs[0])) < 0
		expect.Equal(t, fmt.Sprintf("the voter's log %v, the candidate's %v: warned", logs[0], logs[1]), r.missteps() == OutdatedVote, isBehind)
	}
}

func TestAVoteThatDecidesNothingIsNotAViolation(t *testing.T) {
	expectMissteps(t, OutdatedVote, []misstepCase{
		{"a pre-vote", false, func(r *playedRun) { r.accept(r.requestVote(2, 1, 2)) }},
		{"a vote for the established leader", false, func(r *playedRun) {
			r.become(2, tape.Candidate, 2, []int{1, 1, 1})
			late := r.requestVote(2, 1, 2)
			r.lead(2, 2, 1, 1, 1, 2)
			r.deliver(2, r.appendEntries(2, 1, 3, 1))
			r.follow(1, 2, 1, 1, 1, 2)
			r.accept(late)
		}},
		{"a vote in a reply with a later term", false, func(r *playedRun) {
			r.become(2, tape.Candidate, 2, nil)
			request := r.requestVote(2, 1, 2)
			r.follow(1, 3, 1, 1, 1)
			r.accept(request)
		}},
	})
}

func TestAVoterIsNotAccusedOverAnElementThatItMayHaveDropped(t *testing.T) {
	// S2's slice ends with an entry of term 2. S3 leads term 3 with a shorter log, and then S1 campaigns with that log.
	voteAfter := func(contact bool) func(*playedRun) {
		return func(r *playedRun) {
			r.follow(1, 2, 1, 1, 2, 2)
			r.lead(2, 3, 1, 1, 1)
			if contact {
				r.deliver(2, r.appendEntries(2, 1, 3, 0))
			}
			r.become(0, tape.Candidate, 4, []int{1, 1, 1})
			request := r.requestVote(0, 1, 4)
			r.follow(1, 4, 1, 1, 2, 2)
			r.accept(request)
		}
	}
	expectMissteps(t, OutdatedVote, []misstepCase{
		{"a later leader has contradicted the entry", false, voteAfter(true)},
		{"no later leader has reached the voter", true, voteAfter(false)},
	})
}

func TestOnlyARealFieldWithTheWrongSnapshotTermIsAMisstep(t *testing.T) {
	// S1 commits and compacts its entry 3 in one step, and then sends a request that refers to it.
	send := func(rpc tape.RPC, entries, term int) func(*playedRun) {
		return func(r *playedRun) {
			r.terms[0] = []int{1, 1, 1, 1}
			r.update(0, func(s *tape.State) {
				s.Commit = 3
				s.Base = 3
			})
			r.post(0, r.appendEntries(0, 1, 3, 1)) // it confirms the reading of the compacted log
			m := r.appendEntries(0, 2, 3, entries)
			m.RPC = rpc
			m.IndexTerm = term
			r.post(0, m)
		}
	}
	expectMissteps(t, SnapshotTerm, []misstepCase{
		{"the right term", false, send(tape.InstallSnapshot, 0, 1)},
		{"a later term", true, send(tape.InstallSnapshot, 0, 2)},
		{"a negative term", true, send(tape.InstallSnapshot, 0, tape.None)},
		{"an unreadable term", false, send(tape.InstallSnapshot, 0, tape.Unknown)},
		{"term 0 before an entry", true, send(tape.AppendEntries, 1, 0)},
		{"a heartbeat with a dummy term", false, send(tape.AppendEntries, 0, 0)},
		{"the right term, after a deposed leader has installed the snapshot without adopting the term", false, func(r *playedRun) {
			r.follow(2, 2, 1, 1, 2, 2)
			r.update(2, func(s *tape.State) { s.Base = 3 })
			r.lead(2, 2, 1, 1, 2, 2)
			r.post(2, r.appendEntries(2, 1, 3, 1))
			snapshot := r.appendEntries(2, 0, 3, 0)
			snapshot.RPC = tape.InstallSnapshot
			r.deliver(2, snapshot)
			r.update(0, func(s *tape.State) { s.Base = 3 })
			r.post(2, snapshot)
		}},
	})
}

func TestOnlyAMatchIndexThatCouldCommitTooMuchIsAMisstep(t *testing.T) {
	// S1 leads term 2, appends entry 4, and starts with the given matchIndex for S3.
	lead := func(r *playedRun, match int) {
		r.lead(0, 2, 1, 1, 1, 2)
		r.update(0, func(s *tape.State) { s.Match = []int{0, 0, match} })
	}
	startAt := func(match int) func(*playedRun) {
		return func(r *playedRun) {
			lead(r, match)
			r.post(0, r.appendEntries(0, 2, 3, 0))
		}
	}
	expectMissteps(t, HighMatch, []misstepCase{
		{"a start at -1", false, startAt(tape.None)},
		{"a start at the last old index", false, startAt(3)},
		{"a start at an entry of its own term", true, startAt(4)},
		{"a start past the end of its log", true, startAt(9)},
		{"a reset just before the first request", false, func(r *playedRun) {
			lead(r, 9)
			r.post(0, r.appendEntries(0, 1, 3, 0))
			r.update(0, func(s *tape.State) { s.Match = []int{0, 0, 0} })
			r.post(0, r.appendEntries(0, 2, 3, 0))
		}},
		{"a field that counts from 1", false, func(r *playedRun) {
			for _, e := range r.events {
				if e.State != nil && e.State.Match != nil {
					e.State.Match[1]++
				}
			}
		}},
	})
}

func TestOnlyAFollowerThatKeepsIgnoringLeaderCommitMissteps(t *testing.T) {
	heartbeats := func(r *playedRun, count int, interval time.Duration) {
		for range count {
			r.now += interval
			r.accept(r.deliver(0, r.appendEntries(0, 1, 3, 0)))
		}
	}
	const usual = 100 * time.Millisecond
	interrupted := func(e tape.Event) func(*playedRun) {
		return func(r *playedRun) {
			heartbeats(r, 10, usual)
			r.add(e)
			heartbeats(r, 10, usual)
		}
	}
	expectMissteps(t, IgnoredCommit, []misstepCase{
		{"two seconds of heartbeats", true, func(r *playedRun) { heartbeats(r, 20, usual) }},
		{"a burst of requests", false, func(r *playedRun) { heartbeats(r, 50, time.Millisecond) }},
		{"two requests far apart", false, func(r *playedRun) { heartbeats(r, 2, time.Minute) }},
		{"a late commit", false, func(r *playedRun) {
			heartbeats(r, 10, usual)
			r.update(1, func(s *tape.State) { s.Commit = 2 })
			heartbeats(r, 20, usual)
		}},
		{"an apply without commitIndex", false, interrupted(tape.Event{Kind: tape.Apply, Server: 1, N: 2})},
		{"a stalled goroutine", false, interrupted(tape.Event{Kind: tape.Stall, Server: 1})},
	})
}

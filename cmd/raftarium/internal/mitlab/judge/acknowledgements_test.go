package judge

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// S3 stores all of S1's entries and replies with success, and S1 counts some of them. S3 then loses a suffix of its log,
// by a restart or by truncating it.
func TestAFollowerMustKeepExactlyTheEntriesThatItsLeaderCounts(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 1))
		last := 4 + random.IntN(5)
		counted := random.IntN(last + 1)
		kept := 2 + random.IntN(last-1) // S1 has committed two entries
		offset := random.IntN(2)
		restarts := random.IntN(2) == 0
		countsLate := random.IntN(2) == 0 // only after S3 has lost the entries

		name := fmt.Sprintf("of %d entries, %d counted and %d kept; offset %d, restart %v, late %v", last, counted, kept, offset, restarts, countsLate)
		t.Run(name, func(t *testing.T) {
			r := newPlayedRun()
			log := slices.Repeat([]int{1}, last)
			r.terms[0] = log
			r.update(0, func(*tape.State) {})
			replicate := func(follower int) {
				request := r.deliver(0, r.appendEntries(0, follower, 0, last))
				r.follow(follower, 1, log...)
				r.accept(request)
			}
			count := func(follower, index int) {
				r.update(0, func(s *tape.State) {
					s.Match = slices.Clone(s.Match)
					s.Match[follower] = index
				})
			}

			replicate(1)
			count(1, last)
			replicate(2)
			if !countsLate {
				count(2, counted)
			}
			want := Acknowledged
			if restarts {
				want = Persistence
				r.add(tape.Event{Kind: tape.Crash, Server: 2})
				r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
			}
			r.follow(2, 1, log[:kept]...)
			count(2, counted)
			r.add(tape.Event{Kind: tape.Remark, Server: 2, Text: job.PartialRemark + "Saved"})
			r.shiftMatchIndexes(offset)

			if kept >= counted {
				want = ""
			}
			expect.Equal(t, "the broken rule (empty for none)", r.brokenRule(), want)
			expect.Equal(t, "the missteps (empty for none)", r.missteps(), "")
		})
	}
}

// Both followers get some of S1's entries and reply with success. S3 loses a suffix of its log, by a restart or by
// truncating it, and only then does S1 commit.
func TestWithoutMatchIndexAFollowerMustKeepTheEntriesThatACommitNeeds(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 2))
		last := 4 + random.IntN(5)
		onS2 := 3 + random.IntN(last-2) // S2 starts with three entries
		committed := 3 + random.IntN(last-2)
		kept := 2 + random.IntN(last-1)
		restarts := random.IntN(2) == 0
		s2StoresLate := random.IntN(2) == 0 // only after its reply

		name := fmt.Sprintf("of %d entries, %d on S2, %d committed and %d kept; restart %v, late %v", last, onS2, committed, kept, restarts, s2StoresLate)
		t.Run(name, func(t *testing.T) {
			r := newPlayedRun()
			log := slices.Repeat([]int{1}, last)
			r.lead(0, 1, log...)

			request := r.deliver(0, r.appendEntries(0, 1, 0, onS2))
			if !s2StoresLate {
				r.follow(1, 1, log[:onS2]...)
			}
			r.accept(request)
			r.follow(1, 1, log[:onS2]...)

			request = r.deliver(0, r.appendEntries(0, 2, 0, last))
			r.follow(2, 1, log...)
			r.accept(request)
			want := Acknowledged
			if restarts {
				want = Persistence
				r.add(tape.Event{Kind: tape.Crash, Server: 2})
				r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
			}
			r.follow(2, 1, log[:kept]...)

			r.update(0, func(s *tape.State) { s.Commit = committed })
			r.add(tape.Event{Kind: tape.Remark, Server: 2, Text: job.PartialRemark + "Saved"})

			if kept >= committed || onS2 >= committed {
				want = ""
			}
			expect.Equal(t, "the broken rule (empty for none)", r.brokenRule(), want)
		})
	}
}

// S3 accepts all of S1's entries and loses a suffix in a restart. S1 counts some of them, once another message has arrived.
// Earlier, S1 counted S2's entries, either at their first reply or only after such a message.
func TestAReplyPromisesOnlyWhatALeaderThatWaitsCounts(t *testing.T) {
	for seed := range uint64(600) {
		random := rand.New(rand.NewPCG(seed, 3))
		last := 4 + random.IntN(5)
		counted := 3 + random.IntN(last-2) // S2 has three entries, so those need no copy on S3
		kept := 3 + random.IntN(last-2)
		waits := random.IntN(2) == 0
		ownRPC := random.IntN(2) == 0 // the other message isn't the reply to a heartbeat
		readsMatchIndex := random.IntN(2) == 0
		var tick time.Duration // from a message to the count
		if waits && random.IntN(2) == 0 {
			tick = 10 * time.Millisecond
		}

		name := fmt.Sprintf("of %d entries, %d counted and %d kept; waits %v, own RPC %v, matchIndex %v, tick %v", last, counted, kept, waits, ownRPC, readsMatchIndex, tick)
		t.Run(name, func(t *testing.T) {
			sendAgain := func(r *playedRun, follower int) {
				if ownRPC {
					r.deliver(follower, tape.Message{RPC: tape.Other, To: 0, Request: tape.None, Term: 1})
				} else {
					r.accept(r.deliver(0, r.appendEntries(0, follower, len(r.terms[follower]), 0)))
				}
				r.now += tick
			}
			r := newPlayedRunWith(func(r *playedRun) {
				if waits {
					sendAgain(r, 1)
				}
			})
			log := slices.Repeat([]int{1}, last)
			r.terms[0] = log
			r.update(0, func(*tape.State) {})
			request := r.deliver(0, r.appendEntries(0, 2, 0, last))
			r.follow(2, 1, log...)
			r.accept(request)
			sendAgain(r, 2)
			r.update(0, func(s *tape.State) { s.Match, s.Commit = []int{0, 3, counted}, counted })
			r.add(tape.Event{Kind: tape.Crash, Server: 2})
			r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
			r.follow(2, 1, log[:kept]...)
			if !readsMatchIndex {
				r.hideMatchIndexes()
			}

			want := ""
			if kept < counted {
				want = Persistence
			}
			expect.Equal(t, "the broken rule (empty for none)", r.brokenRule(), want)
		})
	}
}

// S3 usually saves before it replies. Its only partial reply is the last message before the crash.
func TestAReplyThatTheLeaderHasNotCountedPromisesNothingAtACrash(t *testing.T) {
	r := newPlayedRun()
	request := r.deliver(0, r.appendEntries(0, 2, 0, 3))
	r.follow(2, 1, 1, 1, 1)
	r.accept(request)
	r.add(tape.Event{Kind: tape.Crash, Server: 2})
	r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
	r.follow(2, 1)

	expect.Equal(t, "the broken rule (empty for none)", r.brokenRule(), "")
}

func TestAReplyThatTheTestDelaysAtTheLeaderStillPromisesItsRequest(t *testing.T) {
	r := newPlayedRun()
	request := r.deliver(0, r.appendEntries(0, 2, 0, 3))
	r.follow(2, 1, 1, 1, 1)
	r.accept(request)
	r.add(tape.Event{Kind: tape.Stall, Server: 0, Text: "Lock"})
	r.add(tape.Event{Kind: tape.Crash, Server: 2})
	r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
	r.follow(2, 1)

	expect.Equal(t, "the broken rule", r.brokenRule(), Persistence)
}

// S3's next reply comes 50 ms later, and S1 still hasn't committed. That says nothing if S1 commits from a ticker.
func TestALateCommitShowsPartialRepliesOnlyIfOtherCommitsComeAtOnce(t *testing.T) {
	for tick, want := range map[time.Duration]string{0: "", 10 * time.Millisecond: Persistence} {
		r := newPlayedRunWith(func(r *playedRun) { r.now += tick })
		r.lead(0, 1, 1, 1, 1, 1)
		request := r.deliver(0, r.appendEntries(0, 2, 0, 4))
		r.follow(2, 1, 1, 1, 1, 1)
		r.accept(request)
		r.now += 50 * time.Millisecond
		r.accept(r.deliver(0, r.appendEntries(0, 2, 4, 0)))
		r.add(tape.Event{Kind: tape.Crash, Server: 2})
		r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
		r.follow(2, 1, 1, 1, 1)
		r.hideMatchIndexes()

		expect.Equal(t, fmt.Sprintf("the broken rule (empty for none) after a commit that took %v", tick), r.brokenRule(), want)
	}
}

// S1's matchIndex says what has arrived, but S1 commits only once a follower has sent another message.
func TestAMatchIndexThatCommitsIgnoreIsNoPromise(t *testing.T) {
	for commits, want := range map[bool]string{false: "", true: Persistence} {
		r := newPlayedRunWith(func(r *playedRun) {
			r.update(0, func(s *tape.State) { s.Match = []int{0, 3, 0} })
			r.accept(r.deliver(0, r.appendEntries(0, 1, 3, 0)))
		})
		r.terms[0] = []int{1, 1, 1, 1}
		r.update(0, func(*tape.State) {})
		request := r.deliver(0, r.appendEntries(0, 2, 0, 4))
		r.follow(2, 1, 1, 1, 1, 1)
		r.accept(request)
		r.update(0, func(s *tape.State) { s.Match = []int{0, 3, 4} })
		if commits {
			r.accept(r.deliver(0, r.appendEntries(0, 2, 4, 0)))
			r.update(0, func(s *tape.State) { s.Commit = 4 })
		}
		r.add(tape.Event{Kind: tape.Crash, Server: 2})
		r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
		r.follow(2, 1, 1, 1, 1)

		expect.Equal(t, fmt.Sprintf("the broken rule (empty for none; S1 commits the lost entry: %v)", commits), r.brokenRule(), want)
	}
}

func TestAReplyPromisesNothingIfTheRunEndsBeforeALeaderCountsAnything(t *testing.T) {
	r := newPlayedRunWith(func(r *playedRun) {
		r.add(tape.Event{Kind: tape.Crash, Server: 1})
		r.add(tape.Event{Kind: tape.Boot, Server: 1, N: 3})
		r.follow(1, 1)
		r.post(0, r.appendEntries(0, 1, 0, 3))

		expect.Equal(t, "the broken rule (empty for none)", r.brokenRule(), "")
	})

	expect.Equal(t, "the broken rule once S1 counts the lost entries", r.brokenRule(), Persistence)
}

func TestAFollowerMayDropACommittedEntryThatItHasNotAcknowledged(t *testing.T) {
	for remark, want := range map[string]string{job.PartialRemark + "Saved": "", "": RemovedCommit} {
		r := newPlayedRun()
		r.add(tape.Event{Kind: tape.Remark, Server: 2, Text: remark})
		r.deliver(0, r.appendEntries(0, 2, 0, 3))
		r.follow(2, 1, 1, 1, 1)
		r.follow(2, 1, 1)

		expect.Equal(t, fmt.Sprintf("the broken rule after the remark %q", remark), r.brokenRule(), want)
	}
}

// brokenRule returns the rule of the run's failure, or "". It tolerates AppendOnly, because a playedRun rewrites the whole
// log in every state.
func (r *playedRun) brokenRule() string {
	if f := Check(r.events, true, nil, AppendOnly).Failure; f != nil {
		return f.Finding.Rule
	}
	return ""
}

// shiftMatchIndexes adds offset to every positive matchIndex on the tape so far.
func (r *playedRun) shiftMatchIndexes(offset int) {
	for _, e := range r.events {
		if e.State == nil {
			continue
		}
		e.State.Match = slices.Clone(e.State.Match) // consecutive states may share the slice
		for follower, match := range e.State.Match {
			if match > 0 {
				e.State.Match[follower] += offset
			}
		}
	}
}

// hideMatchIndexes makes matchIndex unreadable on the tape so far.
func (r *playedRun) hideMatchIndexes() {
	for _, e := range r.events {
		if e.State != nil {
			e.State.Match = nil
		}
	}
}

func TestAnOrdinaryReplyPromisesItsRequestEvenIfItNeverArrives(t *testing.T) {
	r := newPlayedRun()
	request := r.deliver(0, r.appendEntries(0, 2, 0, 3))
	r.follow(2, 1, 1, 1, 1)
	r.post(2, tape.Message{RPC: tape.AppendEntries, To: 0, Request: request.N, Term: 1, OK: true})
	r.post(0, r.appendEntries(0, 2, 0, 3))
	r.add(tape.Event{Kind: tape.Crash, Server: 2})
	r.add(tape.Event{Kind: tape.Boot, Server: 2, N: 3})
	r.follow(2, 1, 1, 1)

	expect.Equal(t, "the broken rule", r.brokenRule(), Persistence)
}

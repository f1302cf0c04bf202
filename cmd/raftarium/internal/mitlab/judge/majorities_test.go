package judge

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// candidateRun writes the tape of three servers, in which S1 is the candidate of term 1.
type candidateRun struct{ *timedRun }

func newCandidateRun() candidateRun {
	r := candidateRun{&timedRun{run: newRun()}}
	r.become(tape.Follower, 0)
	r.become(tape.Candidate, 1)
	return r
}

func (r candidateRun) become(role, term int) {
	r.change(0, tape.State{Term: term, Role: role, Vote: tape.Unknown})
}

// ask delivers a request from S1 to S2, and returns its number.
func (r candidateRun) ask(rpc tape.RPC, term int, site string) int {
	number := r.post(0, tape.Message{RPC: rpc, To: 1, Request: tape.None, Term: term})
	r.events[len(r.events)-1].Site = site
	r.add(tape.Event{Kind: tape.Deliver, Server: 1, N: number})
	return number
}

// answer delivers S2's reply.
func (r candidateRun) answer(rpc tape.RPC, request int, granted bool) {
	number := r.post(1, tape.Message{RPC: rpc, To: 0, Request: request, Term: 1, OK: granted})
	r.add(tape.Event{Kind: tape.Deliver, Server: 0, N: number})
}

func (r candidateRun) getVote() { r.answer(tape.RequestVote, r.ask(tape.RequestVote, 1, ""), true) }

func (r candidateRun) timeOut() {
	r.now += time.Second
	r.become(tape.Candidate, 2)
}

func (r candidateRun) warned() bool {
	return hasWarning(Check(r.events, true, nil, Tolerable()...).Warnings, UnusedMajority)
}

func TestOnlyACandidateThatCouldHaveLedHasAnUnusedMajority(t *testing.T) {
	afterVote := func(e tape.Event) func(candidateRun) {
		return func(r candidateRun) {
			r.getVote()
			r.add(e)
			r.timeOut()
		}
	}
	withReply := func(rpc tape.RPC, term int, site string, granted bool) func(candidateRun) {
		return func(r candidateRun) {
			r.answer(rpc, r.ask(rpc, term, site), granted)
			r.timeOut()
		}
	}
	endsAs := func(role, term int) func(candidateRun) {
		return func(r candidateRun) {
			r.getVote()
			r.now += time.Second
			r.become(role, term)
		}
	}
	for _, c := range []struct {
		name   string
		warned bool
		play   func(candidateRun)
	}{
		{"it starts the next election", true, endsAs(tape.Candidate, 2)},
		{"it gives up", true, endsAs(tape.Follower, 1)},
		{"it leads late", false, endsAs(tape.Leader, 1)},
		{"it adopts a later term", false, endsAs(tape.Follower, 2)},
		{"a refusal", false, withReply(tape.RequestVote, 1, "", false)},
		{"a pre-vote with a flag", false, withReply(tape.Other, 1, "", true)},
		{"a pre-vote for the next term", false, withReply(tape.RequestVote, 2, "", true)},
		{"a vote for the network's copy of a request", false, withReply(tape.RequestVote, 1, tape.Copy, true)},
		{"a pause", false, afterVote(tape.Event{Kind: tape.Pause, N: 1})},
		{"a restart", false, afterVote(tape.Event{Kind: tape.Boot, N: 3})},
		{"a held lock", false, afterVote(tape.Event{Kind: tape.Remark, Text: job.OutdatedRemark})},
		{"a stall on another server", true, afterVote(tape.Event{Kind: tape.Stall, Server: 2})},
		{"a pre-vote that follows a refusal in the same term", false, func(r candidateRun) {
			r.answer(tape.RequestVote, r.ask(tape.RequestVote, 1, ""), false)
			r.getVote()
			r.timeOut()
		}},
		{"it sends heartbeats", false, func(r candidateRun) {
			r.getVote()
			r.ask(tape.AppendEntries, 1, "")
			r.timeOut()
		}},
		{"a request raises its term", false, func(r candidateRun) {
			r.getVote()
			r.now += time.Second
			request := r.post(2, tape.Message{RPC: tape.RequestVote, To: 0, Request: tape.None, Term: 2})
			r.add(tape.Event{Kind: tape.Deliver, Server: 0, N: request})
			r.become(tape.Candidate, 2)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := newCandidateRun()

			c.play(r)

			expect.Equal(t, "the candidate gets a warning", r.warned(), c.warned)
		})
	}
}

func TestAnUnusedMajorityNeedsAPromptVoteALongWaitAndNoStall(t *testing.T) {
	const ms = time.Millisecond
	random := rand.New(rand.NewPCG(1, 0))
	for range 1000 {
		vote := time.Duration(1+random.IntN(40)) * ms
		timeout := vote + time.Duration(80+random.IntN(60))*ms
		// Half a millisecond keeps the stall from coinciding with the vote or the timeout.
		stallStart := time.Duration(random.IntN(200)*random.IntN(2))*ms + ms/2
		stallLength := time.Duration(1+random.IntN(1<<random.IntN(9))) * ms

		r := newCandidateRun()
		request := r.ask(tape.RequestVote, 1, "")
		for ; r.now <= timeout; r.now += ms / 2 {
			switch r.now {
			case stallStart:
				r.add(tape.Event{Kind: tape.Stall})
			case stallStart + stallLength:
				r.add(tape.Event{Kind: tape.Stall, N: int(stallLength.Microseconds())})
			case vote:
				r.answer(tape.RequestVote, request, true)
			case timeout:
				r.become(tape.Candidate, 2)
			}
		}

		stalled := stallStart < timeout && vote < stallStart+stallLength
		want := vote <= 30*ms && timeout-vote >= 100*ms && !stalled
		what := fmt.Sprintf("vote at %v, stall at %v for %v, timeout at %v: a warning", vote, stallStart, stallLength, timeout)
		expect.Equal(t, what, r.warned(), want)
	}
}

func TestAnUnusedMajorityIsKeptOnlyForAFailureThatItCanExplain(t *testing.T) {
	for rule, want := range map[string]bool{job.CourseTest: true, job.Panic: false} {
		r := newCandidateRun()
		r.getVote()
		r.timeOut()
		r.add(tape.Event{Kind: tape.Found, Server: tape.None, Finding: new(tape.Finding)})

		v := Check(r.events, false, &job.Finding{Rule: rule})

		expect.Equal(t, "a warning next to the failure "+rule, hasWarning(v.Warnings, UnusedMajority), want)
	}
}

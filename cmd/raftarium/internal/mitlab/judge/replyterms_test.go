package judge

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// staleRound describes a round of S1's requests in term 1, which S2 and S3 answer from term 3.
type staleRound struct {
	rpc         tape.RPC
	role        int // S1's
	peerRole    int
	replyTerm   int
	roundTrip   time.Duration
	emptyBefore bool // no earlier reply has carried a term
}

// warns reports whether S1 gets a warning if it still sends a request in term 1 a second after the round.
func (s staleRound) warns() bool {
	r := &timedRun{run: newRun()}
	exchange := func(peer, replyTerm int) {
		request := r.post(0, tape.Message{RPC: s.rpc, To: peer, Request: tape.None, Term: 1})
		r.add(tape.Event{Kind: tape.Deliver, Server: peer, N: request})
		reply := r.post(peer, tape.Message{RPC: s.rpc, To: 0, Request: request, Term: replyTerm})
		r.now += s.roundTrip
		r.add(tape.Event{Kind: tape.Deliver, Server: 0, N: reply})
	}

	r.change(0, tape.State{Term: 1, Role: s.role, Vote: tape.Unknown})
	if !s.emptyBefore {
		r.change(1, tape.State{Term: 1, Vote: tape.Unknown})
		exchange(1, 1)
	}
	for _, peer := range []int{1, 2} {
		r.change(peer, tape.State{Term: 3, Role: s.peerRole, Vote: tape.Unknown})
		exchange(peer, s.replyTerm)
	}

	r.now += time.Second
	r.post(0, tape.Message{RPC: s.rpc, To: 1, Request: tape.None, Term: 1})
	return hasWarning(Check(r.events, true, nil, Tolerable()...).Warnings, IgnoredTerm)
}

func TestOnlyAServerThatMustHaveLearnedAHigherTermIgnoresIt(t *testing.T) {
	for _, c := range []struct {
		name  string
		warns bool
		round staleRound
	}{
		{"a leader", true, staleRound{rpc: tape.AppendEntries, role: tape.Leader, replyTerm: 3}},
		{"a candidate", true, staleRound{rpc: tape.RequestVote, role: tape.Candidate, replyTerm: 3}},
		{"late replies", false, staleRound{rpc: tape.AppendEntries, role: tape.Leader, replyTerm: 3, roundTrip: 2 * maxRoundTrip}},
		{"refusals without a term", true, staleRound{rpc: tape.AppendEntries, role: tape.Leader}},
		{"all replies are empty", false, staleRound{rpc: tape.AppendEntries, role: tape.Leader, emptyBefore: true}},
		{"replies with an unreadable term", false, staleRound{rpc: tape.AppendEntries, role: tape.Leader, replyTerm: tape.Unknown}},
		{"followers ignore a vote request", false, staleRound{rpc: tape.RequestVote, role: tape.Candidate, peerRole: tape.Follower}},
		{"candidates ignore a vote request", true, staleRound{rpc: tape.RequestVote, role: tape.Candidate, peerRole: tape.Candidate}},
	} {
		t.Run(c.name, func(t *testing.T) {
			expect.Equal(t, "S1 gets the warning", c.round.warns(), c.warns)
		})
	}
}

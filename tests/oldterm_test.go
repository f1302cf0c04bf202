package tests

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"raftarium/raft"
	"raftarium/raft/core"
	referencenode "raftarium/tests/exercises/reference/node"
	"raftarium/tests/secondnode"
)

// The sender of an old request may lead the receiver's term when the reply arrives. So a reply with
// the current term must have nothing from a request of an earlier term, unless it names that term.
func TestReplyToAnOldTermEchoesNothingFromTheRequest(t *testing.T) {
	const current = 9
	rafts := map[string]func() raft.Machine{
		"core": core.New, "second": secondnode.Implementation().New, "reference": referencenode.Node().New,
	}
	for name, newNode := range rafts {
		t.Run(name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(1, 1))
			replies := 0
			for range 500 {
				node := newNode()
				var out raft.Effects
				node.Step(&raft.Start{
					ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming, State: raft.HardState{Term: current},
					Log: []raft.Entry{{Term: 1, Index: 1}, {Term: 2, Index: 2}, {Term: 2, Index: 3}}[:r.IntN(4)],
				}, &out)
				if name == "core" { // it ignores vote requests after a restart
					node.Step(&raft.TimerFired{Key: raft.TimerStickiness}, &out)
				}
				old := 1 + raft.Term(r.IntN(current-1))
				request, want := oldRequest(r, old, current)
				out.Reset()
				node.Step(&raft.Deliver{From: 2, Msg: request}, &out)
				for _, send := range out.Sends {
					replies++
					if !reflect.DeepEqual(send.Msg, want) {
						t.Fatalf("a server in term %d answers the stale %T%+v:\n got %+v\nwant %+v", current, request, request, send.Msg, want)
					}
				}
			}
			if replies < 100 {
				t.Errorf("got %d replies to 500 stale requests, want at least 100 to check", replies)
			}
		})
	}
}

// oldRequest returns a random request of the term old, and the only reply that a server in the
// term current may send. The reply is nil if the request has none.
func oldRequest(r *rand.Rand, old, current raft.Term) (request, reply raft.Message) {
	index, term := raft.Index(1+r.IntN(4)), 1+raft.Term(r.IntN(int(old)))
	switch r.IntN(5) {
	case 0:
		return &raft.AppendEntries{Term: old, PrevIndex: index, PrevTerm: term, Commit: index, Round: 1 + r.Uint64N(50)},
			&raft.AppendEntriesReply{Term: current}
	case 1:
		return &raft.InstallSnapshot{Term: old, LastIndex: index, LastTerm: term, Size: 9, Offset: r.Uint64N(9), Data: []byte("x")},
			&raft.InstallSnapshotReply{Term: current}
	case 2:
		return &raft.RequestVote{Term: old, LastIndex: index, LastTerm: term}, &raft.RequestVoteReply{Term: current}
	case 3:
		return &raft.PreVote{Term: old, LastIndex: index, LastTerm: term}, &raft.PreVoteReply{Term: current, Asked: old}
	}
	return &raft.TimeoutNow{Term: old}, nil
}

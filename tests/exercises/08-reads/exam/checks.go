package exam

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// refusesRead checks that non-leaders refuse reads as they do proposals.
func refusesRead(r *lab.T) {
	spy.ExpectRefusalLikeProposal(r.Code.Raft, &raft.Read{Handle: spy.Handle}, spy.Mismatch{
		Mistake: "a follower did not refuse a read",
		Got:     "Read",
		Rule:    "A follower may lack the latest writes, so only a leader may answer a read with Done. Any other server must answer NotLeader, as it does for a proposal.",
	})
}

// pendingRead returns a leader with up-to-date followers and a pending read, along with a reply that confirms it. The
// reply is nil if the leader didn't wait for one.
func pendingRead(r *lab.T, size raft.ID) (*spy.Probe, *raft.AppendEntriesReply) {
	p := spy.FreshOf(r.Code.Raft, size)
	sent := p.Elect()
	for follower := raft.ID(2); follower <= size; follower++ {
		p.Replicate(follower, 0, sent, spy.UpTo(1))
	}

	out := p.Step(&raft.Read{Handle: spy.Handle})
	out.Add(p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})) // a read may wait for the next heartbeat
	requests := spy.Sent[*raft.AppendEntries](out, 2)
	if len(requests) == 0 || out.Answer(spy.Handle) != nil {
		return p, nil
	}
	return p, spy.Reply(requests[len(requests)-1], 1)
}

// confirmsOnce checks that a duplicate reply counts once. With three servers, the first copy would already suffice.
func confirmsOnce(r *lab.T) {
	p, reply := pendingRead(r, 5)
	if reply == nil {
		return // the old-leader test shows the harm
	}
	out := p.Deliver(2, reply)
	out.Add(p.Deliver(2, reply))
	if out.Answered(spy.Handle, raft.Done) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader answered a read that only two of five servers had confirmed",
			Had:      "been the leader of 5 servers, with a pending read",
			Got:      "two replies from S2, and none from any other follower",
			Expected: "no answer yet",
			Found:    "the answer Done",
			Rule:     "The other three servers may have elected a new leader. So a leader must count each server only once per read, however often that server replies.",
		})
	}
}

// clonesReads checks that clones don't share confirmations. It needs a large cluster, because a short slice may have no
// spare capacity for two appends to share.
func clonesReads(r *lab.T) {
	const size = 9
	p, reply := pendingRead(r, size)
	if reply == nil {
		return
	}
	for id := raft.ID(2); id <= 5; id++ {
		got := fmt.Sprintf("a reply from S%d, while the clone got a reply from S%d", id, size)
		p.Fork("been the leader of 9 servers, with a pending read", got, &raft.Deliver{From: id, Msg: reply}, &raft.Deliver{From: size, Msg: reply})
	}
}

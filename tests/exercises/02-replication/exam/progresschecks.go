package exam

// These checks cover what a leader knows about its followers and sends to them.

import (
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// commitsNoOp checks that a leader commits without replies if, and only if, it is the sole server.
func commitsNoOp(r *lab.T) {
	for size := raft.ID(1); size <= 3; size++ {
		p := spy.FreshOf(r.Code.Raft, size)
		m := spy.Mismatch{
			Mistake: "a leader has the wrong commit index",
			Had:     fmt.Sprintf("an empty log, in a cluster of %d", size),
			Got:     "an election timeout and all the votes, but no other reply",
			Rule:    "Whenever a leader appends an entry, even its no-op, it must count the servers that have that entry. Its own copy is a majority only in a one-server cluster.",
		}
		expectCommit := func() {
			p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
			var want raft.Index
			if size == 1 {
				want = p.Status().Last()
			}
			m.Compare("", spy.Is("commit index", p.Status().Commit, want))
			p.ExpectApplied(m)
		}

		p.Elect()
		expectCommit()
		p.Step(spy.Commands(spy.Handle, spy.Handle+1))
		m.Got += ", and then two commands"
		expectCommit()
	}
}

// fillsRequests checks that each AppendEntries agrees with the leader's state. It has the leader build a multi-term log
// itself, so no follower code is needed.
func fillsRequests(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	for _, events := range [][]raft.Event{{spy.Commands(spy.Handle), heartbeatTimeout}, {heartbeatTimeout}, {spy.Commands(spy.Handle + 1), heartbeatTimeout}} {
		m := spy.Mismatch{Had: p.LogInWords(), Got: "the votes of a majority"}
		p.ExpectTrueRequests(m, p.Elect())

		for _, ev := range events {
			m = spy.Mismatch{Had: p.LogInWords() + ", as the leader", Got: describe.Event(ev)}
			p.ExpectTrueRequests(m, p.Step(ev))
		}
		p.Depose(3)
	}
}

// countsRepliesOnce checks that a duplicate reply doesn't advance matchIndex.
func countsRepliesOnce(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Replicate(2, 0, p.Elect(), spy.UpTo(1))
	p.Step(spy.Commands(spy.Handle))
	p.Deliver(2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat

	m := spy.Mismatch{
		Mistake: "a leader has the wrong commit index",
		Had:     "two entries, and S2's reply that acknowledges the first",
		Got:     "a second copy of that reply, with Index 1",
		Rule:    "A leader must raise a follower's matchIndex to the reply's Index, and no further.",
	}
	m.Compare("", spy.Is("commit index", p.Status().Commit, 1))
}

// keepsProgress checks that a late reply lowers neither matchIndex nor nextIndex. With five servers, the commit needs a
// second follower, which exposes a lowered matchIndex.
func keepsProgress(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	p.Replicate(2, 0, p.Elect(), spy.UpTo(1))
	sent := p.Step(spy.Commands(spy.Handle, spy.Handle+1))
	p.Replicate(2, 1, sent, spy.UpTo(3))

	m := spy.Mismatch{
		Mistake: "a leader lost track of a follower's progress after a late reply",
		Had:     "been leading a cluster of five, with three entries that S2 has acknowledged",
		Got:     "a late reply from S2 with Success true and Index 1",
		Rule:    "A reply with Success true raises matchIndex to its Index, and nextIndex to its Index plus 1. Replies can arrive out of order, so such a reply must never lower either number.",
	}
	p.Deliver(2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
	for _, request := range spy.Sent[*raft.AppendEntries](p.Step(heartbeatTimeout), 2) {
		m.Require(len(request.Entries) == 0, "a heartbeat to S2 without entries", fmt.Sprintf("the entries from index %d on", request.PrevIndex+1))
	}

	p.Replicate(3, 0, sent, spy.UpTo(3))
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	m.Got += ", and then S3's acknowledgement of all entries"
	m.Compare("", spy.Is("commit index", p.Status().Commit, 3))
	p.ExpectApplied(m)
}

// listsFollowers checks Status.Peers, which may be empty because only the visualizer and reports need it.
func listsFollowers(r *lab.T) {
	p, sent := leaderWithCommand(r)
	p.Replicate(2, 0, sent, spy.UpTo(2))
	peers := p.Status().Peers
	if len(peers) == 0 {
		return
	}

	m := spy.Mismatch{
		Mistake: "a leader did not report a follower's nextIndex and matchIndex correctly",
		Had:     "two entries, as the leader of three servers",
		Got:     "S2's acknowledgement of both entries",
		Rule:    "Each element of st.Peers must hold a follower's ID, its nextIndex in Next, and its matchIndex in Match.",
	}
	for _, peer := range peers {
		if peer.ID == 2 {
			m.Compare("an element for S2", spy.Is("Next", peer.Next, 3), spy.Is("Match", peer.Match, 2))
			return
		}
	}
	m.Require(false, "an element of st.Peers with the ID 2", "no such element")
}

// ignoresRepeatedRefusal checks that a duplicate refusal neither triggers a retry nor moves nextIndex.
func ignoresRepeatedRefusal(r *lab.T) {
	p, sent := leaderWithOldEntries(r)
	first := p.NextRequest(2, sent)
	if first == nil {
		return // other checks report this
	}
	refusal := spy.Reply(first, 2)
	second := p.NextRequest(2, p.Deliver(2, refusal))
	if refusal.Success || second == nil {
		return
	}

	m := spy.Mismatch{
		Mistake: "a leader did not ignore a late refusal",
		Had:     fmt.Sprintf("gone back from PrevIndex %d to PrevIndex %d for S2", first.PrevIndex, second.PrevIndex),
		Got:     fmt.Sprintf("a second copy of the refusal with Index %d", refusal.Index),
		Rule:    "A leader may lower nextIndex only if the refusal's Index equals the PrevIndex that the leader last sent to that follower. It must ignore every other refusal.",
	}
	out := p.Deliver(2, refusal)
	m.Require(len(spy.Sent[*raft.AppendEntries](out, 2)) == 0, "no reaction", "another AppendEntries to S2")
	if third := p.NextRequest(2, out); third != nil && len(third.Entries) > 0 {
		m.Compare("the next heartbeat", spy.Is("PrevIndex", third.PrevIndex, second.PrevIndex))
	}
}

// repairsAndCommits checks that a new leader can commit with a lagging follower.
func repairsAndCommits(r *lab.T) { spy.ExpectLeader(spy.WithoutSnapshot(r.Code.Raft), spy.Refusals) }

// matchStartsAtZero checks that each election resets matchIndex. Step 3 teaches this, but it only becomes observable
// once replies raise matchIndex.
func matchStartsAtZero(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	p.Replicate(2, 0, p.Elect(), spy.UpTo(1))
	p.Depose(3)
	sent := p.Elect()
	m := spy.Mismatch{
		Mistake: "a re-elected leader kept a matchIndex from its earlier term",
		Had:     "led five servers in term 1, in which S2 acknowledged entry 1",
		Got:     "the votes of a majority in term 3",
		Rule:    "Each time a server becomes leader, it must reset every matchIndex to 0 (step 3), because another leader may have replaced S2's entries in the meantime.",
	}
	for _, peer := range p.Status().Peers {
		if peer.ID == 2 {
			m.Compare("an element of st.Peers for S2", spy.Is("Match", peer.Match, 0))
		}
	}
	p.Replicate(4, 1, sent, spy.UpTo(2))
	m.Got += ", and an acknowledgement from S4 only"
	m.Compare("", spy.Is("commit index", p.Status().Commit, 0))
}

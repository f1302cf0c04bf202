package exam

// These checks cover the answers to reads.

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var heartbeatTimeout = &raft.TimerFired{Key: raft.TimerHeartbeat}

// idleLeader returns a leader that has replicated and committed its no-op and one command.
func idleLeader(r *lab.T, size raft.ID) *spy.Probe {
	p := spy.FreshOf(r.Code.Raft, size)
	sent := p.Elect()
	sent.Add(p.Step(spy.Commands(spy.Handle - 1)))
	for follower := raft.ID(2); follower <= size; follower++ {
		p.Replicate(follower, 0, sent, spy.UpTo(2))
	}
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	return p
}

// startRead gives an idle leader a read, and returns S2's reply to its next request, or nil if it sends none.
func startRead(p *spy.Probe, h raft.Handle) *raft.AppendEntriesReply {
	request := p.NextRequest(2, p.Step(&raft.Read{Handle: h}))
	if request == nil {
		return nil
	}
	return spy.Reply(request, p.Status().Last())
}

// answersRead checks that a leader answers a read once, with its commit index. It is valid from step 1 onwards, so it
// gives a short report if a later step blocks all reads.
func answersRead(r *lab.T) {
	m := spy.Mismatch{
		Mistake: "a leader did not answer a read exactly once with its commit index",
		Had:     "been the leader of 3 servers, with commit index 2",
		Got:     "a Read, and S2's reply to the next AppendEntries",
		Rule:    "A leader must answer a read once, with Done and its commit index. From step 2 on, it must first wait for replies from a majority. From step 4 on, a reply counts only if its Round is at least the read's number.",
	}
	p := idleLeader(r, 3)
	if reply := startRead(p, spy.Handle); reply != nil {
		p.Deliver(2, reply)
	}
	m.Compare("an Answer", spy.Is("Index", p.ExpectAnswers(m, spy.Handle, raft.Done).Index, 2))
}

// confirmsEachRead checks that two pending reads are each answered once, when three of four servers have confirmed
// them.
func confirmsEachRead(r *lab.T) {
	const first, second = spy.Handle, spy.Handle + 1
	m := spy.Mismatch{
		Mistake: "a leader did not answer each read exactly once, at the moment when a majority had confirmed it",
		Had:     "been the leader of 4 servers, with commit index 2",
		Rule:    "Once a majority has confirmed a read, the leader must answer it with Done and its commit index, and then remove it. The leader counts as one of that majority.",
	}
	p := idleLeader(r, 4)
	startRead(p, first)
	reply := startRead(p, second)
	if reply == nil {
		return // other tests catch missing heartbeats
	}

	for id := raft.ID(2); id <= 4; id++ {
		p.Deliver(id, reply)
		m.Got = fmt.Sprintf("two reads, and then a reply to its latest AppendEntries from each follower up to S%d", id)
		for _, h := range []raft.Handle{first, second} {
			if id == 2 {
				p.ExpectAnswers(m, h)
				continue
			}
			m.Compare("an Answer", spy.Is("Index", p.ExpectAnswers(m, h, raft.Done).Index, 2))
		}
	}
}

// readsAfterNoOp checks that committing the no-op is enough to allow reads.
func readsAfterNoOp(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Replicate(2, 0, p.Elect(), spy.UpTo(1))
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	if reply := startRead(p, spy.Handle); reply != nil {
		p.Deliver(2, reply)
	}
	p.ExpectAnswers(spy.Mismatch{
		Mistake: "a leader did not answer a read, although its no-op was committed",
		Had:     "been the leader of 3 servers, and had committed its no-op",
		Got:     "a Read, and S2's reply to the next AppendEntries",
		Rule:    "A leader must answer a confirmed read as soon as the entry at its commit index is from its current term.",
	}, spy.Handle, raft.Done)
}

// losesReadsOnce checks that each pending read is refused once, even if the leader steps down twice.
func losesReadsOnce(r *lab.T) {
	const first, second = spy.Handle, spy.Handle + 1
	p := idleLeader(r, 3)
	p.Step(&raft.Read{Handle: first})
	p.Step(&raft.Read{Handle: second})
	p.Depose(3)
	p.LeadBriefly()

	m := spy.Mismatch{
		Mistake: "a leader that stepped down did not answer each pending read exactly once with Lost",
		Had:     "won term 1, and had two pending reads",
		Got:     "a heartbeat from term 2, after which it won term 3 and stepped down again",
		Rule:    "A leader that steps down must answer each pending read with Lost, and then clear its list of reads.",
	}
	for _, h := range []raft.Handle{first, second} {
		want := raft.Lost
		if p.Total().Answered(h, raft.NotLeader) { // this also lets the client try again
			want = raft.NotLeader
		}
		p.ExpectAnswers(m, h, want)
	}
}

// numbersRounds checks that each read starts a new round, which earlier replies can't confirm.
func numbersRounds(r *lab.T) {
	p := idleLeader(r, 3)
	first := startRead(p, spy.Handle)
	second := startRead(p, spy.Handle+1)
	if first == nil || second == nil {
		return // other tests catch missing heartbeats
	}

	m := spy.Mismatch{
		Mistake: "a leader did not give two reads separate rounds",
		Had:     "been the leader of 3 servers",
		Got:     "two reads, one after the other",
		Rule:    "A leader must add 1 to its counter when a read arrives, and put the counter into the Round of each AppendEntries. A reply confirms only the reads whose number is less than or equal to the reply's Round.",
	}
	m.Require(second.Round > first.Round, "a higher Round in the AppendEntries after the second read", fmt.Sprintf("Round %d, and then Round %d", first.Round, second.Round))

	p.Deliver(2, first)
	m.Got += ", and S2's reply to the AppendEntries that was sent between the two reads"
	p.ExpectAnswers(m, spy.Handle, raft.Done)
	p.ExpectAnswers(m, spy.Handle+1)
}

// echoesRound checks that a follower echoes Round even if the consistency check fails.
func echoesRound(r *lab.T) {
	const round = 7
	for _, prevIndex := range []raft.Index{0, 3} {
		p := spy.Fresh(r.Code.Raft)
		out := p.DeliverAndWait(2, &raft.AppendEntries{Term: 1, PrevIndex: prevIndex, PrevTerm: raft.Term(min(prevIndex, 1)), Round: round})
		m := spy.Mismatch{
			Mistake: "a follower did not copy a request's Round into its reply",
			Had:     "an empty log",
			Got:     fmt.Sprintf("AppendEntries with PrevIndex %d and Round %d", prevIndex, round),
			Rule:    "A follower must copy Round into its reply, even if the consistency check fails.",
		}
		for _, reply := range spy.Sent[*raft.AppendEntriesReply](out, 2) {
			m.Compare("a reply", spy.Is("Round", reply.Round, round))
		}
	}
}

// readsInState checks that Clone and AppendState cover pending reads.
func readsInState(r *lab.T) {
	reply := startRead(idleLeader(r, 3), 1)
	if reply == nil {
		return // other tests catch missing heartbeats
	}
	twins := spy.NodeTwins{
		Begin: func() *spy.Probe { return idleLeader(r, 3) },
		Had:   "been the leader of 3 servers",
		One:   []raft.Event{&raft.Read{Handle: 1}, heartbeatTimeout},
		Other: []raft.Event{&raft.Read{Handle: 2}, heartbeatTimeout},
		Then:  []raft.Event{spy.From(2, reply)},
	}
	twins.Check()
}

// roundInState checks that Clone and AppendState cover the round counter.
func roundInState(r *lab.T) {
	reply := startRead(idleLeader(r, 3), 1)
	if reply == nil {
		return // other tests catch missing heartbeats
	}
	spy.NodeTwins{
		Begin: func() *spy.Probe { return idleLeader(r, 3) },
		Had:   "been the leader of 3 servers",
		One:   []raft.Event{&raft.Read{Handle: 1}, heartbeatTimeout, spy.From(2, reply)},
		Other: []raft.Event{heartbeatTimeout},
		Then:  []raft.Event{heartbeatTimeout},
	}.Check()
}

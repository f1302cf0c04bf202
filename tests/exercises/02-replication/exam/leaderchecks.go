package exam

// These checks test leaders.

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var (
	electionTimeout  = &raft.TimerFired{Key: raft.TimerElection}
	heartbeatTimeout = &raft.TimerFired{Key: raft.TimerHeartbeat}
)

// firstEntry checks that a new leader appends exactly one no-op.
func firstEntry(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Elect()
	m := spy.Mismatch{Had: "an empty log, as a candidate in term 1", Got: "the votes of a majority"}
	if !p.HasLog(1) {
		m.Mistake = "a new leader did not begin its term with one entry"
		m.Expected = "a log with one entry, of term 1"
		m.Found = p.LogInWords()
		m.Rule = "A new leader first appends an empty entry. Inspect reports the log in st.Log, without a dummy entry at the start."
		spy.Fail(m)
	}
	if e := p.Status().Log[0]; e.Index != 1 || e.Kind != raft.EntryNoOp {
		m.Mistake = "the first entry of a leader has a wrong field"
		m.Expected = fmt.Sprintf("Index 1 and the Kind %q", raft.EntryNoOp)
		m.Found = fmt.Sprintf("Index %d and the Kind %q", e.Index, e.Kind)
		m.Rule = "Each entry carries its own index, from 1 on. The empty entry has the Kind raft.EntryNoOp, so that the service skips it."
		spy.Fail(m)
	}
}

// acceptsCommands checks that a follower refuses proposals, while a leader appends and accepts each one.
func acceptsCommands(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Step(proposal(spy.Handle))
	p.ExpectAnswers(spy.Mismatch{
		Mistake: "a follower did not answer a command with one refusal",
		Had:     "the role of a follower",
		Got:     "Propose with one command",
		Rule:    "Only a leader adds entries. Every other server says so at once, so that the client can try another one.",
	}, spy.Handle, raft.NotLeader)

	p.Elect()
	first := raft.Proposal{Handle: spy.Handle + 1, Data: []byte("first")}
	second := raft.Proposal{Handle: spy.Handle + 2, Data: []byte("second")}
	out := p.Step(&raft.Propose{Proposals: []raft.Proposal{first, second}})
	m := spy.Mismatch{Had: "its empty entry at index 1, as the leader of term 1", Got: "Propose with two commands"}
	for i, command := range []raft.Proposal{first, second} {
		index := raft.Index(i + 2)
		entry := p.Status().Entry(index)
		answer := out.Answer(command.Handle)
		switch {
		case entry == nil:
			m.Mistake = "a leader did not append a command"
			m.Expected = "a log with the terms 1 1 1"
			m.Found = p.LogInWords()
			m.Rule = "A leader appends one entry for each proposal, in their order."
		case entry.Index != index || entry.Term != 1 || entry.Kind != raft.EntryCommand || !slices.Equal(entry.Data, command.Data):
			m.Mistake = "the entry of a command has a wrong field"
			m.Expected = fmt.Sprintf("Index %d, Term 1, the Kind %q and the Data %q", index, raft.EntryCommand, command.Data)
			m.Found = fmt.Sprintf("Index %d, Term %d, the Kind %q and the Data %q", entry.Index, entry.Term, entry.Kind, entry.Data)
			m.Rule = "An entry has its own index, the leader's term, and the data of its proposal."
		case !out.Answered(command.Handle, raft.Accepted):
			m.Mistake = "a leader did not accept a command"
			m.Expected = "an Answer for each proposal, with its Handle and the Outcome Accepted"
			m.Found = out.Outcome(command.Handle)
			m.Rule = "A leader answers at once, so that the service knows for which entry it must wait."
		case answer.Index != index || answer.Term != 1:
			m.Mistake = "a leader named the wrong entry in its answer"
			m.Expected = fmt.Sprintf("Accepted with Index %d and Term 1", index)
			m.Found = fmt.Sprintf("Accepted with Index %d and Term %d", answer.Index, answer.Term)
			m.Rule = "The answer has the index and the term of the new entry."
		default:
			m.Mistake = "a leader gave a command several answers"
			m.Rule = "A leader answers each proposal once, when it appends its entry."
			p.ExpectAnswers(m, command.Handle, raft.Accepted)
			continue
		}
		spy.Fail(m)
	}
}

// appliesAlone checks that a single server applies each entry once, in order. It fires a few heartbeats, because a
// server may defer applying its entries.
func appliesAlone(r *lab.T) {
	p := spy.Alone(r.Code.Raft)
	out := p.Step(electionTimeout)
	out.Add(p.Step(proposal(spy.Handle)))
	for range 3 {
		out.Add(p.Step(heartbeatTimeout))
	}

	m := spy.Mismatch{Had: "no other server in its cluster", Got: "an election timeout, and Propose with one command"}
	if commit := p.Status().Commit; commit != 2 {
		m.Mistake = "a single server did not commit its entries"
		m.Expected = "the commit index 2"
		m.Found = fmt.Sprintf("the commit index %d", commit)
		m.Rule = "Its own copy is a majority of one, so a leader counts the copies whenever it appends. Inspect reports the commit index in st.Commit."
		if len(out.Saves) > 0 { // a later exercise is rerunning this check
			m.Got += ", and Saved for each save"
			m.Rule = "Its own copy is a majority of one. From step 6 of exercise 3 on, a leader counts the copies again after each Saved."
		}
		spy.Fail(m)
	}

	var applied []raft.Index
	for _, a := range out.Applies {
		for _, e := range a.Entries {
			applied = append(applied, e.Index)
		}
	}
	if !slices.Equal(applied, []raft.Index{1, 2}) {
		m.Mistake = "a server did not apply each committed entry once"
		m.Expected = "the indices [1 2] in Applies"
		m.Found = fmt.Sprintf("the indices %v", applied)
		m.Rule = "A server passes each committed entry to its service once and in order, even the empty entry."
		spy.Fail(m)
	}
}

// leaderWithCommand returns a term 1 leader with two entries, and the messages it has sent.
func leaderWithCommand(r *lab.T) (*spy.Probe, *spy.Effects) {
	p := spy.Fresh(r.Code.Raft)
	sent := p.Elect()
	sent.Add(p.Step(proposal(spy.Handle)))
	return p, sent
}

// sendsEntries checks that a leader sends its whole log to an empty follower.
func sendsEntries(r *lab.T) {
	p, sent := leaderWithCommand(r)
	m := spy.Mismatch{Had: "two entries, as the leader of term 1", Got: "timeouts of its heartbeat timer, and the replies of S2"}
	hasSentAll := p.Replicate(2, 0, sent, spy.UpTo(2))
	if !hasSentAll {
		m.Mistake = "a leader did not send its entries"
		m.Expected = "AppendEntries with the entries 1 and 2"
		m.Found = "no messages that bring S2 both entries"
		m.Rule = "A leader sends each follower the entries from its nextIndex on. At first, nextIndex is the index of the leader's empty entry."
		spy.Fail(m)
	}
}

func countsCopies(r *lab.T) {
	p, sent := leaderWithCommand(r)
	if commit := p.Status().Commit; commit > 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader committed an entry that only it has",
			Had:      "two entries, as the leader of three servers",
			Got:      "no reply",
			Expected: "the commit index 0",
			Found:    fmt.Sprintf("the commit index %d", commit),
			Rule:     "An entry is committed only when a majority of the servers has it.",
		})
	}

	hasCommitted := func(*spy.Effects, raft.Index) bool { return p.Status().Commit == 2 }
	if !p.Replicate(2, 0, sent, hasCommitted) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not commit entries that a majority has",
			Had:      "two entries, as the leader of three servers",
			Got:      "a reply of S2 with Success true and Index 2",
			Expected: "the commit index 2",
			Found:    fmt.Sprintf("the commit index %d", p.Status().Commit),
			Rule:     "A leader takes matchIndex from the Index of a reply, and then counts the copies again. Its own copy counts too.",
		})
	}
}

// countsLongerLogs checks that acknowledging an entry also counts for earlier ones. With five servers, a commit needs
// two followers, which acknowledge different indices here.
func countsLongerLogs(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	hasFirst := p.Replicate(3, 0, p.Elect(), spy.UpTo(1))
	hasSecond := p.Replicate(2, 0, p.Step(proposal(spy.Handle)), spy.UpTo(2))
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	if commit := p.Status().Commit; hasFirst && hasSecond && commit != 1 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not commit exactly the entries that a majority has",
			Had:      "two entries, as the leader of five servers",
			Got:      "replies with Success: from S3 with Index 1, and from S2 with Index 2",
			Expected: "the commit index 1",
			Found:    fmt.Sprintf("the commit index %d", commit),
			Rule:     "Three servers have entry 1, and only two have entry 2. A server counts for each index up to its matchIndex.",
		})
	}
}

// sendsProgress checks that heartbeats carry the commit index and omit acknowledged entries.
func sendsProgress(r *lab.T) {
	p, sent := leaderWithCommand(r)
	p.Replicate(2, 0, sent, spy.UpTo(2))
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	if p.Status().Commit != 2 {
		return // countsCopies checks that a leader of three commits after one follower's acknowledgement, and no sooner.
	}

	m := spy.Mismatch{Had: "two committed entries, which S2 has acknowledged", Got: "TimerFired for TimerHeartbeat"}
	for _, request := range spy.Sent[*raft.AppendEntries](p.Step(heartbeatTimeout), 2) {
		switch {
		case request.Commit != 2:
			m.Mistake = "a leader did not send its commit index"
			m.Expected = "AppendEntries with Commit 2"
			m.Found = fmt.Sprintf("Commit %d", request.Commit)
			m.Rule = "A follower learns only from the field Commit which entries it may apply."
			spy.Fail(m)
		case len(request.Entries) > 0:
			m.Mistake = "a leader sent acknowledged entries again"
			m.Expected = "AppendEntries without entries"
			m.Found = fmt.Sprintf("the entries from index %d on", request.PrevIndex+1)
			m.Rule = "After a reply with Success, a leader raises nextIndex to the Index of that reply plus 1."
			spy.Fail(m)
		}
	}
}

// onlyLeadersCount checks that a deposed leader commits nothing on a late acknowledgement.
func onlyLeadersCount(r *lab.T) {
	p, _ := leaderWithCommand(r)
	p.Depose(3)
	p.Deliver(2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	if commit := p.Status().Commit; commit > 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower counted copies",
			Had:      "led term 1 with two entries, and then become a follower in term 2",
			Got:      "a late AppendEntriesReply of S2, with Success true and Index 2",
			Expected: "the commit index 0",
			Found:    fmt.Sprintf("the commit index %d", commit),
			Rule:     "A reply can arrive after its receiver has stepped down, and the new leader may have changed the logs since. So only a leader handles an AppendEntriesReply.",
		})
	}
}

// onlyLeadersRetry checks that a leader deposed by a refusal doesn't retry. A stale-term refusal has Index 0, which
// leaderWithCommand could mistake for a reply to its latest attempt.
func onlyLeadersRetry(r *lab.T) {
	for _, begin := range []func(*lab.T) (*spy.Probe, *spy.Effects){leaderWithOldEntries, leaderWithCommand} {
		p, _ := begin(r)
		term := p.Status().Term
		m := spy.Mismatch{
			Mistake: "a former leader sent entries",
			Had:     fmt.Sprintf("won term %d", term),
			Got:     fmt.Sprintf("a refusal from S2, with the newer term %d", term+1),
			Rule:    "The newer term deposes it, and S2 would take the sender for the leader of that term. So only a leader handles an AppendEntriesReply.",
		}
		p.PanicRule = m.Rule
		out := p.Deliver(2, &raft.AppendEntriesReply{Term: term + 1})
		m.Require(len(spy.Sent[*raft.AppendEntries](out, 2)) == 0, "a follower that sends nothing", "another AppendEntries to S2")
	}
}

// clonesProgress gives a leader and its clone different commands and replies. Later steps add more state that
// these events change, and the check covers that too.
func clonesProgress(r *lab.T) {
	const had = "been leading 3 servers"
	p := spy.Fresh(r.Code.Raft)
	sent := p.Elect()
	for i := range raft.Handle(3) {
		other := &raft.Propose{Proposals: []raft.Proposal{{Handle: spy.Handle - 1, Data: []byte("other")}}}
		sent.Add(p.Fork(had, "a command, while the clone got another one", proposal(spy.Handle+i), other))
	}

	for _, request := range spy.Sent[*raft.AppendEntries](sent, 2) {
		reply := &raft.Deliver{From: 2, Msg: spy.Reply(request, p.Status().Last())}
		p.Fork(had, "a reply of S2 with Success", reply, heartbeatTimeout)
	}
}

// leaderWithOldEntries returns a new leader with three entries from term 1, and the messages it has sent. It wrote the
// entries itself, so no follower code is needed.
func leaderWithOldEntries(r *lab.T) (*spy.Probe, *spy.Effects) {
	p, _ := leaderWithCommand(r)
	p.Step(proposal(spy.Handle + 1))
	p.Depose(3)
	return p, p.Elect()
}

// backsUp checks that a leader retries from earlier entries until a short log is repaired.
func backsUp(r *lab.T) {
	p, sent := leaderWithOldEntries(r)
	if !repairsFollower(p, sent, 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not repair a short log",
			Had:      p.LogInWords() + ", as a new leader",
			Got:      "a refusal from S2 for each PrevIndex above 1, because S2 has only entry 1",
			Expected: "an AppendEntries with PrevIndex 1, and then all later entries",
			Found:    "no messages that bring S2 all entries",
			Rule:     "After a refusal, the leader lowers nextIndex and tries again.",
		})
	}
}

// afterRepair makes check first require a leader that can repair and commit a log. Otherwise a leader that does nothing
// would pass any check that only forbids something.
func afterRepair(check func(*lab.T)) func(*lab.T) {
	return func(r *lab.T) {
		p, sent := leaderWithOldEntries(r)
		p.Replicate(2, 1, sent, func(*spy.Effects, raft.Index) bool { return p.Status().Commit == 4 })
		m := spy.Mismatch{
			Mistake: "a leader did not commit its log, so the check of this step cannot begin",
			Had:     "got two commands as the leader of term 1, and then won term 3",
			Got:     "the replies of S2, which has only entry 1",
			Rule:    "A leader repairs the log of a follower. When a majority has its no-op, it commits that entry and all before it.",
		}
		m.Compare("", spy.Is("the commit index", p.Status().Commit, 4))
		check(r)
	}
}

// lateRefusals checks that duplicate refusals don't prevent a repair. It repeats the first refusal more often than the
// leader has entries.
func lateRefusals(r *lab.T) {
	p, sent := leaderWithOldEntries(r)
	sent.Add(p.Step(heartbeatTimeout))
	requests := spy.Sent[*raft.AppendEntries](sent, 2)
	if len(requests) == 0 {
		return // other checks report this
	}

	const copies = 8
	refusal := spy.Reply(requests[0], 1)
	if refusal.Success {
		return // the leader starts so far back that S2 has nothing to refuse
	}
	p.Situation = fmt.Sprintf("as a new leader with 4 entries, while the network delivers the same refusal %d times", copies)
	p.PanicRule = "A leader goes back only if a refusal answers its latest attempt, so that nextIndex never falls below 1."
	retries := new(spy.Effects)
	for range copies {
		retries.Add(p.Deliver(2, refusal))
	}
	if !repairsFollower(p, retries, 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "repeated refusals kept a leader from repairing a log",
			Had:      p.LogInWords() + ", as a new leader",
			Got:      fmt.Sprintf("the same refusal from S2, %d times", copies),
			Expected: "an AppendEntries with PrevIndex 1, and then all later entries",
			Found:    "no messages that bring S2 all entries",
			Rule:     "A leader ignores a refusal that does not answer its latest attempt, and keeps nextIndex above matchIndex.",
		})
	}
}

// stopsAtStart checks that nextIndex stays above 0. It delivers a refusal with Index 0 while the leader is trying
// PrevIndex 0. Followers send such refusals for late messages from the leader's earlier term.
func stopsAtStart(r *lab.T) {
	p, sent := leaderWithOldEntries(r)
	p.Replicate(2, 0, sent, func(out *spy.Effects, _ raft.Index) bool {
		return slices.ContainsFunc(spy.Sent[*raft.AppendEntries](out, 2), func(m *raft.AppendEntries) bool { return m.PrevIndex == 0 })
	})

	const rule = "A follower also refuses a late message from the leader's earlier term, and that refusal has the Index 0. So nextIndex never goes below matchIndex plus 1."
	p.Situation = "as a leader that has gone back to PrevIndex 0 for S2"
	p.PanicRule = rule
	if !repairsFollower(p, p.Deliver(2, &raft.AppendEntriesReply{Term: p.Status().Term}), 0) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not repair an empty log",
			Had:      "gone back to PrevIndex 0 for S2",
			Got:      "a refusal from S2 with the Index 0",
			Expected: "an AppendEntries with PrevIndex 0, and all entries",
			Found:    "no messages that bring S2 all entries",
			Rule:     rule,
		})
	}
}

// keepsPendingProposals checks that a proposal still gets Lost after earlier entries were applied.
func keepsPendingProposals(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	sent := p.Elect()
	p.Step(proposal(spy.Handle))
	requests := spy.Sent[*raft.AppendEntries](sent, 2)
	if len(requests) == 0 {
		return // the leader is waiting for its heartbeat timer
	}

	p.Deliver(2, spy.Reply(requests[0], 0))
	if out := p.Depose(3); !out.Answered(spy.Handle, raft.Lost) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader forgot a proposal that it had not applied",
			Had:      "accepted a proposal at index 2, of which no follower has a copy",
			Got:      "the reply of S2 to its first message, and then a heartbeat of the next term",
			Expected: "the answer Lost",
			Found:    out.Outcome(spy.Handle),
			Rule:     "A leader removes a proposal from its list only when it applies the index of that proposal.",
		})
	}
}

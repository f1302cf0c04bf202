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
	m.Mistake = "a new leader did not begin its term with exactly one entry"
	m.Rule = "A new leader must first append an empty entry, the no-op. Inspect must report the log in st.Log, without a dummy entry at the start."
	m.Require(p.HasLog(1), "a log with one entry, of term 1", p.LogInWords())

	if e := p.Status().Log[0]; e.Index != 1 || e.Kind != raft.EntryNoOp {
		m.Mistake = "a leader's first entry has the wrong Index or Kind"
		m.Expected = fmt.Sprintf("Index 1 and Kind %q", raft.EntryNoOp)
		m.Found = fmt.Sprintf("Index %d and Kind %q", e.Index, e.Kind)
		m.Rule = "Each entry must carry its own index, starting at 1. The no-op must have the Kind raft.EntryNoOp, so that the service skips it."
		spy.Fail(m)
	}
}

// acceptsCommands checks that a follower refuses proposals, while a leader appends and accepts each one.
func acceptsCommands(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Step(spy.Commands(spy.Handle))
	p.ExpectAnswers(spy.Mismatch{
		Mistake: "a follower did not answer a command with exactly one NotLeader",
		Had:     "the role of a follower",
		Got:     "Propose with one command",
		Rule:    "Only a leader may add entries. Any other server must answer NotLeader at once, so that the client can try a different server.",
	}, spy.Handle, raft.NotLeader)

	p.Elect()
	first := raft.Proposal{Handle: spy.Handle + 1, Data: []byte("first")}
	second := raft.Proposal{Handle: spy.Handle + 2, Data: []byte("second")}
	out := p.Step(&raft.Propose{Proposals: []raft.Proposal{first, second}})
	m := spy.Mismatch{Had: "only its no-op at index 1, as the leader of term 1", Got: "Propose with two commands"}
	for i, command := range []raft.Proposal{first, second} {
		index := raft.Index(i + 2)
		entry := p.Status().Entry(index)
		answer := out.Answer(command.Handle)
		switch {
		case entry == nil:
			m.Mistake = "a leader did not append a command"
			m.Expected = "a log with the terms 1 1 1"
			m.Found = p.LogInWords()
			m.Rule = "A leader must append one entry for each proposal, in order."
		case entry.Index != index || entry.Term != 1 || entry.Kind != raft.EntryCommand || !slices.Equal(entry.Data, command.Data):
			m.Mistake = "a command's entry has a wrong field"
			m.Expected = fmt.Sprintf("Index %d, Term 1, Kind %q and Data %q", index, raft.EntryCommand, command.Data)
			m.Found = fmt.Sprintf("Index %d, Term %d, Kind %q and Data %q", entry.Index, entry.Term, entry.Kind, entry.Data)
			m.Rule = "An entry must carry its own index, the leader's term, the Kind raft.EntryCommand and the proposal's data."
		case !out.Answered(command.Handle, raft.Accepted):
			m.Mistake = "a leader did not accept a command"
			m.Expected = "an Answer for each proposal, with its Handle and the Outcome Accepted"
			m.Found = out.Outcome(command.Handle)
			m.Rule = "A leader must answer Accepted at once, so that the service knows which entry to wait for."
		case answer.Index != index || answer.Term != 1:
			m.Mistake = "a leader put the wrong index or term in its answer"
			m.Expected = fmt.Sprintf("Accepted with Index %d and Term 1", index)
			m.Found = fmt.Sprintf("Accepted with Index %d and Term %d", answer.Index, answer.Term)
			m.Rule = "The answer must carry the new entry's index and term."
		default:
			m.Mistake = "a leader gave a command several answers"
			m.Rule = "A leader must answer Accepted exactly once for each proposal, when it appends the entry."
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
	out.Add(p.Step(spy.Commands(spy.Handle)))
	for range 3 {
		out.Add(p.Step(heartbeatTimeout))
	}

	m := spy.Mismatch{Had: "no other server in its cluster", Got: "an election timeout, and Propose with one command"}
	if commit := p.Status().Commit; commit != 2 {
		m.Mistake = "a single server did not commit its entries"
		m.Expected = "commit index 2"
		m.Found = fmt.Sprintf("commit index %d", commit)
		m.Rule = "A single server's own copy is a majority, so a leader must count the copies of an entry as soon as it appends that entry. Inspect must report the commit index in st.Commit."
		if len(out.Saves) > 0 { // a later exercise is rerunning this check
			m.Got += ", and Saved for each save"
			m.Rule = "A single server's own copy is a majority. From step 6 of exercise 3 on, a leader must count the copies again after each Saved."
		}
		spy.Fail(m)
	}

	var applied []raft.Index
	for _, a := range out.Applies {
		for _, e := range a.Entries {
			applied = append(applied, e.Index)
		}
	}
	m.Mistake = "a server did not apply each committed entry exactly once, in order"
	m.Rule = "A server must pass each committed entry to its service exactly once and in order, including the no-op."
	m.Require(slices.Equal(applied, []raft.Index{1, 2}), "indices [1 2] in Applies", fmt.Sprintf("indices %v", applied))
}

// leaderWithCommand returns a term 1 leader with two entries, and the messages it has sent.
func leaderWithCommand(r *lab.T) (*spy.Probe, *spy.Effects) {
	p := spy.Fresh(r.Code.Raft)
	sent := p.Elect()
	sent.Add(p.Step(spy.Commands(spy.Handle)))
	return p, sent
}

// sendsEntries checks that a leader sends its whole log to an empty follower.
func sendsEntries(r *lab.T) {
	p, sent := leaderWithCommand(r)
	m := spy.Mismatch{Had: "two entries, as the leader of term 1", Got: "TimerFired for TimerHeartbeat several times, and S2's replies"}
	hasSentAll := p.Replicate(2, 0, sent, spy.UpTo(2))
	m.Mistake = "a leader did not send its entries"
	m.Rule = "A leader must send each follower the entries from that follower's nextIndex on. At first, nextIndex is the index of the leader's no-op."
	m.Require(hasSentAll, "AppendEntries with entries 1 and 2", "that S2 never got both entries")
}

func countsCopies(r *lab.T) {
	p, sent := leaderWithCommand(r)
	m := spy.Mismatch{
		Mistake: "a leader committed an entry that no other server has",
		Had:     "two entries, as the leader of three servers",
		Got:     "no reply",
		Rule:    "A leader may commit an entry only when a majority of the servers has it.",
	}
	m.Compare("", spy.Is("commit index", p.Status().Commit, 0))

	hasCommitted := func(*spy.Effects, raft.Index) bool { return p.Status().Commit == 2 }
	committed := p.Replicate(2, 0, sent, hasCommitted)
	m.Mistake = "a leader did not commit entries that a majority has"
	m.Got = "a reply from S2 with Success true and Index 2"
	m.Rule = "After a reply with Success true, a leader must raise matchIndex to the reply's Index. It must then count again how many servers have each entry, including itself."
	m.Require(committed, "commit index 2", fmt.Sprintf("commit index %d", p.Status().Commit))
}

// countsLongerLogs checks that acknowledging an entry also counts for earlier ones. With five servers, a commit needs
// two followers, which acknowledge different indices here.
func countsLongerLogs(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	hasFirst := p.Replicate(3, 0, p.Elect(), spy.UpTo(1))
	hasSecond := p.Replicate(2, 0, p.Step(spy.Commands(spy.Handle)), spy.UpTo(2))
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	if commit := p.Status().Commit; hasFirst && hasSecond && commit != 1 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader has the wrong commit index",
			Had:      "two entries, as the leader of five servers",
			Got:      "replies with Success: from S3 with Index 1, and from S2 with Index 2",
			Expected: "commit index 1",
			Found:    fmt.Sprintf("commit index %d", commit),
			Rule:     "Three servers have entry 1, but only two have entry 2. A follower has every entry up to its matchIndex, so the leader must count that follower for each of those entries.",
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
		m.Mistake = "a leader did not send its commit index"
		m.Rule = "A leader must put its commit index in the Commit field, because that is how followers learn which entries they may apply."
		m.Compare("AppendEntries", spy.Is("Commit", request.Commit, 2))

		m.Mistake = "a leader sent acknowledged entries again"
		m.Rule = "After a reply with Success true, a leader must raise nextIndex to the reply's Index plus 1."
		m.Require(len(request.Entries) == 0, "AppendEntries without entries", fmt.Sprintf("the entries from index %d on", request.PrevIndex+1))
	}
}

// onlyLeadersCount checks that a deposed leader commits nothing on a late acknowledgement.
func onlyLeadersCount(r *lab.T) {
	p, _ := leaderWithCommand(r)
	p.Depose(3)
	p.Deliver(2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	m := spy.Mismatch{
		Mistake: "a former leader committed entries because of a late reply",
		Had:     "led term 1 with two entries, and then become a follower in term 2",
		Got:     "a late AppendEntriesReply from S2, with Success true and Index 2",
		Rule:    "Only a leader may count an acknowledgement as a copy. A reply can arrive after the leader has stepped down, and a new leader may have changed the logs by then.",
	}
	m.Compare("", spy.Is("commit index", p.Status().Commit, 0))
}

// onlyLeadersRetry checks that a leader deposed by a refusal doesn't retry. A stale-term refusal has Index 0, which
// leaderWithCommand could mistake for a reply to its latest attempt.
func onlyLeadersRetry(r *lab.T) {
	for _, begin := range []func(*lab.T) (*spy.Probe, *spy.Effects){leaderWithOldEntries, leaderWithCommand} {
		p, _ := begin(r)
		term := p.Status().Term
		m := spy.Mismatch{
			Mistake: "a former leader sent an AppendEntries",
			Had:     fmt.Sprintf("won term %d", term),
			Got:     fmt.Sprintf("a refusal from S2, with the newer Term %d", term+1),
			Rule:    "A leader that sees a newer term must step down, and only a leader may retry after a refusal. Otherwise S2 would mistake the sender for the leader of the newer term.",
		}
		p.PanicRule = m.Rule
		out := p.Deliver(2, &raft.AppendEntriesReply{Term: term + 1})
		m.Require(len(spy.Sent[*raft.AppendEntries](out, 2)) == 0, "a follower that sends nothing", "another AppendEntries to S2")
	}
}

// clonesProgress gives a leader and its clone different commands and replies. Later steps add more state that
// these events change, and the check covers that too.
func clonesProgress(r *lab.T) {
	const had = "been leading a cluster of three"
	p := spy.Fresh(r.Code.Raft)
	sent := p.Elect()
	for i := range raft.Handle(3) {
		other := &raft.Propose{Proposals: []raft.Proposal{{Handle: spy.Handle - 1, Data: []byte("other")}}}
		sent.Add(p.Fork(had, "a command, while the clone got a different command", spy.Commands(spy.Handle+i), other))
	}

	for _, request := range spy.Sent[*raft.AppendEntries](sent, 2) {
		reply := &raft.Deliver{From: 2, Msg: spy.Reply(request, p.Status().Last())}
		p.Fork(had, "a reply from S2 with Success", reply, heartbeatTimeout)
	}
}

// leaderWithOldEntries returns a new leader with three entries from term 1, and the messages it has sent. It wrote the
// entries itself, so no follower code is needed.
func leaderWithOldEntries(r *lab.T) (*spy.Probe, *spy.Effects) {
	p, _ := leaderWithCommand(r)
	p.Step(spy.Commands(spy.Handle + 1))
	p.Depose(3)
	return p, p.Elect()
}

// backsUp checks that a leader retries from earlier entries until a short log is repaired.
func backsUp(r *lab.T) {
	p, sent := leaderWithOldEntries(r)
	if !repairsFollower(p, sent, 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not repair a follower's short log",
			Had:      p.LogInWords() + ", and had just become leader",
			Got:      "a refusal from S2 for each PrevIndex above 1, because S2 has only entry 1",
			Expected: "an AppendEntries with PrevIndex 1, and then all later entries",
			Found:    "that S2 never got all the entries",
			Rule:     "After a refusal, a leader must lower nextIndex and try again.",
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
			Mistake: "this step's check could not begin, because a leader did not commit its log",
			Had:     "accepted two commands as the leader of term 1, and later won term 3",
			Got:     "replies from S2, which has only entry 1",
			Rule:    "A leader must repair its follower's log. Once the leader learns that a majority has stored its no-op, it must commit that entry and all earlier ones.",
		}
		m.Compare("", spy.Is("commit index", p.Status().Commit, 4))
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
	p.Situation = fmt.Sprintf("as a new leader with 4 entries, while the network delivered the same refusal %d times", copies)
	p.PanicRule = "A leader may lower nextIndex only if the refusal's Index equals the PrevIndex that it last sent to that follower. nextIndex must never fall below 1."
	retries := new(spy.Effects)
	for range copies {
		retries.Add(p.Deliver(2, refusal))
	}
	if !repairsFollower(p, retries, 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "repeated refusals kept a leader from repairing a log",
			Had:      p.LogInWords() + ", and had just become leader",
			Got:      fmt.Sprintf("the same refusal from S2, %d times", copies),
			Expected: "an AppendEntries with PrevIndex 1, and then all later entries",
			Found:    "that S2 never got all the entries",
			Rule:     "A leader must ignore a refusal unless the refusal's Index equals the PrevIndex that it last sent to that follower. The leader must also keep nextIndex above matchIndex.",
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

	const rule = "A leader must never lower nextIndex below matchIndex plus 1. Even a refusal with Index 0 can arrive: a follower sends it in reply to a late message from the leader's earlier term."
	p.Situation = "as a leader that has gone back to PrevIndex 0 for S2"
	p.PanicRule = rule
	if !repairsFollower(p, p.Deliver(2, &raft.AppendEntriesReply{Term: p.Status().Term}), 0) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not repair a follower's empty log",
			Had:      "gone back to PrevIndex 0 for S2",
			Got:      "a refusal from S2 with Index 0",
			Expected: "an AppendEntries with PrevIndex 0, and all entries",
			Found:    "that S2 never got all the entries",
			Rule:     rule,
		})
	}
}

// keepsPendingProposals checks that a proposal still gets Lost after earlier entries were applied.
func keepsPendingProposals(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	sent := p.Elect()
	p.Step(spy.Commands(spy.Handle))
	requests := spy.Sent[*raft.AppendEntries](sent, 2)
	if len(requests) == 0 {
		return // the leader is waiting for its heartbeat timer
	}

	p.Deliver(2, spy.Reply(requests[0], 0))
	m := spy.Mismatch{
		Mistake: "a leader stepped down without answering Lost for a proposal that it had not applied",
		Had:     "accepted a proposal at index 2, which no follower has",
		Got:     "S2's reply to its first message, and then a heartbeat from the next term",
		Rule:    "A leader must keep a proposal in its list until it applies that proposal's own entry. If it steps down first, it must answer Lost.",
	}
	p.Depose(3).ExpectOutcome(m, spy.Handle, raft.Lost)
}

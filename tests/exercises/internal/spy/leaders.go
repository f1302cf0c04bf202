package spy

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// Commands returns a Propose with one command for each handle.
func Commands(handles ...raft.Handle) *raft.Propose {
	propose := new(raft.Propose)
	for _, h := range handles {
		propose.Proposals = append(propose.Proposals, raft.Proposal{Handle: h, Data: []byte("command")})
	}
	return propose
}

// From returns an event that delivers m from sender.
func From(sender raft.ID, m raft.Message) *raft.Deliver { return &raft.Deliver{From: sender, Msg: m} }

// ExpectLeader elects origin's follower and checks that it can commit a command with a peer that is four entries
// behind. It requires the [Refusals] lesson.
func ExpectLeader(origin Origin, taught Lesson) {
	const noOp, command = 7, 8 // the new entries' indexes
	m := Mismatch{Had: origin.describe(), Got: "the votes of a majority, and Propose with one command"}
	p := origin.Begin()
	p.Situation = "with " + m.Had

	p.ExpectTrueRequests(m, p.Elect())
	p.ExpectTrueRequests(m, p.Step(Commands(Handle)))
	m.Mistake = "a leader did not append its new entries to its log correctly"
	m.Rule = "A new leader must append its no-op after its last entry, and then one entry for each command. Its answer must carry the index and term of the command's entry."
	st := p.Status()
	want := []raft.Entry{
		{Index: noOp, Term: st.Term, Kind: raft.EntryNoOp},
		{Index: command, Term: st.Term, Kind: raft.EntryCommand, Data: []byte("command")},
	}
	end := st.Log[max(len(st.Log)-len(want), 0):]
	m.Require(slices.EqualFunc(end, want, equalEntries), "a log that ends with "+describe.Entries(want), describe.Entries(st.Log))
	answer := p.ExpectAnswers(m, Handle, raft.Accepted)
	m.Compare("an Answer", Is("Index", answer.Index, command), Is("Term", answer.Term, p.Status().Term))

	// Drop the messages sent so far, because handling repeated refusals is only taught in a later step.
	m.Got = "the votes of a majority, a command, and replies from S2, whose log ends at index 2"
	hasCommitted := p.Replicate(2, 2, new(Effects), func(out *Effects, _ raft.Index) bool {
		p.ExpectTrueRequests(m, out)
		return p.Status().Commit == command
	})
	m.Mistake = "a leader did not commit its entries when it had to repair a follower's log first"
	m.Rule = "After a refusal, a leader must try an earlier index. It must commit an entry from its own term once it learns that a majority has stored that entry."
	m.Require(hasCommitted, fmt.Sprintf("commit index %d", command), fmt.Sprintf("commit index %d", p.Status().Commit))

	p.ExpectApplied(m)
	if taught >= Saving {
		p.ExpectSavedLog(m)
	}
}

package exam

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var electionTimeout = &raft.TimerFired{Key: raft.TimerElection}

// savesOwnAndGrantedVote checks that both kinds of vote are saved, with saves numbered from 1.
func savesOwnAndGrantedVote(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	own := p.Step(electionTimeout)
	expectSaved(own, raft.HardState{Term: 1, Vote: 1}, spy.Mismatch{Had: "just started as S1, a follower in term 0", Got: "TimerFired for TimerElection"})

	granted := p.Deliver(2, &raft.RequestVote{Term: 2})
	m := spy.Mismatch{Had: "become a candidate in term 1", Got: "a RequestVote with Term 2 from S2"}
	expectSaved(granted, raft.HardState{Term: 2, Vote: 2}, m)

	for i, s := range slices.Concat(own.Saves, granted.Saves) {
		m.Mistake = "a server gave a Save the wrong number"
		m.Rule = "After each Start, a server must number its saves 1, 2, 3 and so on."
		m.Compare("", spy.Is("Seq", s.Seq, raft.SaveSeq(i+1)))
	}
}

// expectSaved checks that the last Save in out has the wanted term and vote.
func expectSaved(out *spy.Effects, want raft.HardState, m spy.Mismatch) {
	m.Found = "no Save"
	if n := len(out.Saves); n > 0 {
		got := out.Saves[n-1].State
		if got == want {
			return
		}
		m.Found = fmt.Sprintf("a Save with Term %d and Vote %d", got.Term, got.Vote)
	}
	m.Mistake = "a server did not save its vote"
	m.Expected = fmt.Sprintf("a Save with Term %d and Vote %d", want.Term, want.Vote)
	m.Rule = "A server must save its term and its vote whenever it votes. If a crash made it forget the vote, it could vote again in the same term."
	spy.Fail(m)
}

// voteWaits checks that a server's own vote and its granted votes wait for the disk.
func voteWaits(r *lab.T) {
	const rule = "The server can crash before a Save is durable. So a message must wait: set its After to the number of the latest Save, including any Save from the same call to Step."
	expectNoEarlyWin(r, rule)

	p := spy.Fresh(r.Code.Raft)
	p.StepWithoutDisk(electionTimeout)
	out := p.StepWithoutDisk(&raft.Deliver{From: 2, Msg: &raft.RequestVote{Term: 2}})
	out.Sends = slices.DeleteFunc(out.Sends, p.Waits)
	if out.Granted(2) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server granted its vote before that vote was durable",
			Had:      "become a candidate in term 1",
			Got:      "a RequestVote with Term 2 from S2",
			Expected: "a reply that waits for the Save",
			Found:    "a reply that is sent at once",
			Rule:     rule,
		})
	}
}

// savesLog checks that a follower saves appends and truncations.
func savesLog(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	var disk []raft.Term
	for _, c := range []struct {
		got     string
		from    raft.ID
		request *raft.AppendEntries
		want    []raft.Term
	}{
		{"entries 1 to 3 of term 1", 2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)}, []raft.Term{1, 1, 1}},
		{"entry 4 of term 1", 2, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1, Entries: spy.Log(1, 1, 1, 1)[3:]}, []raft.Term{1, 1, 1, 1}},
		{"entry 2 of term 2", 3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: spy.Log(1, 2)[1:]}, []raft.Term{1, 2}},
	} {
		m := spy.Mismatch{Had: p.LogInWords(), Got: "AppendEntries with " + c.got}
		for _, s := range p.Deliver(c.from, c.request).Saves {
			disk = applySave(disk, s)
		}
		m.Mistake = "a follower did not save a change to its log correctly"
		m.Rule = "A server must save every change to its log. In the Save, From is the first index that changed, and Entries is the log from that index on."
		m.Require(slices.Equal(disk, c.want), fmt.Sprintf("the terms %v on its disk", c.want), fmt.Sprintf("the terms %v on its disk", disk))
	}
}

// applySave returns the on-disk log's terms after s.
func applySave(disk []raft.Term, s raft.Save) []raft.Term {
	if s.From == 0 {
		return disk
	}
	disk = disk[:min(s.From-1, raft.Index(len(disk)))]
	for _, e := range s.Entries {
		disk = append(disk, e.Term)
	}
	return disk
}

// restoresLog checks that a confirmed write survives a whole-cluster crash.
func restoresLog(r *lab.T) {
	r.Timeout(1)
	r.Ask(1, waitLimit, "put", "x paid")
	index := r.See().Clients[0].Last.Index
	leader := r.Leader()
	r.DoAll("crash all", "restart all")

	hasWrite := func(id raft.ID) bool { return r.Server(id).Raft.Last() >= index }
	if !slices.ContainsFunc(r.Others(), hasWrite) {
		r.AtEntry(leader, index).Fatalf(`a confirmed write was lost. S%d committed entry %d, and C1 heard "done". Then all servers crashed and restarted, and now no log has that entry`, leader, index)
	}
}

// appliesWhenDurable checks that a single server doesn't apply an unsaved command.
func appliesWhenDurable(r *lab.T) {
	p := spy.Alone(r.Code.Raft)
	lastSave := raft.SaveSeq(len(p.Step(electionTimeout).Saves))
	out := p.StepWithoutDisk(spy.Commands(spy.Handle))

	isCommand := func(e raft.Entry) bool { return e.Kind == raft.EntryCommand }
	for _, a := range out.Applies {
		if a.After <= lastSave && slices.ContainsFunc(a.Entries, isCommand) {
			spy.Fail(spy.Mismatch{
				Mistake:  "a leader applied a command that was not yet on any disk",
				Had:      "been leading a one-server cluster",
				Got:      "Propose with one command, and no Saved yet",
				Expected: "nothing in Applies",
				Found:    "the command in Applies",
				Rule:     `A leader may count its own copy only after Saved reports that it is durable. Otherwise the client hears "done" for a write that a crash can still erase.`,
			})
		}
	}
}

// leadsWhenDurable checks that a single server wins only once its current vote is durable, even if its timer outpaces
// its disk.
func leadsWhenDurable(r *lab.T) {
	p := spy.Alone(r.Code.Raft)
	expectCandidate := func(got string) {
		if st := p.Status(); st.Role == raft.Leader {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server won before its own vote was durable",
				Had:      "no other server in its cluster",
				Got:      got,
				Expected: "a candidate",
				Found:    fmt.Sprintf("the leader of term %d", st.Term),
				Rule:     "A server must not win until Saved reports that its own vote is durable. If it crashed now, it could lead the same term again, and write different entries with the same index and term.",
			})
		}
	}

	first := p.StepWithoutDisk(electionTimeout)
	expectCandidate("TimerFired for TimerElection, and no Saved yet")
	if len(first.Saves) == 0 || !p.Runs(raft.TimerElection) {
		return
	}
	p.StepWithoutDisk(electionTimeout)
	p.StepWithoutDisk(&raft.Saved{Seq: first.Saves[0].Seq})
	if p.Status().Term > 1 {
		expectCandidate("TimerFired for TimerElection twice, and then Saved only for its vote in term 1")
	}
}

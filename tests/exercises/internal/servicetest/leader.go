package servicetest

import (
	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// fakeLeader stands in for the Raft leader beneath a server. It accepts every proposal immediately, but leaves applying
// entries and answering reads to the test.
type fakeLeader struct {
	*spy.Service
	term     raft.Term
	last     raft.Index    // last log index
	proposed []raft.Entry  // one entry per proposal
	handles  []raft.Handle // parallel to proposed
	reads    []raft.Read
}

func (l *fakeLeader) step(ev kv.ServerEvent) {
	const maxProposals = 1000 // other tests catch a server that never stops proposing
	out := l.Step(ev)
	l.reads = append(l.reads, out.Reads...)
	for _, p := range out.Proposals {
		if len(l.proposed) == maxProposals {
			return
		}
		l.last++
		l.proposed = append(l.proposed, raft.Entry{Index: l.last, Term: l.term, Kind: raft.EntryCommand, Data: p.Data})
		l.handles = append(l.handles, p.Handle)
		l.step(&kv.Answered{Answer: raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: l.last, Term: l.term}})
	}
}

func (l *fakeLeader) request(command kv.Command, attempt uint32) {
	l.step(&kv.ServerDeliver{Req: &kv.Request{Command: command, Try: attempt}})
}

// apply passes the entries, if any, to the server in one event.
func (l *fakeLeader) apply(entries ...raft.Entry) {
	if len(entries) > 0 {
		l.step(&kv.Applied{Entries: entries})
	}
}

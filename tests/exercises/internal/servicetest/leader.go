package servicetest

import (
	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// leader plays the Raft leader below a server. It accepts each proposal at once, whenever the server makes it, and
// leaves it to the test to apply the entries and to answer the reads.
type leader struct {
	*spy.Service
	term     raft.Term
	last     raft.Index    // the end of the log
	proposed []raft.Entry  // the entries of the server's proposals
	handles  []raft.Handle // of those proposals
	reads    []raft.Read
}

func (l *leader) step(ev kv.ServerEvent) {
	const maxProposals = 1000 // other tests report a server that never stops proposing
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

func (l *leader) request(command kv.Command, try uint32) {
	l.step(&kv.ServerDeliver{Req: &kv.Request{Command: command, Try: try}})
}

// apply passes entries to the server in one event, if there are any.
func (l *leader) apply(entries ...raft.Entry) {
	if len(entries) > 0 {
		l.step(&kv.Applied{Entries: entries})
	}
}

package lab

import (
	"bytes"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// ledger records the proposals of the services until the nodes have answered them.
type ledger struct {
	open []proposal
	last [script.MaxServers + 1]raft.Index // the last applied index of each server
}

// proposal is a command that a service passed to a node.
type proposal struct {
	server raft.ID
	handle raft.Handle
	// accepted reports that the node accepted the proposal, at index in term. taken is the term of
	// another entry that was applied at that index, 0 if there was none.
	accepted    bool
	index       raft.Index
	term, taken raft.Term
	data        []byte
	// other reports that a different command was applied at that index, before the proposal was
	// accepted or in the same term.
	other bool
}

// overdue returns an error if a node has not answered a proposal that it should have answered by now.
func (l *ledger) overdue() error {
	for i := range l.open {
		switch p := &l.open[i]; {
		case !p.accepted:
			return fmt.Errorf("%v has not answered a command that it was handed: each proposal gets an Answer at once, Accepted or NotLeader", p.server)
		case p.other:
			err := fmt.Errorf("%v had accepted a command at index %d in term %d, but what it has applied there is not that command: Accepted tells the index of the command's own entry", p.server, p.index, p.term)
			return AtEntry(p.server, p.index, err)
		case p.taken != 0:
			err := fmt.Errorf("%v had accepted a command at index %d in term %d, and has applied an entry of term %d there instead, but has never answered Lost: a proposal that loses its place gets a second Answer", p.server, p.index, p.term, p.taken)
			return AtEntry(p.server, p.index, err)
		}
	}
	return nil
}

// record updates the ledger with a step of a service.
func (l *ledger) record(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects) error {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		// A crash removes the open proposals of the server.
		l.last[id] = 0
		l.strike(func(p *proposal) bool { return p.server == id })
	case *kv.Answered:
		l.answered(id, &ev.Answer)
	case *kv.Applied:
		for i := range ev.Entries {
			l.applied(id, &ev.Entries[i])
		}
	}
	for _, p := range out.Proposals {
		l.open = append(l.open, proposal{server: id, handle: p.Handle, data: p.Data})
	}
	return nil
}

func (l *ledger) strike(which func(*proposal) bool) {
	l.open = slices.DeleteFunc(l.open, func(p proposal) bool { return which(&p) })
}

func (l *ledger) answered(id raft.ID, a *raft.Answer) {
	if a.Outcome != raft.Accepted {
		l.strike(func(p *proposal) bool { return p.server == id && p.handle == a.Handle })
		return
	}
	for i := range l.open {
		if p := &l.open[i]; p.server == id && p.handle == a.Handle {
			p.accepted, p.index, p.term, p.other = true, a.Index, a.Term, a.Index <= l.last[id]
		}
	}
}

func (l *ledger) applied(id raft.ID, e *raft.Entry) {
	l.last[id] = e.Index
	l.strike(func(p *proposal) bool {
		return p.server == id && p.accepted && p.index == e.Index && p.term == e.Term && bytes.Equal(p.data, e.Data)
	})
	for i := range l.open {
		if p := &l.open[i]; p.server == id && p.accepted && p.index == e.Index {
			p.taken, p.other = e.Term, p.term == e.Term
		}
	}
}

package lab

import (
	"bytes"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// ledger tracks the services' pending proposals, to check that the nodes answer them.
type ledger struct {
	pending     []proposal
	lastApplied [script.MaxServers + 1]raft.Index // indexed by server ID
}

// proposal is a command that a service passed to a node.
type proposal struct {
	server raft.ID
	handle raft.Handle
	// accepted is set once the node accepts the proposal, at index in term. replacedByTerm is the term of a different
	// entry applied at that index, or 0.
	accepted             bool
	index                raft.Index
	term, replacedByTerm raft.Term
	data                 []byte
	// wrongIndex is set if index had already been applied when the proposal was accepted, or turned out to hold a
	// different command from the same term.
	wrongIndex bool
}

// overdue returns an error if a proposal's answer is overdue or gave the wrong index.
func (l *ledger) overdue() error {
	for i := range l.pending {
		switch p := &l.pending[i]; {
		case !p.accepted:
			return fmt.Errorf("%v never answered a proposal. A server must give each proposal an Answer at once: Accepted or NotLeader", p.server)
		case p.wrongIndex:
			err := fmt.Errorf("%v answered Accepted with Index %d and Term %d, but applied something else at that index. Accepted must carry the index of the command's own entry", p.server, p.index, p.term)
			return AtEntry(p.server, p.index, err)
		case p.replacedByTerm != 0:
			err := fmt.Errorf("%v accepted a command at index %d in term %d, and then applied an entry from term %d there instead, but never answered Lost. A proposal whose entry is replaced must get Lost as a second Answer", p.server, p.index, p.term, p.replacedByTerm)
			return AtEntry(p.server, p.index, err)
		}
	}
	return nil
}

// record updates the ledger after a service's step.
func (l *ledger) record(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects) error {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		// Pending proposals don't survive a crash.
		l.lastApplied[id] = 0
		l.remove(func(p *proposal) bool { return p.server == id })
	case *kv.Answered:
		l.answered(id, &ev.Answer)
	case *kv.Applied:
		for i := range ev.Entries {
			l.applied(id, &ev.Entries[i])
		}
	}
	for _, p := range out.Proposals {
		l.pending = append(l.pending, proposal{server: id, handle: p.Handle, data: p.Data})
	}
	return nil
}

func (l *ledger) remove(which func(*proposal) bool) {
	l.pending = slices.DeleteFunc(l.pending, func(p proposal) bool { return which(&p) })
}

func (l *ledger) answered(id raft.ID, a *raft.Answer) {
	if a.Outcome != raft.Accepted {
		l.remove(func(p *proposal) bool { return p.server == id && p.handle == a.Handle })
		return
	}
	for i := range l.pending {
		if p := &l.pending[i]; p.server == id && p.handle == a.Handle {
			p.accepted, p.index, p.term, p.wrongIndex = true, a.Index, a.Term, a.Index <= l.lastApplied[id]
		}
	}
}

func (l *ledger) applied(id raft.ID, e *raft.Entry) {
	l.lastApplied[id] = e.Index
	l.remove(func(p *proposal) bool {
		return p.server == id && p.accepted && p.index == e.Index && p.term == e.Term && bytes.Equal(p.data, e.Data)
	})
	for i := range l.pending {
		if p := &l.pending[i]; p.server == id && p.accepted && p.index == e.Index {
			p.replacedByTerm, p.wrongIndex = e.Term, p.term == e.Term
		}
	}
}

package check

import (
	"raftarium/internal/words"
	"raftarium/raft"
)

// A node must honour the contract in package raft, or the other checkers can't track its log:
//
//   - Saves are numbered consecutively from 1 after each start.
//   - A Save leaves no gap in the log, and doesn't replace entries covered by the snapshot. Each entry carries its
//     correct index.
//   - Within a term, a leader accepts proposals at increasing indexes.
//
// Example: a Save from index 8 is a violation if the log ends at index 5.
//
// Not detected here: a node that panics or modifies a sent message. The simulation reports those.

// checkSaveNumber checks that a server numbers its Saves consecutively.
func checkSaveNumber(f *findings, s *server, seq raft.SaveSeq) {
	if seq != s.lastSeq+1 {
		f.fail(Contract, s.id, "%v asked for save %d after save %d, but saves must be numbered 1, 2, 3 and so on", s.id, seq, s.lastSeq)
	}
}

// checkFrom validates save.From against the requested log and returns it, or 0 if it's invalid.
func checkFrom(f *findings, s *server, save *raft.Save) int {
	switch log := &s.requested; {
	case save.From == 0:
		if len(save.Entries) > 0 {
			f.fail(Contract, s.id, "%v asked to save %s from index 0, but Save.From must be the first entry's index",
				s.id, words.Plural(len(save.Entries), "entry", "entries"))
		}
	case save.From > raft.Index(log.len())+1:
		f.fail(Contract, s.id, "%v asked to save entries from index %d on, but its log ends at index %d",
			s.id, save.From, log.len())
	case save.From <= raft.Index(log.base):
		f.fail(Contract, s.id, "%v asked to save entries from index %d on, but its snapshot covers the log up to index %d",
			s.id, save.From, log.base)
	default:
		return int(save.From)
	}
	return 0
}

//go:noinline
func failMisplacedEntry(f *findings, id raft.ID, says raft.Index, at int) {
	f.fail(Contract, id, "%v asked to save an entry with Index %d at position %d in its log", id, says, at)
}

// lastProposal is the last proposal that a server has accepted since it started.
type lastProposal struct {
	term  raft.Term
	index raft.Index
}

// check checks and records the next proposal that server id accepts.
func (last *lastProposal) check(f *findings, id raft.ID, a *raft.Answer) {
	reusesIndex := a.Term == last.term && a.Index <= last.index
	if reusesIndex || a.Term < last.term {
		f.fail(Contract, id, "%v accepted a proposal at index %d of term %d after one at index %d of term %d, but each proposal needs a later term, or a higher index in the same term",
			id, a.Index, a.Term, last.index, last.term)
	}
	*last = lastProposal{term: a.Term, index: a.Index}
}

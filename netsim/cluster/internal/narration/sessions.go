package narration

import (
	"raftarium/kv"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/raft"
)

// The session table of a service remembers the last request of each client, so that a retry takes no effect
// again. This file narrates the duplicates that the table detects, and the end of a session.

// sessionDetails has the facts of a note about a session that only the wording needs.
type sessionDetails struct {
	id    raft.Index
	owner kv.ClientID // of a session that ends
	// client and seq name the request in the note's entry.
	client kv.ClientID
	seq    uint64
}

// sessionEndNote narrates that an entry ends or evicts a session.
func sessionEndNote(w World, s Server, p *kv.Performed) Note {
	note := Note{Kind: NoteClient, Says: saysSessionEvicted, Server: s.ID, Index: p.Index, Named: clientSet(p.Client, p.EndedOf)}
	note.session = sessionDetails{id: p.Ended, owner: p.EndedOf, client: p.Client}
	serversMayDiffer := anyRuleOff(w, rulename.ExpireThroughLog, rulename.RegisterThroughLog)
	switch {
	case p.Kind == kv.Expire:
		note.Says = saysSessionEnded
		note.Named = clientSet(p.EndedOf)
	case !serversMayDiffer:
		note.Because = becauseLeastRecentlyUsed
	}
	return note
}

// skippedNote narrates that the session table skips an entry.
func skippedNote(w World, s Server, p *kv.Performed, gaveUp bool) Note {
	note := Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Client: p.Client, Seq: p.Seq}
	note.skippedIndex = p.Index

	// The table skips every request that is not newer than the last one of its client. That proves an earlier
	// execution only if the client goes on to its next request after such an execution, and never without one.
	first := w.FirstEntry(p.Client, p.Seq)
	mayHaveMovedOn := gaveUp || anyRuleOff(w, rulename.OneSequenceNumber, rulename.AnswerAfterCommit, rulename.CheckAppliedEntry)
	if first == p.Index || mayHaveMovedOn { // the operation may have had no effect
		note.Because = becauseNotNewer
	} else {
		note.Index = first
		note.result = firstResult(w, p.Client, p.Seq, p.Kind, first)
	}
	return note
}

// opResult is the result of an executed operation, as far as a sentence needs it.
type opResult uint8

const (
	resultApplied     opResult = iota // it is no compare-and-swap
	resultSwapped                     // a compare-and-swap has succeeded
	resultNotSwapped                  // it has failed
	resultUnknownSwap                 // the run no longer remembers its result
)

func resultOfSwap(swapped bool) opResult {
	if swapped {
		return resultSwapped
	}
	return resultNotSwapped
}

// firstResult returns the result of the first execution of an operation. entry is 0 if it is unknown.
func firstResult(w World, c kv.ClientID, seq uint64, kind kv.Kind, entry raft.Index) opResult {
	if kind != kv.CompareAndSwap {
		return resultApplied
	}
	if swapped, known := w.Swapped(c, seq, entry); known {
		return resultOfSwap(swapped)
	}
	return resultUnknownSwap
}

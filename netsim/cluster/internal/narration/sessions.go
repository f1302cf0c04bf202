package narration

import (
	"raftarium/internal/rulename"
	"raftarium/kv"
	"raftarium/raft"
)

// A service's session table remembers each client's last request, so that retries aren't executed twice. This file
// narrates the duplicates that it catches, and sessions ending.

// sessionDetails holds the extra facts needed to word a note about a session.
type sessionDetails struct {
	id    raft.Index
	owner kv.ClientID // the client whose session is ending
	// client and seq identify the request in the note's entry.
	client kv.ClientID
	seq    uint64
}

// sessionEndNote describes an entry that ends or evicts a session.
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

// skippedNote describes an entry that the session table skips.
func skippedNote(w World, s Server, p *kv.Performed, gaveUp bool) Note {
	note := Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Client: p.Client, Seq: p.Seq}
	note.skippedIndex = p.Index

	// The table skips any request that isn't newer than its client's last one. That implies an earlier execution only
	// if the client never moves on until its current request has been executed.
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

// opResult summarises an executed operation's result for the wording.
type opResult uint8

const (
	resultApplied     opResult = iota // anything other than a compare-and-swap
	resultSwapped                     // the compare-and-swap succeeded
	resultNotSwapped                  // the compare-and-swap failed
	resultUnknownSwap                 // the run no longer remembers its result
)

func swapResult(swapped bool) opResult {
	if swapped {
		return resultSwapped
	}
	return resultNotSwapped
}

// firstResult returns the result of an operation's first execution. entry is its log index, or 0 if unknown.
func firstResult(w World, c kv.ClientID, seq uint64, kind kv.Kind, entry raft.Index) opResult {
	if kind != kv.CompareAndSwap {
		return resultApplied
	}
	if swapped, known := w.Swapped(c, seq, entry); known {
		return swapResult(swapped)
	}
	return resultUnknownSwap
}

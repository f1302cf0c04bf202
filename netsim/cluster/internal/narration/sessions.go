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

// Performed narrates a suppressed duplicate or the end of a session. gaveUp means that the client
// has given up some operation.
func (n *Narrator) Performed(s Server, p *kv.Performed, gaveUp bool) {
	if p.Ended != 0 {
		n.noteSessionEnd(s, p)
	}
	if p.Expired {
		note := Note{Kind: NoteClient, Says: saysSessionMissing, Server: s.ID, Index: p.Index, Named: clientSet(p.Client)}
		note.session = sessionDetails{client: p.Client, seq: p.Seq}
		n.add(note)
	}
	if p.Duplicate {
		n.noteSkipped(s, p, gaveUp)
	}
}

// noteSessionEnd narrates that an entry ends or evicts a session.
func (n *Narrator) noteSessionEnd(s Server, p *kv.Performed) {
	note := Note{Kind: NoteClient, Says: saysSessionEvicted, Server: s.ID, Index: p.Index, Named: clientSet(p.Client, p.EndedOf)}
	note.session = sessionDetails{id: p.Ended, owner: p.EndedOf, client: p.Client}
	serversMayDiffer := n.isRuleOff(rulename.ExpireThroughLog) || n.isRuleOff(rulename.RegisterThroughLog) || n.run.SeededBug
	switch {
	case p.Kind == kv.Expire:
		note.Says = saysSessionEnded
		note.Named = clientSet(p.EndedOf)
	case !serversMayDiffer:
		note.Because = becauseLeastRecentlyUsed
	}
	n.add(note)
}

// noteSkipped narrates that the session table skips an entry.
func (n *Narrator) noteSkipped(s Server, p *kv.Performed, gaveUp bool) {
	note := Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Client: p.Client, Seq: p.Seq}
	note.skippedIndex = p.Index

	// The table skips every request that is not newer than the last one of its client. That proves an earlier
	// execution only if the client goes on to its next request after such an execution, and never without one.
	first := n.w.FirstEntry(p.Client, p.Seq)
	mayHaveMovedOn := gaveUp || n.isRuleOff(rulename.OneSequenceNumber) || n.isRuleOff(rulename.AnswerAfterCommit) || n.isRuleOff(rulename.CheckAppliedEntry)
	if first == p.Index || mayHaveMovedOn { // the operation may have had no effect
		note.Because = becauseNotNewer
	} else {
		note.Index = first
		note.result = n.firstResult(p.Client, p.Seq, p.Kind, first)
	}
	n.add(note)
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
func (n *Narrator) firstResult(c kv.ClientID, seq uint64, kind kv.Kind, entry raft.Index) opResult {
	if kind != kv.CompareAndSwap {
		return resultApplied
	}
	if swapped, known := n.w.Swapped(c, seq, entry); known {
		return resultOfSwap(swapped)
	}
	return resultUnknownSwap
}

// FromSession narrates a repeated request that gets its reply from the session table.
func (n *Narrator) FromSession(s Server, r *kv.Reply) {
	note := Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Index: r.Index, Client: r.Client, Seq: r.Seq}
	note.role = s.Status.Role
	if request, ok := n.received(s).(*kv.Request); ok {
		note.result = n.firstResult(r.Client, r.Seq, request.Op.Kind, r.Index)
		if request.Try > 1 {
			note.Because = BecauseRetry
		}
	}
	n.add(note)
}

// Expiry narrates a failed proposal to end a session. Performed narrates a successful
// one.
func (n *Narrator) Expiry(s Server, a *raft.Answer) {
	switch a.Outcome {
	case raft.Accepted:
	case raft.Lost:
		n.add(Note{Says: saysExpiryLost, Server: s.ID})
	default:
		note := Note{Says: saysExpiryRefused, Server: s.ID}
		note.outcome = a.Outcome
		n.add(note)
	}
}

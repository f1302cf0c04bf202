package story

import (
	"slices"

	"raftarium/netsim"
)

// This file defines the operation and entry watchers. Within one event, lines appear in the order of the calls here:
// faults, the client's steps, proposals, and finally the entries' progress.

// operationWatcher explains an operation. It tracks one entry per proposal, so a retry can add a second entry, and a
// read may have none.
type operationWatcher struct {
	op      *operation
	entries []*entry
	servers serverStates
}

// newOperationWatcher returns the watcher for a subject with a client. The subject may also select one entry.
func newOperationWatcher(about Subject) watcher {
	op := &operation{client: about.Client, seq: about.Seq}
	if about.Index != 0 {
		return &entryWatcher{op: op}
	}
	return &operationWatcher{op: op}
}

func (w *operationWatcher) over() bool {
	return w.op.answered && !slices.ContainsFunc(w.entries, func(e *entry) bool { return !e.over })
}

func (w *operationWatcher) observe(t *Teller, r *netsim.Record) {
	if w.op.waits() {
		w.servers.tellFaultsAndLeaders(t, r)
	}
	w.op.observe(t, r, withAttempts)
	for _, p := range w.servers.newProposals(&t.view, w.op) {
		w.entries = append(w.entries, tellProposal(t, r, p.leader, p.entry))
	}

	for _, e := range w.entries {
		if len(w.entries) > 1 {
			e.showLabel()
		}
		if !e.over {
			e.observe(t, r)
		}
	}
	w.servers.remember(&t.view)
}

// entryWatcher explains one entry. It follows the client's attempts until the entry is proposed. After that it follows
// the entry, and reports only how the operation ends.
type entryWatcher struct {
	entry *entry     // nil before the proposal
	op    *operation // never nil: see noOperation
	// entryExpected means that the entry is known to appear, so keep waiting even after the client has its result. A
	// delayed request can create such a late entry.
	entryExpected bool
	retries       retries
	servers       serverStates
}

// noOperation returns a silent placeholder for an entry that no client is waiting for, such as a no-op.
func noOperation() *operation { return &operation{answered: true} }

func (w *entryWatcher) over() bool {
	if w.entry == nil {
		return w.op.answered && !w.entryExpected
	}
	return w.op.answered && w.entry.over
}

func (w *entryWatcher) observe(t *Teller, r *netsim.Record) {
	if w.entry == nil {
		w.observeUntilProposal(t, r)
	} else {
		w.observeAfterProposal(t, r)
	}
	if w.entry != nil { // including the event that proposed it
		w.observeEntry(t, r)
	}
	w.servers.remember(&t.view)
}

func (w *entryWatcher) observeUntilProposal(t *Teller, r *netsim.Record) {
	if w.op.waits() {
		w.servers.tellFaultsAndLeaders(t, r)
	}
	w.op.observe(t, r, withAttempts)
	if s, e := t.about.entryIn(&t.view); e != nil {
		w.retries.firstAttempt = attemptOf(r)
		w.entry = tellProposal(t, r, s.ID, *e)
	}
}

func (w *entryWatcher) observeAfterProposal(t *Teller, r *netsim.Record) {
	if w.entry.fate.isOpen() { // neither committed nor lost
		w.servers.tellFaultsAndLeaders(t, r)
	}
	w.op.observe(t, r, withoutAttempts)

	// Another entry for the same operation matters only if its leader lacks ours.
	for _, p := range w.servers.newProposals(&t.view, w.op) {
		if w.entry.mayBeReplacedBy(p.leader) {
			w.retries.tellProposal(t, r, w.op.client, p.leader, p.entry)
		}
	}
}

func (w *entryWatcher) observeEntry(t *Teller, r *netsim.Record) {
	if !w.entry.over {
		w.entry.observe(t, r)
	}
	if w.entry.fate.lost && !w.op.invoked {
		w.op = noOperation() // the scenario preloaded this entry, so no reply will come
	}
	w.retries.tellCommits(t, r)
}

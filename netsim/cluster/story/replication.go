package story

import (
	"slices"

	"raftarium/netsim"
)

// This file has the watchers for an operation and for an entry. A Teller calls observe after each event, until
// over reports true. Within an event, the lines have the order of the calls here: faults, the client's steps,
// proposals, and then the progress of the entries.

// operationWatcher makes the story of an operation. It has one entry for each request that a leader proposes,
// so a retry can add a second one, and a read may have none.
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
	w.op.observe(t, r, withTries)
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

// entryWatcher makes the story of one entry. Before the proposal, it follows the tries of the client. Afterwards
// it follows the entry, and tells only how the operation ends.
type entryWatcher struct {
	entry *entry     // nil before the proposal
	op    *operation // never nil: see noOperation
	// expected means that the entry is known to appear, so the story waits for it even after the client's
	// answer. A request that the network has delayed can cause such an entry.
	expected bool
	retries  retries
	servers  serverStates
}

// noOperation returns the operation of an entry for which no client waits, such as a no-op. It adds no lines.
func noOperation() *operation { return &operation{answered: true} }

func (w *entryWatcher) over() bool {
	if w.entry == nil {
		return w.op.answered && !w.expected
	}
	return w.op.answered && w.entry.over
}

func (w *entryWatcher) observe(t *Teller, r *netsim.Record) {
	if w.entry == nil {
		w.observeUntilProposal(t, r)
	} else {
		w.observeAfterProposal(t, r)
	}
	if w.entry != nil { // also in the event of the proposal
		w.observeEntry(t, r)
	}
	w.servers.remember(&t.view)
}

func (w *entryWatcher) observeUntilProposal(t *Teller, r *netsim.Record) {
	if w.op.waits() {
		w.servers.tellFaultsAndLeaders(t, r)
	}
	w.op.observe(t, r, withTries)
	if s, e := t.about.entryIn(&t.view); e != nil {
		w.retries.firstTry = tryOf(r)
		w.entry = tellProposal(t, r, s.ID, *e)
	}
}

func (w *entryWatcher) observeAfterProposal(t *Teller, r *netsim.Record) {
	if w.entry.fate.isOpen() { // neither committed nor lost
		w.servers.tellFaultsAndLeaders(t, r)
	}
	w.op.observe(t, r, withoutTries)

	// A further entry of the operation matters only if its leader lacks the entry of this story.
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
		w.op = noOperation() // the entry comes from the given logs of the scenario, so no answer will come
	}
	w.retries.tellCommits(t, r)
}

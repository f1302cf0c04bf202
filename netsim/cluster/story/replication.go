package story

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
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
	op    *operation // nil if no client waits for the entry, as for a no-op
	// expected means that a search has seen the entry. A late request can cause it even after the answer.
	expected bool
	retries  retries
	servers  serverStates
}

func (w *entryWatcher) over() bool {
	operationIsOver := w.op == nil || w.op.answered
	if w.entry == nil {
		return operationIsOver && !w.expected
	}
	return operationIsOver && w.entry.over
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
	if w.op != nil {
		if w.op.waits() {
			w.servers.tellFaultsAndLeaders(t, r)
		}
		w.op.observe(t, r, withTries)
	}
	if s, e := t.about.entryIn(&t.view); e != nil {
		w.retries.firstTry = tryOf(r)
		w.entry = tellProposal(t, r, s.ID, *e)
	}
}

func (w *entryWatcher) observeAfterProposal(t *Teller, r *netsim.Record) {
	if w.entry.fate.isOpen() {
		w.servers.tellFaultsAndLeaders(t, r)
	}
	if w.op == nil {
		return
	}
	w.op.observe(t, r, withoutTries)

	// A further entry of the operation matters only if its leader lacks the entry of this story.
	for _, p := range w.servers.newProposals(&t.view, w.op) {
		if !w.entry.fate.committed && !w.entry.copies.on[p.leader].logged {
			w.retries.tellProposal(t, r, w.op.client, p.leader, p.entry)
		}
	}
}

func (w *entryWatcher) observeEntry(t *Teller, r *netsim.Record) {
	if !w.entry.over {
		w.entry.observe(t, r)
	}
	if w.entry.fate.lost && w.op != nil && !w.op.invoked {
		w.op = nil // the entry comes from the given logs of the scenario, so no answer will come
	}
	w.retries.tellCommits(t, r)
}

// copyInterval is the number of events between two copies of the session in the search for an entry.
const copyInterval = 8192

// search looks for an entry. The story begins earlier, with the operation in the entry, but only the entry
// says which operation that is. So the search keeps copies of the session, to which it can return.
//
// If the operation begins in event 16,000, and the entry appears in event 17,000, the copies are those of the
// start and of the events 8,192 and 16,384. An entryWatcher then takes over at event 8,192.
type search struct {
	copies []*cluster.Session // the start, and the newest two
}

func (f *search) observe(t *Teller, r *netsim.Record) {
	if r.Kind == kindInitialState || r.ID%copyInterval == 0 {
		f.keep(t.cloneSession())
	}
	_, found := t.about.entryIn(&t.view)
	if found == nil {
		return
	}
	t.about.Term = found.Term

	c, hasOperation := command(found)
	if !hasOperation { // the story begins with this event
		t.watcher = &entryWatcher{}
		t.watcher.observe(t, r)
		return
	}
	start := f.copyBefore(Subject{Client: c.Client, Seq: c.Seq})
	t.watch(start, &entryWatcher{op: &operation{client: c.Client, seq: c.Seq}, expected: true})
}

func (f *search) over() bool { return false }

func (f *search) keep(s *cluster.Session) {
	if len(f.copies) == 3 {
		f.copies = slices.Delete(f.copies, 1, 2)
	}
	f.copies = append(f.copies, s)
}

// copyBefore returns the newest copy that is certain to precede an operation, or else the start.
func (f *search) copyBefore(op Subject) *cluster.Session {
	for _, s := range slices.Backward(f.copies[1:]) {
		if op.Before(s) {
			return s
		}
	}
	return f.copies[0]
}

// entryIn returns the entry of a subject and a server that has it, or nil.
func (s Subject) entryIn(v *cluster.View) (*cluster.ServerView, *raft.Entry) {
	for i := range v.Servers {
		if e := v.Servers[i].Raft.Entry(s.Index); e != nil && (s.Term == 0 || e.Term == s.Term) {
			return &v.Servers[i], e
		}
	}
	return nil, nil
}

package story

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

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

// observe adds no line itself. When the entry appears, it replaces the search as the watcher of t.
func (f *search) observe(t *Teller, r *netsim.Record) {
	if r.Kind == kindInitialState || r.ID%copyInterval == 0 {
		if len(f.copies) == 3 {
			f.copies = slices.Delete(f.copies, 1, 2)
		}
		f.copies = append(f.copies, t.cloneSession())
	}
	_, found := t.about.entryIn(&t.view)
	if found == nil {
		return
	}
	t.about.Term = found.Term

	c, hasOperation := command(found)
	if !hasOperation { // the story begins with this event
		t.watcher = &entryWatcher{op: noOperation()}
		t.watcher.observe(t, r)
		return
	}
	start := f.copyBefore(Subject{Client: c.Client, Seq: c.Seq})
	t.watch(start, &entryWatcher{op: &operation{client: c.Client, seq: c.Seq}, expected: true})
}

func (f *search) over() bool { return false }

// copyBefore returns the newest copy that is certain to precede an operation, or else the start.
func (f *search) copyBefore(op Subject) *cluster.Session {
	for _, s := range slices.Backward(f.copies[1:]) {
		if op.Before(s) {
			return s
		}
	}
	return f.copies[0]
}

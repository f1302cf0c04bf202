package travel

import "raftarium/netsim"

// recordsKept is the size at which the cache of records is emptied. Each keeps a chunk of messages alive.
const recordsKept = 128

// reader recomputes events of the current future whose notes or records the playhead does not have.
type reader struct {
	cursor  *cursor                          // nil until it is needed
	records map[netsim.EventID]netsim.Record // earlier results of Run.Record
}

func (r *Run) hasReader() bool { return r.reader.cursor != nil && r.health.trusts(r.reader.cursor) }

// read lets the reader compute an event, and reports whether the budget sufficed. The reader must start
// before the event, because a checkpoint has no notes or records.
func (r *Run) read(event netsim.EventID, budget *int) bool {
	before, t := eventTarget(event-1), eventTarget(event)
	r.reader.cursor = r.nearestCursor(r.reader.cursor, r.Current(), &before)
	return r.move(r.reader.cursor, &t, budget)
}

// Record returns the record of any computed event of the current future. It recomputes one that
// the trace of the playhead does not have.
func (r *Run) Record(event netsim.EventID) (netsim.Record, bool) {
	if rec, ok := r.head.session.Trace(event); ok {
		return *rec, true
	}
	if rec, ok := r.reader.records[event]; ok {
		return rec, true
	}
	if event == 0 || event > r.End().Events || r.opt.Cluster.Trace < 0 {
		return netsim.Record{}, false
	}

	var rec *netsim.Record
	if r.hasReader() {
		rec, _ = r.reader.cursor.session.Trace(event)
	}
	if rec == nil && r.read(event, new(unlimited)) {
		rec, _ = r.reader.cursor.session.Trace(event)
	}
	if rec == nil {
		return netsim.Record{}, false
	}

	if r.reader.records == nil || len(r.reader.records) == recordsKept {
		r.reader.records = map[netsim.EventID]netsim.Record{}
	}
	r.reader.records[event] = *rec
	return *rec, true
}

package inspector

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// lastEvent caches the newest event of the selected thing, so that a frame searches only new events.
type lastEvent struct {
	query query
	upTo  netsim.EventID // the end of the searched part of the trace
	found netsim.Record
}

// query identifies a search for the newest event of a thing.
type query struct {
	trace Trace
	thing scene.Thing
	term  raft.Term // of a log entry, because another entry can replace it at its index
}

// find returns the newest event of a thing. It returns the zero value if there is none or if the
// trace no longer contains it.
func (l *lastEvent) find(trace Trace, v *cluster.View, t scene.Thing) netsim.Record {
	q := query{trace: trace, thing: t}
	var concerns func(r *netsim.Record) bool
	switch t.Kind {
	case scene.Server:
		concerns = func(r *netsim.Record) bool { return happensAt(r, netsim.NodeID(t.Server)) }
	case scene.Client:
		concerns = func(r *netsim.Record) bool { return happensAt(r, script.MaxServers+netsim.NodeID(t.Client)) }
	case scene.Message:
		concerns = func(r *netsim.Record) bool { return r.Kind == netsim.Lost && r.Number == t.Message }
	case scene.Cell:
		e := facts.EntryAt(v, t.Server, t.Index)
		if e == nil {
			return netsim.Record{}
		}
		q.term = e.Term
		concerns = deliversEntry(t.Server, e)
	default:
		return netsim.Record{}
	}
	if l.query != q || l.upTo > v.Events {
		*l = lastEvent{query: q}
	}
	for id := v.Events; id > l.upTo; id-- {
		r, ok := trace.Trace(id)
		if !ok {
			break
		}
		if concerns(r) {
			l.found = *r
			break
		}
	}
	l.upTo = v.Events
	return l.found
}

// happensAt reports whether a node handles an event. It never sees a lost message.
func happensAt(r *netsim.Record, node netsim.NodeID) bool {
	return r.Node == node && r.Kind != netsim.Lost
}

// deliversEntry returns a test for the events that bring an entry to a server: an AppendEntries
// request with the entry, or a client's request with its command.
func deliversEntry(server raft.ID, e *raft.Entry) func(r *netsim.Record) bool {
	cmd := facts.CommandOf(e)
	return func(r *netsim.Record) bool {
		if r.Kind != netsim.Delivery || r.Node != netsim.NodeID(server) {
			return false
		}
		switch m := r.Payload.(type) {
		case *raft.AppendEntries:
			return carriesEntry(m, e)
		case *kv.Request:
			return m.Client == cmd.Client && m.Seq == cmd.Seq
		}
		return false
	}
}

// carriesEntry reports whether an AppendEntries request contains an entry.
func carriesEntry(m *raft.AppendEntries, e *raft.Entry) bool {
	i := int64(e.Index) - int64(m.PrevIndex) - 1
	return i >= 0 && i < int64(len(m.Entries)) && m.Entries[i].Term == e.Term
}

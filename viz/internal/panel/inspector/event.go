package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene"
)

// The inspector names the last event of the selected thing: the last one that a server or a client has
// handled, or the loss of a message. A user who hunts a seeded bug answers with such a number.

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
}

// find returns the newest event of a thing. It returns the zero value if there is none or if the
// trace no longer contains it.
func (l *lastEvent) find(trace Trace, v *cluster.View, t scene.Thing) netsim.Record {
	q := query{trace: trace, thing: t}
	var concerns func(r *netsim.Record) bool
	switch t.Kind {
	case scene.Server, scene.Cell:
		concerns = func(r *netsim.Record) bool { return happensAt(r, netsim.NodeID(t.Server)) }
	case scene.Client:
		concerns = func(r *netsim.Record) bool { return happensAt(r, script.MaxServers+netsim.NodeID(t.Client)) } // clients follow the servers
	case scene.Message:
		concerns = func(r *netsim.Record) bool { return r.Kind == netsim.Lost && r.Number == t.Message }
	default:
		return netsim.Record{}
	}

	// The cache is void if the selection or the run has changed, or if the playhead has moved back.
	if l.query != q || l.upTo > v.Events {
		*l = lastEvent{query: q}
	}

	// Search only the events since the last call, newest first. If none concerns the thing, l.found still holds.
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

// happensAt reports whether a node handles an event. The loss of a message does not count, because the node
// never sees that message.
func happensAt(r *netsim.Record, node netsim.NodeID) bool {
	return r.Node == node && r.Kind != netsim.Lost
}

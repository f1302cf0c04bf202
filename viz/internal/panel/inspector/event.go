package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene"
)

// The inspector shows the selection's last event: the last one that a server, a log cell's server or a client handled,
// or a message's loss. Users need these event numbers to identify a seeded bug.

// lastEvent caches the selection's latest event, so that each frame searches only new events.
type lastEvent struct {
	query query
	upTo  netsim.EventID // the last event searched
	found netsim.Record
}

// query is lastEvent's cache key.
type query struct {
	trace Trace
	thing scene.Thing
}

// find returns t's latest event. It returns the zero value if there is none, or if the event left the trace before it
// was cached.
func (l *lastEvent) find(trace Trace, v *cluster.View, t scene.Thing) netsim.Record {
	q := query{trace: trace, thing: t}
	var matches func(r *netsim.Record) bool
	switch t.Kind {
	case scene.Server, scene.Cell:
		matches = func(r *netsim.Record) bool { return happensAt(r, netsim.NodeID(t.Server)) }
	case scene.Client:
		matches = func(r *netsim.Record) bool { return happensAt(r, script.ClientNode(t.Client)) }
	case scene.Message:
		matches = func(r *netsim.Record) bool { return r.Kind == netsim.Lost && r.Number == t.Message }
	default:
		return netsim.Record{}
	}

	// Invalidate the cache if the selection or run changed, or the playhead moved back.
	if l.query != q || l.upTo > v.Events {
		*l = lastEvent{query: q}
	}

	// Search only the new events, newest first. If none matches, l.found is still valid.
	for id := v.Events; id > l.upTo; id-- {
		r, ok := trace.Trace(id)
		if !ok {
			break
		}
		if matches(r) {
			l.found = *r
			break
		}
	}
	l.upTo = v.Events
	return l.found
}

// happensAt reports whether node handled event r. Lost messages don't count, because the node never sees them.
func happensAt(r *netsim.Record, node netsim.NodeID) bool {
	return r.Node == node && r.Kind != netsim.Lost
}

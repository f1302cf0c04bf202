package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

// addEventRow adds the number and a short description of the last event of the selected thing. The
// number is the one in traces and in `raftarium bug answer`. Without an event the row shows a dash,
// so that the other rows do not move.
func addEventRow(rows *table, v *cluster.View, label string, r *netsim.Record) {
	if r.ID == 0 {
		rows.add(label, "")
		return
	}

	t := rows.texts.Begin().Num(uint64(r.ID)).Str(" · ")
	switch {
	case r.Kind == netsim.Delivery:
		t.Str(viewtext.MessageType(r.Payload)).Str(" from ").Endpoint(facts.EndpointOf(r.Peer))
	case r.Kind == netsim.Lost:
		t.Str(viewtext.MessageType(r.Payload)).Str(" lost")
	case r.Kind == netsim.Timer:
		writeTimer(t, v, r)
	case r.Kind == netsim.Written && facts.CoversInternals(v):
		t.Str("disk write done")
	case r.Kind == netsim.Written: // in a recording of another program
		t.Str("new state")
	default:
		t.Str(cluster.Describe(r))
	}
	rows.addLink(label, t.End(), normal, canvas.Instant{Event: r.ID, At: r.At})
}

// writeTimer describes an event in which a timer fired. It continues the text that the caller has begun in t.
//
// CoversInternals is true only in a simulation, where r.Key identifies the timer. CoversTimerNames is also true in a
// recording of real servers. Both are false in the recording of a student's lab, which does not say why a server
// acted.
func writeTimer(t *viewtext.Builder, v *cluster.View, r *netsim.Record) {
	ofClient := r.Node > script.MaxServers // the node IDs of clients follow those of servers
	switch {
	case facts.CoversInternals(v) && ofClient:
		t.Str("retry timer")
	case facts.CoversInternals(v):
		t.Str(raft.TimerKey(r.Key).String()).Str(" timer")
	case ofClient || facts.CoversTimerNames(v):
		t.Str(cluster.Describe(r))
	default:
		t.Str("a timer or a call")
	}
}

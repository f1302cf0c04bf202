package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/viewtext"
)

// addEventRow adds the number and a short description of event r. The number matches traces and `raftarium bug answer`.
// If there's no event, the row shows a dash so that later rows don't shift.
func addEventRow(rows *table, v *cluster.View, label string, r *netsim.Record) {
	if r.ID == 0 {
		rows.add(label, "")
		return
	}

	t := rows.texts.Begin().Num(uint64(r.ID)).Str(" · ")
	switch {
	case r.Kind == netsim.Delivery:
		t.Str(viewtext.MessageType(r.Payload)).Str(" from ").Endpoint(script.EndpointAt(r.Peer))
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
	rows.addLink(label, t.End(), normal, check.Moment{Event: r.ID, At: r.At})
}

// writeTimer appends a description of a timer event to the string being built in t.
//
// CoversInternals is true only in simulations, where r.Key identifies the timer. CoversTimerNames is also true in
// recordings of real servers. Both are false in a recording of a student's lab, which doesn't say why a server acted.
func writeTimer(t *viewtext.Builder, v *cluster.View, r *netsim.Record) {
	isClient := r.Node > script.MaxServers // client node IDs come after server IDs
	switch {
	case facts.CoversInternals(v) && isClient:
		t.Str("retry timer")
	case facts.CoversInternals(v):
		t.Str(raft.TimerKey(r.Key).String()).Str(" timer")
	case isClient || facts.CoversTimerNames(v):
		t.Str(cluster.Describe(r))
	default:
		t.Str("a timer or a call")
	}
}

package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/known"
	"raftarium/viz/scene/internal/words"
)

// eventRow adds the number and a short description of the last event of the selected thing. The
// number is the one in traces and in `raftarium bug answer`. Without an event the row is empty, so
// that the other rows do not move.
func (ins *inspector) eventRow(label string) {
	r := &ins.in.Event
	if r.ID == 0 {
		ins.add(label, "")
		return
	}
	t := ins.Texts.Begin().Num(uint64(r.ID)).Str(" · ")
	switch {
	case r.Kind == netsim.Delivery:
		t.Str(words.MessageType(r.Payload)).Str(" from ").Endpoint(facts.EndpointOf(r.Peer))
	case r.Kind == netsim.Lost:
		t.Str(words.MessageType(r.Payload)).Str(" lost")
	case r.Kind == netsim.Timer:
		ins.writeTimer(t, r)
	case r.Kind == netsim.Written && known.Internals(ins.View):
		t.Str("disk write done")
	case r.Kind == netsim.Written:
		t.Str("new state")
	default:
		t.Str(cluster.Describe(r))
	}
	ins.add(label, t.End())
	ins.linkRow(r.ID, r.At)
}

func (ins *inspector) writeTimer(t *words.Builder, r *netsim.Record) {
	ofClient := r.Node > script.MaxServers
	switch {
	case known.Internals(ins.View) && ofClient:
		t.Str("retry timer")
	case known.Internals(ins.View):
		t.Str(raft.TimerKey(r.Key).String()).Str(" timer")
	case ofClient || known.TimerNames(ins.View):
		t.Str(cluster.Describe(r))
	default:
		t.Str("a timer or a call")
	}
}

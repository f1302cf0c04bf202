package scene

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// eventRow adds the number and a short description of the last event of the selected thing. The
// number is the one in traces and in `raftarium bug answer`. Without an event the row is empty, so
// that the other rows do not move.
func (ins *inspector) eventRow(label string) {
	r := &ins.Options.Event
	if r.ID == 0 {
		ins.add(label, "")
		return
	}
	t := ins.texts.begin().num(uint64(r.ID)).str(" · ")
	switch r.Kind {
	case netsim.Delivery:
		ins.add(label, t.str(messageType(r.Payload)).str(" from ").endpoint(endpointOf(r.Peer)).end())
	case netsim.Lost:
		ins.add(label, t.str(messageType(r.Payload)).str(" lost").end())
	case netsim.Timer:
		switch {
		case ins.View.Playback.Real() || ins.View.Playback != nil && r.Node > script.MaxServers:
			ins.add(label, t.str(cluster.Describe(r)).end())
		case r.Node > script.MaxServers:
			ins.add(label, t.str("retry timer").end())
		case ins.View.Playback != nil:
			ins.add(label, t.str("a timer or a call").end())
		default:
			ins.add(label, t.str(raft.TimerKey(r.Key).String()).str(" timer").end())
		}
	case netsim.Written:
		if ins.View.Playback != nil {
			ins.add(label, t.str("new state").end())
			break
		}
		ins.add(label, t.str("disk write done").end())
	default:
		ins.add(label, t.str(cluster.Describe(r)).end())
	}
	ins.linkRow(r.ID, r.At)
}

// endpointOf returns the server or the client of a network node. Servers have the numbers of their
// IDs. Clients have the numbers after the largest possible server ID.
func endpointOf(n netsim.NodeID) script.Endpoint {
	if n <= script.MaxServers {
		return script.Endpoint{Server: raft.ID(n)}
	}
	return script.Endpoint{Client: kv.ClientID(n - script.MaxServers)}
}

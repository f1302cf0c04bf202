package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file turns an event of the network into an event of a machine. It fills in memory of the world, such as
// w.evTimer, so that an event allocates nothing. Set each field that can change, because the last event's values remain.

// dispatch passes an event to its machine.
func (w *World) dispatch(ev *netsim.Event) {
	switch ev.Kind {
	case netsim.Delivery:
		if isServerNode(ev.Node) {
			w.deliverToServer(ev)
		} else {
			w.deliverToClient(ev)
		}
	case netsim.Lost:
		w.obs.messageLost(ev)
	case netsim.Timer:
		w.fireTimer(ev)
	case netsim.Written:
		if w.progress.monitor.Written(ev.Node) {
			w.progress.update(&w.system)
		}
		w.makeDurable(&w.servers[ev.Node-1], raft.SaveSeq(ev.Key))
	}
}

// isServerNode reports whether a node of the network belongs to a server. The nodes of the clients and
// of the operator follow those of the servers.
func isServerNode(n netsim.NodeID) bool { return n <= script.MaxServers }

// fireTimer passes a timeout to the owner of the timer.
func (w *World) fireTimer(ev *netsim.Event) {
	switch {
	case isServerNode(ev.Node):
		s := &w.servers[ev.Node-1]
		s.lastTimeout = ev.Waited
		w.evTimer.Key = raft.TimerKey(ev.Key)
		w.evTimer.DiskFull = w.sim.Full(s.node)
		w.driveRaft(s, &w.evTimer)
	case ev.Node == operatorNode:
		w.retryChanges()
	default:
		w.evClientTimer.Key = int(ev.Key)
		w.driveClient(w.clients.at(ev.Node), &w.evClientTimer)
	}
}

// deliverToClient passes a server's reply to a client.
func (w *World) deliverToClient(ev *netsim.Event) {
	reply, ok := ev.Payload.(*kv.Reply)
	if !ok {
		return
	}
	c := w.clients.at(ev.Node)
	if c.isRefusalOfRouted(reply) {
		w.endRefused(c, reply)
		return
	}

	from := raft.ID(ev.Peer)
	w.evReply.From = from
	w.evReply.Reply = reply
	w.obs.replied(c, from, reply)
	w.driveClient(c, &w.evReply)
}

// deliverToServer passes a client's request to the service, or a message of Raft to the node.
func (w *World) deliverToServer(ev *netsim.Event) {
	s := &w.servers[ev.Node-1]
	from := raft.ID(ev.Peer)

	// The first two cases cover most messages. Testing for a concrete type is much faster than
	// testing for an interface.
	switch m := ev.Payload.(type) {
	case *raft.AppendEntries:
		w.deliverRaft(s, from, m)
	case *raft.AppendEntriesReply:
		w.deliverRaft(s, from, m)
	case *kv.Request:
		if w.code.Playback != nil {
			// In a recording, the node's player has all steps of the server, and any event makes it play the next.
			w.driveRaft(s, &w.evTimer)
			return
		}
		w.evRequest.Req = m
		w.driveService(s, &w.evRequest)
	case raft.Message:
		w.deliverRaft(s, from, m)
	}
}

// deliverRaft delivers a Raft message to a node.
func (w *World) deliverRaft(s *server, from raft.ID, m raft.Message) {
	ev := &w.evDeliver
	ev.From = from
	ev.Msg = m
	ev.DiskFull = w.sim.Full(s.node)
	ev.DiskSlow = w.sim.WriteLasts(s.node, w.cfg.Timing.Heartbeat)

	w.obs.delivering(s, from, m)
	if w.cfg.Bandwidth != 0 {
		w.receiveLimited(s)
	} else {
		w.driveRaft(s, ev)
	}
	w.obs.delivered(s, from, m)
}

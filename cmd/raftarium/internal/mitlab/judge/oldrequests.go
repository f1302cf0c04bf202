package judge

import (
	"fmt"

	"raftarium/netsim/cluster/recording/tape"
)

// oldRequests warns if a request from an older term has an effect: its receiver accepts it, steps down, or returns to
// that term (§5.1).
//
// A leader may step down on its own, as with check-quorum. So we judge only a handler that replies at once, and only
// what changes between the request's arrival and that reply.
type oldRequests struct {
	cluster  *cluster
	handling [tape.MaxServers]oldRequest // each server's last delivery, if that was such a request
}

// oldRequest is a request that arrived from an older term than its receiver's.
type oldRequest struct {
	delivery *tape.Event // nil if there is none
	before   *tape.State // the receiver's state at that time
}

// onEvent handles any event, after cluster has seen it.
func (o *oldRequests) onEvent(e *tape.Event) *tape.Finding {
	switch e.Kind {
	case tape.Deliver:
		o.handling[e.Server] = oldRequest{}
		m := o.cluster.sent[e.N].Message
		state := o.cluster.servers[e.Server].upToDateState()
		if IsRequest(m) && m.RPC != tape.Other && hasTerm(state) && m.Term < state.Term {
			o.handling[e.Server] = oldRequest{delivery: e, before: state}
		}
	case tape.Send:
		delivery := o.handling[e.Server].delivery
		if delivery != nil && delivery.N == e.Message.Request && delivery.At == e.At {
			return o.checkReply(e)
		}
	}
	return nil
}

// checkReply checks the reply to the request that its server is handling.
func (o *oldRequests) checkReply(reply *tape.Event) *tape.Finding {
	old := o.handling[reply.Server]
	after := o.cluster.stateAtSend(reply)
	if !hasTerm(after) {
		return nil
	}

	var effect, site string
	stepsDown := after.Term == old.before.Term && old.before.Role > tape.Follower && after.Role == tape.Follower
	switch {
	case after.Term < old.before.Term:
		effect = fmt.Sprint("lowers its term to ", after.Term)
		site = o.cluster.servers[reply.Server].termSite
	case stepsDown:
		effect = "stops being " + roleNames[old.before.Role]
		site = after.RoleSite
	case reply.Message.OK && reply.Message.RPC != tape.InstallSnapshot: // Figure 13 gives that reply no result
		effect = "accepts it"
		site = reply.Site
	default:
		return nil
	}

	const text = "A server acted on a request from an older term. It must refuse such a request and change nothing, not even its role. " +
		"Figure 2 begins each handler with this check: “Reply false if term < currentTerm.”"
	send := o.cluster.sent[old.delivery.N]
	return NewWarning(ObeyedOldTerm, text,
		serverFact(old.delivery, "", "is in term %d when it gets %s from %s", old.before.Term, describeRequest(send.Message), NameOf(send)),
		serverFact(reply, site, "%s", effect))
}

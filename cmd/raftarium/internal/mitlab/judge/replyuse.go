package judge

import (
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// replyUse describes what a Raft's leaders take from a successful AppendEntries reply.
//
// In Figure 2, such a reply covers the whole request. But a follower may name a lower index in a field of its own, as in
// etcd, for example because it saves entries in the background. We can't read that field, so we watch the leaders.
type replyUse struct {
	// takesLess means that some leader got such a reply, but didn't count all the request's entries.
	takesLess bool
	// matchOffset is 1 if matchIndex seems to hold the index after the last matching entry, and 0 otherwise.
	matchOffset int
}

// findReplyUse searches a whole tape, because a follower can crash before any leader has shown what it takes.
//
// A leader takes less if its matchIndex is below the request's last index when it next contacts that follower. If
// matchIndex is unreadable or unused, it takes less if it sends those entries again. A leader that drops late replies
// looks the same, and the checks then hold its followers only to the replies that it has counted.
func findReplyUse(events []tape.Event) (use replyUse) {
	followUps := findFollowUps(events)
	if slices.ContainsFunc(followUps, followUp.matchIsPastLog) {
		use.matchOffset = 1
	}
	usesMatch := slices.ContainsFunc(followUps, func(f followUp) bool { return f.match > 0 })

	for _, f := range followUps {
		if f.accepted.Count() == 0 || (usesMatch && f.match == tape.Unknown) {
			continue
		}
		taken := f.next.Index
		if usesMatch {
			taken = f.match - use.matchOffset
		}
		use.takesLess = use.takesLess || taken < lastIndex(f.accepted)
	}
	return use
}

// followUp is the first AppendEntries that a leader sent to a follower after that follower's success reply had arrived.
type followUp struct {
	accepted *tape.Message // the request of that reply
	next     *tape.Message // in the same term
	// When the leader sent next, it had this matchIndex for the follower, or tape.Unknown, and this last entry.
	match int
	last  indexTerm
}

// matchIsPastLog reports whether a follower with the leader's whole log has the next index as its matchIndex. The log
// must end in the leader's own term, because a wrong initial matchIndex looks the same until then.
func (f followUp) matchIsPastLog() bool {
	return f.last == indexTerm{lastIndex(f.accepted), f.next.Term} && f.match == f.last.index+1
}

// findFollowUps returns a tape's follow-ups. It leaves out those of a leader that the test has hindered since the reply
// arrived, because that leader may not have read the reply yet.
func findFollowUps(events []tape.Event) (list []followUp) {
	c := newCluster(events)
	d := &delays{cluster: c}
	var accepted [tape.MaxServers][tape.MaxServers]*tape.Message // by leader, then by follower

	for i := range events {
		e := &events[i]
		switch e.Kind {
		case tape.Boot:
			c.onBoot(e)
		case tape.Crash:
			d.onCrash(e)
		case tape.Change:
			c.onChange(e)
		case tape.Stall:
			d.onStall(e)
		case tape.Deliver:
			send := c.sent[e.N]
			accepted[e.Server][send.Server] = nil // a later message may lower nextIndex
			if send.Message.RPC == tape.AppendEntries && send.Message.OK {
				accepted[e.Server][send.Server] = c.requestOf(send)
			}
		case tape.Send:
			c.onSend(e)
			m := e.Message
			request := accepted[e.Server][m.To]
			accepted[e.Server][m.To] = nil
			if request != nil && m.RPC == tape.AppendEntries && isRequest(m) && m.Term == request.Term {
				list = append(list, newFollowUp(c, request, e))
			}
		}
		if e.Server != tape.None && d.hinders(e) {
			clear(accepted[e.Server][:])
		}
	}
	return list
}

func newFollowUp(c *cluster, accepted *tape.Message, send *tape.Event) followUp {
	f := followUp{accepted: accepted, next: send.Message, match: tape.Unknown}
	if state := c.stateAtSend(send); state != nil && state.Match != nil {
		f.match = state.Match[send.Message.To]
	}
	log := &c.servers[send.Server].log
	entry, _ := log.At(log.Last())
	f.last = indexTerm{log.Last(), entry.Term}
	return f
}

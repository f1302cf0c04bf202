package voice

import (
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// action returns the fact of a user's or a scenario's action.
func (in *Instant) action(n *cluster.Note) fact {
	if n.Says == cluster.SaysCommentary {
		return fact{} // a lesson shows it itself, and it does not end the previous action
	}
	if in.Waits {
		return in.waitAfterPartition()
	}
	plain := quote(major, actionTopic, n)
	servers := n.Named.Servers()
	single := len(servers) == 1
	switch n.Action {
	case script.Fire{}.Verb():
		return in.fire(n, plain)
	case script.Crash{}.Verb():
		if single && in.followsRaft() {
			return say(major, actionTopic, n.Text+". It keeps only its disk: its term, its vote and its log.")
		}
	case script.Restart{}.Verb():
		if single && in.followsRaft() {
			return restart(n)
		}
	case script.Pause{}.Verb():
		if single {
			return plain.while(func(in *Instant) bool {
				s := in.Server(servers[0])
				return s != nil && s.Paused
			})
		}
	case script.LoseReply{}.Verb():
		at := n.At
		return plain.while(func(in *Instant) bool { return !in.droppedSince(at) })
	case script.Heal{}.Verb():
		if len(servers) > 0 {
			return say(major, actionTopic, "The network heals: no link is cut any more.")
		}
	default:
		if n.Says == cluster.SaysOperationBegins || n.Says == cluster.SaysOperationWaits {
			return in.invocation(n)
		}
	}
	return plain
}

// waitAfterPartition tells the user why time stands still.
func (in *Instant) waitAfterPartition() fact {
	text := "The network is partitioned."
	if l := in.Leader(); l != nil && !l.Quorum && !l.Paused && !in.losesEverything() {
		r := in.reach(l)
		text = fmt.Sprintf("S%d, the leader, now %s only %d of %d servers.", l.ID, r.verb(), r.twoWay, r.voters)
	}
	return say(major, actionTopic, text+" Time waits: fire Appends now, or press Play.", text+" Time waits.").
		while(func(in *Instant) bool { return in.Waits })
}

// restart names the state with which a single server starts.
func restart(n *cluster.Note) fact {
	if emptyDisk := n.Term == 0 && n.Index == 0; emptyDisk {
		return say(major, actionTopic, n.Text+" as a follower. Its disk is empty, so it has no term, no vote and no log.")
	}
	return say(major, actionTopic, n.Text+" as a follower, with the term, the vote and the log from its disk.")
}

// droppedSince reports whether an action has dropped a message after a time.
func (in *Instant) droppedSince(at netsim.Time) bool {
	return slices.ContainsFunc(in.Lost, func(m cluster.MessageView) bool {
		return m.Why == netsim.LostDropped.String() && m.LostAt > at
	})
}

// fire names the Appends of several clients. It returns plain if it cannot name all.
func (in *Instant) fire(n *cluster.Note, plain fact) fact {
	if n.Says == cluster.SaysOperationWaits {
		return say(major, actionTopic, "The clients get new Appends. A busy client finishes its present operation first.")
	}
	var letters []string
	for _, id := range n.Named.Clients() {
		c := in.Client(id)
		if c == nil || !c.Busy || c.Since != n.At {
			return plain
		}
		op := operationNoun(id, c.Seq, c.Op)
		if op.name != c.Op.Value { // a list of quoted values would be hard to read
			return plain
		}
		letters = append(letters, op.name)
	}
	key := script.Visible(n.Op.Key)
	switch len(letters) {
	case 0:
		return plain
	case 1:
		return say(major, actionTopic, fmt.Sprintf("1 client appends %s to %s.", letters[0], key), plain.Text)
	}
	return say(major, actionTopic, fmt.Sprintf("%d clients append %s to %s at the same time.", len(letters), list(letters), key), plain.Text)
}

// invocation names the operation that an action has given to a client.
func (in *Instant) invocation(n *cluster.Note) fact {
	id := n.Named.Clients()[0]
	c := in.Client(id)
	if c == nil {
		return fact{topic: actionTopic}
	}
	if n.Says == cluster.SaysOperationWaits {
		return say(major, actionTopic, fmt.Sprintf("C%d is busy, so its new operation waits.", id)).while(func(in *Instant) bool {
			c := in.Client(id)
			return c != nil && c.Queued > 0
		})
	}
	// The note has no sequence number, because the client chooses it later.
	isOnlyOperation := c.Busy && c.Since == n.At && len(c.Outstanding) <= 1
	if !isOnlyOperation {
		return say(major, actionTopic, fmt.Sprintf("C%d begins an operation.", id))
	}
	seq, key := c.Seq, script.Visible(n.Op.Key)
	op := operationNoun(id, seq, n.Op)
	short := fmt.Sprintf("C%d begins %s", id, op.own)
	long := short + " on the key " + key
	if op.isLetter {
		short = fmt.Sprintf("C%d asks to append %v", id, op)
		long = short + " to " + key
	}
	return say(major, actionTopic, long+".", short+".").about(op).while(func(in *Instant) bool { return in.isOutstanding(id, seq) })
}

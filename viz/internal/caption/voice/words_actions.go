package voice

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/rule"
)

// This file holds the captions for user and scenario actions, such as a crash, a partition or a new operation. A note's
// Named field lists the servers and clients involved.
//
// They all use actionTopic, so each action's caption supersedes the last. Actions with no special wording use the
// note's text.

// maxNamedServers is the most servers that an action's caption lists by name.
const maxNamedServers = 9

const healCaption = "The network heals."

// tellAction announces an action. partitions is History.partitions.
func tellAction(run *diagnosis.Run, n *cluster.Note, partitions []script.Partition) fact {
	fallback := noteFact(rankMajor, actionTopic, n)
	servers := n.Named.Servers()
	if len(servers) > maxNamedServers { // truncating such a long list would cut off the verb
		counted := compose("The action \u201c%v\u201d applies to %v servers.", n.Action, len(servers))
		fallback = newsFact(rankMajor, actionTopic, append(fallback.wordings, counted)...)
	}
	single := len(servers) == 1
	if single {
		fallback = fallback.aboutServer(servers[0])
	}

	// Cases that don't return use the fallback.
	switch n.Action {
	case script.Fire{}.Verb():
		f := tellConcurrentAppends(run, n, fallback)
		f.beginsOperations = true
		return f
	case script.Add{}.Verb(), script.Promote{}.Verb(), script.Demote{}.Verb(), script.Remove{}.Verb():
		return tellChangeRequest(run, n, fallback)
	case script.Partition{}.Verb(), script.Isolate{}.Verb():
		if moved := movedClients(run, n, partitions); len(moved) > 0 {
			return tellNewSide(run, moved, fallback)
		}
		// In a blocked cluster, there is no election for this caption to follow.
		if leader := run.Leader(); query.IsCutOff(run, leader) && !run.IsBlocked() {
			return tellCutOffLeader(run, leader)
		}
		if n.Action == (script.Partition{}).Verb() {
			return tellSides(run, fallback)
		}
	case script.Crash{}.Verb():
		if single && run.FollowsRaft() { // otherwise the claim about its disk may be false
			crashes := compose("%v crashes.", servers[0])
			text := compose("%v It keeps only the term, vote and log on its disk.", crashes)
			return newsFact(rankMajor, actionTopic, text, crashes).aboutServer(servers[0])
		}
	case script.Restart{}.Verb():
		if restoresLogs(run, n) {
			return tellRestart(run, n)
		}
	case script.Pause{}.Verb():
		if single {
			f := newsFact(rankMajor, actionTopic, compose("%v is paused.", servers[0])).aboutServer(servers[0])
			return f.trueWhile(func(run *diagnosis.Run) bool {
				s := run.Server(servers[0])
				return s != nil && s.Paused
			})
		}
	case script.Timeout{}.Verb():
		if single {
			return newsFact(rankMajor, actionTopic, compose("%v times out.", servers[0])).aboutServer(servers[0])
		}
		if len(servers) > 1 && len(servers) <= maxNamedServers {
			return newsFact(rankMajor, actionTopic, compose("%v time out.", list(servers)))
		}
	case script.LoseReply{}.Verb():
		// The action only announces a loss, so its caption ends when the reply is dropped.
		at := n.At
		return fallback.trueWhile(func(run *diagnosis.Run) bool { return !droppedSince(run, at) })
	case script.Heal{}.Verb():
		if len(servers) > 0 { // the note names the ends of the links that were cut
			return newsFact(rankMajor, actionTopic, compose(healCaption))
		}
	default:
		if n.Says == cluster.SaysOperationBegins || n.Says == cluster.SaysOperationWaits {
			f := tellNewOperation(run, n)
			f.beginsOperations = true
			return f
		}
	}
	return fallback
}

// tellRulesOff lists all rules that actions have switched off, because n only has the latest action's. switchedOff is
// History.switchedOff.
func tellRulesOff(run *diagnosis.Run, n *cluster.Note, switchedOff []string) fact {
	off := slices.DeleteFunc(slices.Clone(switchedOff), func(name string) bool { return !rule.IsOff(run.View, name) })
	if len(off) < 2 {
		return noteFact(rankMajor, actionTopic, n)
	}
	return newsFact(rankMajor, actionTopic, compose("Rules off: %v.", strings.Join(off, ", ")), compose("%v rules are switched off.", len(off)))
}

// droppedSince reports whether an action has dropped a message since the given time.
func droppedSince(run *diagnosis.Run, at netsim.Time) bool {
	return slices.ContainsFunc(run.Lost, func(m cluster.MessageView) bool {
		return m.Why == netsim.LostDropped.String() && m.LostAt > at
	})
}

// tellConcurrentAppends announces the "fire" action: "Three clients append A, B and C to x." It returns fallback if the
// action names no client.
func tellConcurrentAppends(run *diagnosis.Run, n *cluster.Note, fallback fact) fact {
	if n.Says == cluster.SaysOperationWaits {
		return newsFact(rankMajor, actionTopic, compose("The clients get new Appends. Busy clients queue them."))
	}

	key := keyText(n.Op.Key)
	clients := n.Named.Clients()
	unnamed := newsFact(rankMajor, actionTopic, compose("%v clients append to %v at once.", names.OpeningNumber(len(clients)), key))
	if len(clients) == 1 {
		unnamed = newsFact(rankMajor, actionTopic, compose("One client appends to %v.", key))
	}

	var letters []noun
	for _, id := range clients {
		c := run.Client(id)
		if c == nil || !c.Busy || c.Since != n.At { // its current operation didn't come from this action
			return unnamed
		}
		op := operationNoun(id, c.Seq, c.Op)
		if op.name != c.Op.Value { // a list of quoted values would be hard to read
			return unnamed
		}
		letters = append(letters, op)
	}

	switch len(letters) {
	case 0:
		return fallback
	case 1:
		return newsFact(rankMajor, actionTopic, compose("One client appends %v to %v.", letters[0], key)).about(letters[0])
	}
	return newsFact(rankMajor, actionTopic,
		compose("%v clients append %v to %v.", names.OpeningNumber(len(letters)), list(letters), key),
		compose("%v clients each append a letter to %v.", names.OpeningNumber(len(letters)), key))
}

// tellNewOperation announces the operation that an action assigned to a client.
func tellNewOperation(run *diagnosis.Run, n *cluster.Note) fact {
	id := n.Named.Clients()[0]
	c := run.Client(id)
	if c == nil {
		return fact{} // the client is no longer in the view
	}
	if n.Says == cluster.SaysOperationWaits {
		return newsFact(rankMajor, actionTopic, compose("%v is busy, so its new operation waits.", id)).trueWhile(func(run *diagnosis.Run) bool {
			c := run.Client(id)
			return c != nil && c.Queued > 0
		})
	}

	// The note has no sequence number, because the client chooses it later.
	isOnlyOperation := c.Busy && c.Since == n.At && len(c.Outstanding) <= 1
	if !isOnlyOperation {
		return newsFact(rankMajor, actionTopic, compose("%v begins an operation.", id))
	}
	return tellOperationBegins(c)
}

// tellOperationBegins announces c's current operation.
func tellOperationBegins(c *cluster.ClientView) fact {
	id, seq := c.ID, c.Seq
	op := operationNoun(id, seq, c.Op)
	text := compose("%v asks %v.", id, requestClause(op, c.Op))
	f := newsFact(rankMajor, actionTopic, text).about(op).dependsOn(id, seq)
	return f.trueWhile(func(run *diagnosis.Run) bool { return query.IsOutstanding(run, id, seq) })
}

// requestClause describes op in a form that follows the verb "asks", such as `to set x to "a"`. name is op's noun.
func requestClause(name noun, op kv.Op) phrase {
	key := keyText(op.Key)
	switch op.Kind {
	case kv.Get:
		return compose("for the value of %v", key)
	case kv.Put:
		return compose("to set %v to %v", key, valueText(op.Value))
	case kv.Append:
		if name.letter == "" {
			return compose("to append %v to %v", valueText(op.Value), key)
		}
		return compose("to append %v to %v", name, key)
	}
	return compose("for a %v on the key %v", name.kind, key)
}

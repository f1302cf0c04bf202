package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/diagnosis"
)

// Retell phrases n as a caption for a lesson or film. It only states the event and predicts nothing, so it can't give
// away an answer. The text may stay up long after the event, so requests, timeouts and restarts are in the past tense.
//
// run may be ahead of n. Notes with no special wording keep their own text.
func Retell(n *cluster.Note, run diagnosis.Run) string {
	retold := retellOperation(&run, n)
	if n.Kind == cluster.NoteAction {
		retold = retellAction(&run, n)
	}
	if retold.text == "" {
		return n.Text + "."
	}
	return retold.text
}

// retellAction implements Retell for actions. The zero phrase means that the note's own text should be used.
func retellAction(run *diagnosis.Run, n *cluster.Note) phrase {
	servers := n.Named.Servers()
	clients := n.Named.Clients()
	// The "fire" action starts concurrent Appends, and keeps its own text even with only one client.
	isOneOperation := len(clients) == 1 && n.Action != script.Fire{}.Verb()
	switch {
	case n.Says == cluster.SaysOperationBegins && isOneOperation:
		return compose("%v has asked %v.", clients[0], requestClause(operationNoun(clients[0], 0, n.Op), n.Op))
	case n.Says == cluster.SaysOperationWaits && isOneOperation:
		return compose("%v was busy, so its new operation had to wait.", clients[0])
	case len(servers) == 0: // the remaining wordings need at least one server
		return phrase{}
	case n.Action == script.Timeout{}.Verb():
		return compose("%v timed out.", list(servers))
	case n.Action == script.Heal{}.Verb():
		return compose(healCaption)
	case changeNouns[n.Action] != "": // a membership change
		return compose("The operator has asked for the %v of %v.", changeNouns[n.Action], list(servers))
	case n.Says != cluster.SaysRestart:
		return phrase{}
	case !restoresLogs(run, n): // we can't be sure what was on the disks
		return compose("%v restarted.", list(servers))
	case len(servers) == 1 && hasEmptyDisk(n):
		return compose("%v restarted with an empty disk.", servers[0])
	}
	return restartedWithLogs(servers)
}

// retellOperation is like retellAction, for an operation's steps.
func retellOperation(run *diagnosis.Run, n *cluster.Note) phrase {
	op := operationNoun(n.Client, n.Seq, n.Op)
	switch n.Says {
	case cluster.SaysRequest:
		if n.Attempt > 1 {
			return compose("%v has sent %v again, to %v.", n.Client, op.possessive(), n.Server)
		}
		return compose("%v has sent %v to %v.", n.Client, op.possessive(), n.Server)
	case cluster.SaysReplyLost:
		return replyIsLost(n, op)
	case cluster.SaysGivenUp:
		return givesUp(n, op)
	case cluster.SaysResult:
		// The view only holds each client's last result, which may belong to a later operation.
		if c := run.Client(n.Client); c != nil && c.Last.Seq == n.Seq {
			return lastReply(c, op)
		}
		return compose("%v received the reply for %v.", n.Client, op.possessive())
	}
	return phrase{}
}

package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/diagnosis"
)

// Retell returns a note in the words of the captions, for a lesson or a film that must only name its events.
// It gives no prediction, so it reveals no answer to a question. The sentence may stay long after its event,
// so requests, timeouts and restarts are told in the past tense.
//
// The view of the run may be later than the note. A note without words of its own keeps its text.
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

// retellAction is Retell for an action. It returns the zero phrase if the note's own text should show.
func retellAction(run *diagnosis.Run, n *cluster.Note) phrase {
	servers := n.Named.Servers()
	clients := n.Named.Clients()
	// The action "fire" starts concurrent Appends. It keeps its own text, even if it names only one client.
	isOneOperation := len(clients) == 1 && n.Action != script.Fire{}.Verb()
	switch {
	case n.Says == cluster.SaysOperationBegins && isOneOperation:
		return compose("%v has asked %v.", clients[0], requestClause(operationNoun(clients[0], 0, n.Op), n.Op))
	case n.Says == cluster.SaysOperationWaits && isOneOperation:
		return compose("%v was busy, so its new operation had to wait.", clients[0])
	case len(servers) == 0: // all further wordings need an action that names servers
		return phrase{}
	case n.Action == script.Timeout{}.Verb():
		return compose("%v timed out.", list(servers))
	case n.Action == script.Heal{}.Verb():
		return compose(healSentence)
	case changeNouns[n.Action] != "": // a membership change
		return compose("The operator has asked for the %v of %v.", changeNouns[n.Action], list(servers))
	case n.Says != cluster.SaysRestart:
		return phrase{}
	case !restoresLogs(run, n): // the note does not prove what the disks had
		return compose("%v restarted.", list(servers))
	case len(servers) == 1 && hasEmptyDisk(n):
		return compose("%v restarted with an empty disk.", servers[0])
	}
	return restartedWithLogs(servers)
}

// retellOperation is retellAction for the steps of an operation.
func retellOperation(run *diagnosis.Run, n *cluster.Note) phrase {
	op := operationNoun(n.Client, n.Seq, n.Op)
	switch n.Says {
	case cluster.SaysRequest:
		if n.Try > 1 {
			return compose("%v has sent %v again, to %v.", n.Client, op.owned(), n.Server)
		}
		return compose("%v has sent %v to %v.", n.Client, op.owned(), n.Server)
	case cluster.SaysReplyLost:
		return replyIsLost(n, op)
	case cluster.SaysGivenUp:
		return givesUp(n, op)
	case cluster.SaysResult:
		// The view has only the last result of each client, which may belong to a later operation.
		if c := run.Client(n.Client); c != nil && c.Last.Seq == n.Seq {
			return lastReply(c, op)
		}
		return compose("%v has got the reply for %v.", n.Client, op.owned())
	}
	return phrase{}
}

package steptext

import (
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/names"
)

// describeLoss returns the card for a lost message.
func describeLoss(e *event) Card {
	card := nameOnly(e)
	card.Icon = e.icon()
	card.Routine = isHeartbeat(e.Payload)

	sender, receiver := names.Endpoint(e.sender()), names.Endpoint(e.owner())
	var reason line
	switch e.Why {
	case netsim.LostDown:
		reason.state("%s is down", receiver)
	case netsim.LostCut:
		tense := words.Either(e.view.IsCut(e.sender(), e.owner()), "is", "was")
		reason.state("The link from %s to %s %s cut", sender, receiver, tense)
	case netsim.LostDropped:
		reason.state("An action has dropped it")
	case netsim.LostRandomly:
		reason.state("The network drops some messages at random")
	}
	if n := e.note(cluster.SaysReplyLost); n != nil {
		reason.state("%s still waits for the result of %s", receiver, operationNoun(&n.Op))
	}
	card.Reason = reason.String()
	return card
}

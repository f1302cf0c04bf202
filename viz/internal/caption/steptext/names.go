package steptext

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/scene"
)

// This file names events without their outcomes.

// nameOnly returns a card that names the event and marks its server or client. It reads nothing but the event's own
// record, so it's the same whatever the server did.
func nameOnly(e *event) Card {
	card := Card{Text: entrytext.Text{Verdict: eventName(e) + "."}}
	owner := e.owner()
	switch {
	case e.Kind == netsim.Lost:
		card.Marks = []scene.Thing{scene.ThingMessage(e.Number)}
	case e.view.Server(owner.Server) != nil:
		card.Marks = []scene.Thing{scene.ThingServer(owner.Server)}
	case e.view.Client(owner.Client) != nil:
		card.Marks = []scene.Thing{scene.ThingClient(owner.Client)}
	}
	return card
}

// eventName returns a sentence that names the event, without its full stop.
func eventName(e *event) string {
	owner := names.Endpoint(e.owner())
	action, isAction := e.Payload.(script.Action)
	timer := timerNames[raft.TimerKey(e.Key)]
	isServerTimer := e.Kind == netsim.Timer && e.owner().Server != raft.None

	switch {
	case story.Commentary(e.Record): // its text may hold an answer
		return "Nothing happens in the cluster"
	case isAction:
		return "The action " + names.QuoteShort(script.Concealed(action)) + " takes place"
	case e.Kind == netsim.Delivery:
		return fmt.Sprintf("%s gets %s's %s", owner, names.Endpoint(e.sender()), messageNoun(e.Payload))
	case e.Kind == netsim.Lost:
		return fmt.Sprintf("%s's %s to %s is lost", names.Endpoint(e.sender()), messageNoun(e.Payload), owner)
	case e.Kind == netsim.Written:
		return owner + "'s disk completes a write"
	case isServerTimer && timer != "" && facts.CoversInternals(e.view):
		return owner + "'s " + timer + " runs out"
	}
	return words.Capitalize(cluster.Describe(e.Record))
}

// Package steptext writes the card that follows a single step: what happened in that event, what the server compared,
// and what it did.
//
// Call [Remember] just before the event, and [Describe] after it. The card's bold line names the server, the event and
// the outcome. Its second line gives the deciding reason and then the results, in the order in which they happened:
//
//	S2 accepts S3's AppendEntries.
//	Entry 3's term matches prevLogTerm. S2's entry 4 (term 1) conflicts with S3's (term 2), so S2 deletes entry 4, …
//
// The card must be true of any Raft, including a faulty one. So the results are never predicted from a rule. They're
// the differences between a server's state before and after the event, plus the messages that it sent (difference.go). A
// reason appears only if the message and the earlier state show it, and the results fit it.
//
// Each kind of event has a function tellX, which writes the bold line and takes those results that it has a reason for.
// [serverStep.finish] then adds the remaining results, so that none goes untold. Every phrase needs a claim in
// claims_test.go.
//
// Both lines are built from clauses (clause.go). [AccountOf] hands those out, so that nobody has to take a card's
// sentences apart.
package steptext

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// In holds a card's inputs.
type In struct {
	// World is the run just after the event, and View is its view.
	World *cluster.Session
	View  *cluster.View
	// Before is the state just before the event.
	Before *Before
	// HidesAnswers means that an outcome or a reason could give away an answer, so the card only names the event.
	HidesAnswers bool
	// EntryIsAskedLater means that a later question is about an entry. The card then doesn't explain why copies fail to
	// commit an entry, or which of the counted copies are missing.
	EntryIsAskedLater bool
}

// allowsOnlyName reports whether the run lacks the facts for more than the event's name, or must keep them secret.
func (in In) allowsOnlyName() bool {
	hasSecretBug := in.View.Bug != ""
	return in.HidesAnswers || hasSecretBug || !facts.CoversInternals(in.View)
}

// Card is the content of a step's card.
type Card struct {
	entrytext.Text
	// ShortReason is Reason without its routine effects, for a card that is short of room. It may be "", and then
	// there is only Reason.
	ShortReason string
	// Gists holds ever shorter versions of Reason that explain only the comparison, for a card that would otherwise
	// have no room for that. A card without a comparison has none.
	Gists []string
	// Routine means that the event brings no news, as with most heartbeats.
	Routine bool
	// Forbidden means that the server did something that Raft doesn't allow. The text says so too.
	Forbidden bool
}

// Describe returns the card for the latest event, or the zero value if the run keeps no trace.
func Describe(in In) (card Card) {
	e := latestEvent(in)
	if e == nil {
		return Card{}
	}

	switch {
	case in.allowsOnlyName():
		card = nameOnly(e)
	case e.isForRunningServer():
		card = tellServerEvent(e).finish()
	case e.Kind == cluster.KindAction:
		card = describeAction(e)
	case e.Kind == netsim.Lost:
		card = describeLoss(e)
	case in.View.Server(e.owner().Server) != nil:
		card = nameOnly(e) // its code broke the contract, so its state says nothing
		card.Reason = e.remarks()
	case in.View.Client(e.owner().Client) != nil || in.Before.client(e.owner().Client) != nil:
		card = describeClientEvent(e)
	case e.Kind == netsim.Timer: // the operator's
		card = describeAction(e)
	default: // the start of the run, or a reply for a client that is no longer active
		card = nameOnly(e)
	}
	card.Title = "The latest event"
	card.Marks = append(card.Marks, arrival(e)...)
	return card
}

// latestEvent returns the event that in describes, or nil if the run keeps no trace.
func latestEvent(in In) *event {
	record, ok := in.World.Trace(in.View.Events)
	if !ok {
		return nil
	}
	return &event{Record: record, view: in.View, before: in.Before, notes: latestNotes(in.World), entryIsAskedLater: in.EntryIsAskedLater}
}

// latestNotes returns the narration of the latest event.
func latestNotes(world *cluster.Session) []cluster.Note {
	notes, _ := world.Notes(0)
	first := len(notes)
	for first > 0 && notes[first-1].ID == world.Events() {
		first--
	}
	return slices.Clip(notes[first:])
}

// arrival returns the mark for the link that e's message arrived on, if any. The message itself is gone by now.
func arrival(e *event) []scene.Thing {
	if e.Kind != netsim.Delivery {
		return nil
	}
	return []scene.Thing{scene.ThingLink(e.sender(), e.owner())}
}

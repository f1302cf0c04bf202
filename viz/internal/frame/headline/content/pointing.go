package content

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/scene"
)

// A card is linked to the cluster view in two ways: the servers and letters that it names become chips, and its Subject
// is highlighted in the view. The automatic caption already knows where its names are. Lesson text is free-form prose,
// so package pointing has to scan it. A "letter" is a client operation, which the cluster view shows as a short label.

// annotateFromCaption sets card's chips and subject from the automatic caption.
func annotateFromCaption(card *headline.Card, v *cluster.View, caption *voice.Caption) {
	card.Chips = captionChips(v, caption.Marks)
	of := caption.Subject
	card.Subject = scene.Subject{Server: of.Server, Index: of.Index, Copies: of.Copies, Voters: of.Voters}

	// If the caption names no term and the logs differ at its index, DisputedTerm chooses which entry is marked.
	card.Subject.Term = cmp.Or(of.Term, pointing.DisputedTerm(v, of.Index, of.Server))
	if of.Operation.Client != 0 {
		card.Subject.Operation = scene.ThingOperation(of.Operation.Client, of.Operation.Seq)
	}
}

// captionChips returns the automatic caption's chips. Only the first mention of each server or letter gets one.
func captionChips(v *cluster.View, marks []voice.Mark) (chips []headline.Chip) {
	for i, mark := range marks {
		same := func(m voice.Mark) bool { return m.Server == mark.Server && m.Operation == mark.Operation }
		if slices.ContainsFunc(marks[:i], same) {
			continue
		}
		server := v.Server(mark.Server)
		switch {
		// A mark with no server refers to a letter.
		case mark.Server == raft.None:
			chips = append(chips, headline.Chip{From: mark.From, To: mark.To, Shape: headline.Letter, Term: mark.Term})
		case server != nil:
			chips = append(chips, headline.Chip{From: mark.From, To: mark.To, Shape: shapeOf(server), Term: server.Raft.Term})
		}
	}
	return chips
}

// serverChips returns chips for the servers mentioned in text, skipping any that aren't in the run.
func serverChips(v *cluster.View, text string, hidesRoles bool) (chips []headline.Chip) {
	for _, m := range pointing.Mentions(text) {
		server := v.Server(m.Server)
		if server == nil {
			continue
		}
		chip := headline.Chip{From: m.From, To: m.To, Shape: shapeOf(server), Term: server.Raft.Term}
		if server.Up && hidesRoles { // the chip must reveal neither the role nor the term
			chip.Shape = headline.Follower
			chip.Term = 0
		}
		chips = append(chips, chip)
	}
	return chips
}

// shapeOf returns s's shape in the cluster view. A follower outside any configuration, such as a removed server, is
// drawn as if crashed.
func shapeOf(s *cluster.ServerView) headline.Shape {
	isOutsider := s.Standing == cluster.Outside && s.Raft.Role == raft.Follower
	switch {
	case !s.Up || isOutsider:
		return headline.Crashed
	case s.Raft.Role == raft.Leader:
		return headline.Leader
	case s.Raft.Role == raft.Candidate:
		return headline.Candidate
	}
	return headline.Follower
}

package headline

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/scene"
)

// A card is linked to the cluster view in two ways: the servers and letters that it names become chips, and its Subject
// is highlighted in the view. The automatic caption already knows where its names are. Lesson text is free-form prose,
// so package pointing has to scan it.
//
// A "letter" is a client operation, which the cluster view shows as a short label.

// captionSubject returns what to highlight for the automatic caption.
func captionSubject(v *cluster.View, of voice.Subject) scene.Subject {
	subject := scene.Subject{Server: of.Server, Index: of.Index, Copies: of.Copies, Voters: of.Voters}

	// If the caption names no term and the logs differ at its index, DisputedTerm chooses which entry is marked.
	subject.Term = cmp.Or(of.Term, pointing.DisputedTerm(v, of.Index, of.Server))
	if of.Operation.Client != 0 {
		subject.Operation = scene.ThingOperation(of.Operation.Client, of.Operation.Seq)
	}
	return subject
}

// captionChips returns the automatic caption's chips. Only the first mention of each server or letter gets one.
func captionChips(v *cluster.View, marks []voice.Mark) (chips []Chip) {
	for i, mark := range marks {
		same := func(m voice.Mark) bool { return m.Server == mark.Server && m.Operation == mark.Operation }
		if slices.ContainsFunc(marks[:i], same) {
			continue
		}
		server := v.Server(mark.Server)
		switch {
		// A mark with no server refers to a letter.
		case mark.Server == raft.None:
			chips = append(chips, Chip{From: mark.From, To: mark.To, Shape: Letter, Term: mark.Term})
		case server != nil:
			chips = append(chips, Chip{From: mark.From, To: mark.To, Shape: shapeOf(server), Term: server.Raft.Term})
		}
	}
	return chips
}

// serverChips returns chips for the servers mentioned in text, skipping any that aren't in the run.
func serverChips(v *cluster.View, text string, hidesRoles bool) (chips []Chip) {
	for _, m := range pointing.Mentions(text) {
		server := v.Server(m.Server)
		if server == nil {
			continue
		}
		chip := Chip{From: m.From, To: m.To, Shape: shapeOf(server), Term: server.Raft.Term}
		if server.Up && hidesRoles { // the chip must reveal neither the role nor the term
			chip.Shape = Follower
			chip.Term = 0
		}
		chips = append(chips, chip)
	}
	return chips
}

// shapeOf returns s's shape in the cluster view. A follower outside any configuration, such as a removed server, is
// drawn as if crashed.
func shapeOf(s *cluster.ServerView) Shape {
	isOutsider := s.Standing == cluster.Outside && s.Raft.Role == raft.Follower
	switch {
	case !s.Up || isOutsider:
		return Crashed
	case s.Raft.Role == raft.Leader:
		return Leader
	case s.Raft.Role == raft.Candidate:
		return Candidate
	}
	return Follower
}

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

// A card points at the things of which it speaks, in two ways. In its text, the names of servers and letters
// become chips, which look like those things in the picture. In the picture, its Subject is marked. The automatic
// caption comes with the positions of its names. A lesson's text is a teacher's prose, so package pointing
// searches its words.
//
// A "letter" is a client's operation, which the picture shows by a short label.

// captionSubject returns the things in the picture that the automatic caption is about.
func captionSubject(v *cluster.View, of voice.Subject) scene.Subject {
	subject := scene.Subject{Server: of.Server, Index: of.Index, Copies: of.Copies, Voters: of.Voters}

	// If the caption names no term and the logs differ at its index, DisputedTerm chooses which entry is marked.
	subject.Term = cmp.Or(of.Term, pointing.DisputedTerm(v, of.Index, of.Server))
	if of.Operation.Client != 0 {
		subject.Operation = scene.ThingOperation(of.Operation.Client, of.Operation.Seq)
	}
	return subject
}

// captionChips returns the chips of the automatic caption. Only the first mention of a server or a letter is a chip.
func captionChips(v *cluster.View, marks []voice.Mark) (chips []Chip) {
	for i, mark := range marks {
		same := func(m voice.Mark) bool { return m.Server == mark.Server && m.Operation == mark.Operation }
		if slices.ContainsFunc(marks[:i], same) {
			continue
		}
		server := v.Server(mark.Server)
		switch {
		// A mark without a server is that of a letter.
		case mark.Server == raft.None:
			chips = append(chips, Chip{From: mark.From, To: mark.To, Shape: Letter, Term: mark.Term})
		case server != nil:
			chips = append(chips, Chip{From: mark.From, To: mark.To, Shape: shapeOf(server), Term: server.Raft.Term})
		}
	}
	return chips
}

// serverChips returns a chip for each server of the run that a text mentions.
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

// shapeOf returns the shape that a server has on the stage. A follower that belongs to no configuration, such as a
// removed one, looks like a crashed server.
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

package headline

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/scene"
)

// A card points at the things of which it speaks, in two ways. In its text, the names of servers and letters
// become chips, which look like those things in the picture. In the picture, its Subject is marked. The automatic
// caption comes with the positions of its names. A lesson's text is a teacher's prose, so package pointing
// searches its words.
//
// A "letter" is a client's operation, which the picture shows by a short label.

// pointByCaption gives a card the chips and the subject of the automatic caption. Only the first mention of a
// server or a letter is a chip.
func (in *Source) pointByCaption(card *Card) {
	sentence := &in.Sentence
	of := sentence.Subject
	card.Subject = scene.Subject{Server: of.Server, Index: of.Index, Copies: of.Copies, Voters: of.Voters}

	// If the caption names no term and the logs differ at its index, DisputedTerm chooses which entry is marked.
	card.Subject.Term = cmp.Or(of.Term, pointing.DisputedTerm(in.View, of.Index, of.Server))
	if of.Operation.Client != 0 {
		card.Subject.Operation = scene.ThingOperation(of.Operation.Client, of.Operation.Seq)
	}

	// If the words for a touch screen change the text, the positions of the marks are wrong, so it gets no chips.
	if in.ForDevice(sentence.Text) != sentence.Text {
		return
	}

	for i, mark := range sentence.Marks {
		same := func(m voice.Mark) bool { return m.Server == mark.Server && m.Operation == mark.Operation }
		if slices.ContainsFunc(sentence.Marks[:i], same) {
			continue
		}
		server := in.View.Server(mark.Server)
		switch {
		// A mark without a server is that of a letter.
		case mark.Server == raft.None:
			card.Chips = append(card.Chips, Chip{From: mark.From, To: mark.To, Shape: Letter, Term: mark.Term})
		case server != nil:
			card.Chips = append(card.Chips, Chip{From: mark.From, To: mark.To, Shape: shapeOf(server), Term: server.Raft.Term})
		}
	}
}

// pointByWords gives the card of a stop the chips and the subject that its words name. An open question gets chips
// but no subject, and a caption between two stops gets a subject but no chips.
func (in *Source) pointByWords(card *Card, caption *guide.Caption) {
	switch caption.Kind {
	case guide.Other:
		return
	case guide.Between:
		card.Subject = pointing.BetweenStops(in.View)
		return
	}

	// A chip has positions in the text, so the text must have its final words first.
	card.Text = in.ForDevice(card.Text)
	card.Chips = in.serverChips(card.Text)

	stops := in.World.Stops()
	switch caption.Kind {
	case guide.Note:
		card.Subject = pointing.AtNote(card.Text, in.View, stops)
	case guide.Task:
		card.Subject = pointing.AtNote(card.Text, in.View, stops)
		if !in.Guide.At(caption.Stop) { // the mark would jump to a server that the user restarts
			card.Subject.Server = raft.None
		}
	case guide.Watching:
		card.Subject = pointing.AfterQuestion(card.Text, in.View, stops)
	}
}

// serverChips returns a chip for each server of the run that a text mentions.
func (in *Source) serverChips(text string) (chips []Chip) {
	for _, m := range pointing.Mentions(text) {
		server := in.View.Server(m.Server)
		if server == nil {
			continue
		}
		chip := Chip{From: m.From, To: m.To, Shape: shapeOf(server), Term: server.Raft.Term}
		if server.Up && in.HidesRoles { // the chip must reveal neither the role nor the term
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

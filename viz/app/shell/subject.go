package shell

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/pointing"
	"raftarium/viz/internal/voice"
	"raftarium/viz/scene"
)

// pointAt gives the card of a sentence its chips and its subject. Only the first mention of a server or
// a letter is a chip.
func (s *Shell) pointAt(c *headline.Card, now voice.Sentence) {
	of := now.Subject
	c.Subject = scene.Subject{Server: of.Server, Index: of.Index, Copies: of.Copies, Voters: of.Voters}
	if of.Operation.Client != 0 {
		c.Subject.Operation = scene.ThingOperation(of.Operation.Client, of.Operation.Seq)
	}
	if s.forDevice(now.Text) != now.Text { // the marks have the positions of another text
		return
	}
	for i, mark := range now.Marks {
		same := func(m voice.Mark) bool { return m.Server == mark.Server && m.Operation == mark.Operation }
		server := s.view.Server(mark.Server)
		switch {
		case slices.ContainsFunc(now.Marks[:i], same):
		case mark.Server == raft.None:
			c.Chips = append(c.Chips, headline.Chip{From: mark.From, To: mark.To, Shape: headline.Letter, Term: mark.Term})
		case server != nil:
			c.Chips = append(c.Chips, headline.Chip{From: mark.From, To: mark.To, Shape: shapeOf(server), Term: server.Raft.Term})
		}
	}
}

// pointByWords gives the card of a stop the chips and the subject that its words name.
func (s *Shell) pointByWords(c *headline.Card, now *guide.Caption) {
	switch now.Kind {
	case guide.Other:
		return
	case guide.Between:
		c.Subject = pointing.BetweenStops(s.view)
		return
	}
	c.Text = s.forDevice(c.Text)
	for _, m := range pointing.Mentions(c.Text) {
		switch server := s.view.Server(m.Server); {
		case server == nil:
		case server.Up && s.hiddenParts().Has(script.PartRoles):
			c.Chips = append(c.Chips, headline.Chip{From: m.From, To: m.To, Shape: headline.Follower})
		default:
			c.Chips = append(c.Chips, headline.Chip{From: m.From, To: m.To, Shape: shapeOf(server), Term: server.Raft.Term})
		}
	}
	stops := s.player.World.Stops()
	switch now.Kind {
	case guide.Note:
		c.Subject = pointing.AtNote(c.Text, s.view, stops)
	case guide.Task:
		c.Subject = pointing.AtNote(c.Text, s.view, stops)
		if !s.guide.At(now.Stop) { // the ring would jump to a server that the user restarts
			c.Subject.Server = raft.None
		}
	case guide.Watching:
		c.Subject = pointing.AfterQuestion(c.Text, s.view, stops)
	}
}

// shapeOf returns the shape that a server has on the stage.
func shapeOf(s *cluster.ServerView) headline.Shape {
	switch {
	case !s.Up || s.Standing == cluster.Outside && s.Raft.Role == raft.Follower:
		return headline.Crashed
	case s.Raft.Role == raft.Leader:
		return headline.Leader
	case s.Raft.Role == raft.Candidate:
		return headline.Candidate
	}
	return headline.Follower
}

// subject returns the things that the view of the cluster marks. A note also points at the logs beside
// the service. A toast hides the sentence, and its marks with it.
func (s *Shell) subject() scene.Subject {
	marks := s.tab == tabCluster || s.tab == tabKeys && s.guide.Pauses()
	if !marks || s.headlineIn.Toast.Text != "" {
		return scene.Subject{}
	}
	return s.headlineIn.Subject
}

package shell

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// feedPanel narrates the run around the playhead. A click on a line goes to its instant.
type feedPanel struct {
	filter filter
	opened []foldKey // the folded lines that the user opened
	skip   int       // the number of newest lines above the edge
	rows   rowCounter

	folding folding
	presses []feedPress // of the visible lines
}

// The feed has notesKept notes before the playhead. It searches notesAhead notes after the
// playhead, and shows linesAhead of them.
const (
	notesKept  = 500
	notesAhead = 16
	linesAhead = 1
)

func (p *feedPanel) draw(s *Shell, f frame, r draw.Rect) {
	c := &s.ctx
	c.List.Rect(r, 0, c.Theme.Panel)
	past, notes := s.notes()
	lines := p.folding.fold(past, &p.filter, p.opened)
	for i, end := 0, len(lines)+linesAhead; i < len(notes) && len(lines) < end && r.H > 5*c.ControlHeight(); i++ {
		if p.filter.passes(&notes[i]) {
			lines = append(lines, scene.FeedLine{Note: notes[i], Ahead: true})
		}
	}
	if p.skip > 0 {
		p.skip = min(p.skip, f.NarrationEnd(r, lines))
	}
	shown := f.Narration(r, lines, p.skip)
	p.presses = slices.Grow(p.presses[:0], shown)[:shown]
	for i := range shown {
		p.presses[i] = feedPress(lines[len(lines)-1-p.skip-i])
		n := &s.tree.Nodes[len(s.tree.Nodes)-shown+i]
		if s.on(n.ID, &p.presses[i]) == c.Hover {
			c.List.Rect(n.Rect, 0, c.Theme.Text.Fade(0.06))
		}
	}
	b := ui.Button{ID: s.on("feed/filter", showDialog{dialogFilter}), Label: p.filter.String(), Value: "filters the events", Kind: ui.Link}
	head := cutTop(&r, f.NarrationHead())
	c.Button(cutRight(&head, min(c.ButtonWidth(b), max(head.W-150, 56))), b)
}

func (p *feedPanel) scroll(_ *Shell, by draw.Point) {
	p.skip = max(p.skip+p.rows.add(by.Y, scrollRow), 0)
}

// feedPress is a click on a line. A folded line opens or closes. Any other line goes to its
// instant, and opens the story of its operation or election.
type feedPress scene.FeedLine

func (l *feedPress) apply(m *model) {
	if l.Folds > 0 {
		key := foldKeyOf(&l.Note)
		if i := slices.Index(m.feed.opened, key); i >= 0 {
			m.feed.opened = slices.Delete(m.feed.opened, i, i+1)
		} else {
			m.feed.opened = append(m.feed.opened, key)
		}
		return
	}
	n := l.Note
	m.leave()
	switch {
	case n.Client != 0 && n.Seq != 0:
		showStory{story.Subject{Client: n.Client, Seq: n.Seq}}.apply(m)
	case n.Kind == cluster.NoteLeader:
		showStory{story.Subject{Elected: n.Term}}.apply(m)
	case n.Kind == cluster.NoteViolation:
		m.story = storyPanel{} // the card of the violation opens on arrival
	}
	m.jump(func() { m.travel.SeekEvent(n.ID) }, seeking{arrived: m.visited})
}

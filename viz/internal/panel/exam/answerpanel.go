// Package exam shows exam questions beside their logs: the answer to a question about the present logs,
// and the practice with generated logs and histories.
package exam

import (
	"fmt"
	"strconv"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The user can ask about the present logs: "Can this server win an election?", "Can this entry be lost?" or
// "Can it be committed?". A panel shows the answer with its reason. If some continuation of the run
// demonstrates the answer, the button "Show me" plays it. The IDs of the panel's nodes begin with
// "outlook/".

// Invitation tells the user which questions there are, in a run that starts from typed or pasted logs.
const Invitation = "Select a server to ask whether it can win an election, or an entry to ask whether it can be lost."

const commitQuestion = "Can it be committed?"

// Questions returns the questions about a server or a log entry, the most common first. It returns
// nil for other things.
func Questions(v *cluster.View, t scene.Thing) []widget.Item {
	s := v.Server(t.Server)
	if s == nil {
		return nil
	}
	switch {
	case t.Kind == scene.Server:
		electable := script.Fact{Kind: script.FactElectable, Server: t.Server}
		return []widget.Item{{Label: "Can it win an election?", Intent: Ask{About: electable}}}
	case t.Kind == scene.Cell && s.Raft.Entry(t.Index) != nil:
		// Both questions name their entry by this fact, whose N is the index. Ask.Commit tells them apart.
		safe := script.Fact{Kind: script.FactSafe, N: int(t.Index), Term: s.Raft.Entry(t.Index).Term}
		return []widget.Item{
			{Label: "Can this entry be lost?", Intent: Ask{About: safe}},
			{Label: commitQuestion, Intent: Ask{About: safe, Commit: true}},
		}
	}
	return nil
}

// AnswerPanel is the panel with the answer to a question about a server or a log entry. It takes the place
// of the cluster, so that the logs stay in view.
type AnswerPanel struct {
	Asked   Ask
	Answer  cluster.Answer
	Remarks []string // warnings below the answer; empty ones are skipped

	top float32 // the scroll position
}

// In has all that the panel may read.
type In struct {
	View   *cluster.View // at the instant of the question
	Window draw.Point    // its size
	Narrow bool          // the layout of a phone
	Scale  float32       // at least 1
}

// Scroll implements [widget.Scroller].
func (p *AnswerPanel) Scroll(by draw.Point) { p.top += by.Y }

// spacing returns the room around the panel, and between its edge and its contents.
func (in In) spacing() (margin, padding float32) {
	switch {
	case in.Window.X < 360: // on the smallest phones, three buttons must still share a row
		return 4, 8
	case in.Narrow:
		return 8, 12
	}
	return 24, 20
}

// Split divides an area between the panel and the logs. The panel is at the left of the logs in a wide
// area, and below them otherwise.
func (p *AnswerPanel) Split(c widget.Surface, r draw.Rect, in In) (panel, logs draw.Rect) {
	margin, padding := in.spacing()
	needed := func(width float32) float32 { return p.card(c, in).height(width-2*padding) + 2*padding }
	widget.CutBottom(&r, 8)

	if fitsSideBySide(r) {
		widget.CutLeft(&r, margin)
		const usualWidth, leastShare, mostShare = 340, 0.35, 0.48 // of the panel: points, and shares of the area
		panel = widget.CutLeft(&r, float32(int(max(r.W*leastShare, min(r.W*mostShare, usualWidth)))))
		panel.H = min(panel.H, needed(panel.W))
		widget.CutLeft(&r, margin/2)
		return panel, r
	}

	width := r.W - 2*margin
	// The panel keeps at least this height, even if the logs then get less than logsHeight.
	least := 2*padding + c.ControlHeight() + 2*c.Size(ui.SizeTitle) // the buttons and the verdict
	logs = widget.CutTop(&r, min(logsHeight(len(in.View.Servers), r.H, needed(width)), r.H-least))
	return draw.Rect{X: r.X + margin, Y: r.Y, W: width, H: min(r.H, needed(width))}, logs
}

// Draw draws the panel in r.
func (p *AnswerPanel) Draw(c widget.Surface, r draw.Rect, in In) {
	_, padding := in.spacing()
	c.List.Box(r, 10, c.Theme.Panel, c.Theme.Line, 1)
	c.Add(ui.Node{ID: "outlook/question", Role: ui.RoleGroup, Label: p.Answer.Question, Rect: r})
	p.card(c, in).draw(r.Inset(padding), &p.top)
}

// card returns the texts and the buttons of the panel.
func (p *AnswerPanel) card(c widget.Surface, in In) *card {
	card := newCard(c, in.Narrow, in.textScale())
	card.addLead("outlook/answer", p.verdict(in.View), c.Theme.Text)
	card.addText("outlook/reason", p.Answer.Reason, c.Theme.Text)
	card.addLaterVotes(&p.Answer)
	for i, text := range p.Remarks {
		if text != "" {
			card.addText("outlook/remark/"+strconv.Itoa(i+1), text, c.Theme.Warning)
		}
	}

	if p.Answer.Demo != nil {
		card.addButton(ui.Button{ID: c.On("outlook/show", ShowDemo{}), Label: "Show me", Kind: ui.Primary})
	}
	if p.asksAboutLoss() {
		card.addButton(ui.Button{ID: c.On("outlook/commit", Ask{About: p.Asked.About, Commit: true}), Label: commitQuestion})
	}
	card.addButton(ui.Button{ID: c.On("outlook/close", Close{}), Label: "Close"})
	return card
}

// textScale returns the scale of the panel's texts. They grow less than the logs, because a presentation
// has no room for a whole proof in the size of its captions.
func (in In) textScale() float32 { return max(in.Scale*0.75, 1) }

// asksAboutLoss reports whether the question is "Can this entry be lost?". The question about committing
// has the same kind of fact.
func (p *AnswerPanel) asksAboutLoss() bool {
	return p.Asked.About.Kind == script.FactSafe && !p.Asked.Commit
}

// verdict returns the first sentence of the answer. If an entry can be lost although a majority stores it,
// the sentence says so, because that is the surprise of Figure 8 in the paper.
func (p *AnswerPanel) verdict(v *cluster.View) string {
	// While servers are down, a Yes lets them restart, and the answer keeps its own words.
	if !p.asksAboutLoss() || p.Answer.Decision != cluster.Yes || len(p.Answer.Down) > 0 {
		return p.Answer.Verdict()
	}

	index := raft.Index(p.Asked.About.N)
	copies := 0 // on disk
	for i := range v.Servers {
		s := &v.Servers[i]
		if e := s.Raft.Entry(index); e != nil && e.Term == p.Asked.About.Term && index <= s.Durable {
			copies++
		}
	}
	if copies < raft.Quorum(len(v.Servers)) {
		return p.Answer.Verdict()
	}
	return fmt.Sprintf("Yes, although %d of %d servers store it.", copies, len(v.Servers))
}

// Mark makes the logs show the votes of the answer, and the column of its entry.
func (p *AnswerPanel) Mark(options *scene.Options) {
	options.Answer = &p.Answer
	options.Whole = true // show short logs from index 1
	options.Subject = scene.Subject{}
	if p.Asked.About.Kind == script.FactSafe {
		options.Subject.Index = raft.Index(p.Asked.About.N)
	}
}

// AskAbout returns the question about another cell or server, or nil if it has none. A cell gets the
// same question as the present entry.
func (p *AnswerPanel) AskAbout(v *cluster.View, t scene.Thing) widget.Intent {
	questions := Questions(v, t)
	switch {
	case len(questions) == 0:
		return nil
	case p.Asked.Commit: // for a cell, the last question is that about committing
		return questions[len(questions)-1].Intent
	}
	return questions[0].Intent
}

// OfferServers lets a click on a server's name in the logs ask about it, because the cluster is hidden.
// Call it after drawing the logs.
func (p *AnswerPanel) OfferServers(c widget.Surface, v *cluster.View) {
	for i := range v.Servers {
		id := v.Servers[i].ID
		heading := c.Tree.Find("log/" + strconv.Itoa(int(id)))
		if heading == nil {
			continue
		}
		c.Add(ui.Node{
			ID:   c.On("outlook/server/"+strconv.Itoa(int(id)), p.AskAbout(v, scene.ThingServer(id))),
			Role: ui.RoleImage, Label: "Can " + words.Name(id) + " win an election?", Rect: heading.Rect, Focusable: true,
		})
	}
}

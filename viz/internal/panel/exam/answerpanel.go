// Package exam shows exam-style questions alongside the logs that they ask about.
//
// [AnswerPanel] answers a question about the current run's logs. [Practice] quizzes the user on generated logs and
// histories.
package exam

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The user can ask three questions about the current logs: "Can this server win an election?", "Can this entry be
// lost?" and "Can it be committed?". The panel shows the answer and the reasoning. If a continuation of the run
// demonstrates it, "Show me" plays that continuation. The panel's node IDs start with "outlook/".

// Invitation tells the user what they can ask when a run starts from typed or pasted logs.
const Invitation = "Select a server to ask whether it can win an election, or an entry to ask whether it can be lost."

const commitQuestion = "Can it be committed?"

// Questions returns the questions for a server or log entry, most common first. It returns nil for anything else.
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
		// Both questions identify the entry with this fact, where N is its index. Ask.Commit tells them apart.
		safe := script.Fact{Kind: script.FactSafe, N: int(t.Index), Term: s.Raft.Entry(t.Index).Term}
		return []widget.Item{
			{Label: "Can this entry be lost?", Intent: Ask{About: safe}},
			{Label: commitQuestion, Intent: Ask{About: safe, Commit: true}},
		}
	}
	return nil
}

// AnswerPanel shows the answer to a question about a server or log entry. It replaces the cluster view, so that the
// logs stay visible.
type AnswerPanel struct {
	Asked   Ask
	Answer  cluster.Answer
	Remarks []string // warnings below the answer; empty ones are skipped

	widget.ScrollPosition
}

// In holds the inputs to [AnswerPanel.Draw].
type In struct {
	View   *cluster.View // the state when the question was asked
	Window draw.Point    // window size
	Narrow bool          // use the phone layout
	Scale  float32       // at least 1
}

// spacing returns the panel's outer margin and inner padding.
func (in In) spacing() (margin, padding float32) {
	switch {
	case in.Window.X < 360: // on the smallest phones, three buttons must still share a row
		return 4, 8
	case in.Narrow:
		return 8, 12
	}
	return 24, 20
}

// Split divides r between the panel and the logs. The panel goes to the left of the logs if r is wide, and below them
// otherwise.
func (p *AnswerPanel) Split(c widget.Surface, r draw.Rect, in In) (panel, logs draw.Rect) {
	margin, padding := in.spacing()
	needed := func(width float32) float32 { return p.card(c, in).height(width-2*padding) + 2*padding }
	widget.CutBottom(&r, 8)

	if fitsSideBySide(r) {
		widget.CutLeft(&r, margin)
		const usualWidth, minShare, maxShare = 340, 0.35, 0.48 // panel width, in points and as fractions of r
		panel = widget.CutLeft(&r, float32(int(max(r.W*minShare, min(r.W*maxShare, usualWidth)))))
		panel.H = min(panel.H, needed(panel.W))
		widget.CutLeft(&r, margin/2)
		return panel, r
	}

	width := r.W - 2*margin
	// The panel keeps at least this height, even if the logs then get less than logsHeight.
	minHeight := 2*padding + c.ControlHeight() + 2*c.Size(ui.SizeTitle) // the buttons and the verdict
	english := *c.Context                                               // a translation scrolls instead of moving the logs
	english.Translations = nil
	neededInEnglish := p.card(widget.Surface{Context: &english, Bindings: c.Bindings}, in).height(width-2*padding) + 2*padding
	logs = widget.CutTop(&r, min(logsHeight(len(in.View.Servers), r.H, neededInEnglish), r.H-minHeight))
	return draw.Rect{X: r.X + margin, Y: r.Y, W: width, H: min(r.H, needed(width))}, logs
}

// Draw draws the panel in r.
func (p *AnswerPanel) Draw(c widget.Surface, r draw.Rect, in In) {
	_, padding := in.spacing()
	c.List.Box(r, 10, c.Theme.Panel, c.Theme.Line, 1)
	c.Add(ui.Node{ID: "outlook/question", Role: ui.RoleGroup, Label: p.Answer.Question, Rect: r})
	p.card(c, in).draw(r.Inset(padding), &p.ScrollY)
}

// card builds the panel's text and buttons.
func (p *AnswerPanel) card(c widget.Surface, in In) *card {
	card := newCard(c, in.Narrow, in.textScale())
	card.addLead("outlook/answer", p.verdict(in.View), c.Theme.Text)
	card.addText("outlook/reason", names.ForScreen(p.Answer.Reason), c.Theme.Text)
	card.addLaterVotes(&p.Answer)
	card.addText("outlook/premises", "Premises: "+strings.Join(p.Answer.Premises, " "), c.Theme.Text)
	for i, text := range p.Remarks {
		if text != "" {
			card.addText("outlook/remark/"+strconv.Itoa(i+1), names.ForScreen(text), c.Theme.Warning)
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

// textScale returns the panel's text scale. It's smaller than the logs' scale, because a whole proof wouldn't fit at a
// presentation's caption size.
func (in In) textScale() float32 { return max(in.Scale*0.75, 1) }

// asksAboutLoss reports whether the question is "Can this entry be lost?". The commit question uses the same kind of
// fact.
func (p *AnswerPanel) asksAboutLoss() bool {
	return p.Asked.About.Kind == script.FactSafe && !p.Asked.Commit
}

// verdict returns the first sentence of the answer. If an entry can be lost although a majority stores it,
// the sentence says so, because that is the surprise of Figure 8 in the paper.
func (p *AnswerPanel) verdict(v *cluster.View) string {
	// During faults, a Yes may need some of them to end, so keep the answer's own wording.
	if !p.asksAboutLoss() || p.Answer.Decision != cluster.Yes || p.Answer.WhileDown != "" {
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

// Mark sets options so that the logs show the answer's votes and highlight its entry's column.
func (p *AnswerPanel) Mark(options *scene.Options) {
	options.Answer = &p.Answer
	options.Whole = true // show short logs from index 1
	options.Subject = scene.Subject{}
	if p.Asked.About.Kind == script.FactSafe {
		options.Subject.Index = raft.Index(p.Asked.About.N)
	}
}

// AskAbout returns the intent that asks about another cell or server, or nil if there's nothing to ask. For a cell, it
// asks whether the entry can be committed if that was the last question, and otherwise whether it can be lost.
func (p *AnswerPanel) AskAbout(v *cluster.View, t scene.Thing) widget.Intent {
	questions := Questions(v, t)
	switch {
	case len(questions) == 0:
		return nil
	case p.Asked.Commit: // a cell's last question is the commit question
		return questions[len(questions)-1].Intent
	}
	return questions[0].Intent
}

// BindServerNames lets the user ask about a server by clicking its name in the logs, since the cluster view is hidden.
// Call it after drawing the logs.
func (p *AnswerPanel) BindServerNames(c widget.Surface, v *cluster.View) {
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

// Package exam shows exam questions beside their logs: the answer to a question about the present logs,
// and the practice with generated logs and histories.
package exam

import (
	"fmt"
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Invitation tells the user of given logs which questions there are.
const Invitation = "Select a server to ask whether it can win an election, or an entry to ask whether it can be lost."

const commitQuestion = "Can it be committed?"

// Questions returns the questions about a server or a log entry, the most common first. It returns
// nil for other things.
func Questions(v *cluster.View, t scene.Thing) []widget.Item {
	switch s := v.Server(t.Server); {
	case s == nil:
	case t.Kind == scene.Server:
		electable := script.Fact{Kind: script.FactElectable, Server: t.Server}
		return []widget.Item{{Label: "Can it win an election?", Intent: Ask{About: electable}}}
	case t.Kind == scene.Cell && s.Raft.Entry(t.Index) != nil:
		safe := script.Fact{Kind: script.FactSafe, N: int(t.Index), Term: s.Raft.Entry(t.Index).Term}
		return []widget.Item{
			{Label: "Can this entry be lost?", Intent: Ask{About: safe}},
			{Label: commitQuestion, Intent: Ask{About: safe, Commit: true}},
		}
	}
	return nil
}

// Outlook is the panel with the answer to a question about a server or a log entry. It takes the place
// of the cluster, so that the logs stay in view.
type Outlook struct {
	Asked   Ask
	Answer  cluster.Answer
	Remarks []string // the warnings and the note on the given logs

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
func (o *Outlook) Scroll(by draw.Point) { o.top += by.Y }

// spacing returns the room around the panel, and between its edge and its contents.
func (in In) spacing() (margin, padding float32) {
	switch {
	case in.Window.X < 360: // three buttons still share a row
		return 4, 8
	case in.Narrow:
		return 8, 12
	}
	return 24, 20
}

// Split divides an area between the panel and the logs. The panel is at the left of the logs, or below
// them if the area is upright.
func (o *Outlook) Split(c widget.Surface, r draw.Rect, in In) (panel, logs draw.Rect) {
	margin, padding := in.spacing()
	needed := func(width float32) float32 { return o.card(c, in).height(width-2*padding) + 2*padding }
	widget.CutBottom(&r, 8)
	if beside(r) {
		widget.CutLeft(&r, margin)
		panel = widget.CutLeft(&r, float32(int(max(r.W*0.35, min(r.W*0.48, 340)))))
		panel.H = min(panel.H, needed(panel.W))
		widget.CutLeft(&r, margin/2)
		return panel, r
	}
	width := r.W - 2*margin
	least := 2*padding + c.ControlHeight() + 2*c.Size(ui.SizeTitle) // the buttons and the verdict
	logs = widget.CutTop(&r, min(logsHeight(len(in.View.Servers), r.H, needed(width)), r.H-least))
	return draw.Rect{X: r.X + margin, Y: r.Y, W: width, H: min(r.H, needed(width))}, logs
}

// Draw draws the panel in r.
func (o *Outlook) Draw(c widget.Surface, r draw.Rect, in In) {
	_, padding := in.spacing()
	c.List.Box(r, 10, c.Theme.Panel, c.Theme.Line, 1)
	c.Add(ui.Node{ID: "outlook/question", Role: ui.RoleGroup, Label: o.Answer.Question, Rect: r})
	o.card(c, in).draw(r.Inset(padding), &o.top)
}

func (o *Outlook) card(c widget.Surface, in In) *card {
	k := newCard(c, in.Narrow, in.textScale())
	k.addLead("outlook/answer", o.verdict(in.View), c.Theme.Text)
	k.addText("outlook/reason", o.Answer.Reason, c.Theme.Text)
	k.addLaterVotes(&o.Answer)
	for i, text := range o.Remarks {
		if text != "" {
			k.addText("outlook/remark/"+strconv.Itoa(i+1), text, c.Theme.Warning)
		}
	}
	if o.Answer.Demo != nil {
		k.addButton(ui.Button{ID: c.On("outlook/show", ShowDemo{}), Label: "Show me", Kind: ui.Primary})
	}
	if o.asksAboutLoss() {
		k.addButton(ui.Button{ID: c.On("outlook/commit", Ask{About: o.Asked.About, Commit: true}), Label: commitQuestion})
	}
	k.addButton(ui.Button{ID: c.On("outlook/close", Close{}), Label: "Close"})
	return k
}

// textScale returns the scale of the panel's texts. They grow less than the logs, because a presentation
// has no room for a whole proof in the size of its captions.
func (in In) textScale() float32 { return max(in.Scale*0.75, 1) }

func (o *Outlook) asksAboutLoss() bool {
	return o.Asked.About.Kind == script.FactSafe && !o.Asked.Commit
}

// verdict returns the decision. It names the surprise of Figure 8: a majority does not make an entry safe.
func (o *Outlook) verdict(v *cluster.View) string {
	if !o.asksAboutLoss() || o.Answer.Decision != cluster.Yes || len(o.Answer.Down) > 0 {
		return o.Answer.Verdict()
	}
	copies, index := 0, raft.Index(o.Asked.About.N)
	for i := range v.Servers {
		s := &v.Servers[i]
		if e := s.Raft.Entry(index); e != nil && e.Term == o.Asked.About.Term && index <= s.Durable {
			copies++
		}
	}
	if copies < raft.Quorum(len(v.Servers)) {
		return o.Answer.Verdict()
	}
	return fmt.Sprintf("Yes, although %d of %d servers store it.", copies, len(v.Servers))
}

// Mark makes the logs show the votes of the answer, and the column of its entry.
func (o *Outlook) Mark(options *scene.Options) {
	options.Answer = &o.Answer
	options.Whole = true
	options.Subject = scene.Subject{}
	if o.Asked.About.Kind == script.FactSafe {
		options.Subject.Index = raft.Index(o.Asked.About.N)
	}
}

// AskAbout returns the question about another cell or server, or nil if it has none. A cell gets the
// same question as the present entry.
func (o *Outlook) AskAbout(v *cluster.View, t scene.Thing) widget.Intent {
	questions := Questions(v, t)
	switch {
	case len(questions) == 0:
		return nil
	case o.Asked.Commit:
		return questions[len(questions)-1].Intent
	}
	return questions[0].Intent
}

// OfferServers lets a click on a server's name in the logs ask about it, because the cluster is hidden.
// Call it after drawing the logs.
func (o *Outlook) OfferServers(c widget.Surface, v *cluster.View) {
	for i := range v.Servers {
		id := v.Servers[i].ID
		heading := c.Tree.Find("log/" + strconv.Itoa(int(id)))
		if heading == nil {
			continue
		}
		c.Add(ui.Node{
			ID:   c.On("outlook/server/"+strconv.Itoa(int(id)), o.AskAbout(v, scene.ThingServer(id))),
			Role: ui.RoleImage, Label: "Can " + names.Server(id) + " win an election?", Rect: heading.Rect, Focusable: true,
		})
	}
}

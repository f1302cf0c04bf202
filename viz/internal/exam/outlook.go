// Package exam has the dialogs with exam questions: "What can happen?" about the present logs, and
// the practice with generated logs and histories.
package exam

import (
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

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

// Outlook is the answer to a question about a server or a log entry.
type Outlook struct {
	Asked   Ask
	Answer  cluster.Answer
	Remarks []string // the warnings and the note on the given logs
}

// Draw draws the dialog with the answer.
func (o *Outlook) Draw(c widget.Surface, d *widget.Dialog) {
	p := newPage(c, d)
	p.addText("outlook/question", o.Answer.Question, draw.SansBold, c.Theme.Text)
	p.addDecision(&o.Answer)
	for i, text := range o.Remarks {
		if text != "" {
			p.addText("outlook/remark/"+strconv.Itoa(i+1), text, draw.Sans, c.Theme.Warning)
		}
	}
	p.addVotes(&o.Answer)
	buttons := []ui.Button{{ID: c.On("outlook/close", widget.CloseDialog{}), Label: "Close"}}
	if o.Answer.Demo != nil {
		buttons[0] = ui.Button{ID: c.On("outlook/show", ShowDemo{}), Label: "Show me", Kind: ui.Primary}
	}
	if o.Asked.About.Kind == script.FactSafe && !o.Asked.Commit {
		buttons = append(buttons, ui.Button{ID: c.On("outlook/commit", Ask{About: o.Asked.About, Commit: true}), Label: commitQuestion})
	}
	p.draw("What can happen?", buttons...)
}

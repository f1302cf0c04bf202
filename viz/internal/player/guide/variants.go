package guide

import "raftarium/viz/internal/widget"

// Variant is a caption that a stop can show. The caption depends on the user's answer. The layout reserves the room of
// the largest variant, so that the picture does not jump.
type Variant struct {
	Caption
	Acts bool // the user can act on the run while it shows
}

// Variants returns the captions of a stop for all answers, so that the layout can reserve their room.
// It leaves out hints, short captions, and those whose text only a run can give.
func (g *Guide) Variants(stop int) []Variant {
	plain := Caption{Stop: stop, Caption: widget.Caption{Text: g.stops[stop].Text}}
	experiment := Caption{Stop: stop, Caption: widget.Caption{Lead: experimentLead}}
	all := []Variant{{Caption: plain}, {Caption: experiment, Acts: true}}
	if g.stops[stop].Turns != nil {
		return all // a task in turns has its own screen
	}

	addReplies := func(asked int) {
		for choice := unanswered; choice < len(g.question(asked).Choices); choice++ {
			reply := plain
			g.addReplyTo(&reply, asked, choice)
			all = append(all, Variant{Caption: reply})
		}
	}
	question := g.question(stop)
	switch {
	case g.stops[stop].Task:
		task := plain
		task.Lead = taskRulesLead
		all = append(all, Variant{Caption: task, Acts: true})
	case question != nil:
		open := plain
		open.Lead = questionLead
		open.Choices = question.Choices
		all = append(all, Variant{Caption: open})
		if !g.hasResultNote(stop) {
			addReplies(stop)
			break
		}
		for choice := range question.Choices {
			watch := plain
			watch.Lead = watchLead
			watch.More = []string{ownAnswer(question, choice)}
			all = append(all, Variant{Caption: watch})
		}
	case g.question(stop-1) != nil: // a note shows the reply to the question before it
		addReplies(stop - 1)
	}
	return all
}

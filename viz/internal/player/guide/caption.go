package guide

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
)

// This file writes the caption while the user follows the stops of a scenario: its notes, questions and tasks. A caption
// has a short lead, such as "Predict", a text, and further lines in More. After a question, the run first plays to the note
// with its result, and the reply to the user's answer shows together with that note.
//
// An unscripted future is one that the user has started by acting. A scenario may hide parts of the visualizer, such as
// the terms, until it has explained them. A stale caption describes an earlier instant than the playhead.

// Caption is the text for the playhead, with the stop that it describes.
type Caption struct {
	widget.Caption
	Stop    int             // NoStop before the first
	Choices []script.Choice // of an open question
	Asked   int             // the stop of the question to which the caption replies
	Kind    Kind
}

// Kind is the source of a caption's text.
type Kind uint8

// The kinds of captions.
const (
	Other    Kind = iota
	Note          // a note at its instant, a question with its reply, or the praise for a task
	Task          // an open task
	Question      // an open question
	Watching      // a question whose result the run is about to show
	Between       // between two stops: the thing to watch, or the latest action of the script
)

// The leads of captions that [Guide.Variants] lists too.
const (
	experimentLead = "Your experiment"
	questionLead   = "Predict"
	watchLead      = "Watch the run"
	taskRulesLead  = "The task needs its own rules. Try again."
)

// Caption returns the caption at the playhead. The guide must be active.
func (g *Guide) Caption() Caption {
	setting := g.owner.Setting()
	stop := g.Current()
	praise, inTask := g.Task() // praise is "" until the task is solved
	// On the way to a stop, the caption belongs to the stop before it in the list, which may be in another future.
	if g.PlaysToStop() {
		stop = g.destination - 1
		inTask = false
	}

	// The first case that applies wins. Only those after "stop == NoStop" may index g.stops outside a task.
	c := Caption{Stop: stop}
	switch {
	case inTask && praise != "":
		c.Caption = widget.Caption{Lead: "Done", Tone: widget.Right, Text: praise}
		c.Kind = Note
	case inTask:
		hints := setting.File.Hints()
		c.Lead, c.Tone = g.taskLead(stop)
		c.Text = g.stops[stop].Text
		c.Kind = Task
		c.More = hints[:min(g.hints, len(hints))]
	case g.InUnscriptedFuture():
		// The user has acted, so the notes do not describe this future. One of them may have invited the action.
		c.Lead = experimentLead
		c.Text = g.owner.Sentence()
	// The run plays towards the next stop, and the lesson has its own line for that way.
	case g.headsForNext(stop) && g.watchLine(stop) != "":
		c.Text = g.watchLine(stop)
		c.Kind = Between
	case g.Hidden() != 0 && g.PlaysToStop() && g.question(stop) == nil: // other words could name hidden parts
		c.Text = watchServers
		c.Kind = Between
	case stop == NoStop:
		c.Text = cmp.Or(setting.File.Summary(), setting.Name)
	// The way to the next stop has gone back to a fork before the last note, so that note is false here.
	case g.PlaysToStop() && g.question(stop) == nil && !g.leadsTo(stop):
		fork := g.player.Travel.Parting(g.Future(stop), g.player.Travel.Current())
		c.Lead = "Another future"
		c.Text = "The run continues from " + names.Clock(fork.At.Duration()) + "."
	// An expectation of the scenario fails between this stop and the next.
	case g.stops[stop].Failed != "":
		c.Caption = widget.Caption{Lead: "This run differs from its scenario", Tone: widget.Wrong, Text: g.stops[stop].Failed}
		c.More = []string{"The notes of the scenario may be false with these settings or this code."}
	case g.hasPassed(stop):
		c.Text = cmp.Or(g.latestAction(stop), g.watchLine(stop), watchServers)
		c.Stale = true
		c.Kind = Between
	default:
		g.describeStop(&c)
	}
	return c
}

// effectsWithin is the virtual time in which the effects of an action usually end.
const effectsWithin = 250 * time.Millisecond

// taskLead returns the lead of the caption for an open task, which tells the user how the attempt stands.
func (g *Guide) taskLead(task int) (string, widget.Tone) {
	p := g.player
	acted := g.stops[task].At // the time of the last action, or else the start of the task
	for _, st := range p.World.Performed() {
		acted = max(acted, st.At)
	}

	switch {
	case g.switchedRule(g.stops[task].Event, p.View.Events):
		return taskRulesLead, widget.Wrong
	case p.View.Now.Sub(acted) >= effectsWithin:
		return "Not solved yet. Go on, or try again.", widget.Wrong
	// The user has acted while time is paused, and the action has changed something.
	case g.InUnscriptedFuture() && !p.Playing && !g.owner.Setting().ActedInVain:
		return "Your turn: press Play to see the effect", widget.Neutral
	}
	return "Your turn", widget.Neutral
}

// describeStop fills the caption of a note or a question.
func (g *Guide) describeStop(c *Caption) {
	stop := &g.stops[c.Stop]
	c.Text = stop.Text
	c.Stale = g.player.View.Now != stop.At
	if c.Stale {
		c.Lead = "At " + names.Clock(stop.At.Duration())
	} else {
		c.Kind = Note
	}

	question := g.question(c.Stop)
	// passed means that the user has answered or skipped the question. After a skip, choice is unanswered.
	choice, passed := g.answers[c.Stop]
	switch {
	case question == nil: // a note, which may have the result of the question before it
		if g.question(c.Stop-1) != nil {
			g.addReply(c, c.Stop-1)
		}
	case !passed:
		c.Lead = questionLead
		c.Kind = Question
		if g.ChoicesShown() {
			c.Choices = question.Choices
		}
	case !g.hasResultNote(c.Stop): // no note follows, so the reply comes at once
		g.addReply(c, c.Stop)
	default:
		c.Lead = watchLead
		c.Kind = Watching
		c.Stale = false
		if choice != unanswered {
			c.More = []string{ownAnswer(question, choice)}
		}
	}
}

// ownAnswer repeats the user's choice while the run plays to its result.
func ownAnswer(question *script.Ask, choice int) string {
	return "Your answer: " + script.Caption(question.Choices[choice].Text)
}

// addReply adds the answer to a question, and the reply to the user's choice.
func (g *Guide) addReply(c *Caption, asked int) {
	choice, passed := g.answers[asked]
	if !passed {
		choice = unanswered
	}
	g.addReplyTo(c, asked, choice)
}

// addReplyTo adds the verdict on a choice, which may be unanswered, and the reply to that choice. The course needs no
// reply, because each of its questions leads to a note that gives the reason.
func (g *Guide) addReplyTo(c *Caption, asked, choice int) {
	choices := g.question(asked).Choices
	right := choices[slices.IndexFunc(choices, func(c script.Choice) bool { return c.Right })]
	answer, reply := script.Caption(right.Text), script.Caption(right.Reply)
	c.Replies = true
	c.Asked = asked
	c.Tone = widget.Right
	switch {
	case choice == unanswered:
		c.Lead = "Answer: " + answer
	case choices[choice].Right:
		c.Lead = "Correct: " + answer
	default:
		c.Lead = "Not correct. The answer is “" + answer + "”."
		c.Tone = widget.Wrong
		reply = "You chose “" + script.Caption(choices[choice].Text) + "”. " + script.Caption(choices[choice].Reply)
	}
	if _, inCourse := g.lessonStyle(); !inCourse {
		c.More = []string{reply}
	}
}

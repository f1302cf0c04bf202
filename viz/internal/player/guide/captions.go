package guide

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Captions writes the caption while the user follows the stops. It changes nothing.
//
// After a question, the run first plays to the note with its result, and the reply to the user's answer shows together
// with that note. Between two stops, the text of the last one may be false, so the caption says what to watch, or names
// the latest action of the scenario.
type Captions struct {
	player    *playback.Player
	owner     Owner
	stops     *StopList
	pos       *Position
	questions *Questions
	tasks     *Tasks
	staging   *Staging
}

// The leads of captions that [Captions.Variants] lists too.
const (
	experimentLead = "Your experiment"
	questionLead   = "Predict"
	watchLead      = "Watch the run"
	taskRulesLead  = "The task needs its own rules. Try again."
)

// Caption returns the caption at the playhead. The guide must be active.
func (cs *Captions) Caption() Caption {
	setting := cs.owner.Setting()
	stop := cs.pos.Current()
	praise, inTask := cs.tasks.Task() // praise is "" until the task is solved
	// On the way to a stop, the caption belongs to the stop before it in the list, which may be in another future.
	if cs.pos.PlaysToStop() {
		stop = cs.pos.destination - 1
		inTask = false
	}

	// The first case that applies wins. Only those after "stop == NoStop" may index the stops outside a task.
	c := Caption{Stop: stop}
	switch {
	case inTask && praise != "":
		c.Caption = widget.Caption{Lead: "Done", Tone: widget.Right, Text: praise}
		c.Kind = Note
	case inTask:
		c.Lead, c.Tone = cs.taskLead(stop)
		c.Text = cs.stops.all[stop].Text
		c.Kind = Task
		c.More, _ = cs.tasks.Hints()
	case cs.pos.InUnscriptedFuture():
		// The user has acted, so the notes do not describe this future. One of them may have invited the action.
		c.Lead = experimentLead
		c.Text = cs.owner.Sentence()
	// The run plays towards the next stop, and the lesson has its own line for that way.
	case cs.headsForNext(stop) && cs.watchLine(stop) != "":
		c.Text = cs.watchLine(stop)
		c.Kind = Between
	case cs.staging.Hidden() != 0 && cs.pos.PlaysToStop() && cs.stops.question(stop) == nil: // other words could name hidden parts
		c.Text = watchServers
		c.Kind = Between
	case stop == NoStop:
		c.Text = cmp.Or(setting.File.Summary(), setting.Name)
	// The way to the next stop has gone back to a fork before the last note, so that note is false here.
	case cs.pos.PlaysToStop() && cs.stops.question(stop) == nil && !cs.pos.leadsTo(stop):
		c.Lead = "Another future"
		c.Text = "The run continues from " + names.Clock(cs.pos.forkTo(stop).At.Duration()) + "."
	// An expectation of the scenario fails between this stop and the next.
	case cs.stops.all[stop].Failed != "":
		c.Caption = widget.Caption{Lead: "This run differs from its scenario", Tone: widget.Wrong, Text: cs.stops.all[stop].Failed}
		c.More = []string{"The notes of the scenario may be false with these settings or this code."}
	case cs.hasPassed(stop):
		c.Text = cmp.Or(cs.latestAction(stop), cs.watchLine(stop), watchServers)
		c.Stale = true
		c.Kind = Between
	default:
		cs.describeStop(&c)
	}
	return c
}

// effectsWithin is the virtual time in which the effects of an action usually end.
const effectsWithin = 250 * time.Millisecond

// taskLead returns the lead of the caption for an open task, which tells the user how the attempt stands.
func (cs *Captions) taskLead(task int) (string, widget.Tone) {
	p := cs.player
	acted := cs.stops.all[task].At // the time of the last action, or else the start of the task
	for _, st := range p.World.Performed() {
		acted = max(acted, st.At)
	}

	switch {
	case cs.tasks.switchedRule(cs.stops.all[task].Event, p.View.Events):
		return taskRulesLead, widget.Wrong
	case p.View.Now.Sub(acted) >= effectsWithin:
		return "Not solved yet. Go on, or try again.", widget.Wrong
	// The user has acted while time is paused, and the action has changed something.
	case cs.pos.InUnscriptedFuture() && !p.Playing && !cs.owner.Setting().ActedInVain:
		return "Your turn: press Play to see the effect", widget.Neutral
	}
	return "Your turn", widget.Neutral
}

// describeStop fills the caption of a note or a question.
func (cs *Captions) describeStop(c *Caption) {
	stop := &cs.stops.all[c.Stop]
	c.Text = stop.Text
	c.Stale = cs.player.View.Now != stop.At
	if c.Stale {
		c.Lead = "At " + names.Clock(stop.At.Duration())
	} else {
		c.Kind = Note
	}

	question := cs.stops.question(c.Stop)
	choice := cs.questions.choice(c.Stop)
	switch {
	case question == nil: // a note, which may have the result of the question before it
		if cs.stops.question(c.Stop-1) != nil {
			cs.addReply(c, c.Stop-1, cs.questions.choice(c.Stop-1))
		}
	case cs.questions.awaitsAnswer(c.Stop):
		c.Lead = questionLead
		c.Kind = Question
		if cs.questions.ChoicesShown() {
			c.Choices = question.Choices
		}
	case !cs.stops.hasResultNote(c.Stop): // no note follows, so the reply comes at once
		cs.addReply(c, c.Stop, choice)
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

// addReply adds the verdict on a choice, which may be unanswered, and the reply to that choice. In the course, only a
// wrong choice gets its reply, because the note after each question already explains the right one.
func (cs *Captions) addReply(c *Caption, asked, choice int) {
	choices := cs.stops.question(asked).Choices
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
	if _, inCourse := cs.pos.lessonStyle(); !inCourse || c.Tone == widget.Wrong {
		c.More = []string{reply}
	}
}

// hasPassed reports whether the run has left a stop for a later one, so that its text may be false by
// now. A question stays until its result shows. A run that plays through its notes keeps each of them,
// because nobody could read it otherwise.
func (cs *Captions) hasPassed(stop int) bool {
	questionStays := cs.stops.question(stop) != nil && (cs.questions.awaitsAnswer(stop) || cs.stops.hasResultNote(stop))
	if questionStays || !cs.pos.PausesAtStops() || stop == cs.stops.last() {
		return false
	}
	v, s := &cs.player.View, &cs.stops.all[stop]
	hasMovedOn := v.Now != s.At && v.Events != s.Event // time without an event changes nothing
	return cs.pos.PlaysToStop() || hasMovedOn
}

// watchServers is the caption between two stops if nothing more exact is known.
const watchServers = "Watch the servers."

// headsForNext reports whether the run plays from a stop to the next one, after Next or after Play.
func (cs *Captions) headsForNext(stop int) bool {
	return cs.pos.PlaysToStop() || (cs.player.Playing && stop != NoStop && cs.hasPassed(stop))
}

// watchLine returns the caption that a built-in lesson has for the way from a stop to the next one, or "".
func (cs *Captions) watchLine(stop int) string {
	style, _ := cs.pos.lessonStyle()
	line := style.watchAfter(stop)
	if line == "" || !cs.pos.leadsTo(stop+1) { // after Play, the run stays in its future
		return ""
	}
	return line
}

// latestAction returns a sentence about the latest fault, timeout or request after a stop, or "". Its words
// could name hidden parts, so there is none while a part is hidden.
func (cs *Captions) latestAction(stop int) string {
	if cs.staging.Hidden() != 0 {
		return ""
	}
	past, _ := cs.player.Notes()
	for _, n := range slices.Backward(past) {
		switch {
		case n.ID <= cs.stops.all[stop].Event:
			return ""
		case isWorthTelling(&n):
			return cs.owner.Retell(&n)
		}
	}
	return ""
}

// isWorthTelling reports whether n records a fault, a timeout or a request of the script. A cluster.Note isn't a stop,
// but the simulator's record of an event.
func isWorthTelling(n *cluster.Note) bool {
	// Named has the targets of the action, so a timeout counts only if it names a server.
	timesOut := n.Action == script.Timeout{}.Verb() && len(n.Named.Servers()) > 0
	return n.Kind == cluster.NoteAction && (timesOut || n.Fault || n.Says == cluster.SaysOperationBegins)
}

// Variants returns the captions of a stop for all answers, so that the layout can reserve their room.
// It leaves out hints, short captions, and those whose text only a run can give.
func (cs *Captions) Variants(stop int) []Variant {
	plain := Caption{Stop: stop, Caption: widget.Caption{Text: cs.stops.all[stop].Text}}
	experiment := Caption{Stop: stop, Caption: widget.Caption{Lead: experimentLead}}
	all := []Variant{{Caption: plain}, {Caption: experiment, Acts: true}}
	if cs.stops.all[stop].Turns != nil {
		return all // a task in turns has its own screen
	}

	addReplies := func(asked int) {
		for choice := unanswered; choice < len(cs.stops.question(asked).Choices); choice++ {
			reply := plain
			cs.addReply(&reply, asked, choice)
			all = append(all, Variant{Caption: reply})
		}
	}
	question := cs.stops.question(stop)
	switch {
	case cs.stops.all[stop].Task:
		task := plain
		task.Lead = taskRulesLead
		all = append(all, Variant{Caption: task, Acts: true})
	case question != nil:
		open := plain
		open.Lead = questionLead
		open.Choices = question.Choices
		all = append(all, Variant{Caption: open})
		if !cs.stops.hasResultNote(stop) {
			addReplies(stop)
			break
		}
		for choice := range question.Choices {
			watch := plain
			watch.Lead = watchLead
			watch.More = []string{ownAnswer(question, choice)}
			all = append(all, Variant{Caption: watch})
		}
	case cs.stops.question(stop-1) != nil: // a note shows the reply to the question before it
		addReplies(stop - 1)
	}
	return all
}

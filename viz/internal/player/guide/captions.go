package guide

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Captions writes the caption while the user is following the stops. It's read-only.
//
// After a question, feedback on the user's answer is held back until the run reaches the note with the result. Between
// stops, the previous stop's text may no longer be true, so the caption says what to watch for or reports the
// scenario's latest action.
type Captions struct {
	player    *playback.Player
	owner     Owner
	stops     *StopList
	pos       *Position
	questions *Questions
	tasks     *Tasks
	staging   *Staging
	bugCase   *Case
}

// Leads shared with [Captions.Variants].
const (
	experimentLead = "Your experiment"
	questionLead   = "Predict"
	watchLead      = "Watch the run"
	taskRulesLead  = "This task doesn't allow switching rules. Try again."
)

// Caption returns the caption at the playhead. The guide must be active.
func (cs *Captions) Caption() Caption {
	if cs.pos.InCase() {
		return cs.bugCase.adapt(cs.lessonCaption())
	}
	return cs.lessonCaption()
}

func (cs *Captions) lessonCaption() Caption {
	setting := cs.owner.Setting()
	stop := cs.pos.Current()
	praise, inTask := cs.tasks.Task() // praise is "" until the task is solved
	// While playing to a stop, use its predecessor in the list, which may be in another future.
	if cs.pos.PlaysToStop() {
		stop = cs.pos.destination - 1
		inTask = false
	}

	beat, inBeat := cs.pos.currentBeat()

	// Order matters here. Outside a task, stop is only a valid index after the "stop == NoStop" case.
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
		// The user has acted, perhaps at a note's invitation, so the notes don't describe this future.
		c.Lead = experimentLead
		c.Text = cs.owner.Sentence()
	case inBeat && cs.stops.question(stop) != nil: // the beat replaces the question, but the user's answer stays
		cs.describeStop(&c)
		c.Text = beat.text
	case inBeat:
		c.Text = beat.text
		c.Kind = Between
	// The run is playing to the next stop, and the lesson has a caption for that stretch.
	case cs.headsForNext(stop) && cs.watchCaption(stop) != "":
		c.Text = cs.watchCaption(stop)
		c.Kind = Between
	case cs.staging.Hidden() != 0 && cs.pos.PlaysToStop() && cs.stops.question(stop) == nil: // anything else might mention hidden parts
		c.Text = watchServers
		c.Kind = Between
	case stop == NoStop:
		c.Text = cmp.Or(setting.File.Summary(), setting.Name)
	// To reach the next stop we went back to a fork before the last note, so that note doesn't apply.
	case cs.pos.PlaysToStop() && cs.stops.question(stop) == nil && !cs.pos.leadsTo(stop):
		fork := names.Clock(cs.pos.forkTo(stop).At.Duration())
		if setting.ShowsRule { // a lead would replace the rule's sentence
			c.Text = "We go back to " + fork + ", and try again with the rule on."
			break
		}
		c.Lead = "Another future"
		c.Text = "The run continues from " + fork + "."
	// One of the scenario's expectations fails between this stop and the next.
	case cs.stops.all[stop].Failed != "":
		c.Caption = widget.Caption{Lead: "This run differs from its scenario", Tone: widget.Wrong, Text: cs.stops.all[stop].Failed}
		c.More = []string{"The scenario's notes may be wrong with these settings or this code."}
	case cs.hasPassed(stop):
		c.Text = cmp.Or(cs.latestAction(stop), cs.watchCaption(stop), watchServers)
		c.Stale = true
		c.Kind = Between
	default:
		cs.describeStop(&c)
	}

	// A violation is newer than any stale text. Its property would mean nothing while parts are still hidden.
	if v := cs.player.PausedAtViolation(); v != nil && c.Stale && cs.staging.Hidden() == 0 {
		report := damage.In(&cs.player.View)
		if cs.pos.InCase() || cs.questions.HasOpen() { // the server's mistake may be the answer
			report = damage.Report{}
		}
		c.Caption = widget.Caption{Text: report.Headline(v), Tone: widget.Violated}
	}
	return c
}

// settleTime is how long an action usually takes to play out, in virtual time.
const settleTime = 250 * time.Millisecond

// taskLead returns the lead for an open task, which tells the user how their attempt is going.
func (cs *Captions) taskLead(task int) (string, widget.Tone) {
	p := cs.player
	acted := cs.stops.all[task].At // the time of the last action, or else the start of the task
	for _, st := range p.World.Performed() {
		acted = max(acted, st.At)
	}

	switch {
	case cs.tasks.switchedRule(cs.stops.all[task].Event, p.View.Events):
		return taskRulesLead, widget.Wrong
	case p.View.Now.Sub(acted) >= settleTime:
		return "Not solved yet. Keep going, or try again.", widget.Wrong
	// The user acted while paused, and the action changed something.
	case cs.pos.InUnscriptedFuture() && !p.Playing && !cs.owner.Setting().ActionHadNoEffect:
		return "Your turn: press Play to see the effect", widget.Neutral
	}
	return "Your turn", widget.Neutral
}

// describeStop fills in c for a note or a question.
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
	case question == nil: // a note, which may give the previous question's result
		if cs.stops.question(c.Stop-1) != nil {
			cs.addFeedback(c, c.Stop-1, cs.questions.choice(c.Stop-1))
		}
	case cs.questions.awaitsAnswer(c.Stop):
		c.Lead = questionLead
		c.Kind = Question
		if cs.questions.ChoicesShown() {
			c.Choices = question.Choices
		}
	case !cs.stops.hasResultNote(c.Stop): // no note follows, so give feedback immediately
		cs.addFeedback(c, c.Stop, choice)
	default:
		c.Lead = watchLead
		c.Kind = Watching
		c.Stale = false
		if choice != unanswered {
			c.More = []string{yourAnswer(question, choice)}
		}
	}
}

// yourAnswer echoes the user's choice while the run plays out the result.
func yourAnswer(question *script.Ask, choice int) string {
	return "Your answer: " + script.Caption(question.Choices[choice].Text)
}

func rightChoice(question *script.Ask) script.Choice {
	return question.Choices[slices.IndexFunc(question.Choices, func(c script.Choice) bool { return c.Right })]
}

// addFeedback says whether choice was right, and adds the author's reply to it. choice may be unanswered. Built-in
// lessons only show the reply for a wrong choice, because the note after each question already explains the right one.
func (cs *Captions) addFeedback(c *Caption, asked, choice int) {
	choices := cs.stops.question(asked).Choices
	right := rightChoice(cs.stops.question(asked))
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
		c.Lead = "Not correct. Answer: " + answer
		c.Tone = widget.Wrong
		reply = "You chose “" + script.Caption(choices[choice].Text) + "”. " + script.Caption(choices[choice].Reply)
	}
	if _, inCourse := cs.pos.lessonStyle(); !inCourse || c.Tone == widget.Wrong {
		c.More = []string{reply}
	}
}

// hasPassed reports whether the run has moved on from stop towards a later one, so that its text may no longer be true.
// A question stays up until its result is shown. Notes also stay up in a run that doesn't pause at them, or nobody
// could read them.
func (cs *Captions) hasPassed(stop int) bool {
	questionStays := cs.stops.question(stop) != nil && (cs.questions.awaitsAnswer(stop) || cs.stops.hasResultNote(stop))
	if questionStays || !cs.pos.PausesAtStops() || stop == cs.stops.last() {
		return false
	}
	v, s := &cs.player.View, &cs.stops.all[stop]
	hasMovedOn := v.Now != s.At && v.Events != s.Event // time without an event changes nothing
	return cs.pos.PlaysToStop() || hasMovedOn
}

// watchServers is the default caption between stops.
const watchServers = "Watch the servers."

// headsForNext reports whether the run is playing from stop to the next one, after either Next or Play.
func (cs *Captions) headsForNext(stop int) bool {
	return cs.pos.PlaysToStop() || (cs.player.Playing && stop != NoStop && cs.hasPassed(stop))
}

// watchCaption returns a built-in lesson's caption for the stretch after stop, or "".
func (cs *Captions) watchCaption(stop int) string {
	style, _ := cs.pos.lessonStyle()
	line := style.watchAfter(stop)
	if line == "" || !cs.pos.leadsTo(stop+1) { // after Play, the run stays in its future
		return ""
	}
	return line
}

// latestAction describes the latest fault, timeout or request since stop, or returns "". It also returns "" while any
// parts are hidden, because the text might mention them.
func (cs *Captions) latestAction(stop int) string {
	if cs.staging.Hidden() != 0 {
		return ""
	}
	past, _ := cs.player.Notes()
	for _, n := range slices.Backward(past) {
		switch {
		case n.ID <= cs.stops.all[stop].Event:
			return ""
		case isNotableAction(&n):
			return cs.owner.Retell(&n)
		}
	}
	return ""
}

// isNotableAction reports whether n records a scripted fault, timeout or request. A cluster.Note is the simulator's
// record of an event, not a lesson's note.
func isNotableAction(n *cluster.Note) bool {
	// A timeout only counts if it targets a server.
	timesOut := n.Action == script.Timeout{}.Verb() && len(n.Named.Servers()) > 0
	return n.Kind == cluster.NoteAction && (timesOut || n.Fault || n.Says == cluster.SaysOperationBegins)
}

// Variants returns stop's caption for every possible answer, so that the layout can reserve enough space. It omits
// hints, short captions, and text that depends on running the scenario.
func (cs *Captions) Variants(stop int) []Variant {
	plain := Caption{Stop: stop, Caption: widget.Caption{Text: cs.stops.all[stop].Text}}
	experiment := Caption{Stop: stop, Caption: widget.Caption{Lead: experimentLead}}
	all := []Variant{{Caption: plain}, {Caption: experiment, AllowsActions: true}}
	if cs.stops.all[stop].Turns != nil {
		return all // a turn-based task has its own screen
	}

	if cs.pos.InCase() {
		if cs.stops.question(stop) == nil && cs.stops.question(stop-1) != nil {
			cs.addFeedback(&plain, stop-1, unanswered)
		}
		return cs.bugCase.variants(plain)
	}

	addReplies := func(asked int) {
		for choice := unanswered; choice < len(cs.stops.question(asked).Choices); choice++ {
			reply := plain
			cs.addFeedback(&reply, asked, choice)
			all = append(all, Variant{Caption: reply})
		}
	}
	question := cs.stops.question(stop)
	switch {
	case cs.stops.all[stop].Task:
		task := plain
		task.Lead = taskRulesLead
		all = append(all, Variant{Caption: task, AllowsActions: true})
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
			watch.More = []string{yourAnswer(question, choice)}
			all = append(all, Variant{Caption: watch})
		}
	case cs.stops.question(stop-1) != nil: // a note carries the feedback for the preceding question
		addReplies(stop - 1)
	}
	return all
}

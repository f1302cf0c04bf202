package shell

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// caption is the text for the playhead. The band shows it.
type caption struct {
	stop  int    // noStop before the first
	title string // stands in for an empty lead
	// lead is a short line above the text, such as the verdict on a prediction.
	lead string
	tone tone
	text string
	// more are further paragraphs: the reply to a choice, or hints.
	more    []string
	choices []script.Choice // of an open question
	replies bool            // the caption answers a question
	asked   int             // the stop of this question
	stale   bool            // the text describes an earlier instant
}

// tone is the meaning of a caption's lead.
type tone uint8

const (
	toneNeutral tone = iota
	toneRight
	toneWrong
	toneViolated
)

func (t tone) color(th *ui.Theme) draw.Color {
	return [...]draw.Color{toneNeutral: th.Accent, toneRight: th.OK, toneWrong: th.Warning, toneViolated: th.Danger}[t]
}

// captionNow returns the caption of a run with stops.
func (m *model) captionNow() caption {
	t := &m.talk
	at, _ := m.currentStop()
	praise, task := m.task()
	if t.bound != noStop {
		at, task = t.bound-1, false
	}
	c := caption{stop: at}
	switch {
	case task && praise != "":
		c.lead, c.tone, c.text = "Done", toneRight, praise
	case task:
		hints := m.origin.file.Hints()
		c.text, c.more = t.stops[at].Text, hints[:min(t.hints, len(hints))]
		c.lead, c.tone = m.taskLead(at)
	case m.strayed():
		c.lead, c.text = "What if", "This is another future. The notes of the scenario do not describe it."
	case at == noStop:
		c.text = cmp.Or(m.origin.file.Summary(), m.name)
	case t.bound != noStop && t.question(at) == nil && !m.leadsTo(at): // the last note is false here
		c.lead, c.text = "Another future", "The run continues from "+clockText(m.travel.Parting(t.future(at), m.travel.Current()).At.Duration())+"."
	case t.stops[at].Failed != "":
		c.lead, c.tone, c.text = "This run differs from its scenario", toneWrong, t.stops[at].Failed
		c.more = []string{"The notes of the scenario may be false with these settings or this code."}
	default:
		m.describeStop(&c)
	}
	return c
}

// effectsWithin is the virtual time in which the effects of an action usually end.
const effectsWithin = 250 * time.Millisecond

// taskLead returns the state of an open task.
func (m *model) taskLead(task int) (string, tone) {
	acted := m.talk.stops[task].At
	for _, st := range m.world.Performed() {
		acted = max(acted, st.At)
	}
	switch {
	case m.switchedRule(m.talk.stops[task].Event, m.view.Events):
		return "The task needs its own rules. Try again.", toneWrong
	case m.view.Now.Sub(acted) >= effectsWithin:
		return "Not solved yet. Go on, or try again.", toneWrong
	case m.strayed() && !m.playing:
		return "Your turn: press Play to see the effect", toneNeutral
	}
	return "Your turn", toneNeutral
}

// describeStop fills the caption of a note or a question.
func (m *model) describeStop(c *caption) {
	t := &m.talk
	q := t.question(c.stop)
	c.text, c.stale = t.stops[c.stop].Text, m.view.Now != t.stops[c.stop].At
	if c.stale {
		c.lead = "At " + clockText(t.stops[c.stop].At.Duration())
	}
	switch choice, passed := t.answers[c.stop]; {
	case q == nil && t.question(c.stop-1) != nil:
		t.reply(c, c.stop-1)
	case q == nil:
	case !passed && m.choicesShown():
		c.lead, c.choices = "Predict", q.Choices
	case !passed:
		c.lead = "Predict"
	case !t.explained(c.stop):
		t.reply(c, c.stop)
	case choice != unanswered:
		c.lead, c.stale = "Watch the run", false
		c.more = []string{"Your answer: " + script.Caption(q.Choices[choice].Text)}
	default:
		c.lead, c.stale = "Watch the run", false
	}
}

// reply adds the answer to a question, and the reply to the user's choice.
func (t *talk) reply(c *caption, asked int) {
	choices := t.question(asked).Choices
	right := choices[slices.IndexFunc(choices, func(c script.Choice) bool { return c.Right })]
	c.replies, c.asked, c.lead, c.tone = true, asked, "Answer: "+script.Caption(right.Text), toneRight
	switch choice, passed := t.answers[asked]; {
	case !passed || choice == unanswered:
		c.more = []string{script.Caption(right.Reply)}
	case choices[choice].Right:
		c.lead, c.more = "Correct: "+script.Caption(right.Text), []string{script.Caption(right.Reply)}
	default:
		c.lead, c.tone = "Not correct: "+script.Caption(choices[choice].Text), toneWrong
		c.more = []string{script.Caption(choices[choice].Reply), "The correct answer: " + script.Caption(right.Text)}
	}
}

// showHint shows one more hint of the task.
type showHint struct{}

func (showHint) apply(m *model) { m.talk.hints, m.band.top = m.talk.hints+1, scrollEnd }

// scrollEnd is a scroll position beyond all contents.
const scrollEnd = 1e6

var touchWords = strings.NewReplacer("right-click", "long-press", "Right-click", "Long-press", "double-click", "double-tap", "Double-click", "Double-tap")

// forDevice replaces the gestures of a mouse in a caption with those of a finger, on a touch screen.
func (s *Shell) forDevice(text string) string {
	if s.ctx.Touch && strings.Contains(text, "-click") {
		return touchWords.Replace(text)
	}
	return text
}

// ink returns the colour of the caption's text. A lead has the colour of the tone instead.
func (c *caption) ink(th *ui.Theme) draw.Color {
	switch {
	case c.stale:
		return th.Dim
	case c.lead == "" && c.tone >= toneWrong:
		return c.tone.color(th)
	}
	return th.Text
}

package guide

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/teach/cases"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Case adds what a case of "Find the bug" needs beyond a lesson. A wrong choice leaves its question open, and the user
// can go back to any step and answer from there.
//
// The stops get their meaning from their order. The first is the report. The first question has one choice for each
// step, and the steps are the notes just before it. Any notes in between set the scene:
//
//	stop  0       1      2 to 6  7            8            9 and later
//	      report  scene  steps   which step?  which rule?  explanations, damage and repaired run
type Case struct {
	player    *playback.Player
	stops     *StopList
	pos       *Position
	questions *Questions

	reviewed int    // the question from which the user last went back, or NoStop
	wrong    []pick // the wrong choices so far, each once, with the latest last
	// explainsWrong means that the caption says why the last of those is wrong. It lasts until the user moves on.
	explainsWrong bool
}

// pick identifies one choice of the question at a stop.
type pick struct{ asked, index int }

// Unsolved reports whether the user is in a case with an open question, so that nothing may point to the bug.
func (k *Case) Unsolved() bool { return k.questions.HasOpen() && k.pos.InCase() }

// SolvedByUser reports whether the user has given the right answer to the last question, rather than skipped it.
func (k *Case) SolvedByUser() bool {
	for stop := k.stops.last(); stop >= 0; stop-- {
		if question := k.stops.question(stop); question != nil {
			choice := k.questions.choice(stop)
			return choice != unanswered && question.Choices[choice].Right
		}
	}
	return false
}

// stepQuestion returns the stop that asks for the forbidden step, or NoStop.
func (k *Case) stepQuestion() int {
	return k.stops.firstQuestion()
}

// Steps returns the stops of the case's steps. A file with too few notes before its first question has none.
func (k *Case) Steps() []int {
	asked := k.stepQuestion()
	if asked == NoStop {
		return nil
	}
	return cases.Steps(asked, len(k.stops.all[asked].Ask.Choices))
}

// Choosing reports whether the user can answer the open question now, either at the question or at a step that they
// went back to.
func (k *Case) Choosing() bool {
	if !k.Unsolved() || k.pos.PlaysToStop() {
		return false
	}
	if k.player.AtQuestion() {
		return k.questions.ChoicesShown()
	}
	return k.reviewed == k.questions.open && slices.Contains(k.Steps(), k.pos.Current())
}

// ShownStep returns the choice that stands for the step at the playhead, such as "S2 in step 1", or "".
func (k *Case) ShownStep() string {
	if !k.atStop() {
		return ""
	}
	if index := k.stepAt(k.pos.Current()); index >= 0 {
		return k.stepChoices()[index].Text
	}
	return ""
}

// stepAt returns the 0-based index of the step that stop shows, or -1. A stop between the first question and the
// repaired run returns to the first step at or after its time, so it can show a message that is about to arrive.
func (k *Case) stepAt(stop int) int {
	if stop <= k.stepQuestion() || k.isRepaired(stop) {
		return slices.Index(k.Steps(), stop)
	}
	return slices.IndexFunc(k.Steps(), func(step int) bool { return k.stops.all[step].At >= k.stops.all[stop].At })
}

// AtLegalStep reports whether the playhead is at one of the steps that Raft allows.
func (k *Case) AtLegalStep() bool { return k.atStop() && k.showsLegalStep(k.pos.Current()) }

func (k *Case) showsLegalStep(stop int) bool {
	index := k.stepAt(stop)
	return index >= 0 && !k.stepChoices()[index].Right
}

func (k *Case) atStop() bool { return k.pos.InCase() && k.pos.At(k.pos.Current()) }

// stepChoices returns the choice for each step. The case must have steps.
func (k *Case) stepChoices() []script.Choice { return k.stops.all[k.stepQuestion()].Ask.Choices }

// Explains reports whether the caption gives a reason, so that the picture may point to its evidence. It does after a
// wrong choice, and once the case is solved.
func (k *Case) Explains() bool {
	return k.atStop() && (k.explainsWrong || !k.Unsolved())
}

// RuledOut reports whether the user has already tried this choice of the open question.
func (k *Case) RuledOut(index int) bool {
	return slices.Contains(k.wrong, pick{k.questions.open, index})
}

// Guesses encodes the user's work on the open question, which the playhead's position doesn't show. It returns "" if they
// haven't gone back from that question or made a wrong choice.
//
// "7-1-0-3" stands for the question at stop 7, with the choices 0 and 3 ruled out. The second number is 1 if the caption
// explains the last of those, and otherwise 0.
func (k *Case) Guesses() string {
	asked := k.questions.open
	hasGuessed := slices.ContainsFunc(k.wrong, func(wrong pick) bool { return wrong.asked == asked })
	hasWorked := hasGuessed || k.reviewed == asked
	if !k.Unsolved() || !hasWorked {
		return ""
	}
	text := strconv.Itoa(asked) + "-0"
	if k.explainsWrong {
		text = strconv.Itoa(asked) + "-1"
	}
	for _, wrong := range k.wrong {
		if wrong.asked == asked {
			text += "-" + strconv.Itoa(wrong.index)
		}
	}
	return text
}

// RestoreGuesses continues from the result of [Case.Guesses], after the playhead has left for its position. It ignores a
// damaged text, and a question that the user has answered since.
func (k *Case) RestoreGuesses(text string) {
	var numbers []int
	for field := range strings.SplitSeq(text, "-") {
		n, err := strconv.Atoi(field)
		if err != nil {
			return
		}
		numbers = append(numbers, n)
	}
	asked := numbers[0]
	if len(numbers) < 2 || !k.pos.InCase() || asked > k.stops.last() || !k.questions.awaitsAnswer(asked) {
		return
	}

	k.questions.SkipBefore(asked)
	k.questions.listChoices(true)
	k.reviewed = asked
	choices := k.stops.question(asked).Choices
	for _, index := range numbers[2:] {
		if index < len(choices) && !choices[index].Right {
			k.ruleOut(pick{asked, index})
		}
	}
	k.explainsWrong = k.explainsWrong && numbers[1] == 1
}

// depart must be called before the playhead leaves for another stop.
func (k *Case) depart() {
	k.explainsWrong = false
	if k.player.AtQuestion() {
		k.reviewed = k.questions.open
	}
}

func (k *Case) ruleOut(wrong pick) {
	k.wrong = slices.DeleteFunc(k.wrong, func(earlier pick) bool { return earlier == wrong })
	k.wrong = append(k.wrong, wrong)
	k.explainsWrong = true
}

// evidenceFor returns the stop whose picture shows why a choice is wrong: the chosen step, or else the question.
func (k *Case) evidenceFor(wrong pick) int {
	if steps := k.Steps(); wrong.asked == k.stepQuestion() && steps != nil {
		return steps[wrong.index]
	}
	return wrong.asked
}

// adapt turns the caption that a lesson would show at the playhead into the case's.
func (k *Case) adapt(c Caption) Caption {
	switch {
	case k.Choosing() && k.explainsWrong:
		return k.wrongCaption(c.Stop, k.wrong[len(k.wrong)-1])
	case k.Choosing() && c.Kind != Question:
		return k.reviewCaption(c.Stop, k.questions.open)
	case k.pos.PlaysToStop():
		c.Lead = k.heading(k.pos.destination)
	case c.Kind == Note || c.Kind == Question:
		return k.withHeading(c)
	}
	return c
}

// variants returns every caption that the case may show at the stop whose plain text is in c.
func (k *Case) variants(c Caption) []Variant {
	question := k.stops.question(c.Stop)
	if question == nil {
		return []Variant{{Caption: k.withHeading(c)}}
	}

	c.Choices = question.Choices
	all := []Variant{{Caption: k.withHeading(c)}}
	for _, step := range k.Steps() {
		all = append(all, Variant{Caption: k.reviewCaption(step, c.Stop)})
	}
	for i, option := range question.Choices {
		if !option.Right {
			all = append(all, Variant{Caption: k.wrongCaption(c.Stop, pick{c.Stop, i})})
		}
	}
	return all
}

// withHeading gives c the heading of its stop, unless it begins with feedback on an answer. The last stop also gets the
// sentence that the file teaches.
func (k *Case) withHeading(c Caption) Caption {
	if c.Replies {
		return c
	}
	c.Lead = k.heading(c.Stop)
	if previous := k.stops.question(c.Stop - 1); previous != nil {
		c.Lead = script.Caption(rightChoice(previous).Reply)
		c.Tone = widget.Right
	}
	if k.closesCase(c.Stop) {
		c.Tone = widget.Right
		if moral := k.pos.setting().File.Teaches(); moral != "" {
			c.More = []string{moral}
		}
	}
	return c
}

func (k *Case) closesCase(stop int) bool {
	return stop == k.stops.last() && k.stops.question(stop) == nil
}

// isRepaired reports whether a stop after the questions belongs to the repaired run, which is the case's last future.
func (k *Case) isRepaired(stop int) bool {
	return k.stops.Future(stop) == k.stops.Future(k.stops.last())
}

// heading names the part of the case that stop belongs to.
func (k *Case) heading(stop int) string {
	steps := k.Steps()
	switch {
	case k.stops.question(stop) != nil:
		return "Find the bug"
	case stop == 0:
		return cases.ReportHeading
	case slices.Contains(steps, stop):
		return cases.StepHeading(steps, stop)
	case stop < k.stepQuestion():
		return "We rewind. Look for the first step that Raft forbids."
	case k.closesCase(stop):
		return "Case solved"
	case k.isRepaired(stop):
		return cases.RepairedHeading
	case k.showsLegalStep(stop):
		return fmt.Sprintf("Why step %d was legal", k.stepAt(stop)+1)
	}
	return "What the bug leads to"
}

// reviewCaption shows a step again, along with the question at asked.
func (k *Case) reviewCaption(step, asked int) Caption {
	c := Caption{Stop: step, Kind: Note, Choices: k.stops.question(asked).Choices}
	c.Lead = k.heading(step) + " · " + k.stops.all[asked].Text
	c.Text = k.stops.all[step].Text
	return c
}

// wrongCaption says why a choice is wrong, and offers the choices again.
func (k *Case) wrongCaption(stop int, wrong pick) Caption {
	c := Caption{Stop: stop, Kind: Note, Choices: k.stops.question(wrong.asked).Choices}
	c.Lead = "Not “" + script.Caption(c.Choices[wrong.index].Text) + "”. Try again."
	if k.evidenceFor(wrong) != wrong.asked {
		c.Lead = fmt.Sprintf("It isn't step %d. Try again.", wrong.index+1)
	}
	c.Tone = widget.Wrong
	c.Text = script.Caption(c.Choices[wrong.index].Reply)
	return c
}

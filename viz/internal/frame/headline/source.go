package headline

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Source is the state from which the card is made.
type Source struct {
	Guide    *guide.Guide
	View     *cluster.View
	World    *cluster.Session
	Base     *script.Scenario    // the run without the user's actions
	File     *scenarios.Scenario // has the hints
	Sentence voice.Sentence      // the automatic caption, which describes the run at the playhead
	Title    string              // of the card of the stops
	Onward   widget.Item         // the way past the last stop
	Chapter  widget.Item         // leads to the book at the last stop, if it has an intent

	Narrow     bool // the layout of a phone
	Touch      bool // the user may have neither a mouse nor keys
	Presenting bool
	Embedded   bool // the presentation is a part of another page
	HidesTools bool // the bars have only the controls that follow the stops
	HidesRoles bool // the lesson has not introduced the servers' roles yet
	ShowsCue   bool // a button amid the servers performs the lesson's next action
	AtQuestion bool // the run waits for the answer to a question
}

// touchWords has the gesture of a finger for each gesture of a mouse.
var touchWords = strings.NewReplacer(
	"right-click", "long-press", "Right-click", "Long-press", "double-click", "double-tap", "Double-click", "Double-tap",
	"Click ", "Tap ", " click ", " tap ",
)

// ForDevice replaces the gestures of a mouse in a text with those of a finger, on a touch screen.
func (in *Source) ForDevice(text string) string {
	if in.Touch {
		return touchWords.Replace(text)
	}
	return text
}

// OnDevice returns a card with the words for this screen: see [Source.ForDevice]. In a presentation, it also
// removes the card's buttons.
func (in *Source) OnDevice(card Card) Card {
	card.Text = in.ForDevice(card.Text)
	card.More = slices.Clone(card.More)
	for i := range card.More {
		card.More[i] = in.ForDevice(card.More[i])
	}
	if in.Presenting {
		card.Buttons = nil
		card.Inline = ui.Button{}
	}
	return card
}

// ClusterHasPrimaryButton reports whether the highlighted button stands amid the servers. That is the button for a
// lesson's next action, or for a timeout that the caption proposes.
func (in *Source) ClusterHasPrimaryButton() bool {
	return in.ShowsCue || in.Sentence.Next == voice.TimeOut
}

// sentenceTones has the tone of the card for each tone of the automatic caption.
var sentenceTones = [...]widget.Tone{
	voice.Neutral:  widget.Neutral,
	voice.Good:     widget.Right,
	voice.Warning:  widget.Wrong,
	voice.Violated: widget.Violated,
}

// SentenceCard returns the plain card with the automatic caption. It has a link to an explanation only if acted is
// set, which means that the user has acted in this run.
func (in *Source) SentenceCard(c widget.Surface, acted bool) Card {
	now := &in.Sentence
	card := Card{ID: SentenceID, Caption: widget.Caption{Title: "Now", Text: now.Text, Tone: sentenceTones[now.Tone]}}
	in.pointByCaption(&card)
	if now.Link != "" && !in.Narrow && acted {
		card.Inline = ui.Button{ID: c.On("sentence/story", widget.ShowExplanation{About: now.About}), Label: now.Link, Kind: ui.Link}
	}
	return card
}

// pointByCaption gives a card the chips and the subject of the automatic caption.
func (in *Source) pointByCaption(card *Card) {
	card.Subject = captionSubject(in.View, in.Sentence.Subject)
	// If the words for a touch screen change the text, the positions of the marks are wrong, so it gets no chips.
	if in.ForDevice(in.Sentence.Text) == in.Sentence.Text {
		card.Chips = captionChips(in.View, in.Sentence.Marks)
	}
}

// The methods below make the card of a stop. While the user only reads, Next and Back are in the bottom bar. While the user
// acts, in a task or an experiment, the bar needs its room for the actions, so these buttons move onto the card.
//
// A "task" asks the user to act. An "experiment" is an action outside a task. The "automatic caption" is the sentence
// that the program writes about the run, whereas the text of a stop comes from the scenario's author.

// HintID is the ID of the first hint on the card of a task. A phone and a presentation show only one hint at a
// time.
const HintID = "caption/more/1"

// ShowsStops reports whether the card of the stops replaces the automatic caption. A scenario that plays through
// its notes without pausing gets no such card on a phone, which has no room for the buttons.
func (in *Source) ShowsStops() bool {
	return in.Guide.PausesAtStops() || (in.Guide.Active() && !in.Narrow)
}

// OnlyReading reports whether the user only follows the stops. Their buttons then replace the actions in
// the bar, far from the choices, so that a second click on Next answers no question.
func (in *Source) OnlyReading() bool {
	onlyReads := !in.Guide.InUnscriptedFuture()
	if praise, inTask := in.Guide.Task(); inTask {
		onlyReads = praise != "" // only a solved task has praise
	}
	return onlyReads && in.barLeadsThroughStops()
}

// barLeadsThroughStops reports whether the bar has the buttons of the stops while the user only follows them.
// It depends on the scenario and the screen, whereas OnlyReading also depends on what the user is doing. In a wide
// window with tools, a scenario that is no lesson has these buttons on its card instead.
func (in *Source) barLeadsThroughStops() bool {
	return in.Guide.PausesAtStops() && (in.Guide.InLesson() || in.Narrow || in.HidesTools)
}

// inExperiment reports whether the user has left the script outside a task.
func (in *Source) inExperiment() bool {
	_, inTask := in.Guide.Task()
	return in.Guide.InUnscriptedFuture() && !inTask
}

// Count returns the position of a stop: "3 of 8".
func (in *Source) Count(stop int) string {
	return strconv.Itoa(stop+1) + " of " + strconv.Itoa(len(in.Guide.Stops()))
}

// CurrentCount returns the position of the stop that the card shows, or "" if it shows none.
func (in *Source) CurrentCount() string {
	if !in.Guide.Active() {
		return ""
	}
	if stop := in.Guide.Caption().Stop; stop != guide.NoStop {
		return in.Count(stop)
	}
	return ""
}

// StopCard returns the card of a scenario with stops: the caption, the choices of a question, and
// the way to the next stop.
func (in *Source) StopCard(c widget.Surface) Card {
	now := in.shownCaption()
	card := Card{ID: "caption", Caption: now.Caption}
	// Hints appear below the text one by one, and Grows keeps the size of the text constant meanwhile.
	card.Grows = in.Guide.TaskOpen() && len(in.File.Hints()) > 0
	if in.inExperiment() { // the text is then the automatic caption
		in.pointByCaption(&card)
	} else {
		in.pointByWords(&card, &now)
	}

	card.Title = in.Title
	barHasCount := in.OnlyReading() || in.Presenting
	if now.Stop != guide.NoStop && !barHasCount {
		card.Title += " · " + in.Count(now.Stop)
	}

	card.Options = choiceButtons(now.Choices)
	for i, option := range card.Options {
		c.On(option.ID, Predict(i))
	}
	if !in.OnlyReading() {
		card.Buttons = append([]ui.Button{LeaveButton(c)}, in.Buttons(c, &now)...)
	}
	return card
}

// pointByWords gives the card of a stop the chips and the subject that its words name. An open question gets chips
// but no subject, and a caption between two stops gets a subject but no chips.
func (in *Source) pointByWords(card *Card, caption *guide.Caption) {
	switch caption.Kind {
	case guide.Other:
		return
	case guide.Between:
		card.Subject = pointing.BetweenStops(in.View)
		return
	}

	// A chip has positions in the text, so the text must have its final words first.
	card.Text = in.ForDevice(card.Text)
	card.Chips = serverChips(in.View, card.Text, in.HidesRoles)

	stops := in.World.Stops()
	switch caption.Kind {
	case guide.Note:
		card.Subject = pointing.AtNote(card.Text, in.View, stops)
	case guide.Task:
		card.Subject = pointing.AtNote(card.Text, in.View, stops)
		if !in.Guide.At(caption.Stop) { // the mark would jump to a server that the user restarts
			card.Subject.Server = raft.None
		}
	case guide.Watching:
		card.Subject = pointing.AfterQuestion(card.Text, in.View, stops)
	}
}

// shownCaption returns the caption for this screen.
func (in *Source) shownCaption() (now guide.Caption) {
	if in.Presenting {
		now = in.SlideCaption()
	} else {
		now = in.Guide.Caption()
	}
	hasRoomForOneHint := in.Presenting || in.Narrow
	if in.Guide.TaskOpen() && hasRoomForOneHint {
		now.More = now.More[max(len(now.More)-1, 0):] // More has the hints; keep the latest
	}
	return now
}

// In a presentation, the card has no buttons, because the lecturer uses a remote control or the bar. Below are
// the texts that name the way back after an experiment, and the buttons that the bar of a presentation needs.
//
// An "attempt" is the lecturer's actions within a task. An "embed" is a presentation inside another page.

// SlideCaption returns the caption of a presentation: that of the stops, with the way back after an experiment or an
// attempt. If the scenario has no stops, or the user has left them, it returns the automatic caption.
func (in *Source) SlideCaption() guide.Caption {
	if !in.Guide.Active() {
		return guide.Caption{Stop: guide.NoStop, Caption: widget.Caption{Text: in.Sentence.Text}}
	}
	now := in.Guide.Caption()
	if in.inExperiment() {
		now.More = []string{in.backToLecture()}
	}
	now.Lead = cmp.Or(in.backToAttempt(), now.Lead)
	return now
}

// backToLecture returns the remark of a slide after the lecturer's own action.
func (in *Source) backToLecture() string {
	if in.Touch {
		return "Step back to return to the lecture." // an embed has no button for a step forward
	}
	return "Page Down returns to the lecture."
}

// backToAttempt returns the heading of a task whose attempt the lecturer has just left, or "".
func (in *Source) backToAttempt() string {
	way := in.Guide.WayToAttempt()
	switch {
	case way == guide.NoDirection:
		return ""
	case in.Touch && in.Embedded: // an embed has no button for a step forward
		return ""
	case in.Touch && way == guide.Forward:
		return "Step forward to return to your attempt."
	case in.Touch:
		return "Step back to return to your attempt."
	case way == guide.Forward:
		return "Page Down returns to your attempt."
	}
	return "Page Up returns to your attempt."
}

// AdaptPlayButton changes the button Play of a paused embed, so that it plays to the next stop. After the last stop, it
// becomes Again, and returns to the first one. The button stays as it is during a task or an experiment.
func (in *Source) AdaptPlayButton(c widget.Surface, play *ui.Button) {
	g := in.Guide
	if _, inTask := g.Task(); inTask || !g.Active() || g.InUnscriptedFuture() {
		return
	}

	// An open question at the last stop is not the end yet, so the button stays Play.
	if g.Following() != guide.NoStop || in.AtQuestion {
		play.ID = c.On(nextID, Next{})
		return
	}
	play.ID = c.On(nextID, GoToStop(0))
	play.Label = "Again"
	play.Icon = draw.IconRestart
}

// TryAgainButton returns the button of a presentation that restarts the unsolved task. ok is false if there is no
// such task, or while the run plays on to a stop. The button is disabled while the playhead is at the start of the
// task.
func (in *Source) TryAgainButton(c widget.Surface) (b ui.Button, ok bool) {
	g := in.Guide
	if !g.TaskOpen() || g.PlaysToStop() {
		return ui.Button{}, false
	}
	stop := g.Current()
	return ui.Button{ID: c.On("stops/again", GoToStop(stop)), Label: TryAgainLabel, Disabled: g.At(stop)}, true
}

// TaskNote tells the lecturer how to work on an unsolved task. It returns "" if there is none.
func (in *Source) TaskNote() string {
	if praise, inTask := in.Guide.Task(); inTask && praise == "" { // only a solved task has praise
		return in.ForDevice("Click a server for its actions.")
	}
	return ""
}

// The buttons below lead through the stops of a lesson. The button Next keeps its ID in all states, but
// changes its label: it is Skip on the way to a stop, and names the next lesson at the end.
//
// A "cue" is a button amid the servers that performs the lesson's next action. c.On binds the effect of a press to an ID,
// and a later call for the same ID replaces that binding. c.OnFor also ties the button to a command, such as "later".

// Buttons returns the buttons that move through the stops, the most important first. These are usually Next and
// Back. An unsolved task may put Hint before them, and an experiment has only the way back to the scenario.
func (in *Source) Buttons(c widget.Surface, now *guide.Caption) []ui.Button {
	g := in.Guide
	next := ui.Button{ID: c.OnFor(nextID, Next{}, "later"), Label: "Next", Kind: ui.Primary, Icon: draw.IconChevronRight, IconAfter: true}
	back := in.backButton(c, now)
	// A lesson that hides the tools wants the user to watch the run on its way to the stop, so it offers no Skip.
	runIsSubject := g.PlaysToStop() && in.HidesTools
	isLastStop := g.Following() == guide.NoStop
	switch {
	case in.ShowsCue || runIsSubject: // Next is not highlighted, because the cluster must get the attention
		next.Kind = back.Kind
	case g.PlaysToStop():
		next.Label = "Skip"
		return []ui.Button{next, back}
	case in.inExperiment() && in.ClusterHasPrimaryButton(): // only one button is highlighted
		return []ui.Button{{ID: next.ID, Label: backToScenarioLabel}}
	case in.inExperiment():
		return []ui.Button{{ID: next.ID, Label: backToScenarioLabel, Kind: ui.Primary}}
	case in.AtQuestion: // the user must answer first
		next.Disabled = true
	case isLastStop && g.Demo() != nil: // the stops demonstrate an answer, and have their own last button
		next.Label = g.Demo().Last.Label
	case isLastStop: // Onward leads past the end, for example to the next lesson
		next.Label = in.Onward.Label
		c.On(next.ID, in.Onward.Intent)
	}

	praise, task := g.Task()     // praise is "" until the task is solved
	if task && !g.At(now.Stop) { // the playhead has left the start of the task
		back.Label = TryAgainLabel
		c.On(back.ID, GoToStop(now.Stop))
	}
	if task && praise == "" {
		return in.taskButtons(c, next, back)
	}
	return []ui.Button{next, back}
}

// backButton returns the button Back. After an answer, it returns to the instant of the question instead.
func (in *Source) backButton(c widget.Surface, now *guide.Caption) ui.Button {
	const id = "stops/back"
	if now.Replies { // the caption is the reply to an answer, and Asked is the stop of the question
		return ui.Button{ID: c.On(id, GoToStop(now.Asked)), Label: "Look again"}
	}
	atFirst := now.Stop == 0 && in.Guide.At(0)
	return ui.Button{ID: c.OnFor(id, Previous{}, "earlier"), Label: "Back", Disabled: atFirst || now.Stop == guide.NoStop}
}

// taskButtons returns the buttons of an unsolved task.
func (in *Source) taskButtons(c widget.Surface, next, back ui.Button) []ui.Button {
	next.Label = "Skip"
	next.Kind = ui.Quiet
	next.Icon = draw.NoIcon
	if len(in.File.Hints()) == 0 {
		return []ui.Button{next, back}
	}
	hint := HintButton(c)
	repeats := in.Narrow && in.Guide.TaskOpen() // a phone shows one hint at a time
	hint.Disabled = !in.Guide.HasMoreHints() && !repeats
	return []ui.Button{hint, next, back}
}

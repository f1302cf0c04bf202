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

// Source holds the state that cards are built from.
type Source struct {
	Guide    *guide.Guide
	View     *cluster.View
	World    *cluster.Session
	Base     *script.Scenario    // the run without the user's actions
	File     *scenarios.Scenario // supplies the hints
	Sentence voice.Caption       // the automatic caption, which describes the run at the playhead
	Title    string              // the stop card's title
	Onward   widget.Item         // where to go after the last stop
	Chapter  widget.Item         // optional link to the book, shown at the last stop

	Narrow     bool // use the phone layout
	Touch      bool // there may be no mouse or keyboard
	Presenting bool
	Embedded   bool // the presentation is embedded in another page
	HidesTools bool // the bars show only the controls for navigating stops
	HidesRoles bool // the lesson has not introduced the servers' roles yet
	ShowsCue   bool // a button in the cluster view performs the lesson's next action
	AtQuestion bool // the run is waiting for the user to answer a question
}

// touchWords translates mouse gestures into their touch equivalents.
var touchWords = strings.NewReplacer(
	"right-click", "long-press", "Right-click", "Long-press", "double-click", "double-tap", "Double-click", "Double-tap",
	"Click ", "Tap ", " click ", " tap ",
)

// ForDevice rewords text for touch screens, so that "Click" becomes "Tap". Other devices get it unchanged.
func (in *Source) ForDevice(text string) string {
	if in.Touch {
		return touchWords.Replace(text)
	}
	return text
}

// AdaptCard applies [Source.ForDevice] to a card's text. In a presentation, it also removes the card's buttons.
func (in *Source) AdaptCard(card Card) Card {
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

// ClusterHasPrimaryButton reports whether the highlighted button is in the cluster view. That button performs a
// lesson's next action, or a timeout that the caption suggests.
func (in *Source) ClusterHasPrimaryButton() bool {
	return in.ShowsCue || in.Sentence.Next == voice.TimeOut
}

// captionTones maps the automatic caption's tones to card tones.
var captionTones = [...]widget.Tone{
	voice.Neutral:  widget.Neutral,
	voice.Good:     widget.Right,
	voice.Warning:  widget.Wrong,
	voice.Violated: widget.Violated,
}

// CaptionCard returns a plain card showing the automatic caption. It links to an explanation only if the user has acted
// in this run.
func (in *Source) CaptionCard(c widget.Surface, acted bool) Card {
	caption := &in.Sentence
	card := Card{ID: PlainCaptionID, Caption: widget.Caption{Title: "Now", Text: caption.Text, Tone: captionTones[caption.Tone]}}
	in.annotateFromCaption(&card)
	if caption.Link != "" && !in.Narrow && acted {
		card.Inline = ui.Button{ID: c.On("sentence/story", widget.ShowExplanation{About: caption.About}), Label: caption.Link, Kind: ui.Link}
	}
	return card
}

// annotateFromCaption sets card's chips and subject from the automatic caption.
func (in *Source) annotateFromCaption(card *Card) {
	card.Subject = captionSubject(in.View, in.Sentence.Subject)
	// Rewording for touch screens would invalidate the marks' offsets, so reworded text gets no chips.
	if in.ForDevice(in.Sentence.Text) == in.Sentence.Text {
		card.Chips = captionChips(in.View, in.Sentence.Marks)
	}
}

// The methods below build a stop's card. While the user is just reading, Next and Back are in the bottom bar. During a
// task or an experiment the bar is needed for actions, so they move onto the card.
//
// A task asks the user to act, while an experiment is an action taken outside a task.

// HintID is the node ID of the first hint on a task's card. Phones and presentations show only one hint at a time.
const HintID = "caption/more/1"

// ShowsStops reports whether the stop card replaces the automatic caption. Phones skip the card for scenarios that play
// through their notes without pausing, because there's no space for its buttons.
func (in *Source) ShowsStops() bool {
	return in.Guide.PausesAtStops() || (in.Guide.Active() && !in.Narrow)
}

// OnlyReading reports whether the user is just following the stops. If so, the navigation buttons replace the bar's
// actions. That keeps them far from the choices, so a second click on Next can't answer a question.
func (in *Source) OnlyReading() bool {
	onlyReads := !in.Guide.InUnscriptedFuture()
	if praise, inTask := in.Guide.Task(); inTask {
		onlyReads = praise != "" // only a solved task has praise
	}
	return onlyReads && in.navigationInBar()
}

// navigationInBar reports whether the navigation buttons go in the bar while the user is just reading. Unlike
// OnlyReading, it depends only on the scenario and the screen. In a wide window with tools, scenarios other than
// lessons keep these buttons on the card.
func (in *Source) navigationInBar() bool {
	return in.Guide.PausesAtStops() && (in.Guide.InLesson() || in.Narrow || in.HidesTools)
}

// inExperiment reports whether the user has left the script outside a task.
func (in *Source) inExperiment() bool {
	_, inTask := in.Guide.Task()
	return in.Guide.InUnscriptedFuture() && !inTask
}

// Count formats a stop's position, as in "3 of 8".
func (in *Source) Count(stop int) string {
	return strconv.Itoa(stop+1) + " of " + strconv.Itoa(len(in.Guide.Stops()))
}

// CurrentCount returns Count for the stop on the card, or "" if there is none.
func (in *Source) CurrentCount() string {
	if !in.Guide.Active() {
		return ""
	}
	if stop := in.Guide.Caption().Stop; stop != guide.NoStop {
		return in.Count(stop)
	}
	return ""
}

// StopCard returns the card for the current stop, with its caption, any choices and the navigation buttons.
func (in *Source) StopCard(c widget.Surface) Card {
	caption := in.shownCaption()
	card := Card{ID: "caption", Caption: caption.Caption}
	// Keep the font size constant as hints appear below the text.
	card.Grows = in.Guide.TaskOpen() && len(in.File.Hints()) > 0
	if in.inExperiment() { // experiments show the automatic caption
		in.annotateFromCaption(&card)
	} else {
		in.annotateFromText(&card, &caption)
	}

	card.Title = in.Title
	barHasCount := in.OnlyReading() || in.Presenting
	if caption.Stop != guide.NoStop && !barHasCount {
		card.Title += " · " + in.Count(caption.Stop)
	}

	card.Options = choiceButtons(caption.Choices)
	for i, option := range card.Options {
		c.On(option.ID, Predict(i))
	}
	if !in.OnlyReading() {
		card.Buttons = append([]ui.Button{LeaveButton(c)}, in.Buttons(c, &caption)...)
	}
	return card
}

// annotateFromText derives a stop card's chips and subject from its text. An open question gets chips but no subject,
// and a caption between stops gets a subject but no chips.
func (in *Source) annotateFromText(card *Card, caption *guide.Caption) {
	switch caption.Kind {
	case guide.Other:
		return
	case guide.Between:
		card.Subject = pointing.BetweenStops(in.View)
		return
	}

	// Chips hold offsets into the text, so reword it first.
	card.Text = in.ForDevice(card.Text)
	card.Chips = serverChips(in.View, card.Text, in.HidesRoles)

	stops := in.World.Stops()
	switch caption.Kind {
	case guide.Note:
		card.Subject = pointing.AtNote(card.Text, in.View, stops)
	case guide.Task:
		card.Subject = pointing.AtNote(card.Text, in.View, stops)
		if !in.Guide.At(caption.Stop) { // otherwise the highlight would jump to a server that the user restarts
			card.Subject.Server = raft.None
		}
	case guide.Watching:
		card.Subject = pointing.AfterQuestion(card.Text, in.View, stops)
	}
}

// shownCaption returns the caption for this screen.
func (in *Source) shownCaption() (caption guide.Caption) {
	if in.Presenting {
		caption = in.SlideCaption()
	} else {
		caption = in.Guide.Caption()
	}
	showsOneHint := in.Presenting || in.Narrow
	if in.Guide.TaskOpen() && showsOneHint {
		caption.More = caption.More[max(len(caption.More)-1, 0):] // keep only the latest hint
	}
	return caption
}

// In a presentation the card has no buttons, because the lecturer uses a remote control or the bar. The methods below
// supply that bar's buttons, and the instructions for getting back after an experiment.
//
// An attempt is what the lecturer has done in a task. An embed is a presentation inside another page.

// SlideCaption returns the caption for a presentation: the stop's caption, plus instructions for returning to the
// lecture or to an attempt. If the scenario has no stops, or the user has left them, it returns the automatic caption.
func (in *Source) SlideCaption() guide.Caption {
	if !in.Guide.Active() {
		return guide.Caption{Stop: guide.NoStop, Caption: widget.Caption{Text: in.Sentence.Text}}
	}
	caption := in.Guide.Caption()
	if in.inExperiment() {
		caption.More = []string{in.backToLecture()}
	}
	caption.Lead = cmp.Or(in.backToAttempt(), caption.Lead)
	return caption
}

// backToLecture tells the lecturer how to resume after an experiment.
func (in *Source) backToLecture() string {
	if in.Touch {
		return "Step back to return to the lecture." // embeds have no forward button
	}
	return "Page Down returns to the lecture."
}

// backToAttempt returns a heading that says how to get back to the attempt that the lecturer just left, or "".
func (in *Source) backToAttempt() string {
	direction := in.Guide.DirectionToAttempt()
	switch {
	case direction == guide.NoDirection:
		return ""
	case in.Touch && in.Embedded: // embeds have no forward button
		return ""
	case in.Touch && direction == guide.Forward:
		return "Step forward to return to your attempt."
	case in.Touch:
		return "Step back to return to your attempt."
	case direction == guide.Forward:
		return "Page Down returns to your attempt."
	}
	return "Page Up returns to your attempt."
}

// AdaptPlayButton makes a paused embed's Play button play up to the next stop. After the last stop it becomes Again,
// which returns to the first. The button is unchanged during a task or an experiment.
func (in *Source) AdaptPlayButton(c widget.Surface, play *ui.Button) {
	g := in.Guide
	if _, inTask := g.Task(); inTask || !g.Active() || g.InUnscriptedFuture() {
		return
	}

	// If the last stop's question is still unanswered, we aren't at the end yet.
	if g.Following() != guide.NoStop || in.AtQuestion {
		play.ID = c.On(nextID, Next{})
		return
	}
	play.ID = c.On(nextID, GoToStop(0))
	play.Label = "Again"
	play.Icon = draw.IconRestart
}

// TryAgainButton returns the presentation button that restarts an unsolved task. It's disabled at the start of the
// task. ok is false if there is no such task, or if the run is playing towards a stop.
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

// The methods below build a lesson's navigation buttons. Next keeps its ID but changes its label: it reads Skip while
// playing towards a stop, and names the next lesson at the end. Calling c.On again with the same ID replaces the
// earlier binding.
//
// A cue is a button in the cluster view that performs the lesson's next action.

// Buttons returns the navigation buttons, most important first. These are usually Next and Back. An unsolved task may
// put Hint before them, and an experiment has only "Back to the scenario".
func (in *Source) Buttons(c widget.Surface, caption *guide.Caption) []ui.Button {
	g := in.Guide
	next := ui.Button{ID: c.OnFor(nextID, Next{}, "later"), Label: "Next", Kind: ui.Primary, Icon: draw.IconChevronRight, IconAfter: true}
	back := in.backButton(c, caption)
	// A lesson that hides the tools wants the user to watch the run between stops, so it doesn't offer Skip.
	runIsSubject := g.PlaysToStop() && in.HidesTools
	isLastStop := g.Following() == guide.NoStop
	switch {
	case in.ShowsCue || runIsSubject: // don't draw attention away from the cluster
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
	case isLastStop && g.Demo() != nil: // an answer's demo supplies its own final label
		next.Label = g.Demo().Last.Label
	case isLastStop: // Onward leads past the end, for example to the next lesson
		next.Label = in.Onward.Label
		c.On(next.ID, in.Onward.Intent)
	}

	praise, task := g.Task()         // praise is "" until the task is solved
	if task && !g.At(caption.Stop) { // the playhead has left the start of the task
		back.Label = TryAgainLabel
		c.On(back.ID, GoToStop(caption.Stop))
	}
	if task && praise == "" {
		return in.taskButtons(c, next, back)
	}
	return []ui.Button{next, back}
}

// backButton returns the Back button or, after an answer, a button that rewinds to the question.
func (in *Source) backButton(c widget.Surface, caption *guide.Caption) ui.Button {
	const id = "stops/back"
	if caption.Replies { // caption.Asked is the stop whose question was just answered
		return ui.Button{ID: c.On(id, GoToStop(caption.Asked)), Label: "Look again"}
	}
	atFirst := caption.Stop == 0 && in.Guide.At(0)
	return ui.Button{ID: c.OnFor(id, Previous{}, "earlier"), Label: "Back", Disabled: atFirst || caption.Stop == guide.NoStop}
}

// taskButtons returns the buttons for an unsolved task.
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

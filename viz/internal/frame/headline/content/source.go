// Package content builds the headline's cards from the run, and measures how much space a lesson's cards will need.
//
// A [Source] returns a card for the automatic caption, which is the program's own description of the run, or for a
// scenario's stop, whose text is hand-written. A [HeightCache] finds the height of the tallest stop card.
package content

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Source holds the state that cards are built from.
type Source struct {
	navigation.State
	View        *cluster.View
	World       *cluster.Session
	Base        *script.Scenario // the run without the user's actions
	Sentence    voice.Caption    // the automatic caption, which describes the run at the playhead
	Title       string           // the stop card's title
	TitleIsRule bool             // Title states the rule that the stops demonstrate
	HidesRoles  bool             // the lesson has not introduced the servers' roles yet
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
func (in *Source) CaptionCard(c widget.Surface, acted bool) headline.Card {
	caption := &in.Sentence
	card := headline.Card{ID: headline.PlainCaptionID, Caption: widget.Caption{Title: "Now", Text: caption.Text, Tone: captionTones[caption.Tone]}}
	annotateFromCaption(&card, in.View, caption)
	if caption.Link != "" && !in.Narrow && acted {
		card.Inline = ui.Button{ID: c.On("sentence/story", widget.ShowExplanation{About: caption.About}), Label: caption.Link, Kind: ui.Link}
	}
	return card
}

// HintID is the node ID of the first hint on a task's card. Phones and presentations show only one hint at a time.
const HintID = "caption/more/1"

// ShowsStops reports whether the stop card replaces the automatic caption. Phones skip the card for scenarios that play
// through their notes without pausing, because there's no space for its buttons.
func (in *Source) ShowsStops() bool {
	return in.Guide.PausesAtStops() || (in.Guide.Active() && !in.Narrow)
}

// StopCard returns the card for the current stop, with its caption, any choices and the navigation buttons.
func (in *Source) StopCard(c widget.Surface) headline.Card {
	caption := in.shownCaption()
	card := headline.Card{ID: "caption", Caption: caption.Caption}
	// Keep the font size constant as hints appear below the text.
	card.Grows = in.Guide.TaskOpen() && len(in.File.Hints()) > 0
	if in.InExperiment() { // experiments show the automatic caption
		annotateFromCaption(&card, in.View, &in.Sentence)
	} else {
		card.Caption = forDevice(card.Caption, in.Touch) // before the chips, which hold offsets into the text
		in.annotateFromText(&card, &caption)
	}

	card.Title = in.Title
	card.StressesTitle = in.TitleIsRule
	barHasCount := in.OnlyReading() || in.Presenting
	if caption.Stop != guide.NoStop && !barHasCount {
		card.Title += " · " + in.Count(caption.Stop)
	}

	card.Options = choiceButtons(caption.Choices)
	for i, option := range card.Options {
		c.On(option.ID, navigation.Predict(i))
		if in.Guide.Case.RuledOut(i) {
			card.Options[i].Value = "ruled out"
			card.Options[i].Kind = ui.Quiet
		}
	}
	if !in.OnlyReading() {
		card.Buttons = append([]ui.Button{navigation.LeaveButton(c)}, in.Buttons(c, &caption)...)
	}
	return card
}

// annotateFromText derives a stop card's chips and subject from its text. An open question gets chips but no subject,
// and a caption between stops gets a subject but no chips.
func (in *Source) annotateFromText(card *headline.Card, caption *guide.Caption) {
	if caption.Kind != guide.Other && caption.Kind != guide.Between {
		card.Chips = serverChips(in.View, card.Text, in.HidesRoles)
	}

	switch stops := in.World.Stops(); caption.Kind {
	case guide.Between:
		card.Subject = pointing.BetweenStops(in.View)
	case guide.Note, guide.Task:
		card.Subject = pointing.AtNote(card.Text, in.View, stops)
		if caption.Kind == guide.Task && !in.Guide.At(caption.Stop) { // otherwise the highlight would jump to a server that the user restarts
			card.Subject.Server = raft.None
		}
	case guide.Watching:
		card.Subject = pointing.AfterQuestion(card.Text, in.View, stops)
	}
	if in.Guide.InCase() { // only the server whose step is being judged stands out
		card.Subject = scene.Subject{Server: pointing.AtNote(in.Guide.Case.ShownStep(), in.View, nil).Server}
	}
}

// shownCaption returns the stop's caption for this screen. In a presentation, the shell removes the card's buttons, so
// the caption says how to return to the lecture or to an attempt.
func (in *Source) shownCaption() guide.Caption {
	caption := in.Guide.Caption()
	if in.Presenting {
		caption.Lead = cmp.Or(in.BackToAttempt(), caption.Lead)
		if in.InExperiment() {
			caption.More = []string{navigation.BackToLecture(in.Touch)}
		}
	}
	showsOneHint := in.Presenting || in.Narrow
	if in.Guide.TaskOpen() && showsOneHint {
		caption.More = caption.More[max(len(caption.More)-1, 0):] // keep only the latest hint
	}
	return caption
}

// choiceButtons returns unbound buttons for a question's choices.
func choiceButtons(choices []script.Choice) (buttons []ui.Button) {
	for i, choice := range choices {
		number := strconv.Itoa(i + 1)
		buttons = append(buttons, ui.Button{ID: "choice/" + number, Label: script.Caption(choice.Text), Key: number, IconOnly: true})
	}
	return buttons
}

// touchWords translates mouse gestures into their touch equivalents.
var touchWords = strings.NewReplacer(
	"right-click", "long-press", "Right-click", "Long-press", "double-click", "double-tap", "Double-click", "Double-tap",
	"Click ", "Tap ", " click ", " tap ",
)

// forDevice rewords a stop's text and hints for a touch screen, so that "Click" becomes "Tap". A teacher writes them
// once for all devices. The program's own sentences choose their words when they're built.
func forDevice(caption widget.Caption, touch bool) widget.Caption {
	if touch {
		caption.Text = touchWords.Replace(caption.Text)
		caption.More = slices.Clone(caption.More)
		for i := range caption.More {
			caption.More[i] = touchWords.Replace(caption.More[i])
		}
	}
	return caption
}

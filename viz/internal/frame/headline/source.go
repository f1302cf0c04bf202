package headline

import (
	"slices"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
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

package shell

import (
	"slices"

	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/panel/tips"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// headlineContent has the contents of the headline, which is the area above the cluster. Shell.fillHeadline makes them
// before a layout divides the window or draws anything. A task in turns has no headline, and leaves them as they were.
type headlineContent struct {
	source     headline.Source // the state from which the rest is made
	proposedID string          // the ID of the control that the caption proposes, or ""
	in         headline.In     // the caption or a card, with the foot line
	cover      cards.Card      // the card of an entry, a message or a tip; the zero value if there is none
}

// isCovered reports whether the card of an entry, a message or a tip has the place of the headline.
func (h *headlineContent) isCovered() bool { return h.cover.ID != "" }

// showsTip reports whether that card is a tip.
func (h *headlineContent) showsTip() bool { return h.cover.ID == tips.ID }

// hasPrimaryButton reports whether a card proposes a step of its own.
func (h *headlineContent) hasPrimaryButton() bool {
	isPrimary := func(b ui.Button) bool { return b.Kind == ui.Primary }
	return slices.ContainsFunc(h.in.Buttons, isPrimary) || slices.ContainsFunc(h.cover.Buttons, isPrimary)
}

// undoID is the ID of the link Undo.
const undoID = "toast/undo"

// rulesID is the ID of the note or link that names the rules.
const rulesID = "rules/off"

// plainCard returns a card that has a text in the place of the caption.
func plainCard(title, text string) headline.Card {
	return headline.Card{ID: headline.SentenceID, Caption: widget.Caption{Title: title, Text: text}}
}

// tipCard returns the card of a tip that covers the headline in, or the zero value. A tip covers only the plain
// caption, and yields to a toast.
func tipCard(c widget.Surface, tip tips.Tip, in *headline.In) cards.Card {
	if !tip.Exists() || in.ID != headline.SentenceID || in.Toast.Text != "" {
		return cards.Card{}
	}

	card := cards.Card{ID: tips.ID, Text: tip.Text, Violated: tip.Violated, Buttons: tip.Buttons(c), Close: tips.Close{}}
	// The tip covers the caption, so it takes over the caption's notice and its link Undo.
	card.Title = tip.Verdict
	if in.Notice.ID != "" { // the playhead is in the past
		card.Reason += " " + in.Notice.Value
	}
	if undo := slices.IndexFunc(in.Links, func(b ui.Button) bool { return b.ID == undoID }); undo >= 0 {
		card.Buttons = append(card.Buttons, in.Links[undo])
	}
	return card
}

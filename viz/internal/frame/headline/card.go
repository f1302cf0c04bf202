// Package headline draws the text above the cluster: the caption, or a card that replaces it. It has no access to the
// run, so package content builds most of its cards.
//
// An [In] is a [Card] together with its footer and its [Screen]. It measures its own height, and a [Panel] draws it.
// From top to bottom, a card has these parts:
//
//   - The first line is a toast, the lead (such as the verdict on a prediction) or the title.
//   - The main text follows, and then any extra paragraphs and a question's choices.
//   - The footer has the Notice on the left. A plain caption also has its Links and Note there, on the right.
//   - The buttons are beside the text, or below the footer.
package headline

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Card is a caption together with its buttons.
type Card struct {
	ID string // node ID, and the ID prefix for its text nodes
	widget.Caption
	Options []ui.Button   // a question's choices
	Buttons []ui.Button   // from right to left
	Inline  ui.Button     // a link after the text, shown if it fits
	Chips   []Chip        // in text order, not overlapping
	Subject scene.Subject // what to highlight in the cluster view
	// Grows is true if more paragraphs may appear later. The text then isn't enlarged to fill spare space, so that its
	// size stays constant.
	Grows bool
	// StressesTitle is true if the title is needed to understand the text, so it's coloured instead of dimmed.
	StressesTitle bool
}

// PlainCaptionID identifies the plain caption, a card with just its main text and no lead or buttons. It usually shows
// the automatic caption.
const PlainCaptionID = "sentence"

// Toast is feedback on the user's last command.
type Toast struct {
	Text string
	Bad  bool // Text reports an error
}

func (t Toast) ink(th *ui.Theme) draw.Color {
	if t.Bad {
		return th.Warning
	}
	return th.Text
}

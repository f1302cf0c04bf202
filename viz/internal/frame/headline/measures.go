package headline

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// The sizes of the headline depend on the device, on the kind of card, and on the part of the card that is shown.
// The method measures is the table of all combinations. The main text starts at the font size big, and shrinks
// towards small until it fits the height room, so that a long caption does not move the cluster.
//
// A tall card is shown in parts: leadOnly is its first line, withoutLead is the rest in a box, and buttonsOnly is its
// row of buttons. A squeezed card is one whose font size must fit a given height.

// measures has the sizes of one layout, in points.
type measures struct {
	margin     float32 // left and right of the text
	gap        float32 // between two paragraphs; the top of the panel has two gaps
	big, small float32 // the range of the font size of the text
	// largest and least replace that range if the text must fill a given room.
	largest, least float32
	room           float32 // the height that the text fills before it shrinks
	body           float32 // the font size of other paragraphs
	foot           float32 // the height of the foot line
}

// measures returns the sizes for the panel's present contents. The first case that applies decides. A field that a
// case omits is 0: without largest, the text is never enlarged, and a squeezed card needs no big and no room, because
// fitFontSize chooses its size.
func (in *In) measures() measures {
	k := in.Scale                // at least 1
	phone := in.Narrow && k == 1 // a narrow window with enlarged text uses the other cases
	switch {
	case in.part == withoutLead && in.Presenting:
		return measures{margin: 8 * k, gap: 3 * k, big: 16 * k, small: 14 * k, room: 44 * k, body: 13 * k}
	case in.part == withoutLead && phone:
		return measures{margin: 10, gap: 2, big: 15, small: 13, room: 42, body: 13}
	case in.part == withoutLead:
		return measures{margin: 14, gap: 4 * k, big: 18 * k, small: 16 * k, room: 49 * k, body: 15 * k}
	case phone && in.isPlainCaption() && in.Landscape:
		return measures{margin: 14, gap: 3, big: 16, small: 13, room: 44, body: 13, foot: 16}
	case phone && in.isPlainCaption():
		return measures{margin: 14, gap: 3, big: 16, small: 13, room: 55, body: 13, foot: 16}
	case phone && in.part == squeezed:
		return measures{margin: 14, gap: 2, small: 13, largest: 15, least: 12, body: 13}
	case phone && in.HidesTitle && in.Landscape:
		return measures{margin: 14, gap: 3, big: 17, small: 13, room: 50, body: 13, foot: 16}
	case phone && in.HidesTitle:
		return measures{margin: 14, gap: 5, big: 17, small: 13, room: 78, body: 13, foot: 16}
	case phone:
		return measures{margin: 14, gap: 3, big: 15, small: 13, largest: 19, least: 13, room: 62, body: 13, foot: 16}
	case in.part == squeezed:
		return measures{margin: 24, gap: 3 * k, small: 16 * k, largest: 21 * k, least: 14 * k, body: 15 * k}
	case in.Presenting:
		return measures{margin: 16 * k, gap: 3 * k, big: 22 * k, small: 14 * k, room: 63 * k, body: 13 * k, foot: 14 * k}
	case in.HidesTitle:
		return measures{margin: 24, gap: 9 * k, big: 26 * k, small: 16 * k, room: 76 * k, body: 15 * k, foot: 16}
	case in.isPlainCaption():
		return measures{margin: 24, gap: 4 * k, big: 24 * k, small: 16 * k, room: 45 * k, body: 15 * k, foot: 16}
	}
	return measures{margin: 24, gap: 4 * k, big: 21 * k, small: 16 * k, room: 54 * k, body: 15 * k, foot: 16}
}

// Margin returns the distance of the text from the sides of the window, in points.
func (in *In) Margin() float32 { return in.measures().margin }

// Height returns the height that the contents need at a width. A squeezed card needs
// only the room of the main text in the smallest type.
func (in *In) Height(c widget.Surface, width float32) float32 {
	k := in.measures()
	needed := *in
	switch in.part {
	case buttonsOnly:
		return c.ControlHeight() + 2 // a margin of one point above and below
	case squeezed:
		needed.fontSize = k.least
		needed.More = nil
	}
	buttons, foot := in.rowsBelow(c)
	text := needed.layOutTexts(c, draw.Rect{W: width - 2*k.margin - in.widthBeside(c)}, measuring)
	return float32(int(2*k.gap + text + buttons + foot))
}

// SentenceHeight returns the height that the panel would have with a plain caption in place of its card.
func (in *In) SentenceHeight() float32 {
	sentence := *in
	sentence.ID = SentenceID
	k := sentence.measures()
	return float32(int(2*k.gap + k.room + k.foot))
}

// isPlainCaption reports whether the panel shows a single text: the plain caption, or the first line of a divided
// card.
func (in *In) isPlainCaption() bool { return in.ID == SentenceID || in.part == leadOnly }

// hasButtonsBelow reports whether the buttons are below the text, and not beside it.
func (in *In) hasButtonsBelow() bool {
	uprightPhone := in.Narrow && !in.Landscape
	return uprightPhone || in.part == withoutLead
}

// widthBeside returns the width of the buttons at the right of the text.
func (in *In) widthBeside(c widget.Surface) (width float32) {
	if in.hasButtonsBelow() {
		return 0
	}
	for _, b := range in.Buttons {
		width += c.ButtonWidth(b) + 2*widget.Gap
	}
	return width
}

// rowsBelow returns the heights of the rows below the text. Free play always has the foot line, so
// that the cluster stays in its place.
func (in *In) rowsBelow(c widget.Surface) (buttons, foot float32) {
	if in.hasButtonsBelow() && len(in.Buttons) > 0 {
		buttons = c.ControlHeight() + 4
	}
	if in.part == withoutLead {
		foot = 2 * in.measures().gap // the lower margin of the part's box
	}
	if in.isPlainCaption() || in.Notice.ID != "" {
		foot = in.measures().foot
	}
	return buttons, foot
}

package ui

import "raftarium/viz/draw"

// kind is the emphasis of a button.
type kind uint8

// The kinds of button.
const (
	normal   kind = iota
	Primary       // the recommended next step: filled with the accent colour
	Danger        // cuts links or destroys something
	Quiet         // no background until the pointer is on it
	Link          // like Quiet, in the accent colour: Undo in a toast
	Outlined      // one of several equal next steps
)

// Button describes a button. Only ID and Label are required.
//
// A button shows, from left to right, an optional icon, its label, and an optional key cap. If the button is too
// narrow, the label is shortened, and a very narrow button omits the key cap.
type Button struct {
	ID    string // the ID of its node: "button/crash"
	Label string // its effect; with IconOnly, only screen readers use it
	Name  string // replaces Label for screen readers, if the place of the button completes its label
	Value string // its state for screen readers: "1/20 of real time"
	Key   string // the keyboard shortcut, drawn as a key cap at the right
	Icon  draw.Icon
	// IconAfter places the icon after the label, as the chevron of a menu. IconEnd places it at the
	// right end, so that the icons of a column of buttons are aligned.
	IconAfter, IconEnd, IconOnly bool
	Kind                         kind
	Centered                     bool
	Selected, Disabled           bool
	// Armed fills the button with the accent colour, to show that its tool is active, such as the tool that
	// cuts links. Selected only gives it an outline in that colour.
	Armed bool
	// Strong writes the label in bold, on the colour of a panel.
	Strong bool
}

const (
	buttonRadius = 6  // of the corners, in points
	buttonPad    = 11 // between an edge and the label
)

// font returns the font of the enabled button. ButtonWidth uses it too, so disabling a button keeps its width.
func (b *Button) font() draw.Font {
	if b.Kind == Primary || b.Strong {
		return draw.SansBold
	}
	return draw.Sans
}

// buttonLook is the appearance that follows from a button's kind, flags and state. A colour of 0 is not drawn.
type buttonLook struct {
	fill, line, ink draw.Color
	font            draw.Font
	frame           buttonFrame
}

type buttonFrame uint8

const (
	plainFrame    buttonFrame = iota
	selectedFrame             // a thick outline
	filledFrame               // the accent colour, without an outline
	disabledFrame             // dashes: the label must stay readable, so a paler colour cannot be the only sign
)

// look decides the button's appearance. Disabled takes precedence over Primary and Armed, and those over Selected.
func (b *Button) look(t *Theme, st state) buttonLook {
	if b.Disabled {
		look := buttonLook{frame: disabledFrame, line: t.Down, ink: t.Dim, font: draw.Sans}
		if b.Selected {
			look.fill = t.Raised
		}
		return look
	}
	if b.Kind == Primary || b.Armed {
		return buttonLook{frame: filledFrame, fill: st.accentSurface(t), ink: t.OnAccent, font: b.font()}
	}

	look := buttonLook{frame: plainFrame, fill: t.Raised, line: t.Line, ink: t.Text, font: b.font()}
	if b.Strong {
		look.fill = t.Panel
	}
	switch b.Kind {
	case Danger:
		look.line, look.ink = t.Danger, t.Danger
	case Outlined:
		look.line, look.ink = t.Accent, t.Accent
	case Quiet:
		look.fill, look.line = 0, 0
	case Link:
		look.fill, look.line = 0, 0
		look.ink = t.Accent
	}

	// The button reacts to the pointer, and its text must stay readable on the changed surface.
	if look.fill != 0 {
		look.fill = st.surface(t, look.fill)
	} else if st.underPointer() || b.Selected { // a Quiet or Link button has a background only now
		look.fill = t.Raised
	}
	if st.underPointer() {
		look.ink = t.Readable(look.ink, look.fill)
		if b.Kind == normal {
			look.line = look.line.Mix(t.Dim, 0.5)
		}
	}

	if b.Selected {
		look.frame = selectedFrame
		look.line = t.Accent
	}
	return look
}

// drawFrame draws the button's surface and outline.
func (look *buttonLook) drawFrame(l *draw.List, r draw.Rect) {
	switch {
	case look.frame == disabledFrame:
		l.DashedBox(r, buttonRadius, look.fill, look.line, 1, 3, 3)
	case look.frame == selectedFrame:
		l.Box(r, buttonRadius, look.fill, look.line, 2)
	case look.line != 0:
		l.Box(r, buttonRadius, look.fill, look.line, 1)
	default:
		l.Rect(r, buttonRadius, look.fill)
	}
}

func (look *buttonLook) keyCapColors(t *Theme) keyCapColors {
	if look.frame == filledFrame {
		return keyCapColors{edge: look.ink.Fade(0.45), ink: look.ink}
	}
	return plainKeyCap(t)
}

package ui

import "raftarium/viz/draw"

// state is the user's interaction with one widget. Widgets get it from Context.stateOf, and compare no IDs with Hover,
// Focus or Pressed. The zero state is a widget at rest.
type state struct {
	hovered   bool
	pressed   bool
	focused   bool
	showsRing bool // it has the focus, and the user is using the keyboard
}

// underPointer also holds while the pointer drags a held widget from outside it.
func (s state) underPointer() bool { return s.hovered || s.pressed }

// surface returns base, slightly mixed with the text colour under the pointer, and more so while the widget is held.
func (s state) surface(t *Theme, base draw.Color) draw.Color {
	switch {
	case s.pressed:
		return base.Mix(t.Text, 0.12)
	case s.hovered:
		return base.Mix(t.Text, 0.06)
	}
	return base
}

// accentSurface is surface for a background in the accent colour. It mixes in white or black, whichever
// increases the contrast to the text on it.
func (s state) accentSurface(t *Theme) draw.Color {
	tint := draw.RGB(0xffffff)
	if luminance(t.OnAccent) > luminance(t.Accent) {
		tint = draw.RGB(0)
	}
	switch {
	case s.pressed:
		return t.Accent.Mix(tint, 0.2)
	case s.hovered:
		return t.Accent.Mix(tint, 0.1)
	}
	return t.Accent
}

// enabledFont ignores Disabled. ButtonWidth uses it too, so disabling a button keeps its width.
func (b *Button) enabledFont() draw.Font {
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
		return buttonLook{frame: filledFrame, fill: st.accentSurface(t), ink: t.OnAccent, font: b.enabledFont()}
	}

	look := buttonLook{frame: plainFrame, fill: t.Raised, line: t.Line, ink: t.Text, font: b.enabledFont()}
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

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

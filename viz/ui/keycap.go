package ui

import "raftarium/viz/draw"

// keyCap is the picture of a keyboard shortcut, with its scaled size.
type keyCap struct {
	key      string
	w, h     float32
	fontSize float32
}

type keyCapColors struct{ edge, ink draw.Color }

// plainKeyCap returns colours that are readable on a panel, and on every button that isn't filled.
func plainKeyCap(t *Theme) keyCapColors {
	return keyCapColors{edge: t.Dim.Fade(0.4), ink: t.Dim.Mix(t.Text, 0.35)}
}

// draw draws the key cap. right is the middle of its right edge.
func (k *keyCap) draw(l *draw.List, right draw.Point, colors keyCapColors) {
	r := draw.Rect{X: right.X - k.w, Y: right.Y - k.h/2, W: k.w, H: k.h}
	l.Box(r, 3, 0, colors.edge, 1)
	l.Text(r.Center(), k.key, draw.Sans, k.fontSize, draw.Center, colors.ink)
}

package popup

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// TooltipDelay is how long the pointer or focus must rest on a subject before its tooltip appears, in ticks (60 per
// second).
const TooltipDelay = 24

// Subject is what a tooltip explains: a glossary word, a symbol in a drawing, or a node in the ui.Tree. The zero value
// means no subject.
type Subject struct {
	Node string // node ID; for a word, the thing that it's written on, or ""
	Word Word   // also holds a symbol's definition, with an empty Rect
	// Symbol holds the bounds of the symbol, or of the thing that it's part of.
	Symbol draw.Rect
}

// Tooltip explains a control, a word or a symbol.
type Tooltip struct {
	Subject    Subject
	Area       draw.Rect // on-screen bounds, or empty; cleared by the shell and set by Draw
	suppressed bool      // the user has acted since reaching the subject; the tooltip would hide the effect
	hoverTicks int       // ticks spent on this subject, capped at TooltipDelay
}

// Enter records that the user has moved to a new subject. If a tooltip is already showing, the next one appears without
// a delay.
func (t *Tooltip) Enter(subject Subject) {
	followsAnother := subject != Subject{} && !t.Area.Empty()
	if !followsAnother {
		t.hoverTicks = 0
	}
	t.Subject = subject
	t.suppressed = false
}

// Show is like Enter, but the tooltip appears immediately.
func (t *Tooltip) Show(subject Subject) { *t = Tooltip{Subject: subject, hoverTicks: TooltipDelay} }

// Suppress hides the tooltip until the user reaches another subject.
func (t *Tooltip) Suppress() { t.suppressed = true }

// Tick advances the delay and reports whether the tooltip has just become due.
func (t *Tooltip) Tick() bool {
	if t.hoverTicks == TooltipDelay {
		return false
	}
	t.hoverTicks++
	return t.Due()
}

// Waiting reports whether there is a subject whose delay hasn't elapsed yet.
func (t *Tooltip) Waiting() bool { return t.Subject != Subject{} && t.hoverTicks < TooltipDelay }

// Due reports whether the tooltip should show: the user has rested on a subject for long enough, and has not acted
// since.
func (t *Tooltip) Due() bool {
	return t.Subject != Subject{} && !t.suppressed && t.hoverTicks == TooltipDelay
}

// Draw draws the tooltip within bounds, unless text is "". The tooltip sits next to its subject, preferably below it,
// and may cover anything else. If the subject is a word, Draw underlines it.
func (t *Tooltip) Draw(c widget.Surface, bounds draw.Rect, text, key string) {
	// Anchor to the node, the word or the symbol, in that order of preference.
	word := t.Subject.Word.Rect
	anchor := cmp.Or(word, t.Subject.Symbol)
	if n := c.Tree.Find(t.Subject.Node); n != nil {
		anchor = n.Rect
	}
	if anchor.Empty() || text == "" {
		return
	}
	if !word.Empty() {
		y := word.Y + word.H
		c.List.DashedLine(c.Theme.Text, 1, 2, 2, draw.Point{X: word.X, Y: y}, draw.Point{X: word.X + word.W, Y: y})
	}
	t.Area = c.Tooltip(bounds, anchor, text, key)
}

package popup

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// TooltipDelay is the time for which the pointer or the focus rests on a subject before its tooltip
// appears, in ticks.
// A second has 60 ticks.
const TooltipDelay = 24

// Subject is the thing that a tooltip explains. It is a word of the glossary in a text, a symbol in a picture, or
// else a node, which is a control or a thing in the ui.Tree. The zero value is nothing.
type Subject struct {
	Node string // the ID of the node; with a word, that of the thing that has the word on it, or ""
	Word Word   // a symbol uses it too, for its definition, and leaves Word.Rect empty
	// Symbol is the place of the symbol, or of the thing of which it is a part.
	Symbol draw.Rect
}

// Tooltip explains a control, a word or a symbol.
type Tooltip struct {
	Subject    Subject
	Area       draw.Rect // of the tooltip on the screen, or empty; the shell clears it before Draw sets it
	suppressed bool      // the user has acted since reaching the subject; the tooltip would hide the effect
	rested     int       // the ticks since reaching the subject, up to TooltipDelay
}

// Enter reports that the user has reached another subject. From one tooltip to the next, the new one appears
// without a delay.
func (t *Tooltip) Enter(subject Subject) {
	followsAnother := subject != Subject{} && !t.Area.Empty()
	if !followsAnother {
		t.rested = 0
	}
	t.Subject = subject
	t.suppressed = false
}

// Show is like Enter, but the tooltip appears at once.
func (t *Tooltip) Show(subject Subject) { *t = Tooltip{Subject: subject, rested: TooltipDelay} }

// Suppress hides the tooltip until the user reaches another subject.
func (t *Tooltip) Suppress() { t.suppressed = true }

// Tick counts a tick, and reports whether the tooltip has just become due.
func (t *Tooltip) Tick() bool {
	if t.rested == TooltipDelay {
		return false
	}
	t.rested++
	return t.Due()
}

// Waiting reports whether the delay for a subject is running.
func (t *Tooltip) Waiting() bool { return t.Subject != Subject{} && t.rested < TooltipDelay }

// Due reports whether the tooltip should show: the user has rested on a subject for long enough, and has not acted
// since.
func (t *Tooltip) Due() bool {
	return t.Subject != Subject{} && !t.suppressed && t.rested == TooltipDelay
}

// Draw draws the tooltip within room, unless its text is "". It touches its subject, from below if it has room
// there, and may cover anything else. A word is underlined.
func (t *Tooltip) Draw(c widget.Surface, room draw.Rect, text, key string) {
	// The tooltip touches the node if there is one, or else the word, or else the symbol.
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
	t.Area = c.Tooltip(room, anchor, text, key)
}

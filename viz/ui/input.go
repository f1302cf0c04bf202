package ui

import (
	"slices"

	"raftarium/viz/draw"
)

// This file turns raw mouse and touch state (Devices) into gestures (Input). A left-button or one-finger press has four
// possible outcomes:
//
//   - A click, if it ends without moving more than clickTolerance.
//   - A drag, as soon as it moves further than that.
//   - A long press, if a finger stays still for half a second. Like a right click, this opens a menu.
//   - Cancellation, if a second finger touches or the system interrupts.

// Input is one tick's device-independent input.
type Input struct {
	// Pointer is the position of the mouse or finger. Over is false if there is neither.
	Pointer draw.Point
	Over    bool
	// Down is true while the main button or a finger is held. Pressed and Released are true if the press began or ended
	// in this tick, possibly both.
	Down, Pressed, Released bool
	// Start is the position at which the current or last press began.
	Start draw.Point
	// Dragging is true once the press has moved more than a few points, up to and including the tick in which it ends.
	// A long press doesn't become a drag.
	Dragging bool
	// Click is true if a press just ended without becoming a drag or a long press. Double is also true if that
	// completed a double click.
	Click, Double bool
	// Menu is true on a right click or half-second long press, which request a context menu.
	Menu bool
	// Cancelled is true if the press was aborted by a second finger or because the system took the pointer.
	Cancelled bool
	// Touch reports whether the pointer is a finger. A finger cannot hover.
	Touch bool
	// Wheel is the distance to scroll, in points, positive down and to the right. At most one coordinate is non-zero.
	Wheel draw.Point
	// Keys contains the keys that went down or repeated in this tick. Runes contains the typed
	// characters.
	Keys  []Key
	Runes []rune
}

// Key is a key press. Names are browser key codes without the "Key" or "Digit" prefix: "A", "1", "Space", "Enter",
// "Escape", "Tab", "Backspace", "Delete", "Home", "End", "ArrowLeft", "BracketLeft", "Slash", "Period", "PageUp",
// "PageDown", "F1".
type Key struct {
	Name             string
	Shift, Ctrl, Alt bool // Ctrl also covers the Command key
	Repeat           bool
}

// KeyPressed reports whether the named key was pressed with no modifiers, ignoring auto-repeat.
func (in *Input) KeyPressed(name string) bool {
	return slices.Contains(in.Keys, Key{Name: name})
}

// HasMoved reports whether the pointer is too far from the start of its press for a click.
func (in *Input) HasMoved() bool { return !near(in.Pointer, in.Start) }

// Finger is one touch.
type Finger struct {
	ID  int
	At  draw.Point
	End bool // lifted in this tick, possibly the same tick that it landed in
}

// Devices is the raw input state for one tick. It includes transitions, because a click can begin and end within a
// tick.
type Devices struct {
	Mouse     draw.Point
	MouseOver bool
	// Left reports whether the left button is held. The others report that a button went down or up in this tick.
	Left, LeftPressed, LeftRelease bool
	RightPressed                   bool
	Fingers                        []Finger
	// Interrupted is true if the system cancelled all presses, because the window lost the focus, the tab was hidden or
	// a system gesture began.
	Interrupted bool
	Wheel       draw.Point
	Keys        []Key
	Runes       []rune
}

const (
	clickTolerance   = 6  // how far a click may move, in points
	longPressTicks   = 30 // half a second
	doubleClickTicks = 24 // maximum time between a double click's clicks
)

// noFinger is Tracker.finger's value for a mouse press or no press.
const noFinger = 0

// Tracker converts Devices to Input, tick by tick. Its zero value is ready for use.
type Tracker struct {
	tick int // calls to Step so far

	// The current or most recent press.
	down        bool       // still in progress
	finger      int        // finger ID plus 1, or noFinger
	start, at   draw.Point // initial and latest positions
	startTick   int
	moved       bool // moved beyond clickTolerance, or Hold was called
	longPressed bool // opened a menu, so it can't become a click or drag

	// ignoreFingers is true from a cancelled touch until all fingers are lifted.
	ignoreFingers bool

	// The previous click, for detecting double clicks. Only valid if hasClicked is true.
	hasClicked    bool
	lastClickTick int
	lastClickAt   draw.Point
}

// Step converts d to an Input, which shares d's slices. Call it once per tick.
func (t *Tracker) Step(d Devices) Input {
	t.tick++
	in := Input{Wheel: dominantAxis(d.Wheel), Keys: d.Keys, Runes: d.Runes, Pointer: d.Mouse, Over: d.MouseOver}
	if d.Interrupted {
		t.interrupt(d.Fingers, &in)
		in.Menu = d.RightPressed
		return in
	}

	// stepFingers also needs the first tick after the fingers are gone, to end the press or clear ignoreFingers.
	if len(d.Fingers) > 0 || t.finger != noFinger || t.ignoreFingers {
		t.stepFingers(d.Fingers, &in)
	} else {
		t.stepMouse(d, &in)
	}
	return in
}

// stepMouse handles a tick without a touch. A press can begin, move and end within that one tick.
func (t *Tracker) stepMouse(d Devices, in *Input) {
	in.Menu = d.RightPressed
	if d.LeftPressed && !t.down {
		t.press(d.Mouse, noFinger, in)
	}
	if !t.down {
		return
	}
	t.move(d.Mouse, in)
	if d.LeftRelease || !d.Left {
		t.release(in)
	}
}

// stepFingers handles one tick of a touch. fs lists the fingers that are down or were just lifted.
func (t *Tracker) stepFingers(fs []Finger, in *Input) {
	in.Touch = true
	in.Pointer, in.Over = t.at, t.down
	// All fingers are gone. If one vanished without End, its press ends here.
	if len(fs) == 0 {
		t.ignoreFingers = false
		if t.down {
			t.release(in)
		}
		t.finger = noFinger
		return
	}

	// A second finger cancels the press, and no new one begins until all fingers are lifted.
	if len(fs) > 1 && !t.ignoreFingers {
		t.ignoreFingers = true
		t.cancel(in)
	}
	if t.ignoreFingers {
		return
	}

	f := fs[0]
	if !t.down {
		t.press(f.At, f.ID+1, in) // add 1 so that ID 0 isn't mistaken for noFinger
	}
	t.move(f.At, in)
	in.Over = true
	resting := !t.moved && !t.longPressed
	if resting && t.tick-t.startTick >= longPressTicks {
		t.longPressed = true
		in.Menu = true
	}
	if f.End {
		t.release(in)
		t.finger = noFinger
	}
}

// interrupt cancels the press and ignores any fingers that are still down.
func (t *Tracker) interrupt(fs []Finger, in *Input) {
	in.Touch = t.finger != noFinger || len(fs) > 0
	t.cancel(in)
	t.finger = noFinger
	t.ignoreFingers = slices.ContainsFunc(fs, func(f Finger) bool { return !f.End })
}

// cancel aborts any press in progress.
func (t *Tracker) cancel(in *Input) {
	if t.down {
		in.Cancelled, in.Released = true, true
		in.Pointer = t.at
		in.Start = t.start
		in.Dragging = t.moved
		t.down = false
		t.finger = noFinger
	}
}

// press begins a press at p. finger is the new value of t.finger.
func (t *Tracker) press(p draw.Point, finger int, in *Input) {
	t.down = true
	t.finger = finger
	t.start = p
	t.at = p
	t.startTick = t.tick
	t.moved, t.longPressed = false, false
	in.Pressed = true
}

// move continues the press at p.
func (t *Tracker) move(p draw.Point, in *Input) {
	t.at = p
	if !near(p, t.start) {
		t.moved = true
	}
	in.Pointer = p
	in.Start = t.start
	in.Down = true
	in.Dragging = t.moved && !t.longPressed
}

// release ends the press, and decides whether it is a click or a double-click.
func (t *Tracker) release(in *Input) {
	t.down = false
	in.Pointer, in.Start = t.at, t.start
	in.Down, in.Released = false, true
	in.Dragging = t.moved && !t.longPressed
	if t.moved || t.longPressed {
		return
	}

	in.Click = true
	if t.hasClicked && t.tick-t.lastClickTick <= doubleClickTicks && near(t.at, t.lastClickAt) {
		in.Double = true
		t.hasClicked = false // a third click starts over
		return
	}
	t.hasClicked = true
	t.lastClickTick = t.tick
	t.lastClickAt = t.at
}

// dominantAxis keeps only w's larger component, because touchpad scrolling is never exactly along one axis.
func dominantAxis(w draw.Point) draw.Point {
	if w.X*w.X > w.Y*w.Y {
		return draw.Point{X: w.X}
	}
	return draw.Point{Y: w.Y}
}

// near reports whether a and b are within clickTolerance of each other.
func near(a, b draw.Point) bool {
	dx, dy := a.X-b.X, a.Y-b.Y
	return dx*dx+dy*dy <= clickTolerance*clickTolerance
}

// Hold turns the current press into a drag even if it hasn't moved, so that resting a finger on a slider doesn't open a
// menu.
func (t *Tracker) Hold() { t.moved = true }

package ui

import (
	"slices"

	"raftarium/viz/draw"
)

// This file turns the raw state of the mouse and the fingers (Devices) into gestures (Input). A press of
// the left button or of one finger ends in one of these ways:
//
//   - It is a click if it ends without having moved further than clickTolerance.
//   - It is a drag as soon as it moves further.
//   - It is a long press if a finger rests for half a second. That opens a menu, as a right click does.
//   - It is cancelled if a second finger comes down, or if the system interrupts it.

// Input is the input of one tick, independent of the device.
type Input struct {
	// Pointer is the position of the mouse or finger. Over is false if there is neither.
	Pointer draw.Point
	Over    bool
	// Down reports whether the main button or a finger is held. Pressed and Released report the
	// start and the end of the press in this tick; both may be true.
	Down, Pressed, Released bool
	// Start is the position at which the current or last press began.
	Start draw.Point
	// Dragging reports whether the press has moved further than a slight tremor. It stays true up
	// to and including the tick in which the press ends.
	Dragging bool
	// Click reports a press that ended where it began. Double reports the second click of a
	// double-click.
	Click, Double bool
	// Menu requests the menu of the thing under the pointer, by a right click or a long press of
	// half a second.
	Menu bool
	// Cancelled ends a press without an effect, because a second finger came down or the system
	// took the pointer.
	Cancelled bool
	// Touch reports whether the pointer is a finger. A finger cannot hover.
	Touch bool
	// Wheel is the distance to scroll, in points, positive down and to the right. One of its
	// coordinates is 0.
	Wheel draw.Point
	// Keys contains the keys that went down or repeated in this tick. Runes contains the typed
	// characters.
	Keys  []Key
	Runes []rune
}

// Key is a key press. Names are the browser's codes without "Key" and "Digit": "A", "1", "Space",
// "Enter", "Escape", "Tab", "Backspace", "Delete", "Home", "End", "ArrowLeft", "BracketLeft",
// "Slash", "Period", "PageUp", "PageDown", "F1".
type Key struct {
	Name             string
	Shift, Ctrl, Alt bool // Ctrl is also the Command key
	Repeat           bool
}

// KeyPressed reports whether the key went down without a modifier and without being a repetition.
func (in *Input) KeyPressed(name string) bool {
	return slices.Contains(in.Keys, Key{Name: name})
}

// Finger is one touch.
type Finger struct {
	ID  int
	At  draw.Point
	End bool // it was lifted in this tick; it may also have come down in it
}

// Devices contains the state of the input devices in one tick and its changes, because a click may
// begin and end within a tick.
type Devices struct {
	Mouse     draw.Point
	MouseOver bool
	// Left reports whether the left button is held. The others report that a button went down or up in this tick.
	Left, LeftPressed, LeftRelease bool
	RightPressed                   bool
	Fingers                        []Finger
	// Interrupted reports that the system has ended all presses: the window lost the focus, the tab
	// was hidden, or a gesture of the system began.
	Interrupted bool
	Wheel       draw.Point
	Keys        []Key
	Runes       []rune
}

const (
	clickTolerance   = 6  // tolerance for the movement of a click, in points
	longPressTicks   = 30 // half a second
	doubleClickTicks = 24 // the longest time between the two clicks of a double-click
)

// noFinger is the value of Tracker.finger if there is no press, or if the mouse makes it.
const noFinger = 0

// Tracker converts Devices to Input, tick by tick. Its zero value is ready for use.
type Tracker struct {
	tick int // the number of calls of Step

	// The present or the last press.
	down        bool       // it has not ended yet
	finger      int        // the ID of its finger plus 1, or noFinger
	start, at   draw.Point // its first and its latest position
	startTick   int
	moved       bool // it has moved further than clickTolerance, or Hold was called
	longPressed bool // it has opened a menu, and so can become neither a click nor a drag

	// ignoreFingers is true from a cancelled touch until all fingers are lifted.
	ignoreFingers bool

	// The click that the next one can make a double-click. The others are valid only if hasClicked is true.
	hasClicked    bool
	lastClickTick int
	lastClickAt   draw.Point
}

// Step converts the input of one tick. Call it once per tick. The Input shares the slices of d.
func (t *Tracker) Step(d Devices) Input {
	t.tick++
	in := Input{Wheel: alongOneAxis(d.Wheel), Keys: d.Keys, Runes: d.Runes, Pointer: d.Mouse, Over: d.MouseOver}
	if d.Interrupted {
		t.interrupt(d.Fingers, &in)
		in.Menu = d.RightPressed
		return in
	}

	// A touch also needs the first tick without fingers, in which stepFingers ends its press or stops ignoring fingers.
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

// stepFingers handles a tick of a touch. fs has the fingers that are down or were lifted in this tick.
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
		t.press(f.At, f.ID+1, in) // plus 1, because the ID 0 would be noFinger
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

// interrupt ends a press, and ignores the fingers that are still down.
func (t *Tracker) interrupt(fs []Finger, in *Input) {
	in.Touch = t.finger != noFinger || len(fs) > 0
	t.cancel(in)
	t.finger = noFinger
	t.ignoreFingers = slices.ContainsFunc(fs, func(f Finger) bool { return !f.End })
}

// cancel ends a press without an effect.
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
		t.hasClicked = false // a third click begins anew
		return
	}
	t.hasClicked = true
	t.lastClickTick = t.tick
	t.lastClickAt = t.at
}

// alongOneAxis keeps only the larger component of a turn of the wheel, because fingers on a touchpad
// never move exactly along one axis.
func alongOneAxis(w draw.Point) draw.Point {
	if w.X*w.X > w.Y*w.Y {
		return draw.Point{X: w.X}
	}
	return draw.Point{Y: w.Y}
}

// near reports whether two positions are close enough to count as one.
func near(a, b draw.Point) bool {
	dx, dy := a.X-b.X, a.Y-b.Y
	return dx*dx+dy*dy <= clickTolerance*clickTolerance
}

// Hold makes the press in progress a drag, even before it moves. A finger that rests on a slider
// then opens no menu.
func (t *Tracker) Hold() { t.moved = true }

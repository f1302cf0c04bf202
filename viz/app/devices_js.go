package app

import (
	"slices"
	"strings"
	"syscall/js"

	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// devices listens on the canvas and passes each key, button, touch and wheel event straight to the shell. Ebitengine
// only reports the input accumulated since the last tick, which in a slow frame would merge clicks and lose the order
// of clicks and keys. Ticks just get the positions and held buttons.
//
// The listeners run between ticks, on the same thread.
type devices struct {
	listening   bool       // the listeners are installed
	mouse       draw.Point // in points
	left, shift bool       // whether the left button and Shift are held
	fingers     []ui.Finger
	keyHandled  bool // a key was handled since the last tick
	swiping     bool // the current touch may scroll the page around an embed
}

// The values of MouseEvent.button.
const (
	leftButton  = 0
	rightButton = 2
)

// read returns this tick's input. The first call installs the listeners.
func (d *devices) read(g *game) shell.Tick {
	if !d.listening {
		d.listening = true
		d.listen(g)
	}
	d.keyHandled = false
	t := d.state(g)
	t.Interrupted = g.platform.interrupted()
	t.Files = droppedFiles()
	return t
}

// strokes returns nil, because keys are handled as they arrive.
func (*devices) strokes(*game) []ui.Stroke { return nil }

// state returns the current device state, with no press or release events.
func (d *devices) state(g *game) shell.Tick {
	t := shell.Tick{Shift: d.shift}
	t.Mouse = d.mouse
	t.MouseOver = d.mouse.X >= 0 && d.mouse.Y >= 0 && d.mouse.X < g.size().X && d.mouse.Y < g.size().Y
	t.Left = d.left
	t.Fingers = d.fingers
	return t
}

// listen adds the listeners to the canvas. The touch listeners run before Ebitengine's.
func (d *devices) listen(g *game) {
	h := g.platform.(*pageHost)
	canvas := js.Global().Get("document").Call("querySelector", "canvas")
	for name, handle := range map[string]func(*game, js.Value){
		"keydown":   d.keyDown,
		"mousedown": d.mouseDown, "mousemove": d.mouseMove, "mouseup": d.mouseUp, "mouseleave": d.mouseLeave, "wheel": d.wheel,
		"touchstart": d.touchStart, "touchmove": d.touchMove, "touchend": d.touchEnd,
	} {
		beforeEbitengine := strings.HasPrefix(name, "touch") // see letPageScroll
		canvas.Call("addEventListener", name, h.callback(func(_ js.Value, args []js.Value) any {
			handle(g, args[0])
			return nil
		}), map[string]any{"passive": true, "capture": beforeEbitengine})
	}
}

// sendPointer passes a mouse or touch event to the shell.
func (g *game) sendPointer(t shell.Tick) {
	if g.shell.Point(t) {
		g.needsPaint = true
	}
}

// positionOf returns a mouse or touch position in points. Events use CSS pixels rather than device pixels, so it
// divides by g.zoom instead of g.scale.
func (g *game) positionOf(event js.Value) draw.Point {
	return draw.Point{X: float32(event.Get("clientX").Float() / g.zoom), Y: float32(event.Get("clientY").Float() / g.zoom)}
}

func (d *devices) keyDown(g *game, event js.Value) {
	if d.keyHandled && event.Get("repeat").Truthy() { // don't let auto-repeat make a slow frame slower
		return
	}
	if s, ok := strokeOf(event); ok {
		d.keyHandled = true
		g.pressKeys(s)
		g.updateAfterInput()
	}
}

func (d *devices) mouseMove(g *game, event js.Value) {
	d.mouse = g.positionOf(event)
	d.shift = event.Get("shiftKey").Truthy()
}

// mouseLeave parks the mouse off screen, because the canvas gets no more position updates. Drags continue, though; see
// web/page/input.js.
func (d *devices) mouseLeave(*game, js.Value) {
	if !d.left {
		d.mouse = draw.Point{X: -1, Y: -1}
	}
}

func (d *devices) mouseDown(g *game, event js.Value) {
	d.mouseMove(g, event)
	button := event.Get("button").Int()
	d.left = d.left || button == leftButton
	t := d.state(g)
	t.LeftPressed = button == leftButton
	t.RightPressed = button == rightButton
	g.sendPointer(t)
	g.updateAfterInput()
}

func (d *devices) mouseUp(g *game, event js.Value) {
	d.mouseMove(g, event)
	if !d.left || event.Get("button").Int() != leftButton {
		return
	}
	d.left = false
	t := d.state(g)
	t.LeftRelease = true
	g.sendPointer(t)
	g.updateAfterInput()
}

func (d *devices) wheel(g *game, event js.Value) {
	x, y := event.Get("deltaX").Float(), event.Get("deltaY").Float()
	if d.shift && x == 0 { // Shift scrolls sideways; most browsers do this themselves
		x, y = y, 0
	}
	t := d.state(g)

	// Inside an iframe, the wheel should scroll the outer page unless we use it, which we detect by the draw list
	// changing. web/page/input.js sets "framed" and reads "used".
	framed := event.Get("framed").Truthy()
	if framed {
		// Apply the mouse position first, so that a hover highlight isn't mistaken for scrolling.
		g.sendPointer(t)
		g.needsPaint = g.shell.Layout() || g.needsPaint
	}
	// web/page/input.js has converted the deltas to notches.
	t.Wheel = draw.Point{X: float32(x) * ui.WheelNotch, Y: float32(y) * ui.WheelNotch}
	g.sendPointer(t)
	if framed && g.shell.Layout() {
		g.needsPaint = true
		event.Set("used", true)
	}
}

// changedFingers converts event's changedTouches.
func (g *game) changedFingers(event js.Value) (fingers []ui.Finger) {
	touches := event.Get("changedTouches")
	for i := range touches.Length() {
		touch := touches.Index(i)
		fingers = append(fingers, ui.Finger{ID: touch.Get("identifier").Int(), At: g.positionOf(touch)})
	}
	return fingers
}

func (d *devices) touchStart(g *game, event js.Value) {
	d.fingers = append(d.fingers, g.changedFingers(event)...)
	g.sendPointer(d.state(g))
	d.swiping = g.shell.LeavesSwipe()
	d.letPageScroll(event)
}

func (d *devices) touchMove(g *game, event js.Value) {
	d.moveFingers(g.changedFingers(event), stillDown)
	d.letPageScroll(event)
}

// letPageScroll hides a swipe's events from Ebitengine, which would otherwise stop the browser from scrolling.
func (d *devices) letPageScroll(event js.Value) {
	if d.swiping {
		event.Call("stopPropagation")
	}
}

// touchEnd reports each lifted finger to the shell once, with End set, and then forgets it.
func (d *devices) touchEnd(g *game, event js.Value) {
	// An event that can't be cancelled means that the browser has scrolled. Hide it, or the browser would log
	// Ebitengine's attempt to cancel it.
	if !event.Get("cancelable").Truthy() {
		d.letPageScroll(event)
	}
	d.moveFingers(g.changedFingers(event), lifted)
	g.sendPointer(d.state(g))
	d.fingers = slices.DeleteFunc(d.fingers, func(f ui.Finger) bool { return f.End })
	g.updateAfterInput()
}

// stillDown and lifted are the values for moveFingers's end parameter.
const stillDown, lifted = false, true

// moveFingers updates the tracked fingers from changed, ignoring unknown ones.
func (d *devices) moveFingers(changed []ui.Finger, end bool) {
	for _, f := range changed {
		i := slices.IndexFunc(d.fingers, func(down ui.Finger) bool { return down.ID == f.ID })
		if i >= 0 {
			d.fingers[i].At = f.At
			d.fingers[i].End = end
		}
	}
}

// interrupt cancels all presses, so that none of them counts as a click.
func (d *devices) interrupt(g *game) {
	d.left = false
	d.shift = false
	d.fingers = nil
	t := d.state(g)
	t.Interrupted = true
	g.sendPointer(t)
}

package app

import (
	"slices"
	"strings"
	"syscall/js"

	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// devices listens to the canvas, and gives each key, button, touch and turn of the wheel to the shell
// at once. Ebitengine reports only their sum since the last tick. In a slow frame, that would merge two
// clicks, and lose the order of clicks and keys. A tick gets the positions and the held buttons.
//
// JavaScript calls the listeners between two ticks, on the same thread.
type devices struct {
	listening   bool       // the listeners are installed
	mouse       draw.Point // in points
	left, shift bool       // the left button and the key Shift are held
	fingers     []ui.Finger
	keyActed    bool // a key has acted since the last tick
	swiping     bool // the present touch may scroll the page around an embed
}

// The values of MouseEvent.button.
const (
	leftButton  = 0
	rightButton = 2
)

// read returns the input of a tick. The first call installs the listeners.
func (d *devices) read(g *game) shell.Tick {
	if !d.listening {
		d.listening = true
		d.listen(g)
	}
	d.keyActed = false
	t := d.state(g)
	t.Interrupted = g.platform.interrupted()
	t.Files = droppedFiles()
	return t
}

// strokes returns none: each key has already acted.
func (*devices) strokes() []stroke { return nil }

// state returns the input of a tick in which nothing goes down or up.
func (d *devices) state(g *game) shell.Tick {
	t := shell.Tick{Shift: d.shift}
	t.Mouse = d.mouse
	t.MouseOver = d.mouse.X >= 0 && d.mouse.Y >= 0 && d.mouse.X < g.size().X && d.mouse.Y < g.size().Y
	t.Left = d.left
	t.Fingers = d.fingers
	return t
}

// listen adds the listeners to the canvas. Those for touches run before the listeners of Ebitengine.
func (d *devices) listen(g *game) {
	h := g.platform.(*pageHost)
	canvas := js.Global().Get("document").Call("querySelector", "canvas")
	for name, handle := range map[string]func(*game, js.Value){
		"keydown":   d.keyDown,
		"mousedown": d.mouseDown, "mousemove": d.mouseMove, "mouseup": d.mouseUp, "mouseleave": d.mouseLeave, "wheel": d.wheel,
		"touchstart": d.touchStart, "touchmove": d.touchMove, "touchend": d.touchEnd,
	} {
		beforeEbitengine := strings.HasPrefix(name, "touch") // see leaveSwipe
		canvas.Call("addEventListener", name, h.callback(func(_ js.Value, args []js.Value) any {
			handle(g, args[0])
			return nil
		}), map[string]any{"passive": true, "capture": beforeEbitengine})
	}
}

// sendPointer gives an event of the mouse or a finger to the shell.
func (g *game) sendPointer(t shell.Tick) {
	if g.shell.Point(t) {
		g.needsPaint = true
	}
}

// positionOf returns the position of a mouse event or a touch, in points. The event has CSS pixels and not device
// pixels, so the divisor is g.zoom and not g.scale.
func (g *game) positionOf(event js.Value) draw.Point {
	return draw.Point{X: float32(event.Get("clientX").Float() / g.zoom), Y: float32(event.Get("clientY").Float() / g.zoom)}
}

func (d *devices) keyDown(g *game, event js.Value) {
	if d.keyActed && event.Get("repeat").Truthy() { // a held key must not make a slow frame slower
		return
	}
	if s, ok := strokeOf(event); ok {
		d.keyActed = true
		g.pressKeys(s)
		g.updateAfterInput()
	}
}

func (d *devices) mouseMove(g *game, event js.Value) {
	d.mouse = g.positionOf(event)
	d.shift = event.Get("shiftKey").Truthy()
}

// mouseLeave moves the mouse off the picture, because the canvas gets no further positions. A drag goes on:
// see web/page/input.js.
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
	if d.shift && x == 0 { // Shift turns the wheel sideways; most browsers do this themselves
		x, y = y, 0
	}
	t := d.state(g)

	// If our page is in a frame of another one, the wheel scrolls that page unless the program uses it. The
	// program has used it if the picture changes. web/page/input.js sets "framed" and reads "used".
	framed := event.Get("framed").Truthy()
	if framed {
		// Draw the effect of the mouse's position first, so that a new highlight does not count as a use.
		g.sendPointer(t)
		g.needsPaint = g.shell.Layout() || g.needsPaint
	}
	t.Wheel = draw.Point{X: float32(x) * wheelStep, Y: float32(y) * wheelStep}
	g.sendPointer(t)
	if framed && g.shell.Layout() {
		g.needsPaint = true
		event.Set("used", true)
	}
}

// changedFingers returns the fingers that a touch event is about.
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
	d.leaveSwipe(event)
}

func (d *devices) touchMove(g *game, event js.Value) {
	d.moveFingers(g.changedFingers(event), stillDown)
	d.leaveSwipe(event)
}

// leaveSwipe hides an event of a swipe from Ebitengine, which would keep the browser from scrolling.
func (d *devices) leaveSwipe(event js.Value) {
	if d.swiping {
		event.Call("stopPropagation")
	}
}

// touchEnd shows the shell each lifted finger once, with End set, and then forgets it.
func (d *devices) touchEnd(g *game, event js.Value) {
	// The browser has scrolled if the event cannot be cancelled. It would log Ebitengine's attempt to do so.
	if !event.Get("cancelable").Truthy() {
		d.leaveSwipe(event)
	}
	d.moveFingers(g.changedFingers(event), lifted)
	g.sendPointer(d.state(g))
	d.fingers = slices.DeleteFunc(d.fingers, func(f ui.Finger) bool { return f.End })
	g.updateAfterInput()
}

// The values of the parameter end of moveFingers.
const stillDown, lifted = false, true

// moveFingers updates those of the changed fingers that are down.
func (d *devices) moveFingers(changed []ui.Finger, end bool) {
	for _, f := range changed {
		i := slices.IndexFunc(d.fingers, func(down ui.Finger) bool { return down.ID == f.ID })
		if i >= 0 {
			d.fingers[i].At = f.At
			d.fingers[i].End = end
		}
	}
}

// interrupt ends all presses, so that none of them counts as a click.
func (d *devices) interrupt(g *game) {
	d.left = false
	d.shift = false
	d.fingers = nil
	t := d.state(g)
	t.Interrupted = true
	g.sendPointer(t)
}

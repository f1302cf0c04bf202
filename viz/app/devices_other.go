//go:build !js

package app

import (
	"runtime"

	"github.com/hajimehoshi/ebiten/v2"
	"github.com/hajimehoshi/ebiten/v2/inpututil"

	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

const system = ui.System(runtime.GOOS)

// devices polls the window's mouse, touch, keyboard and file-drop input. No other type reads them.
type devices struct {
	keys keyboard

	// Scratch buffers for readTouches.
	touches []ebiten.TouchID // the fingers that are down
	lifted  []ebiten.TouchID // the fingers lifted in this tick
	fingers []ui.Finger      // both, for the shell
}

// read returns this tick's input, except for keys; see strokes.
func (d *devices) read(g *game) shell.Tick {
	var t shell.Tick
	t.Mouse = g.point(ebiten.CursorPosition())
	t.MouseOver = t.Mouse.X >= 0 && t.Mouse.Y >= 0 && t.Mouse.X < g.size().X && t.Mouse.Y < g.size().Y
	t.Left = ebiten.IsMouseButtonPressed(ebiten.MouseButtonLeft)
	t.LeftPressed = inpututil.IsMouseButtonJustPressed(ebiten.MouseButtonLeft)
	t.LeftRelease = inpututil.IsMouseButtonJustReleased(ebiten.MouseButtonLeft)
	t.RightPressed = inpututil.IsMouseButtonJustPressed(ebiten.MouseButtonRight)
	t.Interrupted = g.platform.interrupted()
	t.Shift = ebiten.IsKeyPressed(ebiten.KeyShift)
	system.ApplyControlClick(&t.Devices, ebiten.IsKeyPressed(ebiten.KeyControl))

	x, y := ebiten.Wheel()
	t.Wheel = system.Wheel(x, y, t.Shift)

	d.readTouches(g)
	t.Fingers = d.fingers
	t.Files = droppedFiles()
	return t
}

// strokes returns this tick's keystrokes. Call it once per tick.
func (d *devices) strokes(g *game) []ui.Stroke { return d.keys.read(!g.frameHasTick) }

// point converts a position from Ebitengine to points.
func (g *game) point(x, y int) draw.Point {
	f := float32(1 / g.scale)
	return draw.Point{X: float32(x) * f, Y: float32(y) * f}
}

func (d *devices) readTouches(g *game) {
	d.fingers = d.fingers[:0]
	d.lifted = inpututil.AppendJustReleasedTouchIDs(d.lifted[:0])
	d.touches = ebiten.AppendTouchIDs(d.touches[:0])
	for _, id := range d.touches {
		x, y := ebiten.TouchPosition(id)
		d.fingers = append(d.fingers, ui.Finger{ID: int(id), At: g.point(x, y)})
	}
	for _, id := range d.lifted {
		x, y := inpututil.TouchPositionInPreviousTick(id)
		d.fingers = append(d.fingers, ui.Finger{ID: int(id), At: g.point(x, y), End: true})
	}
}

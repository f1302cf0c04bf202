package app

import (
	"errors"
	"io/fs"
	"strings"

	"github.com/hajimehoshi/ebiten/v2"
	"github.com/hajimehoshi/ebiten/v2/inpututil"

	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// devices reads the mouse, touches, keys and dropped files. No other type reads them.
type devices struct {
	touches []ebiten.TouchID
	gone    []ebiten.TouchID
	fingers []ui.Finger
	quick   quickTaps
	keys    keyboard
}

// wheelStep is the distance, in points, that one notch of the wheel scrolls. The page also counts
// in notches: see web/page/input.js.
const wheelStep = 48

func (d *devices) read(g *game) shell.Tick {
	var t shell.Tick
	t.Mouse = g.point(ebiten.CursorPosition())
	t.MouseOver = t.Mouse.X >= 0 && t.Mouse.Y >= 0 && t.Mouse.X < g.size().X && t.Mouse.Y < g.size().Y
	t.Left = ebiten.IsMouseButtonPressed(ebiten.MouseButtonLeft)
	t.LeftPressed = inpututil.IsMouseButtonJustPressed(ebiten.MouseButtonLeft)
	t.LeftRelease = inpututil.IsMouseButtonJustReleased(ebiten.MouseButtonLeft)
	t.RightPressed = inpututil.IsMouseButtonJustPressed(ebiten.MouseButtonRight)
	t.Interrupted = g.around.interrupted()
	t.Shift = ebiten.IsKeyPressed(ebiten.KeyShift)
	x, y := ebiten.Wheel()
	if t.Shift && x == 0 { // most browsers do this themselves
		x, y = y, 0
	}
	t.Wheel = draw.Point{X: float32(-x) * wheelStep, Y: float32(-y) * wheelStep}
	d.readTouches(g)
	t.Fingers = d.fingers
	d.keys.read()
	t.Files = droppedFiles()
	return t
}

// point converts a position from Ebitengine to points.
func (g *game) point(x, y int) draw.Point {
	f := float32(1 / g.zoom)
	if !hostScales {
		f = float32(1 / g.scale)
	}
	return draw.Point{X: float32(x) * f, Y: float32(y) * f}
}

func (d *devices) readTouches(g *game) {
	d.fingers = d.fingers[:0]
	d.gone = inpututil.AppendJustReleasedTouchIDs(d.gone[:0])
	d.touches = ebiten.AppendTouchIDs(d.touches[:0])
	for _, id := range d.touches {
		x, y := ebiten.TouchPosition(id)
		d.fingers = append(d.fingers, ui.Finger{ID: int(id), At: g.point(x, y)})
	}
	for _, id := range d.gone {
		x, y := inpututil.TouchPositionInPreviousTick(id)
		d.fingers = append(d.fingers, ui.Finger{ID: int(id), At: g.point(x, y), End: true})
	}
	d.fingers = d.quick.fingers(d.fingers, float32(g.zoom))
}

// keyName returns the browser's code of a key without "Key" or "Digit". It returns "" for modifier
// keys. With Ctrl, a letter has the name that the keyboard's layout gives it, because no character
// reports it: the Z of a German keyboard has the code Y.
func keyName(k ebiten.Key, ctrl bool) string {
	switch k {
	case ebiten.KeyShift, ebiten.KeyShiftLeft, ebiten.KeyShiftRight, ebiten.KeyControl, ebiten.KeyControlLeft,
		ebiten.KeyControlRight, ebiten.KeyAlt, ebiten.KeyAltLeft, ebiten.KeyAltRight, ebiten.KeyMeta,
		ebiten.KeyMetaLeft, ebiten.KeyMetaRight:
		return ""
	case ebiten.KeyNumpadEnter:
		return "Enter"
	}
	if ctrl {
		letter := strings.ToUpper(ebiten.KeyName(k))
		if len(letter) == 1 && letter >= "A" && letter <= "Z" {
			return letter
		}
	}
	name := k.String()
	if len(name) == 6 && name[:5] == "Digit" {
		return name[5:]
	}
	return name
}

// maxFile is the size limit of a dropped file, in bytes. The parser of scenarios has its own limit.
const maxFile = 64 << 20

var errTooLarge = errors.New("it is larger than 64 MB: a scenario is a short text")

// droppedFiles reads the first file that was dropped in this tick.
func droppedFiles() []shell.File {
	dropped := ebiten.DroppedFiles()
	if dropped == nil {
		return nil
	}
	var files []shell.File
	err := fs.WalkDir(dropped, ".", func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		f := shell.File{Name: e.Name()}
		if info, err := e.Info(); err == nil && info.Size() > maxFile {
			f.Err = errTooLarge
		} else {
			data, err := fs.ReadFile(dropped, path)
			f.Text, f.Err = string(data), err
		}
		files = append(files, f)
		return fs.SkipAll // one run is shown at a time
	})
	if err != nil {
		files = append(files, shell.File{Name: "The file", Err: err})
	}
	return files
}

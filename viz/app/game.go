package app

import (
	"errors"
	"math"
	"strings"
	"time"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/netsim"
	"raftarium/netsim/cluster/lesson"
	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/paint"
	"raftarium/viz/ui"
)

// game is the shell in a window. In each frame, Ebitengine calls LayoutF, then Update for up to five
// ticks, and then Draw.
type game struct {
	shell   *shell.Shell
	around  surroundings
	devices devices
	painter *paint.Painter
	pacer   *playback.Pacer

	width, height int     // the size of the window in device pixels
	zoom          float64 // the magnification of the interface; 1 is normal
	scale         float64 // device pixels per point, zoom included
	fresh         bool    // the screen has lost its contents, or lacks the last layout
	painted       bool    // the first frame is drawn
	stale         bool    // the picture needs a new layout
	ticked        bool    // the present frame has had a tick
	wasHidden     bool    // the window was hidden after the last tick
	slept         bool    // the frames stopped after the last one that had a tick
	tick          uint64  // the number of ticks with input
	extraTicks    uint64  // the number of ticks that the pacer has added
	state         stateFile
	done          <-chan struct{} // closed when the window is to close
}

// surroundings is the platform's part of game, in addition to the shell's host.
type surroundings interface {
	shell.Host
	shell.Linker
	shell.Screen
	// scale returns the number of device pixels per point.
	scale() float64
	// opened is called once the first frame is on the screen.
	opened(g *game)
	// ticked is called after the ticks and the layout of a frame.
	ticked(g *game)
	// hidden reports whether the window is minimised, or the page is in a background tab.
	hidden() bool
	// picture saves a picture of the window.
	picture(g *game, screen *ebiten.Image)
	// interrupted reports, once, that the system has ended all presses.
	interrupted() bool
	// sleep stops the frames until the next input, or continues them. It reports whether they stop.
	sleep(on bool) bool
}

func newGame(o Options) (*game, error) {
	g := &game{painter: paint.NewPainter(), zoom: 1, fresh: true, state: stateFile{name: o.State}, done: o.Done}
	around := newSurroundings(&o)
	g.around = around
	begun := time.Now()
	clock := func() time.Duration { return time.Since(begun) }
	g.pacer = playback.NewPacer(clock)
	var text string
	if o.Scenario != nil {
		text = o.Scenario.Source.Text
	}
	s, err := shell.New(shell.Options{
		Code: o.Code, Scenario: o.Scenario, Name: o.Name, Host: around, Desktop: desktop, Budget: budget,
		Library: o.Library, Course: o.Course, Text: text,
		Lesson: lesson.For, Clock: clock,
	})
	if err != nil {
		return nil, err
	}
	g.shell = s
	if o.Address != "" {
		s.OpenAddress(o.Address, true)
	} else if o.At > 0 {
		s.Apply(shell.GoTo{At: netsim.Time(o.At), Hold: true})
	}
	g.window(&o)
	return g, nil
}

func (g *game) run() error {
	ebiten.SetScreenClearedEveryFrame(false)
	ebiten.SetTPS(shell.TicksPerSecond)
	err := ebiten.RunGameWithOptions(g, &ebiten.RunGameOptions{
		DisableHiDPI: hostScales, X11ClassName: "raftarium", X11InstanceName: "raftarium",
	})
	if err == nil || errors.Is(err, ebiten.Termination) {
		return nil
	}
	// Ebitengine's errors contain one of these words if there is no display or if a graphics
	// library cannot be loaded.
	for _, sign := range [...]string{"window system", "DISPLAY", "display", "failed to load", "GLX", "OpenGL", "EGL", "X11"} {
		if strings.Contains(err.Error(), sign) {
			return displayError(err)
		}
	}
	return err
}

// Layout is never called, because Ebitengine prefers LayoutF.
func (g *game) Layout(w, h int) (int, int) { panic("LayoutF is used instead") }

// LayoutF sets the size and the scale of the picture from the size of the window. The size is in
// device-independent pixels, or in device pixels if hostScales is true. It returns the size in
// device pixels.
func (g *game) LayoutF(w, h float64) (float64, float64) {
	scale := g.around.scale()
	if !hostScales {
		w, h = w*scale, h*scale
	}
	w, h = math.Ceil(w), math.Ceil(h)
	g.zoom = g.shell.Zoom(w/scale, h/scale)
	scale *= g.zoom
	if int(w) != g.width || int(h) != g.height || scale != g.scale {
		g.width, g.height, g.scale, g.fresh = int(w), int(h), scale, true
	}
	return w, h
}

// size returns the size of the window in points.
func (g *game) size() draw.Point {
	return draw.Point{X: float32(float64(g.width) / g.scale), Y: float32(float64(g.height) / g.scale)}
}

// Update handles the input of a tick.
func (g *game) Update() error {
	select {
	case <-g.done:
		return ebiten.Termination
	default:
	}
	if g.width == 0 {
		return nil
	}
	if g.painted && g.around.hidden() {
		g.wasHidden = true
		return nil
	}
	if g.slept && g.ticked {
		return nil // Ebitengine makes up for the sleep, whose time must not pass in the run
	}
	g.tick++
	t := g.devices.read(g)
	t.Size = g.size()
	t.Interrupted = t.Interrupted || g.wasHidden
	g.wasHidden = false
	// A hidden page may get no frames at all, but it reports an interruption. Before the first
	// frame, there is nothing to see either.
	if t.Interrupted || !g.painted || g.slept {
		g.pacer.Suspend()
	}
	g.pacer.Tick()
	g.stale = g.shell.Update(t)
	g.pressKeys(g.devices.strokes()...)
	g.ticked = true
	return nil
}

// stroke is a press of a key, with the characters that it types.
type stroke struct {
	keys  []ui.Key
	typed []rune
}

// pressKeys handles strokes, one after another.
func (g *game) pressKeys(strokes ...stroke) {
	for _, s := range strokes {
		if g.shell.Stroke(s.keys, s.typed) {
			g.fresh = true
		}
		g.stale = true
	}
}

// endTicks runs the ticks that Ebitengine has dropped in this frame, and makes one layout for all
// of its ticks. It reports whether the picture has changed.
func (g *game) endTicks() bool {
	g.ticked = false
	g.pacer.CatchUp(func() {
		g.extraTicks++
		g.stale = g.shell.Elapse()
	})
	changed := g.stale && g.shell.Layout()
	g.around.ticked(g)
	g.state.write(g)
	g.slept = g.around.sleep(g.shell.Idle())
	return changed
}

// Draw paints the picture if it differs from the one on the screen.
func (g *game) Draw(screen *ebiten.Image) {
	if g.tick == 0 {
		return
	}
	changed := g.ticked && g.endTicks()
	if changed || g.fresh {
		g.painter.Paint(screen, g.shell.List(), g.scale)
		g.fresh = false
	}
	// A picture can be requested while nothing moves.
	if g.shell.TakeScreenshot() {
		g.around.picture(g, screen)
	}
	if !g.painted {
		g.painted = true
		g.around.opened(g)
	}
}

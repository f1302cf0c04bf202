package app

import (
	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/app/shell"
)

// platform is the part of a game that differs between the desktop and a browser. It also serves the shell as its host.
type platform interface {
	shell.Host
	shell.Linker
	shell.Screen

	// scale returns the number of device pixels per device-independent pixel. game.scale also includes the zoom.
	scale() float64
	// hidden reports whether the window is minimised, or the page is in a background tab.
	hidden() bool
	// interrupted reports, once, that the system has ended all presses.
	interrupted() bool

	// opened is called once the first frame is on the screen.
	opened(g *game)
	// afterTicks is called after the ticks and the layout of a frame.
	afterTicks(g *game)

	// saveScreenshot saves a picture of the window.
	saveScreenshot(g *game, screen *ebiten.Image)
	// sleep stops the frames until the next input, or continues them. It reports whether they stop.
	sleep(on bool) bool
}

package app

import (
	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/app/shell"
)

// platform abstracts the differences between desktop and browser. It's also the shell's host.
type platform interface {
	shell.Host
	shell.Linker
	shell.Screen

	// scale returns the number of device pixels per device-independent pixel. game.scale also includes the zoom.
	scale() float64
	// hidden reports whether the window is minimised, or the page is in a background tab.
	hidden() bool
	// interrupted reports whether the system has cancelled all presses since the last call.
	interrupted() bool

	// opened is called once the first frame is on the screen.
	opened(g *game)
	// afterTicks is called after a frame's ticks and layout.
	afterTicks(g *game)

	// saveScreenshot saves an image of the window.
	saveScreenshot(g *game, screen *ebiten.Image)
	// sleep suspends frames until the next input, or resumes them. It reports whether they're suspended.
	sleep(on bool) bool
}

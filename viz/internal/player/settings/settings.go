// Package settings has the preferences that last from one start of the program to the next, and their
// stored format.
package settings

import (
	"image"
	"slices"

	"raftarium/viz/internal/player/playback"
	"raftarium/viz/ui"
)

// Choice is a setting that follows the system unless the user overrides it.
type Choice string

// The choices of theme and of motion.
const (
	System  Choice = "system"
	Dark    Choice = "dark"
	Light   Choice = "light"
	Full    Choice = "full"
	Reduced Choice = "reduced"
)

// Settings are saved from one start of the program to the next.
type Settings struct {
	Theme    Choice `json:"theme"`
	Motion   Choice `json:"motion"`
	TourDone bool   `json:"tourDone"`
	// Large selects large type, for a projector.
	Large bool           `json:"large,omitempty"`
	Speed playback.Speed `json:"speed"`
	// Folds contains the sections that the user folded (-network) or unfolded (+settings).
	Folds string `json:"folds,omitempty"`
	// Width and Height are the size of the desktop window in points. 0 is unset.
	Width  int `json:"width,omitempty"`
	Height int `json:"height,omitempty"`
}

// Default returns the settings of a first start.
func Default() Settings {
	return Settings{Theme: System, Motion: System, Speed: playback.Auto}
}

// Preferences are those of the operating system or the browser.
type Preferences interface {
	Dark() bool
	ReducedMotion() bool
}

// Palette returns the colours of the chosen theme.
func (s *Settings) Palette(system Preferences) *ui.Theme {
	switch {
	case s.Theme == Dark:
		return &ui.Dark
	case s.Theme == Light:
		return &ui.Light
	case system.Dark():
		return &ui.Dark
	}
	return &ui.Light
}

// ReducesMotion reports whether things jump to their places without an animation.
func (s *Settings) ReducesMotion(system Preferences) bool {
	switch s.Motion {
	case Full:
		return false
	case Reduced:
		return true
	}
	return system.ReducedMotion()
}

// NextTheme selects the next theme, in rotation.
func (s *Settings) NextTheme() { s.Theme = after(s.Theme, System, Dark, Light) }

// NextMotion selects the next choice of motion, in rotation.
func (s *Settings) NextMotion() { s.Motion = after(s.Motion, System, Reduced, Full) }

// after returns the choice after c in the list. The first choice follows the last.
func after(c Choice, list ...Choice) Choice {
	return list[(slices.Index(list, c)+1)%len(list)]
}

// The size of the window at the first start, in points.
const (
	firstWidth  = 1440
	firstHeight = 900
)

// firstShare is the largest part of the monitor's width and height that a first window covers, in percent.
const firstShare = 90

// WindowSize returns the initial size of a window in points. A positive size in asked has priority,
// then the last size, then the default. The result is not larger than the monitor, so that its edge
// cuts nothing off. The monitor's size is 0, 0 if it is unknown.
func (s Settings) WindowSize(monitor, asked image.Point) image.Point {
	last := image.Pt(s.Width, s.Height)
	switch {
	case isSet(asked):
		return fit(asked, monitor)
	case isSet(last):
		return fit(last, monitor)
	}
	return fit(image.Pt(firstWidth, firstHeight), monitor.Mul(firstShare).Div(100))
}

func isSet(size image.Point) bool { return size.X > 0 && size.Y > 0 }

// fit limits a size to the room, if that is known.
func fit(size, room image.Point) image.Point {
	if !isSet(room) {
		return size
	}
	return image.Pt(min(size.X, room.X), min(size.Y, room.Y))
}

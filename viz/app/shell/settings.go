package shell

import (
	"encoding/json"
	"image"
	"slices"
	"strings"

	"raftarium/viz/internal/playback"
	"raftarium/viz/ui"
)

// choice is a setting that follows the system unless the user overrides it.
type choice string

// The choices of theme and of motion.
const (
	system  choice = "system"
	dark    choice = "dark"
	light   choice = "light"
	full    choice = "full"
	reduced choice = "reduced"
)

// Settings are saved from one start of the program to the next.
type Settings struct {
	Theme    choice `json:"theme"`
	Motion   choice `json:"motion"`
	TourDone bool   `json:"tourDone"`
	// Large selects large type, for a projector: see Shell.Zoom.
	Large bool           `json:"large,omitempty"`
	Speed playback.Speed `json:"speed"`
	// Folds contains the sections that the user folded (-network) or unfolded (+settings).
	Folds string `json:"folds,omitempty"`
	// Width and Height are the size of the desktop window in points. 0 is unset.
	Width  int `json:"width,omitempty"`
	Height int `json:"height,omitempty"`
}

// storedSettings is the format of the saved settings. Auto is stored as 1/20, the default of
// versions without Auto, which stored it even if the user never chose a speed. Fixed marks a
// chosen 1/20.
type storedSettings struct {
	Settings
	Fixed bool `json:"fixedSpeed,omitempty"`
}

// settingsKey is the host's key for the settings.
const settingsKey = "settings"

// defaultSettings returns the settings of a first start.
func defaultSettings() Settings {
	return Settings{Theme: system, Motion: system, Speed: playback.Auto}
}

// parseSettings decodes the output of Encode. A missing value, one of the wrong type or one out of
// range gets its default, because settings of another version must not prevent the start.
func parseSettings(text string) Settings {
	stored := storedSettings{Settings: defaultSettings()}
	stored.Speed = playback.InitialSpeed
	if text == "" || json.Unmarshal([]byte(text), &stored) != nil {
		return defaultSettings()
	}
	s := stored.Settings
	if s.Theme != dark && s.Theme != light {
		s.Theme = system
	}
	if s.Motion != full && s.Motion != reduced {
		s.Motion = system
	}
	s.Speed = max(s.Speed.Clamp(), playback.Slowest)
	if s.Speed == playback.InitialSpeed && !stored.Fixed {
		s.Speed = playback.Auto
	}
	s.Folds = foldsOnly(s.Folds)
	if s.Width < 200 || s.Height < 200 || s.Width > 16384 || s.Height > 16384 {
		s.Width = 0
		s.Height = 0
	}
	return s
}

// Encode returns the settings as JSON.
func (s Settings) Encode() string {
	stored := storedSettings{s, s.Speed == playback.InitialSpeed}
	stored.Speed = s.Speed.Fixed()
	b, err := json.Marshal(stored)
	if err != nil {
		return "" // cannot happen: strings, numbers and booleans only
	}
	return string(b)
}

// next returns the choice after c in the list. The first choice follows the last.
func next(c choice, list ...choice) choice {
	for i := range list {
		if list[i] == c {
			return list[(i+1)%len(list)]
		}
	}
	return list[0]
}

// The size of the window at the first start, in points.
const firstWidth, firstHeight = 1440, 900

// WindowSize returns the initial size of a window in points. A positive size in asked has priority,
// then the last size, then the default. The result is not larger than the monitor, so that its edge
// cuts nothing off. The monitor's size is 0, 0 if it is unknown.
func (s Settings) WindowSize(monitor, asked image.Point) image.Point {
	size, room := asked, monitor
	if asked.X <= 0 || asked.Y <= 0 {
		size = image.Pt(s.Width, s.Height)
		if s.Width <= 0 || s.Height <= 0 {
			// A first window does not cover the whole screen.
			size, room = image.Pt(firstWidth, firstHeight), image.Pt(monitor.X*9/10, monitor.Y*9/10)
		}
	}
	if room.X > 0 && room.Y > 0 {
		size = image.Pt(min(size.X, room.X), min(size.Y, room.Y))
	}
	return size
}

// folded reports whether a section is folded. Only the last one is folded at first.
func (s *Settings) folded(id string) bool {
	for word := range strings.FieldsSeq(s.Folds) {
		if word[1:] == id {
			return word[0] == '-'
		}
	}
	return id != "network" && id != "file"
}

func (s *Settings) fold(id string, folded bool) {
	words := slices.DeleteFunc(strings.Fields(s.Folds), func(w string) bool { return w[1:] == id })
	sign := "+"
	if folded {
		sign = "-"
	}
	s.Folds = strings.Join(append(words, sign+id), " ")
}

// foldsOnly removes malformed words from the setting Folds.
func foldsOnly(folds string) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(folds), func(w string) bool {
		return len(w) < 2 || w[0] != '-' && w[0] != '+'
	}), " ")
}

// setLarge switches between large type, for a projector, and normal type.
type setLarge struct{ On bool }

func (i setLarge) apply(m *model) {
	m.settings.Large = i.On
	m.remember()
	if i.On && m.cramped && !m.presenting {
		m.say("The window is too small for larger type. Enlarge it, or start the presentation.", false)
	}
}

// setTheme overrides the colours of the system.
type setTheme struct{ Choice choice }

func (i setTheme) apply(m *model) { m.settings.Theme = i.Choice; m.remember() }

// setMotion overrides the preference of the system for motion.
type setMotion struct{ Choice choice }

func (i setMotion) apply(m *model) { m.settings.Motion = i.Choice; m.remember() }

// remember saves the settings for the next start.
func (m *model) remember() { m.host.Store(settingsKey, m.settings.Encode()) }

// themeNow returns the present palette.
func (m *model) themeNow() *ui.Theme {
	switch m.settings.Theme {
	case dark:
		return &ui.Dark
	case light:
		return &ui.Light
	}
	if m.host.Dark() {
		return &ui.Dark
	}
	return &ui.Light
}

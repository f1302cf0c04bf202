package settings

import (
	"encoding/json"

	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Key is the host's key for the settings.
const Key = "settings"

// The limits of a stored width or height of the window, in points.
const (
	shortestSide = 200
	longestSide  = 16384
)

// stored is the format of the saved settings. Versions without the speed Auto stored their default speed of 1/20 even if
// the user never chose it. So a stored 1/20 means Auto, unless Fixed says that the user has chosen 1/20.
type stored struct {
	Settings
	Fixed bool `json:"fixedSpeed,omitempty"`
}

// Save keeps the settings for the next start.
func (s Settings) Save(store widget.Store) { store.Store(Key, s.Encode()) }

// Load returns the settings of the last start.
func Load(store widget.Store) Settings { return Parse(store.Load(Key)) }

// Encode returns the settings as JSON.
func (s Settings) Encode() string {
	file := stored{Settings: s, Fixed: s.Speed == playback.InitialSpeed}
	file.Speed = s.Speed.Fixed()
	text, err := json.Marshal(file)
	if err != nil {
		return "" // cannot happen: strings, numbers and booleans only
	}
	return string(text)
}

// Parse decodes the output of Encode. A missing value, one of the wrong type or one out of range gets
// its default, because settings of another version must not prevent the start.
func Parse(text string) Settings {
	file := stored{Settings: Default()}
	file.Speed = playback.InitialSpeed
	if err := json.Unmarshal([]byte(text), &file); err != nil {
		return Default()
	}

	s := file.Settings
	if s.Theme != Dark && s.Theme != Light {
		s.Theme = System
	}
	if s.Motion != Full && s.Motion != Reduced {
		s.Motion = System
	}
	s.Speed = max(s.Speed.Clamp(), playback.Slowest)
	if s.Speed == playback.InitialSpeed && !file.Fixed {
		s.Speed = playback.Auto
	}
	s.Folds = wellFormedFolds(s.Folds)
	if !isValidSide(s.Width) || !isValidSide(s.Height) {
		s.Width = 0
		s.Height = 0
	}
	return s
}

func isValidSide(points int) bool { return points >= shortestSide && points <= longestSide }

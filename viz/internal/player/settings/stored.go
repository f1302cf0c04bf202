package settings

import (
	"encoding/json"

	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Key is the key under which the host stores the settings.
const Key = "settings"

// The valid range for a stored window width or height, in points.
const (
	minSide = 200
	maxSide = 16384
)

// stored is the saved form of Settings. Versions that predate Auto saved their default speed of 1/20 even if the user
// never chose it, so 1/20 is read as Auto unless Fixed is set.
type stored struct {
	Settings
	Fixed bool `json:"fixedSpeed,omitempty"`
}

// Change applies change to s, and saves only the settings that it alters. The others keep their stored values, which
// another window or tab may have changed since s was loaded.
func (s *Settings) Change(store widget.Store, change func(*Settings)) {
	before := *s
	change(s)

	saved := Load(store)
	adopt(&saved.Theme, before.Theme, s.Theme)
	adopt(&saved.Motion, before.Motion, s.Motion)
	adopt(&saved.TourDone, before.TourDone, s.TourDone)
	adopt(&saved.Large, before.Large, s.Large)
	adopt(&saved.Speed, before.Speed, s.Speed)
	if before.Width != s.Width || before.Height != s.Height {
		saved.Width, saved.Height = s.Width, s.Height
	}
	saved.adoptFolds(before.Folds, s.Folds)
	store.Store(Key, saved.Encode())
}

// adopt sets *saved to after if that differs from before.
func adopt[T comparable](saved *T, before, after T) {
	if before != after {
		*saved = after
	}
}

// Load reads the settings from store; see [Parse].
func Load(store widget.Store) Settings { return Parse(store.Load(Key)) }

// Encode returns the settings as JSON.
func (s Settings) Encode() string {
	file := stored{Settings: s, Fixed: s.Speed == playback.InitialSpeed}
	file.Speed = s.Speed.Fixed()
	text, _ := json.Marshal(file) // strings, numbers and booleans can't fail
	return string(text)
}

// Parse decodes the output of Encode. It never fails, because settings from another version mustn't keep the program
// from starting. Missing or invalid values are defaulted or clamped, and malformed or mistyped JSON resets everything.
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

func isValidSide(points int) bool { return points >= minSide && points <= maxSide }

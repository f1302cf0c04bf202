package shell

import "raftarium/viz/internal/player/settings"

// Settings are saved from one start of the program to the next.
type Settings = settings.Settings

// changeSettings changes the settings, and saves them.
type changeSettings func(*Settings)

func (change changeSettings) apply(m *model) {
	change(&m.settings)
	m.settings.Save(m.host)
}

// setLarge switches between large type, for a projector, and normal type.
type setLarge struct{ On bool }

func (i setLarge) apply(m *model) {
	m.settings.Large = i.On
	m.settings.Save(m.host)
	if i.On && m.tooSmallToZoom && !m.presenting {
		m.say("The window is too small for larger type. Enlarge it, or start the presentation.")
	}
}

package shell

import (
	"raftarium/internal/format/link"
	"raftarium/viz/internal/player/settings"
)

// This file handles presentation mode and the saved display settings.
//
// Presentation mode is for lecture halls: it has large text, few controls and support for a remote. An embed is a
// presentation that the user can't exit.

// presentation is the state of presentation mode.
type presentation struct {
	presenting    bool
	embedded      bool // running inside another page
	screenBlanked bool // the lecturer has blanked the screen
}

// presentationOf returns the mode that a link asks for.
func presentationOf(l link.Start) presentation {
	return presentation{presenting: l.Present || l.Embed, embedded: l.Embed}
}

// inLecture reports whether a lecturer is presenting. Unlike presenting, it's false in an embed.
func (p *presentation) inLecture() bool { return p.presenting && !p.embedded }

// setPresenting enters or leaves presentation mode, keeping the run and the playhead.
type setPresenting struct{ on bool }

// apply also unblanks the screen, so setPresenting{on: true} is useful during a presentation too.
func (i setPresenting) apply(m *model) {
	if m.embedded {
		return
	}
	if h, ok := m.host.(Screen); ok {
		h.Fullscreen(i.on)
	}
	starts := i.on && !m.presenting
	m.presenting = i.on
	m.screenBlanked = false
	if starts {
		m.screen.Uncover()
		m.selection = selection{}
		m.resumeStops()
	}
	m.updateAddress() // the URL tells the page to stop F5 from reloading it
}

// Settings holds the preferences that persist between launches.
type Settings = settings.Settings

// changeSettings is an intent to modify and save the settings.
type changeSettings func(*Settings)

func (change changeSettings) apply(m *model) { m.settings.Change(m.host, change) }

// setLarge turns large type for projectors on or off.
type setLarge struct{ On bool }

func (i setLarge) apply(m *model) {
	m.settings.Change(m.host, func(s *Settings) { s.Large = i.On })
	if i.On && m.tooSmallToZoom && !m.presenting {
		m.say("The window is too small for larger text. Enlarge the window, or start the presentation.")
	}
}

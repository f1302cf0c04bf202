package shell

import (
	"raftarium/viz/internal/player/settings"
	"raftarium/web/link"
)

// This file has the modes of display: the presentation, and the saved settings.
//
// A presentation shows the run in a lecture hall: with large text, few controls, and the keys of a remote control. An
// embed, which is the visualizer inside another page, is a presentation that the user cannot end.

// presentation is the state of the mode for a lecture hall.
type presentation struct {
	presenting    bool
	embedded      bool // the presentation is a part of another page
	screenBlanked bool // the lecturer has blanked the screen
}

// presentationOf returns the mode that a link asks for.
func presentationOf(l link.Start) presentation {
	return presentation{presenting: l.Present || l.Embed, embedded: l.Embed}
}

// inLecture reports whether a lecturer presents. Unlike presenting, it is false in an embed.
func (p *presentation) inLecture() bool { return p.presenting && !p.embedded }

// present starts or ends the presentation mode. The run and the playhead stay.
type present struct{ on bool }

// apply also ends a blank screen, so present{on: true} is useful during a presentation too.
func (i present) apply(m *model) {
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
	m.updateAddress() // the page learns from the address that F5 must no longer reload it
}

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

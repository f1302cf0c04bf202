package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/player/setup"
)

// rewind restarts the run without the user's actions.
type rewind struct{}

func (rewind) apply(m *model) {
	l, clue := m.lesson, m.clue
	m.restart(m.player.Base, m.name, "The same run starts again, without your actions.", setup.SeedLine(m.player.Base))
	m.clue = m.clue && clue
	if l != nil {
		m.beginLesson(l)
	}
}

// newSeed restarts the run with another seed.
type newSeed struct{ Seed uint64 }

func (i newSeed) apply(m *model) { m.perform(m.setup().WithSeed(i.Seed)) }

// SetServers starts a new run with N servers.
type SetServers struct{ N int }

func (i SetServers) apply(m *model) { m.perform(m.setup().WithServers(i.N)) }

// setup returns the run as the source of new ones.
func (r *run) setup() setup.Run { return setup.Run{Name: r.name, Base: r.played.Base, View: r.view} }

// restart starts sc and offers to return to the old run. line is the changed header line, or "" if
// more than one line changed.
func (m *model) restart(sc *script.Scenario, name, text, line string) {
	if m.player.Seeking() {
		m.player.Halt()
	}
	old := m.run
	if err := m.start(sc, name); err != nil {
		m.say(err.Error(), true)
		return
	}
	if name == old.name {
		m.origin = old.origin
		m.origin.modified = old.origin.modified || sc != old.played.Base
	}
	m.toast = newToast(popup.Toast{Text: text, Line: line})
	if old.travel.End().At > 0 || old.acts > 0 || !old.played.Base.Config.Given.IsZero() {
		m.toast.swap = &old
	}
}

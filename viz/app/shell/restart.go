package shell

import (
	"cmp"

	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
)

// rewind restarts the run without the user's actions.
type rewind struct{}

func (rewind) apply(m *model) {
	l, clue := m.lesson, m.clue
	m.restart(m.player.Base, m.name, "The same run starts again, without your actions.", seedLine(m.player.Base))
	m.clue = m.clue && clue
	if l != nil {
		m.beginLesson(l)
	}
}

// newSeed restarts the run with another seed.
type newSeed struct{ Seed uint64 }

func (i newSeed) apply(m *model) {
	sc := clone(m.player.Base)
	sc.Config.Seed = i.Seed
	mark(sc, "seed")
	m.restart(sc, m.name, "A new run: "+seedLine(sc)+".", seedLine(sc))
}

// SetServers starts a new run with N servers.
type SetServers struct{ N int }

func (i SetServers) apply(m *model) {
	if i.N == len(m.view.Servers) { // servers may have joined or left since the start
		return
	}
	// Steps of a scenario may name servers that no longer exist. The new run therefore keeps only
	// the present configuration.
	sc := &script.Scenario{Config: m.configuration(), Set: map[string]bool{}}
	sc.Config.Servers = i.N
	sc.Config.Given = script.Given{}
	mark(sc, "servers")
	m.restart(sc, freePlay, "A new run with "+plain.Plural(i.N, "server", "servers")+".", "servers "+sc.Config.Value("servers"))
}

// setHeader starts a new run with another number in a header line. 0 omits the line.
type setHeader struct {
	Line  string // its first word
	N     int
	field func(*script.Config) *int
}

func (i setHeader) apply(m *model) {
	// The steps of the scenario are still valid, so the new run keeps them.
	sc := clone(m.player.Base)
	n := i.field(&sc.Config)
	if *n == i.N {
		return
	}
	*n = i.N
	mark(sc, i.Line)
	line := i.Line + " " + cmp.Or(sc.Config.Value(i.Line), headerNone[i.Line])
	m.restart(sc, m.name, "A new run: "+line+".", line)
}

// seedLine returns the header line with the seed. It distinguishes the run from others with the
// same configuration.
func seedLine(sc *script.Scenario) string { return "seed " + sc.Config.Value("seed") }

// headerNone contains the word for 0 in the header lines that are omitted by default.
var headerNone = map[string]string{"snapshot": "none", "sessions": "implicit", "window": "1", "uncommitted": "default"}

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
	m.toast = &toast{Text: text, Line: line, left: toastTicks}
	if old.travel.End().At > 0 || old.acts > 0 || !old.played.Base.Config.Given.IsZero() {
		m.toast.swap = &old
	}
}

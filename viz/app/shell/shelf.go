package shell

import (
	"slices"

	"raftarium/netsim/cluster/script/plain"
	"raftarium/viz/internal/names"
	"raftarium/web/link"
)

// shelved is a run with actions of the user that another run has replaced. As an intent, it opens
// this run again.
type shelved struct {
	link.Start
	about string
}

// mostShelved is the number of runs that the library keeps, until the program ends.
const mostShelved = 5

// shelve keeps the open run if the user has changed it.
func (m *model) shelve() {
	if m.acts == 0 {
		return
	}
	if m.inTurns() && m.isBuiltIn() && !m.guide.TaskOpen() { // the progress has a finished task
		return
	}
	s, err := shelved{Start: m.inRun().link}, error(nil)
	s.Scenario, err = m.scenarioText()
	if err != nil {
		return
	}
	s.Play = false
	s.Present = false
	s.about = "At " + names.Clock(s.At) + ", with " + plain.Plural(m.acts, "change", "changes") + " and " + plain.Plural(len(m.travel.Futures()), "future", "futures") + "."
	others := slices.DeleteFunc(m.shelf, func(o shelved) bool { return o.Scenario == s.Scenario })
	m.shelf = slices.Insert(others[:min(len(others), mostShelved-1)], 0, s)
}

func (s shelved) apply(m *model) {
	m.player.Halt()
	var err error
	m.inNewEntry(func() { err = m.startLink(s.Start) })
	if err != nil {
		m.showError("The run was not opened", err.Error())
		return
	}
	m.restore(s.Start, m.travel.Current(), nil)
}

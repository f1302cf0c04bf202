package shell

import (
	"slices"

	"raftarium/web/link"
)

// leftRun is a run in another entry of the browser's history. It has the state that an address lacks,
// such as the answers to questions.
type leftRun struct {
	run    run
	places places
}

// These limits bound the memory of left runs. Back computes any other run from its address.
const (
	mostLeftRuns   = 5
	mostLeftEvents = 50_000
)

// inNewEntry calls open. If that replaces the run, the new one gets its own entry in the history.
func (m *model) inNewEntry(open func()) {
	if m.hasAddress() {
		m.record(m.here(), false)
	}
	old := leftRun{m.run, m.places}
	open()
	if m.travel != old.run.travel {
		m.keepLeft(old)
		m.places.needsEntry = true
	}
}

// keepLeft keeps a run for Back and Forward.
func (m *model) keepLeft(old leftRun) {
	if old.places.told == (link.Start{}) || old.run.travel.End().Events > mostLeftEvents {
		return
	}
	m.leftRuns = append(m.leftRuns, old)
	if len(m.leftRuns) > mostLeftRuns {
		m.leftRuns = slices.Delete(m.leftRuns, 0, 1)
	}
}

// returnTo opens the run that was left at an address, and reports whether there is one.
func (m *model) returnTo(l link.Start) bool {
	for _, left := range slices.Backward(m.leftRuns) {
		if left.places.told != l {
			continue
		}
		old := leftRun{m.run, m.places}
		m.replace(left.run)
		m.keepLeft(old)

		m.places = left.places
		m.presentation = presentation{presenting: l.Present || l.Embed, embedded: l.Embed}
		m.dialog = noDialog
		m.toast = nil
		m.show(l)
		m.player.Playing = l.Play
		return true
	}
	return false
}

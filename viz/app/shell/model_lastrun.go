package shell

import (
	"cmp"

	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/widget"
)

// Closing a desktop window loses nothing, so it asks nothing. The host keeps the last few runs that the user acted in.
// The next launch offers the newest one as a link, and lists them all in the library. Keeping only one wouldn't do,
// because a single click in a new window would replace an hour's work.

// keptVersion is the version of a run that the [RunKeeper] holds. It's zero until the run is first stored.
type keptVersion struct {
	id      address.RunID
	changes int // see run.userChanges
}

// loadKeptRuns puts the host's kept runs on the shelf. If the launch was plain, the first run also offers the newest
// one as a link.
func (m *model) loadKeptRuns(plainLaunch bool) {
	keeper, ok := m.host.(RunKeeper)
	if !ok {
		return
	}
	kept := address.LoadKeptRuns(keeper)
	m.shelf = kept.Shelf()
	for i := range m.shelf {
		m.shelf[i].Digest = "" // a student's code has often changed since, and they want to see their actions with the new code
	}
	if plainLaunch && len(m.shelf) > 0 {
		m.offeredRun = new(m.shelf[0])
	}
}

// keepWork gives the open run to the host if the user has changed it, in place of its previous version. It withdraws a
// puzzle once that is solved.
func (m *model) keepWork() {
	keeper, ok := m.host.(RunKeeper)
	if !ok || m.userChanges == 0 {
		return
	}
	runs := address.LoadKeptRuns(keeper) // another window may have added its own
	runs.Remove(m.kept.id)
	*m.kept = keptVersion{changes: m.userChanges}
	if work, ok := m.unfinishedWork(); ok {
		runs.Add(work)
		m.kept.id = work.ID()
	}
	runs.Store(keeper)
}

// keepNewWork calls keepWork if the user has acted since its last call, so that even a crash loses no action.
func (m *model) keepNewWork() {
	if m.kept.changes != m.userChanges && !m.player.Seeking() {
		m.keepWork()
	}
}

// continueLink returns the link back to where the user left off, or the zero Item. It's offered until they act or move
// on, either in the first run or at the start of a lesson that they have begun before.
func (m *model) continueLink() widget.Item {
	_, keepsRuns := m.host.(RunKeeper)
	switch {
	case !keepsRuns || m.userChanges > 0:
		return widget.Item{}
	case m.offeredRun != nil:
		return widget.Item{Label: continueLabel(m.offeredRun, m.isPhone), Intent: shelved(*m.offeredRun)}
	}
	if stop := m.savedStopAhead(); stop > 0 {
		return widget.Item{Label: "Continue where you left off", Intent: func() { m.guide.JumpTo(stop) }}
	}
	return widget.Item{}
}

// continueLabel names the offered run if there's room, because the user may have watched another since they acted in it.
func continueLabel(r *address.Shelved, narrow bool) string {
	const label, maxNameBytes = "Continue your last run", 32
	name := names.Printable(cmp.Or(r.Name, freePlay), maxFieldBytes)
	if narrow || len(name) > maxNameBytes {
		return label
	}
	return label + ": " + name
}

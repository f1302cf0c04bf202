package shell

import (
	"cmp"

	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
)

// Closing a desktop window loses nothing, so it asks nothing. The host keeps the last few runs that the user acted in.
// The next launch lists them all in the library, and offers the newest one as a link, or the lesson that the user has
// followed since. Keeping only one wouldn't do, because a single click in a new window would replace an hour's work.

// keptVersion is the version of a run that the [RunKeeper] holds. It's zero until the run is first stored.
type keptVersion struct {
	stored  bool
	id      address.RunID
	changes int // see run.userChanges
	stop    int // the stop of an unchanged lesson
}

// keepWarning is the state of the warning that the [RunKeeper] has lost a run. A window shows it only once.
type keepWarning int

const (
	keepWarningUnneeded keepWarning = iota
	keepWarningDue
	keepWarningShown
)

// loadKeptRuns puts the host's kept runs on the shelf. If the launch was plain, the first run also offers the newest
// one, or a lesson that's newer still, as a link.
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

	if !plainLaunch {
		return
	}
	if lesson, ok := kept.Lesson(); ok {
		m.offeredRun = &lesson
	} else if len(m.shelf) > 0 {
		m.offeredRun = new(m.shelf[0])
	}
}

// keepWork gives the open run to the host if it holds the user's work, in place of its previous version. It withdraws a
// puzzle once that is solved.
func (m *model) keepWork() {
	keeper, ok := m.host.(RunKeeper)
	if !ok || m.played == nil { // the first run replaces none
		return
	}
	if !m.hasWork() {
		m.keepLesson(keeper)
		return
	}

	runs := address.LoadKeptRuns(keeper) // another window may have added its own
	runs.Remove(m.kept.id)
	*m.kept = keptVersion{stored: true, changes: m.userChanges}
	if work, ok := m.unfinishedWork(); ok {
		runs.Add(work)
		m.kept.id = work.ID()
	}
	runs.Store(keeper)

	// A RunKeeper returns no errors, so read the run back.
	readBack := address.LoadKeptRuns(keeper)
	isLost := !m.isSolvedPuzzle() && !readBack.Has(m.kept.id)
	if isLost && m.keepWarning == keepWarningUnneeded {
		m.keepWarning = keepWarningDue
	}
}

// keepLesson gives the host the open lesson's stop if the user has moved to another. Merely opening a lesson doesn't
// count.
func (m *model) keepLesson(keeper RunKeeper) {
	stop := m.guide.Current()
	if !m.guide.InLesson() || stop == guide.NoStop || stop == m.kept.stop {
		return
	}
	m.kept.stop = stop
	if bookmark, ok := m.addressRun().Bookmark(); ok {
		runs := address.LoadKeptRuns(keeper)
		runs.SetLesson(bookmark)
		runs.Store(keeper)
	}
}

// keepNewWork calls keepWork unless the host has the user's latest changes, so that even a crash loses no action.
func (m *model) keepNewWork() {
	isCurrent := m.kept.stored && m.kept.changes == m.userChanges
	if !isCurrent && !m.player.Seeking() {
		m.keepWork()
	}
}

// warnOfLostRun shows a due warning once no dialog would cover it, and reports whether it did.
func (m *model) warnOfLostRun() bool {
	if m.keepWarning != keepWarningDue || m.screen.Dialog() != onscreen.NoDialog {
		return false
	}
	m.keepWarning = keepWarningShown
	m.sayProblem("Your runs can't be kept for next time. Is the disk full or read-only? Save this run before you close the window.")
	return true
}

// continueLink returns the link back to where the user left off, or the zero Item. It's offered until they act or move
// on, either in the first run or at the start of a lesson that they have begun before.
func (m *model) continueLink() widget.Item {
	_, keepsRuns := m.host.(RunKeeper)
	switch {
	case !keepsRuns || m.hasWork():
		return widget.Item{}
	case m.offeredRun != nil:
		return widget.Item{Label: continueLabel(m.offeredRun, m.isPhone), Intent: shelved(*m.offeredRun)}
	}
	if stop := m.savedStopAhead(); stop > 0 && m.guide.Current() <= 0 {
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

package shell

import (
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/widget"
)

// Closing a desktop window loses nothing, so it asks nothing. The host keeps the run that the user last acted in, and
// the next launch offers it again. A window in which the user hasn't acted leaves the kept run alone.

// keptWork identifies the state of the run that this window last gave to its [RunKeeper].
type keptWork struct {
	run     *travel.Run
	changes int
}

// loadLastRun puts the host's kept run on the shelf. If the launch was plain, the first run also offers it as a link.
func (m *model) loadLastRun(plainLaunch bool) {
	keeper, ok := m.host.(RunKeeper)
	if !ok {
		return
	}
	if last, ok := address.ParseLastRun(keeper.LoadRun()); ok {
		last.Digest = "" // a student's code has often changed since, and they want to see their actions with the new code
		m.shelf.Keep(last)
		if plainLaunch {
			m.offeredRun = &last
		}
	}
}

// keepWork gives the open run to the host if the user has changed it. It withdraws a puzzle once that is solved.
func (m *model) keepWork() {
	keeper, ok := m.host.(RunKeeper)
	if !ok || m.userChanges == 0 {
		return
	}
	if work, ok := m.unfinishedWork(); ok {
		keeper.StoreRun(address.EncodeLastRun(work))
	} else if m.kept.run == m.travel {
		keeper.StoreRun("")
	}
	m.kept = keptWork{m.travel, m.userChanges}
}

// keepNewWork calls keepWork if the user has acted since its last call, so that even a crash loses no action.
func (m *model) keepNewWork() {
	if m.kept != (keptWork{m.travel, m.userChanges}) && !m.player.Seeking() {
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
		return widget.Item{Label: "Continue your last run", Intent: shelved(*m.offeredRun)}
	}
	if stop := m.savedStopAhead(); stop > 0 {
		return widget.Item{Label: "Continue where you left off", Intent: func() { m.guide.JumpTo(stop) }}
	}
	return widget.Item{}
}

package shell

import (
	"raftarium/internal/failedtest"
	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/web/link"
)

// The checkers test the properties of Raft after each event, and the top bar shows their verdict. A new violation
// stops the run and sets Player.Alarm. While that is set, the card of the violation replaces the caption.

// hideAlarm closes the card of a violation. The verdict stays.
func (m *model) hideAlarm() { m.player.Alarm = false }

// showVerdict shows the whole verdict of the checkers, or the failure that only a test has found.
func (m *model) showVerdict() {
	if m.onlyTestFails() {
		m.toFailure()
	} else if rec := m.player.Recording; rec != nil {
		m.perform(dialog.RecordedVerdict(rec))
	} else {
		m.perform(dialog.Verdict(m.ruleSwitches()))
	}
}

// readFailedTest notes the failure in the file of the open run, if it has one.
func (m *model) readFailedTest() {
	f := failedtest.Read(m.player.Base.Source.Text)
	if f == nil {
		return
	}
	moment := travel.Moment{Events: f.Events, At: f.At}
	m.failed = &failedTest{Failure: f, place: playback.Playhead{Future: m.travel.Current(), At: moment}}
	m.name = "Test " + f.Test
	if f.Violation > 0 {
		m.player.ExpectViolation()
	}
}

// visitFailure jumps to the failure of the test, and finds out whether this program repeats it. It then calls
// arrived, unless that is nil. It does nothing in a run without a failed test.
func (m *model) visitFailure(arrived func()) {
	if m.failed == nil {
		return
	}
	m.failed.visit(m.player, func() {
		m.logs.Follow()
		if arrived != nil {
			arrived()
		}
	})
}

// openAtFailure shows the failure in the run of a link. If the link names another instant, and the run is still
// that of the test, it goes on to that instant. back is as for restoreMoment.
func (m *model) openAtFailure(l link.Start, back func()) {
	t := m.failed
	m.visitFailure(func() {
		at := netsim.Time(l.At)
		namesNoInstant := at == 0 && l.Events == 0
		namesFailure := at == t.At && (l.Events == 0 || netsim.EventID(l.Events) == t.Events)
		if t.differs || namesNoInstant || namesFailure {
			m.presentation = presentationOf(l)
			m.restoreView(l)
		} else if l.Events == 0 {
			m.player.JumpToTime(at, playback.Arrival{Plays: l.Play})
		} else {
			m.restoreMoment(l, t.place.Future, back)
		}
	})
}

// showsFailure reports whether the card of the failed test has the place of the caption.
func (m *model) showsFailure() bool {
	return m.failed != nil && !m.player.Playing && m.failed.showsAt(m.player.Playhead())
}

// hideFailure closes the card of the failed test, and that of its violation.
func (m *model) hideFailure() {
	m.failed.dismiss()
	m.player.Alarm = false
}

// toFailure returns to the failure of the test.
func (m *model) toFailure() {
	m.screen.ShowTab(onscreen.TabCluster)
	m.visitFailure(nil)
}

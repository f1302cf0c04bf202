package shell

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/playback"
	"raftarium/viz/ui"
)

// pause describes why time stands still. It is the zero value while time runs.
type pause struct {
	// chosen reports that the user has stopped time. Such a pause outlasts jumps and actions.
	chosen bool
	// rewound is the run in which a jump or Undo has stopped time, or nil.
	rewound *playback.Run
	// acted is the instant of the last action.
	acted playback.Playhead
	// actedInVain reports that this action has changed nothing.
	actedInVain bool
}

// resumeAfterRewind lets time run again if it stopped only as a side effect of a jump or of Undo.
func (m *model) resumeAfterRewind() {
	rewound := m.pause.rewound == m.played && !m.pause.chosen
	if rewound && !m.timeIsBlocked() {
		m.player.Playing = true
	}
}

// timeIsBlocked reports whether a violation, an open question or the limit of memory holds time.
func (m *model) timeIsBlocked() bool {
	return m.player.Alarm || m.player.AtQuestion() || m.player.Full()
}

// awaitsPlay reports whether the last action shows its effect only when the user presses Play.
func (m *model) awaitsPlay() bool {
	p := m.player
	if p.Playing || p.Seeking() || m.pause.acted != p.Playhead() || m.pause.actedInVain {
		return false
	}
	praise, _ := m.guide.Task() // after a solved task, the next step is the next stop
	return !m.timeIsBlocked() && !m.speaker.Waits(p) && praise == ""
}

// changesNothing reports whether an action finds no server or link to act on.
func changesNothing(v *cluster.View, a script.Action) bool {
	none := func(is func(cluster.ServerView) bool) bool { return !slices.ContainsFunc(v.Servers, is) }
	switch a := a.(type) {
	case script.Heal:
		return len(v.Network.Cuts) == 0
	case script.Cut:
		return v.IsCut(a.From, a.To) && (a.OneWay || v.IsCut(a.To, a.From))
	case script.Mend:
		return !v.IsCut(a.From, a.To) && (a.OneWay || !v.IsCut(a.To, a.From))
	case script.Restart:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return !s.Up })
	case script.Crash:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return s.Up })
	case script.Tear:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return s.Up })
	case script.Timeout:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return !s.Paused && s.Election.Running })
	case script.Fill:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return !s.DiskFull })
	case script.Free:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return s.DiskFull })
	case script.Promote:
		noLearner := none(func(s cluster.ServerView) bool { return s.Standing == cluster.Learner })
		return a.Servers.All && noLearner && len(v.Changes) == 0 // a pending change may bring one
	case script.Pause:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return s.Up && !s.Paused })
	case script.Resume:
		return a.Servers.All && none(func(s cluster.ServerView) bool { return s.Paused })
	}
	return false
}

// yieldHighlight takes the highlight from a button while Play or the card of a client has it.
func (m *model) yieldHighlight(b *ui.Button) {
	if b.Kind == ui.Primary && (m.awaitsPlay() || m.cardHasFields()) {
		b.Kind = ui.Button{}.Kind
	}
}

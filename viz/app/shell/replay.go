package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/caption/disruption"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/tips"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/rule"
)

// A tip is a card that explains a surprise in free play, and offers to repeat the run with one difference: without
// the session table, or with the extensions of Raft such as pre-vote. This file starts that repetition as a new
// future, so that the user can compare both.

// replayWithoutSessions starts a future in which the session table is off, and plays the retry. The future
// begins at the loss of the reply. If the user has acted between that and the retry, it begins after the last such
// action, so that the table is the only difference between the two futures.
func (m *model) replayWithoutSessions(i tips.ReplayWithoutSessions) {
	// Lost is the event in which the reply was lost, and Recognized the one in which the session table recognized the
	// retry.
	start := i.Lost
	for _, step := range m.player.World.Performed() {
		if step.Event < i.Recognized {
			start = max(start, step.Event)
		}
	}

	m.pauseAndSaveAddress()
	m.player.JumpToEvent(start, playback.Arrival{Arrived: func() {
		if m.act(script.Without{Rules: []string{rule.SessionTable}}, "") == nil {
			m.tips.FollowLostReply(i.Since)
			m.player.Playing = true
			m.screen.DismissToast()
			m.charts.CompareWith(m.travel.Current().Parent())
			nameFutures(m.travel)
		}
		m.addHistoryEntry()
	}})
}

// nameFutures names the current future, which lacks the session table. It also names the parent, if that is the only
// other future and has no name.
func nameFutures(r *travel.Run) {
	f := r.Current()
	_ = r.Rename(f, "without the session table") // both names are valid
	if sc := r.Scenario(); len(r.Futures()) == 2 && sc.Futures[0].Name == "" {
		_ = r.Rename(f.Parent(), "with the session table")
	}
}

// replayWithExtensions starts a future in which the extensions are on just before a problem begins. It
// repeats the later actions at their times.
func (m *model) replayWithExtensions(p disruption.Problem) {
	later := repeatedSteps(m.player.World.Scenario().Steps, &p)
	m.pauseAndSaveAddress()
	m.player.JumpToEvent(p.Since, playback.Arrival{Arrived: func() {
		m.startReplay(p, later)
		m.addHistoryEntry()
	}})
}

// repeatedSteps returns the user's actions from the start of a problem to its end, for another future. It leaves
// out notes, and drops of single messages.
func repeatedSteps(steps []script.Step, p *disruption.Problem) (later []script.Step) {
	for _, st := range steps {
		_, drops := script.Final(st.Action).(script.Drop) // the message would have another ID in the new future
		if st.Event >= p.Since && st.At <= p.At && !drops && !script.Commentary(script.Final(st.Action)) {
			later = append(later, script.Step{At: st.At, Action: st.Action})
		}
	}
	return later
}

// startReplay starts the future with the extensions at the playhead, and plays it.
func (m *model) startReplay(p disruption.Problem, later []script.Step) {
	on := script.Step{Action: script.With{Rules: rule.Extensions(m.rules)}}
	err := m.travel.Show(&cluster.Demo{Steps: append([]script.Step{on}, later...)})
	m.player.Refresh()
	if err != nil {
		m.sayProblem(err.Error())
		return
	}

	m.userChanges++
	m.screen.DismissToast()
	_ = m.travel.Rename(m.travel.Current(), "with the extensions") // a second replay keeps its automatic name
	m.charts.CompareWith(m.travel.Current().Parent())
	m.tips.FollowReplay(m.view.Events, p)
	m.speaker.CancelWait()
	m.player.Playing = true

	// A server may have been cut off for minutes, so the replay skips to one election timeout before p.At, the time
	// at which the problem showed. It skips nothing for a DeafLeader, which keeps its followers but gets replies from
	// no majority.
	if start := p.At.Add(-m.view.Timing.ElectionMax); p.Kind != disruption.DeafLeader && start > m.view.Now {
		m.player.JumpToTime(start, playback.Arrival{Plays: true})
	}
}

// compareFutures closes the tip, and shows the futures with and without the session table.
func (m *model) compareFutures() {
	m.closeTip()
	showTab{onscreen.TabFutures}.apply(m)
}

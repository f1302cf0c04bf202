package shell

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/disruption"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/playback"
	"raftarium/viz/internal/widget"
)

// problems watches a run without the extensions for the problems that they solve.
type problems struct {
	watcher disruption.Watcher
	offered [disruption.DeafLeader + 1]bool // by the kind of problem
}

// offerExtensions opens a tip when the user's actions have led to a problem for the first time.
func (m *model) offerExtensions() {
	if !m.lacksExtensions() {
		m.problems.watcher = disruption.Watcher{}
		return
	}
	p, found := m.problems.watcher.Look(m.view, m.player.World)
	if !found || m.problems.offered[p.Kind] {
		return
	}
	// A scenario with stops tells its own story, and a replay cannot repeat random faults.
	scripted := m.acts == 0 || m.guide.Active() || len(m.player.Base.Config.Faults) > 0
	if scripted || !m.showsTips() || m.tipNow().title != "" || m.tipYields() {
		return
	}
	m.problems.offered[p.Kind] = true
	m.tips = tips{since: m.view.Events, write: func(m *model) tip { return m.offerTip(p) }}
}

// offerTip gives the reason for a problem, and offers the replay.
func (m *model) offerTip(p disruption.Problem) tip {
	leader, server := names.Server(p.Leader), names.Server(p.Server)
	deposed := fmt.Sprintf(" %s then saw a higher term and stepped down, although it had a majority.", leader)
	const ignoring = "With the extensions pre-vote and leader stickiness, a server asks first, and those that hear a leader ignore it."
	const asking = " With the extensions, a server asks first, and those that hear a leader ignore it."
	t := tip{tone: widget.Wrong, next: menuItem{Label: "Replay with the extensions", Intent: withExtensions(p)}}
	switch p.Kind {
	case disruption.Returning:
		t.title = "A returning server deposed " + leader
		t.text = fmt.Sprintf("While it was cut off from %s, %s timed out and raised its term.", leader, server) + deposed
		t.more = "With the extension pre-vote, a server raises its term only if a majority would vote for it."
		t.brief = fmt.Sprintf("%s was cut off and raised its term. ", server) + t.more
	case disruption.Removed:
		t.title = "A removed server deposed " + leader
		t.text = server + " got no heartbeats, so it timed out and raised its term." + deposed
		t.more = ignoring
		t.brief = server + " got no heartbeats and raised its term." + asking
	case disruption.CutLink:
		t.title = "A cut link deposed " + leader
		t.text = fmt.Sprintf("%s could not hear %s, so it timed out and raised its term.", server, leader) + deposed
		t.more = ignoring
		t.brief = fmt.Sprintf("%s could not hear %s and raised its term.", server, leader) + asking
	case disruption.DeafLeader:
		if l := disruption.Blocker(m.view); l == nil || l.ID != p.Leader {
			return tip{}
		}
		t.title = leader + " blocks the cluster"
		t.text = leader + " gets replies from no majority, so it cannot commit. But its heartbeats still arrive, so the others elect no new leader."
		t.more = "With the extension check-quorum, a leader steps down if it hears from no majority."
		t.brief = leader + " cannot commit, but its heartbeats prevent an election. " + t.more
	}
	return t
}

// withExtensions starts a future in which the extensions are on just before a problem begins. It
// repeats the later actions at their times.
type withExtensions disruption.Problem

func (i withExtensions) apply(m *model) {
	p := disruption.Problem(i)
	later := repeatedSteps(m.player.World.Scenario().Steps, &p)
	m.leave()
	m.player.JumpToEvent(p.Since, playback.Arrival{Arrived: func() {
		m.startReplay(p, later)
		m.visited()
	}})
}

// repeatedSteps returns the steps of a run from the start of a problem to its end, for another future.
func repeatedSteps(steps []script.Step, p *disruption.Problem) (later []script.Step) {
	for _, st := range steps {
		_, drops := script.Final(st.Action).(script.Drop) // its message has another number there
		if st.Event >= p.Since && st.At <= p.At && !drops && !script.Commentary(script.Final(st.Action)) {
			later = append(later, script.Step{At: st.At, Action: st.Action})
		}
	}
	return later
}

// startReplay starts the future with the extensions at the playhead, and plays it.
func (m *model) startReplay(p disruption.Problem, later []script.Step) {
	on := script.Step{Action: script.With{Rules: m.extensions()}}
	err := m.travel.Show(&cluster.Demo{Steps: append([]script.Step{on}, later...)})
	m.player.Refresh()
	if err != nil {
		m.say(err.Error(), true)
		return
	}
	m.acts++
	m.toast = nil
	_ = m.travel.Rename(m.travel.Current(), "with the extensions") // a second replay keeps its automatic name
	m.charts.CompareWith(m.travel.Current().Parent())
	m.tips = tips{since: m.view.Events, write: func(m *model) tip { return m.replayTip(p) }}
	m.speaker.CancelWait()
	m.player.Playing = true
	// A server may have been cut off for minutes. The last election timeout shows all that matters.
	if start := p.At.Add(-m.view.Timing.ElectionMax); p.Kind != disruption.DeafLeader && start > m.view.Now {
		m.player.JumpToTime(start, playback.Arrival{Plays: true})
	}
}

// replayTip follows the replay of a problem. It states a result only after the run has shown it.
func (m *model) replayTip(p disruption.Problem) tip {
	leader, server := names.Server(p.Leader), names.Server(p.Server)
	if !p.Solved(m.view) {
		const longestWait = 4 // election timeouts; after them, the sentence tells what else happens
		if m.view.Now > p.At.Add(longestWait*m.view.Timing.ElectionMax) {
			return tip{}
		}
		return tip{title: "With the extensions", text: "The same faults again, with pre-vote, leader stickiness and check-quorum. Watch " + leader + "."}
	}
	t := tip{
		title: fmt.Sprintf("%s still leads term %d", leader, p.Term), tone: widget.Right,
		more: "The three extensions stay on. Rules, under More, switches them off again.",
		next: menuItem{Label: "Compare the two futures", Intent: compareFutures{}},
	}
	switch p.Kind {
	case disruption.Returning:
		t.text = server + " got no majority in its pre-vote, so it did not raise its term. Its return changed nothing."
	case disruption.DeafLeader:
		t.title = fmt.Sprintf("%s leads term %d", names.Server(m.view.Leader().ID), m.view.Leader().Raft.Term)
		t.text = leader + " heard from no majority and stepped down (check-quorum). Its heartbeats ended, so the others could elect a leader."
	default:
		t.text = fmt.Sprintf("%s got no majority in its pre-vote, because servers that hear %s ignore it (leader stickiness). No term has changed.", server, leader)
	}
	return t
}

// nextReads returns the intent that selects the next method for Gets. A lease needs leader stickiness,
// so it comes with the extensions.
func nextReads(m *model) intent {
	reads := script.Reads{By: m.choices().NextReads()}
	if reads.By != kv.ReadsByLease || !m.isOff(stickiness) {
		return act{Action: reads}
	}
	off := slices.DeleteFunc(m.extensions(), func(rule string) bool { return !m.isOff(rule) })
	const text = "Gets by lease. A lease needs leader stickiness, so the extensions are now on: "
	return announced{acts{[]script.Action{script.With{Rules: off}, reads}, text + strings.Join(off, ", ") + "."}}
}

// announced performs actions, and shows their text in the place of the sentence.
type announced struct{ acts }

func (i announced) apply(m *model) {
	i.acts.apply(m)
	m.toast.silent = false
}

package shell

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/caption/disruption"
	"raftarium/viz/internal/panel/tips"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/rule"
)

// A replay repeats the user's actions at their original times, with rules on that were off. It's a new future, so the
// user can compare the two.

// replay describes such a future.
type replay struct {
	name      string
	steps     []script.Step // the first one is performed at the fork
	watchFrom netsim.Time   // the playhead skips any earlier part
	openTip   func()        // called after the first step
}

// startReplay jumps to the target that seekFork sets, forks there, and plays r.
func (m *model) startReplay(r replay, seekFork func()) {
	m.pauseAndSaveAddress()
	m.player.Jump(seekFork, playback.Arrival{Arrived: func() {
		m.forkReplay(r)
		m.addHistoryEntry()
	}})
}

// forkReplay starts r at the playhead.
func (m *model) forkReplay(r replay) {
	original := m.travel.Current()
	err := m.travel.Show(&cluster.Demo{Steps: r.steps})
	m.player.Refresh()
	if err != nil {
		m.sayProblem(err.Error())
		return
	}

	m.userChanges++
	m.screen.DismissToast()
	_ = m.travel.Rename(m.travel.Current(), r.name) // a second replay keeps its automatic name
	m.charts.CompareWith(original)
	r.openTip()
	m.speaker.CancelWait()
	m.player.Playing = true
	if r.watchFrom > m.view.Now {
		m.player.JumpToTime(r.watchFrom, playback.Arrival{Plays: true})
	}
}

// replayWithExtensions forks just before p began, turns on the extensions, and repeats the actions taken during p.
func (m *model) replayWithExtensions(p disruption.Problem) {
	r := replay{
		name:    "with the extensions",
		steps:   []script.Step{{Action: script.With{Rules: rule.Extensions(m.rules)}}},
		openTip: func() { m.tips.FollowReplay(m.view.Events, p) },
	}
	r.steps = append(r.steps, stepsDuring(m.player.World.Scenario().Steps, &p)...)

	// A server may have been cut off for minutes, so skip to one election timeout before p.At, when the problem
	// appeared. Don't skip for a DeafLeader, which keeps its followers but can't hear from a majority.
	if p.Kind != disruption.DeafLeader {
		r.watchFrom = p.At.Add(-m.view.Timing.ElectionMax)
	}
	m.startReplay(r, func() { m.travel.SeekEvent(p.Since) })
}

// stepsDuring returns the actions taken during p, for replaying in another future. It omits commentary and drops of
// individual messages.
func stepsDuring(steps []script.Step, p *disruption.Problem) (later []script.Step) {
	for _, st := range steps {
		_, drops := script.Final(st.Action).(script.Drop) // the message would have a different ID in the new future
		if st.Event >= p.Since && st.At <= p.At && !drops && !script.Commentary(script.Final(st.Action)) {
			later = append(later, script.Step{At: st.At, Action: st.Action})
		}
	}
	return later
}

// replayWithRule is an intent to fork where the user switched off a rule, and repeat the later actions with it on.
type replayWithRule struct {
	lapse     rule.Lapse
	violation check.Violation // the first one that the lapse may have caused
}

// ruleReplay returns the intent that replays the run with v's suspect on, or nil if there is no suspect, or if a tip
// couldn't give the result.
func (m *model) ruleReplay(v *check.Violation) intent {
	lapse, found := m.ruleSwitches().Suspect(*v)
	first := m.view.Verdict.Violations[0]
	wouldRepeatViolation := first.Event <= lapse.Start.Event
	if !found || wouldRepeatViolation || m.tipsIn().Suppressed {
		return nil
	}
	return replayWithRule{lapse: lapse, violation: first}
}

func (i replayWithRule) apply(m *model) {
	name, start := i.lapse.Rule.Name, i.lapse.Start
	r := replay{name: "with " + name, steps: i.repeatedSteps(m.travel.Scenario().Steps)}
	if len(r.steps) == 0 {
		return
	}
	r.openTip = func() {
		m.tips.FollowRuleReplay(tips.RuleReplay{Rule: name, Violation: i.violation, Since: m.view.Events, Start: start.At})
	}

	// Skip the wait for the first action, and the beginning of a long experiment.
	const maxWatched = 6 // in election timeouts
	r.watchFrom = i.violation.At.Add(-maxWatched * m.view.Timing.ElectionMax)
	if len(r.steps) > 1 && r.steps[1].At <= i.violation.At {
		r.watchFrom = max(r.watchFrom, r.steps[1].At-1)
	}

	m.hideCauses() // they belong to the old future
	m.startReplay(r, func() { m.travel.SeekMoment(travel.Moment{Events: start.Event, At: start.At}) })
}

// repeatedSteps returns a future's steps from the start of the lapse on, but without commentary, and with the lapse's rule
// on throughout.
//
// An action that switched off only that rule switches it on instead, which changes nothing. So both futures have the
// same events until the rule matters, and the steps can keep their event numbers and the IDs of dropped messages.
func (i replayWithRule) repeatedSteps(steps []script.Step) (repeated []script.Step) {
	name := []string{i.lapse.Rule.Name}
	isStart := func(st script.Step) bool {
		return st.At == i.lapse.Start.At && st.Action.String() == i.lapse.Start.Action.String()
	}
	start := slices.IndexFunc(steps, isStart)
	if start < 0 {
		return nil
	}

	for _, st := range steps[start:] {
		if without, ok := st.Action.(script.Without); ok {
			st.Action = script.With{Rules: name}
			if others := rule.Except(without.Rules, name); len(others) > 0 {
				st.Action = script.Without{Rules: others}
			}
		}

		// The user may have turned the rule on after the damage, which would be puzzling news here.
		with, _ := st.Action.(script.With)
		isLateCure := slices.Equal(with.Rules, name) && st.Event >= i.violation.Event
		if !isLateCure && !script.Commentary(script.Final(st.Action)) {
			repeated = append(repeated, st)
		}
	}
	return repeated
}

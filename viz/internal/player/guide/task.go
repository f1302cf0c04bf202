package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
)

// A task is a stop of a scenario at which the user must act: "Make S1 lose its entry." The scenario's line "when" has the
// condition of success and a text of praise. When the condition holds, the run gets a triggered stop with that text.
// A task in turns, in which the user chooses moves from a list, has its own rules: see turns.go.

// Task reports whether the playhead is in a task. praise is the text of the "when" that the user
// has triggered, or "" while the task is not solved.
func (g *Guide) Task() (praise string, ok bool) {
	if !g.Active() {
		return "", false
	}
	stop, later := g.locate()
	if stop == NoStop || !g.stops[stop].Task || g.stops[stop].Failed != "" {
		return "", false
	}

	if g.stops[stop].Turns != nil {
		a := g.Turns()
		if a != nil && a.Over() {
			praise = g.stops[stop].Text // its own screen has the result
		}
		return praise, a != nil
	}

	// later has the stops that the run has passed since the task. A success does not count if the user has switched a
	// rule of Raft on the way.
	i := slices.IndexFunc(later, func(s cluster.Stop) bool { return s.Triggered })
	if i < 0 || g.switchedRule(g.stops[stop].Event, later[i].Event) {
		return "", true
	}
	return later[i].Text, true
}

// TaskOpen reports whether the playhead is in a task that is not solved.
func (g *Guide) TaskOpen() bool {
	praise, inTask := g.Task()
	return inTask && praise == ""
}

// passInTask lets time pass in a task, and pauses at the event that solves it.
func (g *Guide) passInTask(to netsim.Time) {
	p := g.player
	known := len(p.World.Stops())
	p.PassTo(to, p.Budget)
	if praise, _ := g.Task(); praise != "" {
		// The tick may have run past the success, so go back to the first stop that it has added.
		p.JumpToEvent(p.World.Stops()[known].Event, playback.Arrival{Arrived: g.pauseAtStop})
	}
}

// HasMoreHints reports whether an open task has a hint that is not shown yet.
func (g *Guide) HasMoreHints() bool {
	return g.TaskOpen() && g.hints < len(g.owner.Setting().File.Hints())
}

// ShowHint shows one more hint of the task. After the last one, it starts again.
func (g *Guide) ShowHint() {
	if g.hints >= len(g.owner.Setting().File.Hints()) {
		g.hints = 0
	}
	g.hints++
	g.turns.freshHint = true
	g.owner.Hinted()
}

// ProtectStops makes the next action start a new future if it could move or trigger a stop of the current one. It
// extends the current future beyond the playhead, because an action before the end of a future always forks. Call
// ProtectStops before each action of the user.
func (g *Guide) ProtectStops() {
	p := g.player
	// Only a future with stops of its own needs protection. Waiting has each "when" that an action could still trigger.
	if g.firstIn(p.Travel.Current()) != NoStop && (len(p.World.Waiting()) > 0 || g.hasTurns) {
		p.Travel.Extend(p.View.Now + 1)
	}
}

// EndsScript reports whether an action of the user drops the later steps of a lesson or a presentation, because their
// faults would look like effects of the action. A switched rule keeps the steps, which then show the purpose of the
// rule. So does commentary, such as a note. Only the first action can drop them: after it, the run is in an unscripted
// future.
func (g *Guide) EndsScript(a script.Action) bool {
	_, inTask := g.Task()
	presents := g.Active() && (g.owner.Setting().Presenting || g.demo != nil)
	lectures := g.InLesson() || presents
	keepsScript := switchesRule(a) || script.Commentary(script.Final(a))
	return lectures && !inTask && !keepsScript && !g.InUnscriptedFuture()
}

// switchedRule reports whether the user has switched a rule between two events. The praise of a
// task may then be false.
func (g *Guide) switchedRule(from, to netsim.EventID) bool {
	for _, st := range g.player.World.Performed() {
		if st.Event >= from && st.Event < to && switchesRule(st.Action) {
			// In a future that the stops describe, the switch is the scenario's own.
			return g.InUnscriptedFuture()
		}
	}
	return false
}

// switchesRule reports whether an action switches a rule of Raft off or on.
func switchesRule(a script.Action) bool {
	verb := script.Final(a).Verb()
	return verb == "without" || verb == "with"
}

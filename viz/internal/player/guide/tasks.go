package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
)

// Tasks tells whether the task at the playhead is solved, and has its hints.
//
// A task is a stop of a scenario at which the user must act: "Make S1 lose its entry." The scenario's line "when" has the
// condition of success and a text of praise. When the condition holds, the run gets a triggered stop with that text.
// A task in turns has its own rules: see [Turns].
type Tasks struct {
	player *playback.Player
	owner  Owner
	stops  *StopList
	pos    *Position
	turns  *Turns

	hints     int  // the number of hints that are shown; they belong to the file, and not to one of its tasks
	freshHint bool // no move of a task in turns has followed the last hint
}

// Task reports whether the playhead is in a task. praise is the text of the "when" that the user
// has triggered, or "" while the task is not solved.
func (t *Tasks) Task() (praise string, ok bool) {
	if !t.pos.Active() {
		return "", false
	}
	stop, later := t.pos.locate()
	if stop == NoStop || !t.stops.all[stop].Task || t.stops.all[stop].Failed != "" {
		return "", false
	}

	if t.stops.all[stop].Turns != nil {
		a := t.turns.Attempt()
		if a != nil && a.Over() {
			praise = t.stops.all[stop].Text // its own screen has the result
		}
		return praise, a != nil
	}

	// later has the stops that the run has passed since the task. A success does not count if the user has switched a
	// rule of Raft on the way.
	i := slices.IndexFunc(later, func(s cluster.Stop) bool { return s.Triggered })
	if i < 0 || t.switchedRule(t.stops.all[stop].Event, later[i].Event) {
		return "", true
	}
	return later[i].Text, true
}

// TaskOpen reports whether the playhead is in a task that is not solved.
func (t *Tasks) TaskOpen() bool {
	praise, inTask := t.Task()
	return inTask && praise == ""
}

// Solved reports whether the user has solved the task at the playhead, and with how many moves if it is in
// turns. A solution that was only watched does not count.
func (t *Tasks) Solved() (moves int, ok bool) {
	if a := t.turns.Attempt(); a != nil {
		return len(a.Moves), a.Goal != nil && a.Replay == nil
	}
	praise, _ := t.Task()
	return 0, praise != ""
}

// switchedRule reports whether the user has switched a rule between two events. The praise of a
// task may then be false.
func (t *Tasks) switchedRule(from, to netsim.EventID) bool {
	for _, st := range t.player.World.Performed() {
		if st.Event >= from && st.Event < to && switchesRule(st.Action) {
			// In a future that the stops describe, the switch is the scenario's own.
			return t.pos.InUnscriptedFuture()
		}
	}
	return false
}

// switchesRule reports whether an action switches a rule of Raft off or on.
func switchesRule(a script.Action) bool {
	verb := script.Final(a).Verb()
	return verb == "without" || verb == "with"
}

// HasMoreHints reports whether an open task has a hint that is not shown yet.
func (t *Tasks) HasMoreHints() bool {
	return t.TaskOpen() && t.hints < len(t.owner.Setting().File.Hints())
}

// ShowHint shows one more hint of the task. After the last one, it starts again.
func (t *Tasks) ShowHint() {
	if t.hints >= len(t.owner.Setting().File.Hints()) {
		t.hints = 0
	}
	t.hints++
	t.freshHint = true
	t.owner.Hinted()
}

// Hints returns the hints that are shown. fresh reports that no move has followed the last one.
func (t *Tasks) Hints() (shown []string, fresh bool) {
	if t.hints == 0 {
		return nil, false
	}
	all := t.owner.Setting().File.Hints()
	return all[:min(t.hints, len(all))], t.freshHint
}

// ageHint records that a move has followed the last hint.
func (t *Tasks) ageHint() { t.freshHint = false }

package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
)

// Tasks determines whether the task at the playhead is solved, and tracks its hints.
//
// A task is a stop at which the user must act: "Make S1 lose its entry." The scenario's "when" line gives the success
// condition and a success message, called the praise. Once the condition holds, the run gains a triggered stop with
// that message. Turn-based tasks work differently; see [Turns].
type Tasks struct {
	player *playback.Player
	owner  Owner
	stops  *StopList
	pos    *Position
	turns  *Turns

	hints     int  // how many hints are shown; hints are per file, not per task
	freshHint bool // no move has been made since the last hint
}

// Task reports whether the playhead is in a task. praise is its success message, or "" until it's solved.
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
			praise = t.stops.all[stop].Text // the task's own screen shows the result
		}
		return praise, a != nil
	}

	// Look for a triggered stop since the task began. It doesn't count if the user switched one of Raft's rules first.
	i := slices.IndexFunc(later, func(s cluster.Stop) bool { return s.Triggered })
	if i < 0 || t.switchedRule(t.stops.all[stop].Event, later[i].Event) {
		return "", true
	}
	return later[i].Text, true
}

// InTask reports whether the playhead is in a task, solved or not.
func (t *Tasks) InTask() bool {
	_, ok := t.Task()
	return ok
}

// TaskOpen reports whether the playhead is in an unsolved task.
func (t *Tasks) TaskOpen() bool {
	praise, inTask := t.Task()
	return inTask && praise == ""
}

// Solved reports whether the user has solved the task at the playhead and, if it's turn-based, in how many moves.
// Watching the solution doesn't count.
func (t *Tasks) Solved() (moves int, ok bool) {
	if a := t.turns.Attempt(); a != nil {
		return len(a.Moves), a.Goal != nil && a.Replay == nil
	}
	praise, _ := t.Task()
	return 0, praise != ""
}

// switchedRule reports whether the user switched a rule during the events [from, to), which could make the success
// message untrue.
func (t *Tasks) switchedRule(from, to netsim.EventID) bool {
	for _, st := range t.player.World.Performed() {
		if st.Event >= from && st.Event < to && switchesRule(st.Action) {
			// In a scripted future, it was the scenario that switched the rule.
			return t.pos.InUnscriptedFuture()
		}
	}
	return false
}

func switchesRule(a script.Action) bool {
	verb := script.Final(a).Verb()
	return verb == "without" || verb == "with"
}

// HasMoreHints reports whether an open task has hints left to reveal.
func (t *Tasks) HasMoreHints() bool {
	return t.TaskOpen() && t.hints < len(t.owner.Setting().File.Hints())
}

// ShowHint reveals the next hint. After the last one, it starts over.
func (t *Tasks) ShowHint() {
	if t.hints >= len(t.owner.Setting().File.Hints()) {
		t.hints = 0
	}
	t.hints++
	t.freshHint = true
	t.owner.Hinted()
}

// Hints returns the hints revealed so far. fresh means that no move has been made since the last one.
func (t *Tasks) Hints() (shown []string, fresh bool) {
	if t.hints == 0 {
		return nil, false
	}
	all := t.owner.Setting().File.Hints()
	return all[:min(t.hints, len(all))], t.freshHint
}

func (t *Tasks) markHintStale() { t.freshHint = false }

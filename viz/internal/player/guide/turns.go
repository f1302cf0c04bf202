package guide

import (
	"cmp"
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/followup"
	"raftarium/netsim"
	"raftarium/viz/internal/player/playback"
)

// Turns describes the user's attempt at the turn-based task at the playhead. [TurnPlayer] modifies it.
//
// An attempt is a single future. Turns reconstructs it from the run's actions, so sharing a link loses none of it.
//
//   - A puzzle is a turn-based task with one of Raft's rules switched off.
//   - A replay plays a list of moves automatically: either the author's solution, or the user's winning moves on "real
//     Raft", with the rule back on.
//   - The decisive moment is the point at which the rule acts, so that the runs with and without it diverge. The replay
//     on real Raft pauses there, and the user can toggle between the two runs. The pause depends only on the playhead,
//     so a link to that position restores it.
//   - A follow-up is a short extra run that shows one more consequence of a won puzzle or its replay.
type Turns struct {
	player *playback.Player
	stops  *StopList
	pos    *Position

	// Each cache includes its own key.
	current  attemptCache
	effects  effectCache
	moment   momentCache
	followUp followUpCache

	showsWithoutRule bool // at the decisive moment, show the run without the rule
}

// attemptCache holds the attempt at one playhead position.
type attemptCache struct {
	at      playback.Playhead
	attempt *lecture.Attempt // nil outside a turn-based task
}

// momentCache holds the decisive moment for a list of moves.
type momentCache struct {
	task   *lecture.Task
	moves  []string
	moment *lecture.Moment // nil if there is none
}

// followUpCache holds a finished attempt's follow-up. Turns builds a new Attempt whenever the playhead moves, so the
// pointer also identifies the position.
type followUpCache struct {
	attempt *lecture.Attempt
	run     *followup.Run // nil if the attempt has none
	shown   bool
}

// Attempt returns the attempt at the playhead, which the caller must not modify. It returns nil outside a turn-based
// task, during a seek, and while playing to a stop.
func (t *Turns) Attempt() *lecture.Attempt {
	if !t.stops.hasTurns || !t.pos.Active() || t.pos.PlaysToStop() || t.player.Seeking() {
		return nil
	}
	if at := t.player.Playhead(); at != t.current.at {
		t.current = attemptCache{at: at, attempt: t.readFromRun()}
	}
	return t.current.attempt
}

// invalidateAttempt makes Attempt reread the run even if the playhead hasn't moved.
func (t *Turns) invalidateAttempt() { t.current = attemptCache{} }

func (t *Turns) readFromRun() *lecture.Attempt {
	stop := t.pos.Current()
	if stop == NoStop || t.stops.all[stop].Turns == nil || t.stops.all[stop].Failed != "" {
		return nil
	}
	a := t.stops.all[stop].Turns.Attempt(t.player.World)
	if a != nil && !a.InTurn && a.Goal == nil && a.Replay == nil {
		a.DeadEnd = cmp.Or(t.updateEffects(a).earlierDeadEnd(a), a.DeadEnd)
	}
	return a
}

// Effects describes the current attempt's finished turns, in whichever run is on screen. The playhead must be in a
// turn-based task.
func (t *Turns) Effects() Effects {
	a := t.Attempt()
	return t.updateEffects(a).effectsOf(a)
}

// updateEffects brings the cache up to date with a, and returns it.
func (t *Turns) updateEffects(a *lecture.Attempt) *effectCache {
	onRealRaft := a.Real && !(t.showsWithoutRule && t.waitsAtMoment(a))
	t.effects.update(t.stops.code, a, onRealRaft)
	return &t.effects
}

// DecisiveMoment returns the decisive moment of a won puzzle or its replay on real Raft. For any other attempt it returns nil.
func (t *Turns) DecisiveMoment() *lecture.Moment { return t.momentOf(t.Attempt()) }

func (t *Turns) momentOf(a *lecture.Attempt) *lecture.Moment {
	if a == nil || (!a.Real && !a.BrokeRaft()) {
		return nil
	}
	// Both lists name the winning moves, so the win and its replay share one cached result.
	moves := a.Replay
	if !a.Real {
		moves = moveNames(a)
	}
	if found := &t.moment; found.task != a.Task || !slices.Equal(found.moves, moves) {
		*found = momentCache{task: a.Task, moves: moves}
		found.moment, _ = a.Task.Moment(t.stops.code, moves) // the run itself reports errors
	}
	return t.moment.moment
}

// momentOfTurn returns the time of the decisive moment, if a is a replay on real Raft that has reached that turn but
// not yet passed the moment.
func (t *Turns) momentOfTurn(a *lecture.Attempt) (at netsim.Time, ok bool) {
	if a == nil || !a.Real {
		return 0, false
	}
	m := t.momentOf(a)
	// m.Move is 0-based, and the last of a.Moves is the one whose turn is running or just ended.
	if m == nil || m.Move != len(a.Moves)-1 || t.player.View.Now > m.At {
		return 0, false
	}
	return m.At, true
}

// AtDecisiveMoment reports whether the replay on real Raft is paused at its decisive moment.
func (t *Turns) AtDecisiveMoment() bool { return t.waitsAtMoment(t.Attempt()) }

func (t *Turns) waitsAtMoment(a *lecture.Attempt) bool {
	at, ok := t.momentOfTurn(a)
	if !ok || t.player.View.Now < at {
		return false
	}
	// Don't pause until every event with that timestamp has run.
	next, pending := t.player.World.NextAt()
	return !pending || next > at
}

// ShowsRunWithoutRule reports whether the decisive moment is being shown without the rule.
func (t *Turns) ShowsRunWithoutRule() bool { return t.showsWithoutRule && t.AtDecisiveMoment() }

// ToggleRule toggles between showing the decisive moment with and without the rule.
func (t *Turns) ToggleRule() { t.showsWithoutRule = !t.showsWithoutRule }

// showRealRaft makes the next decisive moment start out showing real Raft.
func (t *Turns) showRealRaft() { t.showsWithoutRule = false }

// FollowUp returns the follow-up to a won puzzle or its finished replay on real Raft, or nil. shown is true if the user
// asked for it, or if it concludes the replay.
func (t *Turns) FollowUp() (run *followup.Run, shown bool) {
	if a := t.Attempt(); a != t.followUp.attempt {
		run := t.followUpOf(a)
		t.followUp = followUpCache{attempt: a, run: run, shown: run != nil && run.EndsReplay}
	}
	return t.followUp.run, t.followUp.shown
}

// followUpOf computes a follow-up. Each function in package followup returns nil if its consequence does not apply to
// this puzzle.
func (t *Turns) followUpOf(a *lecture.Attempt) (run *followup.Run) {
	code := t.stops.code
	switch {
	case a == nil:
	case a.BrokeRaft():
		run = followup.TwoLeaders(code, a.Task, moveNames(a))
	case a.Real && a.Over():
		run = followup.OwnTerm(code, a.Task, a.Replay, t.momentOf(a))
		// followup.Read substitutes for a final move that was impossible on real Raft, so it only applies if a move was
		// skipped.
		if run == nil && len(a.Skipped) > 0 {
			run = followup.Read(code, a.Task, a.Replay)
		}
	}
	return run
}

// ShowFollowUp shows the follow-up in place of the finished attempt, until the playhead moves.
func (t *Turns) ShowFollowUp() {
	run, _ := t.FollowUp()
	t.followUp.shown = run != nil
}

// ComingPuzzle returns the puzzle that the notes at the playhead introduce, or nil. It's always nil in a course lesson,
// whose notes cover other topics too.
func (t *Turns) ComingPuzzle() *lecture.Task {
	if !t.stops.hasTurns || !t.pos.inScriptedFuture() || t.pos.setting().File.Lesson() {
		return nil
	}
	if task := t.stops.all[t.stops.last()].Turns; task != nil && task.IsPuzzle() {
		return task
	}
	return nil
}

func moveNames(a *lecture.Attempt) (names []string) {
	for _, m := range a.Moves {
		names = append(names, m.Name)
	}
	return names
}

package guide

import (
	"cmp"
	"slices"

	"raftarium/internal/puzzle/followup"
	"raftarium/netsim"
	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/internal/player/playback"
)

// Turns describes the attempt at the task in turns at the playhead. [TurnPlayer] changes that attempt.
//
// An attempt is one future. Turns reads it from the actions that the run has performed, and keeps nothing of it that a
// link would lose.
//
//   - A puzzle is a task in turns in which one rule of Raft is off.
//   - In a replay, a list of moves plays by itself: the author's solution, or the user's winning moves on real Raft,
//     which has that rule.
//   - The moment is the instant at which the rule acts, so that the runs with and without it part. The replay on real
//     Raft waits there, and the user can switch between the pictures of both runs. The playhead alone tells whether the
//     replay waits, so a link to that instant opens the moment again.
//   - A follow-up is a short further run after a won puzzle or its replay, which shows one more consequence.
type Turns struct {
	player *playback.Player
	stops  *StopList
	pos    *Position

	// Each cache holds the inputs for which it is valid.
	read     readAttempt
	effects  effectCache
	moment   foundMoment
	followUp foundFollowUp

	showsFlaw bool // at the moment, the user has switched to the picture of the run without the rule
}

// readAttempt caches the attempt at a playhead.
type readAttempt struct {
	at      playback.Playhead
	attempt *lecture.Attempt // nil outside a task in turns
}

// foundMoment caches the moment of some moves.
type foundMoment struct {
	task   *lecture.Task
	moves  []string
	moment *lecture.Moment // nil if they have none
}

// foundFollowUp caches the follow-up of a finished attempt. Turns reads a new Attempt whenever the playhead moves, so
// the pointer identifies the playhead too.
type foundFollowUp struct {
	attempt *lecture.Attempt
	run     *followup.Run // nil if the attempt has none
	shown   bool
}

// Attempt returns the attempt at the playhead, or nil outside a task in turns. It is also nil during a jump, and on the
// way to a stop. The attempt is read-only.
func (t *Turns) Attempt() *lecture.Attempt {
	if !t.stops.hasTurns || !t.pos.Active() || t.pos.PlaysToStop() || t.player.Seeking() {
		return nil
	}
	if at := t.player.Playhead(); at != t.read.at {
		t.read = readAttempt{at: at, attempt: t.readFromRun()}
	}
	return t.read.attempt
}

// forgetAttempt makes Attempt read the run again, although the playhead has not moved.
func (t *Turns) forgetAttempt() { t.read = readAttempt{} }

func (t *Turns) readFromRun() *lecture.Attempt {
	stop := t.pos.Current()
	if stop == NoStop || t.stops.all[stop].Turns == nil || t.stops.all[stop].Failed != "" {
		return nil
	}
	a := t.stops.all[stop].Turns.Attempt(t.player.World)
	if a != nil && !a.InTurn && a.Goal == nil && a.Replay == nil {
		a.DeadEnd = cmp.Or(t.effectsOf(a).earlierDeadEnd(a), a.DeadEnd)
	}
	return a
}

// Effects describes the finished turns of the attempt at the playhead, in the run that the picture shows.
// The playhead must be in a task in turns.
func (t *Turns) Effects() Effects {
	a := t.Attempt()
	return t.effectsOf(a).of(a)
}

// effectsOf brings the cache up to date with the attempt at the playhead, and returns it.
func (t *Turns) effectsOf(a *lecture.Attempt) *effectCache {
	onRealRaft := a.Real && !(t.showsFlaw && t.waitsAtMoment(a))
	t.effects.update(t.stops.code, a, onRealRaft)
	return &t.effects
}

// Moment returns the moment at which the rule acts on a won puzzle or on its replay on real Raft. It is nil
// for another attempt.
func (t *Turns) Moment() *lecture.Moment { return t.momentOf(t.Attempt()) }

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
		*found = foundMoment{task: a.Task, moves: moves}
		found.moment, _ = a.Task.Moment(t.stops.code, moves) // the run itself reports errors
	}
	return t.moment.moment
}

// momentOfTurn returns the time of the moment, if a is a replay on real Raft that is in the moment's turn and has not
// passed it.
func (t *Turns) momentOfTurn(a *lecture.Attempt) (at netsim.Time, ok bool) {
	if a == nil || !a.Real {
		return 0, false
	}
	m := t.momentOf(a)
	// m.Move counts from 0, and the last of a.Moves is the one whose turn runs or has just ended.
	if m == nil || m.Move != len(a.Moves)-1 || t.player.View.Now > m.At {
		return 0, false
	}
	return m.At, true
}

// AtMoment reports whether the replay on real Raft waits at its moment.
func (t *Turns) AtMoment() bool { return t.waitsAtMoment(t.Attempt()) }

func (t *Turns) waitsAtMoment(a *lecture.Attempt) bool {
	at, ok := t.momentOfTurn(a)
	if !ok || t.player.View.Now < at {
		return false
	}
	// The replay waits only after the last event of that time.
	next, pending := t.player.World.NextAt()
	return !pending || next > at
}

// ShowsRunWithoutRule reports whether the picture of the moment is that of the run without the rule.
func (t *Turns) ShowsRunWithoutRule() bool { return t.showsFlaw && t.AtMoment() }

// SwitchPicture switches between the two pictures of the moment.
func (t *Turns) SwitchPicture() { t.showsFlaw = !t.showsFlaw }

// resetPicture makes the next moment open with the picture of real Raft.
func (t *Turns) resetPicture() { t.showsFlaw = false }

// FollowUp returns the further moves that a won puzzle or its finished replay on real Raft offers, or nil.
// shown reports whether the user has asked for them, or they end the replay.
func (t *Turns) FollowUp() (run *followup.Run, shown bool) {
	if a := t.Attempt(); a != t.followUp.attempt {
		run := t.followUpOf(a)
		t.followUp = foundFollowUp{attempt: a, run: run, shown: run != nil && run.EndsReplay}
	}
	return t.followUp.run, t.followUp.shown
}

// followUpOf computes a follow-up. Each function of package followup returns nil if its consequence does not apply to
// this puzzle.
func (t *Turns) followUpOf(a *lecture.Attempt) (run *followup.Run) {
	code := t.stops.code
	switch {
	case a == nil:
	case a.BrokeRaft():
		run = followup.TwoLeaders(code, a.Task, moveNames(a))
	case a.Real && a.Over():
		run = followup.OwnTerm(code, a.Task, a.Replay, t.momentOf(a))
		// Read replaces a last move that was impossible on real Raft, so it needs a skipped move.
		if run == nil && len(a.Skipped) > 0 {
			run = followup.Read(code, a.Task, a.Replay)
		}
	}
	return run
}

// ShowFollowUp replaces the picture of a finished attempt with that of its follow-up, until the playhead moves.
func (t *Turns) ShowFollowUp() {
	run, _ := t.FollowUp()
	t.followUp.shown = run != nil
}

// ComingPuzzle returns the puzzle that the notes at the playhead introduce, or nil. It is nil in a lesson of the
// course, whose notes have other subjects too.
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

package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/lecture"
)

// In a puzzle, the user chooses moves that break a Raft which lacks one rule. Afterwards, the same moves replay on real
// Raft, with that rule. The moment is the instant at which the rule acts, so that the two runs part. The replay waits
// there, and the user can switch between the pictures of both runs.
//
// The playhead alone tells whether the replay waits, so a link to that instant opens the moment again.

// foundMoment caches the moment of some moves.
type foundMoment struct {
	task   *lecture.Task
	moves  []string
	moment *lecture.Moment // nil if they have none
}

// Moment returns the moment at which the rule acts on a won puzzle or on its replay on real Raft. It is nil
// for another attempt.
func (g *Guide) Moment() *lecture.Moment {
	a := g.Turns()
	if a == nil || (!a.Real && !a.BrokeRaft()) {
		return nil
	}
	// Both lists name the winning moves, so the win and its replay share one cached result.
	moves := a.Replay
	if !a.Real {
		moves = moveNames(a)
	}
	if found := &g.turns.found; found.task != a.Task || !slices.Equal(found.moves, moves) {
		*found = foundMoment{task: a.Task, moves: moves}
		found.moment, _ = a.Task.Moment(g.code, moves) // the run itself reports errors
	}
	return g.turns.found.moment
}

func moveNames(a *lecture.Attempt) (names []string) {
	for _, m := range a.Moves {
		names = append(names, m.Name)
	}
	return names
}

// momentOfTurn returns the time of the moment, if the replay on real Raft is in its turn and has not passed it.
func (g *Guide) momentOfTurn() (at netsim.Time, ok bool) {
	a := g.Turns()
	if a == nil || !a.Real {
		return 0, false
	}
	m := g.Moment()
	// m.Move counts from 0, and the last of a.Moves is the one whose turn runs or has just ended.
	if m == nil || m.Move != len(a.Moves)-1 || g.player.View.Now > m.At {
		return 0, false
	}
	return m.At, true
}

// AtMoment reports whether the replay on real Raft waits at its moment.
func (g *Guide) AtMoment() bool {
	at, ok := g.momentOfTurn()
	if !ok || g.player.View.Now < at {
		return false
	}
	// The replay waits only after the last event of that time.
	next, pending := g.player.World.NextAt()
	return !pending || next > at
}

// ShowsRunWithoutRule reports whether the picture of the moment is that of the run without the rule.
func (g *Guide) ShowsRunWithoutRule() bool { return g.turns.showsFlaw && g.AtMoment() }

// SwitchPicture switches between the two pictures of the moment.
func (g *Guide) SwitchPicture() { g.turns.showsFlaw = !g.turns.showsFlaw }

// leaveMoment lets the replay go on, by advancing one nanosecond past the moment.
func (g *Guide) leaveMoment() {
	g.turns.showsFlaw = false
	g.advanceTurn(g.player.View.Now + 1)
}

// Package guide leads the user through the stops of a scenario: its notes, questions and tasks.
//
// The current stop follows from the run at the playhead, not from the buttons that were pressed, so
// every way through time shows the right text. A [Guide] drives the player to the stops, hides the
// events after an open question, and writes the caption. It draws nothing.
//
// A stop is identified by its index in [Guide.Stops]. A future is a branch of the run: a scenario may have several, and an
// action of the user starts another one. In a task in turns, the user chooses one move after another from a list.
package guide

import (
	"slices"
	"sort"
	"time"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// NoStop stands for no stop, such as the one before the first.
const NoStop = -1

// Setting has the facts about the interface on which the behaviour of a guide depends.
type Setting struct {
	File   *scenarios.Scenario // its comments have the summary and the hints; never nil
	Name   string              // the name of the run
	Listed bool                // the library of scenarios offers the file, which need not be a built-in one
	// BuiltIn means that the file is one of raftarium's own, and runs with its own settings.
	BuiltIn bool
	// Presenting is the mode for a lecture hall. An embedded presentation is a part of another page.
	Presenting, Embedded bool
	// ActedInVain means that the user has just acted, and that nothing has changed.
	ActedInVain bool
}

// Owner is the part of the interface that depends on the stops. The guide calls it at once.
type Owner interface {
	// Setting returns the present setting.
	Setting() Setting
	// Sentence returns the sentence of free play for the playhead.
	Sentence() string
	// Retell returns a note in the words of free play, without a prediction.
	Retell(n *cluster.Note) string
	// Reached reports that the run has paused at a stop.
	Reached()
	// Answered reports that the user has answered or skipped the open question.
	Answered()
	// Hinted reports that the caption has one more hint.
	Hinted()
	// Moved reports that the attempt at a task in turns has changed, or the error of a move.
	Moved(err error)
	// LimitChanged reports that another part of the run is now hidden.
	LimitChanged()
}

// Guide has the stops of one run, and the user's way through them.
type Guide struct {
	player *playback.Player
	owner  Owner
	code   cluster.Code
	tour
}

// tour is a sequence of stops with the user's answers. A demonstration, which shows why the answer to an exam question
// is right, replaces the scenario's tour for a while.
//
// The stops are sorted by future, and within a future by time. firstIn relies on that order.
type tour struct {
	outline *lecture.Outline // finds the stops by running the scenario; nil if there are none to find
	stops   []lecture.Stop
	index   map[lecture.Key][]int // the positions in stops by key; several futures may have equal stops
	futures []*travel.Future      // by lecture.Stop.Future

	asks     bool // the scenario has a question
	staged   bool // it has a line "hide" or "press": see staging.go
	hasTurns bool // it has a task in turns
	left     bool // the user has left the stops, and the run plays as in free play

	demo     *Demo // nil unless the stops demonstrate an answer
	previous *tour // the tour that the demonstration has replaced, or nil

	answers       map[int]int // the choice for a question, or unanswered, by stop; call updateLimit after a change
	openQuestion  int         // the first question that is not in answers, or NoStop
	choicesListed bool        // a presentation shows the choices of the open question
	hints         int         // the number of hints that are shown
	attempt       leftAttempt // the work on a task that a presenter has left and can return to
	turns         turnState

	destination int           // the stop to which the run plays, or NoStop
	pace        time.Duration // the least virtual time of a tick on the way there
	showing     showTime
}

func emptyTour() tour {
	return tour{index: map[lecture.Key][]int{}, answers: map[int]int{}, openQuestion: NoStop, destination: NoStop}
}

// New returns a guide without stops.
func New(player *playback.Player, owner Owner) *Guide {
	return &Guide{player: player, owner: owner, tour: emptyTour()}
}

// eventsAtOnce is the number of events that the search for stops computes when a scenario opens.
// Later ticks do the rest.
const eventsAtOnce = 30_000

// Begin starts the search for the stops of the run that the player has just loaded.
func (g *Guide) Begin(code cluster.Code) {
	hasStops, asks := lecture.Has(g.player.Base)
	if !hasStops {
		return
	}

	g.outline = lecture.NewOutline(code, g.player.Base)
	g.outline.Memory = travel.Memory()
	g.futures = g.player.Travel.Futures()
	g.code = code
	g.asks = asks
	if asks { // the timeline must not show an answer in the meantime
		g.FindStops(playback.MaxEvents)
	} else {
		g.FindStops(eventsAtOnce)
	}
}

// FindStops continues the search for stops by a number of events, and reports whether it found any.
func (g *Guide) FindStops(events int) bool {
	if !g.FindingStops() {
		return false
	}
	g.outline.Work(events)
	known := len(g.stops)
	g.stops = g.outline.Stops
	for i := known; i < len(g.stops); i++ {
		key := lecture.KeyOf(g.stops[i].Stop)
		g.index[key] = append(g.index[key], i)
		g.staged = g.staged || dependsOnStaging(g.stops[i])
		g.hasTurns = g.hasTurns || g.stops[i].Turns != nil
		g.turns.at = playback.Playhead{} // the cached attempt may belong to this new stop
	}
	g.updateLimit()
	return len(g.stops) > known
}

// FindingStops reports whether [Guide.FindStops] has work left.
func (g *Guide) FindingStops() bool { return g.outline != nil && !g.outline.Done() }

// ForgetFuture ends the tour if it needs a future that was deleted.
func (g *Guide) ForgetFuture(f *travel.Future) {
	for g.EndDemo() { // a demonstration may lead back to the deleted future
	}
	// The first future belongs to the scenario even if it has no stop of its own.
	if g.firstIn(f) != NoStop || slices.Index(g.futures, f) == 0 {
		g.tour = emptyTour()
	}
}

// Stops returns the stops that are known so far. The caller must not change them.
func (g *Guide) Stops() []lecture.Stop { return g.stops }

// Future returns the future of a stop.
func (g *Guide) Future(stop int) *travel.Future { return g.futures[g.stops[stop].Future] }

func (g *Guide) instantOf(stop int) travel.Moment {
	return travel.Moment{Events: g.stops[stop].Event, At: g.stops[stop].At}
}

// firstIn returns the first stop that a future has of its own, after its fork, or NoStop.
func (g *Guide) firstIn(f *travel.Future) int {
	k := slices.Index(g.futures, f)
	i := sort.Search(len(g.stops), func(i int) bool { return g.stops[i].Future >= k })
	if i == len(g.stops) || g.stops[i].Future != k {
		return NoStop
	}
	return i
}

// Active reports whether the scenario has stops, and the user has not left them.
// The stops then supply the caption. PausesAtStops and InLesson each imply Active.
func (g *Guide) Active() bool { return len(g.stops) > 0 && !g.left }

// Left reports whether the scenario has stops, and the user has left them.
func (g *Guide) Left() bool { return len(g.stops) > 0 && g.left }

// PausesAtStops reports whether the run pauses at each stop. A plain file with notes plays through them.
func (g *Guide) PausesAtStops() bool {
	if !g.Active() {
		return false
	}
	s := g.owner.Setting()
	return s.Listed || s.File.Lesson() || s.Presenting || g.asks || g.staged || g.hasTurns || g.demo != nil
}

// InLesson reports whether the user follows a lesson of the course, or a scenario with a task in turns. Unlike
// PausesAtStops, it is false for other files of the library, and during a demonstration.
func (g *Guide) InLesson() bool {
	return g.Active() && g.demo == nil && (g.hasTurns || g.owner.Setting().File.Lesson())
}

// InUnscriptedFuture reports whether the current future is one that no stop describes, because the user has acted.
func (g *Guide) InUnscriptedFuture() bool {
	f := g.player.Travel.Current()
	return g.Active() && f != g.futures[0] && g.firstIn(f) == NoStop
}

// ExplainsViolations reports whether the stops, and not an alarm, report violations.
// In a task, a violation may be the goal. Elsewhere, the stops can explain one only in a future that they describe.
func (g *Guide) ExplainsViolations() bool {
	if _, inTask := g.Task(); inTask {
		return true
	}
	follows := g.Active() && !g.InUnscriptedFuture()
	return follows && (g.InLesson() || g.owner.Setting().Presenting || g.PlaysToStop())
}

// HasTurns reports whether the scenario has a task in turns.
func (g *Guide) HasTurns() bool { return g.hasTurns }

package guide

import (
	"slices"
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// NoStop stands for no stop, such as the one before the first.
const NoStop = -1

// StopList has the stops of a scenario or of a demonstration. It knows nothing of the playhead or the user.
//
// Only a run of the scenario tells when its stops happen, so the list grows while that search goes on. A stop keeps its
// index.
type StopList struct {
	all     []lecture.Stop        // sorted by future, and within a future by time; firstIn relies on that order
	index   map[lecture.Key][]int // the positions in all by key; several futures may have equal stops
	futures []*travel.Future      // by lecture.Stop.Future

	outline *lecture.Outline // finds the stops by running the scenario; nil if there are none to find
	code    cluster.Code     // on which the scenario runs

	asks     bool // the scenario has a question, which the search may not have found yet
	staged   bool // a known stop depends on a line "hide" or "press": see Staging
	hasTurns bool // a known stop is a task in turns
}

// demoStops returns the list of a demonstration, whose stops are all in one future.
func demoStops(stops []cluster.Stop, f *travel.Future) *StopList {
	l := &StopList{index: map[lecture.Key][]int{}, futures: []*travel.Future{f}}
	for i, stop := range stops {
		l.all = append(l.all, lecture.Stop{Stop: stop})
		l.index[lecture.KeyOf(stop)] = []int{i}
	}
	return l
}

// beginSearch prepares the search for the stops of a run, and reports whether its scenario has any.
func (l *StopList) beginSearch(code cluster.Code, run *playback.Run) bool {
	hasStops, asks := lecture.Has(run.Base)
	if !hasStops {
		return false
	}
	l.outline = lecture.NewOutline(code, run.Base)
	l.outline.Memory = travel.Memory()
	l.index = map[lecture.Key][]int{}
	l.futures = run.Travel.Futures()
	l.code = code
	l.asks = asks
	return true
}

// search continues the search by a number of events, and reports whether it found any stop.
func (l *StopList) search(events int) bool {
	l.outline.Work(events)
	known := len(l.all)
	l.all = l.outline.Stops
	for i := known; i < len(l.all); i++ {
		stop := &l.all[i]
		key := lecture.KeyOf(stop.Stop)
		l.index[key] = append(l.index[key], i)
		l.staged = l.staged || stop.Hidden != 0 || stop.Cue != nil
		l.hasTurns = l.hasTurns || stop.Turns != nil
	}
	return len(l.all) > known
}

// FindingStops reports whether [Guide.FindStops] has work left.
func (l *StopList) FindingStops() bool { return l.outline != nil && !l.outline.Done() }

// Stops returns the stops that are known so far. The caller must not change them.
func (l *StopList) Stops() []lecture.Stop { return l.all }

// Asks reports whether the scenario has a question.
func (l *StopList) Asks() bool { return l.asks }

// HasTurns reports whether the scenario has a task in turns.
func (l *StopList) HasTurns() bool { return l.hasTurns }

// Future returns the future of a stop.
func (l *StopList) Future(stop int) *travel.Future { return l.futures[l.all[stop].Future] }

func (l *StopList) instantOf(stop int) travel.Moment {
	return travel.Moment{Events: l.all[stop].Event, At: l.all[stop].At}
}

func (l *StopList) playheadAt(stop int) playback.Playhead {
	return playback.Playhead{Future: l.Future(stop), At: l.instantOf(stop)}
}

// last returns the last known stop, or NoStop.
func (l *StopList) last() int { return len(l.all) - 1 }

// firstIn returns the first stop that a future has of its own, after its fork, or NoStop.
func (l *StopList) firstIn(f *travel.Future) int {
	k := slices.Index(l.futures, f)
	i := sort.Search(len(l.all), func(i int) bool { return l.all[i].Future >= k })
	if i == len(l.all) || l.all[i].Future != k {
		return NoStop
	}
	return i
}

// isScripted reports whether the stops describe a future. The first future belongs to the scenario even if it has no
// stop of its own.
func (l *StopList) isScripted(f *travel.Future) bool {
	return slices.Index(l.futures, f) == 0 || l.firstIn(f) != NoStop
}

// find returns the stop that a run in future f has passed as s, or NoStop. A key has the event, the time and the text of
// a stop, so several futures may have one with the same key. The one in f, or else in its nearest ancestor, wins.
func (l *StopList) find(s cluster.Stop, f *travel.Future) int {
	equal := l.index[lecture.KeyOf(s)]
	if equal == nil {
		return NoStop
	}
	for ; f != nil; f = f.Parent() {
		for _, stop := range equal {
			if l.Future(stop) == f {
				return stop
			}
		}
	}
	return equal[0]
}

// question returns the question of a stop, or nil. A run that contradicts the answer has none, and neither has a
// negative stop.
func (l *StopList) question(stop int) *script.Ask {
	if stop < 0 || l.all[stop].Failed != "" {
		return nil
	}
	return l.all[stop].Ask
}

// hasResultNote reports whether the stop after a question is a plain note, which shows the result. Otherwise the reply
// to the user's answer comes at once.
func (l *StopList) hasResultNote(stop int) bool {
	return stop < l.last() && l.all[stop+1].Ask == nil && !l.all[stop+1].Task
}

// WithoutAttempts returns the scenario of the run without the futures that the user has added, at its start.
func (l *StopList) WithoutAttempts(sc script.Scenario) *script.Scenario {
	// The stops are sorted by future, so the last stop is in the last future of the scenario itself.
	sc.Futures = sc.Branches()[:l.all[l.last()].Future+1]
	sc.Current = 0
	sc.Steps = sc.Futures[0].Steps
	if len(sc.Futures) == 1 {
		sc.Futures = nil // a single future needs only Steps
	}
	return &sc
}

package guide

import (
	"slices"
	"sort"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// NoStop is the index for no stop, or for the position before the first.
const NoStop = -1

// StopList holds the stops of a scenario or demonstration, independent of the playhead and the user.
//
// Finding out when the stops occur requires running the scenario, so the list grows as that search proceeds. Indexes
// are stable.
type StopList struct {
	all     []lecture.Stop        // sorted by future, then time; firstIn relies on this
	index   map[lecture.Key][]int // indexes into all; stops in different futures can share a key
	futures []*travel.Future      // indexed by lecture.Stop.Future

	outline *lecture.Outline // finds the stops by running the scenario; nil if there are none to find
	code    cluster.Code     // the implementation that the scenario runs on

	asks     bool // the scenario has a question, which the search may not have found yet
	staged   bool // a known stop uses "hide" or "press"; see Staging
	hasTurns bool // a known stop is a turn-based task
}

// demoStops returns the list for a demonstration, whose stops are all in f.
func demoStops(stops []cluster.Stop, f *travel.Future) *StopList {
	l := &StopList{index: map[lecture.Key][]int{}, futures: []*travel.Future{f}}
	for i, stop := range stops {
		l.all = append(l.all, lecture.Stop{Stop: stop})
		l.index[lecture.KeyOf(stop)] = []int{i}
	}
	return l
}

// beginSearch prepares to search run for stops, and reports whether its scenario has any.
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

// search runs up to the given number of additional events, and reports whether it found any new stops.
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

// Stops returns the stops found so far. The caller must not modify them.
func (l *StopList) Stops() []lecture.Stop { return l.all }

// Asks reports whether the scenario has a question.
func (l *StopList) Asks() bool { return l.asks }

// HasTurns reports whether the scenario has a turn-based task.
func (l *StopList) HasTurns() bool { return l.hasTurns }

// Future returns the future that stop belongs to.
func (l *StopList) Future(stop int) *travel.Future { return l.futures[l.all[stop].Future] }

func (l *StopList) positionOf(stop int) travel.Moment {
	return travel.Moment{Events: l.all[stop].Event, At: l.all[stop].At}
}

func (l *StopList) playheadAt(stop int) playback.Playhead {
	return playback.Playhead{Future: l.Future(stop), At: l.positionOf(stop)}
}

// last returns the last known stop, or NoStop.
func (l *StopList) last() int { return len(l.all) - 1 }

// firstIn returns the first stop after f's fork that belongs to f itself, or NoStop.
func (l *StopList) firstIn(f *travel.Future) int {
	k := slices.Index(l.futures, f)
	i := sort.Search(len(l.all), func(i int) bool { return l.all[i].Future >= k })
	if i == len(l.all) || l.all[i].Future != k {
		return NoStop
	}
	return i
}

// isScripted reports whether the stops describe f. The first future belongs to the scenario even if it has no stop of
// its own.
func (l *StopList) isScripted(f *travel.Future) bool {
	return slices.Index(l.futures, f) == 0 || l.firstIn(f) != NoStop
}

// find returns the index of s, a stop that the run passed in future f, or NoStop. Stops are matched by event, time and
// text, so several futures may have a match. The one in f or its nearest ancestor wins.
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

// question returns stop's question, or nil. It also returns nil if stop is negative, or if the run contradicts the
// expected answer.
func (l *StopList) question(stop int) *script.Ask {
	if stop < 0 || l.all[stop].Failed != "" {
		return nil
	}
	return l.all[stop].Ask
}

// hasResultNote reports whether the question at stop is followed by a plain note, which shows the result. If not, the
// user gets feedback immediately.
func (l *StopList) hasResultNote(stop int) bool {
	return stop < l.last() && l.all[stop+1].Ask == nil && !l.all[stop+1].Task
}

// WithoutAttempts returns sc with the user's futures removed and its first future selected.
func (l *StopList) WithoutAttempts(sc script.Scenario) *script.Scenario {
	// The stops are sorted by future, so the last stop is in the last scripted future. After a reload, it can also
	// be a note that the user added, in a future that sc lacks.
	futures := sc.Branches()
	sc.Futures = futures[:min(l.all[l.last()].Future+1, len(futures))]
	sc.Current = 0
	sc.Steps = sc.Futures[0].Steps
	if len(sc.Futures) == 1 {
		sc.Futures = nil // a single future needs only Steps
	}
	return &sc
}

// firstQuestion returns the first stop that asks a question, or NoStop.
func (l *StopList) firstQuestion() int {
	return slices.IndexFunc(l.all, func(stop lecture.Stop) bool { return stop.Ask != nil })
}

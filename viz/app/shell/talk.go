package shell

import (
	"slices"
	"sort"
	"time"

	"raftarium/docs/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
)

// talk has the stops of the open scenario. The current stop follows from the run at the playhead,
// not from the buttons that were pressed, so every way through time shows the right text.
type talk struct {
	outline *lecture.Outline // nil if the scenario has no stops
	stops   []lecture.Stop
	index   map[lecture.Key][]int // futures may have equal stops
	futures []*travel.Future      // of the scenario, by lecture.Stop.Future
	asks    bool                  // the scenario has a question
	closed  bool                  // the user has left the stops
	demo    *demo                 // nil unless the stops demonstrate an answer

	answers map[int]int // the choice for a question, or unanswered, by stop
	open    int         // the first question that is not in answers, or noStop
	listed  bool        // a presentation shows the choices of the open question
	hints   int         // the number of hints that are shown

	bound int           // the stop to which the run plays, or noStop
	pace  time.Duration // the least virtual time of a tick on this way
}

// origin is the file from which a run was opened.
type origin struct {
	file     scenarios.Scenario
	listed   bool // the library has it
	modified bool // the run has other settings or steps
}

const (
	noStop     = -1
	unanswered = -1 // a question was passed without a choice
)

// outlineAtOnce is the number of events that the search for stops computes when a scenario opens.
// Later ticks do the rest.
const outlineAtOnce = 30_000

// beginTalk finds the stops of the run that was just opened.
func (m *model) beginTalk() {
	m.talk = talk{open: noStop, bound: noStop}
	stops, asks := lecture.Has(m.base)
	if !stops {
		return
	}
	t := &m.talk
	t.outline, t.futures, t.asks = lecture.NewOutline(m.code, m.base), m.travel.Futures(), asks
	t.outline.Memory = travel.Memory()
	t.index, t.answers = map[lecture.Key][]int{}, map[int]int{}
	if asks { // the timeline must not show an answer in the meantime
		m.findStops(mostEvents)
	} else {
		m.findStops(outlineAtOnce)
	}
}

// findStops continues the search for stops, and reports whether it found any.
func (m *model) findStops(events int) bool {
	t := &m.talk
	if t.outline == nil || t.outline.Done() {
		return false
	}
	t.outline.Work(events)
	known := len(t.stops)
	t.stops = t.outline.Stops
	for i := known; i < len(t.stops); i++ {
		key := lecture.KeyOf(t.stops[i].Stop)
		t.index[key] = append(t.index[key], i)
	}
	m.conceal()
	return len(t.stops) > known
}

// on reports whether the interface follows the stops.
func (t *talk) on() bool { return len(t.stops) > 0 && !t.closed }

// moment returns the instant of a stop.
func (t *talk) moment(stop int) travel.Moment {
	return travel.Moment{Events: t.stops[stop].Event, At: t.stops[stop].At}
}

// future returns the future of a stop.
func (t *talk) future(stop int) *travel.Future { return t.futures[t.stops[stop].Future] }

// question returns the question of a stop, or nil. A run that contradicts the answer has none.
func (t *talk) question(stop int) *script.Ask {
	if stop < 0 || t.stops[stop].Failed != "" {
		return nil
	}
	return t.stops[stop].Ask
}

// firstIn returns the first stop after the fork of a future, or noStop.
func (t *talk) firstIn(f *travel.Future) int {
	k := slices.Index(t.futures, f)
	i := sort.Search(len(t.stops), func(i int) bool { return t.stops[i].Future >= k })
	if i == len(t.stops) || t.stops[i].Future != k {
		return noStop
	}
	return i
}

// guided reports whether the run pauses at each stop. A plain file with notes plays through them.
func (m *model) guided() bool {
	return m.talk.on() && (m.origin.listed || m.origin.file.Lesson() || m.talk.asks || m.presenting || m.talk.demo != nil)
}

// inLesson reports whether the open scenario is a lesson that the user follows.
func (m *model) inLesson() bool { return m.talk.on() && m.talk.demo == nil && m.origin.file.Lesson() }

// currentStop returns the last stop of the scenario up to the playhead, or noStop. later has the notes
// after it that only this future has.
func (r *run) currentStop() (at int, later []cluster.Stop) {
	passed := r.world.Stops()
	for n, s := range slices.Backward(passed) {
		if equal := r.talk.index[lecture.KeyOf(s)]; equal != nil {
			return r.talk.nearest(equal, r.travel.Current()), passed[n+1:]
		}
	}
	return noStop, passed
}

// nearest returns, of equal stops, the one in a future or in its nearest ancestor.
func (t *talk) nearest(equal []int, f *travel.Future) int {
	for ; f != nil; f = f.Parent() {
		for _, stop := range equal {
			if t.future(stop) == f {
				return stop
			}
		}
	}
	return equal[0]
}

// atStop reports whether the playhead rests at a stop.
func (r *run) atStop(stop int) bool {
	return stop != noStop && r.travel.Now() == r.talk.moment(stop)
}

// strayed reports whether the current future is one that the stops do not describe.
func (r *run) strayed() bool {
	f := r.travel.Current()
	return r.talk.on() && f != r.talk.futures[0] && r.talk.firstIn(f) == noStop
}

// following returns the stop after the playhead, or noStop.
func (r *run) following() int {
	at, _ := r.currentStop()
	f := r.travel.Current()
	if first := r.talk.firstIn(f); first > at && f.Parent() != nil && r.talk.moment(at+1).Events > f.Fork().Events {
		return first
	}
	if at+1 == len(r.talk.stops) {
		return noStop
	}
	return at + 1
}

// task reports whether the playhead is in a task. praise is the text of the "when" that the student
// has triggered, or "".
func (r *run) task() (praise string, ok bool) {
	if !r.talk.on() {
		return "", false
	}
	at, later := r.currentStop()
	if at == noStop || !r.talk.stops[at].Task || r.talk.stops[at].Failed != "" {
		return "", false
	}
	if i := slices.IndexFunc(later, func(s cluster.Stop) bool { return s.Triggered }); i >= 0 && !r.switchedRule(r.talk.stops[at].Event, later[i].Event) {
		praise = later[i].Text
	}
	return praise, true
}

// keepStops makes the next action start a future if it could move or trigger a stop of this one.
func (r *run) keepStops() {
	if r.talk.firstIn(r.travel.Current()) != noStop && len(r.world.Waiting()) > 0 {
		r.travel.Extend(r.view.Now + 1)
	}
}

// explainsViolations reports whether the stops, and not an alarm, report violations.
func (m *model) explainsViolations() bool {
	_, task := m.task()
	return task || m.talk.on() && !m.strayed() && (m.inLesson() || m.presenting || m.talk.bound != noStop)
}

// whatIf reports whether an action ends the script of a lecture. Its later faults would look like
// effects of the action. A switched rule keeps the script, which shows the purpose of the rule.
func (m *model) whatIf(a script.Action) bool {
	_, task := m.task()
	keeps := switchesRule(a) || script.Commentary(script.Final(a))
	return (m.inLesson() || m.talk.on() && (m.presenting || m.talk.demo != nil)) && !task && !keeps && !m.strayed()
}

// hintDue reports whether an open task has a hint that is not shown yet.
func (m *model) hintDue() bool {
	praise, task := m.task()
	return task && praise == "" && m.talk.hints < len(m.origin.file.Hints())
}

// switchedRule reports whether the user has switched a rule between two events. The praise of a
// task may then be false.
func (r *run) switchedRule(from, to netsim.EventID) bool {
	for _, st := range r.world.Performed() {
		if st.Event >= from && st.Event < to && switchesRule(st.Action) {
			return r.strayed()
		}
	}
	return false
}

func switchesRule(a script.Action) bool {
	verb := script.Final(a).Verb()
	return verb == "without" || verb == "with"
}

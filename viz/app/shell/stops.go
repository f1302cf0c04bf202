package shell

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
)

// toStop jumps to a stop. A question there is open again.
type toStop int

func (i toStop) apply(m *model) {
	t, stop := &m.talk, int(i)
	t.closed, t.listed = false, false
	delete(t.answers, stop)
	m.passQuestions(func(k int) bool { return k < stop })
	m.jump(func() {
		m.travel.Switch(t.future(stop))
		m.travel.SeekMoment(t.moment(stop))
	}, seeking{arrived: m.reachedStop})
}

// reachedStop pauses the run at a stop, and saves the progress.
func (m *model) reachedStop() {
	m.playing, m.talk.bound, m.band.top = false, noStop, 0
	m.saveProgress()
}

// longestWay is the maximum time in which the run plays to the next stop, in ticks.
const longestWay = 5 * TicksPerSecond

// playTo plays the run to a stop. For a stop in another future, it first goes back to the fork.
func (m *model) playTo(stop int) {
	t := &m.talk
	play := func() {
		m.playing, m.alarm, m.frozen, t.listed = true, false, 0, false
		t.bound, t.pace = stop, t.stops[stop].At.Sub(m.view.Now)/longestWay
	}
	delete(t.answers, stop)
	m.conceal()
	from := m.travel.Now()
	if f := t.future(stop); f != m.travel.Current() {
		if fork := m.travel.Parting(f, m.travel.Current()); fork.Before(from) {
			from = fork
		}
		m.jump(func() { m.travel.Switch(f); m.travel.SeekMoment(from) }, seeking{arrived: play})
		return
	}
	m.halt()
	play()
}

// passStops lets a time pass in a run with stops, and reports whether it did so. It pauses at the
// next stop, and when a task is complete.
func (m *model) passStops(d time.Duration) bool {
	t, stop := &m.talk, m.talk.bound
	if praise, ok := m.task(); ok && praise == "" && stop == noStop {
		m.passTask(m.view.Now.Add(d))
		return true
	}
	if stop != noStop {
		d = max(d, t.pace)
	} else if !m.guided() || m.strayed() {
		return false
	} else if stop = m.following(); stop == noStop || t.stops[stop].Event <= m.view.Events || !m.leadsTo(stop) {
		return false
	}
	to := t.moment(stop)
	m.travel.AdvanceTo(travel.Moment{Events: to.Events, At: min(to.At, m.view.Now.Add(d))}, m.budget)
	if m.refresh(); m.view.Events >= to.Events {
		m.reachedStop()
	}
	return true
}

// leadsTo reports whether the current future has a stop.
func (r *run) leadsTo(stop int) bool {
	f := r.talk.future(stop)
	return f == r.travel.Current() || r.talk.stops[stop].Event <= r.travel.Parting(f, r.travel.Current()).Events
}

// passTask lets time pass in a task, and pauses at the event that completes it.
func (m *model) passTask(to netsim.Time) {
	known := len(m.world.Stops())
	m.passTo(to, m.budget)
	if praise, _ := m.task(); praise != "" {
		event := m.world.Stops()[known].Event
		m.jump(func() { m.travel.SeekEvent(event) }, seeking{arrived: m.reachedStop})
	}
}

// nextStop plays to the next stop. On the way there, it skips the rest of the way.
type nextStop struct{}

func (nextStop) apply(m *model) {
	t := &m.talk
	at, _ := m.currentStop()
	praise, task := m.task()
	switch next := m.following(); {
	case m.seek != nil:
	case t.bound != noStop:
		toStop(t.bound).apply(m)
	case m.strayed() && (!task || m.presenting && praise == ""):
		toStop(max(at, 0)).apply(m)
	case m.asking() && !m.presenting:
		m.say(chooseFirst, false)
	case m.asking() && !m.choicesShown():
		t.listed = true
	case m.asking():
		predict(unanswered).apply(m)
	case m.presenting && m.hintDue():
		showHint{}.apply(m)
	case next != noStop:
		m.playTo(next)
	case t.demo != nil:
		t.demo.last.Intent.apply(m)
	case m.neighbour(1) != nil:
		openListed{Scenario: m.neighbour(1)}.apply(m)
	default:
		m.say("This is the last stop.", false)
	}
}

// previousStop goes to the stop before the playhead.
type previousStop struct{}

func (previousStop) apply(m *model) {
	at, _ := m.currentStop()
	switch {
	case m.seek != nil:
		return
	case m.talk.bound != noStop:
		at = m.talk.bound - 1
	case m.atStop(at) && !m.strayed():
		at--
	}
	if before := m.neighbour(-1); at < 0 && m.presenting && before != nil {
		openListed{before, lastStep}.apply(m)
		return
	}
	toStop(max(at, 0)).apply(m)
}

// pageKey returns the function for PageDown (forward) or PageUp.
func pageKey(forward bool) func(*model) intent {
	return func(m *model) intent {
		praise, task := m.task()
		switch {
		case forward && task && praise == "" && !m.presenting && m.talk.bound == noStop: // a second press must not skip it
			return Say{"This is a task. Solve it, or press Skip."}
		case m.talk.on() && forward:
			return nextStop{}
		case m.talk.on():
			return previousStop{}
		case m.presenting:
			return toNotable{forward}
		case forward:
			return scrollLogs{By: 8}
		}
		return scrollLogs{By: -8}
	}
}

// leaveStops closes the card of the stops. The run stays, and shows all its events.
type leaveStops struct{}

func (leaveStops) apply(m *model) {
	if m.restoreTalk() {
		return
	}
	m.talk.closed, m.talk.bound = true, noStop
	m.conceal()
}

// resumeStops opens the card of the stops again. The playhead stays.
type resumeStops struct{}

func (resumeStops) apply(m *model) {
	if at, _ := m.currentStop(); m.talk.closed {
		m.talk.closed = false
		m.passQuestions(func(i int) bool { return i < at || i == at && !m.atStop(at) })
		m.passQuestionsTo(m.travel.Current(), m.view.Now, m.view.Events)
	}
}

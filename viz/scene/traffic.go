package scene

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
)

// traffic has the counters of a run at some instants. They show a range that has too many events to
// replay.
type traffic struct {
	samples []sample // read-only up to their length: copies of a Timeline share them
	clients int      // the highest ID of a client
}

// sample has the counters at an instant.
type sample struct {
	at                     netsim.Time
	events, messages, lost uint64
	done                   []uint32 // completed operations, by the ID of the client minus 1
}

// Samples are at least sampleTime or sampleEvents apart. A run has at most mostSamples.
const (
	sampleTime   = netsim.Time(100 * time.Millisecond)
	sampleEvents = 512
	mostSamples  = 4096
)

func (t *traffic) observe(v *cluster.View) {
	t.clients = max(t.clients, v.Active)
	var last sample
	if n := len(t.samples); n > 0 {
		if last = t.samples[n-1]; v.Now-last.at < sampleTime && uint64(v.Events)-last.events < sampleEvents {
			return
		}
	}
	s := sample{v.Now, uint64(v.Events), v.Stats.Messages, v.Stats.Lost, make([]uint32, t.clients)}
	copy(s.done, last.done)
	for i := range v.Clients {
		if c := &v.Clients[i]; c.ID > 0 && uint64(c.ID) <= uint64(t.clients) {
			s.done[c.ID-1] = uint32(c.Completed)
		}
	}
	if t.samples = append(t.samples, s); len(t.samples) > mostSamples {
		t.samples = thin(slices.Clone(t.samples), v.Now, func(s *sample) netsim.Time { return s.at })
	}
}

// count returns the number of samples up to a time.
func (t *traffic) count(at netsim.Time) int {
	return sort.Search(len(t.samples), func(i int) bool { return t.samples[i].at > at })
}

// until returns a copy that ends at a time.
func (t *traffic) until(at netsim.Time) traffic {
	c := traffic{samples: slices.Clip(t.samples[:t.count(at)])}
	if n := len(c.samples); n > 0 {
		c.clients = len(c.samples[n-1].done)
	}
	return c
}

// eventsAt estimates the number of events up to a time.
func (t *Timeline) eventsAt(at netsim.Time) int {
	n, list := t.traffic.count(at), t.traffic.samples
	if n == 0 {
		return 0
	}
	a, b := list[n-1], sample{at: t.observed, events: uint64(t.events)}
	if n < len(list) {
		b = list[n]
	}
	return int(a.events) + int((float64(b.events)-float64(a.events))*min(float64(at-a.at)/float64(max(b.at-a.at, 1)), 1))
}

// eventsIn estimates the number of events in a window.
func (t *Timeline) eventsIn(w Window) int { return t.eventsAt(w.To) - t.eventsAt(w.From) }

// Replayable reports whether a window has so few events that the space-time view shows single ones.
func (t *Timeline) Replayable(w Window) bool { return t.eventsIn(w) <= chart.MostEvents*2/3 }

// Legible returns a window around the present of a view in which single messages can be told apart.
// width is that of the view, in points at scale 1.
func (t *Timeline) Legible(v *cluster.View, width float32) Window {
	return t.legibleAround(v, v.Now, width)
}

// Opening returns the first window of the space-time view. It is that of Legible, unless the last
// election or commit is before it: then it shows that event, and not only heartbeats.
func (t *Timeline) Opening(v *cluster.View, width float32) Window {
	present := t.Legible(v, width)
	last := t.LastChange(v.Now)
	for i := range v.Clients {
		if v.Clients[i].Busy { // its operation is the news
			return present
		}
	}
	if last == 0 || last >= present.From+present.Length()/4 {
		return present
	}
	const widest = 400 // more width magnifies the event, and adds no heartbeats
	return t.legibleAround(v, last, min(width, widest))
}

// LastChange returns the time of the last change of a role or a term, or of the last commit, up to now.
// It is 0 if there is none.
func (t *Timeline) LastChange(now netsim.Time) (last netsim.Time) {
	for _, lane := range t.lanes {
		for _, s := range lane.spans {
			if s.from <= now {
				last = max(last, s.from)
			}
		}
	}
	for _, c := range t.commits {
		if c.at <= now {
			last = max(last, c.at)
		}
	}
	return last
}

func (t *Timeline) legibleAround(v *cluster.View, at netsim.Time, width float32) Window {
	const pointsPerLatency, pointsPerEvent = 26, 3
	length := max(netsim.Time(float64(v.Network.Latency.Max)*float64(width)/pointsPerLatency), 50*shortestWindow)
	const fewEvents = 24
	for length < netsim.Time(time.Second/2) && t.eventsIn(Window{at - length/2, at + length/2}) < fewEvents {
		length *= 2
	}
	for {
		w := Window{at - length*3/5, at + length*2/5}.Within(t.observed)
		if length = length * 3 / 4; float32(t.eventsIn(w)) <= width/pointsPerEvent || length < 20*shortestWindow {
			return w
		}
	}
}

// ChainWindow returns a window for the story of a violation. It has the last causes and, if they are
// near enough, the contradicted event and the effects of a missing rule.
func (t *Timeline) ChainWindow(lines []story.Line) Window {
	const nearest = 8
	end := lines[len(lines)-1].At
	w := Around(end, end)
	for i, l := range slices.Backward(lines) {
		if wider := Around(l.At, end); t.Replayable(wider) && (i >= len(lines)-nearest && l.Event > 1 || l.Kind == story.Departed || l.Contradicted) {
			w = wider
		}
	}
	return w
}

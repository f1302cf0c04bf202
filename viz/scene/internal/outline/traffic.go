package outline

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// A long stretch of a run has too many events to replay just to draw it. Instead, the Timeline samples the run's
// counters, which the space-time view uses to estimate event counts and draw message histograms.

// traffic holds a run's samples in chronological order.
type traffic struct {
	samples []Sample // shared between Timeline copies, so never modify existing elements
	clients int      // the highest client ID
}

// Sample holds a run's cumulative counters at one time.
type Sample struct {
	At                     netsim.Time
	Events, Messages, Lost uint64
	Done                   []uint32 // completed operations, indexed by client ID minus 1
}

// Samples are at least minSampleInterval or minSampleEvents apart. A run has at most maxSamples.
const (
	minSampleInterval = netsim.Time(100 * time.Millisecond)
	minSampleEvents   = 512
	maxSamples        = 4096
)

// observe samples v, unless it's close to the last sample in both time and event count.
func (t *traffic) observe(v *cluster.View) {
	t.clients = max(t.clients, v.Active)
	var last Sample
	if n := len(t.samples); n > 0 {
		last = t.samples[n-1]
		if v.Now-last.At < minSampleInterval && uint64(v.Events)-last.Events < minSampleEvents {
			return
		}
	}

	s := Sample{
		At:       v.Now,
		Events:   uint64(v.Events),
		Messages: v.Stats.Messages,
		Lost:     v.Stats.Lost,
		Done:     make([]uint32, t.clients),
	}
	copy(s.Done, last.Done) // a client that has left keeps its count
	for i := range v.Clients {
		if c := &v.Clients[i]; c.ID > 0 && uint64(c.ID) <= uint64(t.clients) {
			s.Done[c.ID-1] = uint32(c.Completed)
		}
	}
	t.samples = append(t.samples, s)
	if len(t.samples) > maxSamples {
		t.samples = thinOut(slices.Clone(t.samples), v.Now, sampleTimeOf)
	}
}

// count returns the number of samples up to the given time.
func (t *traffic) count(at netsim.Time) int {
	return sort.Search(len(t.samples), func(i int) bool { return t.samples[i].At > at })
}

// until returns a copy truncated at the given time.
func (t *traffic) until(at netsim.Time) traffic {
	c := traffic{samples: slices.Clip(t.samples[:t.count(at)])}
	if n := len(c.samples); n > 0 {
		c.clients = len(c.samples[n-1].Done)
	}
	return c
}

// SamplesUntil returns the samples up to the given time.
func SamplesUntil(t *Timeline, at netsim.Time) []Sample {
	return t.traffic.samples[:t.traffic.count(at)]
}

// Clients returns the highest client ID.
func Clients(t *Timeline) int { return t.traffic.clients }

package library

import (
	"strings"

	"raftarium/internal/searchwork"
	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// A tile's thumbnail shows the scenario's actual state at a particular time, so each scenario has to be simulated that
// far. Doing it all at once would freeze the page. Instead, layout queues the missing thumbnails, and each tick
// simulates a limited number of events, one scenario at a time.

// thumbnails computes and caches the cluster state for each tile.
type thumbnails struct {
	views map[string]*cluster.View // by scenario name; nil if in progress or if it failed to open
	queue []*scenarios.Scenario    // missing thumbnails, visible ones first; reset by Library.Draw

	// The scenario being simulated.
	name    string
	session *cluster.Session // nil when idle
	until   netsim.Time      // the time that the thumbnail shows
}

// view returns the state for sc's thumbnail. If it isn't cached yet, view queues sc and returns nil. A case has no
// thumbnail, because one could give its answer away.
func (t *thumbnails) view(sc *scenarios.Scenario) *cluster.View {
	v, ok := t.views[sc.Name]
	if !ok && !cases.Is(sc) {
		t.queue = append(t.queue, sc)
	}
	return v
}

func (t *thumbnails) pending() bool { return t.session != nil || len(t.queue) > 0 }

// work simulates about eventsPerTick events, and reports whether it finished a thumbnail.
func (t *thumbnails) work(code cluster.Code) (changed bool) {
	for left := eventsPerTick; left > 0 && t.pending(); {
		if t.session == nil {
			// The queue can contain duplicates, so this one may already be done.
			if _, known := t.views[t.queue[0].Name]; !known {
				t.open(code, t.queue[0])
				left -= eventsPerOpen
			}
			t.queue = t.queue[1:]
			continue
		}

		s := t.session
		var arrived bool
		left -= searchwork.Cost(s.Judge(), func() { arrived = s.AdvanceWithin(t.until, 1) })
		// Stop at the target time, or earlier if the run is too long or hits its memory limit.
		if arrived || s.Events() >= eventsPerThumbnail || s.Full() != nil {
			t.views[t.name] = new(cluster.View)
			t.session = nil
			changed = true
			s.View(t.views[t.name])
		}
	}
	return changed
}

// open starts simulating file. On failure it leaves a nil view in the cache, so the file isn't queued again.
func (t *thumbnails) open(code cluster.Code, file *scenarios.Scenario) {
	if t.views == nil {
		t.views = map[string]*cluster.View{}
	}
	t.name = file.Name
	t.views[file.Name] = nil
	sc, err := script.Parse(strings.NewReader(file.Text), file.Name)
	if err != nil {
		return // clicking the tile will show the error
	}
	t.until = lecture.PictureAt(sc)
	if at, ok := file.Picture(); ok { // the file can override the time
		t.until = netsim.Time(at)
	}
	t.session, _ = cluster.Open(code, sc, cluster.Options{Trace: 16}) // thumbnails don't use the trace, so keep it small
}

// Work budgets for thumbnails, in events. Parsing and opening a scenario counts as eventsPerOpen events.
const (
	eventsPerTick      = 350
	eventsPerOpen      = 350
	eventsPerThumbnail = 100_000 // longer runs are cut off here
)

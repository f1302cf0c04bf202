package library

import (
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

// The picture on a tile shows the real state of its scenario at some instant, so the library must simulate
// each scenario up to that instant. Doing so at once would freeze the page. Instead, a layout requests the
// missing pictures, and each tick simulates a limited number of events, one scenario after another.

// thumbnails computes the pictures of the library from the runs of its scenarios.
type thumbnails struct {
	views  map[string]*cluster.View // by name; nil for a scenario that is in progress or does not open
	wanted []*scenarios.Scenario    // missing in the last layout, the visible ones first; Library.Draw resets it

	// The scenario in progress.
	name    string
	session *cluster.Session // nil if none is in progress
	until   netsim.Time      // the instant of its picture
}

// view returns the state for the picture of a scenario. It returns nil and requests the state if
// that is not computed yet.
func (t *thumbnails) view(sc *scenarios.Scenario) *cluster.View {
	v, ok := t.views[sc.Name]
	if !ok {
		t.wanted = append(t.wanted, sc)
	}
	return v
}

// pending reports whether a requested picture is missing.
func (t *thumbnails) pending() bool { return t.session != nil || len(t.wanted) > 0 }

// work simulates about eventsPerTick events, and reports whether a picture is new.
func (t *thumbnails) work(code cluster.Code) (changed bool) {
	for left := eventsPerTick; left > 0 && t.pending(); {
		if t.session == nil {
			// A layout may request a scenario twice, so it may be done already.
			if _, known := t.views[t.wanted[0].Name]; !known {
				t.open(code, t.wanted[0])
				left -= eventsPerOpen
			}
			t.wanted = t.wanted[1:]
			continue
		}

		s := t.session
		before := s.Events()
		arrived := s.AdvanceWithin(t.until, netsim.EventID(left))
		// Take the picture at its instant, or earlier if the run is too long or has reached its limit of memory.
		if arrived || s.Events() >= eventsPerPicture || s.Full() != nil {
			t.views[t.name] = new(cluster.View)
			t.session = nil
			changed = true
			s.View(t.views[t.name])
		}
		left -= int(s.Events() - before)
	}
	return changed
}

// open starts the simulation of a scenario. If that fails, the scenario keeps a nil view, and is not
// requested again.
func (t *thumbnails) open(code cluster.Code, file *scenarios.Scenario) {
	if t.views == nil {
		t.views = map[string]*cluster.View{}
	}
	t.name = file.Name
	t.views[file.Name] = nil
	sc, err := script.Parse(strings.NewReader(file.Text), file.Name)
	if err != nil {
		return // a click on its card shows the error
	}
	t.until = lecture.PictureAt(sc)
	if at, ok := file.Picture(); ok { // the file can choose another instant
		t.until = netsim.Time(at)
	}
	t.session, _ = cluster.Open(code, sc, cluster.Options{Trace: 16}) // a picture needs no trace, so keep it small
}

// The limits of the work for pictures, in events. Parsing and opening a scenario counts as
// eventsPerOpen events.
const (
	eventsPerTick    = 350
	eventsPerOpen    = 350
	eventsPerPicture = 100_000 // a longer run shows the state after so many
)

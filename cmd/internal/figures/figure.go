package figures

import (
	"slices"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/figures/rows"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// lossTime is the virtual time for which a lost message stays visible. Longer, its cross would draw the eye away
// from the next event.
const lossTime = 25 * time.Millisecond

// figure has the settings that all frames of a film share.
type figure struct {
	view       article.View
	options    scene.Options
	violations bool            // the logs name the violated properties
	clusters   [][]raft.ID     // the servers of each picture that the ring has room for
	places     map[raft.ID]int // on the ring
	servers    []raft.ID       // the servers of all frames
	// clientRoom keeps the room of the clients free before the first one appears, so that the ring stays still.
	clientRoom bool
	// series has the layout of the logs, for a laptop and for a phone. It is nil without a film.
	series   *[2]scene.LogSeries
	timeline *timeline
	// operations is nil unless the figure shows the operations of the clients along an axis of time.
	operations *operations

	// takesClicks means that the reader can choose a run with a click on a server.
	takesClicks bool

	inBook  bool
	history *rows.History // nil without rows
	// rowLayouts has the layout of the rows, for a laptop and for a phone. They take the place of the visualizer's logs.
	rowLayouts *[2]*rows.Layout
}

// makeRoomFor gives the servers of a frame their places on the ring and their rows, and its keys their columns.
func (f *figure) makeRoomFor(v *cluster.View) {
	for i := range v.Servers {
		f.options.Keys = max(f.options.Keys, len(v.Servers[i].KV.Keys))
	}

	servers := serversOf(v)
	if n := len(f.clusters); f.places != nil && slices.Equal(servers, f.clusters[n-1]) {
		return
	}
	f.clusters = append(f.clusters, servers)
	f.places = placesFor(f.clusters...)

	f.servers = append(f.servers, servers...)
	slices.Sort(f.servers)
	f.servers = slices.Compact(f.servers)
}

// frame has the contents of one picture.
type frame struct {
	view    cluster.View
	subject scene.Subject

	table *rows.Table // nil without rows

	// The marks of a beat in the ring, or among the operations.
	marked, wrong []scene.Thing
	notes         []article.Mark // those with words

	// targets, if not nil, gets the places of the servers while the frame is drawn.
	targets *targets
}

func (f *frame) marksMessages() bool {
	return slices.ContainsFunc(f.marked, func(t scene.Thing) bool { return t.Kind == scene.Message })
}

// sceneOptions returns the options with which the views of the visualizer draw a frame.
func (f *figure) sceneOptions(theme *ui.Theme, narrow bool) scene.Options {
	o := f.options
	o.Theme = theme
	o.Narrow = narrow
	o.Places = f.places
	o.Glide = &scene.Glide{Instant: true, KeepClientRoom: f.clientRoom}
	o.Fade = lossTime
	o.Labels = true
	o.Whole = true
	o.Lesson = true
	o.LogsFirst = true
	o.Sessions = f.view.Sessions

	v := &f.view
	o.Omit = scene.LogParts{
		Commit:   !v.Commit,
		Values:   !v.Values,
		Ticks:    !v.Ticks,
		Remarks:  !v.Remarks,
		Refusals: !v.Refusals,
		Disks:    true,
	}
	if f.series != nil {
		o.Series = &f.series[0]
		if narrow {
			o.Series = &f.series[1]
		}
	}
	return o
}

package figures

import (
	"slices"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/figures/rows"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The sizes of a figure, in CSS pixels. The manual shows it at these widths, so that its text is not scaled down.
const (
	wideFigure   = 740
	narrowFigure = 356
	wideMargin   = 10
	narrowMargin = 3
	wideRows     = wideFigure - 2*wideMargin
	narrowRows   = narrowFigure - 3*narrowMargin

	halfCluster  = 350 // the width of the cluster beside another part
	smallCluster = 310 // the same for up to three servers
	loneCluster  = 560 // the width that the cluster uses if it has no clients, and is the only part
	widestTable  = 560 // of the service, whose columns would otherwise be far apart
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

// part is a view with its size.
type part struct {
	maxWidth, height float32
	draw             func(scene.Frame, draw.Rect)
}

func (f *figure) picture(contents frame, theme ui.Theme, narrow bool) *picture.Picture {
	return f.compose(contents, theme, narrow, f.parts(&contents, narrow, drawLogs))
}

// measure adds the room that the logs of a frame need to the figure's series.
func (f *figure) measure(contents frame) {
	if !f.view.Logs {
		return
	}
	for _, narrow := range []bool{false, true} {
		f.visitLogs(contents, narrow, measureLogs)
	}
}

// visitLogs calls a function with the frame and the area of the logs, and draws nothing.
func (f *figure) visitLogs(contents frame, narrow bool, visit func(scene.Frame, draw.Rect)) {
	parts := f.parts(&contents, narrow, visit)
	logs := 0
	if f.view.Cluster {
		logs = 1
	}
	for i := range parts {
		if i != logs {
			parts[i].draw = func(scene.Frame, draw.Rect) {}
		}
	}
	f.compose(contents, ui.Light, narrow, parts)
}

// compose draws the parts below each other, except that a wide picture has the second one beside the cluster.
func (f *figure) compose(contents frame, theme ui.Theme, narrow bool, parts []part) *picture.Picture {
	theme.Background = theme.Panel
	p := &picture.Picture{Width: wideFigure, Background: theme.Background}
	margin := float32(wideMargin)
	if narrow {
		p.Width = narrowFigure
		margin = narrowMargin
	}
	p.Width += f.excessOfRows(narrow)
	p.Height = margin
	if !f.violations {
		contents.view.Verdict.Violations = nil
	}
	frame := scene.Frame{View: &contents.view, List: &p.List, Tree: new(ui.Tree), Options: f.sceneOptions(&theme, narrow)}
	frame.Options.Subject = contents.subject
	frame.Options.Causes = contents.wrong
	frame.Options.Labels = !contents.marksMessages() // other labels would distract from those of the marked ones
	if f.inBook {
		scene.Mark(&frame, contents.marked)
	} else if f.isLow(narrow) { // there is no room for the count of an entry's copies
		frame.Options.Subject.Voters = 0
	}

	for len(parts) > 0 {
		first := parts[0]
		parts = parts[1:]
		row := draw.Rect{X: margin, Y: p.Height, W: p.Width - 2*margin, H: first.height}
		isCluster := f.view.Cluster && row.Y == margin
		if isCluster && !narrow && len(parts) > 0 {
			row.H = max(row.H, parts[0].height)
			beside := row
			row.W = f.clusterWidth()
			beside.X += row.W + margin
			beside.W -= row.W + margin
			parts[0].drawInMiddle(frame, beside)
			parts = parts[1:]
		}
		first.drawInMiddle(frame, row)
		p.Height += row.H + margin
	}
	return p
}

func (p part) drawInMiddle(frame scene.Frame, area draw.Rect) {
	width := min(area.W, p.maxWidth)
	p.draw(frame, draw.Rect{X: area.X + (area.W-width)/2, Y: area.Y + (area.H-p.height)/2, W: width, H: p.height})
}

// isLow reports whether the parts of the picture are lower than usual. Parts below each other must fit on the
// screen together with the controls.
func (f *figure) isLow(narrow bool) bool {
	shown := 0
	for _, shows := range []bool{f.view.Cluster, f.view.Logs, f.view.Service, f.view.Time} {
		if shows {
			shown++
		}
	}
	sideBySide := f.view.Cluster && !narrow
	return shown > 1 && !sideBySide
}

func (f *figure) parts(contents *frame, narrow bool, logs func(scene.Frame, draw.Rect)) (parts []part) {
	low := f.isLow(narrow)
	if f.view.Cluster {
		drawCluster := func(frame scene.Frame, area draw.Rect) { f.drawCluster(frame, area, contents) }
		parts = append(parts, part{wideFigure, f.clusterHeight(low) + f.roomBelowClients(narrow), drawCluster})
	}
	if f.rowLayouts != nil {
		parts = append(parts, f.rowsPart(contents, narrow))
	} else if f.view.Logs {
		parts = append(parts, part{wideFigure, f.logsHeight(narrow), logs})
	}
	if f.view.Service {
		besideCluster := f.view.Cluster && !f.view.Logs
		sessionsBelow := (narrow || besideCluster) && contents.view.Active > 1
		parts = append(parts, part{widestTable, f.serviceHeight(low, sessionsBelow), drawService})
	}
	if f.view.Time {
		parts = append(parts, part{wideFigure, f.timeline.height(low), f.timeline.draw})
	}
	if f.operations != nil {
		parts = append(parts, f.operations.part(contents.notes))
	}
	return parts
}

func (f *figure) drawCluster(frame scene.Frame, area draw.Rect, contents *frame) {
	const maxLabels = 6 // of messages in a narrow cluster, where more would cover each other
	if area.W <= halfCluster && len(frame.View.InFlight) > maxLabels {
		frame.Options.Labels = false
	}
	ring := frame.Stage(area)
	drawRingNotes(frame, ring, area, contents.notes)
	if contents.targets != nil {
		contents.targets.addDiscs(ring, frame.View)
	}
}

func drawLogs(frame scene.Frame, area draw.Rect) {
	area = fitLogs(&frame, area)
	frame.Logs(area, scene.LogScroll{Follow: true})
}

func measureLogs(frame scene.Frame, area draw.Rect) {
	area = fitLogs(&frame, area)
	frame.AddToSeries(area)
}

// fitLogs gives the cells of narrow logs all the room, including a part of the table's own margin.
func fitLogs(frame *scene.Frame, area draw.Rect) draw.Rect {
	const spareMargin = 5
	frame.Options.Narrow = area.W < widestTable
	if frame.Options.Narrow {
		area.X -= spareMargin
		area.W += 2 * spareMargin
	}
	return area
}

func drawService(frame scene.Frame, area draw.Rect) { frame.Service(area, 0) }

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

func (f *figure) clusterWidth() float32 {
	if len(f.places) <= 3 {
		return smallCluster
	}
	return halfCluster
}

func (f *figure) clusterHeight(low bool) float32 {
	places := float32(len(f.places))
	switch {
	case places <= 2:
		return 200
	case low:
		return 135 + 25*min(places, 5)
	}
	return 280 + 12*places
}

// roomBelowClients returns the height that the cluster needs for the messages of clients that stand above it.
func (f *figure) roomBelowClients(narrow bool) float32 {
	const height = 28
	isAlone := !f.view.Logs && !f.view.Service && !f.view.Time
	if f.clientRoom && (narrow || !isAlone) {
		return height
	}
	return 0
}

func (f *figure) logsHeight(narrow bool) float32 {
	low := f.isLow(narrow)
	headingAndLegend := 78
	row := max(72-5*len(f.servers), 40)
	if low {
		headingAndLegend = 48
		row = max(52-5*len(f.servers), 27)
	}
	if !low && f.options.Subject.Voters > 0 { // for the count of an entry's copies
		headingAndLegend += 18
	}
	if f.options.Progress { // for the marks of matchIndex and nextIndex
		row += 10
	}
	return float32(headingAndLegend + row*len(f.servers))
}

// serviceHeight is too low for the logs, which Frame.Service would otherwise add.
func (f *figure) serviceHeight(low, sessionsBelow bool) float32 {
	row := 36
	if low && !sessionsBelow {
		row = 26
	}
	height := 90 + row*len(f.servers)
	if sessionsBelow {
		height += 40 + 22*len(f.servers)
	}
	return float32(height)
}

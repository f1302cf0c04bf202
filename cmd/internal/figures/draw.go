package figures

import (
	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The sizes of a figure, in CSS pixels. The manual shows it at these widths, so that its text is not scaled down.
const (
	wideFigure   = 740
	narrowFigure = 356
	margin       = 10

	clusterBesideLogs = 350 // its width
)

// figure describes the picture of a moment.
type figure struct {
	*sheet.Moment
	view   article.View
	places map[raft.ID]int // on the ring
	// clientRoom keeps the room of the clients free before the first one appears, so that the ring stays still.
	clientRoom bool
}

// draw returns all variants of the figure.
func (f figure) draw() *article.Figure {
	if f.View.Hidden.Has(script.PartLogs) {
		f.view = article.View{Cluster: true}
	}
	if f.View.Hidden.Has(script.PartRoles) { // these servers come before Raft, and need no room for the later cluster
		f.places = placesFor(serversOf(f.View))
	}
	f.Options.Sessions = f.Options.Sessions || f.view.Service // for the description
	return &article.Figure{Description: f.Description(), Wide: f.image(false), Narrow: f.image(true)}
}

func (f figure) image(narrow bool) article.Image {
	const attributes = `aria-hidden="true"`
	return article.Image{
		Light: f.picture(ui.Light, narrow).Inline(attributes),
		Dark:  f.picture(ui.Dark, narrow).Inline(attributes),
	}
}

// picture draws the parts below each other, except that a wide picture has the logs beside the cluster.
func (f figure) picture(theme ui.Theme, narrow bool) *picture.Picture {
	theme.Background = theme.Panel
	p := &picture.Picture{Width: wideFigure, Height: margin, Background: theme.Background}
	if narrow {
		p.Width = narrowFigure
	}
	nextRow := func(height float32) draw.Rect {
		row := draw.Rect{X: margin, Y: p.Height, W: p.Width - 2*margin, H: height}
		p.Height += height + margin
		return row
	}

	frame := scene.Frame{View: f.View, List: &p.List, Tree: new(ui.Tree), Options: f.options(&theme, narrow)}
	drawCluster := func(area draw.Rect) {
		plain := frame
		plain.Options.Subject.Server = raft.None // its ring would look like the shore of an island
		plain.Stage(area)
	}
	drawLogs := func(area draw.Rect) { frame.Logs(area, scene.LogScroll{Follow: true}) }
	if f.view.Cluster && f.view.Logs && !narrow {
		area := nextRow(max(f.clusterHeight(), f.logsHeight()))
		drawCluster(draw.Rect{X: area.X, Y: area.Y, W: clusterBesideLogs, H: f.clusterHeight()})
		area.X += clusterBesideLogs + margin
		area.W -= clusterBesideLogs + margin
		spare := area.H - f.logsHeight()
		area.Y += spare / 2
		area.H -= spare
		drawLogs(area)
	} else {
		if f.view.Cluster {
			drawCluster(nextRow(f.clusterHeight()))
		}
		if f.view.Logs {
			drawLogs(nextRow(f.logsHeight()))
		}
	}
	if f.view.Service {
		frame.Service(nextRow(f.serviceHeight(narrow)), 0)
	}
	return p
}

func (f figure) options(theme *ui.Theme, narrow bool) scene.Options {
	o := f.Options
	o.Theme = theme
	o.Narrow = narrow
	o.Places = f.places
	o.Glide = &scene.Glide{Instant: true, KeepClientRoom: f.clientRoom}
	o.Labels = true
	o.Whole = true
	o.Lesson = true
	o.LogsFirst = true
	o.Sessions = o.Sessions && !f.view.Service // that table has them
	return o
}

func (f figure) clusterHeight() float32 {
	if len(f.places) <= 2 {
		return 200
	}
	return 280 + 12*float32(len(f.places))
}

func (f figure) logsHeight() float32 {
	const headingAndLegend = 78
	row := max(72-5*len(f.View.Servers), 40)
	if f.Options.Progress { // for the marks of matchIndex and nextIndex
		row += 10
	}
	return float32(headingAndLegend + row*len(f.View.Servers))
}

// serviceHeight is too low for the logs, which Frame.Service would otherwise add.
func (f figure) serviceHeight(narrow bool) float32 {
	servers := float32(len(f.View.Servers))
	height := 90 + 36*servers
	if narrow && len(f.View.Clients) > 1 { // the sessions are below the values
		height += 40 + 22*servers
	}
	return height
}

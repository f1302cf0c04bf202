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

	halfCluster  = 350 // the width of the cluster beside another part
	smallCluster = 310 // the same for up to three servers
	widestTable  = 560 // of the service, whose columns would otherwise be far apart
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
	// While a lesson hides the roles, its servers come before Raft, and need no room for the later cluster.
	if f.View.Hidden.Has(script.PartRoles) {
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

// part is a view with its size.
type part struct {
	maxWidth, height float32
	draw             func(scene.Frame, draw.Rect)
}

// picture draws the parts below each other, except that a wide picture has the second one beside the cluster.
func (f figure) picture(theme ui.Theme, narrow bool) *picture.Picture {
	theme.Background = theme.Panel
	p := &picture.Picture{Width: wideFigure, Height: margin, Background: theme.Background}
	side := float32(margin)
	if narrow {
		p.Width = narrowFigure
		side = (narrowFigure - halfCluster) / 2
	}
	frame := scene.Frame{View: f.View, List: &p.List, Tree: new(ui.Tree), Options: f.options(&theme, narrow)}

	parts := f.parts(narrow)
	for len(parts) > 0 {
		first := parts[0]
		parts = parts[1:]
		row := draw.Rect{X: side, Y: p.Height, W: p.Width - 2*side, H: first.height}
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

func (f figure) parts(narrow bool) (parts []part) {
	if f.view.Cluster {
		parts = append(parts, part{wideFigure, f.clusterHeight(), drawCluster})
	}
	if f.view.Logs {
		parts = append(parts, part{wideFigure, f.logsHeight(), drawLogs})
	}
	if f.view.Service {
		besideCluster := f.view.Cluster && !f.view.Logs
		parts = append(parts, part{widestTable, f.serviceHeight(narrow || besideCluster), drawService})
	}
	return parts
}

func drawCluster(frame scene.Frame, area draw.Rect) {
	const maxLabels = 6 // of messages in a narrow cluster, where more would cover each other
	frame.Options.Labels = area.W > halfCluster || len(frame.View.InFlight) <= maxLabels
	frame.Options.Subject.Server = raft.None // its ring would look like the shore of an island
	frame.Stage(area)
}

func drawLogs(frame scene.Frame, area draw.Rect) {
	frame.Options.Narrow = area.W < widestTable // the cells then get all the room
	frame.Logs(area, scene.LogScroll{Follow: true})
}

func drawService(frame scene.Frame, area draw.Rect) { frame.Service(area, 0) }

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

func (f figure) clusterWidth() float32 {
	if len(f.places) <= 3 {
		return smallCluster
	}
	return halfCluster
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

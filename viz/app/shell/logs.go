package shell

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// logsPanel shows the log of each server.
type logsPanel struct {
	at   scene.LogScroll
	grid scene.LogGrid // of the last layout
	rows rowCounter
}

func (p *logsPanel) draw(s *Shell, f frame, r draw.Rect) {
	s.list.Rect(r, 0, s.ctx.Theme.Panel)
	whole := f.Options.Whole
	f.Options.Whole = whole || s.view.Now == 0 && !s.base.Config.Given.IsZero()
	p.grid = f.Logs(r, p.at)
	f.Options.Whole = whole
	if !s.guided() && s.recording == nil && !s.ctx.Touch {
		s.ctx.Button(draw.Rect{X: r.X + r.W - 54, Y: r.Y + 2, W: 50, H: 22}, ui.Button{ID: command("logs").node, Label: "Edit", Centered: true})
	}
	p.at.First = p.grid.First
	p.at.FirstRow = min(max(p.at.FirstRow, 0), len(s.view.Servers)-p.grid.Rows)
	p.at.Follow = p.at.Follow || p.at.First >= p.grid.MaxFirst()
}

// scroll moves through the servers if not all have room, and otherwise through the entries.
func (p *logsPanel) scroll(s *Shell, by draw.Point) {
	if by.X == 0 && p.grid.Rows < len(s.view.Servers) {
		p.at.FirstRow += p.rows.add(by.Y, scrollRow)
		return
	}
	s.Apply(scrollLogs{By: p.rows.add(cmp.Or(by.X, by.Y), 20)})
}

func (p *logsPanel) grab(_ *Shell, _ *ui.Input, n *ui.Node) gesture {
	if isControl(n) {
		return gesture{}
	}
	from, row := p.grid.First, p.at.FirstRow
	return gesture{move: func(in *ui.Input) {
		p.at.FirstRow = row + int((in.Start.Y-in.Pointer.Y)/scrollRow)
		p.at.Follow, p.at.First = false, from-(in.Pointer.X-in.Start.X)/max(p.grid.Pitch, 1)
	}}
}

// scrollLogs moves the logs by a number of indices.
type scrollLogs struct{ By int }

func (i scrollLogs) apply(m *model) {
	m.logs.at.Follow = false
	m.logs.at.First += float32(i.By) // the layout limits it to the logs
}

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
	own := *f
	own.Options.Whole = own.Options.Whole || s.view.Now == 0 && !s.base.Config.Given.IsZero()
	own.Options.Progress = own.Options.Progress || s.guided() && scene.AboutProgress(s.origin.file.Text)
	p.grid = own.Logs(r, p.at)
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

package turns

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// entry is a row of the list: a move with its effect, a hint, or a dead end.
type entry struct {
	id, name, text string
	color          draw.Color // of the text
}

// listed identifies the contents of the list.
type listed struct {
	entries int
	last    entry
	height  float32
}

// listType is the font size of the list, before the scale.
const listType = 12.5

func lineHeight(c widget.Surface) float32 { return c.ParagraphHeight(100, "A", draw.Sans, listType) }

func (in *In) entries(th *ui.Theme) (list []entry) {
	move := func(i int, name string) entry {
		number := strconv.Itoa(i + 1)
		return entry{id: "task/move/" + number, name: number + "  " + name, color: th.Dim}
	}
	for i, m := range in.Moves {
		list = append(list, move(i, m.Name))
	}
	for i, effect := range in.Effects {
		list[i].text = effect
	}
	if last := len(list) - 1; in.BrokeRaft() {
		list[last].color = th.Danger
	} else if last >= 0 {
		list[last].color = th.Text
	}

	if played := len(in.Moves); in.Blocked != "" {
		blocked := move(played, in.Replay[played])
		blocked.text = in.Blocked
		blocked.color = th.Text
		list = append(list, blocked)
	}
	if in.Over() || in.Replay != nil {
		return list
	}
	if in.DeadEnd != "" {
		list = append(list, entry{"task/deadend", "Dead end", in.DeadEnd, th.Warning})
	}

	var hints []entry
	for i, hint := range in.Hints {
		number := strconv.Itoa(i + 1)
		hints = append(hints, entry{"task/hint/" + number, "Hint " + number, hint, th.Accent})
	}
	switch {
	case !in.Narrow:
		return slices.Concat(list, hints)
	case in.FreshHint: // a phone has room for one entry
		return hints[len(hints)-1:]
	}
	return slices.Concat(hints, list)
}

// drawList draws the played moves and the hints. It scrolls to each new entry.
func (p *Panel) drawList(c widget.Surface, r draw.Rect, in *In) {
	list := in.entries(c.Theme)
	if !in.Narrow || len(list) == 0 {
		in.drawListHeading(c, widget.CutTop(&r, 1.4*lineHeight(c)))
	}
	if len(list) == 0 && in.Replay == nil && r.H >= lineHeight(c) {
		c.Text(draw.Point{X: r.X, Y: r.Y + lineHeight(c)/2}, "Each button with a blue outline is a move.", draw.Sans, listType, draw.Left, r.W, c.Theme.Dim)
	}
	if len(list) == 0 || r.Empty() {
		return
	}

	const scrollBar = 10
	var nameWidth float32
	if !in.Narrow && !in.Hall {
		nameWidth = c.Size(116)
	}
	for _, e := range list {
		nameWidth = min(max(nameWidth, c.Width(draw.SansBold, listType, e.name)+c.Size(10)), r.W/2)
	}
	heights := make([]float32, len(list))
	for i, e := range list {
		heights[i] = max(c.ParagraphHeight(r.W-scrollBar-nameWidth, e.text, draw.Sans, listType), lineHeight(c)) + c.Size(3)
	}
	if now := (listed{len(list), list[len(list)-1], r.H}); now != p.listed {
		p.listed = now
		p.top = widget.ScrollEnd
	}

	width := r.W - scrollBar
	area := ui.ScrollArea{ID: "task/list", Label: "Played moves", Offset: p.top, Heights: heights}
	most := c.Scroll(r, area, func(i int, row draw.Rect) {
		e := list[i]
		c.Add(ui.Node{ID: e.id, Role: ui.RoleText, Label: e.name, Value: e.text, Rect: row})
		row.W = width
		name := widget.CutLeft(&row, nameWidth)
		c.Text(draw.Point{X: name.X, Y: name.Y + lineHeight(c)/2}, e.name, draw.SansBold, listType, draw.Left, name.W, c.Theme.Text)
		c.Paragraph(row, e.text, draw.Sans, listType, e.color)
	})
	p.top = min(max(p.top, 0), most)
}

func (in *In) drawListHeading(c widget.Surface, r draw.Rect) {
	title := "Your moves"
	switch {
	case in.Real:
		title = "On real Raft"
	case in.watched():
		title = "A solution"
	}
	y := r.Center().Y
	c.Text(draw.Point{X: r.X, Y: y}, title, draw.SansBold, listType, draw.Left, 0, c.Theme.Dim)
	if in.Replay == nil {
		fewest := fmt.Sprintf("It can be done in %d", len(in.Task.Solution))
		c.Label(draw.Point{X: r.X + r.W, Y: y}, "task/fewest", fewest, draw.Sans, listType, draw.Right, c.Theme.Dim, false)
	}
}

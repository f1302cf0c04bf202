package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Dialog holds the open dialog's bounds and scroll position. All dialogs share a single instance.
type Dialog struct {
	Window draw.Rect // the whole window, which the dialog covers
	ScrollPosition

	viewport  draw.Rect // the area that scrolls, as last drawn; empty if there is none
	maxScroll float32
}

// Dialog dimensions, in points.
const (
	// DialogPadding is a dialog's total horizontal padding.
	DialogPadding = 36
	// DialogChrome is the height taken up by a dialog's title and margins.
	DialogChrome = 90
	// DialogChromeWithFoot is DialogChrome plus the gap above a row of footer buttons.
	DialogChromeWithFoot = 110
	// ParagraphGap is the space below a dialog's introduction.
	ParagraphGap = 8

	dialogMargins     = 16 // left and right margins combined
	tallDialogMargins = 40 // top and bottom margins combined, for long lists
)

// Width clamps want to the window's width, minus margins.
func (d *Dialog) Width(want float32) float32 { return min(want, d.Window.W-dialogMargins) }

// ListHeight clamps want to the window's height, minus margins. It's meant for dialogs with long lists.
func (d *Dialog) ListHeight(want float32) float32 { return min(want, d.Window.H-tallDialogMargins) }

// SetViewport records the area that scrolls, and its maximum scroll position. Content and List call it.
func (d *Dialog) SetViewport(r draw.Rect, maxScroll float32) {
	d.viewport = r
	d.maxScroll = maxScroll
}

// Viewport returns the area that scrolls.
func (d *Dialog) Viewport() draw.Rect { return d.viewport }

// Shows reports whether n, which may be nil, is visible in the area that scrolls.
func (d *Dialog) Shows(n *ui.Node) bool {
	return n != nil && !n.Rect.Empty() && d.viewport.Contains(n.Rect.Center())
}

// CanScroll reports whether there is more content below (direction 1) or above (direction -1).
func (d *Dialog) CanScroll(direction float32) bool {
	if direction > 0 {
		return d.ScrollY < d.maxScroll
	}
	return d.ScrollY > 0
}

// ScrollPage scrolls down (direction 1) or up (direction -1) by one page. The pages overlap, because their edges fade.
func (d *Dialog) ScrollPage(direction float32) {
	d.ScrollY += direction * max(d.viewport.H-2*ScrollRow, ScrollRow)
}

// Content draws a scrollable area in r for content of the given height. body draws the content, starting at the y
// coordinate that it's given.
func (d *Dialog) Content(c Surface, r draw.Rect, height float32, body func(top float32)) {
	const gapBelow = 10 // between the content and the dialog's buttons
	r.H = max(r.H-gapBelow, 0)
	maxScroll := c.ScrollContent(r, height, d.ScrollY, body)
	d.SetViewport(r, maxScroll)
	d.ClampScroll(maxScroll)
}

// List draws rows of the given heights in a scrollable area. It calls row for each visible row.
func (d *Dialog) List(c Surface, r draw.Rect, id, label string, heights []float32, row func(i int, r draw.Rect)) {
	maxScroll := c.Scroll(r, ui.ScrollArea{ID: id, Label: label, Offset: d.ScrollY, Heights: heights}, row)
	d.SetViewport(r, maxScroll)
	d.ClampScroll(maxScroll)
}

// SubmitButton draws a dialog's main button at the right end of its footer.
func (c Surface) SubmitButton(footer draw.Rect, label string) {
	b := ui.Button{ID: c.On("dialog/ok", Submit{}), Label: label, Kind: ui.Primary, Centered: true}
	const minWidth = 96
	w := max(c.ButtonWidth(b), minWidth)
	c.Button(draw.Rect{X: footer.X + footer.W - w, Y: footer.Y, W: w, H: footer.H}, b)
}

// Row is a list row that draws itself, so that one list can mix different kinds of rows.
type Row struct {
	Height float32
	Draw   func(r draw.Rect)
}

// Heights returns the height of each row, and their sum.
func Heights(rows []Row) (heights []float32, total float32) {
	for _, row := range rows {
		heights = append(heights, row.Height)
		total += row.Height
	}
	return heights, total
}
